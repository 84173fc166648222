package dev.quorate.conformance.tlc;

import static dev.quorate.conformance.tlc.SpecActions.is;

import dev.quorate.conformance.tlc.Bound.Elements;
import dev.quorate.conformance.tlc.Bound.Missing;
import dev.quorate.conformance.value.Words;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import tla2sany.semantic.ExprOrOpArgNode;
import tla2sany.semantic.FormalParamNode;
import tla2sany.semantic.LetInNode;
import tla2sany.semantic.LevelConstants;
import tla2sany.semantic.LevelNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpArgNode;
import tla2sany.semantic.OpDeclNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.SymbolNode;
import tlc2.tool.TLCState;
import tlc2.tool.impl.Tool;
import tlc2.util.Context;
import tlc2.value.impl.BoolValue;
import tlc2.value.impl.IntervalValue;
import tlc2.value.impl.StringValue;
import tlc2.value.impl.TupleValue;
import tlc2.value.impl.Value;

/**
 * Builds a {@link Bound} from an expression. It takes the expression apart, for two reasons. TLC would list all of
 * {@code (1..1000000) \ used} to evaluate it. And a value may be missing because the model's {@code 1..1000000} lacks
 * it, or because the protocol has used it; only the second is the fault of the program.
 */
final class Bounds {
    private static final int LONGEST_VALUE = 60;

    private final Tool tool;
    private final BoundValues values = new BoundValues();
    private final Map<SemanticNode, Set<SymbolNode>> names = new HashMap<>();
    private final Map<SemanticNode, String> texts = new HashMap<>();
    private final Map<SemanticNode, Value> constants = new HashMap<>();

    /**
     * The place where an expression is evaluated.
     *
     * @param varying the names in the context whose values depend on the state
     */
    record Scope(Context context, TLCState state, Set<SymbolNode> varying) {}

    Bounds(Tool tool) {
        this.tool = tool;
    }

    /** The set that an expression stands for. */
    Bound of(SemanticNode set, Scope scope) {
        if (set instanceof LetInNode let) {
            return of(let.getBody(), scope);
        }
        OpApplNode application = set instanceof OpApplNode found ? found : null;
        Object operator = application == null ? null : tool.lookup(application.getOperator(), scope.context, false);
        if (operator instanceof OpDefNode definition && definition.getBody() == null) {
            return builtIn(application, scope);
        } else if (operator instanceof OpDefNode definition && !definition.getInRecursive()) {
            return of(definition.getBody(), inside(definition, application.getArgs(), scope));
        } else if (is(set, "..") && varies(set, scope.varying)) {
            return interval(application, scope);
        }
        return evaluated(set, scope);
    }

    private Scope inside(OpDefNode definition, ExprOrOpArgNode[] arguments, Scope scope) {
        Set<SymbolNode> varying = new HashSet<>(scope.varying);
        for (int i = 0; i < arguments.length; i++) {
            if (varies(arguments[i], scope.varying)) {
                varying.add(definition.getParams()[i]);
            }
        }
        return new Scope(tool.getOpContext(definition, arguments, scope.context, false), scope.state, varying);
    }

    private Bound builtIn(OpApplNode set, Scope scope) {
        ExprOrOpArgNode[] operands = set.getArgs();
        return switch (set.getOperator().getName().toString()) {
            case "\\union" -> Bound.union(all(operands, scope));
            case "\\" -> {
                Value removed = value(operands[1], scope);
                yield of(operands[0], scope).filter(each -> !removed.member(each), Missing.EXCLUDED);
            }
            case "\\intersect" ->
                (wanted, most) -> intersection(set, scope, wanted).find(wanted, most);
            case "$SubsetOf" -> filtered(set, scope);
            case "SUBSET" -> of(operands[0], scope).subsets();
            case "$CartesianProd" -> Bound.tuples(all(operands, scope));
            case "$SetOfRcds" -> records(operands, scope);
            case "$SetOfFcns" ->
                BoundValues.functions(
                        value(operands[0], scope),
                        of(operands[1], scope),
                        missing(operands[0], scope).apply(text(set)));
            case SpecActions.IF -> of(operands[isTrue(operands[0], scope.context, scope) ? 1 : 2], scope);
            default -> evaluated(set, scope);
        };
    }

    private List<Bound> all(ExprOrOpArgNode[] sets, Scope scope) {
        return Arrays.stream(sets).map(set -> of(set, scope)).toList();
    }

    /** A condition on constants alone may be a limit of the model, as in {@code {t \in Nat : t < Max}}. */
    private Bound filtered(OpApplNode set, Scope scope) {
        List<FormalParamNode> element = List.of(set.getBdedQuantSymbolLists()[0]);
        boolean isTuple = set.isBdedQuantATuple()[0];
        return of(set.getBdedQuantBounds()[0], scope)
                .filter(
                        each -> isTrue(set.getArgs()[0], bind(element, isTuple, each, scope.context), scope),
                        isClosed(set, scope) ? missing(set, scope).apply(text(set)) : Missing.EXCLUDED);
    }

    /** Either set may be the small one, so without a hint from the log, TLC decides which to list. */
    private Bound intersection(OpApplNode set, Scope scope, PartialValue wanted) {
        if (wanted.whole().isEmpty()) {
            return evaluated(set, scope);
        }
        Bound second = of(set.getArgs()[1], scope);
        Missing missing = any -> {
            Elements found = second.find(wanted, Integer.MAX_VALUE);
            return found.values().isEmpty() ? found : Elements.EXCLUDED;
        };
        return of(set.getArgs()[0], scope).filter(value(set.getArgs()[1], scope)::member, missing);
    }

