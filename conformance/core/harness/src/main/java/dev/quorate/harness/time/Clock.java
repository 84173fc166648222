package dev.quorate.harness.time;

import dev.quorate.core.NodeId;
import dev.quorate.core.Timing;
import dev.quorate.harness.binding.Choice;
import dev.quorate.harness.binding.Choice.AtNode;
import dev.quorate.harness.binding.Cluster;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Runs the timers of a {@link Cluster} without randomness: those of the first node expire first. Each step takes a
 * millisecond, which is short compared with the timeouts of our protocols.
 */
public final class Clock<S, E, M> {
    private static final long STEP = 1_000;

    /** Events with which the timers of a simulation play an administrator, or a fault. A reader chooses these. */
    private static final Set<String> NOT_BY_ITSELF = Set.of("ChangeMembership", "TransferLeadership", "Stop");

    private final Agenda agenda = new Agenda();
    private final Supplier<Timing<S, E>> timings;
    private final Timing<S, E> timing;

    /** Answers questions about timers that have not expired. Some timings remember what they have said is due. */
    private final Timing<S, E> probe;

    private final Map<NodeId, NodeTimers> timers = new HashMap<>();
    private final Oracle<S, E, M> oracle = new Oracle<>();
    private final Queue<AtNode<E, M>> due = new ArrayDeque<>();
    private final List<Map<NodeId, Integer>> elections = new ArrayList<>();
    private Cluster<S, E, M, ?> cluster;

    /** Whether {@link #next} has made the coming choice, and has let its time pass. */
    private boolean isRunning;

    /** The timers of a cluster that starts. */
    public Clock(Cluster<S, E, M, ?> initial) {
        cluster = initial;
        timings = initial.world().simulation().timing();
        timing = timings.get();
        probe = timings.get();
        List<NodeId> nodes = initial.world().nodes();
        for (NodeId node : nodes) {
            int rank = nodes.indexOf(node) + 1;
            timers.put(
                    node,
                    new NodeTimers(
                            timing.timers(),
                            agenda,
                            (min, max) -> min + (max - min) * rank / (nodes.size() + 1),
                            timer -> expire(node, timer)));
            timing.started(timers.get(node));
        }
        elections.add(progress());
    }

    /** The {@link #elections} of states whose events somebody has chosen, beginning with the initial state. */
    public static <S, E, M, G> List<Map<NodeId, Integer>> timers(List<Cluster<S, E, M, G>> states) {
        Clock<S, E, M> clock = new Clock<>(states.get(0));
        states.subList(1, states.size()).forEach(clock::reached);
        return clock.elections();
    }

    /**
     * For each state so far, how far the election timers have run, in percent. Nodes whose timer does not run are left
     * out.
     */
    public List<Map<NodeId, Integer>> elections() {
        return List.copyOf(elections);
    }

    /** The time since the start, in microseconds. */
    public long now() {
        return agenda.now();
    }

    /** The cluster has reached its next state, by the choice of {@link #next} or by any other. */
    public void reached(Cluster<S, E, M, ?> next) {
        Choice<E, M> cause = next.cause().orElse(null);
        if (cause instanceof AtNode<E, M> step) {
            if (isTimeout(step.event())) {
                awaitTimeout(step.node());
            } else if (!isRunning
                    && step.message().isEmpty()
                    && cluster.transit().letters().isEmpty()) {
                awaitHeartbeat(step);
            }
            oracle.saw(step);
            stepped(step, next.state(step.node()));
        } else if (cause instanceof Choice.Crash<E, M> crash) {
            timers.get(crash.node()).stopAll();
            due.removeIf(event -> event.node().equals(crash.node()));
        }
        isRunning = false;
        cluster = next;
        elections.add(progress());
    }

    /** A node has taken a step, or has refused an event. Its timers go on in both cases. */
    private void stepped(AtNode<E, M> step, S after) {
        agenda.skip(STEP);
        timing.stepped(cluster.state(step.node()), step.event(), after, timers.get(step.node()));
    }

    // Election timers.

    /** Whether an event of any protocol is the end of an election timer. */
    public static boolean isTimeout(Object event) {
        return List.of("Timeout", "Suspect").contains(event.getClass().getSimpleName());
    }

    /** A timer may run for any time within its bounds. If a timeout is chosen, it has run for the shortest. */
    private void awaitTimeout(NodeId node) {
        electionTimer(node).ifPresent(timer -> agenda.skip(timers.get(node).untilEarliestEnd(timer)));
    }

    /** Likewise for the events of other timers. Otherwise, a heartbeat would restart election timers that have hardly run. */
    private void awaitHeartbeat(AtNode<E, M> step) {
        NodeId node = step.node();
        running(node).stream()
                .filter(timer -> probe.due(node, timer, cluster.state(node)).contains(step.event()))
                .mapToLong(timers.get(node)::untilEarliestEnd)
                .min()
                .ifPresent(agenda::skip);
    }

    private Map<NodeId, Integer> progress() {
        Map<NodeId, Integer> percent = new HashMap<>();
        timers.forEach((node, own) -> electionTimer(node).ifPresent(timer -> percent.put(node, own.percent(timer))));
        return percent;
    }

    /** Whether the election timer of a node runs. */
    public boolean mayTimeOut(NodeId node) {
        return electionTimer(node).isPresent();
    }

    private Optional<Integer> electionTimer(NodeId node) {
        return running(node).stream()
                .filter(timer ->
                        probe.due(node, timer, cluster.state(node)).stream().anyMatch(Clock::isTimeout))
                .findFirst();
    }

    private List<Integer> running(NodeId node) {
        return IntStream.range(0, timing.timers())
                .filter(timers.get(node)::isRunning)
                .boxed()
                .toList();
    }

    /** The events that would happen if all running timers of a node expired now. */
    public List<E> expiring(NodeId node) {
        return running(node).stream()
                .flatMap(timer -> timings.get().due(node, timer, cluster.state(node)).stream())
                .toList();
    }

    // What happens by itself.

    private void expire(NodeId node, int timer) {
        if (!cluster.crashed().contains(node)) {
            timing.ended(timer, timers.get(node));
            timing.due(node, timer, cluster.state(node)).stream()
                    .filter(event -> !NOT_BY_ITSELF.contains(event.getClass().getSimpleName()))
                    .forEach(event -> due.add(new AtNode<>(node, event)));
        }
    }

    /**
     * The next choice if nobody interferes: messages arrive, and a timer expires when no message is left. Time passes
     * until then. Empty if nothing happens in time.
     *
     * @param patience the longest time to wait, in microseconds
     */
    public Optional<Choice<E, M>> next(long patience) {
        isRunning = true;
        Optional<Choice<E, M>> pending =
                cluster.forced().or(() -> due.isEmpty() ? cluster.nextArrival() : Optional.empty());
        long end = now() + patience;
        while (pending.isEmpty() && now() < end) {
            if (!due.isEmpty()) {
                AtNode<E, M> event = due.remove();
                if (!oracle.allows(event, cluster)) {
                    askAgain(event.node());
                } else if (cluster.hasEffect(event)) {
                    return Optional.of(event);
                }
                stepped(event, cluster.state(event.node()));
                pending = due.isEmpty() ? cluster.nextArrival() : Optional.empty();
            } else if (!agenda.next()) {
                break;
            }
        }
        return pending;
    }

    /** If the oracle has refused each leader that a node's timers have named, the node would otherwise look for ever. */
    private void askAgain(NodeId node) {
        if (running(node).isEmpty()) {
            timing.started(timers.get(node));
        }
    }
}
