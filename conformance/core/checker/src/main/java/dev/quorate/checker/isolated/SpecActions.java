package dev.quorate.checker.isolated;

import dev.quorate.checker.model.BadInputException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tla2sany.semantic.ExprNode;
import tla2sany.semantic.ExprOrOpArgNode;
import tla2sany.semantic.FormalParamNode;
import tla2sany.semantic.LabelNode;
import tla2sany.semantic.LetInNode;
import tla2sany.semantic.LevelConstants;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.Subst;
import tla2sany.semantic.SubstInNode;
import tlc2.tool.Action;
import tlc2.tool.BuiltInOPs;
import tlc2.tool.EvalControl;
import tlc2.tool.IContextEnumerator;
import tlc2.tool.TLCState;
import tlc2.tool.impl.Tool;
import tlc2.util.Context;
import tlc2.value.impl.BoolValue;
import util.UniqueString;

/**
 * The actions of a spec by their names and arguments, taken from its next-state relation. The spec needs no variable
 * that labels its steps.
 *
 * <p>TLC itself names an action only if its arguments do not depend on the state. This class also finds the {@code m}
 * of {@code \E m \in messages : Receive(m)}, and the actions of {@code Next == (A \/ B) /\ C}.
 */
public final class SpecActions {
    /** The most values to look at in one part that TLC does not reach. A condition may protect a huge set. */
    static final int MOST_UNREACHED = 200;

    private static final String EXISTS = "$BoundedExists";
    private static final String IF = "$IfThenElse";
    private static final String CASE = "$Case";

    private final Tool tool;
    private final Branch next;
    private final Set<String> names = new LinkedHashSet<>();
    private final Set<String> outer = new HashSet<>();

    /** Remembers {@link #leadsToAction} for a formula outside an action and inside one. */
    private final Map<List<Object>, Boolean> leading = new HashMap<>();

    /** The branches, as far as they do not depend on the state. Made on demand: a bound may be too large for it. */
    private List<Branch> branches;

    private int unreachedLeft;

    /** The unreached quantifiers that once had too many values. TLC may build such a set before it can be counted. */
    private final Set<SemanticNode> tooLarge = new HashSet<>();

    /** Stands for one conjunct of a conjunction, and has its own context. */
    private final FormalParamNode conjunct;

    /**
     * An application of a definition to arguments.
     *
     * @param name the name of the definition. In an instance {@code A}, it begins with {@code A!}
     * @param parameters the names of its parameters
     * @param arguments TLC's values
     * @param context gives the parameters in the body their values
     */
    public record Call(
            String name, List<String> parameters, List<Object> arguments, SemanticNode body, Context context) {
        @Override
        public String toString() {
            return arguments.isEmpty()
                    ? name
                    : arguments.stream()
                            .map(argument -> TlcValues.toValue(argument).toString())
                            .collect(Collectors.joining(", ", name + "(", ")"));
        }
    }

    /**
     * A part of the next-state relation: one disjunct, and one value for each quantifier.
     *
     * @param calls the definitions that lead to this branch, outermost first. The first is the next-state relation
     *     itself, and the last is the action.
     * @param within the conjunction that the formula is a part of; null if there is none
     * @param action what TLC evaluates; null if there are still choices, which depend on the state
     */
    public record Branch(SemanticNode formula, Context context, List<Call> calls, Conjunct within, Action action) {
        private Branch of(SemanticNode part, Context inside) {
            return new Branch(part, inside, calls, within, null);
        }

        /** The innermost of the definitions that lead to this branch. */
        public Call last() {
            return calls.getLast();
        }

        private boolean isInAction() {
            return calls.size() > 1;
        }

        List<String> path() {
            return calls.stream().map(Call::name).toList();
        }
    }

    /** A place in a conjunction, which may be a part of another one. */
    private record Conjunct(OpApplNode conjunction, int index, Context context, Conjunct within) {}

