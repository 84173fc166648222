package dev.quorate.checker.randomspecs;

import dev.quorate.checker.isolated.PlainTlc;
import dev.quorate.checker.model.Expectation;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.model.ModelFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Shrinkable;
import net.jqwik.api.ShrinkingDistance;

/** A random spec with its configuration. jqwik shrinks it by simplifying one part after the other. */
public final class RandomSpec implements Shrinkable<RandomSpec> {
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

    /** Whether the spec is valid and small, and has a verdict. It may overwrite the folder. */
    public boolean isDecided(Path folder) {
        return compare(folder).isDecided();
    }

    /** Lets the compiler and TLC check the spec, in a folder that it may overwrite. */
    Comparison compare(Path folder) {
        Comparison whole = Comparison.of(write(folder));
        // TLC evaluates a temporal formula on every step, and the A of [A]_v also if v stays. The compiler does so only
        // where it matters for the verdict. Any other error must be the same without these properties.
        String properties = whole.difference().contains(PlainTlc.IN_STEP_PROPERTY) ? "\\w+" : SpecGenerator.TEMPORAL;
        String fewer = files.get("Random.cfg").replaceAll("PROPERTY " + properties, "");
        if (whole.difference().isEmpty() || !whole.hasError() || fewer.equals(files.get("Random.cfg"))) {
            return whole;
        }
        Map<String, String> others = new HashMap<>(files);
        others.put("Random.cfg", fewer);
        return Comparison.of(write(others, folder)).called("without its properties");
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
