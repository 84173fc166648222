package dev.quorate.checker.isolated.engine;

import dev.quorate.checker.engine.SpecGraph;
import dev.quorate.checker.isolated.GraphState;
import dev.quorate.checker.isolated.SpecActions;
import dev.quorate.checker.isolated.SpecActions.Branch;
import dev.quorate.checker.isolated.SpecChoices;
import dev.quorate.checker.isolated.SpecChoices.Choice;
import dev.quorate.checker.isolated.SpecEvaluator;
import dev.quorate.checker.isolated.TlcMaker;
import dev.quorate.checker.isolated.TlcValues;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.tlc.TimeLimit;
import dev.quorate.checker.tlc.TlcLoader;
import dev.quorate.checker.tlc.TlcMessages;
import dev.quorate.checker.value.Fingerprint;
import dev.quorate.checker.value.Value;
import dev.quorate.checker.value.ValuePool;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import tla2sany.semantic.OpDeclNode;
import tla2sany.semantic.OpDefNode;
import tlc2.tool.TLCState;
import tlc2.util.IdThread;
import tlc2.value.IValue;

/** Finds the states of any spec, and the action and arguments of each step. */
final class GraphEvaluator implements SpecGraph {
    private final TlcLoader copy;
    private final SpecEvaluator spec;
    private final SpecActions actions;
    private final Map<Long, State> states = new HashMap<>();

    /** The values of each variable, by fingerprint. Most states share most of their values. */
    private final List<Map<Long, Known>> values;

    private final ValuePool pool = new ValuePool();

    /** The answer to the last question, because the disabled actions are usually asked for next. */
    private Found last;

    /** An evaluation that has run out of memory may have left TLC in any state. TLC may report that as an error of the spec. */
    private boolean isDamaged;

    /**
     * What the spec allows in a state.
     *
     * @param formulas the formulas of each call. An action that is defined in a LET may have several
     */
    private record Found(
            State state,
            List<Step> steps,
            List<List<Call>> disabled,
            List<List<Call>> unreached,
            Map<Call, List<SpecActions.Call>> formulas) {}

    private record Known(Object tlc, Value value) {}

    static final class Opener implements SpecGraph.Opener {
        @Override
        public SpecGraph open(Path module, Path configuration, List<Path> library, TlcLoader copy) {
            SpecEvaluator spec;
            try {
                spec = SpecEvaluator.read(module, configuration, library);
            } catch (BadInputException e) {
                throw new BadInputException(
                        "TLC does not accept %s with %s: %s"
                                .formatted(module.getFileName(), configuration.getFileName(), e.getMessage()),
                        e);
            }
            if (!explained(() -> "the assumptions", spec::assumptionsHold)) {
                throw new BadInputException(
                        configuration + ": an ASSUME of the spec does not hold for these constants");
            }
            return new GraphEvaluator(spec, copy);
        }
    }

    private GraphEvaluator(SpecEvaluator spec, TlcLoader copy) {
        this.spec = spec;
        this.copy = copy;
        actions = evaluated(() -> "the next-state relation", () -> spec.actions());
        values = Stream.<Map<Long, Known>>generate(HashMap::new)
                .limit(TLCState.Empty.getVars().length)
                .toList();
    }

    @Override
    public void close() {
        IdThread.resetCurrentState();
        if (!isDamaged) {
            copy.release();
        }
    }

    @Override
    public List<String> constants() {
        return spec.constants();
    }

    @Override
    public Optional<Value> constant(String name) {
        return spec.constant(name);
    }

    @Override
    public List<State> initial() {
        return evaluated(() -> "the initial states", () -> {
            Set<State> initial = new LinkedHashSet<>();
            spec.initialStates().forEach(state -> initial.add(stateOf(state, null)));
            return List.copyOf(initial);
        });
    }

    @Override
    public List<Step> steps(State state) {
        return found(state).steps;
    }

    @Override
    public List<List<Call>> disabled(State state) {
        return found(state).disabled;
    }

    @Override
    public List<List<Call>> unreached(State state) {
        return found(state).unreached;
    }

    private Found found(State state) {
        if (last == null || last.state != state) {
            last = find(state);
        }
        return last;
    }

