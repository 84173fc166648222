package dev.quorate.harness.scenario;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.harness.scenario.Notation.Field;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A condition of a scenario on a field of a state or of a message.
 *
 * @param value the value that the field should have
 */
record Condition(Field field, String value) {
    boolean holds() {
        return field.is(value);
    }

    /** The name of the field with both values. */
    String difference() {
        return field.name() + ": expected " + value + ", actual " + Notation.text(field.value());
    }

    /**
     * Reads conditions, such as {@code leader term 2}. Each one is the name of a field and its value. The name may be
     * missing if the value is a constant such as {@code leader}.
     *
     * @throws BadInputException if a word is neither
     */
    static List<Condition> of(List<String> words, List<Field> fields) {
        List<Condition> conditions = new ArrayList<>();
        Deque<String> rest = new ArrayDeque<>(words);
        while (!rest.isEmpty()) {
            String word = rest.remove();
            Optional<Field> constant = fields.stream()
                    .filter(field -> field.value() instanceof Enum<?> value && isConstant(word, value))
                    .findFirst();
            // Some states have a field "leader", too. Then the next word is its value, and not the next name.
            boolean isName = fields.stream().anyMatch(field -> field.name().equalsIgnoreCase(word));
            if (constant.isPresent()
                    && (!isName
                            || rest.isEmpty()
                            || find(rest.element(), fields).isPresent())) {
                conditions.add(new Condition(constant.get(), word));
                continue;
            }
            Field field = find(word, fields)
                    .orElseThrow(() -> new BadInputException("unknown field \"" + word + "\"; there are "
                            + fields.stream().map(Field::name).collect(Collectors.joining(", "))));
            if (rest.isEmpty()) {
                throw new BadInputException("expected a value after \"" + word + '"');
            }
            conditions.add(new Condition(field, rest.remove()));
        }
        return conditions;
    }

    private static Optional<Field> find(String word, List<Field> fields) {
        return Names.find(word, fields.stream().map(Field::name).toList())
                .flatMap(name -> fields.stream()
                        .filter(field -> field.name().equals(name))
                        .findFirst());
    }

    private static boolean isConstant(String word, Enum<?> value) {
        return Arrays.stream(value.getDeclaringClass().getEnumConstants())
                .anyMatch(constant -> Notation.isNamed((Enum<?>) constant, word));
    }
}
