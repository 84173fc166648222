package dev.quorate.suite.bugs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.checker.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Plants each bug of the catalogue, and repeats every find that {@code findings.txt} records. CI repeats one find of
 * each bug, the last tier one of each layer, and the soak test the others. A part extends this class for its own file.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public class PlantedBugsTest {
    protected static final List<KnownBug> BUGS = BugCatalog.all();
    protected static final Findings RECORDED = Findings.recorded();
    private static final BugChecks CHECKS = new BugChecks(Repository.CATALOG, Repository.ROOT);

    /** CI takes the first of these layers that finds a bug. */
    private static final List<Layer> CHEAP = List.of(CoreLayer.WALK, CoreLayer.REPLAY, CoreLayer.SIMULATE);

    protected record Find(KnownBug bug, BugFinding known) {
        Layer layer() {
            return known.layer();
        }

        /** The model check runs a spec with the same mistake, and not the code with the bug. */
        boolean runsTheCode() {
            return layer() != CoreLayer.MODEL_CHECK;
        }

        /** The line in the file. */
        @Override
        public String toString() {
            return String.join(" | ", bug.name(), layer().toString(), known.where(), known.what());
        }
    }

    private static Stream<Find> finds(KnownBug bug) {
        return RECORDED.layers(bug).stream()
                .map(layer -> new Find(bug, RECORDED.of(bug, layer).orElseThrow()));
    }

    /** The source whose finds are repeated. */
    protected BugSource source() {
        return new CoreBugs();
    }

    /** A property must stay the same. Other layers name a field or a line, which may change. */
    protected boolean namesAProperty(Layer layer) {
        return layer == CoreLayer.MODEL_CHECK;
    }

    private boolean isOwn(Find find) {
        return BugCatalog.recording(find.bug, find.layer()).module().equals(source().module());
    }

    private Stream<Find> all() {
        return BUGS.stream().flatMap(PlantedBugsTest::finds).filter(this::isOwn);
    }

    protected Set<Find> oneOfEachBug() {
        Set<Find> chosen = new LinkedHashSet<>();
        for (KnownBug bug : BUGS) {
            List<Find> cheap = finds(bug)
                    .filter(find -> CHEAP.contains(find.layer()))
                    .sorted(Comparator.comparingInt(find -> CHEAP.indexOf(find.layer())))
                    .limit(1)
                    .toList();
            chosen.addAll(
                    cheap.isEmpty()
                            ? finds(bug).filter(Find::runsTheCode).limit(1).toList()
                            : cheap);
        }
        chosen.removeIf(find -> !isOwn(find));
        return chosen;
    }

    protected Stream<Find> oneOfEachLayer() {
        return BugCatalog.layers().stream()
                .flatMap(layer ->
                        all().filter(find -> find.layer().equals(layer)).limit(1));
    }

    protected Stream<Find> others() {
        Set<Find> done = oneOfEachBug();
        oneOfEachLayer().forEach(done::add);
        return all().filter(find -> !done.contains(find));
    }

    private Stream<Find> repeated() {
        return Stream.concat(oneOfEachBug().stream(), Stream.concat(oneOfEachLayer(), others()));
    }

    @ParameterizedTest(name = "{0}", allowZeroInvocations = true)
    @MethodSource("oneOfEachBug")
    @Tag("long")
    protected void isStillFound(Find find) {
        Optional<BugFinding> found = CHECKS.confirm(find.bug, find.known);
        assertTrue(found.isPresent(), () -> "not found any more: " + find);
        if (namesAProperty(find.layer())) {
            assertEquals(find.known.what(), found.get().what(), find::toString);
        }
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("oneOfEachLayer")
    @Tag("full")
    protected void isStillFoundByEachLayer(Find find) {
        isStillFound(find);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("others")
    @Tag("soak")
    protected void isStillFoundByTheOtherLayers(Find find) {
        isStillFound(find);
    }

    @Test
    protected void everyBugMeetsACheck() {
        Set<KnownBug> met =
                oneOfEachBug().stream().filter(Find::runsTheCode).map(Find::bug).collect(Collectors.toSet());
        assertEquals(
                List.of(),
                BUGS.stream()
                        .filter(bug -> source().families().contains(bug.code().getDeclaringClass()))
                        .filter(bug -> !met.contains(bug))
                        .toList(),
                "no check finds these in the code; run `quorate bugs --all --record replay,conform,simulate`");
    }

    @Test
    protected void conformWasAskedAboutEveryBug() {
        assertEquals(
                List.of(),
                BUGS.stream()
                        .filter(bug -> CHECKS.applies(bug, CoreLayer.CONFORM) && !RECORDED.has(bug, CoreLayer.CONFORM))
                        .toList(),
                "run `quorate bugs --all --record conform`");
    }

    /** Reads the file itself, because {@link Findings} hides a line of an unknown bug, and the first of two alike. */
    @Test
    protected void everyRecordedFindIsRepeated() throws IOException {
        Set<String> repeated = repeated().map(Find::toString).collect(Collectors.toSet());
        assertEquals(
                List.of(),
                Files.readAllLines(Findings.file(Repository.ROOT, source())).stream()
                        .filter(line -> !line.endsWith(" | -") && !repeated.contains(line))
                        .toList());
    }

    @Test
    protected void everyBugTakesThePlaceOfAMethod() {
        BUGS.forEach(KnownBug::plant);
        assertEquals(BUGS.size(), BUGS.stream().map(KnownBug::name).distinct().count(), "different names");
    }

    @Test
    protected void everyMistakeInASpecIsRefuted() {
        BUGS.stream()
                .map(bug -> bug.about().model())
                .filter(model -> !model.isEmpty())
                .forEach(model -> assertTrue(
                        Repository.model(model).expectation().violates().isPresent(), model));
    }
}
