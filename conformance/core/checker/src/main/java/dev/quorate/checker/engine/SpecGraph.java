package dev.quorate.checker.engine;

import dev.quorate.checker.compiler.code.Slot;
import dev.quorate.checker.compiler.code.Term;
import dev.quorate.checker.compiler.front.Conjuncts;
import dev.quorate.checker.compiler.front.Inspector;
import dev.quorate.checker.compiler.front.Source;
import dev.quorate.checker.compiler.front.Spec;
import dev.quorate.checker.compiler.syntax.Symbol;
import dev.quorate.checker.compiler.values.Sequences;
import dev.quorate.checker.compiler.values.Trees;
import dev.quorate.checker.engine.Frame.Binding;
import dev.quorate.checker.engine.Ways.Chosen;
import dev.quorate.checker.engine.Ways.Wanted;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.TextFile;
import dev.quorate.checker.value.Value;
import dev.quorate.checker.value.Words;
import dev.quorate.checker.verdict.Failure;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state graph of a spec, which is computed on demand. Any spec and configuration file that can be checked will do.
 *
 * <pre>{@code
 * SpecGraph graph = SpecGraph.open(Path.of("specs/TwoPhase.tla"), Path.of("specs/TwoPhase.cfg"), List.of());
 * SpecGraph.State start = graph.initial().get(0);
 * for (SpecGraph.Step step : graph.steps(start)) {
 *     System.out.println(step.call() + " leads to " + step.to().values());
 * }
 * }</pre>
 *
 * <p>States are compared by identity: a graph has only one object for each state. SYMMETRY and VIEW are ignored, so no
 * two different states are taken for the same one. An expression without a value is a {@link BadInputException}. Not
 * thread-safe.
 */
public final class SpecGraph {
    /** The most values to choose from without looking at the guards, in one action. A guard may protect a huge set. */
    static final int MOST_DISABLED = 10_000;

    /** The same in one part that a condition keeps out. */
    static final int MOST_UNREACHED = 200;

    private final OpenSpec open;
    private final Spec spec;
    private final Frame frame;
    private final Branches branches;
    private final int init;
    private final int constraints;

    /** By the tuple of their values. */
    private final Map<Integer, State> states = new HashMap<>();

    private final Map<String, Evaluation> definitions = new HashMap<>();
    private final Set<String> sampled = new TreeSet<>();

    /** The quantifiers that once had too many values where a condition kept them out. */
    private final Set<Branch> tooLarge = Collections.newSetFromMap(new IdentityHashMap<>());

    /** The answer to the last question, because the disabled actions are usually asked for next. */
    private @Nullable Found last;

    /** An action of the spec, with the names of its parameters. */
    public record Action(String name, List<String> parameters) {
        /** The name without the instance: {@code Up} for {@code A!Up}. */
        public String simpleName() {
            return name.substring(name.lastIndexOf('!') + 1);
        }
    }

    /** An action with its arguments, such as {@code RMPrepare(r1)}. */
    public record Call(Action action, List<Value> arguments) {
        /** This call with only its first arguments. */
        public Call first(int count) {
            return new Call(new Action(action.name, action.parameters.subList(0, count)), arguments.subList(0, count));
        }

        @Override
        public String toString() {
            return action.name
                    + (arguments.isEmpty()
                            ? ""
                            : arguments.stream().map(Words::text).collect(Collectors.joining(", ", "(", ")")));
        }
    }

    /**
     * A step to another state, or to the same one.
     *
     * @param calls the actions that the step belongs to, from the outermost to the innermost. If {@code Next} contains
     *     {@code Receive(m)}, and that contains {@code HandleVote(m)}, these are all three
     * @param withinBounds whether the model continues from there, according to CONSTRAINT and ACTION_CONSTRAINT
     */
    public record Step(List<Call> calls, State to, boolean withinBounds) {
        /** The innermost action. */
        public Call call() {
            return calls.getLast();
        }
    }

    /** A state of the spec. */
    public static final class State {
        private final int[] variables;
        private final int level;
        private final Map<String, Value> values;

        private State(int[] variables, int level, Map<String, Value> values) {
            this.variables = variables;
            this.level = level;
            this.values = Collections.unmodifiableMap(values);
        }

