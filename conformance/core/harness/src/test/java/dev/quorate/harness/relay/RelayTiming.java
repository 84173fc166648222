package dev.quorate.harness.relay;

import dev.quorate.core.NodeId;
import dev.quorate.core.Timing;
import java.util.List;

/** The first node counts for those that connect to it. A follower connects again after a restart. */
record RelayTiming(List<NodeId> nodes) implements Timing<Node, Event> {
    @Override
    public int timers() {
        return 1;
    }

    @Override
    public void started(Timers timers) {
        timers.start(0, 1_000, 20_000);
    }

    @Override
    public void stepped(Node before, Event event, Node after, Timers timers) {
        if (!(event instanceof Event.Receive)) {
            started(timers);
        }
    }

    @Override
    public List<Event> due(NodeId node, int timer, Node state) {
        NodeId first = nodes.get(0);
        if (node.equals(first)) {
            return List.of(state.followers().isEmpty() ? new Event.Restart(node) : new Event.Count(node));
        }
        return List.of(state.leader().isEmpty() ? new Event.Connect(node, first) : new Event.Restart(node));
    }
}
