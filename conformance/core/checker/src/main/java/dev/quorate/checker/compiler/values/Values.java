package dev.quorate.checker.compiler.values;

import static dev.quorate.checker.compiler.values.Heap.HEADER;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.Arrays;

/**
 * One thread's way to read and make the values of a {@link Heap}.
 *
 * <p>An odd {@code int} is a number of 31 bits. An even one is an address, with a tag that tells sets, functions and
 * names from all else. 0 is no value. To make a value, {@link #push} its parts, and call {@link #make}.
 *
 * <p>A value's hash depends only on its content. So it is the same in every run and on every machine, and it outlives
 * the value.
 */
public final class Values {
    static final int TAG = 7;
    static final int SET_TAG = 0;
    static final int FUNCTION_TAG = 2;

    /** A string, or a model value without a type. Any two can be compared. */
    static final int NAME_TAG = 4;

    private static final int OTHER_TAG = 6;

    // The first values of each heap. See addConstants.
    public static final int FALSE = (4 << 1) | OTHER_TAG;
    public static final int TRUE = (12 << 1) | OTHER_TAG;
    public static final int EMPTY_SET = (20 << 1) | SET_TAG;
    public static final int EMPTY_TUPLE = (24 << 1) | FUNCTION_TAG;

    /** The most parts of a value. TLC builds no set with more than a million elements. */
    static final int MOST_PARTS = 8_000_000;

    /** The cell for what {@link Descriptions} or {@link Symmetry} have found out about a value; at first 0. */
    static final int NOTE = 1;

    static final int UPPER_HASH = 3;
    private static final int LOWER_HASH = 2;
    private static final int KIND_BITS = 31;
    private static final int HAS_DESCRIPTION = 32;
    private static final int SIZE_SHIFT = 8;
    private static final VarHandle ENTRIES = MethodHandles.arrayElementVarHandle(long[].class);

    final Heap heap;

    /** Making a value may replace this array, and {@link #stack}. */
    int[] cells;

    int[] stack = new int[256];

    /** The sets {@code 1..n} by n, as far as they are known. */
    final int[] indexes = new int[1024];

    /** Whether described sets contain values. */
    final long[] memberships = new long[1 << 13];

    /** How many more elements {@link Listing} may compute. */
    long elementsLeft = Long.MAX_VALUE;

    private long[] table;
    private int height;
    private int top;
    private int limit;
    private int added;

    Values(Heap heap) {
        this.heap = heap;
        refresh();
        heap.addCache(() -> {
            Arrays.fill(indexes, 0);
            Arrays.fill(memberships, 0);
        });
    }

    void addConstants() {
        push(0);
        make(Kind.BOOLEAN, 0);
        push(1);
        make(Kind.BOOLEAN, 0);
        push(make(Kind.SET, 0));
        make(Kind.FUNCTION, 0);
    }

    public Heap heap() {
        return heap;
    }

    public static int bool(boolean truth) {
        return truth ? TRUE : FALSE;
    }

    /** The value of a number that has at most 31 bits. */
    public static int small(int number) {
        return (number << 1) | 1;
    }

    public static boolean isSmall(int value) {
        return (value & 1) != 0;
    }

    /** Whether this is a set that lists its elements. */
    public static boolean isListed(int value) {
        return (value & TAG) == SET_TAG;
    }

    /** Whether this is a function that lists its results. */
    public static boolean isTable(int value) {
        return (value & TAG) == FUNCTION_TAG;
    }

    public boolean isTrue(int value) {
        if (value == TRUE) {
            return true;
        } else if (value == FALSE) {
            return false;
        }
        throw expected("TRUE or FALSE", value);
    }

    /** A disjunction whose operands are both evaluated. */
    public static boolean either(Values values, int one, int other) {
        boolean isFirst = values.isTrue(one);
        return values.isTrue(other) || isFirst;
    }

    /** Whether two values have the same form. Either may be 0. */
    public static boolean isSame(Values unused, int one, int other) {
        return one == other;
    }

    public Kind kind(int value) {
        return isSmall(value) ? Kind.NUMBER : kindIn(cells[address(value)]);
    }

    /** The number of parts. */
    public int size(int value) {
        return sizeIn(cells[address(value)]);
    }

