package dev.quorate.conformance.engine.search;

import dev.quorate.conformance.engine.StepEngine.Task;
import dev.quorate.conformance.transition.MachineChecker;
import dev.quorate.conformance.transition.SpecSteps;
import dev.quorate.conformance.transition.StepChecker;
import dev.quorate.conformance.value.Value;
import it.unimi.dsi.fastutil.ints.IntArrayList;
import it.unimi.dsi.fastutil.longs.LongArrayList;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.function.Supplier;
import tlc2.tool.Action;
import tlc2.tool.StateVec;
import tlc2.tool.impl.Tool;

/**
 * Searches the state graph breadth-first, in the same order as TLC with one worker. So it finds the same states, counts
 * and counterexample. It also checks the properties of new states and steps in TLC's order
 * ({@code tlc2.tool.Worker.addElement}).
 */
final class StateSearch {
    /** The name for a violated temporal property, because TLC does not tell which one it was. */
    static final String TEMPORAL = "a temporal property";

    private static final long PROGRESS_NANOS = 1_000_000_000L;

    /** The number of states between two looks at the limits. */
    private static final int BLOCK = 256;

    /** The number of steps whose next states are looked up together. */
    private static final int MOST_WAITING = 256;

    private final Tool tool;
    private final Layout layout;
    private final Relation relation;
    private final Rules rules;
    private final boolean checksDeadlock;
    private final Recorder recorder;

    /** Null unless the code of a state machine is checked. */
    private final EventRecorder events;

    /** Null unless every state is also compared with TLC. */
    private Comparison comparison;

    /** Null if there is no temporal property. */
    private final LiveGraph live;

    private final Liveness liveness;
    private final Consumer<String> progress;
    private final long limit;
    private final long most;
    private final long start = System.nanoTime();
    private long lastProgress = start;
    private boolean isStopped;
    private final FoundStates states = new FoundStates();
    private long generated;

    /** The steps within the model's constraints, if they are recorded. */
    private long edges;

    private long environmentEdges;
    private int level;
    private int depth;
    private Violation violation;

    /** The states of the next level, in a row. */
    private IntArrayList found = new IntArrayList();

    /** The state that a step leads to. */
    private final int[] next;

    private final long[] sums;
    private final long[] stepSums;
    private final List<Move> moves = new ArrayList<>();

    /** The states whose steps are waiting, and their fingerprints. */
    private final List<int[]> origins = new ArrayList<>();

    private final LongArrayList originPrints = new LongArrayList();

    /** The steps that may lead to new states, in order, and the indexes of their origins. */
    private final List<Move> waiting = new ArrayList<>();

    private final IntArrayList originOf = new IntArrayList();

    /** The fingerprints of the states that they lead to. */
    private final LongArrayList prints = new LongArrayList();

    /** How many steps, including others, there are up to each of them. */
    private final IntArrayList counts = new IntArrayList();

    private int count;

    /**
     * A violated property, with the shortest trace to it.
     *
     * @param loop the index of the state that follows the last one, if the trace ends in a loop
     */
    record Violation(String property, List<Map<String, Value>> trace, OptionalInt loop) {}

