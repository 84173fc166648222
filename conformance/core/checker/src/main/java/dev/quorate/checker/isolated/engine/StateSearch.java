package dev.quorate.checker.isolated.engine;

import dev.quorate.checker.engine.StepEngine.Task;
import dev.quorate.checker.graph.Place;
import dev.quorate.checker.graph.SpecSteps;
import dev.quorate.checker.isolated.engine.Expander.Finding;
import dev.quorate.checker.model.Progress;
import dev.quorate.checker.tlc.TimeLimit;
import dev.quorate.checker.tlc.TlcResult.Violation;
import dev.quorate.checker.value.Fingerprint;
import dev.quorate.checker.value.Value;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import tlc2.tool.StateVec;
import tlc2.tool.impl.Tool;

/**
 * Searches the state graph breadth-first, in the same order as TLC with one worker. So it finds the same states, counts
 * and counterexample, however many workers it has itself.
 */
final class StateSearch {
    /** The name for a violated temporal property, because TLC does not tell which one it was. */
    static final String TEMPORAL = "a temporal property";

    /** The number of threads is chosen anew after this many states. */
    private static final int PORTION = 1 << 13;

    private final StateVec initial;
    private final Layout layout;
    private final Task task;
    private final Progress progress;

    private final IntFunction<Worker> workers;
    private final List<Expander> expanders = new ArrayList<>();
    private final Expander.Graph graph;
    private final FoundStates states = new FoundStates();
    private final Expander.Known known = (fingerprint, second) -> states.has(fingerprint);

    /** Null if there is no temporal property. */
    private final LiveGraph live;

    private final Liveness liveness;

    /** If only paths are wanted, the places to which they lead. */
    private List<Place> wanted = List.of();

    private boolean isStopped;
    private long generated;
    private int level;
    private int depth;

    /** The states of the next level. */
    private List<int[]> found = new ArrayList<>();

    /** Ends the search from within. */
    private static final class Stop extends RuntimeException {
        private static final long serialVersionUID = 1L;

        /** Computes the violation when the workers have stopped; null if a limit was reached. */
        final transient Supplier<Violation> violation;

        Stop(Supplier<Violation> violation) {
            super(null, null, false, false);
            this.violation = violation;
        }
    }

    /**
     * Prepares a search.
     *
     * @param selfChecks makes one for each worker
     * @param task has the limits, and receives progress messages
     */
    StateSearch(Tool tool, StateVec initial, Layout layout, Supplier<SelfCheck> selfChecks, Task task) {
        this.initial = initial;
        this.layout = layout;
        this.task = task;
        progress = new Progress(task.progress());
        Expressions expressions = new Expressions(tool, layout);
        workers = index -> new Worker(expressions, selfChecks.get(), index, task.mostThreads());
        Worker worker = workers.apply(0);
        SpecSteps.Kind kind = task.records().orElse(null);
        Recorder recorder = kind == SpecSteps.Kind.PROTOCOL ? new Recorder(layout) : null;
        EventRecorder events = kind == SpecSteps.Kind.MACHINE ? new EventRecorder(layout) : null;
        live = tool.livenessIsTrue() ? null : new LiveGraph();
        Relation relation = new Relation(worker, List.of(tool.getActions()), recorder);
        graph = new Expander.Graph(relation, Rules.of(worker), live != null, recorder, events);
        liveness = live == null ? null : new Liveness(worker, relation, live);
        expanders.add(new Expander(worker, graph, known));
    }

    long generated() {
        return generated;
    }

    long distinct() {
        return states.size();
    }

    int depth() {
        return depth;
    }

    /** Whether the search has ended because there are too many states. */
    boolean isStopped() {
        return isStopped;
    }

    /** The local steps, if they were recorded. */
    Optional<SpecSteps> steps() {
        return graph.recorder() != null
                ? Optional.of(graph.recorder().steps(layout.initial()))
                : Optional.ofNullable(graph.events()).map(EventRecorder::steps);
    }

