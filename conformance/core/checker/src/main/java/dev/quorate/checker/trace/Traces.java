package dev.quorate.checker.trace;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.Folders;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.model.TextFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The committed traces. Each spec has its own folder.
 *
 * @param root the folder that contains these folders
 */
public record Traces(Path root) {
    /** The suffix of all trace files. */
    public static final String SUFFIX = ".itf.json";

    /** The file with the expected counterexample of a model. */
    public Path fileOf(Model model) {
        return root.resolve(model.spec()).resolve(model.trace().orElse(model.name()) + SUFFIX);
    }

    /** The file of the trace with a name such as raft/split-vote. */
    public Path named(String name) {
        return root.resolve(name + SUFFIX);
    }

    /** The name of a trace in one of these folders. */
    public String nameOf(Path file) {
        return root.relativize(file).toString().replace(SUFFIX, "");
    }

    /** The spec of a trace in one of these folders. */
    public String specOf(Path file) {
        return root.relativize(file).getName(0).toString();
    }

    /** The folder with the coverage traces of a spec, which together execute every branch of the code. */
    public Path coverageOf(Model model) {
        return root.resolve(model.spec()).resolve("coverage");
    }

    /**
     * All trace files, sorted by name.
     *
     * @throws BadInputException if the folder does not exist or has no traces
     */
    public List<Path> files() {
        return files(root);
    }

    /**
     * The trace files at a path: a single file, or all traces in a folder and its subfolders.
     *
     * @throws BadInputException if there are none
     */
    public static List<Path> files(Path path) {
        if (Files.isRegularFile(path)) {
            return List.of(path);
        } else if (!Files.isDirectory(path)) {
            throw new BadInputException(path + ": there is no such trace");
        }
        List<Path> files = Folders.files(path).filter(Traces::isTrace).toList();
        if (files.isEmpty()) {
            throw new BadInputException(path + ": there are no traces here (*" + SUFFIX + ")");
        }
        return files;
    }

    /** A trace with another name is known by its beginning. Logs, scenarios and reports may lie beside it. */
    private static boolean isTrace(Path file) {
        if (file.toString().endsWith(SUFFIX) || !Files.isRegularFile(file)) {
            return file.toString().endsWith(SUFFIX);
        }
        try (InputStream start = Files.newInputStream(file)) {
            return new String(start.readNBytes(64), StandardCharsets.ISO_8859_1)
                    .matches("(?s)\\W*\\{\\s*\"(#meta|vars|states)\".*");
        } catch (IOException e) {
            throw TextFile.unreadable(file, e);
        }
    }
}
