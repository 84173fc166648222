package dev.quorate.suite.folder;

import dev.quorate.conformance.check.Checks;
import dev.quorate.conformance.check.ModelOutcome;
import dev.quorate.conformance.check.ResultCache;
import dev.quorate.conformance.check.Status;
import dev.quorate.conformance.model.BadInputException;
import dev.quorate.conformance.model.Expectation;
import dev.quorate.conformance.model.Model;
import dev.quorate.conformance.model.ModelFile;
import dev.quorate.conformance.tlc.TlcResult;
import dev.quorate.conformance.tlc.TlcResult.Verdict;
import dev.quorate.conformance.trace.Trace;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Checks a folder of specs as plain TLC would, and compares the results with the {@link Manifest} if there is one.
 * Without a recorded result, a model must violate nothing.
 */
public final class FolderChecks {
    private static final Expectation VERIFIED =
            new Expectation(Optional.empty(), OptionalLong.empty(), OptionalInt.empty());

    private final SpecFolder folder;
    private final Manifest manifest;
    private final boolean recording;
    private final Checks checks;
    private final ResultCache cache;

    /** The problems of the configurations that TLC cannot check. */
    private final Map<Model, String> invalid = new HashMap<>();

    private final Map<Model, String> names = new LinkedHashMap<>();

    /**
     * Reads a folder.
     *
     * @param given the folder, or some configuration files in it
     * @param recursive whether to check the folders below, too
     * @param recording whether every verdict is accepted, because {@link #record} will follow
     * @param checks how to check a model
     * @param cache the results of earlier runs
     * @throws BadInputException if there are no specs, or if the manifest is invalid
     */
    public FolderChecks(List<Path> given, boolean recursive, boolean recording, Checks checks, ResultCache cache) {
        folder = SpecFolder.read(given, recursive);
        manifest = Manifest.read(folder.root());
        this.recording = recording;
        this.checks = checks;
        this.cache = cache;
        folder.configurations().forEach((name, module) -> {
            if (manifest.note(name, "skip").isEmpty()) {
                names.put(model(name, module), name);
            }
        });
    }

    private Model model(String name, Optional<Path> found) {
        Path file = relative(folder.root().resolve(name));
        Path parent = file.toAbsolutePath().normalize().getParent();
        String spec = name.contains("/")
                ? name.substring(0, name.lastIndexOf('/'))
                : parent.getFileName().toString();
        Expectation expectation =
                manifest.result(name).map(ManifestEntry::expectation).orElse(VERIFIED);
        Path module = manifest.note(name, "module")
                .map(given -> parent.resolve(given + ".tla"))
                .or(() -> found)
                .orElse(file);
        Model model = ModelFile.readPlain(file, spec, module, expectation);
        if (!Files.isReadable(module) || module.equals(file)) {
            invalid.put(
                    model,
                    file
                            + ": there is no module for this configuration. Its name should begin with the module's; or put  "
                            + name + ": {module: NAME}  into " + Manifest.NAME);
        } else if (checks.tlc().jars().isEmpty()) {
            problemForBundledTlc(file).ifPresent(problem -> invalid.put(model, problem));
        }
        return model;
    }

    /** A path as a user would write it: relative to the current folder, if it is in there. */
    private static Path relative(Path path) {
        Path here = Path.of("").toAbsolutePath();
        Path absolute = path.toAbsolutePath().normalize();
        return absolute.startsWith(here) ? here.relativize(absolute) : absolute;
    }

    private static Optional<String> problemForBundledTlc(Path file) {
        try {
            ModelFile.withoutAlias(file);
        } catch (BadInputException e) {
            return Optional.of(e.getMessage());
        }
        return ModelFile.changed(file, Map.of()).lines().anyMatch(line -> line.startsWith("POSTCONDITION "))
                ? Optional.of(file + ": POSTCONDITION needs TLC 1.8 or later; choose it with --tla2tools")
                : Optional.empty();
    }

