package dev.quorate.checker.compiler.search;

import static java.lang.foreign.ValueLayout.JAVA_INT;

import dev.quorate.checker.compiler.values.Packer;
import dev.quorate.checker.compiler.values.Unpacker;
import dev.quorate.checker.compiler.values.Values;
import it.unimi.dsi.fastutil.io.BinIO;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.ByteOrder;
import java.nio.IntBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/** States in the order in which they were found, in pages. A page can go to disk, together with its values. */
final class States {
    static final int PAGE = 1 << 13;
    private static final int[] GONE = {};

    private final int width;
    private final Values values;
    private final Disk disk;
    private final List<int[]> pages = new ArrayList<>();
    private final Map<Integer, Stored> stored = new HashMap<>();
    private int pagesInMemory;
    private int firstPage;
    private long size;

    /** The file that is being filled, and how much of it is. */
    private Disk.@Nullable Area file;

    private long filled;

    /** A packed page. */
    private record Stored(Disk.Area file, IntBuffer packed) {}

    States(int width, Values values, Disk disk) {
        this.width = width;
        this.values = values;
        this.disk = disk;
    }

    int width() {
        return width;
    }

    long size() {
        return size;
    }

    void add(int[] states, int start) {
        int offset = offset(size);
        if (size % PAGE == 0) {
            pages.add(new int[(pages.isEmpty() ? 16 : PAGE) * width]);
            pagesInMemory++;
        } else if (offset == pages.getLast().length) {
            pages.set(pages.size() - 1, Arrays.copyOf(pages.getLast(), 2 * offset));
        }
        System.arraycopy(states, start, pages.getLast(), offset, width);
        size++;
    }

    /** The page of a state. It is brought into memory. */
    int[] page(long state) {
        int page = (int) (state / PAGE);
        if (!isInMemory(page)) {
            pages.set(page, unpacker(page).copy(0, new int[PAGE * width]));
            pagesInMemory++;
        }
        return pages.get(page);
    }

    /** Where a state begins in its page. */
    int offset(long state) {
        return (int) (state % PAGE) * width;
    }

    int[] get(long state) {
        return copy(state, new int[width]);
    }

    /** Copies a state into an array, and returns that. The rest of its page stays where it is. */
    int[] copy(long state, int[] into) {
        int page = (int) (state / PAGE);
        if (isInMemory(page)) {
            System.arraycopy(pages.get(page), offset(state), into, 0, width);
            return into;
        }
        return unpacker(page).copy(offset(state), into);
    }

    @SuppressWarnings("ReferenceEquality") // The page of a spec without variables is empty, too.
    private boolean isInMemory(int page) {
        return pages.get(page) != GONE;
    }

    private Unpacker unpacker(int page) {
        return new Unpacker(values, Objects.requireNonNull(stored.get(page)).packed);
    }

    /** Drops the pages before that of a state. */
    void dropBefore(long state) {
        for (; firstPage < state / PAGE; firstPage++) {
            takeFromMemory(firstPage);
            Stored page = stored.remove(firstPage);
            if (page != null && stored.values().stream().noneMatch(other -> other.file.equals(page.file))) {
                file = page.file.equals(file) ? null : file;
                disk.free(page.file);
            }
        }
    }

    private void takeFromMemory(int page) {
        pagesInMemory -= isInMemory(page) ? 1 : 0;
        pages.set(page, GONE);
    }

    long bytesInMemory() {
        return (long) pagesInMemory * PAGE * width * Integer.BYTES;
    }

    /** Puts all pages on disk, but the last and that of a state which is about to be used. */
    void spill(long next) {
        for (int page = firstPage; page < pages.size() - 1; page++) {
            if (page != next / PAGE) {
                stored.computeIfAbsent(page, each -> store(Packer.pack(values, pages.get(each), PAGE * width)));
                takeFromMemory(page);
            }
        }
    }

    private Stored store(int[] packed) {
        long bytes = (long) packed.length * Integer.BYTES;
        if (file == null || filled + bytes > file.memory().byteSize()) {
            // A file takes room only where it is written.
            file = disk.allocate(16 * bytes + (16 << 20));
            filled = 0;
        }
        MemorySegment part = file.memory().asSlice(filled, bytes);
        MemorySegment.copy(packed, 0, part, JAVA_INT, 0, packed.length);
        filled += bytes;
        return new Stored(
                file, part.asByteBuffer().order(ByteOrder.nativeOrder()).asIntBuffer());
    }

    /** Replaces the values in memory, for a collection of the heap. */
    void moveValues(IntUnaryOperator move) {
        for (int[] page : pages.subList(firstPage, pages.size())) {
            for (int i = 0; i < page.length; i++) {
                page[i] = move.applyAsInt(page[i]);
            }
        }
    }

    /** Writes the pages that are not dropped. */
    void save(DataOutput out) throws IOException {
        out.writeInt(firstPage);
        out.writeLong(size);
        for (int page = firstPage; page < pages.size(); page++) {
            IntBuffer packed = isInMemory(page)
                    ? IntBuffer.wrap(Packer.pack(values, pages.get(page), lengthOf(page, size) * width))
                    : Objects.requireNonNull(stored.get(page)).packed;
            out.writeInt(packed.limit());
            for (int i = 0; i < packed.limit(); i++) {
                out.writeInt(packed.get(i));
            }
        }
    }

    /** @param makeRoom runs after each page */
    void load(DataInput in, Runnable makeRoom) throws IOException {
        firstPage = in.readInt();
        pages.addAll(Collections.nCopies(firstPage, GONE));
        size = (long) firstPage * PAGE;
        for (long end = in.readLong(); size < end; makeRoom.run()) {
            int[] packed = new int[in.readInt()];
            BinIO.loadInts(in, packed);
            int[] states = Packer.unpack(values, packed);
            for (int i = 0, length = lengthOf(pages.size(), end); i < length; i++) {
                add(states, i * width);
            }
        }
    }

    private static int lengthOf(int page, long states) {
        return (int) Math.min(PAGE, states - (long) page * PAGE);
    }
}
