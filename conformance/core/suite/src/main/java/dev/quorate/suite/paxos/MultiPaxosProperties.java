package dev.quorate.suite.paxos;

import dev.quorate.core.Command;
import dev.quorate.harness.binding.ClusterStep;
import dev.quorate.harness.binding.LogView.Ghost;
import dev.quorate.paxos.multi.Event;
import dev.quorate.paxos.multi.Message.Accept;
import dev.quorate.paxos.multi.Message.Promise;
import dev.quorate.paxos.multi.MultiPaxos;
import dev.quorate.paxos.multi.Node;
import dev.quorate.paxos.multi.Proposal;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The safety properties of {@code MultiPaxos.tla}, by name and in order. All held before the step, so only the slots that the
 * step has changed are checked. Proposals in messages are not checked until a node accepts them.
 */
final class MultiPaxosProperties {
    private MultiPaxosProperties() {}

    /** A ballot has one proposal in a slot. */
    static boolean oneProposalPerBallot(ClusterStep<Node, Event, Ghost<Command>> m) {
        return changed(m.before(), m.after()).stream().allMatch(slot -> {
            List<Proposal> proposals = proposals(m.nodes(), slot);
            return proposals.stream()
                    .allMatch(p -> proposals.stream().allMatch(q -> p.ballot() != q.ballot() || p.equals(q)));
        });
    }

    /** If a quorum has accepted a proposal, those of higher ballots have the same command. */
    static boolean chosenStays(ClusterStep<Node, Event, Ghost<Command>> m) {
        return changed(m.before(), m.after()).stream().allMatch(slot -> chosenStays(m.nodes(), slot));
    }

    private static boolean chosenStays(List<Node> nodes, int slot) {
        List<Proposal> proposals = proposals(nodes, slot);
        return proposals.stream()
                .filter(p -> 2 * proposals.stream().filter(p::equals).count() > nodes.size())
                .allMatch(p -> proposals.stream()
                        .allMatch(q -> q.ballot() < p.ballot() || q.command().equals(p.command())));
    }

    /** The proposal that each node has accepted in a slot. */
    private static List<Proposal> proposals(List<Node> nodes, int slot) {
        return nodes.stream()
                .map(node -> node.accepted().get(slot))
                .filter(Objects::nonNull)
                .toList();
    }

    /** A new proposal has the command of a client's request, of a message, or a no-op. */
    static boolean nontriviality(Node before, Event event, Node after) {
        return changed(before, after).stream()
                .map(slot -> Map.entry(slot, after.accepted().get(slot).command()))
                .allMatch(entry -> entry.getValue().equals(MultiPaxos.NO_OP)
                        || arrived(before, event, entry.getKey()).anyMatch(entry.getValue()::equals));
    }

    private static Stream<Command> arrived(Node before, Event event, int slot) {
        return switch (event) {
            case Event.ClientRequest request -> Stream.of(request.command());
            case Event.Receive receive when receive.message() instanceof Accept accept -> Stream.of(accept.command());
            case Event.Receive receive
            when receive.message() instanceof Promise promise ->
                Stream.concat(before.promises().values().stream(), Stream.of(promise.accepted()))
                        .filter(accepted -> accepted.containsKey(slot))
                        .map(accepted -> accepted.get(slot).command());
            default -> Stream.empty();
        };
    }

    /** The slots in which a node has accepted another proposal than before. */
    @SuppressWarnings("ReferenceEquality")
    private static Set<Integer> changed(Node before, Node after) {
        Set<Integer> slots = new HashSet<>();
        if (before.accepted() != after.accepted()) {
            after.accepted().forEach((slot, proposal) -> {
                if (!proposal.equals(before.accepted().get(slot))) {
                    slots.add(slot);
                }
            });
        }
        return slots;
    }
}
