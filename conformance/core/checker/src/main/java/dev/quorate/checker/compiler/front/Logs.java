package dev.quorate.checker.compiler.front;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectReader;
import dev.quorate.checker.compiler.code.Slot;
import dev.quorate.checker.compiler.code.Term;
import dev.quorate.checker.compiler.values.Failure;
import dev.quorate.checker.compiler.values.Json;
import dev.quorate.checker.compiler.values.Sequences;
import dev.quorate.checker.compiler.values.Values;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.Catalog;
import dev.quorate.checker.model.Folders;
import dev.quorate.checker.model.Mappers;
import dev.quorate.checker.model.TextFile;
import dev.quorate.checker.tlc.SourceLine;
import it.unimi.dsi.fastutil.ints.IntArrayList;
import it.unimi.dsi.fastutil.longs.LongArrayList;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The JSON files of a spec, and how far it has followed a log. Trace specs have no common form, but they all take the
 * current line with an expression like {@code Log[l]}, whose index depends on the state.
 */
public final class Logs {
    private static final ObjectReader READER = Mappers.JSON
            .reader()
            .withFeatures(
                    DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS, DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

    private final Path home;
    private final Surroundings surroundings;

    /** The value of each file. A spec may read it again in each state. */
    private final Map<List<Object>, Integer> known = new HashMap<>();

    private final List<Log> logs = new ArrayList<>();

    /** The furthest item that was taken with just a name as its index, and with any other index. */
    private final @Nullable Taken[] furthest = new Taken[2];

    /** The number and the hash of each line that is not blank. */
    private record Log(Path file, IntArrayList numbers, LongArrayList hashes) {}

    private record Taken(int index, long hash) {}

    Logs(Path home, Surroundings surroundings) {
        this.home = home;
        this.surroundings = surroundings;
    }

    void forgetValues() {
        known.clear();
    }

    /** The value in a file, or the sequence of the values in its lines. */
    int read(Values values, String name, boolean isByLine) {
        surroundings.noteReadOfMachine();
        Path file = find(name);
        try {
            return known.computeIfAbsent(
                    List.of(file, isByLine),
                    _ -> isByLine ? readLines(values, file) : parse(values, TextFile.read(file), file));
        } catch (BadInputException e) {
            throw Failure.error(String.valueOf(e.getMessage()));
        }
    }

    private int readLines(Values values, Path file) {
        Log log = new Log(file, new IntArrayList(), new LongArrayList());
        IntArrayList items = new IntArrayList();
        try (BufferedReader text = TextFile.open(file)) {
            int number = 1;
            for (String line = text.readLine(); line != null; line = text.readLine(), number++) {
                if (!line.isBlank()) {
                    items.add(parse(values, line, file + ":" + number));
                    log.numbers.add(number);
                    log.hashes.add(values.hash(items.getInt(items.size() - 1)));
                }
            }
        } catch (IOException e) {
            throw TextFile.unreadable(file, e);
        }
        logs.add(log);
        surroundings.print(String.format(Locale.ROOT, "read %,d lines of %s", items.size(), file));
        return Sequences.of(values, items.toIntArray());
    }

    private static int parse(Values values, String text, Object place) {
        try {
            return Json.valueOf(values, READER.readTree(text));
        } catch (JsonProcessingException e) {
            throw Failure.error(place + ": not JSON: " + e.getOriginalMessage());
        }
    }

    /** A relative path starts in the spec's folder, or where the user ran the command. An old sample must not hide a new log. */
    private Path find(String name) {
        Path beside = home.resolve(name);
        Path here = Path.of(name).toAbsolutePath();
        if (Files.exists(beside) && Files.exists(here) && !Catalog.isSame(beside, here)) {
            throw Failure.error("both " + beside + " and " + here + " exist; name one by its whole path");
        }
        return Files.exists(beside) || !Files.exists(here) ? beside : here;
    }

    int write(String name, String text) {
        Path file = home.resolve(name);
        try {
            if (!surroundings.isMuted()) {
                Files.createDirectories(file.getParent());
                Files.writeString(file, text);
                known.clear();
            }
            return Values.TRUE;
        } catch (IOException e) {
            throw Failure.error("cannot write " + file + ": " + e.getMessage());
        }
    }

    /** The application of a function, which notes its index if it may be a log. */
    Term noting(Use use, Term application) {
        Term index = use.value(1);
        if (logs.isEmpty()
                || !use.value(0).isConstant()
                || index.reads().areAll(slot -> slot.kind() != Slot.Kind.NOW && slot.kind() != Slot.Kind.NEXT)) {
            return application;
        }
        int kind = index.isLeaf() ? 0 : 1;
        return use.hostOn(List.of(index, application), (values, x) -> {
            if (Values.isSmall(x[0]) && Values.isTable(x[1])) {
                note(kind, new Taken(x[0] >> 1, values.hash(x[1])));
            }
            return x[1];
        });
    }

    private synchronized void note(int kind, Taken taken) {
        Taken known = furthest[kind];
        if (known == null || known.index < taken.index) {
            furthest[kind] = taken;
        }
    }

    /** The last line that the search has come to. A spec may have left lines out, so it is looked for by its value. */
    public synchronized Optional<SourceLine> lastLine() {
        Taken taken = furthest[0] != null ? furthest[0] : furthest[1];
        for (Log log : logs) {
            int first = taken == null ? log.hashes.size() : Math.clamp(taken.index - 1L, 0, log.hashes.size());
            int later = taken == null
                    ? -1
                    : log.hashes.subList(first, log.hashes.size()).indexOf(taken.hash);
            int index = taken == null || later >= 0 ? first + later : log.hashes.indexOf(taken.hash);
            if (taken != null && index >= 0) {
                int number = log.numbers.getInt(index);
                return Optional.of(new SourceLine(Folders.relative(log.file), number, 1, textOf(log.file, number)));
            }
        }
        return Optional.empty();
    }

    private static String textOf(Path file, int number) {
        try (BufferedReader text = TextFile.open(file)) {
            return text.lines().skip(number - 1L).findFirst().orElse("");
        } catch (IOException | UncheckedIOException e) {
            return "";
        }
    }
}
