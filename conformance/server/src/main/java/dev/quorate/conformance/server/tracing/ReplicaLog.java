package dev.quorate.conformance.server.tracing;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.core.NodeId;
import dev.quorate.harness.binding.Binding;
import dev.quorate.harness.log.LogHeader;
import dev.quorate.harness.log.LogLines;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The log of one replica for one spec. {@code quorate conform} checks it together with those of the other replicas.
 * After a restart, the log continues, and the restart is an event in it.
 *
 * <p>A line is written before its messages leave the replica. So the log is complete if the process is killed at any
 * moment, but not if the machine loses power.
 *
 * @param <S> the local state of a node
 * @param <E> the events at a node
 * @param <M> the messages
 */
public final class ReplicaLog<S, E, M> implements AutoCloseable {
    private final NodeId self;
    private final LogHeader header;
    private final Path file;
    private final FileChannel channel;
    private final StringBuilder pending = new StringBuilder();

    /** How many events of each node this one has seen. */
    private final Map<NodeId, Long> clock = new HashMap<>();

    /** Where the log ended when it was opened. */
    private final LogEnd kept;

    private final LogLines<S, E, M> lines;

    /** The state after the last line. Unknown at first. */
    private Optional<S> last = Optional.empty();

    private ReplicaLog(
            Binding<S, E, M> binding, NodeId self, LogHeader header, Path file, FileChannel channel, LogEnd end) {
        this.self = self;
        this.header = header;
        this.file = file;
        this.channel = channel;
        kept = end;
        clock.putAll(end.clock());
        lines = new LogLines<>(binding, end.lines());
    }

    /**
     * Creates a log, or continues one.
     *
     * @param position the number of records that the replica has found on its disk; lines about later ones are deleted
     * @throws BadInputException if the file cannot be written, or belongs to another replica
     */
    public static <S, E, M> ReplicaLog<S, E, M> open(
            Binding<S, E, M> binding, NodeId self, LogHeader header, Path file, long position) {
        try {
            LogEnd end =
                    LogEnd.find(file, new LogLines<>(binding, 0).header(header).toString(), self, position);
            FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            channel.truncate(end.length());
            channel.position(end.length());
            return new ReplicaLog<>(binding, self, header, file, channel, end);
        } catch (IOException e) {
            throw new BadInputException(file + ": the log cannot be written: " + e, e);
        }
    }

    /** Whether the log is empty. */
    boolean isNew() {
        return lines.count() == 0;
    }

    /** Whether the log, as it was opened, has steps whose records are not among the first {@code position}. */
    boolean isAheadOf(long position) {
        return kept.appended() > position;
    }

    /** The replica has started for the first time. */
    void started(S state) {
        last = Optional.of(state);
        pending.append(lines.header(header)).append(lines.init(Map.of(self, state)));
    }

    /**
     * A message is about to be received.
     *
     * @param sendersClock how many events of each node its sender had seen
     */
    void seen(Map<NodeId, Long> sendersClock) {
        sendersClock.forEach((node, count) -> clock.merge(node, count, Math::max));
    }

    /** How many events of each node this one has seen, including its own. */
    Map<NodeId, Long> clock() {
        return clock;
    }

    /** A step was taken. A step that neither receives a message nor has an effect is not logged. */
    void stepped(E event, S after, Set<M> sent, long position, long awaited) {
        if (!Binding.isReceipt(event) && sent.isEmpty() && last.equals(Optional.of(after))) {
            return;
        }
        last = Optional.of(after);
        clock.merge(self, 1L, Long::sum);
        Map<String, Long> disk =
                position > awaited ? Map.of("appended", position, "disk", awaited) : Map.of("disk", awaited);
        pending.append(lines.event(self, event, after, sent, clock, disk));
    }

    void flush() {
        try {
            ByteBuffer bytes = StandardCharsets.UTF_8.encode(CharBuffer.wrap(pending));
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
        } catch (IOException e) {
            throw failure(e);
        }
        pending.setLength(0);
    }

    @Override
    public void close() {
        try {
            channel.close();
        } catch (IOException e) {
            throw failure(e);
        }
    }

    private UncheckedIOException failure(IOException e) {
        return new UncheckedIOException(file + ": the log cannot be written: " + e.getMessage(), e);
    }
}