    /** Ends the search from within, as soon as there is a violation. */
    private static final class Stop extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Stop() {
            super(null, null, false, false);
        }
    }

    /**
     * Prepares a search.
     *
     * @param recorder records each local step; null if they are not needed
     * @param task has the limits, and receives progress messages
     */
    StateSearch(Tool tool, Layout layout, Recorder recorder, Task task) {
        this.recorder = recorder;
        events = task.code().orElse(null) instanceof MachineChecker ? new EventRecorder(layout) : null;
        limit = task.limit().map(Duration::toNanos).orElse(Long.MAX_VALUE);
        most = task.most();
        progress = task.progress();
        checksDeadlock = tool.getModelConfig().getCheckDeadlock();
        this.tool = tool;
        this.layout = layout;
        Expressions expressions = new Expressions(tool, layout);
        relation = new Relation(expressions, recorder);
        rules = Rules.of(expressions);
        live = tool.livenessIsTrue() ? null : new LiveGraph();
        liveness = live == null
                ? null
                : new Liveness(new Formula.Evaluator(expressions, new Sight(layout, false)), relation, live);
        sums = new long[layout.symmetry.size()];
        stepSums = new long[sums.length];
        next = new int[layout.cells.length];
    }

    long generated() {
        return generated;
    }

    long distinct() {
        return states.size();
    }

    /** The local steps that were recorded. */
    SpecSteps steps() {
        return recorder.steps(layout.initial(), edges, environmentEdges);
    }

    int depth() {
        return depth;
    }

    /**
     * Compares every state with TLC. {@link #run} then throws a {@link Comparison.Difference} at the first difference.
     */
    void compare() {
        comparison = new Comparison(tool, layout);
    }

    /** Searches the whole graph, or up to the first violation. */
    Optional<Violation> run() {
        try {
            begin();
            while (!found.isEmpty()) {
                level++;
                IntArrayList last = found;
                found = new IntArrayList();
                expand(last);
            }
            if (live != null) {
                progress.accept("looking for a cycle that violates a temporal property");
                liveness.check().ifPresent(this::violate);
            }
        } catch (Stop e) {
            // The reason is in the field "violation", or a limit was reached.
        }
        return Optional.ofNullable(violation);
    }

    private void violate(Liveness.Lasso lasso) {
        List<Map<String, Value>> trace = new ArrayList<>();
        lasso.states().forEach(number -> trace.add(layout.values(live.state(number))));
        violation = new Violation(TEMPORAL, trace, OptionalInt.of(lasso.loop()));
    }

    private void report() {
        long now = System.nanoTime();
        if (now - lastProgress > PROGRESS_NANOS) {
            lastProgress = now;
            progress.accept(String.format("%,d states generated, %,d distinct", generated(), distinct()));
        }
        if (now - start > limit || distinct() > most) {
            isStopped = true;
            throw new Stop();
        }
    }

    /** Whether the search has ended because of a limit. */
    boolean isStopped() {
        return isStopped;
    }

    /** Checks the initial states, and finds those within the model's constraints. */
    private void begin() {
        StateVec initial = tool.getInitStates();
        generated += initial.size();
        for (int i = 0; i < initial.size(); i++) {
            int[] state = layout.numbers(initial.elementAt(i));
            long print = print(state);
            boolean isIn = rules.allow(state);
            boolean isNew = !isIn || states.add(print, print);
            if (isIn && isNew) {
                depth = 1;
                if (live != null) {
                    live.add(print, state, true);
                }
                found.addElements(found.size(), state);
            }
            if (isNew) {
                rules.violatedBy(state)
                        .ifPresent(name -> stop(tool.getInvNames()[name], () -> List.of(layout.values(state))));
                for (int j = 0; j < tool.getImpliedInits().length; j++) {
                    Action property = tool.getImpliedInits()[j];
                    if (!tool.isValid(property, initial.elementAt(i))) {
                        stop(tool.getImpliedInitNames()[j], () -> List.of(layout.values(state)));
                    }
                }
            }
        }
    }

    private long print(int[] state) {
        long[] sums = new long[layout.symmetry.size()];
        layout.prints(state, sums);
        return layout.print(state, sums);
    }

    /** Expands the states of a level. */
    private void expand(IntArrayList all) {
        int width = next.length;
        for (int at = 0; at < all.size(); at += width) {
            if (at % (BLOCK * width) == 0) {
                lookUp();
                report();
            }
            expand(Arrays.copyOfRange(all.elements(), at, at + width));
        }
        lookUp();
    }

    private void expand(int[] state) {
        layout.prints(state, sums);
        long print = layout.print(state, sums);
        if (recorder != null) {
            recorder.expand(state, print);
        }
        if (comparison != null) {
            comparison.ofSteps(state, relation);
        }
        boolean isPrepared;
        try {
            moves.clear();
            relation.steps(state, moves::add);
            isPrepared = comparison == null && live == null && prepare(state, print);
        } catch (RuntimeException | StackOverflowError e) {
            // One of the waiting steps may violate a property, which comes first.
            lookUp();
            throw e;
        }
        if (events != null) {
            events.record(state, print, moves);
        }
        if (!isPrepared) {
            lookUp();
            for (Move move : moves) {
                move.applyBriefly(layout, state, next);
                step(state, print, move, printOfNext(state));
            }
        }
        if (checksDeadlock && moves.isEmpty()) {
            lookUp();
            stop("deadlock", () -> pathTo(print));
        } else if (waiting.size() >= MOST_WAITING) {
            lookUp();
        }
    }

    /**
     * Prepares the steps from a state for {@link #lookUp}, if there is no problem.
     *
     * @return whether it was done; if not, each step must be looked at in turn, to find the first problem
     */
    private boolean prepare(int[] state, long print) {
        int first = waiting.size();
        boolean isDone;
        try {
            isDone = prepareAll(state);
        } catch (RuntimeException | StackOverflowError e) {
            isDone = false;
        }
        if (isDone) {
            count += moves.size();
            origins.add(state);
            originPrints.add(print);
        } else {
            waiting.subList(first, waiting.size()).clear();
            originOf.size(first);
            prints.size(first);
            counts.size(first);
        }
        return isDone;
    }

    private boolean prepareAll(int[] state) {
        long before = rules.ofSteps().printOf(state);
        for (int i = 0; i < moves.size(); i++) {
            moves.get(i).applyBriefly(layout, state, next);
            long changes = Layout.changes(state, next);
            boolean isIn = rules.allow(state, next, changes);
            if (violatedProperty(state, before, changes).isPresent()
                    || (!isIn && !rules.together().stillHold(next, changes))) {
                return false;
            } else if (isIn) {
                waiting.add(moves.get(i));
                originOf.add(origins.size());
                prints.add(printOfNext(state));
                counts.add(count + i + 1);
            }
        }
        return true;
    }

    /**
     * Looks up the states that the waiting steps lead to. The processor fetches many of them from memory at once,
     * which takes much less time than one after the other.
     */
    private void lookUp() {
        long[] places = new long[waiting.size()];
        for (int i = 0; i < places.length; i++) {
            places[i] = states.first(prints.getLong(i));
        }
        int done = 0;
        try {
            for (int i = 0; i < places.length; i++) {
                Move move = waiting.get(i);
                long to = prints.getLong(i);
                done = counts.getInt(i);
                if (places[i] == to || states.contains(to)) {
                    record(move);
                    continue;
                }
                int[] state = origins.get(originOf.getInt(i));
                long from = originPrints.getLong(originOf.getInt(i));
                move.applyBriefly(layout, state, next);
                if (isNew(from, move, to)) {
                    checkInvariants(from, Layout.changes(state, next));
                    found.addElements(found.size(), next);
                }
            }
            done = count;
        } finally {
            generated += done;
        }
        origins.clear();
        originPrints.clear();
        waiting.clear();
        originOf.clear();
        prints.clear();
        counts.clear();
        count = 0;
    }

    /** Notes that a step stays within the model's constraints. */
    private void record(Move move) {
        if (recorder != null) {
            move.isWithin = true;
            edges++;
            environmentEdges += move.isLocal ? 0 : 1;
        }
    }

    private OptionalInt violatedProperty(int[] state, long before, long changes) {
        return rules.ofSteps().areKnown(before, next, changes)
                ? OptionalInt.empty()
                : rules.violatedBy(state, next, changes);
    }

    private long printOfNext(int[] state) {
        layout.prints(state, sums, next, stepSums);
        return layout.print(next, stepSums);
    }

    /** Handles a step to the state in {@link #next}. */
    private void step(int[] state, long from, Move move, long to) {
        generated++;
        long changes = Layout.changes(state, next);
        boolean isIn = rules.allow(state, next, changes);
        if (comparison != null) {
            comparison.ofConstraints(state, next, isIn);
        }
        boolean isNew = !isIn || isNew(from, move, to);
        if (live != null && isIn) {
            if (isNew) {
                live.add(to, next, false);
            }
            live.addStep(from, to);
        }
        if (isNew) {
            checkInvariants(from, changes);
        }
        violatedProperty(state, rules.ofSteps().printOf(state), changes)
                .ifPresent(name -> stop(tool.getImpliedActNames()[name], () -> pathTo(from, next)));
        if (comparison != null) {
            comparison.ofProperties(state, next);
        }
        if (isIn && isNew) {
            found.addElements(found.size(), next);
        }
    }

    /** Handles a step within the model's constraints. Returns whether the state in {@link #next} is new. */
    private boolean isNew(long from, Move move, long to) {
        record(move);
        if (!states.add(to, from)) {
            return false;
        }
        layout.settle(next);
        depth = level + 1;
        return true;
    }

    private void checkInvariants(long from, long changes) {
        rules.violatedBy(next, changes).ifPresent(name -> stop(tool.getInvNames()[name], () -> pathTo(from, next)));
    }

    private void stop(String property, Supplier<List<Map<String, Value>>> trace) {
        violation = new Violation(property, trace.get(), OptionalInt.empty());
        throw new Stop();
    }

    /** The path to a state, extended by one step. */
    private List<Map<String, Value>> pathTo(long print, int[] last) {
        int[] end = last.clone();
        layout.settle(end);
        List<Map<String, Value>> path = pathTo(print);
        path.add(layout.values(end));
        return path;
    }

    /**
     * The path on which a state was found first. TLC stores only fingerprints, and rebuilds the states from them. If
     * several steps lead to the next fingerprint, it shows the first. This method does the same.
     */
    private List<Map<String, Value>> pathTo(long print) {
        List<Map<String, Value>> path = new ArrayList<>();
        follow(print, path);
        return path;
    }

    /** Adds the states on the path to a state, and returns the last one. */
    private int[] follow(long print, List<Map<String, Value>> path) {
        Deque<Long> prints = new ArrayDeque<>();
        for (long at = print; ; at = states.before(at)) {
            prints.push(at);
            if (states.before(at) == at) {
                break;
            }
        }
        StateVec initial = tool.getInitStates();
        long first = prints.pop();
        int[] at = null;
        for (int i = 0; i < initial.size() && at == null; i++) {
            int[] state = layout.numbers(initial.elementAt(i));
            at = print(state) == first ? state : null;
        }
        path.add(layout.values(at));
        for (long each : prints) {
            at = successor(at, each);
            path.add(layout.values(at));
        }
        return at;
    }

    /** The path to a divergence of the code. If the spec has the step that diverges, the path ends with it. */
    List<Map<String, Value>> pathTo(StepChecker.Place place, StepChecker checker) {
        if (place.state() == 0) {
            return List.of();
        }
        List<Map<String, Value>> path = new ArrayList<>();
        int[] last = follow(place.state(), path);
        if (place.hasStep()) {
            List<Move> moves = new ArrayList<>();
            relation.steps(last, moves::add);
            recorder.divergence(last, moves, checker).ifPresent(move -> {
                int[] to = new int[last.length];
                move.apply(layout, last, to);
                path.add(layout.values(to));
            });
        }
        return path;
    }

    /** Checks a state machine after the search. Returns the shortest path that ends with a divergence, if there is one. */
    List<Map<String, Value>> check(MachineChecker checker) {
        List<Map<String, Value>> path = new ArrayList<>();
        events.check(checker).ifPresent(place -> {
            int[] last = follow(place.state(), path);
            List<Move> steps = new ArrayList<>();
            relation.steps(last, steps::add);
            steps.stream()
                    .filter(move -> events.of(last, move) == place.event())
                    .findFirst()
                    .ifPresent(move -> {
                        move.apply(layout, last, next);
                        path.add(layout.values(next));
                    });
        });
        return path;
    }

    private int[] successor(int[] state, long wanted) {
        int[] to = new int[state.length];
        int[][] successor = new int[1][];
        relation.steps(state, move -> {
            if (successor[0] == null) {
                move.apply(layout, state, to);
                if (print(to) == wanted) {
                    successor[0] = to.clone();
                }
            }
        });
        if (successor[0] == null) {
            throw new IllegalStateException("the engine does not find its own path again");
        }
        return successor[0];
    }
}
