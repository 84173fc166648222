package dev.quorate.suite.cli;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.Catalog;
import dev.quorate.checker.model.Library;
import dev.quorate.checker.trace.Traces;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import picocli.CommandLine.Option;

/** The options that say where the specs, their libraries, the traces and the claims are. */
public final class Home {
    @Option(
            names = "--home",
            paramLabel = "DIR",
            description = "Folder that contains specs/ and traces/. Default: Quorate's own.")
    private Path folder;

    @Option(
            names = "--library",
            paramLabel = "PATH",
            description = "A folder or jar with more modules, or several as in a class path. May be repeated.")
    private List<String> library = List.of();

    boolean isGiven() {
        return folder != null;
    }

    Path folder() {
        return isGiven() ? folder : Inputs.home();
    }

    Path specs() {
        return folder().resolve("specs");
    }

    /** The files and folders that some arguments name; none if they name specs of the catalog. */
    public List<Path> files(List<String> selectors) {
        Map<Boolean, List<String>> areFiles = selectors.stream()
                .collect(Collectors.partitioningBy(name -> !isGiven()
                        && (name.matches(".*\\.(cfg|tla)") || (!name.isEmpty() && Files.isDirectory(Path.of(name))))));
        if (!areFiles.get(true).isEmpty() && !areFiles.get(false).isEmpty()) {
            throw new BadInputException(
                    "%s is a file or a folder, but %s is not. With --home, both name specs of the catalog. The values of an option are separated by commas."
                            .formatted(
                                    areFiles.get(true).get(0),
                                    areFiles.get(false).get(0)));
        }
        return areFiles.get(true).stream().map(Path::of).toList();
    }

    public Catalog catalog() {
        return Catalog.read(specs(), library());
    }

    public List<Path> library() {
        return library.stream()
                .flatMap(list -> Library.split(list).stream())
                .map(entry -> Library.checked("--library", entry))
                .toList();
    }

    Traces traces() {
        return new Traces(folder().resolve("traces"));
    }

    Path claims() {
        return specs().resolve("claims.yaml");
    }
}
