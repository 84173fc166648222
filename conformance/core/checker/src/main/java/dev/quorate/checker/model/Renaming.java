package dev.quorate.checker.model;

import dev.quorate.checker.value.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The renamings of nodes and other values that a model considers equivalent.
 *
 * <p>With SYMMETRY, TLC explores only one of several equivalent states. That the code treats the others in the same way
 * is only an assumption, until it has been executed under every renaming.
 *
 * @param others all renamings except the identity; empty if the model has no symmetry
 */
public record Renaming(List<Map<Value, Value>> others) {
    /** The renamings of a model. */
    public static Renaming of(Model model) {
        List<Map<Value, Value>> renamings = List.of(Map.of());
        for (String name : model.configuration().symmetric()) {
            // ModelFile has already checked that the constant is a set.
            Value.SetValue set =
                    (Value.SetValue) model.configuration().constants().get(name);
            renamings = product(renamings, List.copyOf(set.elements()));
        }
        return new Renaming(renamings.stream()
                .filter(renaming -> renaming.entrySet().stream()
                        .anyMatch(entry -> !entry.getKey().equals(entry.getValue())))
                .toList());
    }

    private static List<Map<Value, Value>> product(List<Map<Value, Value>> renamings, List<Value> names) {
        List<Map<Value, Value>> product = new ArrayList<>();
        for (List<Value> permuted : permutations(names)) {
            for (Map<Value, Value> renaming : renamings) {
                Map<Value, Value> both = new HashMap<>(renaming);
                for (int i = 0; i < names.size(); i++) {
                    both.put(names.get(i), permuted.get(i));
                }
                product.add(both);
            }
        }
        return product;
    }

    private static List<List<Value>> permutations(List<Value> values) {
        if (values.isEmpty()) {
            return List.of(List.of());
        }
        List<List<Value>> permutations = new ArrayList<>();
        for (Value first : values) {
            List<Value> rest = new ArrayList<>(values);
            rest.remove(first);
            for (List<Value> permuted : permutations(rest)) {
                List<Value> permutation = new ArrayList<>(List.of(first));
                permutation.addAll(permuted);
                permutations.add(permutation);
            }
        }
        return Collections.unmodifiableList(permutations);
    }
}
