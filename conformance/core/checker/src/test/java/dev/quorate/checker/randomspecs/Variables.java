package dev.quorate.checker.randomspecs;

import dev.quorate.checker.randomspecs.Terms.Name;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The variables of a spec. Some may be padding, which never changes. It moves the cells of the others beyond the 64th,
 * or 64 apart, where a set of cells in a {@code long} would confuse them.
 */
final class Variables {
    private static final int MOST_ARGUMENTS = 12;

    private final List<String> declared = new ArrayList<>();
    private final List<Name> changing = new ArrayList<>();

    /** The value of each variable of the padding. */
    private final Map<String, String> padding = new LinkedHashMap<>();

    private Variables() {}

    static Variables plain(List<Type> types) {
        Variables variables = new Variables();
        types.forEach(type -> variables.add(type.name + (variables.declared.size() + 1), type));
        return variables;
    }

    static Variables padded(Choices choices, List<Type> types, int nodes) {
        Variables variables = new Variables();
        int arguments = choices.chance(10) ? 1 : MOST_ARGUMENTS;
        // After 63 or 60 cells, a function has cells on both sides of the border.
        variables.pad(choices.any(List.of(0, 0, 64, 63, 60)), arguments);
        for (int i = 0; i < types.size(); i++) {
            variables.add(variables.nextName(), types.get(i));
            int cells = switch (types.get(i)) {
                case FUNCTION, CHANNELS -> nodes;
                case ROW -> MOST_ARGUMENTS;
                default -> 1;
            };
            if (i == 0 || (i + 1 < types.size() && choices.chance(40))) {
                variables.pad(Long.SIZE - cells, arguments);
            }
        }
        return variables;
    }

    /** TLC orders variables by the hash codes of their names, not by their declaration. These codes ascend. */
    private String nextName() {
        return "x%c%c".formatted('a' + declared.size() / 26, 'a' + declared.size() % 26);
    }

    private void add(String name, Type type) {
        declared.add(name);
        changing.add(new Name(name, type));
    }

    private void pad(int cells, int arguments) {
        for (int left = cells; left > 0; left -= arguments) {
            String name = nextName();
            declared.add(name);
            padding.put(name, arguments == 1 ? "0" : "[i \\in 1..%d |-> 0]".formatted(Math.min(left, arguments)));
        }
    }

    List<Name> changing() {
        return changing;
    }

    String declared() {
        return String.join(", ", declared);
    }

    void define(Definitions module) {
        List<String> values = padding.keySet().stream()
                .map(name -> name + " = " + padding.get(name))
                .toList();
        module.define("vars", "<<%s>>".formatted(declared()));
        module.define("padding", "<<%s>>".formatted(String.join(", ", padding.keySet())));
        module.define("Padded", Definitions.bullets("/\\", values));
    }

    /** A further item for a list of conjuncts, if there is any padding. */
    String ifPadded(String conjunct) {
        return padding.isEmpty() ? "" : Definitions.bullets("/\\", List.of(conjunct));
    }
}
