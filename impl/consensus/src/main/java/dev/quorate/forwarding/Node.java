package dev.quorate.forwarding;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The state of a node. Nothing of it is on disk.
 *
 * @param life distinguishes this process from earlier ones
 * @param leader the leader, as far as the node knows
 * @param serving whether the node serves clients
 */
public record Node(
        long life, Optional<NodeId> leader, long term, boolean serving, Writes writes, Reads reads, Duties duties) {
    /**
     * The commands of this node's clients. Most are answered in order, so a queue keeps the cost of each constant.
     *
     * @param open the submitted commands, from the first one without an answer
     * @param early those of them that have an answer
     */
    public record Writes(List<Command> open, Set<Command> early) {
        static final Writes NONE = new Writes(List.of(), Set.of());
    }

    /**
     * The questions of this node.
     *
     * @param question the number of the last one
     * @param asked those without an answer
     * @param goals the answers that wait until their index is applied
     * @param contact when the last answered question was asked
     */
    public record Reads(long question, List<Asked> asked, List<Goal> goals, long contact) {
        static final Reads NONE = new Reads(0, List.of(), List.of(), 0);
    }

    /**
     * What a leader remembers.
     *
     * @param held the questions that have arrived, and are not heard yet
     * @param heard the signs of life since the last {@link Event.Look}
     * @param renewing the sessions in the renewal that may be on its way
     * @param timers for each session
     */
    public record Duties(Set<Message.Question> held, Set<Long> heard, Set<Long> renewing, Map<Long, Timer> timers) {
        static final Duties NONE = new Duties(Set.of(), Set.of(), Set.of(), Map.of());
    }

    /** A question, with the {@code signs} and {@code wanted} sessions that were new in it. */
    public record Asked(long number, long at, Set<Long> signs, Set<Long> wanted) {}

    /** The reads of the questions up to this number wait until the node has applied this index. */
    public record Goal(long number, long index) {}

    /**
     * The timer of the session with this stamp.
     *
     * @param since when the timer was started
     * @param ending whether the leader has decided to end the session
     * @param excused whether a pause of the leader has started it again since the last sign of life
     */
    public record Timer(long stamp, long since, boolean ending, boolean excused) {}

    Node withServing(boolean changed) {
        return new Node(life, leader, term, changed, writes, reads, duties);
    }

    Node with(Writes changed) {
        return new Node(life, leader, term, serving, changed, reads, duties);
    }

    Node with(Reads changed) {
        return new Node(life, leader, term, serving, writes, changed, duties);
    }

    Node with(Duties changed) {
        return new Node(life, leader, term, serving, writes, reads, changed);
    }
}
