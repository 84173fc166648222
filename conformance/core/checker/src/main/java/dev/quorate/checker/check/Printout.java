package dev.quorate.checker.check;

import dev.quorate.checker.model.AtomicFile;
import dev.quorate.checker.tlc.TlcMessages;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** The lines that a spec prints, and TLC's warnings. If there are many, it keeps both ends, and a file gets them all. */
final class Printout implements AutoCloseable {
    /** The number of lines at each end. */
    private final int kept;

    private final Path file;
    private final List<String> first = new ArrayList<>();
    private final Deque<String> last = new ArrayDeque<>();
    private long leftOut;
    private boolean isClosed;

    /** Null as long as no line is left out. */
    private Writer all;

    Printout(Path file, int kept) {
        this.kept = kept;
        this.file = file;
    }

    /** Adds a line, unless this is closed. A search may be repeated later, to find a path. */
    void add(String line) {
        if (isClosed) {
            return;
        } else if (first.size() < kept) {
            first.add(line);
            return;
        }
        if (last.size() == kept) {
            write(line);
            String oldest = last.remove();
            if (oldest.startsWith(TlcMessages.WARNING) && first.size() < 2 * kept) {
                first.add(oldest);
            } else {
                leftOut++;
            }
        }
        last.add(line);
    }

    private void write(String line) {
        try {
            if (all == null) {
                Files.createDirectories(file.toAbsolutePath().getParent());
                // Files' own writer would fail on half a surrogate pair, which SubSeq can cut from a string.
                all = new BufferedWriter(new OutputStreamWriter(Files.newOutputStream(file), StandardCharsets.UTF_8));
                all.write(String.join("\n", first) + "\n" + String.join("\n", last) + "\n");
            }
            all.write(line + "\n");
        } catch (IOException e) {
            throw AtomicFile.unwritable(file, e);
        }
    }

    /** The lines to show. */
    List<String> lines() {
        List<String> lines = new ArrayList<>(first);
        if (leftOut > 0) {
            lines.add("… %,d lines are left out; all are in %s".formatted(leftOut, file));
        }
        lines.addAll(last);
        return lines;
    }

    @Override
    public void close() {
        isClosed = true;
        try {
            if (all != null) {
                all.close();
            }
        } catch (IOException e) {
            throw AtomicFile.unwritable(file, e);
        }
    }
}
