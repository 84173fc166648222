package dev.quorate.suite.raft;

import static dev.quorate.raft.complete.Role.LEADER;

import dev.quorate.core.NodeId;
import dev.quorate.core.Step;
import dev.quorate.core.Timing;
import dev.quorate.raft.complete.Configuration;
import dev.quorate.raft.complete.Configuration.Membership;
import dev.quorate.raft.complete.Event;
import dev.quorate.raft.complete.Node;
import dev.quorate.raft.complete.RaftComplete;
import dev.quorate.raft.complete.RaftTiming;
import java.util.List;
import java.util.SplittableRandom;

/**
 * The server's timers, with the times of the Raft paper (§9.3), and three more: a lease of two thirds of the shortest
 * election timeout, compaction, and an administrator, who sometimes changes the members or transfers the leadership.
 */
final class RaftCompleteTiming implements Timing<Node, Event> {
    private static final long ELECTION_TIMEOUT = 150_000;
    private static final long LEASE_TIME = 100_000;
    private static final long ADMINISTRATOR_MAX = 1_000_000;
    private static final long COMPACTION_MAX = 50_000;

    /** A log is compacted after this many entries were committed. */
    private static final int COMPACT_EVERY = 16;

    /** The number of committed entries that remain for followers that lag behind. */
    private static final int KEPT = 4;

    private final RaftComplete raft;
    private final List<NodeId> nodes;
    private final RaftTiming server;
    private final int lease;
    private final int administrator;
    private final int compaction;

    RaftCompleteTiming(RaftComplete raft, List<NodeId> nodes, int window) {
        this.raft = raft;
        this.nodes = nodes;
        server = new RaftTiming(window, ELECTION_TIMEOUT);
        lease = server.timers();
        administrator = lease + 1;
        compaction = lease + 2;
    }

    @Override
    public int timers() {
        return compaction + 1;
    }

    @Override
    public void started(Timers timers) {
        server.started(timers);
    }

    @Override
    public void stepped(Node before, Event event, Node after, Timers timers) {
        server.stepped(before, event, after, timers);
        if (after.role() != LEADER) {
            timers.stop(lease);
            timers.stop(administrator);
        } else if (event instanceof Event.CheckQuorum) {
            timers.start(administrator, 0, ADMINISTRATOR_MAX);
        } else if (event instanceof Event.ReadIndex
                && before.leading().expired() == before.leading().round()) {
            timers.start(lease, LEASE_TIME, LEASE_TIME);
        }
        if (after.commitIndex() >= after.log().snapshot().lastIndex() + COMPACT_EVERY
                && before.commitIndex() < after.commitIndex()) {
            timers.start(compaction, 0, COMPACTION_MAX);
        }
    }

    @Override
    public void ended(int timer, Timers timers) {
        server.ended(timer, timers);
    }

    @Override
    public List<Event> due(NodeId node, int timer, Node state) {
        if (timer < lease) {
            return server.due(node, timer, state);
        }
        Event event = timer == lease
                ? new Event.LeaseExpires(node)
                : timer == administrator
                        ? administer(node, state)
                        : new Event.Compact(node, state.commitIndex() - KEPT);
        return raft.step(state, event).equals(Step.to(state)) ? List.of() : List.of(event);
    }

    /** Changes the members or transfers the leadership. The choice depends on the state, so that equal runs are equal. */
    private Event administer(NodeId node, Node state) {
        SplittableRandom random =
                new SplittableRandom(31L * state.currentTerm() + state.log().lastIndex());
        NodeId other = nodes.get(random.nextInt(nodes.size()));
        if (random.nextInt(3) == 0) {
            return new Event.TransferLeadership(node, other);
        }
        List<Membership> all = List.of(Membership.values());
        Membership any = all.get(random.nextInt(all.size()));
        Configuration now = state.log().configurationAt(state.log().lastIndex());
        // Most should be voters most of the time. A node first joins as a learner.
        boolean few = 2 * now.voters().size() <= nodes.size() + 1;
        Membership more = now.members().contains(other) ? Membership.VOTER : Membership.LEARNER;
        return new Event.ChangeMembership(node, other, few ? more : any);
    }
}
