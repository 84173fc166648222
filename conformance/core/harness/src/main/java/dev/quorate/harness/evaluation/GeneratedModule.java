package dev.quorate.harness.evaluation;

import dev.quorate.checker.model.Folders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Function;

/** Lets the parser read a module that is in no file. */
public final class GeneratedModule {
    private GeneratedModule() {}

    /**
     * Reads a module.
     *
     * @param body its text between the first and the last line
     * @param reader gets its file, in a folder that exists until it returns
     */
    public static <T> T read(String name, String body, Function<Path, T> reader) {
        try {
            Path folder = Files.createTempDirectory("quorate-log-");
            Path module = folder.resolve(name + ".tla");
            try {
                return reader.apply(Files.writeString(module, "---- MODULE " + name + " ----\n" + body + "\n====\n"));
            } finally {
                Folders.delete(folder);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write a temporary module: " + e.getMessage(), e);
        }
    }
}
