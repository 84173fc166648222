package dev.quorate.checker.tlc;

import dev.quorate.checker.model.BadInputException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;

/**
 * TLC takes a lexical error in a configuration for the end of the file. After {@code SPECIFICATION Spec;} it would check no
 * invariant, and report no error.
 */
public final class ConfigurationSyntax {
    private static final TlcLoader COPY = new TlcLoader();

    private ConfigurationSyntax() {}

    /**
     * Refuses the text of a configuration that TLC would read only in part.
     *
     * @throws BadInputException with the place in this file
     */
    public static synchronized void check(Path file, String text) {
        @SuppressWarnings("unchecked")
        var lexer = (Function<String, Optional<String>>) COPY.create("dev.quorate.checker.isolated.ConfigurationLexer");
        Optional<String> place = lexer.apply(text);
        if (place.isPresent()) {
            throw new BadInputException(file + ":" + place.get() + ": TLC would ignore everything from here on."
                    + " Look for a stray or invisible character, or a comment or string that does not end");
        }
    }
}
