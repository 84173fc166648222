package dev.quorate.checker.tlc;

import dev.quorate.checker.model.Model;
import dev.quorate.checker.model.ModelFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Shows a counterexample as the ALIAS of its configuration asks. The counterexample itself keeps the spec's variables, so
 * that it can be saved and replayed.
 *
 * @param name the definition that maps each state to a record
 */
public record Alias(String name, Model model, List<Path> library, TlcResult result) {
    /**
     * One line for each state, or one that says why the alias cannot be evaluated.
     *
     * @return empty if there is no ALIAS, or if an official TLC has already applied it
     */
    public static Optional<String> show(Model model, List<Path> library, TlcResult result, TlcOptions options) {
        if (!options.jars().isEmpty()) {
            return Optional.empty();
        }
        return ModelFile.alias(model.file())
                .map(name -> new Alias(name, model, library, result))
                .map(alias -> TlcLoader.run(
                        "dev.quorate.checker.isolated.SpecAlias", alias, TlcOptions.DEFAULT, alias::notShown));
    }

    /** The line for an alias that cannot be evaluated. That does not change the verdict. */
    public String notShown(String why) {
        return "alias     %s is not shown: %s".formatted(name, why);
    }
}
