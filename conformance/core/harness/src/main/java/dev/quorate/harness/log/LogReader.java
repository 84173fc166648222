package dev.quorate.harness.log;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.Mappers;
import dev.quorate.checker.model.TextFile;
import dev.quorate.checker.value.ItfValueReader;
import dev.quorate.checker.value.MismatchException;
import dev.quorate.core.NodeId;
import dev.quorate.harness.binding.Binding;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Reads one log file, line by line, and checks each line against the types of the spec's binding. An invalid line is
 * bad input; the message has its number.
 */
public final class LogReader implements LogSource {

    private final Path file;
    private final BufferedReader lines;

    /** Whether the last line of the file is incomplete. */
    private final boolean torn;

    private String nextLine;
    private long number;
    private final LogHeader header;
    private final LineReader reader;
    private long seq;

    private LogReader(Path file, boolean typed) throws IOException {
        this.file = file;
        torn = isTorn(file);
        lines = TextFile.open(file);
        try {
            nextLine = lines.readLine();
            JsonNode first = readLine();
            if (first == null) {
                throw new BadInputException(file + ":1: expected the header of a log, found an empty file");
            }
            header = checked(() -> header(first));
            Binding<?, ?, ?> binding = Binding.of(header.spec())
                    .orElseThrow(() -> wrong("spec: expected a spec with a Java binding, found \"" + header.spec()
                            + "\"; add a service " + Binding.class.getName() + " to the classpath"));
            reader = new LineReader(binding, header.nodes(), typed);
        } catch (IOException | RuntimeException e) {
            lines.close();
            throw e;
        }
    }

    /**
     * Opens a log.
     *
     * @param typed whether to check the types of all values
     * @throws BadInputException if the file cannot be read, or its first line is not the header of a log
     */
    public static LogReader open(Path file, boolean typed) {
        if (!Files.isRegularFile(file)) {
            throw new BadInputException(file + ": there is no such file; a log must be a regular file");
        }
        try {
            return new LogReader(file, typed);
        } catch (IOException e) {
            throw TextFile.unreadable(file, e);
        }
    }

    @Override
    public LogHeader header() {
        return header;
    }

    @Override
    public Optional<LogLine> next() {
        try {
            JsonNode node = readLine();
            if (node == null) {
                if (seq == 0) {
                    number++;
                    throw wrong("expected the event Init, found the end of the log");
                }
                return Optional.empty();
            }
            LogLine line = checked(() -> reader.read(node, new LogLine.Place(file, number)));
            long after = node.get("seq").longValue();
            if (after != seq + 1) {
                throw wrong("seq: expected " + (seq + 1) + ", found " + after);
            } else if (seq == 0 && !(line instanceof LogLine.Init)) {
                throw wrong("event: expected the event Init at the start of the log, found " + node.get("event"));
            }
            seq = after;
            return Optional.of(line);
        } catch (IOException e) {
            throw TextFile.unreadable(file, e);
        }
    }

    @Override
    public void close() {
        try {
            lines.close();
        } catch (IOException e) {
            throw new BadInputException(file + ": cannot close the file: " + e, e);
        }
    }

    private static boolean isTorn(Path file) throws IOException {
        try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "r")) {
            if (bytes.length() == 0) {
                return false;
            }
            bytes.seek(bytes.length() - 1);
            return bytes.read() != '\n';
        }
    }

    private JsonNode readLine() throws IOException {
        String line = nextLine;
        if (line == null) {
            return null;
        }
        number++;
        nextLine = lines.readLine();
        if (nextLine == null && torn) {
            throw wrong("expected a complete line, found the end of the file: the log is incomplete");
        }
        try {
            JsonNode node = Mappers.JSON.readTree(line);
            if (node == null || !node.isObject()) {
                throw wrong("expected a JSON object, found " + (line.isBlank() ? "an empty line" : line));
            }
            return node;
        } catch (JsonProcessingException e) {
            throw wrong("expected a JSON object, found a line that is not JSON: " + e.getOriginalMessage());
        }
    }

    private static LogHeader header(JsonNode node) {
        LineReader.fields(node, "the header", List.of("format", "version", "spec", "nodes"), List.of("constants"));
        if (!node.get("format").asText().equals(LogHeader.FORMAT)) {
            throw ItfValueReader.mismatch("format", '"' + LogHeader.FORMAT + '"', node.get("format"));
        } else if (!node.get("version").isInt() || node.get("version").intValue() != LogHeader.VERSION) {
            throw ItfValueReader.mismatch("version", Integer.toString(LogHeader.VERSION), node.get("version"));
        }
        List<NodeId> nodes = new ArrayList<>();
        for (JsonNode name : LineReader.array(node.get("nodes"), "nodes")) {
            NodeId id = new NodeId(LineReader.name(name, "nodes"));
            if (nodes.contains(id)) {
                throw ItfValueReader.mismatch(
                        "nodes", "each name once, because names identify nodes", node.get("nodes"));
            }
            nodes.add(id);
        }
        if (nodes.isEmpty()) {
            throw ItfValueReader.mismatch("nodes", "at least one name", node.get("nodes"));
        }
        return new LogHeader(LineReader.name(node.get("spec"), "spec"), nodes, constants(node));
    }

    private static Map<String, Integer> constants(JsonNode header) {
        Map<String, Integer> constants = new LinkedHashMap<>();
        if (header.has("constants")) {
            LineReader.object(header.get("constants"), "constants").properties().forEach(constant -> {
                if (!constant.getValue().isInt()) {
                    throw ItfValueReader.mismatch("constants." + constant.getKey(), "an integer", constant.getValue());
                }
                constants.put(constant.getKey(), constant.getValue().intValue());
            });
        }
        return constants;
    }

    private <T> T checked(Supplier<T> reading) {
        try {
            return reading.get();
        } catch (MismatchException e) {
            throw wrong(e.getMessage());
        }
    }

    private BadInputException wrong(String message) {
        return new BadInputException(new LogLine.Place(file, number) + ": " + message);
    }
}
