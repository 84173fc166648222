package dev.quorate.conformance.mapping;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A step in a mapping file, such as {@code Lose(_) \/ Receive($m)} or {@code optional UpdateTerm($node)}.
 *
 * @param actions the alternatives
 * @param isOptional whether the step may also not have happened
 */
record StepPattern(List<ActionPattern> actions, boolean isOptional) {
    /** A word, because YAML does not allow a question mark within brackets. */
    private static final Pattern OPTIONAL = Pattern.compile("optional\\s+(.*)", Pattern.DOTALL);

    /**
     * Parses a step. The word {@code optional} applies to all alternatives, which may be in parentheses.
     *
     * @throws IllegalArgumentException if the text is something else
     */
    static StepPattern parse(String text) {
        Matcher optional = OPTIONAL.matcher(text.strip());
        if (!optional.matches()) {
            return new StepPattern(ActionPattern.parse(text), false);
        }
        return new StepPattern(ActionPattern.parse(optional.group(1).replaceFirst("(?s)^\\((.*)\\)$", "$1")), true);
    }

    /** The alternatives with the values of a line. */
    String filled(Fields fields) {
        return actions.stream().map(action -> action.filled(fields)).collect(Collectors.joining(" \\/ "));
    }
}
