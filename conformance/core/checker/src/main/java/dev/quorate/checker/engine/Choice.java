package dev.quorate.checker.engine;

import dev.quorate.checker.compiler.code.Slot;
import java.util.List;

/** The body of an action, as far as it makes choices. The numbers are terms of a {@link Frame}. */
sealed interface Choice {
    /** A formula that makes none. */
    record None(int formula) implements Choice {}

    record All(List<Choice> conjuncts) implements Choice {}

    record Any(List<Choice> disjuncts) implements Choice {}

    /** An IF or a CASE. The last arm has no condition. */
    record Arms(List<Integer> conditions, List<Choice> arms) implements Choice {}

    /** A quantifier. The value of each of its names is a term that reads the slot. */
    record Exists(Slot slot, int set, List<String> names, List<Integer> values, Choice body) implements Choice {}

    /** {@code x' \in set}. */
    record Element(String variable, int next, int set, int formula) implements Choice {}

    /** The use of a recursive helper. */
    record Recursion(List<Integer> arguments, Branch.Body body) implements Choice {}

    /** Whether some IF or CASE in it makes a choice. A recursive helper does not count. */
    default boolean hasArms() {
        return switch (this) {
            case All all -> all.conjuncts.stream().anyMatch(Choice::hasArms);
            case Any any -> any.disjuncts.stream().anyMatch(Choice::hasArms);
            case Exists exists -> exists.body.hasArms();
            case Arms _ -> true;
            case None _, Element _, Recursion _ -> false;
        };
    }
}