        /** The values of the variables, by name. */
        public Map<String, Value> values() {
            return values;
        }

        @Override
        public String toString() {
            return values.toString();
        }
    }

    /** A frame whose only term is a definition, which reads its arguments from these slots. */
    private record Evaluation(Frame frame, List<Slot> parameters) {}

    /** The formula of a call. An action that is defined in a LET may have several. */
    private record Formula(Choice choice, @Nullable Binding names, boolean isReached) {}

    private record Successor(List<Call> calls, State to) {}

    /** The graph of a spec that is already open. */
    public SpecGraph(OpenSpec open) {
        this.open = open;
        spec = open.spec;
        frame = new Frame(spec, open.trees);
        Inspector inspector = open.explained(() -> "the specification", () -> new Inspector(spec));
        if (!inspector.behaviours().hasNext()) {
            throw new BadInputException(
                    "the model has no steps: its configuration needs SPECIFICATION, or INIT and NEXT");
        }
        branches = open.explained(() -> "the next-state relation", () -> new Branches(spec, inspector, frame));
        init = frame.add(open.explained(
                () -> "the initial states",
                () -> spec.successors(inspector.behaviours().init())));
        constraints = frame.add(open.explained(() -> "the constraints", inspector::constraints));
    }

    /**
     * Opens a spec.
     *
     * @param module the file of the root module. Other modules may be in the same folder
     * @param library the folders and jars with further modules
     * @throws BadInputException if the spec or the configuration has an error
     */
    public static SpecGraph open(Path module, Path configuration, List<Path> library) {
        return new SpecGraph(
                new OpenSpec(new Source(module, configuration, TextFile.read(configuration), library), Map.of()));
    }

    /** The initial states. */
    public List<State> initial() {
        return evaluated(() -> "the initial states", () -> {
            Set<State> initial = new LinkedHashSet<>();
            frame.setState(new int[spec.variables().size()], 0);
            frame.generate(init, "the initial predicate", state -> {
                initial.add(stateOf(state, 1));
                return true;
            });
            return List.copyOf(initial);
        });
    }

    /** All steps that the spec allows in a state. An action that is not among them is not enabled. */
    public List<Step> steps(State state) {
        return List.copyOf(found(state).steps);
    }

    /**
     * The innermost action of the first step between two states, which need not be reachable. It lists no other steps.
     *
     * @param level 1 if {@code from} is an initial state
     */
    public Optional<Call> callBetween(Map<String, Value> from, Map<String, Value> to, int level) {
        return evaluated(() -> "the steps from " + from, () -> {
            int[] wanted = open.state(to);
            List<Call> found = new ArrayList<>();
            frame.setState(open.state(from), level);
            Walk.through(
                    branches.root,
                    frame,
                    (calls, next) -> !(Arrays.equals(next, wanted) && found.add(calls.getLast())));
            return found.stream().findFirst();
        });
    }

    /**
     * The actions that the spec does not enable in a state, from the outermost to the innermost as in {@link Step}.
     * This includes an action only with arguments that are possible in this state: {@code \E m \in msgs: Receive(m)}
     * concerns only messages that are in {@code msgs}.
     */
    public List<List<Call>> disabled(State state) {
        return List.copyOf(found(state).disabled);
    }

    /**
     * The same for the actions that are not reached in a state, because of an IF, a CASE or a guard around them. Their
     * arguments may make no sense, as in {@code leader # Nil /\ Beat(leader)}. Of a huge set, only the
     * {@linkplain #sampled first values} are taken, and only in one state.
     */
    public List<List<Call>> unreached(State state) {
        return List.copyOf(found(state).unreached);
    }

    /**
     * The choices within an action, as further arguments. For {@code Receive(n) == \E m \in msgs : …}, it returns
     * {@code Receive(n, m)} for each {@code m}. A choice is a name that {@code \E} binds around a formula with primes,
     * or the new value in {@code x' \in S}.
     *
     * @param call a call of one of the steps or disabled actions of the state
     * @param to the state that the choices must lead to. If it is empty, they are all that are possible, even if they
     *     are disabled; but of a huge set, only the {@linkplain #sampled first values}
     */
    public List<Call> choices(State from, Call call, Optional<State> to) {
        return choices(from, call, to, to.isPresent() ? Wanted.TAKEN : Wanted.POSSIBLE);
    }

