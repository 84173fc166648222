package dev.quorate.suite.folder;

import dev.quorate.conformance.check.Checks;
import dev.quorate.conformance.check.ModelOutcome;
import dev.quorate.conformance.check.ResultCache;
import dev.quorate.conformance.model.BadInputException;
import dev.quorate.conformance.model.Expectation;
import dev.quorate.conformance.model.Model;
import dev.quorate.conformance.model.ModelFile;
import dev.quorate.conformance.model.Project;
import dev.quorate.conformance.model.Tags;
import dev.quorate.conformance.tlc.Alias;
import dev.quorate.conformance.tlc.ModuleTexts;
import dev.quorate.conformance.tlc.TlcResult;
import dev.quorate.conformance.tlc.TlcResult.Verdict;
import dev.quorate.conformance.trace.Trace;
import dev.quorate.conformance.value.Status;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Checks a folder of specs as plain TLC would, and compares the results with those in the {@link Tags} of each configuration.
 * Without a recorded result, a model must violate nothing.
 */
public final class FolderChecks {
    private final boolean recording;

    /** How each model is checked. That depends on the nearest {@code quorate.yaml}. */
    private final Map<Model, Setting> settings = new HashMap<>();

    private record Setting(Checks checks, ResultCache cache) {}

    /** The problems of the configurations that TLC cannot check. */
    private final Map<Model, String> invalid = new HashMap<>();

    private final List<Model> models = new ArrayList<>();

    /** The models whose configuration states a result. */
    private final Set<Model> recorded = new HashSet<>();

    private final Map<String, String> skipped = new TreeMap<>();

    /**
     * Reads a folder.
     *
     * @param given folders, configuration files and modules
     * @param recursive whether to check the folders below, too
     * @param recording whether every verdict is accepted, and written into the configuration
     * @param checks how to check a model
     * @param caches opens the results of earlier runs of some checks
     * @throws BadInputException if there is nothing to check, or if a tag is invalid
     */
    public FolderChecks(
            List<Path> given,
            boolean recursive,
            boolean recording,
            Checks checks,
            Function<Checks, ResultCache> caches) {
        this.recording = recording;
        Map<Checks, Setting> known = new HashMap<>();
        List<SpecFolder.Configuration> all = SpecFolder.read(given, recursive);
        for (SpecFolder.Configuration found : all) {
            Project project = Project.around(found.file().getParent());
            Tags tags = Tags.ofPlain(relative(found.file()));
            // A recorded counterexample is the shortest one, which only a single worker of TLC is sure to find.
            boolean isAlone =
                    all.size() == 1 && !recording && tags.get("length").isEmpty();
            Checks own = (isAlone ? checks.alone() : checks).in(project);
            if (tags.get("skip").isPresent()) {
                skipped.put(found.name(), tags.get("skip").get());
            } else {
                add(found, tags, known.computeIfAbsent(own, each -> new Setting(each, caches.apply(each))));
            }
        }
        if (models.isEmpty()) {
            throw new BadInputException(given.get(0) + ": every model has the tag @skip, so nothing would be checked");
        }
    }

    private void add(SpecFolder.Configuration found, Tags tags, Setting setting) {
        String name = found.name();
        Path file = relative(found.file());
        String spec = name.contains("/")
                ? name.substring(0, name.lastIndexOf('/'))
                : found.file().getParent().getFileName().toString();
        boolean isRecorded = !recording && tags.hasResult();
        Path module = found.module().orElse(file);
        Model model = ModelFile.readPlain(file, spec, module, isRecorded ? tags.expectation() : Expectation.VERIFIED);
        models.add(model);
        settings.put(model, setting);
        if (isRecorded) {
            recorded.add(model);
        }
        if (!Files.isReadable(module) || module.equals(file)) {
            invalid.put(
                    model,
                    file
                            + ": there is no module for this configuration. Its name should begin with the module's; or add"
                            + " the line  \\* @module NAME");
        } else if (setting.checks().tlc().jars().isEmpty()) {
            problemForBundledTlc(file).ifPresent(problem -> invalid.put(model, problem));
        }
    }

    /** A path as a user would write it: relative to the current folder, if it is in there. */
    private static Path relative(Path path) {
        Path here = Path.of("").toAbsolutePath();
        Path absolute = path.toAbsolutePath().normalize();
        return absolute.startsWith(here) ? here.relativize(absolute) : absolute;
    }

    private static Optional<String> problemForBundledTlc(Path file) {
        try {
            ModelFile.alias(file);
            return Optional.empty();
        } catch (BadInputException e) {
            return Optional.of(e.getMessage());
        }
    }

    /** The models to check. */
    public List<Model> models() {
        return List.copyOf(models);
    }

