package dev.quorate.checker.tlc;

import dev.quorate.checker.model.Model;
import dev.quorate.checker.model.ModelFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Shows a counterexample as the ALIAS of its configuration asks. The counterexample itself keeps the spec's variables, so
 * that it can be saved and replayed.
 *
 * @param name the definition that maps each state to a record
 */
public record Alias(String name, Model model, List<Path> library, TlcResult result, Consumer<String> lines) {
    /**
     * Gives one line for each state, or says why the alias cannot be evaluated. It gives none if there is no ALIAS, or if an
     * official TLC has already applied it.
     */
    public static void show(
            Model model, List<Path> library, TlcResult result, TlcOptions options, Consumer<String> lines) {
        if (!options.jars().isEmpty()) {
            return;
        }
        ModelFile.alias(model.file())
                .map(name -> new Alias(name, model, library, result, lines))
                .ifPresent(alias -> TlcLoader.run(
                                "dev.quorate.checker.isolated.SpecAlias", alias, TlcOptions.DEFAULT, Optional::of)
                        .map(alias::notShown)
                        .ifPresent(lines));
    }

    /** The line for an alias that cannot be evaluated. That does not change the verdict. */
    private String notShown(String why) {
        return "alias     %s is not shown: %s".formatted(name, why);
    }
}
