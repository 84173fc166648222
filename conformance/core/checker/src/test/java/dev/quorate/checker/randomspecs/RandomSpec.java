package dev.quorate.checker.randomspecs;

import dev.quorate.checker.compiler.search.EngineError;
import dev.quorate.checker.engine.StepEngine;
import dev.quorate.checker.isolated.engine.PlainTlc;
import dev.quorate.checker.model.Expectation;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.model.ModelFile;
import dev.quorate.checker.tlc.TlcResult;
import dev.quorate.checker.tlc.TlcResult.Verdict;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Shrinkable;
import net.jqwik.api.ShrinkingDistance;

/** A random spec with its configuration. jqwik shrinks it by simplifying one part after the other. */
public final class RandomSpec implements Shrinkable<RandomSpec> {
    /** Larger graphs take much time, and show little that is new. */
    private static final long MOST_STATES = 1_000;

    private final Theme theme;
    private final long seed;
    private final Set<Long> simplified;
    private final List<Long> parts;
    private final Map<String, String> files;

    RandomSpec(Theme theme, long seed, Set<Long> simplified) {
        this.theme = theme;
        this.seed = seed;
        this.simplified = simplified;
        Choices choices = new Choices(seed, simplified);
        files = new SpecGenerator(choices, theme).files();
        parts = choices.parts();
    }

    /** Specs of all themes. */
    public static Arbitrary<RandomSpec> all() {
        List<Theme> themes = Stream.of(Theme.values())
                .flatMap(theme -> Collections.nCopies(theme.share, theme).stream())
                .toList();
        return Arbitraries.fromGenerator(
                random -> new RandomSpec(themes.get(random.nextInt(themes.size())), random.nextLong(), Set.of()));
    }

    Theme theme() {
        return theme;
    }

    /**
     * The result of a comparison.
     *
     * @param kind what the engine has found, in a few words
     * @param states how many distinct states both have found
     * @param difference empty if TLC agrees
     */
    record Comparison(String kind, long states, String difference) {}

    /** Whether the spec is valid and small, and the engine accepts it. It may overwrite the folder. */
    public boolean isDecided(Path folder) {
        return compare(folder).states > 0;
    }

    /** Lets the engine and TLC check the spec, in a folder that it may overwrite. */
    Comparison compare(Path folder) {
        try {
            Comparison remembering = compare(files, folder, StepEngine.Way.MEMOS, Long.MAX_VALUE);
            if (!remembering.difference.isEmpty() || remembering.states < 8) {
                return remembering;
            }
            // An early check of liveness may come before another violation, but must not change the verdict.
            Comparison mixed = compare(files, folder, StepEngine.Way.ALTERNATING, remembering.states);
            boolean isEarlier = mixed.kind.equals("violates liveness") && !remembering.kind.equals("verified");
            return isEarlier || mixed.kind.equals(remembering.kind)
                    ? mixed
                    : new Comparison(
                            mixed.kind, 0, "%s with memos, but %s without".formatted(remembering.kind, mixed.kind));
        } catch (EngineError e) {
            return new Comparison("fails its own check", 0, e.getMessage());
        }
    }

    private static Comparison compare(Map<String, String> files, Path folder, StepEngine.Way way, long livenessAfter) {
        Model model = write(files, folder);
        StepEngine.Answer answer = StepEngine.check(new StepEngine.Task(
                model,
                List.of(),
                Optional.empty(),
                Optional.empty(),
                MOST_STATES,
                livenessAfter,
                OptionalInt.of(3),
                way,
                line -> {}));
        if (answer.result().isEmpty()) {
            boolean isInvalid = answer.refusal().startsWith("TLC") || answer.hasFailed();
            // TLC checks the model instead, so there is nothing to compare.
            return new Comparison(isInvalid ? "invalid" : "refused", 0, "");
        }
        TlcResult engine = answer.result().get();
        if (engine.verdict() == Verdict.UNDECIDED) {
            return new Comparison("too large", 0, "");
        }
        TlcResult tlc = PlainTlc.check(model, livenessAfter);
        // TLC does not search at all if no behaviour can violate the temporal property.
        boolean isFalseAlarm =
                tlc.message().equals(PlainTlc.TAUTOLOGY) && engine.loop().isPresent();
        String temporal = "PROPERTY " + SpecGenerator.TEMPORAL;
        if (tlc.verdict() == Verdict.INVALID
                && !isFalseAlarm
                && files.get("Random.cfg").contains(temporal)) {
            // TLC evaluates temporal formulas on every step, during the search. The engine does so afterwards, and only
            // on steps that matter for the verdict. Any other error must be the same without the temporal property.
            Map<String, String> safety = new HashMap<>(files);
            safety.put("Random.cfg", files.get("Random.cfg").replace(temporal, ""));
            return new Comparison(
                    "without its temporal property", 0, compare(safety, folder, way, livenessAfter).difference);
        }
        String kind = engine.loop().isPresent()
                ? "violates liveness"
                : engine.property().isPresent() ? "violates safety" : "verified";
        return new Comparison(kind, engine.distinct(), difference(engine, tlc));
    }

    private static String difference(TlcResult engine, TlcResult tlc) {
        String both = "engine: %s\nTLC:    %s";
        if (!summary(engine).equals(summary(tlc))) {
            return both.formatted(summary(engine), summary(tlc) + " " + tlc.message());
        } else if (engine.verdict() == Verdict.VERIFIED
                && !engine.details().neverFired().equals(tlc.details().neverFired())) {
            return both.formatted(engine.details(), tlc.details());
        }
        boolean isKnown = tlc.loop().isEmpty() && !tlc.trace().contains(Map.of());
        return isKnown && !engine.trace().equals(tlc.trace()) ? both.formatted(engine.trace(), tlc.trace()) : "";
    }

    /** What both must agree on. A graph may have many loops, and each of the two shows the first that it finds. */
    private static String summary(TlcResult result) {
        return "%s, %d states, %d generated, %s"
                .formatted(
                        result.verdict(),
                        result.distinct(),
                        result.generated(),
                        result.loop().isPresent()
                                ? "a loop"
                                : "a trace of " + result.trace().size());
    }

    /** Writes the spec to a folder that it may overwrite. */
    public Model write(Path folder) {
        return write(files, folder);
    }

    private static Model write(Map<String, String> files, Path folder) {
        try {
            for (Map.Entry<String, String> file : files.entrySet()) {
                Files.writeString(folder.resolve(file.getKey()), file.getValue());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return ModelFile.readPlain(
                folder.resolve("Random.cfg"), "random", folder.resolve("Random.tla"), Expectation.VERIFIED);
    }

    @Override
    public RandomSpec value() {
        return this;
    }

    @Override
    public Stream<Shrinkable<RandomSpec>> shrink() {
        return parts.stream()
                .map(part -> {
                    Set<Long> more = new HashSet<>(simplified);
                    more.add(part);
                    return new RandomSpec(theme, seed, more);
                })
                .filter(simpler -> simpler.length() < length())
                .map(simpler -> simpler);
    }

    @Override
    public ShrinkingDistance distance() {
        return ShrinkingDistance.of(length());
    }

    int length() {
        return files.values().stream().mapToInt(String::length).sum();
    }

    @Override
    public String toString() {
        return files.values().stream()
                .collect(Collectors.joining("\n", "\n\\* %s, seed %d\n".formatted(theme, seed), ""));
    }
}