    /** The possible choices, and those of the other arms of an IF or a CASE whose selected arm makes none. */
    public List<Call> choicesInOtherArms(State from, Call call) {
        return choices(from, call, Optional.empty(), Wanted.IN_OTHER_ARMS);
    }

    /** The innermost actions, without their instances, by the names that TLC gives to their steps. */
    Map<String, String> actionsByLabel() {
        Map<String, String> names = new HashMap<>();
        actions().stream().map(name -> new Action(name, List.of()).simpleName()).forEach(name -> names.put(name, name));
        spec.configuration().replacements().stream()
                .filter(replacement -> names.containsKey(replacement.name()))
                .forEach(replacement -> names.put(replacement.other(), replacement.name()));
        return names;
    }

    /** Whether a search of the model would take different states for the same one. */
    boolean mergesStates() {
        return Stream.of("VIEW", "SYMMETRY")
                .anyMatch(keyword -> spec.configuration().one(keyword).isPresent());
    }

    /** Adds to a failure why an action is not enabled in a state. */
    Failure blame(State state, Call call, Failure failure) {
        List<Term> arguments = call.arguments.stream()
                .map(value -> Term.constant(Trees.valueOf(frame.values, value)))
                .toList();
        Optional<Conjuncts.Culprit> culprit = spec.arity(call.action.name)
                .filter(arity -> arity == arguments.size())
                .flatMap(_ -> open.explained(
                        call::toString,
                        () -> new Conjuncts(spec, state.variables, null, state.level).in(call.action.name, arguments)));
        culprit.stream()
                .flatMap(found -> open.source.lines(List.of(found.place())).stream())
                .forEach(line -> failure.at(line.toString(), line.text()));
        return failure.because(List.of(culprit.map(Object::toString).orElse(call + " is not enabled")));
    }

    /** The names of the actions for which some answer so far has left out disabled arguments or choices. */
    public Set<String> sampled() {
        return Collections.unmodifiableSet(new TreeSet<>(sampled));
    }

    /** The names of the actions that consist of no other actions. */
    public List<String> actions() {
        return branches.innermost();
    }

    /** The number of parameters of a definition in the root module; empty if there is no such definition. */
    public Optional<Integer> arity(String definition) {
        return spec.modules()
                .definition(definition)
                .map(found -> found.parameters().size());
    }

    /** The value of a definition for a step. A primed variable has its value after the step. */
    public Value value(String definition, List<Value> arguments, State from, State to) {
        return open.explained(() -> definition + " in " + from, () -> {
            Evaluation evaluation = definitions.computeIfAbsent(definition, name -> prepare(name, arguments.size()));
            Frame own = evaluation.frame;
            return own.withPlaces(() -> {
                own.setState(from.variables, from.level);
                own.setNext(to.variables);
                for (int i = 0; i < arguments.size(); i++) {
                    own.bind(null, evaluation.parameters.get(i), Trees.valueOf(own.values, arguments.get(i)));
                }
                return own.tree(own.run(0));
            });
        });
    }

    /** The value of a constant, or of a constant definition such as {@code Majority == N \div 2 + 1}. */
    public Optional<Value> constant(String name) {
        return open.explained(
                () -> name,
                () -> spec.arity(name)
                        .filter(arity -> arity == 0)
                        .map(_ -> spec.value(name, List.of()))
                        .filter(term -> term.reads().areAll(slot -> slot.kind() == Slot.Kind.MARK))
                        .map(term -> frame.tree(open.evaluate(term))));
    }

    /** The names of the spec's constants. */
    public List<String> constants() {
        return spec.modules().constants().stream()
                .filter(constant -> constant.arity() == 0)
                .map(Symbol.Name::name)
                .toList();
    }

