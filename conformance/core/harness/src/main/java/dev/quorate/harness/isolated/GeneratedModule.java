package dev.quorate.harness.isolated;

import dev.quorate.checker.isolated.SpecEvaluator;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Lets TLC read a module that is in no file. */
public final class GeneratedModule {
    private GeneratedModule() {}

    /**
     * Opens a spec.
     *
     * @param body the text of the root module between its first and its last line
     * @param configuration the text of the configuration file
     * @param library the folders of the modules that it extends
     * @throws BadInputException with TLC's message
     */
    public static SpecEvaluator read(String name, String body, String configuration, List<Path> library) {
        try {
            Path folder = Files.createTempDirectory("quorate-log-");
            Path module = folder.resolve(name + ".tla");
            Path file = folder.resolve(name + ".cfg");
            try {
                Files.writeString(module, "---- MODULE " + name + " ----\n" + body + "\n====\n");
                return SpecEvaluator.read(module, Files.writeString(file, configuration), library);
            } finally {
                Files.deleteIfExists(module);
                Files.deleteIfExists(file);
                Files.delete(folder);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write a temporary module: " + e.getMessage(), e);
        }
    }
}
