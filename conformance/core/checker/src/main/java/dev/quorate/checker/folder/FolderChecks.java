package dev.quorate.checker.folder;

import static dev.quorate.checker.model.Folders.relative;

import dev.quorate.checker.check.Checks;
import dev.quorate.checker.check.ModelOutcome;
import dev.quorate.checker.check.ResultCache;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.Catalog;
import dev.quorate.checker.model.Expectation;
import dev.quorate.checker.model.Expectation.Extent;
import dev.quorate.checker.model.FaultsFile;
import dev.quorate.checker.model.Library;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.model.ModelFile;
import dev.quorate.checker.model.ModuleFiles;
import dev.quorate.checker.model.Project;
import dev.quorate.checker.model.Tags;
import dev.quorate.checker.model.TextFile;
import dev.quorate.checker.source.ModuleTexts;
import dev.quorate.checker.tlc.TlcResult;
import dev.quorate.checker.verdict.Status;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks a folder of specs as plain TLC would, and compares the results with those in the {@link Tags} of each configuration.
 * Without a recorded result, a model must violate nothing.
 */
public final class FolderChecks {

    private final boolean recording;
    private final Variation variation;

    /** What the user has named, by absolute paths. */
    private final List<Path> named;

    /** How each model is checked. That depends on the nearest {@code quorate.yaml}. */
    private final Map<Model, Setting> settings = new HashMap<>();

    private record Setting(Checks checks, ResultCache cache) {}

    /** The problems of the configurations that cannot be checked. */
    private final Map<Model, String> invalid = new HashMap<>();

    private final List<Model> models = new ArrayList<>();

    /** The models whose configuration states a result. */
    private final Set<Model> recorded = new HashSet<>();

    /** The names of the models. */
    private final Set<String> taken = new HashSet<>();

    private final Map<String, String> skipped = new TreeMap<>();
    private final Map<Path, String> unchecked = new TreeMap<>();

    /**
     * Reads a folder.
     *
     * @param given folders, configuration files and modules
     * @param recording whether every verdict is accepted, and written into the configuration
     * @param checks how to check a model
     * @param caches opens the results of earlier runs of some checks
     * @throws BadInputException if there is nothing to check
     */
    public FolderChecks(List<Path> given, boolean recording, Checks checks, Function<Checks, ResultCache> caches) {
        this(given, recording, Variation.NONE, checks, caches);
    }

    /** The same with changed models. If the variation has a module, one configuration is given, with any name. */
    public FolderChecks(
            List<Path> given,
            boolean recording,
            Variation variation,
            Checks checks,
            Function<Checks, ResultCache> caches) {
        this.variation = variation;
        this.recording = recording;
        named = given.stream().map(Library::absolute).toList();
        Map<Checks, Setting> known = new HashMap<>();
        List<SpecFolder.Configuration> all = variation.module().isEmpty()
                ? SpecFolder.read(given)
                : List.of(new SpecFolder.Configuration(
                        named.getFirst().getFileName().toString(), named.getFirst()));
        Function<Checks, Setting> settingOf =
                own -> known.computeIfAbsent(own, each -> new Setting(each, caches.apply(each)));
        for (SpecFolder.Configuration found : all) {
            try {
                read(found, all.size() == 1, checks, settingOf)
                        .ifPresent(why -> skipped.put(
                                given.size() == 1
                                        ? found.name()
                                        : relative(found.file()).toString(),
                                why));
            } catch (BadInputException e) {
                Model model = Model.broken(
                        specOf(found),
                        found.file().getFileName().toString().replaceFirst("\\.cfg$", ""),
                        relative(found.file()),
                        e.getMessage());
                models.add(model);
                invalid.put(model, e.getMessage());
            }
        }
        Set<Path> selected = all.stream().map(SpecFolder.Configuration::file).collect(Collectors.toSet());
        SpecFolder.related(given)
                .filter(other -> !selected.contains(other.file()))
                .forEach(other -> skipped.put(
                        relative(other.file()).toString(),
                        "it is a model of " + relative(other.module().orElseThrow())));
        selected.stream()
                .filter(file -> !named.contains(file))
                .map(file -> file.resolveSibling(FaultsFile.NAME))
                .filter(file ->
                        Files.exists(file) && TextFile.readLeniently(file).contains("violates:"))
                .forEach(file -> unchecked.put(relative(file), "its models, because they need --home"));
        SpecFolder.hidden(given)
                .forEach(folder -> skipped.put(relative(folder) + "/", "it is hidden; name it to check it"));
        unchecked.putAll(SpecFolder.embedded(given));
        if (models.isEmpty()) {
            throw new BadInputException(given.get(0) + ": every model "
                    + (checks.tlc().simulation().isEmpty() ? "has the tag @skip" : "expects a violation")
                    + ", so nothing would be checked");
        } else if (recording) {
            recordEachFileOnce();
        }
        named.forEach(path -> compareWithLists(path, selected));
    }

