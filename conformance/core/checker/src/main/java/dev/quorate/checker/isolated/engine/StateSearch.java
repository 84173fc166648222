package dev.quorate.checker.isolated.engine;

import dev.quorate.checker.engine.StepEngine;
import dev.quorate.checker.engine.StepEngine.Task;
import dev.quorate.checker.graph.Place;
import dev.quorate.checker.graph.SpecSteps;
import dev.quorate.checker.isolated.engine.Expander.Finding;
import dev.quorate.checker.model.Progress;
import dev.quorate.checker.tlc.LivenessSchedule;
import dev.quorate.checker.tlc.TimeLimit;
import dev.quorate.checker.tlc.TlcResult.Violation;
import dev.quorate.checker.value.Fingerprint;
import dev.quorate.checker.value.Value;
import dev.quorate.checker.value.ValuePool;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import tlc2.tool.StateVec;
import tlc2.tool.impl.Coverage;
import tlc2.tool.impl.Tool;

/**
 * Searches the state graph breadth-first, in the same order as TLC with one worker. So it finds the same states, counts
 * and counterexample, however many workers it has itself. Only a cycle may be found sooner.
 */
final class StateSearch {
    /** The name for a violated temporal property, because TLC does not tell which one it was. */
    static final String TEMPORAL = "a temporal property";

    private final Tool tool;
    private final StateVec initial;
    private final Layout layout;
    private final Task task;
    private final Progress progress;

    private final Supplier<SelfCheck> selfChecks;
    private final List<SelfCheck> checksOfWorkers = new ArrayList<>();
    private final Economy economy;
    private final List<Expander> expanders = new ArrayList<>();
    private Expressions expressions;
    private Expander.Graph graph;
    private final FoundStates states = new FoundStates();
    private final Expander.Known known = (fingerprint, second) -> states.has(fingerprint);

    /** Null if there is no temporal property. */
    private final LiveGraph live;

    private Liveness liveness;

    /** The positions of the states in the next level that the present memos have not checked. */
    private BitSet unseenFound = new BitSet();