    private Found find(State state) {
        return evaluated(() -> "the steps from " + state.values(), () -> {
            TLCState from = (TLCState) state.tlc();
            // A constraint may limit TLCGet("level").
            IdThread.setCurrentState(from);
            Set<Step> steps = new LinkedHashSet<>();
            Set<List<Call>> disabled = new LinkedHashSet<>();
            GraphState before = new GraphState(from);
            IdentityHashMap<SpecActions.Call, Call> known = new IdentityHashMap<>();
            Map<Call, List<SpecActions.Call>> formulas = new HashMap<>();
            Function<SpecActions.Call, Call> named = formula -> known.computeIfAbsent(formula, unknown -> {
                Call call = call(formula);
                formulas.computeIfAbsent(call, first -> new ArrayList<>()).add(formula);
                return call;
            });
            Consumer<List<SpecActions.Call>> entered =
                    calls -> disabled.add(calls.stream().map(named).toList());
            Set<List<Call>> unreached = new LinkedHashSet<>();
            Consumer<List<SpecActions.Call>> skipped =
                    calls -> unreached.add(calls.stream().map(named).toList());
            for (Branch open : actions.branches()) {
                if (open.calls().size() > 1) {
                    entered.accept(open.calls());
                }
                for (Branch branch : actions.branches(open, before, entered, skipped)) {
                    List<Call> calls = branch.calls().stream().map(named).toList();
                    disabled.add(calls);
                    for (GraphState to : actions.successors(branch, before)) {
                        State after = stateOf(to, from);
                        steps.add(new Step(calls, after, spec.isWithinModel(before, new GraphState(after.tlc()))));
                    }
                }
            }
            for (Step step : steps) {
                // By itself, Next stands for the steps that have no other name.
                for (int length = Math.min(2, step.calls().size());
                        length <= step.calls().size();
                        length++) {
                    disabled.remove(step.calls().subList(0, length));
                    unreached.remove(step.calls().subList(0, length));
                }
            }
            return new Found(state, List.copyOf(steps), List.copyOf(disabled), List.copyOf(unreached), formulas);
        });
    }

    @Override
    public List<Call> choices(State from, Call call, Optional<State> to) {
        return choices(from, call, to, false);
    }

    @Override
    public List<Call> choicesInOtherArms(State from, Call call) {
        return choices(from, call, Optional.empty(), true);
    }

    private List<Call> choices(State from, Call call, Optional<State> to, boolean inOtherArms) {
        SpecChoices choices = spec.choices(new GraphState(from.tlc()), to.map(state -> new GraphState(state.tlc())));
        List<SpecActions.Call> formulas = found(from).formulas.get(call);
        return evaluated(
                () -> "the choices of " + call,
                () -> formulas.stream()
                        .flatMap(formula -> choices.of(formula, inOtherArms).stream())
                        .distinct()
                        .map(way -> with(call, way))
                        .toList());
    }

    private static Call with(Call call, List<Choice> choices) {
        List<String> parameters = new ArrayList<>(call.action().parameters());
        List<Value> arguments = new ArrayList<>(call.arguments());
        for (Choice choice : choices) {
            parameters.add(choice.name());
            arguments.add(choice.value());
        }
        return new Call(new SpecGraph.Action(call.action().name(), parameters), arguments);
    }

    @Override
    public List<String> actions() {
        return actions.innermost();
    }

    @Override
    public Optional<Integer> arity(String definition) {
        return Optional.ofNullable(spec.root().getOpDef(definition)).map(OpDefNode::getArity);
    }

    @Override
    public Value value(String definition, List<Value> arguments, State from, State to) {
        List<Object> values = arguments.stream().map(TlcMaker::of).toList();
        return evaluated(
                () -> definition + " in " + from.values(),
                () -> TlcValues.toValue(spec.definition(definition)
                        .value(new GraphState(from.tlc()), new GraphState(to.tlc()), values)));
    }

    private static Call call(SpecActions.Call call) {
        return new Call(
                new SpecGraph.Action(call.name(), call.parameters()),
                call.arguments().stream().map(TlcValues::toValue).toList());
    }

    /**
     * The one object for a state.
     *
     * @param before the state before it; null for an initial state
     */
    private State stateOf(GraphState found, TLCState before) {
        TimeLimit.check();
        TLCState state = (TLCState) found.state();
        OpDeclNode[] variables = state.getVars();
        Known[] known = new Known[variables.length];
        long fingerprint = 0;
        for (int i = 0; i < variables.length; i++) {
            Object value = state.lookup(variables[i].getName());
            long of = TlcValues.fingerprint(value);
            known[i] = values.get(i).computeIfAbsent(of, unknown -> {
                Object whole = TlcMaker.whole(value, null);
                return new Known(whole, pool.share(TlcValues.toValue(whole)));
            });
            fingerprint += Fingerprint.pair(Fingerprint.ofInt(i), of);
        }
        return states.computeIfAbsent(fingerprint, unknown -> {
            TLCState settled = state.createEmpty();
            if (before != null) {
                settled.setPredecessor(before);
            }
            Map<String, Value> named = new LinkedHashMap<>();
            for (int i = 0; i < variables.length; i++) {
                settled.bind(variables[i].getName(), (IValue) known[i].tlc);
                named.put(variables[i].getName().toString(), known[i].value);
            }
            return new State(settled, Collections.unmodifiableMap(named));
        });
    }

    private <T> T evaluated(Supplier<String> what, Supplier<T> question) {
        try {
            return explained(what, question);
        } catch (OutOfMemoryError | BadInputException e) {
            isDamaged = true;
            throw e;
        }
    }

    private static <T> T explained(Supplier<String> what, Supplier<T> question) {
        try {
            return question.get();
        } catch (BadInputException e) {
            throw e;
        } catch (RuntimeException | StackOverflowError e) {
            throw new BadInputException(
                    "TLC cannot evaluate " + what.get() + ": "
                            + TlcMessages.of(e).replace('\n', ' '),
                    e);
        }
    }
}
