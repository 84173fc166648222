package dev.quorate.checker.isolated;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.source.ModuleTexts;
import dev.quorate.checker.source.ParserMessages;
import dev.quorate.checker.value.Value;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tla2sany.semantic.LevelConstants;
import tla2sany.semantic.ModuleNode;
import tla2sany.semantic.OpDeclNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SymbolNode;
import tlc2.tool.Action;
import tlc2.tool.EvalControl;
import tlc2.tool.StateVec;
import tlc2.tool.TLCState;
import tlc2.tool.impl.Tool;
import tlc2.util.Context;
import tlc2.util.FP64;
import tlc2.util.Vect;
import tlc2.value.IValue;
import tlc2.value.impl.OpValue;
import util.ToolIO;
import util.UniqueString;

/**
 * Evaluates a spec with TLC, without searching its state graph. The caller asks for the initial state and for the
 * successors of a state.
 *
 * <p>Several specs can be opened in one JVM, one after the other. Opening a spec invalidates the evaluator of the
 * previous one.
 */
public final class SpecEvaluator {
    private final Tool tool;

    public SpecEvaluator(Tool tool) {
        this.tool = tool;
    }

    /**
     * Opens a spec.
     *
     * @param library the folders in which TLC looks for modules
     * @throws BadInputException with TLC's message
     */
    public static SpecEvaluator read(Path module, Path configuration, List<Path> library) {
        return read(module, library, () -> Specs.read(module, configuration, library));
    }

    /** The same for a model. */
    public static SpecEvaluator read(Model model, List<Path> library) {
        return read(model.module(), library, () -> Specs.read(model, library));
    }

    private static SpecEvaluator read(Path module, List<Path> library, Supplier<Tool> spec) {
        try {
            FP64.Init(0);
            return new SpecEvaluator(spec.get());
        } catch (RuntimeException | StackOverflowError e) {
            List<String> errors = ParserMessages.of(Arrays.stream(ToolIO.getAllMessages())
                    .flatMap(String::lines)
                    .filter(line -> !line.isBlank())
                    .toList());
            String message = e instanceof StackOverflowError ? "the spec is nested too deeply for TLC" : e.getMessage();
            ModuleTexts modules = new ModuleTexts(module, library);
            // In this mode, the parser does not print that a module is missing.
            String all =
                    errors.isEmpty() ? modules.missing().orElse(String.valueOf(message)) : String.join("\n", errors);
            throw new BadInputException(modules.algorithmError().orElseGet(() -> modules.explained(all)), e);
        }
    }

    /** A definition of the root module, which can be evaluated for any arguments. */
    public final class Definition {
        private final OpDefNode definition;

        private Definition(OpDefNode definition) {
            this.definition = definition;
        }

        /**
         * The value in a state.
         *
         * @param arguments TLC's values
         * @throws RuntimeException if TLC cannot evaluate it
         */
        public Object value(GraphState state, List<Object> arguments) {
            return TlcMaker.whole(tool.eval(definition.getBody(), context(arguments), (TLCState) state.state()), null);
        }

        /** The same for a step. A primed variable has its value after the step. */
        public Object value(GraphState from, GraphState to, List<Object> arguments) {
            TLCState before = (TLCState) from.state();
            TLCState after = (TLCState) to.state();
            return TlcMaker.whole(
                    tool.eval(definition.getBody(), context(arguments), before, after, EvalControl.Clear), null);
        }

        private Context context(List<Object> arguments) {
            Context context = Context.Empty;
            for (int i = 0; i < arguments.size(); i++) {
                context = context.cons(definition.getParams()[i], arguments.get(i));
            }
            return context;
        }

        /** The states to which it leads, if it is an action without parameters. Some variables may have no value. */
        public List<GraphState> successors(GraphState state) {
            return successors(state, List.of());
        }