    private List<String> neverFired = List.of();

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
        this.tool = tool;
        economy = newEconomy();
        this.selfChecks = selfChecks;
        live = tool.livenessIsTrue() ? null : new LiveGraph();
        beginMemos();
    }

    private Economy newEconomy() {
        // A recorder learns the steps from the memos.
        return new Economy(task.records().isPresent() ? StepEngine.Way.MEMOS : task.way());
    }

    private Worker worker(int index) {
        if (index == checksOfWorkers.size()) {
            checksOfWorkers.add(selfChecks.get());
        }
        return new Worker(expressions, checksOfWorkers.get(index), index, task.mostThreads());
    }

    /** Makes empty memos, in place of any earlier ones. The states that were found stay. */
    private void beginMemos() {
        expanders.clear();
        expressions = new Expressions(tool, layout);
        Worker worker = worker(0);
        SpecSteps.Kind kind = task.records().orElse(null);
        Recorder recorder = kind == SpecSteps.Kind.PROTOCOL ? new Recorder(layout) : null;
        EventRecorder events = kind == SpecSteps.Kind.MACHINE ? new EventRecorder(layout) : null;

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

    /** The actions that took part in no step, once the whole graph is searched. */
    List<String> neverFired() {
        return neverFired;
    }

    /** Whether a liveness property had no fair behaviour to test, once the whole graph is searched. */
    boolean lacksFairBehaviour() {
        return live != null && !liveness.hasFairBehaviour();
    }

    /** The local steps, if they were recorded. */
    Optional<SpecSteps> steps() {
        return graph.recorder() != null
                ? Optional.of(graph.recorder().steps())
                : Optional.ofNullable(graph.events()).map(EventRecorder::steps);
    }

    /** Searches the whole graph, or up to the first violation. */
    Optional<Violation> run() {
        try (Crew crew = new Crew(task)) {
            checkInitialStates();
            LivenessSchedule schedule = new LivenessSchedule(task.livenessAfter());
            while (!found.isEmpty()) {
                if (live != null && schedule.isDue(distinct(), level + 1)) {
                    checkLivenessSoFar(0);
                }
                expandLevel(crew, schedule);
            }
        } catch (Stop e) {
            isStopped = e.violation == null;
            return Optional.ofNullable(e.violation).map(Supplier::get);
        }
        // Before the search for cycles, which evaluates other actions.
        neverFired = Coverage.neverFired(generated > initial.size());
        if (live == null) {
            return Optional.empty();
        }
        task.progress().accept("looking for a cycle that violates a temporal property");
        return liveness.check(live.size()).map(this::violation);
    }

    private void checkInitialStates() {
        // Their costs say little about those of steps.
        Economy own = newEconomy();
        for (int i = 0; i < initial.size(); i++) {
            TimeLimit.check();
            int foundBefore = found.size();
            long start = System.nanoTime();
            expanders.get(0).begin(initial.elementAt(i), own.isPlain(), this::add);
            unseenFound.set(foundBefore, found.size(), own.isPlain());
            own.spent(1, 0, System.nanoTime() - start);
        }
        if (graph.recorder() != null) {
            found.forEach(graph.recorder()::begin);
        }
    }

    /** The graph may be infinite. A fair cycle in a part of it is one in the whole, because ENABLED does not ask the graph. */
    private void checkLivenessSoFar(int restOfLevel) {
        // With memos of its own, because an action counts as fired only when it is evaluated.
        Worker worker = new Worker(new Expressions(tool, layout), checksOfWorkers.get(0), 0, task.mostThreads());
        Optional<Liveness.Lasso> lasso = Coverage.ignoring(() -> new Liveness(
                        worker, new Relation(worker, List.of(tool.getActions()), null), live)
                .check(live.size() - found.size() - restOfLevel));
        if (lasso.isPresent()) {
            throw new Stop(() -> violation(lasso.get()));
        }
    }

    private Violation violation(Liveness.Lasso lasso) {
        return new Violation(
                TEMPORAL,
                values(lasso.states().stream().map(live::state).toList()),
                OptionalInt.of(lasso.loop()),
                false);
    }

    private void expandLevel(Crew crew, LivenessSchedule schedule) {
        level++;
        List<int[]> last = found;
        BitSet unseen = unseenFound;
        found = new ArrayList<>();
        unseenFound = new BitSet();

        for (int at = 0; at < last.size(); ) {
            int end = Math.min(at + Math.max(economy.portion(), crew.size()), last.size());
            if (live != null) {
                int past = at % LivenessSchedule.STRIDE;
                if (at > 0 && past == 0 && schedule.isOverdue(distinct(), level)) {
                    checkLivenessSoFar(last.size() - at);
                }
                end = Math.min(end, at - past + LivenessSchedule.STRIDE);
            }
            int foundBefore = found.size();
            long steps = generated;
            long start = System.nanoTime();
            AtomicBoolean isPlain = new AtomicBoolean(economy.isPlain());
            expand(last.subList(at, end), crew, isPlain, !unseen.get(at, end).isEmpty());
            economy.spent(end - at, generated - steps, System.nanoTime() - start);
            unseenFound.set(foundBefore, found.size(), isPlain.get());
            at = end;
            if (economy.drops(expressions.remembered.get())) {
                beginMemos();
                unseen.set(0, last.size());
                unseenFound.set(0, found.size());
            } else if (!found.isEmpty() && economy.isOutOfMemory()) {
                throw new OutOfMemoryError();
            }
        }
    }

    /** @param isPlain becomes true if memos take too long */
    private void expand(List<int[]> some, Crew crew, AtomicBoolean isPlain, boolean areUnseen) {
        long start = System.nanoTime();
        BooleanSupplier isLate = () -> {
            if (economy.isLate(System.nanoTime() - start)) {
                isPlain.set(true);
            }
            return isPlain.get();
        };
        Level work = new Level(some, this::add, this::checkLimits);
        int size = Math.min(crew.size(), work.blocks());
        while (expanders.size() < size) {
            expanders.add(new Expander(worker(expanders.size()), graph, known));
        }
        crew.run(
                expanders.subList(0, size),
                expander -> work.work((state, findings) -> {
                    if (isPlain.get()) {
                        expander.expandPlainly(state, findings);
                        return;
                    }
                    if (areUnseen) {
                        expander.adopt(state);
                    }
                    expander.expand(state, isLate, findings);
                }));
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
        boolean isOfState = isNew && step.invariant() != null;
        String violated = isOfState ? step.invariant() : step.property();
        if (violated != null) {
            // An initial state may also violate the initial predicate of a property.
            boolean isInvariant = isOfState && List.of(tool.getInvNames()).contains(violated);
            throw stop(violated, isInvariant, step.from(), step.state());
        }
    }

    /**
     * Ends the search with a violation.
     *
     * @param from the fingerprint of a state that was found; 0 if the trace has only its last state
     * @param last the state after that one; null if there is none
     */
    private Stop stop(String property, boolean isInvariant, long from, int[] last) {
        return new Stop(() -> {
            List<int[]> path = pathTo(from);
            if (last != null) {
                path.add(last);
            }
            return new Violation(property, values(path), OptionalInt.empty(), isInvariant);
        });
    }

    private List<Map<String, Value>> values(List<int[]> path) {
        ValuePool pool = new ValuePool();
        List<Map<String, Value>> values = new ArrayList<>();
        for (int[] state : path) {
            values.add(pool.share(layout.values(state)));
            if (pool.isFull()) {
                throw new OutOfMemoryError();
            }
        }
        return values;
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
                .successors(path.getLast())
                .map(layout::values)
                .filter(after -> Fingerprint.of(after.get("event")) == place.event())
                .limit(1);
        return Stream.concat(path.stream().map(layout::values), last).toList();
    }
}
