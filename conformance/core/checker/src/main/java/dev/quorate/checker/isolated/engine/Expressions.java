package dev.quorate.checker.isolated.engine;

import dev.quorate.checker.isolated.SpecActions;
import dev.quorate.checker.isolated.TlcMaker;
import dev.quorate.checker.isolated.TlcValues;
import dev.quorate.checker.isolated.engine.Layout.Variable;
import dev.quorate.checker.tlc.TimeLimit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import tla2sany.semantic.ASTConstants;
import tla2sany.semantic.ExprNode;
import tla2sany.semantic.ExprOrOpArgNode;
import tla2sany.semantic.FormalParamNode;
import tla2sany.semantic.LabelNode;
import tla2sany.semantic.LetInNode;
import tla2sany.semantic.LevelConstants;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDeclNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.SubstInNode;
import tla2sany.semantic.SymbolNode;
import tla2sany.semantic.ThmOrAssumpDefNode;
import tlc2.tool.Action;
import tlc2.tool.StateVec;
import tlc2.tool.TLCState;
import tlc2.tool.impl.EngineMode;
import tlc2.tool.impl.Speculation;
import tlc2.tool.impl.Tool;
import tlc2.util.Context;
import tlc2.value.impl.LazyValue;
import tlc2.value.impl.SharedValues;
import tlc2.value.impl.Value;

/** Analyses the expressions of a spec before they are evaluated on states. Thread-safe. */
final class Expressions {
    /** Each branch of an action takes memory. TLC tries one value after the other, and may stop at the first. */
    private static final int MOST_BRANCHES = 100_000;

    /** Operators that go through no set, by the parser's names. */
    private static final Set<String> CHEAP = Set.of("""
$FcnApply $RcdSelect $Tuple $RcdConstructor $SetEnumerate $Except $Pair $Seq $IfThenElse $Case $ConjList $DisjList
\\land \\lor \\lnot \\equiv => = /= < > \\leq \\geq + - -. * \\div % .. ' \\in \\notin DOMAIN Len Head""".split("\\s"));

    private static final int CHEAP_STEPS = 100;

    /** Increases whenever a conjunct of a {@link Formula} reads a cell for the first time. */
    final AtomicInteger readings = new AtomicInteger();

    /** About how many bytes all memos hold. */
    final AtomicLong remembered = new AtomicLong();

    private final Tool tool;
    private final Layout layout;
    private final Map<SemanticNode, Boolean> constants = new ConcurrentHashMap<>();

    private volatile Filters filters;

    Expressions(Tool tool, Layout layout) {
        this.tool = tool;
        this.layout = layout;
    }

    Tool tool() {
        return tool;
    }

    Layout layout() {
        return layout;
    }

    Filters filters() {
        if (filters == null) {
            // Two workers may each make one. That only costs some sharing.
            filters = new Filters(tool);
        }
        return filters;
    }

    /** The name of an expression's outermost operator; empty if it has none. */
    static String operatorOf(SemanticNode expression) {
        return expression instanceof OpApplNode application
                ? application.getOperator().getName().toString()
                : "";
    }

    static boolean isConjunction(OpApplNode formula) {
        return operatorOf(formula).equals("$ConjList") || operatorOf(formula).equals("\\land");
    }

    /** The names that a quantifier binds. */
    static List<FormalParamNode> namesOf(OpApplNode quantifier) {
        return Arrays.stream(quantifier.getBdedQuantSymbolLists())
                .flatMap(Arrays::stream)
                .toList();
    }

    static boolean hasOneName(OpApplNode quantifier) {
        return namesOf(quantifier).size() == 1 && !quantifier.isBdedQuantATuple()[0];
    }

    /** Prepares a value for all workers. TLC would sort it in place when it first uses it. */
    static Value shared(Object value) {
        return SharedValues.constant((Value) value);
    }

    /**
     * Adds the values that a quantifier has bound on a hidden state to a context. They are computed in full, which fails if
     * anything in them is hidden.
     */
    static Context lasting(OpApplNode quantifier, Context outside, Context bound) {
        Context lasting = outside;
        for (FormalParamNode name : namesOf(quantifier)) {
            TlcValues.fingerprint(bound.lookup(name));
            Value whole = (Value) TlcMaker.whole(bound.lookup(name), null);
            whole.deepNormalize();
            lasting = lasting.cons(name, whole);
        }
        return lasting;
    }

    static boolean isBuiltIn(OpDefNode definition) {
        return tlc2.tool.BuiltInOPs.getOpCode(definition.getName()) != 0;
    }

    /** The parser's level is not enough: the configuration may replace a constant definition by an action. */
    boolean isConstant(ExprOrOpArgNode... expressions) {
        return Arrays.stream(expressions)
                .allMatch(each -> each instanceof ExprNode
                        && each.getLevel() == LevelConstants.ConstantLevel
                        && constants.computeIfAbsent(each, this::usesNoVariable));
    }

    private boolean usesNoVariable(SemanticNode expression) {
        return Definitions.usedBy(tool, List.of(expression)).stream()
                .noneMatch(symbol -> symbol.getKind() == ASTConstants.VariableDeclKind);
    }

    /** Whether an evaluation surely takes little time, even if no argument is remembered. */
    boolean isCheap(SemanticNode expression, Context context) {
        return stepsLeft(expression, context, CHEAP_STEPS) > 0;
    }

