package tlc2.corrections;

import dev.quorate.checker.isolated.SpecActions;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tla2sany.semantic.ExprNode;
import tla2sany.semantic.ExprOrOpArgNode;
import tla2sany.semantic.LabelNode;
import tla2sany.semantic.LetInNode;
import tla2sany.semantic.LevelConstants;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.SubstInNode;
import tlc2.tool.Action;
import tlc2.tool.Specs;
import tlc2.tool.TLCState;
import tlc2.tool.impl.OpDefEvaluator;
import tlc2.tool.impl.SpecProcessor;
import tlc2.tool.impl.Tool;
import tlc2.util.Context;
import tlc2.util.Vect;
import tlc2.value.impl.BoolValue;
import tlc2.value.impl.LazyValue;

/**
 * TLC takes {@code \A i \in S : []P(i)} for liveness, and so looks only at fair behaviours. With a CONSTRAINT there may be
 * none. It refuses {@code \A i \in S : Register(i)!Spec}. Here such a property is split into its conjuncts.
 */
public final class SafetyProperties {
    /** The definition of each conjunct that TLC will come to. It would name one only by its place. */
    private static final IdentityHashMap<SemanticNode, String> OWNERS = new IdentityHashMap<>();

    private static String owner = "";

    /** TLC keeps the formulas of each kind in one list, and their names in another. */
    private enum Kind {
        INITIAL("impliedInitVec", "impliedInitNameVec"),
        STATE("invVec", "invNameVec"),
        STEP("impliedActionVec", "impliedActNameVec"),
        LIVENESS("impliedTemporalVec", "impliedTemporalNameVec");

        private final String formulas;
        private final String names;

        Kind(String formulas, String names) {
            this.formulas = formulas;
            this.names = names;
        }
    }

    private record Conjunct(Kind kind, SemanticNode formula, Context context) {}

    private final Tool tool;
    private final SpecProcessor processor;

    /** As in {@code LeadsTo(x = 0, x = 1)}, which TLC refuses. */
    private boolean hasFormulaAsArgument;

    private SafetyProperties(Tool tool, SpecProcessor processor) {
        this.processor = processor;
        this.tool = tool;
    }

    /** Called before TLC looks at a part of a property. */
    public static void begin(String name, ExprNode formula) {
        owner = Objects.requireNonNullElse(OWNERS.remove(formula), name);
        if (is(formula, "$ConjList") || is(formula, "\\land")) {
            Stream.of(((OpApplNode) formula).getArgs()).forEach(part -> OWNERS.put(part, owner));
        }
    }

    /** Called afterwards. Splits what TLC has last taken for liveness, unless TLC can check it whole. */
    public static void split(SpecProcessor processor, OpDefEvaluator spec) {
        Stream.of(Kind.values()).forEach(kind -> replacePlace(list(processor, kind.names)));
        Vect<Action> temporal = list(processor, Kind.LIVENESS.formulas);
        if (temporal.size() == 0) {
            return;
        }
        Action whole = (Action) temporal.lastElement();
        SafetyProperties splitter = new SafetyProperties((Tool) spec, processor);
        List<Conjunct> conjuncts = splitter.conjuncts(whole.pred, whole.con);
        if (splitter.hasFormulaAsArgument || conjuncts.stream().anyMatch(each -> each.kind != Kind.LIVENESS)) {
            temporal.pop();
            list(processor, Kind.LIVENESS.names).pop();
            for (Conjunct each : conjuncts) {
                list(processor, each.kind.formulas).addElement(new Action(each.formula, each.context));
                list(processor, each.kind.names).addElement(owner);
            }
        }
    }

    private static void replacePlace(Vect<String> names) {
        if (names.size() > 0 && names.lastElement().toString().startsWith("line ")) {
            names.setElementAt(owner, names.size() - 1);
        }
    }

    /** Only the check of liveness obeys all conjuncts of a spec. But it needs the whole graph, with no states merged. */
    private boolean needsWholeSpec() {
        Vect<Action> others = list(processor, "temporalVec");
        return !Randoms.isSimulation()
                && (tool.getModelConfig().getSymmetry() + tool.getModelConfig().getView()).isEmpty()
                && tool.getModelConfig().getConstraints().size()
                                + tool.getModelConfig().getActionConstraints().size()
                        == 0
                && IntStream.range(0, others.size()).anyMatch(i -> isMoreThanFairness(others.elementAt(i)));
    }

    /** Whether a temporal formula has other operators than WF and SF. In a spec, it may then rule out a finite behaviour. */
    public static boolean isMoreThanFairness(Action formula) {
        return Instances.usedBy(Stream.of(formula.pred), true).stream()
                .anyMatch(part -> is(part, "[]") || is(part, "<>") || is(part, "~>"));
    }