        /** The same for an action with arguments, which are TLC's values. */
        public List<GraphState> successors(GraphState state, List<Object> arguments) {
            Action action = new Action(definition.getBody(), context(arguments), definition);
            StateVec next = tool.getNextStates(action, (TLCState) state.state());
            return IntStream.range(0, next.size())
                    .mapToObj(i -> new GraphState(next.elementAt(i)))
                    .toList();
        }

        /**
         * All states that satisfy it, if it is a predicate without parameters.
         *
         * @throws BadInputException if TLC cannot enumerate them
         */
        public List<GraphState> states() {
            Vect<Action> initial = tool.getInitStateSpec();
            Vect<?> before = (Vect<?>) initial.clone();
            List<GraphState> states = new ArrayList<>();
            try {
                initial.removeAll(0);
                initial.addElement(new Action(definition.getBody(), Context.Empty, definition));
                tool.getInitStates(state -> {
                    states.add(new GraphState(state));
                    return null;
                });
                return states;
            } finally {
                initial.removeAll(0);
                for (int i = 0; i < before.size(); i++) {
                    initial.addElement((Action) before.elementAt(i));
                }
            }
        }
    }

    /** TLC itself. */
    public Tool tool() {
        return tool;
    }

    /** The parser's tree of the root module. The configuration has not changed it. */
    public ModuleNode root() {
        return tool.getRootModule();
    }

    /** A definition of the root module, or the one that the configuration puts in the place of this name. */
    public Definition definition(String name) {
        return new Definition(
                lookUp(name) instanceof OpDefNode found
                        ? found
                        : tool.getRootModule().getOpDef(name));
    }

    /** A state in which these variables have values. */
    public GraphState state(Map<String, Value> values) {
        TLCState state = TLCState.Empty.createEmpty();
        values.forEach((name, value) -> state.bind(UniqueString.uniqueStringOf(name), (IValue) TlcMaker.of(value)));
        return new GraphState(state);
    }

    /** The names of the spec's constants. */
    public List<String> constants() {
        return Arrays.stream(tool.getRootModule().getConstantDecls())
                .filter(constant -> constant.getArity() == 0)
                .map(constant -> constant.getName().toString())
                .toList();
    }

    /** The value of a constant, or of a constant definition. */
    public Optional<Value> constant(String name) {
        Object found = lookUp(name);
        if (found instanceof OpDefNode definition
                && definition.getArity() == 0
                && definition.getLevel() == LevelConstants.ConstantLevel) {
            found = tool.eval(definition.getBody(), Context.Empty, TLCState.Empty);
        }
        return found instanceof IValue value && !(found instanceof OpValue)
                ? Optional.of(TlcValues.toValue(TlcMaker.whole(value, null)))
                : Optional.empty();
    }

    private Object lookUp(String name) {
        return Stream.<SymbolNode>concat(
                        Arrays.stream(tool.getRootModule().getConstantDecls()),
                        Arrays.stream(tool.getRootModule().getOpDefs()))
                .filter(symbol -> symbol.getName().toString().equals(name))
                .findFirst()
                .map(symbol -> tool.lookup(symbol, Context.Empty, false))
                .orElse(null);
    }

    /** All initial states. */
    public List<GraphState> initialStates() {
        return GraphState.all(tool.getInitStates(), "the initial predicate");
    }

    /** All successors of a state, including those outside the model's constraints. */
    public List<GraphState> successors(GraphState state) {
        List<GraphState> successors = new ArrayList<>();
        for (Action action : tool.getActions()) {
            successors.addAll(GraphState.all(tool.getNextStates(action, (TLCState) state.state()), "an action"));
        }
        return successors;
    }

    /**
     * A copy of a successor that can be kept for a long time: its values are not lazy, and it refers to no other state.
     *
     * @param from a state that was returned by this method before
     */
    public GraphState settled(GraphState from, GraphState to) {
        TLCState settled = ((TLCState) to.state()).createEmpty();
        for (OpDeclNode variable : settled.getVars()) {
            UniqueString name = variable.getName();
            settled.bind(name, (IValue) TlcMaker.whole(to.lookup(name), from.lookup(name)));
        }
        return new GraphState(settled);
    }
}
