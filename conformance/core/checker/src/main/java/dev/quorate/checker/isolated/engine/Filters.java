package dev.quorate.checker.isolated.engine;

import dev.quorate.checker.isolated.TlcValues;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import tla2sany.semantic.ExprOrOpArgNode;
import tla2sany.semantic.LevelConstants;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.SymbolNode;
import tlc2.tool.Action;
import tlc2.tool.EvalControl;
import tlc2.tool.TLCState;
import tlc2.tool.coverage.CostModel;
import tlc2.tool.impl.EngineMode;
import tlc2.tool.impl.Speculation;
import tlc2.tool.impl.Tool;
import tlc2.util.Context;
import tlc2.value.impl.BoolValue;
import tlc2.value.impl.FcnRcdValue;
import tlc2.value.impl.IntValue;
import tlc2.value.impl.LazyValue;
import tlc2.value.impl.ModelValue;
import tlc2.value.impl.RecordValue;
import tlc2.value.impl.SetEnumValue;
import tlc2.value.impl.StringValue;
import tlc2.value.impl.TupleValue;
import tlc2.value.impl.Value;

/** Finds the {@link Filter} for a place where a spec goes through a set. Thread-safe. */
final class Filters {
    /** Filters with arguments that differ from state to state would only fill the memory. */
    private static final int MOST_FILTERS = 1 << 14;

    /** A key names each definition once for each way to it, so it may grow exponentially. */
    private static final int LONGEST_KEY = 256;

    private final Tool tool;

    /** The expressions that go through a set, by the expression for that set. */
    private final IdentityHashMap<SemanticNode, OpApplNode> users = new IdentityHashMap<>();

    /** The expressions that TLC may take as parts of the next-state action. Others it only finds true or false. */
    private final Set<SemanticNode> inActions = Collections.newSetFromMap(new IdentityHashMap<>());

    /** The users for which a test has taken too long. Further tests would, too. */
    private final Set<SemanticNode> costly = ConcurrentHashMap.newKeySet();

    private final Map<SemanticNode, List<SymbolNode>> symbols = new ConcurrentHashMap<>();
    private final Map<List<Object>, Filter> known = new ConcurrentHashMap<>();

    Filters(Tool tool) {
        this.tool = tool;
        IdentityHashMap<SemanticNode, Integer> visits = new IdentityHashMap<>();
        Definitions.visit(tool, Definitions.ofSteps(tool), node -> {
            visits.merge(node, 1, Integer::sum);
            if (node instanceof OpApplNode user) {
                switch (Expressions.operatorOf(user)) {
                    case "$BoundedExists", "$BoundedForall", "$BoundedChoose", "$SubsetOf" -> {
                        if (Expressions.hasOneName(user)) {
                            users.put(user.getBdedQuantBounds()[0], user);
                        }
                    }
                    case "\\subseteq", "\\in" -> {
                        if (supersetOf(user) != null) {
                            users.put(user.getArgs()[0], user);
                        }
                    }
                    default -> {}
                }
            }
        });
        // The name of a subexpression, such as TypeOK!1, leads to a set without its user.
        users.keySet().removeIf(set -> visits.get(set) > visits.get(users.get(set)));
        findActions();
    }

    private void findActions() {
        Set<SemanticNode> conditions = Collections.newSetFromMap(new IdentityHashMap<>());
        List<SemanticNode> actions = Stream.of(tool.getActions())
                .map(action -> action.pred)
                .distinct()
                .toList();
        Definitions.visit(tool, actions, conditions::remove, node -> {
            inActions.add(node);
            switch (Expressions.operatorOf(node)) {
                case "=", "/=", "\\in", "\\lnot", "ENABLED" ->
                    Collections.addAll(conditions, ((OpApplNode) node).getArgs());
                case "$IfThenElse", "=>" -> conditions.add(((OpApplNode) node).getArgs()[0]);
                default -> {}
            }
        });
    }

    /** T, for {@code S \subseteq T} and {@code S \in SUBSET T}; otherwise null. */
    private static SemanticNode supersetOf(OpApplNode user) {
        return switch (Expressions.operatorOf(user)) {
            case "\\subseteq" -> user.getArgs()[1];
            case "\\in" ->
                user.getArgs()[1] instanceof OpApplNode subsets
                                && Expressions.operatorOf(subsets).equals("SUBSET")
                        ? subsets.getArgs()[0]
                        : null;
            default -> null;
        };
    }

