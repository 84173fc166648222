package dev.quorate.judge.rules;

import dev.quorate.judge.adapter.Entry;
import dev.quorate.judge.adapter.Traits;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * A configuration, which defines the quorums.
 *
 * @param voters sorted; a quorum has more than half of them
 * @param outgoing in a joint configuration, a quorum also has more than half of these; otherwise empty
 */
public record Config(List<Integer> voters, List<Integer> outgoing) {
    /** The nodes from 1 to {@code count}. */
    public static Config of(int count) {
        return new Config(IntStream.rangeClosed(1, count).boxed().toList(), List.of());
    }

    /** The configuration that an entry brings in, if any. */
    public static Optional<Config> in(Entry entry) {
        return entry.voters().isEmpty() ? Optional.empty() : Optional.of(new Config(entry.voters(), entry.outgoing()));
    }

    /** Whether the nodes with this property include a quorum. */
    public boolean isQuorum(IntPredicate nodes) {
        return isMajority(voters, nodes) && (outgoing.isEmpty() || isMajority(outgoing, nodes));
    }

    private static boolean isMajority(List<Integer> all, IntPredicate nodes) {
        int count = 0;
        for (int node : all) {
            count += nodes.test(node) ? 1 : 0;
        }
        return 2 * count > all.size();
    }

    /** Whether every quorum of this configuration meets every quorum of another one. */
    boolean overlaps(Config other) {
        return IntStream.range(0, 2 << Traits.MAX_NODES)
                .noneMatch(set -> isQuorum(n -> (set >> n & 1) == 1) && other.isQuorum(n -> (set >> n & 1) == 0));
    }

    /** All nodes that count in a quorum. */
    public List<Integer> members() {
        List<Integer> members = new ArrayList<>(voters);
        outgoing.stream().filter(node -> !voters.contains(node)).forEach(members::add);
        return members;
    }

    /** Names the members with a property. */
    String those(IntPredicate nodes) {
        return Entry.names(members().stream().filter(nodes::test).toList());
    }

    @Override
    public String toString() {
        return Entry.names(voters) + (outgoing.isEmpty() ? "" : "+" + Entry.names(outgoing));
    }
}