    /** Adds the model of a configuration, or says why it is skipped. */
    private Optional<String> read(
            SpecFolder.Configuration found, boolean isOnly, Checks checks, Function<Checks, Setting> settingOf) {
        Path file = relative(found.file());
        Tags tags = variation.isLikeTlc() ? Tags.NONE : Tags.ofPlain(file);
        // A recorded counterexample is the shortest one, which only a single worker of TLC is sure to find.
        boolean isAlone = isOnly
                && !recording
                && tags.get("depth").isEmpty()
                && !tags.get("expect").orElse("").startsWith("violates");
        Checks own = (isAlone ? checks.alone() : checks)
                .in(Project.around(variation
                        .module()
                        .map(Library::absolute)
                        .orElse(found.file())
                        .getParent()));
        if (!ModelFile.hasBehaviours(TextFile.read(file))) {
            // It has only assumptions, which a simulation would not check.
            own = own.searching();
        }
        Optional<String> skip = found.name().matches(".*\\.toolbox/[^/]*_SnapShot_\\d+/[^/]*")
                ? Optional.of("it is the Toolbox's record of an earlier run")
                : whyNot(tags, own);
        if (skip.isEmpty()) {
            add(found, tags, settingOf.apply(own));
        }
        return skip;
    }

    /** Finds the recorded models that are gone. Recording accepts that, and lists those that are there. */
    private void compareWithLists(Path path, Set<Path> selected) {
        for (RecordedModels list : RecordedModels.around(path).toList()) {
            List<Path> gone = list.vanished(path);
            if (!recording) {
                gone.forEach(file -> unchecked.put(
                        relative(file),
                        "this model of %s, because it is gone; --record accepts that"
                                .formatted(relative(list.file()))));
            } else if (!gone.isEmpty()) {
                list.update(List.of(), gone);
            }
        }
        if (recording) {
            RecordedModels.of(path).update(selected, List.of());
        }
    }

    /** A simulation is just right for a model that is skipped as too large. But it may well miss an expected violation. */
    private static Optional<String> whyNot(Tags tags, Checks checks) {
        if (checks.tlc().simulation().isEmpty()) {
            return tags.get("skip");
        }
        return tags.get("expect")
                .filter(result -> result.startsWith("violates"))
                .map(result -> "it is known that it " + result);
    }

    private void recordEachFileOnce() {
        Map<Path, Model> first = new HashMap<>();
        for (Model model : List.copyOf(models)) {
            try {
                Model other = first.putIfAbsent(model.file().toRealPath(), model);
                if (other != null && Catalog.isSame(other.module(), model.module())) {
                    models.remove(model);
                    skipped.put(model.file().toString(), "it is another name of " + other.file());
                } else if (other != null) {
                    throw new BadInputException("--record: " + other.file() + " and " + model.file()
                            + " are one file, which cannot hold two results; replace the link by a copy");
                }
            } catch (IOException e) {
                throw new BadInputException(model.file() + ": cannot read this file", e);
            }
        }
    }

    private String specOf(SpecFolder.Configuration found) {
        String name = found.name();
        String spec = name.contains("/")
                ? name.substring(0, name.lastIndexOf('/'))
                : Objects.toString(found.file().getParent().getFileName(), "root");
        // With equal names, one model's counterexample would replace the other's.
        while (!taken.add(spec + "/" + found.file().getFileName())) {
            spec += "+";
        }
        return spec;
    }

    private void add(SpecFolder.Configuration found, Tags tags, Setting setting) {
        String name = found.name();
        Path file = relative(found.file());
        Path folder = found.file().getParent();
        boolean isSimulated = setting.checks().tlc().simulation().isPresent();
        Extent accepted = Stream.of(tags.get("expect"), tags.get("simulate").filter(_ -> isSimulated))
                        .anyMatch(Optional.of("undecided")::equals)
                ? Extent.UNDECIDED
                : Extent.VERIFIED;
        // Without a number of states, that tag was written by hand, and does not make the other models need results.
        boolean isRecorded = !recording
                && (accepted == Extent.UNDECIDED ? tags.get("distinct").isPresent() : tags.hasResult())
                && !isSimulated
                && variation.equals(Variation.NONE);
        Path module =
                variation.module().map(Library::absolute).or(found::module).orElse(file);
        Expectation expected = isRecorded ? tags.expectation() : Expectation.of(accepted);
        Model model = variation.of(ModelFile.readPlain(file, specOf(found), module, expected));
        models.add(model);
        settings.put(model, setting);
        if (isRecorded) {
            recorded.add(model);
        }
        if (variation.module().isPresent()) {
            return;
        } else if (!name.endsWith(".cfg")) {
            invalid.put(model, file + ": TLC reads only files that end in .cfg; rename it");
        } else if (!Files.isReadable(module) || module.equals(file)) {
            invalid.put(
                    model,
                    file
                            + ": there is no module for this configuration, or more than one. Its name should begin with"
                            + " the module's; or add the line  \\* @module NAME; or name the module, and this file with --config");
        } else if (!folder.startsWith(module.getParent())
                && !Project.fileAround(folder).equals(Project.fileAround(module.getParent()))) {
            invalid.put(model, file + " and its module are not under the same quorate.yaml; move that above both");
        } else if (!named.contains(found.file()) && SpecFolder.hasOldCopy(folder)) {
            invalid.put(
                    model,
                    file
                            + ": the Toolbox's copy of the spec is out of date; run the model there again, or name this file");
        }
    }

