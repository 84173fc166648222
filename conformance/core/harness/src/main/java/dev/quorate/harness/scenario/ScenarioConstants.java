package dev.quorate.harness.scenario;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.value.Value;
import dev.quorate.harness.binding.Binding;
import dev.quorate.harness.binding.Constants;
import dev.quorate.harness.binding.WalkRules;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Collectors;

/** The lines of a scenario that set constants, such as {@code constant InitialVoters {n1 n2}}. */
final class ScenarioConstants {
    static final String KEYWORD = "constant";

    private ScenarioConstants() {}

    static String line(String name, Value value) {
        String text = value instanceof Value.SetValue set
                ? Notation.text(set.elements().stream().map(Value::toString).collect(Collectors.toSet()))
                : value.toString().toLowerCase(Locale.ROOT);
        return KEYWORD + " " + name + " " + text;
    }

    /**
     * Adds the constant of a line. A scenario may set those that a free walk draws.
     *
     * @param constants the constants so far, including {@code Node}
     * @throws BadInputException if the protocol has no such constant, or the value is of another type
     */
    static void read(List<String> words, Binding<?, ?, ?> binding, Map<String, Value> constants) {
        Map<String, WalkRules.Constant> known =
                binding.walkRules().map(WalkRules::constants).orElse(Map.of());
        if (words.size() != 3 || !known.containsKey(words.get(1))) {
            throw new BadInputException(
                    known.isEmpty()
                            ? binding.spec() + " has no constants that a scenario can set"
                            : "expected constant NAME VALUE; the names are " + String.join(", ", known.keySet()));
        }
        String name = words.get(1);
        Value example = known.get(name).draw(new Constants(constants).nodes(), new SplittableRandom(0));
        if (constants.put(name, read(words.get(2), example)) != null) {
            throw new BadInputException(name + " has a value already");
        }
    }

    private static Value read(String text, Value example) {
        return switch (example) {
            case Value.Int _ -> {
                long number = (long) Notation.read(text, long.class);
                if (number < 1) {
                    throw new BadInputException("expected a number above 0, found " + number);
                }
                yield Value.of(number);
            }
            case Value.Bool _ when text.matches("true|false") -> Value.of(text.equals("true"));
            case Value.SetValue _
            when text.matches("\\{[\\w ]*}") ->
                Value.set(Notation.elements(text).stream().map(Value::model).toList());
            default ->
                throw new BadInputException("expected %s, found \"%s\""
                        .formatted(example instanceof Value.Bool ? "true or false" : "a set such as {n1 n2}", text));
        };
    }
}
