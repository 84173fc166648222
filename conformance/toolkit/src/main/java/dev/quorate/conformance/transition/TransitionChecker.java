package dev.quorate.conformance.transition;

import dev.quorate.conformance.binding.Code;
import dev.quorate.conformance.model.Model;
import dev.quorate.conformance.model.ModelFile;
import dev.quorate.conformance.model.Renaming;
import dev.quorate.conformance.tlc.GraphState;
import dev.quorate.conformance.tlc.GraphVisitor;
import dev.quorate.conformance.tlc.Reports;
import dev.quorate.conformance.tlc.TlcValues;
import dev.quorate.conformance.transition.LocalStep.Global;
import dev.quorate.conformance.transition.LocalTransition.Mismatch;
import dev.quorate.conformance.value.Fingerprint;
import dev.quorate.conformance.value.Value;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/**
 * Checks every edge of the state graph against the Java code, while TLC generates the graph.
 *
 * <p>Most edges repeat a local transition that was seen before. They are recognised by the fingerprints of TLC's own
 * values. Only a new transition is converted and executed on the code. Its outcome is stored as fingerprints, and every
 * edge is compared with these.
 *
 * <p>Two different values have the same 64-bit fingerprint with probability 2<sup>-64</sup>. With n local transitions,
 * a collision is unlikely as long as n² is far below 2<sup>64</sup>. TLC makes the same assumption.
 */
final class TransitionChecker implements GraphVisitor {
    private final Code<?, ?, ?> code;
    private final Renaming renaming;
    private final Path reportFile;
    private final Successors graph;

    private final Map<Long, LocalTransition> transitions = new ConcurrentHashMap<>();
    private final Map<Long, LocalState> states = new ConcurrentHashMap<>();
    private final Divergences divergences;
    private final LongAdder edges = new LongAdder();
    private final LongAdder environmentEdges = new LongAdder();
    private final LongAdder compared = new LongAdder();
    private final LongAdder renamed = new LongAdder();

    /** The state whose edges each worker currently reports. */
    private final Map<Thread, Source> sources = new ConcurrentHashMap<>();

    /**
     * A state and the edges from it.
     *
     * <p>It is not enough that the code's outcome equals some edge in the graph. That edge may start in another state,
     * in which the network already contained a message that the code forgets to send.
     */
    private static final class Source {
        private final Global global;
        private final Set<LocalTransition> given = new HashSet<>();
        private final Map<LocalTransition, Mismatch> missed = new HashMap<>();

        Source(Global global) {
            this.global = global;
        }

        /** Called after the last edge from this state. */
        void settle() {
            missed.forEach((transition, mismatch) -> {
                if (!given.contains(transition)) {
                    transition.suspect(global, mismatch);
                }
            });
        }
    }

    /** A state of a node, and a state of the graph in which it occurs. */
    private record LocalState(Object node, Object state, Global global) {}

    TransitionChecker(Code<?, ?, ?> code, Renaming renaming, Path reportFile, Successors graph) {
        this.code = code;
        this.divergences = new Divergences(code);
        this.renaming = renaming;
        this.reportFile = reportFile;
        this.graph = graph;
    }

    /** Creates the checker in TLC's process. The job is the file of the model. */
    public static final class Factory implements GraphVisitor.Factory {
        @Override
        public GraphVisitor create(String job, Path report, Successors graph) {
            Model model = ModelFile.read(Path.of(job));
            return new TransitionChecker(Conformance.codeOf(model), Renaming.of(model), report, graph);
        }
    }

    @Override
    public void initial(GraphState state) {
        Global global = Global.of(state);
        for (int i = 0; i < global.nodes.length; i++) {
            divergences.initial(TlcValues.toValue(global.names[i]), TlcValues.toValue(global.nodes[i]));
        }
    }

    @Override
    public void edge(GraphState from, GraphState to) {
        edges.increment();
        Source source = sources.get(Thread.currentThread());
        if (source == null || source.global.state.state() != from.state()) {
            if (source != null) {
                source.settle();
            }
            source = new Source(Global.of(from));
            sources.put(Thread.currentThread(), source);
            remember(source.global);
        }
        compare(source, to);
    }

    private void remember(Global global) {
        for (int i = 0; i < global.nodes.length; i++) {
            long fingerprint = LocalStep.key(TlcValues.fingerprint(global.names[i]), global.nodeFingerprints[i]);
            if (!states.containsKey(fingerprint)) {
                states.putIfAbsent(fingerprint, new LocalState(global.names[i], global.nodes[i], global));
            }
        }
    }

    private void compare(Source source, GraphState to) {
        Global before = source.global;
        Global after = before.next(to);
        Object event = LocalStep.EVENT.of(to);
        Object node = TlcValues.field(event, "node");
        int acting = node == null ? -1 : before.indexOf(node);
        for (int i = 0; i < before.nodes.length; i++) {
            if (i != acting && before.nodeFingerprints[i] != after.nodeFingerprints[i]) {
                divergences.notLocal(before, after, i, event);
            }
        }
        if (acting < 0) {
            environmentEdges.increment();
            return;
        }
        long key = LocalStep.key(before.nodeFingerprints[acting], before.fingerprint(event));
        LocalTransition transition = transitions.get(key);
        if (transition == null) {
            transition = execute(key, before.nodes[acting], event);
        }
        compared.increment();
        Object message = TlcValues.field(event, "message");
        long received = message == null ? 0 : before.fingerprintOfMessage(message);
        if (transition.gives(before, after, acting, received)) {
            transition.matched = true;
            if (transition.mismatch != null) {
                source.given.add(transition);
            }
        } else {
            if (transition.mismatch == null) {
                transition.mismatch = transition.mismatch(before, after, acting);
            }
            source.missed.putIfAbsent(
                    transition,
                    transition.hasRoom() ? transition.mismatch(before, after, acting) : transition.mismatch);
        }
    }

