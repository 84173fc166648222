package dev.quorate.suite.paxos;

import dev.quorate.core.NodeId;
import dev.quorate.core.Timing;
import dev.quorate.paxos.multi.complete.Event;
import dev.quorate.paxos.multi.complete.MultiPaxosComplete;
import dev.quorate.paxos.multi.complete.MultiPaxosTiming;
import dev.quorate.paxos.multi.complete.Node;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The server's timers for each node of a simulation, with shorter times, and one more for compaction. */
final class ClusterTiming implements Timing<Node, Event> {
    private static final long ELECTION_TIMEOUT = 150_000;

    /** A node compacts its log when it has applied this many slots since the last time. */
    private static final int COMPACT_EVERY = 20;

    private final Map<NodeId, MultiPaxosTiming> servers = new HashMap<>();

    /** For the methods that are the same at every node. */
    private final MultiPaxosTiming any;

    private final int compaction;

    ClusterTiming(List<NodeId> nodes, MultiPaxosComplete paxos) {
        nodes.forEach(node -> servers.put(node, new MultiPaxosTiming(paxos, ELECTION_TIMEOUT)));
        any = servers.get(nodes.get(0));
        compaction = any.timers();
    }

    @Override
    public int timers() {
        return compaction + 1;
    }

    @Override
    public void started(Timers timers) {
        any.started(timers);
    }

    @Override
    public void stepped(Node before, Event event, Node after, Timers timers) {
        servers.get(event.node()).stepped(before, event, after, timers);
        if (after.commitIndex() - after.snapshot().lastIndex() >= COMPACT_EVERY) {
            timers.start(compaction, 0, 0);
        }
    }

    @Override
    public boolean takes(Event receipt, long now) {
        return servers.get(receipt.node()).takes(receipt, now);
    }

    @Override
    public void ended(int timer, Timers timers) {
        any.ended(timer, timers);
    }

    @Override
    public List<Event> due(NodeId node, int timer, Node state) {
        return timer == compaction
                ? List.of(new Event.Compact(node, state.commitIndex()))
                : servers.get(node).due(node, timer, state);
    }
}
