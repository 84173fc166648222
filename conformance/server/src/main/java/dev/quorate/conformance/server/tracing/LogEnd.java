package dev.quorate.conformance.server.tracing;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.Mappers;
import dev.quorate.core.NodeId;
import dev.quorate.server.turns.NodeNames;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/**
 * The end of a replica's log.
 *
 * @param length the length of the log in bytes
 * @param lines the number of lines, without the header
 * @param clock the vector clock of the last line
 * @param appended how many records this node had appended then, if they were not all synced; otherwise 0
 */
record LogEnd(long length, long lines, Map<NodeId, Long> clock, long appended) {
    /** The position after all records, whatever their number. */
    static final long ALL = Long.MAX_VALUE;

    private static final LogEnd EMPTY = new LogEnd(0, 0, Map.of(), 0);
    private static final int BLOCK = 1 << 16;
    private static final String DISK = ",\"disk\":";

    /**
     * Finds the last line whose step may have been released. After a crash, the log may contain later steps that
     * waited for the disk, and half a line.
     *
     * @param header the expected first line
     * @param position the number of records on the replica's disk
     */
    static LogEnd find(Path file, String header, NodeId self, long position) throws IOException {
        if (!Files.exists(file) || Files.size(file) == 0) {
            return fresh(file, position);
        }
        try (RandomAccessFile in = new RandomAccessFile(file.toFile(), "r")) {
            String expected = new String(header.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
            String first = read(in, 0, Math.min(in.length(), expected.length()));
            if (!expected.startsWith(first)) {
                throw new BadInputException(file + ", line 1: expected the log of this cluster, " + header.trim()
                        + ", found " + first.trim() + "; use another file");
            }
            // A log may have gigabytes, so search it from the end.
            for (long size = BLOCK; ; size *= 2) {
                long start = Math.max(first.length(), in.length() - size);
                String tail = read(in, start, in.length());
                int end = endOfLastLine(tail, self, position);
                int begin = tail.lastIndexOf('\n', end - 2) + 1;
                if (end > 0 && (begin > 0 || start == first.length())) {
                    return of(file, tail.substring(begin, end), start + end, self);
                } else if (start == first.length()) {
                    return fresh(file, position);
                }
            }
        }
    }

    /** Reads each byte as one character, so that offsets in the text are offsets in the file. */
    private static String read(RandomAccessFile in, long start, long end) throws IOException {
        byte[] bytes = new byte[Math.toIntExact(end - start)];
        in.seek(start);
        in.readFully(bytes);
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    /**
     * The end of the last complete line that needs no more than {@code position} records, or that belongs to an earlier
     * data folder of the server; 0 if there is none.
     */
    private static int endOfLastLine(String text, NodeId self, long position) {
        int end = text.lastIndexOf('\n') + 1;
        while (end > 0) {
            int begin = text.lastIndexOf('\n', end - 2) + 1;
            String line = text.substring(begin, end);
            if (disk(line) <= position || !line.contains("\"node\":\"" + self + '"')) {
                return end;
            }
            end = begin;
        }
        return 0;
    }

    private static LogEnd fresh(Path file, long position) {
        if (position > 0 && position != ALL) {
            throw new BadInputException(
                    file + ": this log is empty, but the replica has run before; start it with its old log, or"
                            + " with an empty data folder");
        }
        return EMPTY;
    }

    private static long disk(String line) {
        int start = line.lastIndexOf(DISK);
        return start < 0 ? 0 : Long.parseLong(line.substring(start + DISK.length(), line.lastIndexOf('}')));
    }

    private static LogEnd of(Path file, String line, long length, NodeId self) throws IOException {
        JsonNode node = Mappers.JSON.readTree(line.getBytes(StandardCharsets.ISO_8859_1));
        Map<NodeId, Long> clock = new HashMap<>();
        node.path("clock")
                .properties()
                .forEach(count ->
                        clock.put(new NodeId(count.getKey()), count.getValue().longValue()));
        String of = node.path("node").asText(self.name());
        if (!NodeNames.server(new NodeId(of)).equals(NodeNames.server(self))) {
            throw new BadInputException(file + ": expected the log of " + self + ", found that of " + of);
        }
        return new LogEnd(
                length,
                node.path("seq").asLong(),
                clock,
                of.equals(self.name()) ? node.path("appended").asLong() : 0);
    }
}