    /**
     * What the spec does instead, if the code's outcome is not allowed. It may be forbidden in any state, or only in one
     * that enables the event. In the second case, asks TLC, because the model's bounds may have cut off the right edge.
     */
    private Optional<Mismatch> difference(LocalTransition transition) {
        return transition.mismatch == null || !transition.matched
                ? Optional.ofNullable(transition.mismatch)
                : transition.suspects().stream()
                        .filter(suspect -> graph.of(suspect.from().state).stream()
                                .noneMatch(to -> isGiven(transition, suspect.from(), to)))
                        .map(LocalTransition.Suspect::mismatch)
                        .findFirst();
    }

    private boolean isGiven(LocalTransition transition, Global before, GraphState to) {
        Object event = LocalStep.EVENT.of(to);
        if (TlcValues.fingerprint(event) != Fingerprint.of(transition.event)) {
            return false;
        }
        Object message = TlcValues.field(event, "message");
        return transition.gives(
                before,
                before.next(to),
                before.indexOf(TlcValues.field(event, "node")),
                message == null ? 0 : before.fingerprintOfMessage(message));
    }

    private LocalTransition execute(long key, Object before, Object event) {
        Value state = TlcValues.toValue(before);
        Value happening = TlcValues.toValue(event);
        LocalTransition transition = LocalTransition.execute(code, state, happening);
        if (transition.key() != key) {
            throw new IllegalStateException("TLC's value and ours have different fingerprints: " + state);
        }
        LocalTransition other = transitions.putIfAbsent(key, transition);
        if (other != null) {
            return other;
        }
        for (Map<Value, Value> names : renaming.others()) {
            renamed.increment();
            divergences.renamed(state, happening, names);
        }
        return transition;
    }

    @Override
    public void finish(boolean complete) {
        sources.values().forEach(Source::settle);
        long inModel = transitions.size();
        long disabled = complete ? checkDisabledEvents() : 0;
        transitions
                .values()
                .forEach(transition -> difference(transition)
                        .ifPresent(allowed -> divergences.step(transition.before, transition.event, allowed)));
        Map<String, Long> byEvent = new TreeMap<>();
        transitions.values().forEach(transition -> byEvent.merge(transition.label, 1L, Long::sum));
        Runtime runtime = Runtime.getRuntime();
        Reports.write(
                new ConformanceReport(
                        complete,
                        edges.sum(),
                        environmentEdges.sum(),
                        inModel,
                        transitions.size() - inModel,
                        renamed.sum(),
                        states.size(),
                        disabled,
                        transitions.values().stream()
                                .filter(transition -> transition.matched && transition.mismatch != null)
                                .count(),
                        edges.sum()
                                - environmentEdges.sum()
                                - compared.sum()
                                + transitions.values().stream()
                                        .mapToLong(LocalTransition::suspectsNotKept)
                                        .sum(),
                        byEvent,
                        code.uncovered(byEvent.keySet()),
                        divergences.list(),
                        divergences.count(),
                        runtime.totalMemory() - runtime.freeMemory()),
                reportFile);
    }

    /**
     * Tries all other events in each state of a node. The code must do nothing, unless the spec does enable the event
     * and only the model's bounds have cut it off. TLC decides which is the case.
     *
     * @return the number of events that the spec does not enable
     */
    private long checkDisabledEvents() {
        List<EventUniverse.Shape> shapes = EventUniverse.of(transitions.values().stream()
                .map(transition -> transition.event)
                .toList());
        long disabled = 0;
        for (LocalState local : states.values()) {
            Value node = TlcValues.toValue(local.node);
            Value state = TlcValues.toValue(local.state);
            List<GraphState> successors = null;
            for (Value event : EventUniverse.eventsAt(node, shapes)) {
                long key = LocalStep.key(Fingerprint.of(state), Fingerprint.of(event));
                if (transitions.containsKey(key)) {
                    continue;
                }
                LocalTransition does = LocalTransition.execute(code, state, event);
                if (does.isNothing()) {
                    disabled++;
                    continue;
                }
                if (successors == null) {
                    successors = graph.of(local.global.state);
                }
                List<GraphState> enabled = successors.stream()
                        .filter(successor ->
                                TlcValues.fingerprint(LocalStep.EVENT.of(successor)) == Fingerprint.of(event))
                        .toList();
                Source source = new Source(local.global);
                for (GraphState successor : enabled) {
                    edges.increment();
                    compare(source, successor);
                }
                source.settle();
                if (enabled.isEmpty()) {
                    disabled++;
                    divergences.enabled(does.before, does.event);
                }
            }
        }
        return disabled;
    }
}