    private int stepsLeft(SemanticNode expression, Context context, int steps) {
        if (steps <= 0 || expression instanceof SubstInNode) {
            return 0;
        } else if (expression instanceof LetInNode let) {
            return stepsLeft(let.getBody(), context, steps - 1);
        }
        if (!(expression instanceof OpApplNode call)) {
            return expression instanceof LabelNode ? 0 : steps - 1;
        }
        int left = steps - 1;
        Object meaning = tool.lookup(call.getOperator(), context, false);
        if (meaning instanceof ThmOrAssumpDefNode) {
            return 0;
        } else if (meaning instanceof LazyValue argument) {
            return stepsLeft(argument.expr, argument.con, left);
        } else if (meaning instanceof OpDefNode definition && definition.getBody() != null && !isBuiltIn(definition)) {
            return stepsLeft(definition.getBody(), tool.getOpContext(definition, call.getArgs(), context, false), left);
        }
        for (ExprOrOpArgNode argument : call.getArgs()) {
            left = CHEAP.contains(operatorOf(call)) ? stepsLeft(argument, context, left) : 0;
        }
        return left;
    }

    /** The value of an operator's constant argument; null if that fails or takes long. TLC evaluates only arguments that it needs. */
    Value value(SemanticNode constant, Context context) {
        try {
            return Speculation.within(Speculation.SHORT, () -> (Value) tool.eval(constant, context, TLCState.Empty))
                    .orElse(null);
        } catch (RuntimeException e) {
            TimeLimit.check();
            return null;
        }
    }

    /**
     * How often TLC continues after a constant conjunct of an action: never if it is false, and perhaps several times if
     * it is a disjunction. It counts up to two.
     *
     * @return empty if it takes long, or turns out to read or assign a variable. An instance may give a constant operator any meaning.
     */
    OptionalInt solutions(Worker worker, SemanticNode constant, Context context) {
        return worker
                .blindfold()
                .evaluate((hidden, next) ->
                        EngineMode.nextStates(tool, List.of(new Action(constant, context)), hidden, 2))
                .stream()
                .filter(found -> IntStream.range(0, found.size())
                        .mapToObj(found::elementAt)
                        .allMatch(state -> state.getUnassigned().size() == state.getVars().length))
                .mapToInt(StateVec::size)
                .findFirst();
    }

    /** The cell whose elements a quantifier ranges over, or the arguments of whose function; otherwise null. */
    Cell setOf(OpApplNode quantifier, Context context) {
        if (!hasOneName(quantifier)) {
            return null;
        }
        ExprNode bound = quantifier.getBdedQuantBounds()[0];
        boolean isDomain = operatorOf(bound).equals("DOMAIN");
        Variable variable = variableOf(isDomain ? ((OpApplNode) bound).getArgs()[0] : bound, context);
        Cell cell = variable == null ? null : variable.cells().get(0);
        return cell != null && cell.sets != null && isDomain == cell.sets instanceof FunctionTable ? cell : null;
    }

    /** The variable that an expression stands for, after all substitutions; null if it is something else. */
    Variable variableOf(SemanticNode expression, Context context) {
        SymbolNode declaration = tool.getVar(expression, context, false, tool.getId());
        for (Variable variable : layout.variables) {
            if (variable.declaration().equals(declaration)) {
                return variable;
            }
        }
        return null;
    }

    /** Whether an instance gives a variable or a constant in some expressions another meaning. One may be behind an argument. */
    boolean isSubstituted(List<? extends SemanticNode> expressions, Context context) {
        return Definitions.usedBy(tool, expressions).stream().anyMatch(symbol -> {
            Object meaning = context.lookup(symbol);
            return (symbol instanceof OpDeclNode && meaning != null)
                    || meaning instanceof LazyValue
                    || meaning instanceof SymbolNode;
        });
    }

    List<Context> contexts(OpApplNode quantifier, Context context, TLCState state) {
        List<Context> all = SpecActions.contexts(tool, quantifier, context, state, MOST_BRANCHES + 1);
        if (all.size() > MOST_BRANCHES) {
            throw new EngineRefusal("an action chooses among more than %,d values".formatted(MOST_BRANCHES));
        }
        return all;
    }

    /** The definition behind an expression: replaces the name of an operator without arguments by its body. */
    SemanticNode bodyOf(SemanticNode expression) {
        SemanticNode body = expression;
        while (body instanceof OpApplNode application
                && application.getArgs().length == 0
                && tool.lookup(application.getOperator(), Context.Empty, false) instanceof OpDefNode definition
                && definition.getBody() != null) {
            body = definition.getBody();
        }
        return body;
    }

    /** The cells of the variables in a tuple; none if the expression is not a tuple of variables. */
    List<Cell> cellsOf(SemanticNode expression, Context context) {
        Variable variable = variableOf(expression, context);
        if (variable != null) {
            return variable.cells();
        }
        List<Cell> cells = new ArrayList<>();
        if (bodyOf(expression) instanceof OpApplNode tuple && operatorOf(tuple).equals("$Tuple")) {
            for (ExprOrOpArgNode part : tuple.getArgs()) {
                List<Cell> more = cellsOf(part, context);
                if (more.isEmpty()) {
                    return more;
                }
                cells.addAll(more);
            }
        }
        return cells;
    }

    /** Whether an action is the complete next-state relation. */
    boolean isNext(Action action) {
        return bodyOf(action.pred).equals(bodyOf(tool.getNextStateSpec().pred));
    }
}
