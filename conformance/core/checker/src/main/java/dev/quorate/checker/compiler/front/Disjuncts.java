package dev.quorate.checker.compiler.front;

import dev.quorate.checker.compiler.code.Term;
import dev.quorate.checker.compiler.front.Action.Named;
import dev.quorate.checker.compiler.syntax.Place;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Numbers the actions that TLC counts steps for: the innermost definitions that the next-state relation reaches through
 * disjunctions and {@code \E}. The initial predicate has the number 0, and the steps without a name have 1.
 */
public final class Disjuncts {
    static final Term UNNAMED = Term.emit(1);

    private final List<Label> labels = new ArrayList<>();
    private final IdentityHashMap<Named, Term> reports = new IdentityHashMap<>();

    /** The name of an action, and where it is defined. */
    public record Label(String name, Place place) {}

    Disjuncts(Behaviours behaviours) {
        labels.add(
                behaviours.init().parts().stream().findFirst().orElse(null) instanceof Named init
                        ? labelOf(init)
                        : new Label("Init", Place.NOWHERE));
        labels.add(new Label("Next", Place.NOWHERE));
        add(behaviours.next(), null);
    }

    /** The actions, by their numbers. */
    public List<Label> labels() {
        return labels;
    }

    /** What follows the body of an action: the report of a step with its number, if it has one. */
    Term after(Named action, Term otherwise) {
        return reports.getOrDefault(action, otherwise);
    }

    private void add(Action action, @Nullable Named around) {
        if (action instanceof Named named && named.definition().isAction()) {
            add(named.body(), named);
        } else if (action instanceof Action.Or || (action instanceof Action.Quantifier each && each.isExists())) {
            action.parts().forEach(part -> add(part, around));
        } else if (around != null) {
            if (!labels.contains(labelOf(around))) {
                labels.add(labelOf(around));
            }
            reports.put(around, Term.emit(labels.indexOf(labelOf(around))));
        }
    }

    private static Label labelOf(Named action) {
        return new Label(action.definition().name(), action.definition().place());
    }
}
