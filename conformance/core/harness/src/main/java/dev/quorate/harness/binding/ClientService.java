package dev.quorate.harness.binding;

import dev.quorate.core.Command;
import dev.quorate.core.LinearizableReads;
import dev.quorate.core.NodeId;
import java.util.AbstractList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * The service that a protocol offers to its clients.
 *
 * @param <S> the state of one node
 * @param <E> the events at a node
 */
public sealed interface ClientService<S, E> {
    /**
     * The commands that a node in this state has applied, in order, as a view. A restart may clear them. Some may be
     * the protocol's own, such as no-ops.
     */
    default List<Command> applied(S state) {
        return List.of();
    }

    /** The answer that a register's node gives to its current request, if this step completes it. */
    default Optional<Answer> answer(S before, E event, S after) {
        return Optional.empty();
    }

    /** None, as in a leader election. */
    record None<S, E>() implements ClientService<S, E> {}

    /**
     * A log of commands, which all nodes apply in the same order.
     *
     * @param commands what {@link #applied} returns
     * @param reads how a leader can serve reads without adding a command to the log, if it can
     * @param syncs how a node can be brought up to date for a client, if it can
     */
    record Log<S, E>(
            Function<S, List<Command>> commands, Optional<LinearizableReads<S, E>> reads, Optional<Syncs<S>> syncs)
            implements ClientService<S, E> {
        /** A log that offers neither linearizable reads nor syncs. */
        public Log(Function<S, List<Command>> commands) {
            this(commands, Optional.empty(), Optional.empty());
        }

        @Override
        public List<Command> applied(S state) {
            return commands.apply(state);
        }
    }

    /**
     * Lets a client bring a node up to date before it reads there, as ZooKeeper's {@code sync} does. The node asks its
     * leader how long the log is, and waits until it has applied that much.
     *
     * @param leader the node that this one considers the leader, possibly itself
     * @param last the length of the log, if the node leads
     */
    record Syncs<S>(Function<S, Optional<NodeId>> leader, BiFunction<NodeId, S, OptionalLong> last) {}

    /**
     * A single decision. A client proposes a value and receives the one that was chosen.
     *
     * @param learned the decision, if the node knows it
     * @param asksAll whether clients send each command to all nodes at once, instead of one node after the other
     */
    record Decision<S, E>(Function<S, Optional<Command>> learned, boolean asksAll) implements ClientService<S, E> {
        @Override
        public List<Command> applied(S state) {
            return learned.apply(state).map(List::of).orElse(List.of());
        }
    }

    /**
     * A register that clients can read and write at any node. A busy node ignores both.
     *
     * @param read the event of a client that asks a node to read
     * @param answers what {@link #answer} returns
     * @param isLinearizable whether the register is linearizable for its clients
     */
    record Register<S, E>(Function<NodeId, E> read, Answers<S, E> answers, boolean isLinearizable)
            implements ClientService<S, E> {
        @Override
        public Optional<Answer> answer(S before, E event, S after) {
            return answers.in(before, event, after);
        }
    }

    /** Finds the answer in a step. */
    interface Answers<S, E> {
        Optional<Answer> in(S before, E event, S after);
    }

    /**
     * The answer of a register's node to a client.
     *
     * @param value the value that was read; empty if nothing was ever written, or if the request was a write
     */
    record Answer(Optional<Command> value) {}

    /**
     * A view of the first elements of a log, some of which may have been compacted into a snapshot. It copies nothing,
     * because a log may be long and a step changes little of it.
     *
     * @param compacted the elements in the snapshot
     * @param length the number of elements, including those in the snapshot
     * @param element converts an entry of the log
     */
    static <T, C> List<C> view(List<C> compacted, List<T> log, int length, Function<T, C> element) {
        return new AbstractList<>() {
            @Override
            public C get(int i) {
                return i < compacted.size() ? compacted.get(i) : element.apply(log.get(i - compacted.size()));
            }

            @Override
            public int size() {
                return length;
            }
        };
    }
}