    public int part(int value, int index) {
        return cells[address(value) + HEADER + index];
    }

    public long hash(int value) {
        if (isSmall(value)) {
            return value * Hashes.GOLDEN;
        }
        int address = address(value);
        return ((long) cells[address + UPPER_HASH] << 32) | Integer.toUnsignedLong(cells[address + LOWER_HASH]);
    }

    /** Whether a description may be inside. Then the same value may be in the heap in another form, too. */
    public boolean hasDescription(int value) {
        return flagOf(value) != 0;
    }

    public int string(String text) {
        return name(Kind.STRING, text);
    }

    public int modelValue(String name) {
        return name(Kind.MODEL_VALUE, name);
    }

    private int name(Kind kind, String text) {
        int start = height;
        push(heap.ranks.getOrDefault(text, Integer.MAX_VALUE));
        for (int i = 0; i < text.length(); i++) {
            push(text.charAt(i));
        }
        return make(kind, start);
    }

    /** The characters of a string or a model value. */
    public String text(int name) {
        char[] text = new char[size(name) - 1];
        for (int i = 0; i < text.length; i++) {
            text[i] = (char) part(name, i + 1);
        }
        return new String(text);
    }

    /** The height of the stack of parts. */
    public int height() {
        return height;
    }

    public void push(int part) {
        if (height == stack.length) {
            stack = Arrays.copyOf(stack, 2 * height);
        }
        stack[height++] = part;
    }

    /** Pushes the parts of a value, from one index to before another. */
    void pushParts(int value, int from, int to) {
        if (height + to - from > stack.length) {
            stack = Arrays.copyOf(stack, 2 * (height + to - from));
        }
        System.arraycopy(cells, address(value) + HEADER + from, stack, height, to - from);
        height += to - from;
    }

    public int pushed(int index) {
        return stack[index];
    }

    public void popTo(int start) {
        height = start;
    }

    /** The value whose parts are on the stack from {@code start} on. They are popped. */
    public int make(Kind kind, int start) {
        int size = height - start;
        int to = reserve(size);
        long hash = Hashes.stir(kind.code() + 1L);
        int flag = kind.isDescription() ? HAS_DESCRIPTION : 0;
        boolean hasValues = kind.hasValues();
        for (int i = 0; i < size; i++) {
            int part = stack[start + i];
            cells[to + i] = part;
            if (hasValues) {
                hash += kind == Kind.SET ? Hashes.stir(hash(part)) : Hashes.at(i, hash(part));
                flag |= flagOf(part);
            } else {
                hash += Hashes.at(i, part);
            }
        }
        height = start;
        return intern((size << SIZE_SHIFT) | flag | kind.code(), hash, tagOf(kind, cells, to, size));
    }

    /** The value with these parts. */
    int of(Kind kind, int... parts) {
        int start = height;
        for (int part : parts) {
            push(part);
        }
        return make(kind, start);
    }

    /** A listed set with one more element. */
    int inserted(int set, int index, int element) {
        int size = size(set);
        int to = reserve(size + 1);
        int from = address(set) + HEADER;
        System.arraycopy(cells, from, cells, to, index);
        cells[to + index] = element;
        System.arraycopy(cells, from + index, cells, to + index + 1, size - index);
        int header = (cells[from - HEADER] + (1 << SIZE_SHIFT)) | flagOf(element);
        return intern(header, hash(set) + Hashes.stir(hash(element)), SET_TAG);
    }

    /** A listed set without one of its elements. */
    int removed(int set, int index) {
        int size = size(set);
        int to = reserve(size - 1);
        int from = address(set) + HEADER;
        System.arraycopy(cells, from, cells, to, index);
        System.arraycopy(cells, from + index + 1, cells, to + index, size - index - 1);
        long hash = hash(set) - Hashes.stir(hash(cells[from + index]));
        return intern(cells[from - HEADER] - (1 << SIZE_SHIFT), hash, SET_TAG);
    }

    /** A table with another part. */
    int replaced(int function, int index, int part) {
        int size = size(function);
        int to = reserve(size);
        int from = address(function) + HEADER;
        System.arraycopy(cells, from, cells, to, size);
        cells[to + index] = part;
        long hash = hash(function) - Hashes.at(index, hash(cells[from + index])) + Hashes.at(index, hash(part));
        return intern(cells[from - HEADER] | flagOf(part), hash, FUNCTION_TAG);
    }

