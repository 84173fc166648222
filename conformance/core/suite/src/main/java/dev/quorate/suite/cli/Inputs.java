package dev.quorate.suite.cli;

import dev.quorate.checker.check.Checks;
import dev.quorate.checker.check.Engine;
import dev.quorate.checker.check.ResultCache;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.Catalog;
import dev.quorate.checker.model.Folders;
import dev.quorate.checker.model.Library;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.model.Project;
import dev.quorate.checker.model.Size;
import dev.quorate.checker.tlc.TlcOptions;
import dev.quorate.checker.trace.Traces;
import dev.quorate.harness.transition.StepChecker;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The options of every command that checks models: which models to check, and how to run TLC. */
public final class Inputs {
    /** The names by which a folder of specs is recognized. */
    public static final String SPECS = ".*\\.(tla|cfg)";

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    @Mixin
    private TlcInputs run;

    @Parameters(
            paramLabel = "SPEC[/MODEL]",
            description = "A spec, with those that extend it (raft-complete extends raft), or one model. Default: all.")
    private List<String> selectors = List.of();

    @Option(
            names = "--size",
            description = "Largest size of models to check: ${COMPLETION-CANDIDATES}."
                    + " Default: MODEST if specs are named, else SMALL.")
    private Size size;

    @Option(
            names = "--output",
            paramLabel = "DIR",
            description = "Folder for cached results and the traces of failed checks."
                    + " Default: target/ of a clone; ~/.cache/quorate of a release.")
    private Path output = ownOutput();

    @Option(
            names = "--workers",
            paramLabel = "N",
            description =
                    "Number of threads for each model. Default, or auto: the models that run at a time share the cores.")
    private String workers = "auto";

    @Option(
            names = "--engine",
            paramLabel = "NAME",
            defaultValue = "steps",
            description = "steps: Quorate's compiler. tlc: TLC, whose pass the compiler must confirm."
                    + " both: both, and their results must be equal."
                    + " Default: ${DEFAULT-VALUE}.")
    private Engine engine;

    @Option(
            names = "--shard",
            paramLabel = "K/N",
            description = "Check only one of N shares of the models, such as 3/8. For N jobs of a CI run.")
    private String shard;

    @Option(
            names = "--fresh",
            description = "Check everything from the start, even if it has not changed since the last time.")
    private boolean fresh;

    /** The folder of the launcher {@code ./quorate}, which contains the specs and traces. */
    public static Path home() {
        return Path.of(System.getProperty("quorate.home", "."));
    }

    /** Where commands write files if the user names no place: a folder that may be written, unlike that of a release. */
    public static Path ownOutput() {
        String folder = System.getProperty("quorate.output");
        return folder == null ? home().resolve("target") : Path.of(folder);
    }

    /** Whether the specs and traces are those of an installed release, which no command may change. */
    boolean areOfRelease() {
        return !run.home().isGiven() && Files.exists(home().resolve("lib/conformance-core-suite.txt"));
    }

    /** Reports an output file that is a folder, or whose folder does not exist. */
    static void checkFolder(String option, Path file) {
        if (file != null && Files.isDirectory(file)) {
            throw new BadInputException(option + " " + file + ": this is a folder; name a file in it");
        } else if (file != null && !Files.isDirectory(file.toAbsolutePath().getParent())) {
            throw new BadInputException(option + " " + file + ": there is no such folder");
        }
    }

    /**
     * Also reports an output file that would replace a file of another kind. That happens if somebody forgets its name,
     * as in {@code --html one.txt two.txt}.
     *
     * @param suffix the end of the name of such an output
     * @param first its first byte, by which an earlier output with any name is recognized
     */
    static void checkOutput(String option, Path file, String suffix, char first) {
        checkFolder(option, file);
        if (file == null || file.toString().endsWith(suffix) || !Files.isRegularFile(file)) {
            return;
        }
        try (InputStream old = Files.newInputStream(file)) {
            int found = old.read();
            if (found >= 0 && found != first) {
                throw new BadInputException(
                        option + " would replace " + file + "; name the file to write first, such as out" + suffix);
            }
        } catch (IOException e) {
            throw new BadInputException(option + " " + file + ": cannot read this file; name another one", e);
        }
    }

