package dev.quorate.checker.model;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** Reads a user's file, in any of our formats. Text is UTF-8, and a byte order mark makes no difference. */
public final class TextFile {
    /** Stands for invalid bytes in a text that was read leniently. */
    public static final char INVALID = '\uFFFD';

    /** A text that is read whole may have this fraction of the heap, because its parsed form is much larger. */
    private static final int HEAP_FRACTION = 20;

    private TextFile() {}

    /**
     * The whole text of a file.
     *
     * @throws BadInputException if it cannot be read, is too large, or is not in UTF-8
     */
    public static String read(Path file) {
        return whole(file, true);
    }

    /** The same for a file that may have other encodings, as the comments of old modules do. */
    public static String readLeniently(Path file) {
        return whole(file, false);
    }

    /** Opens a file of any size. {@link #unreadable} explains the exceptions of the reader. */
    public static BufferedReader open(Path file) throws IOException {
        return open(file, true);
    }

    private static BufferedReader open(Path file, boolean isStrict) throws IOException {
        return withoutMark(
                isStrict ? Files.newBufferedReader(file) : new InputStreamReader(Files.newInputStream(file), UTF_8));
    }

    /** Skips the byte order mark of a text, if it has one. */
    public static BufferedReader withoutMark(Reader source) throws IOException {
        BufferedReader text = new BufferedReader(source);
        try {
            text.mark(1);
            if (text.read() != '\uFEFF') {
                text.reset();
            }
            return text;
        } catch (IOException e) {
            text.close();
            throw e;
        }
    }

    private static String whole(Path file, boolean isStrict) {
        long most = Runtime.getRuntime().maxMemory() / HEAP_FRACTION;
        long size = file.toFile().length();
        if (size > most) {
            throw new BadInputException(
                    "%s: this file has %,d MB, and the limit is %,d MB, 1/%d of the heap; JAVA_TOOL_OPTIONS=-Xmx sets the heap"
                            .formatted(file, Math.ceilDiv(size, 1 << 20), most >> 20, HEAP_FRACTION));
        }
        try (Reader text = open(file, isStrict)) {
            return text.readAllAsString();
        } catch (IOException e) {
            throw unreadable(file, e);
        }
    }

    /** Says why a file cannot be read. */
    public static BadInputException unreadable(Path file, IOException e) {
        String problem = switch (e) {
            case CharacterCodingException _ -> firstInvalidLine(file) + ": this line is not in UTF-8; convert the file";
            case NoSuchFileException _ -> ": there is no such file";
            default -> ": cannot read the file: " + e;
        };
        return new BadInputException(file + problem, e);
    }

    /** A reader decodes many lines ahead, so its caller does not know which one has failed. */
    private static String firstInvalidLine(Path file) {
        try (BufferedReader text = open(file, false)) {
            return ":"
                    + (text.lines().takeWhile(line -> line.indexOf(INVALID) < 0).count() + 1);
        } catch (IOException e) {
            return "";
        }
    }
}