    /** Searches the whole graph, or up to the first violation. */
    Optional<Violation> run() {
        try (Crew crew = new Crew(task)) {
            for (int i = 0; i < initial.size(); i++) {
                expanders.get(0).begin(initial.elementAt(i), this::add);
            }
            while (!found.isEmpty()) {
                level++;
                List<int[]> last = found;
                found = new ArrayList<>();
                for (int i = 0; i < last.size(); i += PORTION) {
                    expand(last.subList(i, Math.min(i + PORTION, last.size())), crew);
                }
            }
        } catch (Stop e) {
            isStopped = e.violation == null;
            return Optional.ofNullable(e.violation).map(Supplier::get);
        }
        if (live == null) {
            return Optional.empty();
        }
        task.progress().accept("looking for a cycle that violates a temporal property");
        return liveness.check()
                .map(lasso -> new Violation(
                        TEMPORAL,
                        lasso.states().stream()
                                .map(number -> layout.values(live.state(number)))
                                .toList(),
                        OptionalInt.of(lasso.loop())));
    }

    private void expand(List<int[]> some, Crew crew) {
        Level work = new Level(some, this::add, this::checkLimits);
        int size = Math.min(crew.size(), work.blocks());
        while (expanders.size() < size) {
            expanders.add(new Expander(workers.apply(expanders.size()), graph, known));
        }
        crew.run(expanders.subList(0, size), work::work);
        work.rethrow();
    }

    private void checkLimits() {
        progress.report(() -> String.format("%,d states generated, %,d distinct", generated(), distinct()));
        TimeLimit.check();
        if (distinct() > task.most()
                || (!wanted.isEmpty() && wanted.stream().allMatch(place -> states.has(place.state())))) {
            throw new Stop(null);
        }
    }

    private void keep(long fingerprint, int[] state) {
        depth = level + 1;
        found.add(state);
        if (live != null) {
            live.add(fingerprint, state, level == 0);
        }
    }

    /** Acts on what a worker has found. */
    private void add(Finding step) {
        generated += step.generated();
        boolean isIn = step.to() != 0;
        boolean isNew = !isIn || (step.state() != null && states.add(step.to(), step.from()));
        if (isIn && isNew) {
            keep(step.to(), step.state());
        }
        if (isIn && live != null && step.from() != 0) {
            live.addStep(step.from(), step.to());
        }
        String violated = isNew && step.invariant() != null ? step.invariant() : step.property();
        if (violated != null) {
            throw stop(violated, step.from(), step.state());
        }
    }

    /**
     * Ends the search with a violation.
     *
     * @param from the fingerprint of a state that was found; 0 if the trace has only its last state
     * @param last the state after that one; null if there is none
     */
    private Stop stop(String property, long from, int[] last) {
        return new Stop(() -> {
            List<int[]> path = pathTo(from);
            if (last != null) {
                path.add(last);
            }
            return new Violation(property, path.stream().map(layout::values).toList(), OptionalInt.empty());
        });
    }

    /** The path on which a state was found first. */
    private List<int[]> pathTo(long fingerprint) {
        Deque<Long> fingerprints = new ArrayDeque<>();
        for (long at = fingerprint; at != 0; at = states.before(at)) {
            fingerprints.push(at);
        }
        return expanders.get(0).follow(initial, fingerprints);
    }

    /** Searches until it has found the states of these places, and returns the paths to them. */
    List<List<Map<String, Value>>> pathsTo(List<Place> places) {
        wanted = places;
        run();
        return places.stream().map(this::pathTo).toList();
    }

    private List<Map<String, Value>> pathTo(Place place) {
        List<int[]> path = pathTo(place.state());
        Stream<Map<String, Value>> last = expanders
                .get(0)
                .successors(path.get(path.size() - 1))
                .map(layout::values)
                .filter(after -> Fingerprint.of(after.get("event")) == place.event())
                .limit(1);
        return Stream.concat(path.stream().map(layout::values), last).toList();
    }
}