    /** The module that a configuration is checked with, if it is clear. It may not exist. */
    public static Optional<Path> moduleOf(Path configuration) {
        return new SpecFolder.Configuration("", configuration.toAbsolutePath()).module();
    }

    /** The models to check. */
    public List<Model> models() {
        return List.copyOf(models);
    }

    /** What was asked for, but has no model that could be checked: for each file, what is missing. */
    public Map<Path, String> unchecked() {
        return Collections.unmodifiableMap(unchecked);
    }

    /** The configurations that were not asked for, although the user may expect it, and why. */
    public Map<String, String> skipped() {
        return Collections.unmodifiableMap(skipped);
    }

    /** Checks a model. */
    public ModelOutcome check(Model model, Consumer<String> progress) {
        if (invalid.containsKey(model)) {
            return ModelOutcome.of(model, TlcResult.invalid(invalid.get(model)));
        }
        ModuleTexts modules;
        try {
            modules = new ModuleTexts(
                    model.module(),
                    checksOf(model).library(),
                    checksOf(model).tlc().jars());
            variation.requireConstants(model, checksOf(model).library());
        } catch (BadInputException e) {
            return ModelOutcome.of(model, TlcResult.invalid(e.getMessage()));
        }
        if (modules.stale().isPresent() && !variation.isLikeTlc()) {
            return ModelOutcome.stale(model, modules.stale().get());
        }
        ModelOutcome outcome = searched(model, progress);
        if (outcome.status() == Status.BAD_INPUT && modules.algorithmError().isPresent()) {
            return ModelOutcome.of(
                    model, TlcResult.invalid(modules.algorithmError().get()));
        }
        if (modules.asksForTermination() && !model.configuration().properties().contains("Termination")) {
            outcome = outcome.withNote("warning: termination was not checked; for that, add  PROPERTY Termination");
        }
        for (String warning : Stream.concat(
                        modules.stale().map("warning: "::concat).stream(), modules.warnings().stream())
                .toList()) {
            outcome = outcome.withNote(warning);
        }
        return outcome;
    }

    private ModelOutcome searched(Model model, Consumer<String> progress) {
        Checks checks = checksOf(model);
        Supplier<ModelOutcome> search = () -> checks.check(
                model, new RecordedResult(checks, recording, recorded.contains(model), variation), progress);
        ModelOutcome outcome = recording || variation.isLikeTlc()
                ? search.get()
                : settings.get(model).cache().ofPlain(model, getClass(), search);
        boolean hasTag = recorded.contains(model) || model.expectation().extent() == Extent.UNDECIDED;
        if (!recorded.isEmpty() && !hasTag && outcome.status() != Status.BAD_INPUT) {
            outcome = outcome.with(model.file() + " has no recorded result; add it with --record");
        }
        if (outcome.result().hasNoStates()) {
            return outcome.result().details().unchecked().isEmpty() ? outcome.withNote(RecordedResult.EMPTY) : outcome;
        }
        return ModelFile.unknownConstant(model, checks.library())
                .map(outcome::withNote)
                .orElse(outcome);
    }

    /** What the reports say about an outcome besides its verdict: the files that were used, and a counterexample. */
    public Map<String, Object> facts(ModelOutcome outcome) {
        Model model = outcome.model();
        Map<String, Object> facts = new HashMap<>();
        if (!invalid.containsKey(model)) {
            List<String> used = new ArrayList<>(List.of("module " + relative(model.module())));
            Project.fileAround(model.file().toAbsolutePath().getParent())
                    .ifPresent(file -> used.add("settings " + relative(file)));
            ModuleFiles files = new ModuleFiles(model.module(), checksOf(model).library());
            files.overrides().forEach(entry -> used.add("Java overrides from " + relative(entry)));
            facts.put("used", String.join(", ", used));
        }
        if (outcome.status() == Status.FAILED && outcome.result().hasStates()) {
            facts.put("counterexample", String.join("\n", checksOf(model).counterexample(model, outcome.result())));
        }
        return facts;
    }

    private Checks checksOf(Model model) {
        return settings.get(model).checks();
    }
}