    /** Returns where the parts of the next value go. */
    private int reserve(int size) {
        if (size > limit - top - HEADER) {
            if (size > MOST_PARTS) {
                throw Failure.error("a value has more than %,d parts".formatted(MOST_PARTS));
            }
            heap.refill(this, room(size));
        }
        return top + HEADER;
    }

    /** Cells that belong to no value. They are gone after the next collection. */
    int allocate(int size) {
        int start = reserve(size) - HEADER;
        top += room(size) - HEADER;
        return start;
    }

    /** Looks for the value whose parts were just written. If it is new, they stay. */
    private int intern(int header, long hash, int tag) {
        int upper = (int) (hash >>> 32);
        int mask = table.length - 1;
        for (int at = upper & mask; ; at = (at + 1) & mask) {
            long entry = table[at];
            if (entry == 0) {
                int value = (top << 1) | tag;
                entry = publish(at, header, hash, value);
                if (entry == 0) {
                    return value;
                }
            }
            if ((int) (entry >>> 32) == upper && isCandidate((int) entry, header)) {
                return (int) entry;
            }
        }
    }

    /** Returns 0, or the entry with which another thread was faster. */
    private long publish(int at, int header, long hash, int value) {
        cells[top] = header;
        cells[top + NOTE] = 0;
        cells[top + LOWER_HASH] = (int) hash;
        cells[top + UPPER_HASH] = (int) (hash >>> 32);
        long other = (long) ENTRIES.compareAndExchange(table, at, 0L, entry((int) (hash >>> 32), value));
        if (other == 0) {
            top += room(sizeIn(header));
            added++;
        }
        return other;
    }

    private boolean isCandidate(int value, int header) {
        VarHandle.acquireFence();
        int[] all = cells;
        int address = address(value);
        if (((all[address] ^ header) & ~HAS_DESCRIPTION) != 0) {
            return false;
        }
        int difference = 0;
        for (int i = HEADER, end = HEADER + sizeIn(header), candidate = top; i < end; i++) {
            difference |= all[address + i] ^ all[candidate + i];
        }
        return difference == 0;
    }

    /** A failure whose message has these values in place of {@code %s}. */
    public Failure failure(String message, int... shown) {
        return new Failure(
                Failure.Cause.ERROR,
                () -> message.formatted(Arrays.stream(shown)
                        .mapToObj(value -> Printer.briefly(this, value))
                        .toArray()));
    }

    public Failure expected(String what, int found) {
        return failure("expected " + what + ", but found %s", found);
    }

    void refresh() {
        cells = heap.cells;
        table = heap.table;
    }

    void useChunk(int start, int end) {
        top = start;
        limit = end;
    }

    int takeAdded() {
        int taken = added;
        added = 0;
        return taken;
    }

    private int flagOf(int value) {
        return isSmall(value) ? 0 : cells[address(value)] & HAS_DESCRIPTION;
    }

    static int address(int value) {
        return (value >>> 1) & -HEADER;
    }

    /** The cells of a value with this many parts. */
    static int room(int size) {
        return (size + 2 * HEADER - 1) & -HEADER;
    }

    static int sizeIn(int header) {
        return header >>> SIZE_SHIFT;
    }

    static Kind kindIn(int header) {
        return Kind.ALL[header & KIND_BITS];
    }

    /** The tag of a value whose parts are in an array. */
    static int tagOf(Kind kind, int[] parts, int first, int size) {
        if (kind == Kind.SET || kind == Kind.FUNCTION) {
            return kind == Kind.SET ? SET_TAG : FUNCTION_TAG;
        }
        boolean isTyped = kind == Kind.MODEL_VALUE && size > 3 && parts[first + 2] == '_';
        return kind == Kind.STRING || (kind == Kind.MODEL_VALUE && !isTyped) ? NAME_TAG : OTHER_TAG;
    }

    static boolean isName(int value) {
        return (value & TAG) == NAME_TAG;
    }

    static long entry(int upperHash, int value) {
        return ((long) upperHash << 32) | Integer.toUnsignedLong(value);
    }
}
