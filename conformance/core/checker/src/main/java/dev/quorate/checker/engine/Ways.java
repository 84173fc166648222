package dev.quorate.checker.engine;

import dev.quorate.checker.compiler.values.Descriptions;
import dev.quorate.checker.compiler.values.Listing;
import dev.quorate.checker.engine.Frame.Binding;
import dev.quorate.checker.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the ways through an action, in the state of a frame. Each lists its choices in the order of the spec. */
final class Ways {
    /** One way, on which nothing is chosen. */
    private static final Set<List<Chosen>> NO_CHOICE = Set.of(List.of());

    private final Frame frame;
    private final Wanted wanted;
    private int valuesLeft;
    private boolean isPartial;

    enum Wanted {
        /** Those that lead to the next state of the frame. */
        TAKEN,
        /** All, whatever the guards say. */
        POSSIBLE,
        /** Also those in the other arms of an IF or a CASE whose selected arm makes no choice. */
        IN_OTHER_ARMS
    }

    /** The value of a bound name, or the new value of a variable. */
    record Chosen(String name, Value value) {}

    /** @param mostValues how many values it looks at without their guards, which may protect a huge set */
    Ways(Frame frame, Wanted wanted, int mostValues) {
        this.frame = frame;
        this.wanted = wanted;
        valuesLeft = mostValues;
    }

    /** Whether it has left out some values. */
    boolean isPartial() {
        return isPartial;
    }

    Set<List<Chosen>> through(Choice choice, @Nullable Binding names) {
        return frame.attempt(
                () -> switch (choice) {
                    case Choice.None(int formula) -> !hasStep() || frame.holds(formula) ? NO_CHOICE : Set.of();
                    case Choice.All(List<Choice> conjuncts) -> all(conjuncts, names);
                    case Choice.Any(List<Choice> disjuncts) -> any(disjuncts, names);
                    case Choice.Arms arms -> arms(arms, names);
                    case Choice.Exists exists -> each(exists.set(), value -> bound(exists, value, names));
                    case Choice.Element element -> element(element);
                    // Without its guards, a recursion need not end.
                    case Choice.Recursion recursion -> hasStep() ? recursion(recursion, names) : NO_CHOICE;
                },
                unknown());
    }

    /**
     * The ways through a formula that has no value. All that leads to a step has one, so the formula is not on the way:
     * for example, {@code x' = "none"} where {@code x'} is a number. Without a step, the formula is behind a false
     * guard, or it needs the next state.
     */
    private Set<List<Chosen>> unknown() {
        return hasStep() ? Set.of() : NO_CHOICE;
    }

    private boolean hasStep() {
        return wanted == Wanted.TAKEN;
    }

    private Set<List<Chosen>> all(List<Choice> conjuncts, @Nullable Binding names) {
        Set<List<Chosen>> ways = NO_CHOICE;
        for (int i = 0; i < conjuncts.size() && !ways.isEmpty(); i++) {
            Set<List<Chosen>> next = through(conjuncts.get(i), names);
            if (wanted == Wanted.IN_OTHER_ARMS && (long) ways.size() * next.size() > SpecGraph.MOST_DISABLED) {
                isPartial = true;
                return unknown();
            }
            ways = joined(ways, next);
        }
        return ways;
    }

    private Set<List<Chosen>> any(List<Choice> disjuncts, @Nullable Binding names) {
        Set<List<Chosen>> ways = new LinkedHashSet<>();
        disjuncts.forEach(disjunct -> ways.addAll(through(disjunct, names)));
        return ways;
    }

    private Set<List<Chosen>> arms(Choice.Arms choice, @Nullable Binding names) {
        // Behind a false guard, a condition may have no value.
        int selected = frame.attempt(() -> selected(choice.conditions()), -1);
        Set<List<Chosen>> ways = new LinkedHashSet<>(
                selected < 0 ? unknown() : through(choice.arms().get(selected), names));
        if (wanted == Wanted.IN_OTHER_ARMS && ways.equals(NO_CHOICE)) {
            for (int i = 0; i < choice.arms().size(); i++) {
                ways.addAll(i == selected ? Set.of() : through(choice.arms().get(i), names));
            }
        }
        return ways;
    }

    private int selected(List<Integer> conditions) {
        int arm = 0;
        while (arm < conditions.size() && !frame.holds(conditions.get(arm))) {
            arm++;
        }
        return arm;
    }

    private Set<List<Chosen>> bound(Choice.Exists exists, int value, @Nullable Binding names) {
        Set<List<Chosen>> further = through(exists.body(), frame.bind(names, exists.slot(), value));
        List<Chosen> chosen = new ArrayList<>();
        for (int i = 0; i < exists.names().size() && !further.isEmpty(); i++) {
            chosen.add(new Chosen(
                    exists.names().get(i), frame.tree(frame.run(exists.values().get(i)))));
        }
        return joined(Set.of(chosen), further);
    }

    private Set<List<Chosen>> element(Choice.Element element) {
        IntFunction<Set<List<Chosen>>> way =
                value -> Set.of(List.of(new Chosen(element.variable(), frame.tree(value))));
        if (!hasStep()) {
            return each(element.set(), way);
        }
        return frame.holds(element.formula()) ? way.apply(frame.run(element.next())) : Set.of();
    }

    /** The ways for all elements of the set that a term gives. */
    private Set<List<Chosen>> each(int term, IntFunction<Set<List<Chosen>>> waysFor) {
        int whole = frame.run(term);
        // It may be infinite, and then cannot be listed at all.
        isPartial |= !hasStep() && Descriptions.isHuge(frame.values, whole);
        int set = Listing.enumerable(frame.values, whole);
        Set<List<Chosen>> ways = new LinkedHashSet<>();
        for (int i = 0, size = Listing.length(frame.values, set); i < size; i++) {
            if (!hasStep() && --valuesLeft < 0 && !ways.isEmpty()) {
                isPartial = true;
                break;
            }
            ways.addAll(waysFor.apply(Listing.element(frame.values, set, i)));
        }
        return ways.isEmpty() ? unknown() : ways;
    }

    private Set<List<Chosen>> recursion(Choice.Recursion recursion, @Nullable Binding names) {
        Branch.Body body = recursion.body();
        Set<List<Chosen>> ways = through(body.choice, frame.bind(names, body.parameters, recursion.arguments()));
        frame.restore(names);
        return ways;
    }

    /** Each of the first ways, followed by each of the second. */
    private static Set<List<Chosen>> joined(Set<List<Chosen>> first, Set<List<Chosen>> second) {
        Set<List<Chosen>> ways = new LinkedHashSet<>();
        for (List<Chosen> start : first) {
            second.forEach(
                    end -> ways.add(Stream.concat(start.stream(), end.stream()).toList()));
        }
        return ways;
    }
}
