package dev.quorate.checker.isolated;

import dev.quorate.checker.tlc.IgnoredConjunct;
import dev.quorate.checker.tlc.TlcMessages;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import tla2sany.semantic.ExprOrOpArgNode;
import tla2sany.semantic.LabelNode;
import tla2sany.semantic.LetInNode;
import tla2sany.semantic.LevelConstants;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.SubstInNode;
import tlc2.corrections.SafetyProperties;
import tlc2.tool.Action;
import tlc2.tool.TLCState;
import tlc2.tool.impl.Tool;
import tlc2.util.Context;
import tlc2.util.FP64;
import tlc2.value.impl.LazyValue;

/** Finds an {@link IgnoredConjunct}, in a copy of TLC. */
final class SpecConjuncts implements Function<IgnoredConjunct, Optional<IgnoredConjunct.Found>> {
    private Tool tool;
    private List<TLCState> states;

    @Override
    public Optional<IgnoredConjunct.Found> apply(IgnoredConjunct job) {
        try {
            FP64.Init(0);
            tool = Specs.read(job.model(), job.library());
            states = job.result().hasStates() ? SpecAlias.states(job.result().trace()) : List.of();
            return first(conjunct -> !states.isEmpty() && isBroken(conjunct.pred, conjunct.con, false), true)
                    .or(() -> first(SafetyProperties::isMoreThanFairness, false));
        } catch (RuntimeException e) {
            // The spec needs a newer TLC, or a search. The counterexample stands, as it would with TLC.
            return Optional.empty();
        }
    }

    private Optional<IgnoredConjunct.Found> first(Predicate<Action> isWanted, boolean isBroken) {
        return Arrays.stream(tool.getTemporals())
                .filter(isWanted)
                .findFirst()
                .map(conjunct -> new IgnoredConjunct.Found(
                        TlcMessages.whole(conjunct.pred.getLocation().toString()), isBroken));
    }

    /** Whether no behaviour that begins with these states satisfies a formula. If in doubt, it says no. */
    private boolean isBroken(SemanticNode formula, Context context, boolean isAlways) {
        if (tool.getLevelBound(formula, context, tool.getId()) <= LevelConstants.ActionLevel) {
            return IntStream.range(0, isAlways ? states.size() : 1)
                    .anyMatch(i -> !tool.isValid(
                            new Action(formula, context),
                            states.get(i),
                            states.get(Math.min(i + 1, states.size() - 1))));
        } else if (formula instanceof SubstInNode instance) {
            return isBroken(instance.getBody(), SpecActions.inside(tool, instance, context), isAlways);
        } else if (formula instanceof LetInNode let) {
            return isBroken(let.getBody(), context, isAlways);
        } else if (formula instanceof LabelNode label) {
            return isBroken(label.getBody(), context, isAlways);
        } else if (formula instanceof OpApplNode name
                && context.lookup(name.getOperator()) instanceof LazyValue argument) {
            return isBroken(argument.expr, argument.con, isAlways);
        }
        return formula instanceof OpApplNode application
                && isBroken(application, application.getArgs(), context, isAlways);
    }

    private boolean isBroken(OpApplNode formula, ExprOrOpArgNode[] parts, Context context, boolean isAlways) {
        return switch (formula.getOperator().getName().toString()) {
            case "[]" -> isBroken(parts[0], context, true);
            case "=>", "$IfThenElse" -> {
                boolean isKnown = tool.getLevelBound(parts[0], context, tool.getId()) < LevelConstants.ActionLevel;
                int chosen = isKnown && isBroken(parts[0], context, false) ? 2 : 1;
                yield isKnown && chosen < parts.length && isBroken(parts[chosen], context, false);
            }
            case "$ConjList", "\\land", "$Nop" ->
                Arrays.stream(parts).anyMatch(part -> isBroken(part, context, isAlways));
            case "$BoundedForall" ->
                SpecActions.contexts(tool, formula, context, TLCState.Empty).stream()
                        .anyMatch(each -> isBroken(parts[0], each, isAlways));
            default ->
                tool.lookup(formula.getOperator(), context, false) instanceof OpDefNode definition
                        && definition.getBody() != null
                        && isBroken(
                                definition.getBody(), tool.getOpContext(definition, parts, context, false), isAlways);
        };
    }
}