    /** Analyses the next-state relation of a spec. */
    SpecActions(Tool tool) {
        this.tool = tool;
        conjunct = new FormalParamNode(
                UniqueString.uniqueStringOf("Conjunct"), 0, tool.getRootModule().getTreeNode(), null, null);
        Action relation = tool.getNextStateSpec();
        if (relation == null) {
            throw new BadInputException(
                    "the model has no steps: its configuration needs SPECIFICATION, or INIT and NEXT");
        }
        OpDefNode definition = relation.getOpDef();
        // If the configuration file names the relation under NEXT, TLC keeps only the body of its definition.
        boolean isBody = definition != null && relation.pred.equals(definition.getBody());
        String name = isBody ? definition.getName().toString() : "Next";
        List<Call> calls = !isBody && definition(relation.pred) != null
                ? List.of()
                : List.of(new Call(name, List.of(), List.of(), relation.pred, relation.con));
        next = new Branch(relation.pred, relation.con, calls, null, null);
        calls.forEach(call -> names.add(call.name));
        collect(next.formula, next.path(), names, outer);
    }

    /** The names of the definitions that lead to no other. They are the actions in the narrow sense. */
    public List<String> innermost() {
        return names.stream().filter(name -> !outer.contains(name)).toList();
    }

    /** All branches, as far as they do not depend on the state. */
    public List<Branch> branches() {
        if (branches == null) {
            branches = split(next, TLCState.Empty, calls -> {}, calls -> {});
        }
        return branches;
    }

    /**
     * Makes the choices that depend on the state.
     *
     * @param entered receives each call on the way, together with the calls around it, also if it has no branch
     * @param skipped receives the same for the calls that a guard, an IF or a CASE keeps TLC from reaching, as far as
     *     the state has arguments for them
     */
    public List<Branch> branches(
            Branch branch, GraphState state, Consumer<List<Call>> entered, Consumer<List<Call>> skipped) {
        if (branch.action != null) {
            return List.of(branch);
        }
        TLCState before = (TLCState) state.state();
        unreachedLeft = MOST_UNREACHED;
        if (areAllowed(branch.within, before)) {
            return split(branch, before, entered, skipped);
        }
        findUnreached(branch, before, skipped);
        return List.of();
    }

    /**
     * The successors of a state by a branch without choices.
     *
     * @throws BadInputException if the spec leaves a variable without a value
     */
    public List<GraphState> successors(Branch branch, GraphState state) {
        return GraphState.all(tool.getNextStates(branch.action, (TLCState) state.state()), branch.last());
    }

    /** Splits a branch. In the empty state, it stops at the first choice that depends on the state. */
    @SuppressWarnings("ReferenceEquality")
    private List<Branch> split(
            Branch branch, TLCState state, Consumer<List<Call>> entered, Consumer<List<Call>> skipped) {
        if (!leadsToAction(branch.formula, branch.isInAction())) {
            return List.of(new Branch(branch.formula, branch.context, branch.calls, branch.within, action(branch)));
        } else if (state == TLCState.Empty && needsState(branch)) {
            return List.of(branch);
        } else if (definition(branch.formula) != null) {
            Branch body = call(branch, (OpApplNode) branch.formula, state);
            entered.accept(body.calls);
            return split(body, state, entered, skipped);
        }
        List<Branch> found = new ArrayList<>();
        for (SemanticNode part : parts(branch.formula, branch.isInAction())) {
            for (Branch inner : enter(branch, part, state, Integer.MAX_VALUE)) {
                if (state == TLCState.Empty || isReached(branch, inner, state)) {
                    found.addAll(split(inner, state, entered, skipped));
                } else {
                    findUnreached(inner, state, skipped);
                }
            }
        }
        return Collections.unmodifiableList(found);
    }