    @SuppressWarnings("unchecked")
    private static <T> Vect<T> list(SpecProcessor processor, String name) {
        try {
            Field field = SpecProcessor.class.getDeclaredField(name);
            field.setAccessible(true);
            return (Vect<T>) field.get(processor);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("unsupported version of TLC: cannot read its properties", e);
        }
    }

    private List<Conjunct> conjuncts(SemanticNode formula, Context context) {
        if (formula instanceof SubstInNode instance) {
            return conjuncts(instance.getBody(), SpecActions.inside(tool, instance, context));
        } else if (formula instanceof LetInNode let) {
            return conjuncts(let.getBody(), context);
        } else if (formula instanceof LabelNode label) {
            return conjuncts(label.getBody(), context);
        } else if (isAboutOneState(formula, context)) {
            return List.of(new Conjunct(Kind.INITIAL, formula, context));
        }
        List<Conjunct> whole = List.of(new Conjunct(Kind.LIVENESS, formula, context));
        try {
            return formula instanceof OpApplNode application
                    ? parts(application, context).orElse(whole)
                    : whole;
        } catch (RuntimeException notConstant) {
            // The check of liveness either understands this formula or refuses it.
            return whole;
        }
    }

    private Optional<List<Conjunct>> parts(OpApplNode formula, Context context) {
        ExprOrOpArgNode[] parts = formula.getArgs();
        Object meaning = tool.lookup(formula.getOperator(), context, false);
        List<Conjunct> found = new ArrayList<>();
        if (is(formula, "[]") && is(parts[0], "$SquareAct")) {
            found.add(new Conjunct(Kind.STEP, parts[0], context));
        } else if (is(formula, "[]") && isAboutOneState(parts[0], context)) {
            found.add(new Conjunct(Kind.STATE, parts[0], context));
        } else if (is(formula, "$ConjList") || is(formula, "\\land") || is(formula, "$Nop")) {
            Stream.of(parts).forEach(part -> found.addAll(conjuncts(part, context)));
        } else if ((is(formula, "=>") || is(formula, "$IfThenElse")) && isConstant(parts[0], context)) {
            int chosen = ((BoolValue) tool.eval(parts[0], context, TLCState.Empty)).val ? 1 : 2;
            if (chosen < parts.length) {
                found.addAll(conjuncts(parts[chosen], context));
            }
            // Every TLC takes such a formula for liveness.
            List<Kind> kinds = found.stream().map(Conjunct::kind).toList();
            if (kinds.contains(Kind.STATE) && !kinds.contains(Kind.STEP) && !hasFormulaAsArgument && needsWholeSpec()) {
                return Optional.empty();
            }
        } else if (is(formula, "$BoundedForall")
                && Stream.of(formula.getBdedQuantBounds()).allMatch(bound -> isConstant(bound, context))) {
            SpecActions.contexts(tool, formula, context, TLCState.Empty)
                    .forEach(each -> found.addAll(conjuncts(parts[0], each)));
        } else if (meaning instanceof LazyValue argument) {
            found.addAll(conjuncts(argument.expr, argument.con));
        } else if (meaning instanceof OpDefNode called && called.getBody() != null && !called.getInRecursive()) {
            hasFormulaAsArgument |= !Stream.of(parts).allMatch(argument -> isConstant(argument, context));
            found.addAll(conjuncts(called.getBody(), inside(called, parts, context)));
        } else {
            return Optional.empty();
        }
        return Optional.of(found);
    }

    /** Arguments stay lazy: they may be huge, or mean something else within ENABLED. But a random one is drawn only once. */
    private Context inside(OpDefNode called, ExprOrOpArgNode[] arguments, Context context) {
        Context inside = tool.getOpContext(called, arguments, context, false);
        for (int i = 0; i < arguments.length; i++) {
            if (isConstant(arguments[i], context) && Definitions.usesRandom(tool, List.of(arguments[i]))) {
                inside = inside.cons(
                        called.getParams()[i],
                        tool.eval(arguments[i], context, TLCState.Empty).initialize());
            }
        }
        return inside;
    }

    /** Either estimate of the level may be too low. */
    private boolean isAboutOneState(SemanticNode formula, Context context) {
        return formula instanceof ExprNode expression
                && Specs.getLevel(expression, context) < LevelConstants.ActionLevel
                && tool.getLevelBound(formula, context, tool.getId()) < LevelConstants.ActionLevel;
    }

    private boolean isConstant(SemanticNode expression, Context context) {
        return isAboutOneState(expression, context) && !Definitions.dependsOnState(tool, expression, context);
    }

    private static boolean is(SemanticNode formula, String operator) {
        return formula instanceof OpApplNode application
                && application.getOperator().getName().equals(operator);
    }
}
