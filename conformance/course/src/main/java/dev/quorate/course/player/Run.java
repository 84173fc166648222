package dev.quorate.course.player;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.harness.binding.ChannelRules;
import dev.quorate.harness.binding.Choice;
import dev.quorate.harness.binding.Choice.AtNode;
import dev.quorate.harness.binding.ClientService;
import dev.quorate.harness.binding.Cluster;
import dev.quorate.harness.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * "Let it run": messages arrive and timers expire, until the cluster has dealt with what the reader has done to it.
 * Most clusters never fall silent, because leaders send heartbeats and isolated nodes time out for ever.
 */
final class Run<S, E, M, G> {
    /** The longest wait for a timer, in microseconds. Zab's timers take 11 s to name the last of five servers. */
    static final long PATIENCE = 20_000_000;

    /** A run shows about this many steps at most. */
    static final int MOST_STEPS = 200;

    /** This many steps without a change outlast an election timeout, even with the heartbeats of five nodes. */
    private static final int MOST_IDLE_STEPS = 300;

    /** How often the same timer may change the same node. */
    private static final int REPETITIONS = 3;

    /** How long nothing must change: two heartbeats if there is a log, and otherwise the longest pause before a retry. */
    private static final long CALM_WITH_LOG = 110_000;

    private static final long CALM = 450_000;

    /** A command that only tests a leader. The reader's commands have no underscore. */
    private static final Command PROBE = new Command("_probe");

    private final Clock<S, E, M> clock;
    private final boolean hasLog;
    private final List<Cluster<S, E, M, G>> steps = new ArrayList<>();
    private final Map<E, Integer> expired = new HashMap<>();
    private final Set<NodeId> timedOut = new HashSet<>();
    private Cluster<S, E, M, G> cluster;

    /** The steps worth showing: up to the last change, and then until the messages of that moment have arrived. */
    private int shown;

    private boolean isDraining;
    private boolean hasChanged;
    private long changedAt;

    /**
     * The result of a run.
     *
     * @param reason sentences that say why it has stopped
     */
    record Result<S, E, M, G>(List<Cluster<S, E, M, G>> steps, String reason) {}

    private Run(Cluster<S, E, M, G> start, Clock<S, E, M> clock) {
        this.clock = clock;
        cluster = start;
        hasLog = start.world().simulation().service() instanceof ClientService.Log;
        isDraining = isBusy();
    }

    /** Lets a cluster run. This uses up its clock. */
    static <S, E, M, G> Result<S, E, M, G> of(Cluster<S, E, M, G> start, Clock<S, E, M> clock) {
        Run<S, E, M, G> run = new Run<>(start, clock);
        String reason = run.untilStop();
        return new Result<>(run.steps.subList(0, run.shown), reason);
    }

    private String untilStop() {
        while (shown < MOST_STEPS) {
            boolean mustGoOn = !hasChanged || (hasLog && awaitsElection());
            Optional<Choice<E, M>> next = clock.next(PATIENCE);
            if (next.isEmpty() || steps.size() > shown + MOST_IDLE_STEPS || (!mustGoOn && isCalm() && !leadsInVain())) {
                return (hasChanged
                                ? "The cluster has settled: no node has changed for a while."
                                : "No node changes by itself.")
                        + situation();
            }
            Cluster<S, E, M, G> after = cluster.after(next.get());
            boolean changes = !after.states().equals(cluster.states());
            if (changes && next.get() instanceof AtNode<E, M> step && isRepeated(step)) {
                return "It pauses here, because a timer of " + step.node() + " would go on expiring." + situation();
            }
            add(after, changes);
            if (after.violated().isPresent()) {
                shown = steps.size();
                return "It has stopped, because a property is violated.";
            }
        }
        return "It has stopped after " + shown + " steps, and the nodes are still busy.";
    }

    private boolean isRepeated(AtNode<E, M> step) {
        if (Clock.isTimeout(step.event())) {
            timedOut.add(step.node());
        }
        return step.message().isEmpty() && expired.merge(step.event(), 1, Integer::sum) > REPETITIONS;
    }

