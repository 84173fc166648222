package dev.quorate.checker;

import dev.quorate.checker.check.Checks;
import dev.quorate.checker.model.Catalog;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.tlc.TlcOptions;
import dev.quorate.checker.trace.Traces;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The specs, models and traces of this repository, for tests. */
public final class Repository {
    /** The root folder, relative to the folder of a module. */
    public static final Path ROOT = Stream.iterate(Path.of(".."), folder -> folder.resolve(".."))
            .limit(5)
            .filter(folder -> Files.isRegularFile(folder.resolve("quorate")))
            .findFirst()
            .orElseThrow();

    /** All specs and models. */
    public static final Catalog CATALOG = Catalog.read(ROOT.resolve("specs"));

    /** The committed traces. */
    public static final Traces TRACES = new Traces(ROOT.resolve("traces"));

    private Repository() {}

    /** Creates checks that save the traces of failures in this module's target folder. */
    public static Checks checks(TlcOptions tlc) {
        return new Checks(CATALOG.library(), tlc, Path.of("target"));
    }

    /** The model with this id, such as {@code raft/small}. */
    public static Model model(String id) {
        return CATALOG.models().stream()
                .filter(model -> model.id().equals(id))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no model " + id));
    }

    /**
     * All files but those of the build, which come and go while other modules are tested. Whatever else a user keeps in
     * the root folder, such as a project of {@code quorate init}, is left out, too.
     */
    public static List<Path> files() {
        return Stream.of(
                        ".ci",
                        ".github",
                        ".mvn",
                        "README.md",
                        "conformance",
                        "docs",
                        "impl",
                        "pom.xml",
                        "quorate",
                        "specs",
                        "traces")
                .map(ROOT::resolve)
                .filter(Files::exists)
                .flatMap(Repository::below)
                .toList();
    }

    private static Stream<Path> below(Path path) {
        if (path.endsWith("target")) {
            return Stream.empty();
        }
        return Files.isDirectory(path) ? Catalog.list(path).stream().flatMap(Repository::below) : Stream.of(path);
    }
}
