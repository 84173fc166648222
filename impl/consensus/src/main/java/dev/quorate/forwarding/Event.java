package dev.quorate.forwarding;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The events at a node: the spec's actions, with what they read of the clock ({@code now}) and of the log. */
public sealed interface Event {
    /** The node at which the event happens. */
    NodeId node();

    /** Clients submit commands. Each must differ from all other commands. */
    record Submit(NodeId node, List<Command> commands) implements Event {}

    /** Commands seem to be lost. */
    record Resend(NodeId node) implements Event {}

    /**
     * The node has applied a command that was submitted here, and has no answer yet.
     *
     * @param premature whether it had no effect, because the command before it is missing
     */
    record Apply(NodeId node, Command command, boolean premature) implements Event {}

    /** The node asks the leader a question, for the reads and signs of life that have arrived since the last one. */
    record Ask(NodeId node, long now, Set<Long> signs, Set<Long> wanted) implements Event {}

    /** A snapshot replaces the state. */
    record Interrupt(NodeId node) implements Event {}

    /** The node looks at its clock, and at the index that it has applied. */
    record Advance(NodeId node, long now, long applied) implements Event {}

    /** The node learns of another leader or term. */
    record Learn(NodeId node, Optional<NodeId> leader, long term) implements Event {}

    /** A process starts. Its {@code life} must differ from those of the earlier ones. */
    record Restart(NodeId node, long life) implements Event {}

    /** The leader looks at the questions that it holds. */
    record Hear(NodeId node, long now, View view) implements Event {}

    /** The log has confirmed a read. The view includes all that was committed when the read began. */
    record Confirmed(NodeId node, Message.Confirm confirm, View view) implements Event {}

    /**
     * The leader looks for what is due.
     *
     * @param pause for how long the process did not run, and so could not hear the clients; 0 if it ran
     * @param chores commands that tidy up
     */
    record Look(NodeId node, long now, View view, long pause, List<Command> chores) implements Event {}

    /** The leader tells the log for how long sessions have been silent. */
    record RecordSilence(NodeId node, long now, View view) implements Event {}

    /** The node receives a message from a node. */
    record Receive(NodeId node, Message message) implements Event {}
}