    /** Finds the calls in a branch that TLC does not reach in this state. */
    private void findUnreached(Branch branch, TLCState state, Consumer<List<Call>> skipped) {
        OpDefNode definition = definition(branch.formula);
        try {
            if (definition == null
                    && leadsToAction(branch.formula, branch.isInAction())
                    && !tooLarge.contains(branch.formula)) {
                for (SemanticNode part : parts(branch.formula, branch.isInAction())) {
                    List<Branch> inside = enter(branch, part, state, unreachedLeft <= 0 ? 0 : MOST_UNREACHED + 1);
                    for (Branch inner : inside) {
                        if (!is(branch.formula, EXISTS) || unreachedLeft-- > 0) {
                            findUnreached(inner, state, skipped);
                        }
                    }
                    if (inside.size() > MOST_UNREACHED) {
                        tooLarge.add(branch.formula);
                    }
                }
            } else if (definition != null
                    // Without its guards, a recursion need not end.
                    && branch.calls.stream().noneMatch(call -> call.body.equals(definition.getBody()))) {
                Branch body = call(branch, (OpApplNode) branch.formula, state);
                skipped.accept(body.calls);
                findUnreached(body, state, skipped);
            }
        } catch (RuntimeException | StackOverflowError e) {
            // The guard protects an expression such as Head(queue), so this state has no arguments for the call.
        }
    }

    /** The branches for one part of a formula, but at most {@code most}. */
    private List<Branch> enter(Branch branch, SemanticNode part, TLCState state, int most) {
        Context context = branch.context;
        if (!(branch.formula instanceof OpApplNode application)) {
            return List.of(branch.of(part, inside(tool, branch.formula, context)));
        } else if (is(application, EXISTS)) {
            return contexts(tool, application, context, state, most).stream()
                    .map(each -> branch.of(part, each))
                    .toList();
        } else if (isConjunction(application)) {
            int index = Arrays.asList(application.getArgs()).indexOf(part);
            Conjunct within = new Conjunct(application, index, context, branch.within);
            return List.of(new Branch(part, context, branch.calls, within, null));
        }
        return List.of(branch.of(part, context));
    }

    /** Whether TLC gets from a branch to a part of it. */
    private boolean isReached(Branch branch, Branch part, TLCState state) {
        if (is(branch.formula, IF, CASE)) {
            return part.formula.equals(selected((OpApplNode) branch.formula, branch.context, state));
        }
        return !isConjunction(branch.formula) || isAllowed(part.within, state);
    }

    /** The part that an IF or a CASE selects. Like TLC, this takes the first arm whose condition holds. */
    private SemanticNode selected(OpApplNode choice, Context context, TLCState state) {
        if (is(choice, IF)) {
            return choice.getArgs()[isTrue(choice.getArgs()[0], context, state) ? 1 : 2];
        }
        return arms(choice).stream()
                .filter(arm -> arm[0] == null || isTrue(arm[0], context, state))
                .findFirst()
                .orElseThrow(
                        () -> new IllegalStateException("no condition of a CASE is true: " + choice.getLocation()))[1];
    }

    /** The condition and the result of each arm of a CASE. The condition of OTHER is null. */
    private static List<ExprOrOpArgNode[]> arms(SemanticNode formula) {
        return Arrays.stream(((OpApplNode) formula).getArgs())
                .map(arm -> ((OpApplNode) arm).getArgs())
                .toList();
    }

    /** Whether the next choice in a branch, or the next arguments, depend on the state. */
    private boolean needsState(Branch branch) {
        if (!(branch.formula instanceof OpApplNode application)) {
            return false;
        } else if (is(application, IF, CASE)) {
            return true;
        }
        ExprOrOpArgNode[] values =
                definition(application) == null ? application.getBdedQuantBounds() : application.getArgs();
        try {
            for (ExprOrOpArgNode value : values) {
                if (value.getLevel() > LevelConstants.ConstantLevel) {
                    return true;
                }
                TlcMaker.whole(tool.eval(value, branch.context, TLCState.Empty), null);
            }
            return false;
        } catch (RuntimeException e) {
            // The parser takes some expressions for constants that are not, such as f(x) if f contains a CHOOSE.
            return true;
        }
    }

