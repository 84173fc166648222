package dev.quorate.harness.log;

import dev.quorate.checker.model.AtomicFile;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.value.Codec;
import dev.quorate.core.NodeId;
import dev.quorate.harness.binding.Binding;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Writes a log file. Until the writer is closed, the log is in {@code FILE.*.partial}.
 *
 * @param <S> the state of one node
 * @param <E> the events at a node
 * @param <M> the messages
 */
public final class LogWriter<S, E, M> implements AutoCloseable {
    private final Path file;
    private final Writer out;
    private final LogLines<S, E, M> lines;
    private final UnaryOperator<S> copy;
    private final Set<NodeId> started = new HashSet<>();

    private LogWriter(Binding<S, E, M> binding, Path file, Writer out, UnaryOperator<S> copy) {
        this.file = file;
        this.out = out;
        lines = new LogLines<>(binding, 0);
        this.copy = copy;
    }

    /**
     * Creates a log.
     *
     * @throws BadInputException if the file cannot be written
     */
    public static <S, E, M> LogWriter<S, E, M> open(Binding<S, E, M> binding, List<NodeId> nodes, Path file) {
        // Each state is compared with the next one, and the program may change its collections meanwhile.
        Codec<S> states = Codec.ofText(binding.stateType());
        return open(binding, nodes, file, state -> states.decode(states.encode(state)));
    }

    /** The same, but faster, for states that nobody changes, such as those of a {@code Protocol}. */
    public static <S, E, M> LogWriter<S, E, M> ofImmutable(Binding<S, E, M> binding, List<NodeId> nodes, Path file) {
        return open(binding, nodes, file, UnaryOperator.identity());
    }

    private static <S, E, M> LogWriter<S, E, M> open(
            Binding<S, E, M> binding, List<NodeId> nodes, Path file, UnaryOperator<S> copy) {
        try {
            LogWriter<S, E, M> writer =
                    new LogWriter<>(binding, file, Files.newBufferedWriter(AtomicFile.partial(file)), copy);
            writer.write(writer.lines.header(new LogHeader(binding.spec(), nodes, Map.of())));
            return writer;
        } catch (IOException e) {
            throw new BadInputException(file + ": cannot write the log: " + e, e);
        }
    }

    /** A cluster starts. After the first call, this begins a new run in the same log. */
    public void init(Map<NodeId, S> initial) {
        started.clear();
        started.addAll(initial.keySet());
        write(lines.init(initial.entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, node -> copy.apply(node.getValue())))));
    }

    /**
     * An event has happened at a node.
     *
     * @param after the node's new state
     * @param sent the messages that the node sends
     * @param clock the vector clock of the event; may be empty in the log of a single process
     */
    public void event(NodeId node, E event, S after, Set<M> sent, Map<NodeId, Long> clock) {
        if (!started.contains(node)) {
            throw new IllegalStateException(node + " has an event before its initial state");
        }
        write(lines.event(node, event, copy.apply(after), sent, clock, Map.of()));
    }

    @Override
    public void close() {
        try {
            out.close();
            AtomicFile.commit(file);
        } catch (IOException e) {
            throw failure(e);
        }
    }

    private void write(CharSequence line) {
        try {
            out.append(line);
        } catch (IOException e) {
            throw failure(e);
        }
    }

    private UncheckedIOException failure(IOException e) {
        return new UncheckedIOException(file + ": cannot write the log: " + e.getMessage(), e);
    }
}
