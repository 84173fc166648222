package dev.quorate.replication.majority;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import java.util.List;
import java.util.Optional;

/**
 * An answer to a node's current operation.
 *
 * @param node the node that answered
 * @param value for a read, the value that this node stores; for a write, the value being written
 */
public record Heard(NodeId node, Optional<Command> value) {
    /**
     * The result of a read: the value reported most often or, if several are, the first of them. There must be at least
     * one answer. This is the spec's {@code Guess}.
     */
    public static Optional<Command> guess(List<Heard> heard) {
        Optional<Command> best = heard.get(0).value();
        for (Heard answer : heard) {
            if (times(heard, answer.value()) > times(heard, best)) {
                best = answer.value();
            }
        }
        return best;
    }

    private static long times(List<Heard> heard, Optional<Command> value) {
        return heard.stream().filter(answer -> answer.value().equals(value)).count();
    }
}
