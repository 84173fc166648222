package dev.quorate.checker.tlc;

import dev.quorate.checker.model.Library;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the file of a module, in the order in which TLC looks for it. */
public final class ModuleFiles {
    private static final String STANDARD_FOLDER = "/tla2sany/StandardModules/";

    private ModuleFiles() {}

    /** The user's folder or jar that a file is taken from. */
    public static Optional<Path> entryWith(String file, Path home, List<Path> library) {
        return Stream.concat(Stream.of(home), isBuiltIn(file) ? Stream.empty() : library.stream())
                .filter(entry -> Files.exists(Library.folderOf(entry).resolve(file)))
                .findFirst();
    }

    /** A file among TLC's standard modules, on the class path, or among our own modules. */
    public static Optional<URL> inJars(String file) {
        return Stream.of(STANDARD_FOLDER, "/", "")
                .map(folder -> ModuleFiles.class.getResource(folder + file))
                .filter(Objects::nonNull)
                .findFirst();
    }

    private static boolean isBuiltIn(String file) {
        return ModuleFiles.class.getResource(STANDARD_FOLDER + file) != null
                && ModuleFiles.class.getResource("/tlc2/module/" + file.replace(".tla", ".class")) != null;
    }
}
