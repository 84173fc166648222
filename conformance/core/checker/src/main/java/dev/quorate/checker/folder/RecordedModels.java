package dev.quorate.checker.folder;

import dev.quorate.checker.model.AtomicFile;
import dev.quorate.checker.model.Folders;
import dev.quorate.checker.model.TextFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The configurations that {@code --record} has seen in a folder and below it. A deleted configuration takes its recorded
 * result with it, so they are listed in a file of their own.
 *
 * @param file the list, with one relative path in each line
 */
record RecordedModels(Path file) {
    private static final String NAME = "quorate.models";
    private static final String HEADER =
            "# Written by `quorate check --record`. A check fails if one of these models is gone.";

    /** The list into which a folder, module or configuration is recorded: the highest above it, or else a new one. */
    static RecordedModels of(Path named) {
        return new RecordedModels(above(named)
                .reduce((_, higher) -> higher)
                .orElse(folderOf(named).resolve(NAME)));
    }

    /** All lists that may have models of a folder, module or configuration. Its path is absolute. */
    static Stream<RecordedModels> around(Path named) {
        Stream<Path> below = Files.isDirectory(named) ? Folders.files(named) : Stream.empty();
        return Stream.concat(above(named), below.filter(file -> file.endsWith(NAME)))
                .distinct()
                .map(RecordedModels::new);
    }

    /** The search ends at the root of a Git repository, because a list further up would not be committed. */
    private static Stream<Path> above(Path named) {
        return Stream.iterate(
                        folderOf(named),
                        Objects::nonNull,
                        at -> Files.exists(at.resolve(".git")) ? null : at.getParent())
                .map(folder -> folder.resolve(NAME))
                .filter(Files::exists);
    }

    private static Path folderOf(Path named) {
        return Files.isDirectory(named) ? named : named.getParent();
    }

    /** The listed configurations of a folder or a module that are gone. */
    List<Path> vanished(Path named) {
        return listed().filter(model -> !Files.exists(model))
                .filter(model -> model.startsWith(named)
                        || SpecFolder.moduleOf(model).filter(named::equals).isPresent())
                .toList();
    }

    /** Adds some configurations, and removes others. */
    void update(Collection<Path> added, Collection<Path> removed) {
        AtomicFile.write(
                file,
                Stream.concat(listed(), added.stream())
                        .filter(model -> model.startsWith(file.getParent()) && !removed.contains(model))
                        .map(model ->
                                file.getParent().relativize(model).toString().replaceFirst("^#", "./#"))
                        .distinct()
                        .sorted()
                        .collect(Collectors.joining("\n", HEADER + "\n", "\n")));
    }

    private Stream<Path> listed() {
        return (Files.exists(file) ? TextFile.read(file) : "")
                .lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(line -> file.resolveSibling(line).normalize());
    }
}
