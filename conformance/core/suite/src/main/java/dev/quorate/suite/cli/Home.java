package dev.quorate.suite.cli;

import dev.quorate.checker.folder.SpecFolder;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.Catalog;
import dev.quorate.checker.model.Library;
import dev.quorate.checker.trace.Traces;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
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

    /** The user's files and folders that some arguments name; none if they name specs of the catalog. */
    public List<Path> files(List<String> names) {
        if (isGiven()) {
            return List.of();
        } else if (names.isEmpty()) {
            Path here = Path.of(".");
            return !isOwn(here) && SpecFolder.hasSpecs(here) ? List.of(here) : List.of();
        }
        List<Path> files =
                names.stream().flatMap(name -> filesOf(name).stream()).toList();
        names.stream()
                .filter(name -> !files.isEmpty() && filesOf(name).isEmpty())
                .findFirst()
                .ifPresent(name -> {
                    throw new BadInputException(
                            "%s is a file or a folder, but %s is not. With --home, both name specs of the catalog. The values of an option are separated by commas."
                                    .formatted(files.getFirst(), name));
                });
        return files;
    }

    private static boolean isOwn(Path file) {
        return Library.absolute(file).startsWith(Library.absolute(Inputs.home()).resolve("specs"));
    }

    /** The user's files with this name, with or without a suffix. A module and a folder of specs may share it. */
    static List<Path> filesOf(String name) {
        Path given = Path.of(name);
        Optional<Path> completed = Stream.of(".tla", ".cfg")
                .map(suffix -> Path.of(name + suffix))
                .filter(Files::exists)
                .findFirst();
        if (completed.isPresent()) {
            return SpecFolder.hasSpecs(given) ? List.of(completed.get(), given) : List.of(completed.get());
        }
        return name.matches(Inputs.SPECS) || (!name.isEmpty() && Files.exists(given)) ? List.of(given) : List.of();
    }

    /**
     * The catalog in which these names are looked up. If it is Quorate's own, the output says so.
     *
     * @throws BadInputException if a name means a module of the user, or a folder with modules
     */
    public Catalog catalogFor(List<String> names) {
        if (!isGiven()) {
            names.forEach(Home::refuseUsersSpec);
            new Console().line("Quorate's own specs: %s", names.isEmpty() ? "all" : String.join(", ", names));
        }
        return catalog(names);
    }

    /** The catalog, with at least the models that these names select. */
    Catalog catalog(List<String> names) {
        return Catalog.read(specs(), library(), names);
    }

    /** For a command that cannot check a user's spec, and must not check one of ours in its place. */
    static void refuseUsersSpec(String name) {
        filesOf(name).stream()
                .filter(file -> !isOwn(file))
                .filter(file -> file.toString().matches(Inputs.SPECS) || SpecFolder.hasSpecs(file))
                .findFirst()
                .ifPresent(file -> {
                    throw new BadInputException(
                            "%s means your %s, which this command cannot take; try `quorate check`. For Quorate's own spec, run this in another folder"
                                    .formatted(name, file));
                });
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
