package dev.quorate.checker.compiler.front;

import dev.quorate.checker.compiler.code.Term;
import dev.quorate.checker.compiler.front.Action.Named;
import dev.quorate.checker.compiler.syntax.Expression;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;

/** Numbers the named actions of a next-state relation, and tells which of them took part in no step. */
public final class Coverage {
    final Disjuncts disjuncts;
    private final Action next;

    /** By body, so that an action counts as one in all instances of its module. */
    private final IdentityHashMap<Expression, Integer> numbers = new IdentityHashMap<>();

    Coverage(Behaviours behaviours) {
        next = behaviours.next();
        disjuncts = new Disjuncts(behaviours);
    }

    public int size() {
        return numbers.size();
    }

    Term noting(Named action, Term term) {
        return action.definition().isAction()
                ? Term.cover(numbers.computeIfAbsent(bodyOf(action), _ -> numbers.size()), term)
                : term;
    }

    private static Expression bodyOf(Named action) {
        Expression body = action.definition().body();
        while (body instanceof Expression.Instance instance) {
            body = instance.body();
        }
        return body;
    }

    /** The names, in the order of the spec. The parts of such an action are left out. */
    public List<String> neverFired(IntPredicate hasFired, boolean hasAnyStep) {
        Set<String> names = new LinkedHashSet<>();
        add(next, hasFired, names);
        return names.isEmpty() && !hasAnyStep ? List.of("the next-state relation") : List.copyOf(names);
    }

    private void add(Action action, IntPredicate hasFired, Set<String> names) {
        Integer number = action instanceof Named named ? numbers.get(bodyOf(named)) : null;
        if (action instanceof Named named && number != null && !hasFired.test(number)) {
            names.add(named.definition().name());
        } else {
            action.parts().forEach(part -> add(part, hasFired, names));
        }
    }
}
