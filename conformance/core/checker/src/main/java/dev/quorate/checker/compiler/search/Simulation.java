package dev.quorate.checker.compiler.search;

import dev.quorate.checker.compiler.code.Program;
import dev.quorate.checker.compiler.code.Slot;
import dev.quorate.checker.compiler.front.Surroundings;
import dev.quorate.checker.compiler.front.Translation;
import dev.quorate.checker.compiler.front.Translation.Branch;
import dev.quorate.checker.compiler.front.Translation.Root;
import dev.quorate.checker.compiler.search.Problem.Found;
import dev.quorate.checker.compiler.values.Failure;
import dev.quorate.checker.compiler.values.Values;
import dev.quorate.checker.model.Progress;
import dev.quorate.checker.tlc.TimeLimit;
import dev.quorate.checker.tlc.TlcOptions;
import it.unimi.dsi.fastutil.ints.IntArrays;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Checks random behaviours. As in TLC, each step draws an action with its constant arguments, checks all successors by
 * that action, and goes on with one of them. The same seed gives the same behaviours.
 */
final class Simulation {
    /** With more actions, the next-state relation is not split. */
    private static final int MOST_CHOICES = 1 << 20;

    final Program program;
    private final Translation model;
    private final TlcOptions.Simulation walks;
    private final Memory memory;
    private final Progress progress;
    private final Extras extras;
    private final Values values;
    private final Steps steps;
    private final SplittableRandom random;
    private final List<Choice> choices = new ArrayList<>();
    private final int[] order;
    private final List<int[]> initial = new ArrayList<>();
    private final List<int[]> behaviour = new ArrayList<>();
    private final List<int[]> successors = new ArrayList<>();
    private final BooleanSupplier listener = this::successor;
    private @Nullable Found found;
    private boolean isChecking;
    private long generated;
    private long taken;
    private long begun;

    /** A root of the program, with a value for each of its slots. */
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    private record Choice(int root, List<Slot> slots, int[] arguments) {}

    Simulation(Translation model, TlcOptions.Simulation walks, Options options, Memory memory) {
        this.model = model;
        this.walks = walks;
        this.memory = memory;
        progress = new Progress(options.progress());
        extras = options.extras();
        values = model.spec().values();
        random = new SplittableRandom(walks.seed());
        List<Branch> branches = model.branches();
        values.heap().pin();
        program = model.program(
                Program.Mode.TIERED, branches.stream().map(Branch::successors).toList());
        steps = new Steps(model, program, values);
        if (branches.stream().mapToDouble(this::countChoices).sum() > MOST_CHOICES) {
            choices.add(new Choice(Root.NEXT.index(), List.of(), new int[0]));
        } else {
            for (int i = 0; i < branches.size(); i++) {
                Map<Slot, Integer> sets = branches.get(i).choices();
                addChoices(
                        Root.values().length + i, List.copyOf(sets.keySet()), List.copyOf(sets.values()), new int[0]);
            }
        }
        order = IntStream.range(0, choices.size()).toArray();
        model.spec()
                .surroundings()
                .watch(
                        () -> new Surroundings.Figures(generated, generated, 0, behaviour.size(), begun),
                        () -> behaviour.stream().flatMapToInt(IntStream::of).toArray());
    }

    private double countChoices(Branch branch) {
        return branch.choices().values().stream().mapToDouble(values::size).reduce(1, (a, b) -> a * b);
    }

    private void addChoices(int root, List<Slot> slots, List<Integer> sets, int[] arguments) {
        if (arguments.length == slots.size()) {
            choices.add(new Choice(root, slots, arguments));
            return;
        }
        int set = sets.get(arguments.length);
        for (int i = 0; i < values.size(set); i++) {
            int[] more = Arrays.copyOf(arguments, arguments.length + 1);
            more[arguments.length] = values.part(set, i);
            addChoices(root, slots, sets, more);
        }
    }

    Statistics statistics() {
        List<Statistics.Count> actions = model.actions().stream()
                .map(action -> new Statistics.Count(action, 0, 0))
                .toList();
        return new Statistics(generated, 0, 0, 0, actions, begun);
    }

    /** The number of steps in all behaviours. */
    long taken() {
        return taken;
    }

    boolean hasInitialStates() {
        return !initial.isEmpty();
    }

    Optional<Found> run() {
        try {
            steps.setState(new int[model.spec().variables().size()], 0, 0);
            steps.generate(listener);
            initial.addAll(successors);
            while (begun < walks.behaviours() && hasInitialStates() && goesOn()) {
                begun++;
                behaviour.clear();
                behaviour.add(initial.get(random.nextInt(initial.size())).clone());
                while (behaviour.size() <= walks.depth() && goesOn() && step()) {
                    taken++;
                }
            }
        } catch (Failure | StackOverflowError e) {
            end(Problem.of(e));
        } catch (TimeLimit.Over e) {
            // A simulation without a number of behaviours is meant to end like this.
            if (walks.behaviours() < Integer.MAX_VALUE || begun < 2) {
                throw e;
            }
            Thread.interrupted();
        }
        return Optional.ofNullable(found).map(new SelfCheck(model, program)::confirmed);
    }

    private boolean goesOn() {
        return found == null && !model.spec().surroundings().isExiting();
    }

    /** Returns whether the behaviour has become longer. */
    private boolean step() {
        TimeLimit.check();
        progress.report(() -> {
            extras.listener().accept(statistics());
            return String.format("%,d behaviours, %,d states generated", begun, generated);
        });
        makeRoom();
        long before = generated;
        successors.clear();
        steps.setState(behaviour.getLast(), 0, behaviour.size());
        for (int i = 0; i < order.length && successors.isEmpty() && found == null; i++) {
            IntArrays.swap(order, i, random.nextInt(i, order.length));
            Choice choice = choices.get(order[i]);
            for (int k = 0; k < choice.arguments.length; k++) {
                steps.machine.bind(choice.slots.get(k), choice.arguments[k]);
            }
            steps.machine.run(choice.root);
        }
        if (generated == before && model.spec().configuration().checksDeadlock()) {
            end(new Problem.Deadlock());
        }
        return found == null
                && !successors.isEmpty()
                && behaviour.add(successors.get(random.nextInt(successors.size())));
    }

    private boolean successor() {
        isChecking = true;
        steps.complete();
        generated++;
        boolean isWithin = steps.isWithin();
        Problem problem = steps.checkAll();
        if (problem != null) {
            end(problem);
        } else if (isWithin) {
            successors.add(steps.next());
        }
        isChecking = false;
        return problem == null;
    }

    private void end(Problem problem) {
        List<int[]> trace = new ArrayList<>(behaviour);
        if (isChecking) {
            trace.add(steps.next());
        }
        found = new Found(problem, trace, isChecking);
    }

    private void makeRoom() {
        if (memory.isNearlyFull() && memory.isWorthCollecting()) {
            steps.machine.reset();
            memory.collect(move -> {
                initial.forEach(state -> Arrays.setAll(state, i -> move.applyAsInt(state[i])));
                behaviour.forEach(state -> Arrays.setAll(state, i -> move.applyAsInt(state[i])));
                model.spec().surroundings().moveValues(move);
            });
            memory.grow();
        }
    }
}
