package dev.quorate.toolkit.driver;

import dev.quorate.checker.folder.FolderChecks;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.Catalog;
import dev.quorate.checker.model.ModuleFiles;
import dev.quorate.checker.model.Project;
import dev.quorate.checker.model.Tags;
import dev.quorate.checker.model.TextFile;
import dev.quorate.checker.source.ModuleTexts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The files of a spec.
 *
 * @param module the root module. It is the one that {@code quorate check} takes for the configuration, such as
 *     {@code MCTwoPhase}, unless that has nothing to do with the spec
 * @param configuration TLC's configuration file
 */
record SpecFiles(Path module, Path configuration) {
    private static final Pattern COMMENT = Pattern.compile("\\(\\*.*?\\*\\)", Pattern.DOTALL);
    private static final Pattern LINE_COMMENT = Pattern.compile("\\\\\\*.*");
    private static final Pattern CONSTANTS =
            Pattern.compile("\\bCONSTANTS?\\s+(\\w+(?:\\([_, ]+\\))?(?:\\s*,\\s*\\w+(?:\\([_, ]+\\))?)*)");
    private static final Pattern DEFINITION = Pattern.compile("(?m)^\\s*(\\w*(Spec|Init|Next))\\s*==");

    /**
     * Finds the files.
     *
     * @param spec the file of the spec
     * @param model the configuration file, relative to the folder of the spec or to the working folder
     */
    static SpecFiles find(Path spec, Optional<String> model, List<Path> library) {
        if (!Files.isRegularFile(spec)) {
            throw new BadInputException(spec.toAbsolutePath().normalize() + ": no such file");
        }
        Path folder = spec.toAbsolutePath().getParent();
        String name = nameOf(spec);
        List<Path> candidates = model.map(
                        file -> List.of(folder.resolve(file), Path.of(file).toAbsolutePath()))
                .orElse(List.of(folder.resolve(name + ".cfg"), folder.resolve("MC" + name + ".cfg")));
        Path configuration = candidates.stream()
                .filter(Files::isRegularFile)
                .findFirst()
                .orElseThrow(() -> new BadInputException(
                        model.isPresent() ? candidates.get(0) + ": no such file" : missing(spec, candidates.get(0))));
        Path own = FolderChecks.moduleOf(configuration)
                .map(named -> Files.exists(named) ? named : spec.resolveSibling(named.getFileName()))
                .orElse(spec);
        if (!Files.isRegularFile(own)) {
            throw new BadInputException(own + ": no such file");
        }
        ModuleTexts modules = texts(own, library);
        // A copy of the spec counts, too: the TLA+ Toolbox puts one beside each model.
        if (modules.includes(texts(spec, library))) {
            return new SpecFiles(own, configuration);
        } else if (modules.missing().isPresent()) {
            throw new BadInputException(own + ": " + modules.missing().get());
        } else if (new ModuleFiles(own, library).mentions(name)) {
            // Without it, the results that it defines would not be compared.
            throw new BadInputException(
                    ("%s is a model of %s, which does not extend %s as it is now. Extend it, update its copy, or name"
                                    + " its folder as a library; or give the spec a configuration of its own")
                            .formatted(configuration.getFileName(), own, spec));
        }
        return new SpecFiles(spec, configuration);
    }

    private static ModuleTexts texts(Path module, List<Path> library) {
        return new ModuleTexts(module, Project.libraryInThisJvm(module, library));
    }

    /**
     * Refuses these files if they lack a definition that another model of the spec nearby has. Names of files only suggest
     * which module is meant, and a result must not go unchecked because of that.
     */
    void refuseIfOnlyNearby(String definition, Path spec, List<Path> library) {
        if (Tags.ofPlain(configuration).get("module").equals(Optional.of(nameOf(module)))) {
            return;
        }
        List<Path> all = Project.libraryInThisJvm(spec, library);
        Path folder = spec.toAbsolutePath().getParent();
        Optional<Path> other = Stream.of(folder, folder.resolve("models"), configuration.getParent())
                .filter(Files::isDirectory)
                .flatMap(each -> Catalog.list(each).stream())
                .filter(file -> file.toString().endsWith(".tla") && Files.isRegularFile(file))
                .filter(file -> !Catalog.isSame(file, module) && new ModuleFiles(file, all).mentions(definition))
                .filter(file -> nameOf(file).startsWith("MC" + nameOf(spec))
                        || new ModuleFiles(file, all).mentions(nameOf(spec)))
                .findFirst();
        if (other.isPresent()) {
            throw new BadInputException(
                    ("%s of %s would not be compared, because %s is checked with %s. Name there the spec, or a module that"
                                    + " extends it, with the line  \\* @module NAME")
                            .formatted(definition, other.get(), configuration.getFileName(), module.getFileName()));
        }
    }

    private static String nameOf(Path module) {
        return module.getFileName().toString().replaceFirst("\\.tla$", "");
    }

    /** Says what the configuration file needs. */
    private static String missing(Path spec, Path configuration) {
        String text = COMMENT.matcher(
                        LINE_COMMENT.matcher(TextFile.readLeniently(spec)).replaceAll(""))
                .replaceAll("");
        List<String> definitions =
                DEFINITION.matcher(text).results().map(found -> found.group(1)).toList();
        Stream<String> behaviour = last(definitions, "Spec")
                .map(found -> Stream.of("SPECIFICATION " + found))
                .orElse(Stream.of(
                        "INIT " + last(definitions, "Init").orElse("Init"),
                        "NEXT " + last(definitions, "Next").orElse("Next")));
        Stream<String> constants = CONSTANTS
                .matcher(text)
                .results()
                .map(MatchResult::group)
                .flatMap(found ->
                        Arrays.stream(found.replaceFirst("CONSTANTS?", "").split(",(?![^(]*\\))")))
                .map(constant -> "CONSTANT " + constant.strip() + " = {a, b}    \\* or another value");
        return "%s has no model. Write the file %s:\n\n    %s\n"
                .formatted(
                        spec,
                        configuration.getFileName(),
                        Stream.concat(behaviour, constants).collect(Collectors.joining("\n    ")));
    }

    private static Optional<String> last(List<String> definitions, String kind) {
        return definitions.stream().filter(name -> name.endsWith(kind)).reduce((first, second) -> second);
    }
}