    /** The filter for an expression that TLC has just evaluated to a hidden set; null if there is none. */
    Filter of(SetTable sets, SemanticNode set, Context context) {
        OpApplNode user = users.get(set);
        if (user == null || costly.contains(user)) {
            return null;
        }
        SemanticNode superset = supersetOf(user);
        SemanticNode text = superset != null ? superset : user.getArgs()[0];
        List<Object> key = new ArrayList<>(List.of(sets, user.getUid()));
        Context own = extract(text, context, key);
        if (own == null) {
            return null;
        }
        // Arguments remember their values, so each evaluation needs its own.
        Supplier<Context> fresh = key.contains("(") ? () -> extract(text, own, new ArrayList<>()) : () -> own;
        Filter.Test test = superset != null
                ? (element, before, after) ->
                        evaluate(superset, fresh.get(), before, after).member(element)
                : (element, before, after) -> ignores(
                        user, () -> fresh.get().cons(user.getBdedQuantSymbolLists()[0][0], element), before, after);
        return known.size() < MOST_FILTERS
                ? known.computeIfAbsent(key, unknown -> new Filter(sets, untilCostly(user, test)))
                : known.get(key);
    }

    private Filter.Test untilCostly(OpApplNode user, Filter.Test test) {
        return (element, before, after) -> {
            try {
                return !costly.contains(user) && test.ignores(element, before, after);
            } finally {
                if (Speculation.isOver()) {
                    costly.add(user);
                }
            }
        };
    }

    private boolean ignores(OpApplNode quantifier, Supplier<Context> element, TLCState before, TLCState after) {
        ExprOrOpArgNode body = quantifier.getArgs()[0];
        boolean holds = ((BoolValue) evaluate(body, element.get(), before, after)).val;
        if (!Expressions.operatorOf(quantifier).equals("$BoundedForall")) {
            return !holds;
        }
        return holds && holdsOnce(quantifier, element, before);
    }

    /** As a part of an action, TLC continues once for each way in which the body holds, and counts each step. */
    private boolean holdsOnce(OpApplNode forAll, Supplier<Context> element, TLCState state) {
        ExprOrOpArgNode body = forAll.getArgs()[0];
        return body.getLevel() <= LevelConstants.VariableLevel
                && (!inActions.contains(forAll)
                        || EngineMode.nextStates(tool, List.of(new Action(body, element.get())), state, 2)
                                        .size()
                                == 1);
    }

    private Value evaluate(SemanticNode expression, Context context, TLCState before, TLCState after) {
        return tool.eval(expression, context, before, after, EvalControl.Clear, CostModel.DO_NOT_RECORD);
    }

    /**
     * The part of a context that an expression uses, without anything that belongs to one state or thread.
     *
     * @param key receives what tells this part from others
     * @return null if it cannot be told from others
     */
    private Context extract(SemanticNode expression, Context context, List<Object> key) {
        boolean[] isInEnabled = new boolean[1];
        context.lookupName(name -> isInEnabled[0] = name == null);
        if (isInEnabled[0]) {
            // Substitutions do not apply to primed variables there.
            return null;
        } else if (key.size() > LONGEST_KEY) {
            return null;
        }
        Context own = Context.Empty;
        for (SymbolNode symbol : symbols.computeIfAbsent(expression, each -> Definitions.usedBy(tool, List.of(each)))) {
            Object meaning = context.lookup(symbol);
            if (meaning instanceof LazyValue lazy) {
                key.addAll(List.of(symbol.getUid(), lazy.expr.getUid(), "("));
                Context inner = extract(lazy.expr, lazy.con, key);
                if (inner == null) {
                    return null;
                }
                key.add(")");
                own = own.cons(symbol, new LazyValue(lazy.expr, inner, true, CostModel.DO_NOT_RECORD));
            } else if (meaning instanceof Value value && isPlain(value)) {
                key.addAll(List.of(symbol.getUid(), TlcValues.fingerprint(value)));
                value.deepNormalize();
                own = own.cons(symbol, value);
            } else if (meaning != null) {
                return null;
            }
        }
        return own;
    }

    /** Whether a value is written out in full: not hidden, and with nothing that TLC has yet to compute. */
    private static boolean isPlain(Object value) {
        return switch (value) {
            case SetEnumValue _ -> Arrays.stream(TlcValues.elements(value)).allMatch(Filters::isPlain);
            case RecordValue record -> Arrays.stream(record.values).allMatch(Filters::isPlain);
            case TupleValue _, FcnRcdValue _ ->
                Stream.concat(Arrays.stream(TlcValues.keys(value)), Arrays.stream(TlcValues.values(value)))
                        .allMatch(Filters::isPlain);
            case IntValue _, StringValue _, ModelValue _, BoolValue _ -> true;
            case null, default -> false;
        };
    }
}
