package dev.quorate.harness.simulation;

import dev.quorate.core.NodeId;
import dev.quorate.harness.binding.Binding;
import dev.quorate.harness.log.LogWriter;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Writes the steps of the nodes to a log, one run after the other.
 *
 * <p>It leaves out events that changed nothing and sent nothing, unless a message was received. The node has refused
 * them, such as a request to a follower, so the spec does not allow them.
 */
public final class LogObserver<S, E, M> implements Observer<S, E, M> {
    private final LogWriter<S, E, M> log;
    private final Map<NodeId, S> states = new HashMap<>();

    public LogObserver(LogWriter<S, E, M> log) {
        this.log = log;
    }

    @Override
    public void started(Map<NodeId, S> initial) {
        states.putAll(initial);
        log.init(initial);
    }

    @Override
    public void stepped(NodeId node, E event, S after, Set<M> sent, Map<NodeId, Long> clock) {
        S before = states.put(node, after);
        if (Binding.isReceipt(event) || !sent.isEmpty() || !after.equals(before)) {
            log.event(node, event, after, sent, clock);
        }
    }

    @Override
    public boolean wantsClocks() {
        return true;
    }
}