    private Branch call(Branch branch, OpApplNode application, TLCState state) {
        OpDefNode definition = definition(application);
        Context inside = branch.context;
        List<Object> arguments = new ArrayList<>();
        for (int i = 0; i < definition.getArity(); i++) {
            Object value = TlcMaker.whole(tool.eval(application.getArgs()[i], branch.context, state), null);
            arguments.add(value);
            inside = inside.cons(definition.getParams()[i], value);
        }
        Call call = new Call(
                name(application, branch.path()), parameters(application), arguments, definition.getBody(), inside);
        List<Call> calls = Stream.concat(branch.calls.stream(), Stream.of(call)).toList();
        return new Branch(definition.getBody(), inside, calls, branch.within, null);
    }

    private boolean areAllowed(Conjunct part, TLCState state) {
        return part == null || (areAllowed(part.within, state) && isAllowed(part, state));
    }

    /** Whether the guards before a conjunct hold. Without them, TLC may be unable to evaluate the conjunct. */
    private boolean isAllowed(Conjunct part, TLCState state) {
        return Arrays.stream(part.conjunction.getArgs())
                .limit(part.index)
                .allMatch(guard -> isAction(guard) || isTrue(guard, part.context, state));
    }

    private boolean isTrue(SemanticNode predicate, Context context, TLCState state) {
        return ((BoolValue) tool.eval(predicate, context, state)).val;
    }

    /** The formula of a branch, together with the other conjuncts of the conjunctions around it. */
    private Action action(Branch branch) {
        SemanticNode formula = branch.formula;
        Context context = branch.context;
        for (Conjunct part = branch.within; part != null; part = part.within) {
            context = part.context.cons(conjunct, tool.getVal((ExprNode) formula, context, false));
            ExprOrOpArgNode[] conjuncts = part.conjunction.getArgs().clone();
            conjuncts[part.index] = new OpApplNode(conjunct);
            formula = new OpApplNode(
                    part.conjunction.getOperator().getName(),
                    conjuncts,
                    part.conjunction.getTreeNode(),
                    tool.getRootModule());
        }
        return new Action(formula, context);
    }

    /** The context inside an instance of a module, whose variables and constants stand for expressions. */
    public static Context inside(Tool tool, SemanticNode formula, Context context) {
        Context inside = context;
        if (formula instanceof SubstInNode instance) {
            for (Subst each : instance.getSubsts()) {
                inside = inside.cons(each.getOp(), tool.getVal(each.getExpr(), context, false));
            }
        }
        return inside;
    }

    /**
     * The contexts that a quantifier creates, one for each choice of bound values. The values in them are never lazy.
     */
    public static List<Context> contexts(Tool tool, OpApplNode quantifier, Context context, TLCState state) {
        return contexts(tool, quantifier, context, state, Integer.MAX_VALUE);
    }

    /** The same, but at most {@code most} contexts. */
    public static List<Context> contexts(Tool tool, OpApplNode quantifier, Context context, TLCState state, int most) {
        List<Context> found = new ArrayList<>();
        IContextEnumerator each = tool.contexts(quantifier, context, state, TLCState.Empty, EvalControl.Clear);
        for (Context bound = each.nextElement(); bound != null && found.size() < most; bound = each.nextElement()) {
            Context kept = context;
            for (FormalParamNode[] names : quantifier.getBdedQuantSymbolLists()) {
                for (FormalParamNode name : names) {
                    kept = kept.cons(name, TlcMaker.whole(bound.lookup(name), null));
                }
            }
            found.add(kept);
        }
        return found;
    }

    /**
     * Collects the names of the definitions that a formula leads to.
     *
     * @param path the names of the definitions around the formula
     * @param outside receives the names of the definitions that lead to another
     */
    private void collect(SemanticNode formula, List<String> path, Set<String> found, Set<String> outside) {
        OpDefNode definition = definition(formula);
        if (definition == null) {
            parts(formula, path.size() > 1).forEach(part -> collect(part, path, found, outside));
            return;
        }
        OpApplNode application = (OpApplNode) formula;
        String name = name(application, path);
        outside.addAll(path);
        if (found.add(name)) {
            collect(
                    definition.getBody(),
                    Stream.concat(path.stream(), Stream.of(name)).toList(),
                    found,
                    outside);
        }
    }

