package dev.quorate.histories;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Reads histories from files. It reads one event at a time and keeps only the operations, so large files are fine. */
public final class HistoryReader {
    // The first event may follow a long preamble of blank lines, but not one longer than this.
    private static final int BEGINNING = 8192;

    private HistoryReader() {}

    /**
     * Reads a history.
     *
     * @param format the file format; if empty, it is detected from the beginning of the file
     * @throws InvalidHistoryException if the file is larger than a quarter of the heap, or is not a valid history; the
     *     message then has the line and what was expected there
     */
    public static History read(Path file, Optional<Format> format) {
        if (!Files.isRegularFile(file)) {
            throw new InvalidHistoryException(file + ": there is no such file; a history must be a regular file");
        }
        long most = Runtime.getRuntime().maxMemory() / 4;
        if (file.toFile().length() > most) {
            throw new InvalidHistoryException(
                    "%s: this file is larger than %,d MB, a quarter of the heap; JAVA_TOOL_OPTIONS=-Xmx sets the heap"
                            .formatted(file, most >> 20));
        }
        // Unlike the readers of Files, that of a channel ends when its thread is interrupted.
        try (BufferedReader reader = new BufferedReader(Channels.newReader(FileChannel.open(file), UTF_8))) {
            return read(reader, file.toString(), format);
        } catch (CharacterCodingException e) {
            throw new InvalidHistoryException(
                    file + firstInvalidLine(file) + ": this line is not in UTF-8; convert the file", e);
        } catch (IOException e) {
            throw new InvalidHistoryException(file + ": cannot read the file: " + e.getMessage(), e);
        }
    }

    /** A reader decodes many lines ahead, so its caller does not know which one has failed. */
    private static String firstInvalidLine(Path file) {
        try (BufferedReader text = new BufferedReader(new InputStreamReader(Files.newInputStream(file), UTF_8))) {
            return ":"
                    + (text.lines()
                                    .takeWhile(line -> line.indexOf('\uFFFD') < 0)
                                    .count()
                            + 1);
        } catch (IOException e) {
            return "";
        }
    }

    /** Reads a history from a text. Messages call it {@code name}. */
    public static History parse(String text, String name, Optional<Format> format) {
        try {
            return read(new BufferedReader(new StringReader(text)), name, format);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static History read(BufferedReader reader, String name, Optional<Format> given) throws IOException {
        skipByteOrderMark(reader);
        String beginning = beginning(reader);
        if (beginning.isBlank()) {
            throw new InvalidHistoryException(name + ": expected a history, found an empty file");
        }
        Events events = new Events(name);
        switch (given.orElseGet(() -> Format.of(beginning))) {
            case EDN -> new EdnEvents(reader, events).read();
            case LOG -> new LogEvents(reader, events).read();
            case JSON -> {
                JsonEvents json = new JsonEvents(reader, events);
                if (beginning.stripLeading().startsWith("[")) {
                    json.readArray();
                } else {
                    json.readLines();
                }
            }
        }
        return events.history();
    }

    /** Some editors and shells on Windows begin a file with one. */
    private static void skipByteOrderMark(Reader reader) throws IOException {
        reader.mark(1);
        if (reader.read() != '\uFEFF') {
            reader.reset();
        }
    }

    private static String beginning(Reader reader) throws IOException {
        char[] buffer = new char[BEGINNING];
        reader.mark(BEGINNING);
        int length = 0;
        for (int read = 0; read >= 0 && length < BEGINNING; length += Math.max(read, 0)) {
            read = reader.read(buffer, length, BEGINNING - length);
        }
        reader.reset();
        return new String(buffer, 0, length);
    }
}
