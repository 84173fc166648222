package dev.quorate.mutants;

import java.util.HashMap;
import java.util.Map;

/** Names mutants of Java code without line numbers, so that a name stays the same when other code changes. */
final class MutantNames {
    private final Map<String, Integer> same = new HashMap<>();

    /**
     * The name of the next mutant. Equal changes in one method get a number, so ask in the order of the source.
     *
     * @param description how PIT describes the change
     */
    String next(String type, String method, String description) {
        // The compiler numbers the lambdas of a class. The method around a lambda is a better name.
        String change = "%s.%s: %s"
                .formatted(
                        type.substring(type.lastIndexOf('.') + 1),
                        method.replaceAll("^lambda\\$(.+)\\$\\d+$", "$1"),
                        description.replaceAll("\\S+/| for \\S+$", ""));
        int number = same.merge(change, 1, Integer::sum);
        return number == 1 ? change : change + " #" + number;
    }
}
