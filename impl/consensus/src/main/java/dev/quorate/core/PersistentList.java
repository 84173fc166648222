package dev.quorate.core;

import java.util.AbstractList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.RandomAccess;
import java.util.stream.Stream;
import org.pcollections.PVector;
import org.pcollections.TreePVector;

/**
 * An immutable list for logs. Copies share their contents, so it is cheap to append at the end and to drop elements at
 * either end.
 *
 * <p>The elements are in a balanced tree of full blocks, followed by one block that is not full. An append copies only
 * this last block. A tree of single elements would copy a path of about twenty nodes for each append, which was a
 * quarter of all memory that a server allocated.
 *
 * @param <T> the type of the elements, which must not be null
 */
public final class PersistentList<T> extends AbstractList<T> implements RandomAccess {
    private static final int BLOCK = 32;
    private static final PersistentList<?> EMPTY = new PersistentList<>(TreePVector.empty(), 0, new Object[0]);

    /** The full blocks. */
    private final PVector<Object[]> blocks;

    /** The number of elements at the start of the first full block that do not belong to this list. */
    private final int skipped;

    /** The elements after the full blocks, always fewer than one block. */
    private final Object[] last;

    private PersistentList(PVector<Object[]> blocks, int skipped, Object[] last) {
        this.blocks = blocks;
        this.skipped = skipped;
        this.last = last;
    }

    /** The empty list. */
    @SuppressWarnings("unchecked")
    public static <T> PersistentList<T> empty() {
        return (PersistentList<T>) EMPTY;
    }

    /** A persistent list of these elements. Returns the argument itself if it is one already. */
    public static <T> PersistentList<T> from(List<T> list) {
        return list instanceof PersistentList<T> already
                ? already
                : PersistentList.<T>empty().plusAll(list);
    }

    @Override
    public int size() {
        return blocks.size() * BLOCK - skipped + last.length;
    }

    @Override
    public T get(int index) {
        int at = Objects.checkIndex(index, size()) + skipped;
        return element(block(at / BLOCK), at % BLOCK);
    }

    private Object[] block(int number) {
        return number == blocks.size() ? last : blocks.get(number);
    }

    @SuppressWarnings("unchecked")
    private T element(Object[] block, int index) {
        return (T) block[index];
    }

    /** The number of first elements that both lists keep in the same place in memory. They may have more in common. */
    @SuppressWarnings("ReferenceEquality")
    public int shared(PersistentList<T> other) {
        int most = skipped == other.skipped ? Math.min(blocks.size(), other.blocks.size()) : 0;
        int same = 0;
        while (same < most && blocks.get(same) == other.blocks.get(same)) {
            same++;
        }
        return Math.max(0, same * BLOCK - skipped);
    }

    /** This list with one more element at the end. */
    public PersistentList<T> plus(T element) {
        Object[] more = Arrays.copyOf(last, last.length + 1);
        more[last.length] = Objects.requireNonNull(element);
        return more.length < BLOCK
                ? new PersistentList<>(blocks, skipped, more)
                : new PersistentList<>(blocks.plus(more), skipped, EMPTY.last);
    }

    /** This list with these elements at the end. */
    public PersistentList<T> plusAll(Collection<? extends T> elements) {
        PVector<Object[]> full = blocks;
        Object[] block = Arrays.copyOf(last, BLOCK);
        int length = last.length;
        for (T element : elements) {
            block[length++] = Objects.requireNonNull(element);
            if (length == BLOCK) {
                full = full.plus(block);
                block = new Object[BLOCK];
                length = 0;
            }
        }
        return new PersistentList<>(full, skipped, Arrays.copyOf(block, length));
    }

    /** This list with the element at {@code index} replaced. */
    public PersistentList<T> with(int index, T element) {
        int at = Objects.checkIndex(index, size()) + skipped;
        int number = at / BLOCK;
        Object[] block = block(number).clone();
        block[at % BLOCK] = Objects.requireNonNull(element);
        return number == blocks.size()
                ? new PersistentList<>(blocks, skipped, block)
                : new PersistentList<>(blocks.with(number, block), skipped, last);
    }

    /** The first {@code count} elements. */
    public PersistentList<T> first(int count) {
        int size = size();
        if (Objects.checkIndex(count, size + 1) == size) {
            return this;
        }
        int end = count + skipped;
        int full = end / BLOCK;
        return of(between(blocks, 0, full), skipped, Arrays.copyOf(block(full), end % BLOCK));
    }

    /** This list without its first {@code count} elements. */
    public PersistentList<T> after(int count) {
        if (Objects.checkIndex(count, size() + 1) == 0) {
            return this;
        }
        int begin = count + skipped;
        PVector<Object[]> rest = between(blocks, begin / BLOCK, blocks.size());
        if (!rest.isEmpty()) {
            // The dropped elements may be large, and must not stay in memory.
            Object[] first = rest.get(0).clone();
            Arrays.fill(first, 0, begin % BLOCK, null);
            rest = rest.with(0, first);
        }
        return of(rest, begin % BLOCK, last);
    }

    /**
     * Creates a list. {@code skipped} counts from the start of the first full block or, if there is none, of
     * {@code last}.
     */
    private static <T> PersistentList<T> of(PVector<Object[]> blocks, int skipped, Object[] last) {
        return blocks.isEmpty()
                ? new PersistentList<>(blocks, 0, Arrays.copyOfRange(last, skipped, last.length))
                : new PersistentList<>(blocks, skipped, last);
    }

    /** The blocks from {@code from} to {@code to}, exclusive. Removes or copies them, whichever takes fewer steps. */
    private static PVector<Object[]> between(PVector<Object[]> blocks, int from, int to) {
        PVector<Object[]> some = blocks;
        if (to - from > blocks.size() / 2) {
            while (some.size() > to) {
                some = some.minus(some.size() - 1);
            }
            while (some.size() > to - from) {
                some = some.minus(0);
            }
            return some;
        }
        some = TreePVector.empty();
        for (int i = from; i < to; i++) {
            some = some.plus(blocks.get(i));
        }
        return some;
    }

    @Override
    @SuppressWarnings("unchecked")
    public Iterator<T> iterator() {
        return (Iterator<T>) Stream.concat(blocks.stream(), Stream.<Object[]>of(last))
                .flatMap(Arrays::stream)
                .skip(skipped)
                .iterator();
    }
}
