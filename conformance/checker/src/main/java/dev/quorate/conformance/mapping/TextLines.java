package dev.quorate.conformance.mapping;

import dev.quorate.conformance.log.LogLine;
import dev.quorate.conformance.model.BadInputException;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Reads the lines of a file in UTF-8. It tells whether a line was written to its end, which a crash may prevent. */
final class TextLines {
    /** The message for a last line that stops in the middle. */
    static final String TORN = "the last line is incomplete, as after a crash; remove it to check the lines before";

    private final Path file;
    private final InputStream input;
    private long number;

    /**
     * A line without its line break.
     *
     * @param isEnded whether it had one; only the last line may lack it
     */
    record Line(LogLine.Place place, String text, boolean isEnded) {}

    TextLines(Path file) {
        this.file = file;
        try {
            input = new BufferedInputStream(Files.newInputStream(file));
        } catch (IOException e) {
            throw new BadInputException(file + ": cannot read the file: " + e, e);
        }
    }

    /** The next line; empty at the end of the file. */
    Optional<Line> next() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        int last;
        try {
            for (last = input.read(); last >= 0 && last != '\n'; last = input.read()) {
                bytes.write(last);
            }
        } catch (IOException e) {
            throw new BadInputException(file + ": cannot read the file: " + e, e);
        }
        return last < 0 && bytes.size() == 0 ? Optional.empty() : Optional.of(line(bytes.toByteArray(), last >= 0));
    }

    private Line line(byte[] bytes, boolean isEnded) {
        number++;
        LogLine.Place place = new LogLine.Place(file, number);
        int length = bytes.length > 0 && bytes[bytes.length - 1] == '\r' ? bytes.length - 1 : bytes.length;
        try {
            CharSequence text = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes, 0, length));
            return new Line(place, text.toString(), isEnded);
        } catch (CharacterCodingException e) {
            throw new BadInputException(
                    place + ": " + (isEnded ? "expected text in UTF-8, found other bytes" : TORN), e);
        }
    }

    void close() {
        try {
            input.close();
        } catch (IOException e) {
            throw new BadInputException(file + ": cannot close the file: " + e, e);
        }
    }
}
