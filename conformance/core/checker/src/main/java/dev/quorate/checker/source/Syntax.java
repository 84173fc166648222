package dev.quorate.checker.source;

import dev.quorate.checker.tlc.TlcLoader;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The parser and the PlusCal translator of the bundled TLC, for texts. It is public only for copies of TLC. */
public interface Syntax {
    /**
     * A declaration, definition, assumption, theorem or proof. Lines and columns count from 1, with a tab stop
     * after every eighth column.
     *
     * @param name its first word, such as {@code Init} or {@code VARIABLE}; for a theorem its name, if it has one
     * @param tokens its tokens without layout and comments. The items of a bulleted list are in brackets.
     */
    record Unit(String name, Kind kind, List<String> tokens, int line, int column, int lastLine, int lastColumn) {}

    /** What TLC needs of a unit. */
    enum Kind {
        /** TLC reads it. */
        SPEC,
        /** TLC reads it only if a definition refers to it, as in {@code Safety!:}. */
        THEOREM,
        /** TLC ignores it. */
        PROOF
    }

    /** The units of a module and of the modules inside it; empty if it has a syntax error. */
    Optional<List<Unit>> units(String module);

    /**
     * What the translator makes of a module.
     *
     * @param text the module with a new translation; empty if the algorithm has an error
     * @param error why there is no text, or why it may only serve for a comparison
     */
    record Translated(Optional<String> text, Optional<String> error) {
        public static Translated failed(String error) {
            return new Translated(Optional.empty(), Optional.of(error));
        }
    }

    /** Translates the algorithm in a module, with options such as {@code -wf}. */
    Translated translate(String module, List<String> options);

    /** Does some work with a copy of TLC, because both keep their data in static fields. */
    static <T> T with(Function<Syntax, T> work) {
        TlcLoader copy = TlcLoader.borrow();
        try {
            return work.apply((Syntax) copy.create("dev.quorate.checker.isolated.SpecSyntax"));
        } finally {
            copy.release();
        }
    }
}