    private Bound records(ExprOrOpArgNode[] fields, Scope scope) {
        List<Value> keys = new ArrayList<>();
        List<Bound> sets = new ArrayList<>();
        for (ExprOrOpArgNode field : fields) {
            ExprOrOpArgNode[] pair = ((OpApplNode) field).getArgs();
            keys.add(new StringValue(PartialValue.key(pair[0]).orElseThrow()));
            sets.add(of(pair[1], scope));
        }
        return Bound.functions(keys, sets, Missing.NONE);
    }

    /** In {@code (last + 1)..Max}, the lower end belongs to the protocol, and the upper end to the model. */
    private Bound interval(OpApplNode set, Scope scope) {
        IntervalValue interval = (IntervalValue) value(set, scope);
        Missing above = missing(set.getArgs()[1], scope).apply(interval);
        return values.of(
                interval,
                any -> wanted -> BoundValues.isAbove(wanted, interval.high) ? above.of(wanted) : Elements.EXCLUDED);
    }

    private Bound evaluated(SemanticNode set, Scope scope) {
        return values.of(value(set, scope), missing(set, scope));
    }

    /**
     * Blames the model for a value that a set lacks, unless the expression that limits the set depends on the state.
     * The set is printed only for a report.
     */
    private Function<Object, Missing> missing(SemanticNode limit, Scope scope) {
        return set -> wanted -> varies(limit, scope.varying)
                ? Elements.EXCLUDED
                : Elements.outside(
                        () -> "%s is not in %s; enlarge %s".formatted(brief(wanted), brief(set), source(limit)));
    }

    private static String brief(Object value) {
        return Words.cut(value.toString().replaceAll("\\s+", " "), LONGEST_VALUE);
    }

    private String source(SemanticNode limit) {
        String declared = names(limit).stream()
                .filter(OpDeclNode.class::isInstance)
                .map(name -> name.getName().toString())
                .collect(Collectors.joining(" or "));
        return declared.isEmpty()
                ? text(limit) + " at " + place(limit)
                : "the constant " + declared + " in the configuration";
    }

    /** The expression as the spec has it. */
    String text(SemanticNode expression) {
        return texts.computeIfAbsent(expression, any -> brief(SpecText.line(expression)));
    }

    /** The file and line of an expression. */
    static String place(SemanticNode expression) {
        return expression.getLocation().source() + ".tla:"
                + expression.getLocation().beginLine();
    }

    /** Whether a set has an element. */
    boolean hasElement(SemanticNode set, Scope scope) {
        Value value = value(set, scope);
        return !value.isFinite() || !value.isEmpty();
    }

    /** Binds the name {@code x}, or the names in {@code <<x, y>>}, to an element of a set. */
    static Context bind(List<FormalParamNode> names, boolean isTuple, Value element, Context context) {
        if (!isTuple) {
            return context.cons(names.get(0), element);
        }
        if (!(element.toTuple() instanceof TupleValue tuple) || tuple.elems.length != names.size()) {
            throw new IllegalStateException(
                    "%s: %s is not a tuple of %d".formatted(place(names.get(0)), element, names.size()));
        }
        Context inside = context;
        for (int i = 0; i < names.size(); i++) {
            inside = inside.cons(names.get(i), tuple.elems[i]);
        }
        return inside;
    }

    private boolean isTrue(SemanticNode condition, Context context, Scope scope) {
        return ((BoolValue) tool.eval(condition, context, scope.state)).val;
    }

    private Value value(SemanticNode expression, Scope scope) {
        return isClosed(expression, scope)
                ? constants.computeIfAbsent(
                        expression, any -> (Value) tool.eval(expression, scope.context, scope.state))
                : (Value) tool.eval(expression, scope.context, scope.state);
    }

    /** Whether an expression has the same value everywhere. */
    private boolean isClosed(SemanticNode expression, Scope scope) {
        return !varies(expression, Set.of())
                && names(expression).stream().allMatch(name -> scope.context.lookup(name) == null);
    }

    /** Whether an expression depends on the state, directly or through one of these names. */
    boolean varies(SemanticNode expression, Set<SymbolNode> varying) {
        return ((LevelNode) expression).getLevel() > LevelConstants.ConstantLevel
                || !Collections.disjoint(names(expression), varying);
    }

    /** The parameters, constants and variables in an expression, and in the definitions that it uses. */
    Set<SymbolNode> names(SemanticNode expression) {
        return names.computeIfAbsent(expression, any -> {
            Set<SymbolNode> found = new LinkedHashSet<>();
            collect(expression, found);
            found.removeIf(OpDefNode.class::isInstance);
            return found;
        });
    }

    private static void collect(SemanticNode expression, Set<SymbolNode> found) {
        SymbolNode name = null;
        if (expression instanceof OpApplNode application) {
            name = application.getOperator();
        } else if (expression instanceof OpArgNode argument) {
            name = argument.getOp();
        }
        if (name != null && found.add(name) && name instanceof OpDefNode definition) {
            collect(definition.getBody(), found);
        }
        if (expression != null && expression.getChildren() != null) {
            Arrays.stream(expression.getChildren()).forEach(child -> collect(child, found));
        }
    }
}
