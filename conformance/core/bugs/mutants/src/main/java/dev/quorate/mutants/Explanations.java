package dev.quorate.mutants;

import com.fasterxml.jackson.core.type.TypeReference;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.Mappers;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;

/**
 * Explains why certain mutants survive. It is read from a YAML file.
 *
 * @param reasons the reason for each mutant's name, by spec and by what was changed
 */
public record Explanations(Map<String, Map<String, Map<String, String>>> reasons) {
    /**
     * Reads a file.
     *
     * @throws BadInputException if it cannot be read, or has another structure
     */
    public static Explanations read(Path file) {
        try {
            return new Explanations(Mappers.JSON.convertValue(Mappers.yaml(file), new TypeReference<>() {}));
        } catch (IllegalArgumentException e) {
            throw new BadInputException(
                    file + ": expected a reason for each mutant, by spec and by what was changed", e);
        }
    }

    /** Whether somebody has measured these mutants, and explained the survivors. */
    public boolean has(String spec, Mutation.Target target) {
        return reasons.getOrDefault(spec, Map.of()).containsKey(target.name().toLowerCase(Locale.ROOT));
    }

    /** The mutants that are explained, with the reasons. */
    Map<String, String> of(String spec, Mutation.Target target) {
        return reasons.getOrDefault(spec, Map.of()).getOrDefault(target.name().toLowerCase(Locale.ROOT), Map.of());
    }
}