    private Evaluation prepare(String definition, int arity) {
        List<Slot> parameters = new ArrayList<>();
        while (parameters.size() < arity) {
            parameters.add(new Slot(Slot.Kind.BOUND, "argument"));
        }
        Frame own = new Frame(spec, open.trees);
        own.add(spec.value(definition, parameters.stream().map(Term::read).toList()));
        return new Evaluation(own, parameters);
    }

    private List<Call> choices(State from, Call call, Optional<State> to, Wanted wanted) {
        Set<List<Chosen>> all = new LinkedHashSet<>();
        for (Formula formula : found(from).formulas.getOrDefault(call, List.of())) {
            frame.setState(from.variables, from.level);
            to.ifPresent(state -> frame.setNext(state.variables));
            frame.restore(formula.names);
            boolean isKeptOut = wanted == Wanted.IN_OTHER_ARMS && (!formula.isReached || formula.choice.hasArms());
            Ways ways = new Ways(frame, wanted, isKeptOut ? MOST_UNREACHED : MOST_DISABLED);
            all.addAll(ways.through(formula.choice, formula.names));
            if (ways.isPartial()) {
                sampled.add(call.action.name);
            }
        }
        return all.stream().map(way -> with(call, way)).toList();
    }

    private static Call with(Call call, List<Chosen> way) {
        List<String> parameters = new ArrayList<>(call.action.parameters);
        List<Value> arguments = new ArrayList<>(call.arguments);
        for (Chosen chosen : way) {
            parameters.add(chosen.name());
            arguments.add(chosen.value());
        }
        return new Call(new Action(call.action.name, parameters), arguments);
    }

    private Found found(State state) {
        if (last == null || last.from != state) {
            last = evaluated(() -> "the steps from " + state, () -> new Found(state).complete());
        }
        return last;
    }

    /** The one object for a state. It keeps the level at which it was first found. */
    private State stateOf(int[] variables, int level) {
        return states.computeIfAbsent(
                Sequences.of(frame.values, variables),
                _ -> new State(
                        variables, level, open.trees.state(spec.variables().names(), variables)));
    }

    private <T> T evaluated(Supplier<String> what, Supplier<T> question) {
        return open.explained(what, () -> frame.withPlaces(question));
    }

    /** What the spec allows in a state, and what it does not. */
    private final class Found implements Walk.Visitor {
        final State from;
        final List<Step> steps = new ArrayList<>();
        final Set<List<Call>> disabled = new LinkedHashSet<>();
        final Set<List<Call>> unreached = new LinkedHashSet<>();
        final Map<Call, List<Formula>> formulas = new HashMap<>();
        private final Set<Successor> successors = new LinkedHashSet<>();

        Found(State from) {
            this.from = from;
        }

        Found complete() {
            frame.setState(from.variables, from.level);
            Walk.through(branches.root, frame, this);
            for (Successor successor : successors) {
                List<Call> calls = successor.calls;
                frame.setNext(successor.to.variables);
                steps.add(new Step(calls, successor.to, frame.holds(constraints)));
                // By itself, Next stands for the steps that have no other name.
                for (int length = Math.min(2, calls.size()); length <= calls.size(); length++) {
                    disabled.remove(calls.subList(0, length));
                    unreached.remove(calls.subList(0, length));
                }
            }
            return this;
        }

        @Override
        public boolean step(List<Call> calls, int[] next) {
            successors.add(new Successor(calls, stateOf(next, from.level + 1)));
            return true;
        }

        @Override
        public boolean wantsUnreached(Branch branch) {
            return !tooLarge.contains(branch);
        }

        @Override
        public void entered(List<Call> calls, Branch.Body body, @Nullable Binding names, boolean isReached) {
            formulas.computeIfAbsent(calls.getLast(), _ -> new ArrayList<>())
                    .add(new Formula(body.choice, names, isReached));
            if (calls.size() > 1) {
                (isReached ? disabled : unreached).add(calls);
            }
        }

        @Override
        public void tried(List<Call> calls) {
            if (calls.size() == 1) {
                disabled.add(calls);
            }
        }

        @Override
        public void leftOut(Branch.Exists exists, boolean isHuge) {
            sampled.addAll(exists.actions());
            if (isHuge) {
                tooLarge.add(exists);
            }
        }
    }
}
