package dev.quorate.checker.compiler;

import dev.quorate.checker.compiler.search.ModelChecker;
import dev.quorate.checker.compiler.search.Options;
import dev.quorate.checker.model.Expectation;
import dev.quorate.checker.model.ModelFile;
import dev.quorate.checker.tlc.TlcResult;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/** Checks specs that a test has written. */
final class Answers {
    private Answers() {}

    /** Checks a module M with this text, in a folder that it may overwrite. */
    static TlcResult check(Path folder, String text, String configuration, Options options) {
        return checker(folder, text, configuration).with(options).check();
    }

    static ModelChecker checker(Path folder, String text, String configuration) {
        try {
            Path module = Files.writeString(folder.resolve("M.tla"), """
                    ---- MODULE M ----
                    EXTENDS Integers, Sequences, FiniteSets, Bags, TLC, TLCExt
                    %s
                    ====
                    """.formatted(text.strip()));
            Path file = Files.writeString(
                    folder.resolve("M.cfg"),
                    configuration + (configuration.contains("CHECK_DEADLOCK") ? "" : " CHECK_DEADLOCK FALSE"));
            return new ModelChecker(ModelFile.readPlain(file, "m", module, Expectation.VERIFIED), List.of());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** What all checkers must agree on, such as "verified 12", "Inv 3", "Live loops" or "error". */
    static String of(TlcResult result) {
        return switch (result.verdict()) {
            case VERIFIED -> "verified " + result.distinct();
            case VIOLATED ->
                result.property().orElseThrow() + " "
                        + (result.loop().isPresent() ? "loops" : result.trace().size());
            default -> result.verdict().name().toLowerCase(Locale.ROOT);
        };
    }
}