    /** The name of a definition. Inside {@code A!Next}, the action {@code Up} is {@code A!Up}. */
    private static String name(OpApplNode application, List<String> path) {
        String around = path.isEmpty() ? "" : path.getLast();
        return around.substring(0, around.lastIndexOf('!') + 1)
                + application.getOperator().getName();
    }

    private static List<String> parameters(OpApplNode application) {
        return Arrays.stream(((OpDefNode) application.getOperator()).getParams())
                .map(parameter -> parameter.getName().toString())
                .toList();
    }

    private boolean leadsToAction(SemanticNode formula, boolean isInAction) {
        List<Object> question = List.of(formula, isInAction);
        if (!leading.containsKey(question)) {
            boolean leads = definition(formula) != null
                    || parts(formula, isInAction).stream().anyMatch(part -> leadsToAction(part, isInAction));
            leading.put(question, leads);
        }
        return leading.get(question);
    }

    /** The parts of a formula that can be actions of their own. */
    private List<SemanticNode> parts(SemanticNode formula, boolean isInAction) {
        if (formula instanceof LetInNode let) {
            return List.of(let.getBody());
        } else if (formula instanceof LabelNode label) {
            return List.of(label.getBody());
        } else if (formula instanceof SubstInNode instance) {
            return List.of(instance.getBody());
        }
        ExprOrOpArgNode[] arguments = formula instanceof OpApplNode application ? application.getArgs() : null;
        if (isChoice(formula)) {
            return List.of(arguments);
        } else if (is(formula, IF) && !isAction(arguments[0])) {
            return List.of(arguments[1], arguments[2]);
        } else if (is(formula, CASE)) {
            List<ExprOrOpArgNode[]> arms = arms(formula);
            return arms.stream().anyMatch(arm -> arm[0] != null && isAction(arm[0]))
                    ? List.of()
                    : arms.stream().<SemanticNode>map(arm -> arm[1]).toList();
        }
        return isConjunction(formula) && !isInAction ? conjunct(arguments) : List.of();
    }

    /**
     * The conjunct that leads to further actions, if there is exactly one. If several do, it is the only one that is a
     * choice.
     */
    private List<SemanticNode> conjunct(ExprOrOpArgNode[] conjuncts) {
        List<SemanticNode> actions = Arrays.stream(conjuncts)
                .filter(SpecActions::isAction)
                .map(SemanticNode.class::cast)
                .toList();
        List<SemanticNode> named =
                actions.stream().filter(part -> leadsToAction(part, false)).toList();
        List<SemanticNode> choices =
                named.stream().filter(SpecActions::isChoice).toList();
        if (choices.size() == 1) {
            return choices;
        }
        return named.size() == 1 ? named : List.of();
    }

    /** The definition that a formula applies; null if it is not an action that the spec defines. */
    private OpDefNode definition(SemanticNode formula) {
        return formula instanceof OpApplNode application
                        && isAction(application)
                        && Arrays.stream(application.getArgs())
                                .allMatch(argument -> argument instanceof ExprNode && !isAction(argument))
                        && application.getOperator() instanceof OpDefNode
                        && tool.lookup(application.getOperator(), Context.Empty, false) instanceof OpDefNode definition
                        && definition.getBody() != null
                        && definition.getArity() == application.getArgs().length
                        && BuiltInOPs.getOpCode(definition.getName()) == 0
                ? definition
                : null;
    }

    private static boolean isAction(ExprOrOpArgNode expression) {
        return expression.getLevel() >= LevelConstants.ActionLevel;
    }

    private static boolean isChoice(SemanticNode formula) {
        return is(formula, "$DisjList", "\\lor")
                || (is(formula, EXISTS)
                        && Arrays.stream(((OpApplNode) formula).getBdedQuantBounds())
                                .noneMatch(SpecActions::isAction));
    }

    private static boolean isConjunction(SemanticNode formula) {
        return is(formula, "$ConjList", "\\land");
    }

    private static boolean is(SemanticNode formula, String... operators) {
        return formula instanceof OpApplNode application
                && List.of(operators)
                        .contains(application.getOperator().getName().toString());
    }
}
