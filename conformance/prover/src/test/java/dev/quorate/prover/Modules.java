package dev.quorate.prover;

import dev.quorate.checker.model.Catalog;
import dev.quorate.checker.model.Expectation;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.model.ModelFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A folder of specs that a test writes. It has one proof, in the module {@code TinyProof}. */
public record Modules(Path root) {
    /** Writes a module. Its text begins in line 1. */
    public Path write(String name, String text) {
        return file(name + ".tla", "---- MODULE %s ---- %s\n====\n".formatted(name, text));
    }

    /** A model of the proof, with these assignments to constants. */
    public Model model(String name, Path module, String constants) {
        Path file = file(name + ".cfg", "CONSTANTS %s\nINIT Init\nNEXT Next\n".formatted(constants));
        return ModelFile.readPlain(file, "tiny", module, Expectation.VERIFIED);
    }

    public Catalog catalog(Model... models) {
        return new Catalog(root, List.of(models));
    }

    private Path file(String name, String text) {
        try {
            return Files.writeString(
                    Files.createDirectories(root.resolve("tiny")).resolve(name), text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
