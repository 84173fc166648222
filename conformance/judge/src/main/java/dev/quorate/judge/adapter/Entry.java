package dev.quorate.judge.adapter;

import java.util.Collection;
import java.util.List;

/**
 * An entry of a log.
 *
 * @param term the term in which a leader made it
 * @param command a client's command; empty for any other entry, such as a no-op
 * @param voters the voters from this entry on; empty unless it is a configuration
 * @param outgoing in a joint configuration, the old voters; otherwise empty
 */
public record Entry(long term, String command, List<Integer> voters, List<Integer> outgoing) {
    public Entry {
        command = command == null ? "" : command;
        voters = sorted(voters);
        outgoing = sorted(outgoing);
    }

    /** A client's command. */
    public static Entry of(long term, String command) {
        return new Entry(term, command, List.of(), List.of());
    }

    /** An entry that changes neither the state machine nor the voters. */
    public static Entry noOp(long term) {
        return of(term, "");
    }

    /** A configuration. Learners do not concern the rules. */
    public static Entry config(long term, Collection<Integer> voters) {
        return new Entry(term, "", List.copyOf(voters), List.of());
    }

    private static List<Integer> sorted(List<Integer> nodes) {
        if (nodes == null || nodes.isEmpty()) {
            return List.of();
        } else if (nodes.stream().anyMatch(node -> node < 1 || node > Traits.MAX_NODES)) {
            throw new IllegalArgumentException(
                    "the voters %s are not all nodes from 1 to %d".formatted(nodes, Traits.MAX_NODES));
        }
        return nodes.stream().distinct().sorted().toList();
    }

    /** The term and the content, such as {@code 2:c7}, {@code 2:-} or {@code 2:{n1 n2 n3}}. */
    @Override
    public String toString() {
        if (voters.isEmpty()) {
            return term + ":" + (command.isEmpty() ? "-" : command);
        }
        return term + ":" + names(voters) + (outgoing.isEmpty() ? "" : "+" + names(outgoing));
    }

    /** Names nodes as reports do: {@code {n1 n2}}. */
    public static String names(Collection<Integer> nodes) {
        return "{" + String.join(" ", nodes.stream().sorted().map(n -> "n" + n).toList()) + "}";
    }
}
