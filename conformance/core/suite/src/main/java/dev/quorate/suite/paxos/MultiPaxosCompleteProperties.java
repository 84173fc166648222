package dev.quorate.suite.paxos;

import dev.quorate.core.Command;
import dev.quorate.harness.binding.ClusterStep;
import dev.quorate.harness.binding.LogView.Ghost;
import dev.quorate.paxos.multi.complete.Event;
import dev.quorate.paxos.multi.complete.Message.Accept;
import dev.quorate.paxos.multi.complete.Message.Promise;
import dev.quorate.paxos.multi.complete.MultiPaxosComplete;
import dev.quorate.paxos.multi.complete.Node;
import dev.quorate.paxos.multi.complete.Proposal;
import dev.quorate.paxos.multi.complete.Role;
import dev.quorate.paxos.multi.complete.Snapshot;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The safety properties of {@code MultiPaxosComplete.tla}. They look only at what a step has changed: the slots of one node's
 * log, and the commands that were just committed. So they notice a wrong proposal only when a node accepts it.
 */
final class MultiPaxosCompleteProperties {
    private MultiPaxosCompleteProperties() {}

    /** A ballot has one proposal in a slot. */
    static boolean oneProposalPerBallot(ClusterStep<Node, Event, Ghost<Command>> m) {
        return changed(m.before(), m.after()).allMatch(slot -> {
            Proposal p = m.after().proposalAt(slot);
            return proposals(m, slot).allMatch(q -> q.ballot() != p.ballot() || q.equals(p));
        });
    }

    /** If a quorum has accepted a proposal, those of higher ballots have the same command. */
    static boolean chosenStays(ClusterStep<Node, Event, Ghost<Command>> m) {
        return changed(m.before(), m.after())
                .allMatch(slot -> proposals(m, slot)
                        .filter(p -> !p.equals(Proposal.HOLE)
                                && m.isAtMajority(s -> s.proposalAt(slot).equals(p)))
                        .allMatch(p -> proposals(m, slot)
                                .allMatch(q ->
                                        q.ballot() < p.ballot() || q.command().equals(p.command()))));
    }

    private static Stream<Proposal> proposals(ClusterStep<Node, Event, Ghost<Command>> m, long slot) {
        return m.nodes().stream().map(s -> s.proposalAt(slot));
    }

    /** If a node has compacted a slot, proposals of its ballot and higher ones have the same command. */
    static boolean compactedStays(ClusterStep<Node, Event, Ghost<Command>> m) {
        Node s = m.after();
        return changed(m.before(), s)
                        .allMatch(slot ->
                                m.nodes().stream().allMatch(n -> agrees(m.ghost(), n, slot, s.proposalAt(slot))))
                && (s.snapshot().equals(m.before().snapshot())
                        || m.nodes().stream()
                                .allMatch(
                                        n -> LongStream.rangeClosed(n.snapshot().lastIndex() + 1, n.lastSlot())
                                                .allMatch(slot -> agrees(m.ghost(), s, slot, n.proposalAt(slot)))));
    }

    private static boolean agrees(Ghost<Command> ghost, Node n, long slot, Proposal q) {
        return slot > n.snapshot().lastIndex()
                || slot <= ghost.origin()
                || q.ballot() < n.ballot()
                || q.command().equals(Optional.of(n.snapshot().state().get(ghost.count(slot) - 1)));
    }

    /** The committed entries of a node are those that were committed. */
    static boolean consistency(ClusterStep<Node, Event, Ghost<Command>> m) {
        Node s = m.after();
        Snapshot snapshot = s.snapshot();
        List<Command> state = snapshot.state();
        boolean isCommitted = snapshot.equals(m.before().snapshot())
                || (state.size() == m.ghost().count(snapshot.lastIndex())
                        && LongStream.rangeClosed(1, state.size())
                                .allMatch(i -> state.get((int) i - 1)
                                        .equals(m.ghost().at(m.ghost().origin() + i))));
        long known = Math.max(m.before().commitIndex(), snapshot.lastIndex());
        return isCommitted
                && LongStream.concat(
                                changed(m.before(), s).filter(slot -> slot <= s.commitIndex()),
                                LongStream.rangeClosed(known + 1, s.commitIndex()))
                        .allMatch(slot -> s.proposalAt(slot)
                                .command()
                                .equals(Optional.of(m.ghost().at(slot))));
    }

    /**
     * A command comes from a client. So a new command in a log is one that a client has just asked for, that a leader
     * has proposed, or that a promise contains; or it is a no-op.
     */
    static boolean nontriviality(Node before, Event event, Node after) {
        return changed(before, after).allMatch(slot -> {
            Optional<Command> command = after.proposalAt(slot).command();
            return command.isEmpty()
                    || command.equals(Optional.of(MultiPaxosComplete.NO_OP))
                    || command.equals(before.proposalAt(slot).command())
                    || command.equals(arrived(before, event, slot));
        });
    }

    private static Optional<Command> arrived(Node before, Event event, long slot) {
        return switch (event) {
            case Event.ClientRequest request -> Optional.of(request.command());
            case Event.Receive receive when receive.message() instanceof Accept accept -> Optional.of(accept.command());
            case Event.Receive receive
            when receive.message() instanceof Promise promise -> {
                int i = Math.toIntExact(slot - before.commitIndex() - 1);
                Proposal own = i < before.adopted().size() ? before.adopted().get(i) : Proposal.HOLE;
                Proposal told =
                        i < promise.accepted().size() ? promise.accepted().get(i) : Proposal.HOLE;
                yield told.ballot() > own.ballot() ? told.command() : own.command();
            }
            default -> Optional.empty();
        };
    }

    /** A node gives up a proposal only for one of a higher ballot, or for a snapshot. */
    static boolean acceptedMonotonic(Node before, Event event, Node after) {
        boolean mayLose = event instanceof Event.LoseTail && before.role() == Role.LEADER;
        return changed(before, after)
                .filter(slot -> !(mayLose && slot > Math.max(before.commitIndex(), before.floor())))
                .allMatch(slot -> after.proposalAt(slot).ballot()
                        >= before.proposalAt(slot).ballot());
    }

    /** The slots in which a log has changed, without those that are compacted now. */
    @SuppressWarnings("ReferenceEquality")
    private static LongStream changed(Node before, Node after) {
        if (before.log() == after.log()) {
            return LongStream.empty();
        }
        // After a disk is lost, billions of slots may lie between the two logs. Both have holes there.
        LongStream kept = LongStream.rangeClosed(after.snapshot().lastIndex() + 1, after.lastSlot());
        LongStream lost = LongStream.rangeClosed(
                Math.max(after.lastSlot(), before.snapshot().lastIndex()) + 1, before.lastSlot());
        return LongStream.concat(kept, lost)
                .filter(slot -> !before.proposalAt(slot).equals(after.proposalAt(slot)));
    }
}