    private void add(Cluster<S, E, M, G> next, boolean changes) {
        cluster = next;
        steps.add(next);
        clock.reached(next);
        if (changes) {
            hasChanged = true;
            changedAt = clock.now();
        }
        if (changes || isDraining) {
            shown = steps.size();
            isDraining = isBusy();
        }
    }

    private boolean isBusy() {
        return pending(cluster).isPresent();
    }

    private Optional<Choice<E, M>> pending(Cluster<S, E, M, G> now) {
        return now.forced().or(now::nextArrival);
    }

    private boolean isCalm() {
        return clock.now() > changedAt + (hasLog ? CALM_WITH_LOG : CALM);
    }

    /** Whether a majority has no leader, or a node has yet to notice that it cannot reach the leader. */
    private boolean awaitsElection() {
        return leaders()
                .findFirst()
                .map(leader -> running().stream()
                        .anyMatch(node ->
                                cluster.isCut(leader, node) && !timedOut.contains(node) && clock.mayTimeOut(node)))
                .orElseGet(() -> running().stream().anyMatch(this::reachesMajority));
    }

    /** Whether there are leaders, but none can commit. That is costly to find out, so a run asks only before it stops. */
    private boolean leadsInVain() {
        return hasLog && leaders().findAny().isPresent() && leaders().allMatch(this::isIgnored);
    }

    /** The nodes that take requests for the log, and can reach a majority that has not hung up. */
    private Stream<NodeId> leaders() {
        return running().stream()
                .filter(node -> isMajority(cluster.reached(node).stream()
                        .filter(other -> !hasHungUp(other))
                        .count()))
                .filter(node -> cluster.hasEffect(probe(node)));
    }

    private AtNode<E, M> probe(NodeId node) {
        return new AtNode<>(node, cluster.world().binding().request(node, PROBE));
    }

    /** Whether a leader would propose a command in vain. Without refusals, it may not know that it is deposed. */
    private boolean isIgnored(NodeId leader) {
        Cluster<S, E, M, G> trial = cluster.after(probe(leader));
        boolean waitsForTimer = cluster.world().binding().connections().isEmpty()
                && trial.transit().letters().equals(cluster.transit().letters());
        // Such a leader sends heartbeats, and their answers tell it if it is deposed.
        if (waitsForTimer) {
            return false;
        }
        for (int count = 0; count < MOST_STEPS && pending(trial).isPresent(); count++) {
            trial = trial.after(pending(trial).orElseThrow());
        }
        return !cluster.world()
                .simulation()
                .service()
                .applied(trial.state(leader))
                .contains(PROBE);
    }

    private boolean reachesMajority(NodeId node) {
        return isMajority(cluster.reached(node).size());
    }

    private boolean isMajority(long count) {
        return 2 * count > cluster.world().nodes().size();
    }

    /** A leader of Zab takes requests even after its followers have left. */
    private boolean hasHungUp(NodeId node) {
        return cluster.world()
                .binding()
                .connections()
                .flatMap(ChannelRules::alone)
                .filter(alone -> alone.holds(cluster.state(node)))
                .isPresent();
    }

    private List<NodeId> running() {
        return cluster.world().nodes().stream()
                .filter(node -> !cluster.crashed().contains(node))
                .toList();
    }

    private String situation() {
        String late = cluster.transit().late().isEmpty() ? "" : " A late message waits until you deliver it.";
        String spec = cluster.world().binding().spec();
        // The other protocols have no elections, or not all of their nodes vote.
        if (!hasLog || spec.equals("primary-backup")) {
            return late;
        }
        // Raft's voters may have changed.
        boolean lacksMajority =
                !spec.equals("raft-complete") && running().stream().noneMatch(this::reachesMajority);
        return leaders()
                        .filter(node -> !isIgnored(node))
                        .findFirst()
                        .map(node -> " " + node + " leads.")
                        .orElse(lacksMajority ? " No node can reach a majority." : "")
                + late;
    }
}
