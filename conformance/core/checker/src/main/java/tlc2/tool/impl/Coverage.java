package tlc2.tool.impl;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import tla2sany.semantic.ASTConstants;
import tla2sany.semantic.LabelNode;
import tla2sany.semantic.LetInNode;
import tla2sany.semantic.LevelConstants;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.SubstInNode;
import tla2sany.semantic.SymbolNode;
import tlc2.tool.Action;
import tlc2.tool.TLCState;
import tlc2.tool.coverage.CostModel;
import tlc2.util.Context;
import tlc2.util.Vect;
import tlc2.value.impl.BoolValue;
import tlc2.value.impl.Value;

/**
 * Notes which actions take part in a step, and whether a value is random. It watches TLC's evaluator, so it works alike for
 * the engine, TLC's search and its simulation. Like TLC's own data, the notes are about the spec that was read last.
 */
public final class Coverage {
    private static final Set<SemanticNode> FIRED = ConcurrentHashMap.newKeySet();

    /** TLC splits the next-state relation when it reads it. These are the definitions around each piece, until it fires. */
    private static final Map<Action, List<SymbolNode>> AROUND = new ConcurrentHashMap<>();

    /** The number of the first piece of each formula. */
    private static final Map<OpApplNode, Integer> FIRST = new HashMap<>();

    private static Tool spec;
    private static boolean hasSteps;
    private static boolean isRandom;

    private Coverage() {}

    /** Called before TLC reads a spec. */
    public static void forget() {
        FIRED.clear();
        AROUND.clear();
        FIRST.clear();
        spec = null;
        hasSteps = false;
        isRandom = false;
    }

    /** Called when TLC has read it. */
    public static void begin(Tool tool) {
        spec = tool;
    }

    /** Called for each random value. */
    public static void noteRandom() {
        isRandom = true;
    }

    /** The spec, if TLC has drawn a random value for it. */
    public static Optional<Tool> withRandomValues() {
        return Optional.ofNullable(spec).filter(any -> isRandom);
    }

    /** Called before TLC splits a formula. */
    public static void beforeSplit(OpApplNode formula, Vect<Action> pieces) {
        FIRST.put(formula, pieces.size());
    }

    /** Called afterwards. */
    public static void afterSplit(OpApplNode formula, Vect<Action> pieces) {
        for (int i = FIRST.get(formula); isNamed(formula) && i < pieces.size(); i++) {
            AROUND.computeIfAbsent(pieces.elementAt(i), any -> new ArrayList<>())
                    .add(formula.getOperator());
        }
    }

    /** The definitions that TLC has split to get one of its actions. They may be left out once it has fired. */
    public static List<SymbolNode> around(Action action) {
        return AROUND.getOrDefault(action, List.of());
    }

    /** Does work whose actions do not count as fired. The search must not run meanwhile. */
    public static <T> T ignoring(Supplier<T> work) {
        Set<SemanticNode> before = Set.copyOf(FIRED);
        try {
            return work.get();
        } finally {
            FIRED.retainAll(before);
        }
    }

    /** Notes that some definitions have led to a step. */
    public static void fired(List<SymbolNode> definitions) {
        if (!FIRED.containsAll(definitions)) {
            FIRED.addAll(definitions);
        }
    }

    /** Notes that a part of an action has led to a step. This is called very often, so it writes only what is new. */
    static void fired(Action action, OpApplNode part) {
        if (!hasSteps) {
            hasSteps = true;
        }
        if (isNamed(part)) {
            fired(List.of(part.getOperator()));
        }
        if (AROUND.containsKey(action)) {
            fired(around(action));
            AROUND.remove(action);
        }
    }

    /** Once all variables have values, TLC only evaluates the remaining conjuncts. If one holds, all actions in it count. */
    public static Value evaluate(
            Tool tool,
            SemanticNode conjunct,
            Context context,
            TLCState now,
            TLCState next,
            int control,
            CostModel costs) {
        Value value = tool.eval(conjunct, context, now, next, control, costs);
        if (value instanceof BoolValue truth && truth.val && !FIRED.contains(conjunct)) {
            FIRED.add(conjunct);
            Set<SymbolNode> inside = new HashSet<>();
            visit(conjunct, inside::add);
            FIRED.addAll(inside);
        }
        return value;
    }

    /** The names of the actions that have never fired, in the order of the spec. The parts of such an action are left out. */
    public static List<String> neverFired() {
        return neverFired(hasSteps);
    }

    /** The same for the engine, which also evaluates parts of actions that are no steps. */
    public static List<String> neverFired(boolean hasAnyStep) {
        if (spec == null || spec.getNextStateSpec() == null) {
            return List.of();
        }
        Set<SymbolNode> reached = new LinkedHashSet<>();
        visit(spec.getNextStateSpec().pred, action -> reached.add(action) && hasFired(action));
        return reached.isEmpty() && !hasAnyStep
                ? List.of("the next-state relation")
                : reached.stream()
                        .filter(action -> !hasFired(action))
                        .map(action -> action.getName().toString())
                        .distinct()
                        .toList();
    }

    /** Inside an instance I, the action I!Up is called Up, as in all other instances of its module. */
    private static boolean hasFired(SymbolNode action) {
        return FIRED.contains(action) || FIRED.contains(((OpDefNode) action).getSource());
    }

    /** Visits the named actions in a formula, and the parts of those that the visitor accepts. */
    private static void visit(SemanticNode formula, Predicate<SymbolNode> visitor) {
        if (formula instanceof LetInNode let) {
            visit(let.getBody(), visitor);
        } else if (formula instanceof LabelNode label) {
            visit(label.getBody(), visitor);
        } else if (formula instanceof SubstInNode instance) {
            visit(instance.getBody(), visitor);
        } else if (formula instanceof OpApplNode application) {
            SymbolNode operator = application.getOperator();
            Arrays.stream(application.getArgs()).skip(firstAction(operator)).forEach(part -> visit(part, visitor));
            if (isNamed(application)
                    && visitor.test(operator)
                    && spec.lookup(operator, Context.Empty, false) instanceof OpDefNode definition) {
                visit(definition.getBody(), visitor);
            }
        }
    }

    /** The index of the first argument of an operator that can be a part of an action. */
    private static int firstAction(SymbolNode operator) {
        return switch (operator.getName().toString()) {
            case "$ConjList", "\\land", "$DisjList", "\\lor", "$BoundedExists", "$BoundedForall" -> 0;
            case "$Case", "$SquareAct", "$AngleAct" -> 0;
            case "$Pair", "$IfThenElse", "=>" -> 1;
            default -> Integer.MAX_VALUE;
        };
    }

    private static boolean isNamed(OpApplNode formula) {
        SymbolNode operator = formula.getOperator();
        return operator.getKind() == ASTConstants.UserDefinedOpKind && operator.level == LevelConstants.ActionLevel;
    }
}