    /**
     * Reports an output folder that is a file, or has inputs. That happens if somebody forgets its name, and the first input
     * would not be checked.
     *
     * @param inputs matches their names
     * @param depth 1 to look only into the folder itself
     */
    public static void checkOutputFolder(String option, Path folder, String inputs, int depth) {
        if (folder == null || !Files.exists(folder)) {
            return;
        } else if (!Files.isDirectory(folder)) {
            throw new BadInputException(option + " " + folder + ": this is a file; name the folder to write to first");
        }
        try (Stream<Path> below = Files.find(
                folder.toRealPath(),
                depth,
                (file, kind) ->
                        !kind.isDirectory() && file.getFileName().toString().matches(inputs))) {
            below.findFirst().ifPresent(file -> {
                throw new BadInputException(
                        option + " would write beside " + file + "; name the folder to write to first, such as out");
            });
        } catch (IOException | UncheckedIOException e) {
            throw new BadInputException(option + " " + folder + ": cannot read this folder; name another one", e);
        }
    }

    Catalog catalog() {
        return run.home().catalog();
    }

    /** The catalog in which the command line's names are looked up. */
    Catalog namedCatalog() {
        return run.home().catalogFor(selectors());
    }

    /** The folders, configuration files and modules to check. If empty, Quorate's own specs are checked. */
    List<Path> files() {
        return run.home().files(selectors());
    }

    TlcInputs run() {
        return run;
    }

    Size size() {
        return size != null ? size : selectors.isEmpty() ? Size.SMALL : Size.MODEST;
    }

    /** An empty word, such as that of an unset variable, would mean the current folder. */
    List<String> selectors() {
        if (selectors.contains("")) {
            throw new BadInputException("an argument is empty; expected a spec, a model or a file");
        }
        return selectors;
    }

    List<Model> models(Catalog catalog) {
        return catalog.select(selectors, size());
    }

    /** The models for a check of code. Without a part's binding, only the spec would be checked, and all would seem well. */
    List<Model> modelsWithBindings(Catalog catalog) {
        List<Model> models = models(catalog);
        Set<String> bound = Help.boundSpecs(home());
        for (Model model : models) {
            if (bound.contains(model.spec())
                    && StepChecker.bindingOf(model.spec()).isEmpty()) {
                throw new BadInputException("the Java code of " + model.spec()
                        + " is not on the class path; use ./quorate, and name this spec");
            }
        }
        return models;
    }

    Shard shard() {
        return shard == null ? Shard.WHOLE : Shard.parse(shard);
    }

    Checks checks(Catalog catalog) {
        Project.fileAround(catalog.root()).ifPresent(file -> new Console().line("settings %s", Folders.relative(file)));
        return checks(catalog.library(), tlc()).in(Project.around(catalog.root()));
    }

    Checks checks(List<Path> library, TlcOptions tlc) {
        if (!tlc.jars().isEmpty() && engine != Engine.TLC) {
            UnusedOptions.note(command, "with --tla2tools, because that TLC searches alone", "--engine");
        }
        Checks checks = new Checks(library, tlc, output, engine);
        if (engine == Engine.BOTH) {
            UnusedOptions.note(command, "with --engine both, which compares the searches of one worker", "--workers");
            return checks.byBoth();
        }
        return checks;
    }

    boolean isFresh() {
        return fresh;
    }

    /** The results of earlier runs. A second opinion is never among them. */
    ResultCache cache(Checks checks, boolean isWanted) {
        return new ResultCache(
                output().resolve(ResultCache.FOLDER), isWanted && !fresh && engine == Engine.STEPS, checks);
    }

    /** The same for a catalog, whose CI checks everything. */
    ResultCache cache(Checks checks) {
        return cache(checks, System.getenv("CI") == null);
    }

    Path output() {
        checkOwnFolder(List.of());
        return output;
    }

    void checkOwnFolder(List<Path> named) {
        if (!output.equals(ownOutput())) {
            checkOutputFolder("--output", output, SPECS, depthOfSpecs(output, named));
        }
    }

    /** How deep an output folder must be free of specs. It is no forgotten input if the named specs are in it. */
    static int depthOfSpecs(Path folder, List<Path> named) {
        return folder == null
                        || named.stream()
                                .allMatch(file -> Library.absolute(file)
                                        .startsWith(folder.toAbsolutePath().normalize()))
                ? 1
                : Integer.MAX_VALUE;
    }

    Traces traces() {
        return run.home().traces();
    }

    JsonReport json() {
        return run.json();
    }

    TlcOptions tlc() {
        if (!workers.matches("auto|[1-9]\\d{0,8}")) {
            throw new BadInputException("--workers " + workers + ": expected 1 or more, or auto");
        }
        return run.tlc(workers.equals("auto") ? OptionalInt.empty() : OptionalInt.of(Integer.parseInt(workers)));
    }
}
