package dev.quorate.forwarding;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What a node sends: to a node, which may be itself; to the log; or to its own clients. */
public sealed interface Message
        permits Message.Forward,
                Message.Question,
                Message.Confirmation,
                Message.Propose,
                Message.Decide,
                Message.Confirm,
                Message.Answer,
                Message.Abandon,
                Message.Release,
                Message.Remaining,
                Message.Serving {
    // To a node.

    /** Commands for the leader. */
    record Forward(NodeId from, NodeId to, List<Command> commands) implements Message {}

    /**
     * Asks the leader whether it still leads, and how far the log is committed.
     *
     * @param signs the sessions whose clients were heard
     * @param wanted the sessions whose remaining time a client wants to know
     */
    record Question(NodeId from, NodeId to, long life, long number, Set<Long> signs, Set<Long> wanted)
            implements Message {}

    /**
     * The answer to the question with this life and number.
     *
     * @param index at least the last entry that was committed when the question was asked
     * @param remaining how long the wanted sessions last if they stay silent
     */
    record Confirmation(NodeId from, NodeId to, long life, long number, long index, Map<Long, Long> remaining)
            implements Message {}

    // To the log.

    /** Proposes commands of clients. */
    record Propose(List<Command> commands) implements Message {}

    /** Proposes a decision of the leader. */
    record Decide(Decision decision) implements Message {}

    /**
     * Asks for a linearizable read. The log returns this message in {@link Event.Confirmed}.
     *
     * @param keeper the number of the keeper when the question was heard
     */
    record Confirm(Question question, long keeper, Map<Long, Long> remaining) implements Message {}

    // To the clients.

    /** The entry that was just applied answers this command. */
    record Answer(Command command) implements Message {}

    /** This command will get no answer. */
    record Abandon(Command command) implements Message {}

    /** Releases the reads of all questions up to this number. Their signs of life are confirmed, too. */
    record Release(long number) implements Message {}

    /** How long sessions last if they stay silent. */
    record Remaining(Map<Long, Long> remaining) implements Message {}

    /** The node begins or ceases to serve. If it ceases, nothing that waits gets an answer. */
    record Serving(boolean serving) implements Message {}
}
