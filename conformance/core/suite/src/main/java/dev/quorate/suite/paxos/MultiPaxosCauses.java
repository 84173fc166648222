package dev.quorate.suite.paxos;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.harness.binding.ClusterStep;
import dev.quorate.harness.binding.Simulation.Property;
import dev.quorate.paxos.multi.complete.Event;
import dev.quorate.paxos.multi.complete.Message;
import dev.quorate.paxos.multi.complete.MultiPaxosComplete;
import dev.quorate.paxos.multi.complete.Node;
import dev.quorate.paxos.multi.complete.Proposal;
import dev.quorate.paxos.multi.complete.Reading;
import dev.quorate.paxos.multi.complete.Role;
import dev.quorate.suite.ReadRounds;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.LongStream;

/** The properties of {@code MultiPaxosComplete.tla} that fail at the cause of a fault, before any harm. */
final class MultiPaxosCauses {
    private MultiPaxosCauses() {}

    static <G> List<Property<Node, Event, G>> properties(ToIntFunction<Command> windowOf) {
        return List.of(
                Property.inEveryStep("RoundsHaveBegun", MultiPaxosCauses::roundsHaveBegun),
                Property.inEveryStep("PromisesAreTrue", MultiPaxosCauses::promisesAreTrue),
                Property.invariant("ReadsAskAQuorum", MultiPaxosCauses::readsAskAQuorum),
                Property.step("RecoveryIsComplete", MultiPaxosCauses::recoveryIsComplete),
                Property.step("CommandsKeepTheirSlots", MultiPaxosCauses::commandsKeepTheirSlots),
                Property.invariant("TypeOK", m -> nodeOk(m.after(), windowOf)),
                Property.invariant(
                        "CommitsAreAccepted", m -> m.nodes().stream().allMatch(s -> commitsAreAccepted(s, m))));
    }

    /** The limits of NodeOK on a log and on the fields of each role. */
    private static boolean nodeOk(Node s, ToIntFunction<Command> windowOf) {
        long open = s.lastSlot() - s.commitIndex();
        boolean leads = s.role() == Role.LEADER;
        return LongStream.rangeClosed(1, open)
                        .allMatch(i -> i
                                <= windowOf.applyAsInt(s.proposalAt(s.commitIndex() + i)
                                        .command()
                                        .orElse(MultiPaxosComplete.NO_OP)))
                && s.log().stream().allMatch(proposal -> proposal.ballot() <= s.ballot())
                && (s.role() == Role.FOLLOWER || !s.recovering())
                && (s.role() == Role.CANDIDATE || s.adopted().isEmpty())
                && (s.role() == Role.CANDIDATE
                        || s.role() == Role.PRE_CANDIDATE
                        || s.promises().isEmpty())
                && s.acks().size() == (leads ? open : 0)
                && s.floor() <= (leads ? s.lastSlot() : 0)
                && (leads
                        ? s.reading().confirmed() <= s.reading().round()
                        : s.reading().equals(Reading.NONE));
    }

    private static boolean recoveryIsComplete(Node before, Event event, Node after) {
        return !before.recovering()
                || after.recovering()
                || (event instanceof Event.Receive receive
                        && receive.message() instanceof Message.Commit m
                        && m.ballot() == after.ballot()
                        && m.floor() <= after.commitIndex());
    }

    private static boolean roundsHaveBegun(ClusterStep<Node, Event, ?> m) {
        Reading reading = m.after().reading();
        boolean isEarly = m.event() instanceof Event.Receive receive
                && receive.message() instanceof Message.CommitReply reply
                && m.after().role() == Role.LEADER
                && reply.ballot() == m.after().ballot()
                && reply.round() > reading.round();
        return !isEarly && reading.acked().values().stream().allMatch(round -> round <= reading.round());
    }

    private static boolean promisesAreTrue(ClusterStep<Node, Event, ?> m) {
        if (m.after().role() == Role.CANDIDATE
                && m.after().promises().stream()
                        .anyMatch(q -> m.state(q).ballot() < m.after().ballot())) {
            return false;
        }
        if (!(m.event() instanceof Event.Receive receive && receive.message() instanceof Message.Promise promise)) {
            return true;
        }
        Node sender = m.state(promise.from());
        return LongStream.rangeClosed(promise.firstOpenSlot(), sender.lastSlot())
                .allMatch(slot -> {
                    Proposal p = sender.proposalAt(slot);
                    int i = Math.toIntExact(slot - promise.firstOpenSlot());
                    return p.equals(Proposal.HOLE)
                            || p.ballot() >= promise.ballot()
                            || (i < promise.accepted().size()
                                    && p.equals(promise.accepted().get(i)));
                });
    }

    private static boolean commandsKeepTheirSlots(Node before, Event event, Node after) {
        if (before.role() != Role.CANDIDATE
                || !(event instanceof Event.Receive receive && receive.message() instanceof Message.Promise promise)) {
            return true;
        }
        long last =
                Math.max(after.lastSlot(), after.commitIndex() + after.adopted().size());
        return LongStream.rangeClosed(before.commitIndex() + 1, last)
                .allMatch(slot -> planned(after, slot).equals(planned(before, slot))
                        || planned(after, slot).equals(commandAt(promise.accepted(), promise.firstOpenSlot(), slot)));
    }

    /** The command that a candidate would propose in an open slot, or that a leader has proposed. */
    private static Command planned(Node s, long slot) {
        return s.role() == Role.CANDIDATE
                ? commandAt(s.adopted(), s.commitIndex() + 1, slot)
                : commandAt(s.log(), s.snapshot().lastIndex() + 1, slot);
    }

    /** The command in a slot, among proposals that begin at slot {@code first}. A hole counts as a no-op. */
    private static Command commandAt(List<Proposal> proposals, long first, long slot) {
        return slot < first || slot >= first + proposals.size()
                ? MultiPaxosComplete.NO_OP
                : proposals.get((int) (slot - first)).command().orElse(MultiPaxosComplete.NO_OP);
    }

    private static boolean commitsAreAccepted(Node leader, ClusterStep<Node, Event, ?> m) {
        return leader.role() != Role.LEADER
                || LongStream.rangeClosed(leader.snapshot().lastIndex() + 1, leader.commitIndex())
                        .allMatch(slot -> {
                            Proposal p = leader.proposalAt(slot);
                            return p.ballot() != leader.ballot()
                                    || m.isAtMajority(s -> s.proposalAt(slot).equals(p)
                                            || slot <= s.snapshot().lastIndex()
                                            || s.ballot() > p.ballot()
                                            || s.recovering());
                        });
    }

    private static boolean readsAskAQuorum(ClusterStep<Node, Event, ?> m) {
        Map<NodeId, Long> answer = m.event() instanceof Event.Receive receive
                        && receive.message() instanceof Message.CommitReply reply
                        && reply.ballot() == m.after().ballot()
                ? Map.of(reply.from(), reply.round())
                : Map.of();
        return rounds(m.before()).askAQuorum(m.node(), answer, rounds(m.after()), Set.copyOf(m.names()));
    }

    private static ReadRounds rounds(Node s) {
        return new ReadRounds(s.reading().acked(), s.reading().confirmed());
    }
}
