package dev.quorate.toolkit.driver;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/**
 * The result of a check. {@code toString} returns it in a few lines.
 *
 * @param title the code and the spec
 * @param states the number of distinct states in which the code was
 * @param steps the number of steps that the spec allows and the code carried out
 * @param notTried the number of steps that were not carried out, because the code did not return to a state that it
 *     once chose
 * @param refused the number of times that an action was tried where the spec does not enable it
 * @param time how long the check took
 * @param notCompared the variables that the code does not show, and the results that are ignored
 * @param notTaken what the spec allows but the code never did, because the spec leaves it a choice
 * @param begunIn the number of initial states in which the code began
 * @param initialStates the number of initial states of the spec
 * @param actions what the code did where the spec enables an action, for the name of each action
 * @param notPassed the actions whose method does not take a choice, each with the method that would
 * @param notTriedEverywhere the actions for which some state does not offer every combination of arguments, as in
 *     {@code \E m \in msgs}. They were not tried with the missing ones
 * @param sampled the actions that take a value from a very large set. Where they are disabled, they were tried with only
 *     its first values
 * @param byParts the actions that have no method, and that the methods of their parts carried out
 */
public record Report(
        String title,
        long states,
        long steps,
        long notTried,
        long refused,
        Duration time,
        Set<String> notCompared,
        List<String> notTaken,
        long begunIn,
        long initialStates,
        Map<String, Calls> actions,
        List<String> notPassed,
        Set<String> notTriedEverywhere,
        Set<String> sampled,
        Set<String> byParts) {
    private static final int MOST = 3;

    /**
     * The calls of a method where the spec enables its action. Only a refinement may refuse.
     *
     * @param done the number of calls that carried out the action
     * @param refused the number of calls that did not
     * @param unknown the number of calls for which neither the state nor the result shows what happened
     */
    public record Calls(long done, long refused, long unknown) {}

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder("%s: %,d states, %,d steps, %,d disabled actions tried, %.1f s"
                .formatted(title, states, steps, refused, time.toMillis() / 1000.0));
        if (initialStates > 1) {
            text.append("\n  began in %,d of %,d initial states".formatted(begunIn, initialStates));
        }
        line(text, "carried out", counts(Calls::done));
        line(text, "refused, although the spec allows it", counts(Calls::refused));
        line(text, "carried out or refused, which state() does not show", counts(Calls::unknown));
        line(
                text,
                "never carried out",
                actions.entrySet().stream()
                        .filter(action -> action.getValue().done + action.getValue().unknown == 0)
                        .map(Map.Entry::getKey)
                        .collect(Collectors.joining(", ")));
        if (notTried > 0) {
            text.append("\n  not carried out: %,d steps, from states that the code did not reach again"
                    .formatted(notTried));
        }
        line(text, "no method, but its parts have", String.join(", ", byParts));
        line(text, "tried only with the arguments that each state offers", String.join(", ", notTriedEverywhere));
        line(text, "where disabled, tried with only the first values of a large set", String.join(", ", sampled));
        line(text, "not compared", String.join(", ", notCompared));
        notPassed.forEach(choice -> line(text, "not tested", choice));
        notTaken.stream()
                .limit(MOST)
                .forEach(choice -> text.append("\n  the spec also allows ").append(choice));
        if (notTaken.size() > MOST) {
            text.append("\n  and %,d more choices that the code never makes".formatted(notTaken.size() - MOST));
        }
        return text.toString();
    }

    private String counts(ToLongFunction<Calls> count) {
        return actions.entrySet().stream()
                .filter(action -> count.applyAsLong(action.getValue()) > 0)
                .map(action -> "%s %,d".formatted(action.getKey(), count.applyAsLong(action.getValue())))
                .collect(Collectors.joining(", "));
    }

    private static void line(StringBuilder text, String label, String content) {
        if (!content.isEmpty()) {
            text.append("\n  ").append(label).append(": ").append(content);
        }
    }
}
