package dev.quorate.checker.engine;

import dev.quorate.checker.compiler.code.Slot;
import dev.quorate.checker.compiler.code.Term;
import dev.quorate.checker.compiler.front.Action;
import dev.quorate.checker.compiler.front.Action.Argument;
import dev.quorate.checker.compiler.front.Inspector;
import dev.quorate.checker.engine.Branch.Body;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;

/** Finds where actions make a {@link Choice}: at an {@code \E} around a formula with primes, and at {@code x' \in S}. */
final class Choices {
    private final Inspector inspector;
    private final Frame frame;

    /** The body of an action is also a part of the actions around it. */
    private final IdentityHashMap<Action, Choice> known = new IdentityHashMap<>();

    private final Map<Object, Body> recursions = new HashMap<>();

    Choices(Inspector inspector, Frame frame) {
        this.inspector = inspector;
        this.frame = frame;
    }

    /** Adds the terms of an action's choices to the frame. */
    Choice of(Action action) {
        Choice choice = known.get(action);
        if (choice == null) {
            choice = chooses(action) ? split(action) : new Choice.None(frame.add(inspector.formula(action)));
            known.put(action, choice);
        }
        return choice;
    }

    private Choice split(Action action) {
        return switch (action) {
            case Action.Or or -> new Choice.Any(all(or.disjuncts()));
            case Action.If first -> arms(first);
            case Action.Quantifier exists ->
                new Choice.Exists(
                        exists.slot(),
                        frame.add(exists.set()),
                        exists.names().stream().map(Argument::name).toList(),
                        exists.names().stream()
                                .map(name -> frame.add(name.value()))
                                .toList(),
                        of(exists.body()));
            case Action.Pick pick ->
                new Choice.Element(
                        pick.variable().name(),
                        frame.add(Term.read(pick.variable())),
                        frame.add(pick.set()),
                        frame.add(pick.test()));
            case Action.Recursion recursion -> unfolded(recursion);
            default -> new Choice.All(all(action.parts()));
        };
    }

    private List<Choice> all(List<Action> actions) {
        return actions.stream().map(this::of).toList();
    }

    /** A CASE is a chain of IFs in one place. */
    private Choice arms(Action.If first) {
        List<Integer> conditions = new ArrayList<>();
        List<Action> arms = new ArrayList<>();
        Action rest = first;
        while (rest instanceof Action.If arm && arm.place().equals(first.place())) {
            conditions.add(frame.add(arm.condition()));
            arms.add(arm.then());
            rest = arm.otherwise();
        }
        arms.add(rest);
        return new Choice.Arms(conditions, all(arms));
    }

    private Choice unfolded(Action.Recursion recursion) {
        Inspector.RecursiveUse use = inspector.use(recursion);
        Body body = recursions.get(use.identity());
        if (body == null) {
            Inspector.Unfolded unfolded = inspector.unfold(recursion);
            body = new Body(unfolded.parameters());
            recursions.put(use.identity(), body);
            body.choice = of(unfolded.body());
        }
        return new Choice.Recursion(use.arguments().stream().map(frame::add).toList(), body);
    }

    private static boolean chooses(Action action) {
        return switch (action) {
            case Action.Pick _, Action.Recursion _ -> true;
            case Action.Quantifier each -> each.isExists() && hasPrimes(each);
            case Action.Composition _ -> false;
            default -> action.parts().stream().anyMatch(Choices::chooses);
        };
    }

    static boolean hasPrimes(Action action) {
        boolean hasOwn = switch (action) {
            case Action.Assign _, Action.Pick _, Action.Recursion _, Action.Composition _ -> true;
            case Action.Test(Term formula) -> hasPrimes(formula);
            case Action.If choice -> hasPrimes(choice.condition());
            case Action.Quantifier each -> hasPrimes(each.set());
            case Action.Named named -> named.definition().isAction();
            case Action.And _, Action.Or _ -> false;
        };
        return hasOwn || action.parts().stream().anyMatch(Choices::hasPrimes);
    }

    static boolean hasPrimes(Term term) {
        return term.reads().has(Slot.Kind.OPEN);
    }
}
