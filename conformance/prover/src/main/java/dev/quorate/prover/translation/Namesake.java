package dev.quorate.prover.translation;

import dev.quorate.prover.logic.Refusal;
import dev.quorate.prover.logic.Term;
import dev.quorate.prover.spec.Expr;
import dev.quorate.prover.translation.Steps.Step;
import java.util.function.Function;

/**
 * Guesses how a step satisfies the action of another spec: by the action of the same name, and with the parameters of the same
 * names. The solver would need long to try all choices.
 */
public record Namesake(Translator translator, Step step) {
    /** A formula that implies the translation of an action. */
    public Term in(Expr action, Scope scope) {
        try {
            Term sameAction = guess(action, scope, false);
            return sameAction.isFalse() ? guess(action, scope, true) : sameAction;
        } catch (Refusal parameterOfAnotherType) {
            return Term.FALSE;
        }
    }

    private Term guess(Expr action, Scope scope, boolean isWanted) {
        return switch (action.operator()) {
            case DEFINITION ->
                guess(
                        action.operand(0),
                        scope,
                        isWanted || Expr.withoutInstance(action.name()).equals(Expr.withoutInstance(step.action())));
            case STUTTERING -> guess(action.operand(2), scope, isWanted).or(guess(action.operand(0), scope, isWanted));
            case OR ->
                Term.or(action.operands().stream()
                        .map(each -> guess(each, scope, isWanted))
                        .toList());
            case EXISTS -> {
                Expr name = action.operand(0);
                SymbolicSet set = translator.set(action.operand(1), scope);
                Function<Symbolic, Term> body = value -> guess(action.operand(2), scope.with(name, value), isWanted);
                yield step.parameters().stream()
                        .filter(each -> each.getKey().equals(name.name()))
                        .findFirst()
                        .map(each -> set.has(each.getValue()).and(body.apply(each.getValue())))
                        .orElseGet(() -> set.some(body));
            }
            case AND ->
                isWanted || action.operands().isEmpty() ? translator.formula(action, scope) : within(action, scope);
            default -> isWanted ? translator.formula(action, scope) : Term.FALSE;
        };
    }

    /** A layer takes the actions of its base as {@code Action /\ UNCHANGED own}. */
    private Term within(Expr conjunction, Scope scope) {
        Term all = guess(conjunction.operand(0), scope, false);
        for (int i = 1; i < conjunction.operands().size() && !all.isFalse(); i++) {
            all = all.and(translator.formula(conjunction.operand(i), scope));
        }
        return all;
    }
}
