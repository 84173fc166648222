package dev.quorate.paxos.multi.complete;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import java.util.List;

/** The messages between nodes. {@code ballot} is the ballot that the message belongs to. */
public sealed interface Message {
    NodeId from();

    NodeId to();

    long ballot();

    /** Phase 1a: a candidate asks for a promise, for {@code firstOpenSlot} and all later slots at once. */
    record Prepare(NodeId from, NodeId to, long ballot, long firstOpenSlot) implements Message {}

    /**
     * Phase 1b: the sender promises to take part in no lower ballot.
     *
     * @param firstOpenSlot the same slot as in the Prepare
     * @param accepted the sender's log from that slot on
     */
    record Promise(NodeId from, NodeId to, long ballot, long firstOpenSlot, List<Proposal> accepted)
            implements Message {
        public Promise {
            accepted = List.copyOf(accepted);
        }
    }

    /** Phase 2a: the leader proposes a command for one slot. */
    record Accept(NodeId from, NodeId to, long ballot, long slot, Command command) implements Message {}

    /** Phase 2b: the sender has accepted the proposal. */
    record Accepted(NodeId from, NodeId to, long ballot, long slot) implements Message {}

    /**
     * The leader's heartbeat: all slots up to {@code commitIndex} are chosen.
     *
     * @param floor the last slot that the leader took over from earlier leaders
     * @param round the leader's latest round of reads, which the receiver should confirm; 0 if there is none
     */
    record Commit(NodeId from, NodeId to, long ballot, long commitIndex, long floor, long round) implements Message {}

    /** Confirms a round of reads: the sender had promised no higher ballot when the round's heartbeat arrived. */
    record CommitReply(NodeId from, NodeId to, long ballot, long round) implements Message {}

    /**
     * Asks the leader for the chosen commands from {@code firstOpenSlot} on, as far as the sender does not know them.
     */
    record CatchUp(NodeId from, NodeId to, long ballot, long firstOpenSlot) implements Message {}

    /** The snapshot that replaces the first slots of the sender's log, for a node that needs some of them. */
    record InstallSnapshot(NodeId from, NodeId to, long ballot, Snapshot snapshot) implements Message {}

    /** The sender refuses a request of a lower ballot. {@code ballot} is the one that it has promised. */
    record Refusal(NodeId from, NodeId to, long ballot) implements Message {}

    /** The sender has no leader in {@code ballot}, and asks whether it should begin a higher one. */
    record PreVote(NodeId from, NodeId to, long ballot, long firstOpenSlot) implements Message {}

    /** Says yes to a pre-vote. {@code ballot} is the same as in the question. */
    record PreVoteReply(NodeId from, NodeId to, long ballot) implements Message {}
}