    /** The models to check. */
    public List<Model> models() {
        return List.copyOf(names.keySet());
    }

    /** The configurations that the manifest says to skip, with the reason. */
    public Map<String, String> skipped() {
        Map<String, String> skipped = new TreeMap<>();
        folder.configurations()
                .keySet()
                .forEach(name -> manifest.note(name, "skip").ifPresent(why -> skipped.put(name, why)));
        return skipped;
    }

    /** Checks a model. */
    public ModelOutcome check(Model model, Consumer<String> progress) {
        if (invalid.containsKey(model)) {
            return ModelOutcome.of(model, TlcResult.invalid(invalid.get(model)));
        }
        Optional<ManifestEntry> recorded = manifest.result(names.get(model));
        Supplier<ModelOutcome> search =
                () -> checks.limited(model, () -> judged(new PlainSearch(checks, model, progress).run(), recorded));
        ModelOutcome outcome = recording ? search.get() : cache.of(model, recorded.toString(), getClass(), search);
        if (outcome.result().verdict() == Verdict.VERIFIED && outcome.result().distinct() == 0) {
            return outcome.withNote("no initial state is within the model, so only its assumptions were checked");
        }
        return ModelFile.unknownConstant(model.file(), model.module())
                .map(outcome::withNote)
                .orElse(outcome);
    }

    private ModelOutcome judged(ModelOutcome found, Optional<ManifestEntry> recorded) {
        TlcResult result = found.result();
        if (found.status() != Status.OK || recording) {
            return found;
        }

        List<String> problems = recorded.map(entry -> entry.differences(result, isShortest(found)))
                .orElseGet(() -> result.property().stream()
                        .map(property -> "violates " + property)
                        .toList());
        if (problems.isEmpty()) {
            return found;
        }
        boolean isToldByStory = recorded.isEmpty() && !result.trace().isEmpty();
        ModelOutcome outcome = isToldByStory ? found : found.with(String.join("\n", problems));
        if (result.property().equals(Optional.of("deadlock")) && recorded.isEmpty()) {
            outcome =
                    outcome.with("If the spec may end here, add this line to the configuration:  CHECK_DEADLOCK FALSE");
        }
        return result.trace().isEmpty() ? outcome : withStory(outcome);
    }

    /** Whether a counterexample is the shortest one. Several workers of TLC may find another first. */
    private boolean isShortest(ModelOutcome outcome) {
        return outcome.byTlc().isEmpty() || checks.tlc().workers().equals(OptionalInt.of(1));
    }

    private ModelOutcome withStory(ModelOutcome outcome) {
        Model model = outcome.model();
        Trace.Header header = new Trace.Header(
                model.spec(),
                model.name(),
                "violates " + outcome.result().property().orElseThrow(),
                model.configuration().constants(),
                outcome.result().property(),
                OptionalInt.empty());
        return checks.withStory(
                outcome,
                Trace.of(header, outcome.result().trace(), outcome.result().loop()),
                "quorate check " + relative(model.file()),
                "quorate show --steps");
    }

    /** The models without an entry in the manifest, and the entries without a model. */
    public List<String> unrecorded() {
        List<String> problems = new ArrayList<>();
        if (manifest.hasResults()) {
            names.values().stream()
                    .filter(name -> manifest.result(name).isEmpty())
                    .forEach(name -> problems.add(name + " has no recorded result"));
            manifest.missing().forEach(name -> problems.add(name + " has a recorded result, but does not exist"));
        }
        return problems;
    }

    /** Records the results, and returns the file. What it says of models without a verdict stays as it was. */
    public Path record(List<ModelOutcome> outcomes) {
        Map<String, ManifestEntry> results = new TreeMap<>();
        outcomes.stream()
                .filter(outcome -> outcome.status() == Status.OK)
                .forEach(outcome -> results.put(
                        names.get(outcome.model()), ManifestEntry.of(outcome.result(), isShortest(outcome))));
        return manifest.record(results);
    }
}