    /** The configurations with the tag {@code @skip}, and its reason. */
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
            modules = new ModuleTexts(model.module(), checksOf(model).library());
        } catch (BadInputException e) {
            return ModelOutcome.of(model, TlcResult.invalid(e.getMessage()));
        }
        if (modules.stale().isPresent()) {
            return ModelOutcome.stale(model, modules.stale().get());
        }
        ModelOutcome outcome = searched(model, progress);
        if (outcome.status() == Status.BAD_INPUT && modules.algorithmError().isPresent()) {
            return ModelOutcome.of(
                    model, TlcResult.invalid(modules.algorithmError().get()));
        }
        for (String warning : modules.warnings()) {
            outcome = outcome.withNote(warning);
        }
        return outcome;
    }

    private ModelOutcome searched(Model model, Consumer<String> progress) {
        Checks checks = checksOf(model);
        Supplier<ModelOutcome> search =
                () -> checks.limited(model, () -> judged(new PlainSearch(checks, model, progress).run()));
        ModelOutcome outcome =
                recording ? search.get() : settings.get(model).cache().ofPlain(model, getClass(), search);
        if (!recorded.isEmpty() && !recorded.contains(model)) {
            outcome = outcome.with(model.file() + " has no recorded result; add it with --record");
        }
        if (outcome.result().verdict() == Verdict.VERIFIED && outcome.result().distinct() == 0) {
            return outcome.withNote("no initial state is within the model, so only its assumptions were checked");
        }
        return ModelFile.unknownConstant(model.file(), model.module(), checks.library())
                .map(outcome::withNote)
                .orElse(outcome);
    }

    private Checks checksOf(Model model) {
        return settings.get(model).checks();
    }

    private ModelOutcome judged(ModelOutcome found) {
        Model model = found.model();
        TlcResult result = found.result();
        if (result.verdict() == Verdict.ERROR) {
            ModelOutcome told = withAlias(withStory(found));
            return recording ? told.with("not recorded: an error is never the expected result") : told;
        } else if (found.status() != Status.OK) {
            return found;
        } else if (recording) {
            Tags.record(model.file(), expectation(found));
            return found;
        }
        ModelOutcome outcome = found;
        if (recorded.contains(model)) {
            Expectation expected = model.expectation();
            boolean hasCounts = Stream.of(expected.distinct(), expected.generated(), expected.depth())
                    .anyMatch(OptionalLong::isPresent);
            outcome = found.compared(hasCounts, isShortest(found));
            if (outcome.status() == Status.OK) {
                return outcome;
            }
        } else if (result.property().equals(Optional.of("deadlock"))) {
            outcome = found.with("If the spec may end here, add this line to the configuration:  CHECK_DEADLOCK FALSE");
        }
        return result.verdict() == Verdict.VERIFIED ? outcome : withAlias(withStory(outcome));
    }

    /**
     * What to record: only the results that every version of TLC must find. The number of states is the same in every
     * search of a complete state graph, and so is the length of the shortest counterexample.
     */
    private Expectation expectation(ModelOutcome outcome) {
        TlcResult result = outcome.result();
        boolean isComplete = result.verdict() == Verdict.VERIFIED;
        boolean hasDepth = Tags.ofPlain(outcome.model().file()).get("depth").isPresent();
        boolean hasLength = !result.trace().isEmpty() && result.loop().isEmpty() && isShortest(outcome);
        return new Expectation(
                result.property(),
                isComplete ? OptionalLong.of(result.distinct()) : OptionalLong.empty(),
                isComplete ? OptionalLong.of(result.generated()) : OptionalLong.empty(),
                hasLength ? OptionalLong.of(result.trace().size()) : OptionalLong.empty(),
                isComplete && hasDepth ? OptionalLong.of(result.depth()) : OptionalLong.empty(),
                List.of());
    }

    /** Whether a counterexample is the shortest one. Several workers of TLC may find another first. */
    private boolean isShortest(ModelOutcome outcome) {
        return outcome.byTlc().isEmpty()
                || checksOf(outcome.model()).tlc().workers().equals(OptionalInt.of(1));
    }

    private ModelOutcome withAlias(ModelOutcome outcome) {
        if (outcome.result().trace().isEmpty()) {
            return outcome;
        }
        Checks checks = checksOf(outcome.model());
        return Alias.show(outcome.model(), checks.library(), outcome.result(), checks.tlc())
                .map(outcome::with)
                .orElse(outcome);
    }

    private ModelOutcome withStory(ModelOutcome outcome) {
        Model model = outcome.model();
        Trace.Header header = new Trace.Header(
                model.spec(),
                model.name(),
                outcome.result().property().map(name -> "violates " + name).orElse("ends in an error"),
                model.configuration().constants(),
                outcome.result().property(),
                OptionalInt.empty());
        return checksOf(model)
                .withStory(
                        outcome,
                        () -> Trace.of(
                                header,
                                outcome.result().trace(),
                                outcome.result().loop()),
                        "quorate check " + relative(model.file()),
                        "quorate show --steps");
    }
}
