package dev.quorate.suite;

import dev.quorate.core.NodeId;
import dev.quorate.core.Timing;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/**
 * The timer of a node that asks again if a phase of its operation takes too long.
 *
 * @param phase the phase of a node
 * @param idle the phases in which a node waits for nothing
 * @param retry the event of asking again
 */
public record RetryTiming<S, E, P>(Function<S, P> phase, Set<P> idle, Function<NodeId, E> retry)
        implements Timing<S, E> {
    @Override
    public int timers() {
        return 1;
    }

    @Override
    public void started(Timers timers) {
        // No client has asked yet.
    }

    @Override
    @SuppressWarnings("ReferenceEquality")
    public void stepped(S before, E event, S after, Timers timers) {
        if (idle.contains(phase.apply(after))) {
            timers.stop(0);
        } else if (phase.apply(after) != phase.apply(before)
                || event.getClass().getSimpleName().equals("Retry")) {
            timers.start(0, 50_000, 150_000);
        }
    }

    @Override
    public List<E> due(NodeId node, int timer, S state) {
        return List.of(retry.apply(node));
    }
}
