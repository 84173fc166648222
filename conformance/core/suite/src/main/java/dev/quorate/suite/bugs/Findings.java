package dev.quorate.suite.bugs;

import dev.quorate.checker.model.AtomicFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The bugs that each layer has found, as recorded in the {@code findings.txt} of each {@link BugSource}. */
public final class Findings {
    private static final String NAME = "findings.txt";

    private static final String SEPARATOR = " | ";
    private static final String NOTHING = "-";

    private final Map<String, Map<Layer, Optional<BugFinding>>> all = new TreeMap<>();

    /** The recorded findings. */
    public static Findings recorded() {
        Findings findings = new Findings();
        for (BugSource source : BugCatalog.SOURCES) {
            try (InputStream file = source.getClass().getResourceAsStream(NAME)) {
                new String(file.readAllBytes(), StandardCharsets.UTF_8).lines().forEach(findings::add);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return findings;
    }

    /** The findings in the files of a clone, which may be newer than those on the class path. */
    static Findings read(Path home) throws IOException {
        Findings findings = new Findings();
        for (BugSource source : BugCatalog.SOURCES) {
            Files.readAllLines(file(home, source)).forEach(findings::add);
        }
        return findings;
    }

    static Path file(Path home, BugSource source) {
        String folder = source.getClass().getPackageName().replace('.', '/');
        return home.resolve(Path.of(source.module(), "src/main/resources", folder, NAME));
    }

    private void add(String line) {
        String[] parts = line.split(" \\| ", -1);
        Layer layer = BugCatalog.layer(parts[1]);
        put(
                parts[0],
                layer,
                parts.length == 3 ? Optional.empty() : Optional.of(new BugFinding(layer, parts[2], parts[3])));
    }

    void put(String bug, Layer layer, Optional<BugFinding> finding) {
        all.computeIfAbsent(bug, name -> new TreeMap<>(Comparator.comparingInt(BugCatalog.layers()::indexOf)))
                .put(layer, finding);
    }

    /** The finding of a layer; empty if the layer misses the bug or has not been asked. */
    public Optional<BugFinding> of(KnownBug bug, Layer layer) {
        return of(bug).getOrDefault(layer, Optional.empty());
    }

    /** Whether a layer has looked for a bug. */
    public boolean has(KnownBug bug, Layer layer) {
        return of(bug).containsKey(layer);
    }

    /** The findings of all layers that have been asked. */
    Map<Layer, Optional<BugFinding>> of(KnownBug bug) {
        return all.getOrDefault(bug.name(), Map.of());
    }

    /** The layers that find a bug. */
    public List<Layer> layers(KnownBug bug) {
        return BugCatalog.layers().stream()
                .filter(layer -> of(bug, layer).isPresent())
                .toList();
    }

    /** Writes the findings that a source records, for the bugs that still exist. */
    void write(Path home, BugSource source) {
        StringBuilder text = new StringBuilder();
        for (KnownBug bug : BugCatalog.all()) {
            of(bug).forEach((layer, finding) -> {
                if (BugCatalog.recording(bug, layer).equals(source)) {
                    String result = finding.map(found -> found.where() + SEPARATOR + found.what())
                            .orElse(NOTHING);
                    text.append(String.join(SEPARATOR, bug.name(), layer.toString(), result))
                            .append('\n');
                }
            });
        }
        AtomicFile.write(file(home, source), text.toString());
    }
}
