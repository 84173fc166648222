package dev.quorate.suite.bugs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.suite.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Plants each bug of the catalogue, and repeats every find that {@code findings.txt} records. CI repeats at least one
 * find of each bug and of each layer. The last tier repeats the others.
 */
class PlantedBugsTest {
    private static final List<KnownBug> BUGS = BugCatalog.all();
    private static final Findings RECORDED = Findings.recorded();
    private static final BugChecks CHECKS = new BugChecks(Repository.CATALOG, Repository.ROOT);

    /** All finds of these layers take a few seconds together. */
    private static final Set<Layer> CHEAP = EnumSet.of(Layer.REPLAY, Layer.WALK, Layer.SIMULATE);

    /** These layers name a property, which must stay the same. The others name a field or a line, which may change. */
    private static final Set<Layer> BY_PROPERTY = EnumSet.of(Layer.MODEL_CHECK, Layer.REPLICAS, Layer.RACES);

    private record Find(KnownBug bug, BugFinding known) {
        Layer layer() {
            return known.layer();
        }

        /** The model check runs a spec with the same mistake, and not the code with the bug. */
        boolean runsTheCode() {
            return layer() != Layer.MODEL_CHECK;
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

    private static Stream<Find> all() {
        return BUGS.stream().flatMap(PlantedBugsTest::finds);
    }

    static Set<Find> inCi() {
        Set<Find> chosen = new LinkedHashSet<>();
        for (KnownBug bug : BUGS) {
            List<Find> cheap =
                    finds(bug).filter(find -> CHEAP.contains(find.layer())).toList();
            chosen.addAll(
                    cheap.isEmpty()
                            ? finds(bug).filter(Find::runsTheCode).limit(1).toList()
                            : cheap);
        }
        for (Layer layer : Layer.values()) {
            all().filter(find -> find.layer() == layer).findFirst().ifPresent(chosen::add);
        }
        return chosen;
    }

    static Stream<Find> inTheLastTier() {
        Set<Find> done = inCi();
        return all().filter(find -> !done.contains(find));
    }

    private static Stream<Find> repeated() {
        return Stream.concat(inCi().stream(), inTheLastTier());
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("inCi")
    @Tag("long")
    void isStillFound(Find find) {
        Optional<BugFinding> found = CHECKS.confirm(find.bug, find.known);
        assertTrue(found.isPresent(), () -> "not found any more: " + find);
        if (BY_PROPERTY.contains(find.layer())) {
            assertEquals(find.known.what(), found.get().what(), find::toString);
        }
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("inTheLastTier")
    @Tag("full")
    void isStillFoundByTheOtherLayers(Find find) {
        isStillFound(find);
    }

    /** The other layers try the correct code with each find. This one takes too long for that. */
    @Test
    @Tag("full")
    void theCorrectMailboxHasNoRace() throws IOException, InterruptedException {
        assertTrue(MailboxRaces.isRight(Optional.empty()));
    }

    @Test
    void everyBugMeetsACheckInCi() {
        Set<KnownBug> met =
                inCi().stream().filter(Find::runsTheCode).map(Find::bug).collect(Collectors.toSet());
        assertEquals(
                List.of(),
                BUGS.stream().filter(bug -> !met.contains(bug)).toList(),
                "no check finds these in the code; run `quorate bugs --all --record replay,conform,simulate`");
    }

    @Test
    void conformWasAskedAboutEveryBug() {
        assertEquals(
                List.of(),
                BUGS.stream()
                        .filter(bug -> CHECKS.applies(bug, Layer.CONFORM) && !RECORDED.has(bug, Layer.CONFORM))
                        .toList(),
                "run `quorate bugs --all --record conform`");
    }

    /** The judge allows every safe design. So it must find each bug that is not excused here. */
    @Test
    void theJudgeFindsTheBugsOfRaft() {
        Set<String> excused = Set.of(
                // These cost time, memory or availability. They break no rule of safety.
                "raft/ignored-term",
                "raft/leader-stands",
                "raft-complete/commands-during-transfer",
                "raft-complete/disloyal-pre-vote",
                "raft-complete/no-flow-control",
                "raft-complete/only-latest-configuration",
                "raft-complete/removed-leader",
                "raft-complete/slow-backtracking",
                "raft-complete/standing-learner",
                // A miss: this one does return stale reads. Only a free walk finds them.
                "raft-complete/abort-restores-lease",
                // No harm is known: the quorum that commits a change has heard from the leader later than the old one.
                "raft-complete/lease-outlives-membership");
        assertEquals(
                excused,
                BUGS.stream()
                        .filter(bug -> bug.family().spec().startsWith("raft"))
                        .filter(bug -> RECORDED.of(bug, Layer.JUDGE).isEmpty())
                        .map(KnownBug::name)
                        .collect(Collectors.toSet()),
                "run `quorate bugs NAME --record JUDGE`");
    }

    /** Reads the file itself, because {@link Findings} hides a line of an unknown bug, and the first of two alike. */
    @Test
    void everyRecordedFindIsRepeated() throws IOException {
        Set<String> repeated = repeated().map(Find::toString).collect(Collectors.toSet());
        assertEquals(
                List.of(),
                Files.readAllLines(Repository.ROOT.resolve(Findings.FILE)).stream()
                        .filter(line -> !line.endsWith(" | -") && !repeated.contains(line))
                        .toList());
    }

    @Test
    void theArchitectureCountsTheFindsThatAreRepeated() throws IOException {
        String page = Files.readString(Repository.ROOT.resolve("conformance/ARCHITECTURE.md"))
                .replaceAll("\\s+", " ");
        List<KnownBug> shipped =
                BUGS.stream().filter(bug -> bug.about().seen().length > 0).toList();
        for (String sentence : List.of(
                "Other systems have had %d of them:".formatted(shipped.size()),
                "The comparison of each step finds %d of the %d, simulation %d, and the check of its logs %d."
                        .formatted(
                                count(shipped, Layer.CONFORM),
                                shipped.size(),
                                count(shipped, Layer.SIMULATE),
                                count(shipped, Layer.VALIDATE)),
                "For %d of them, we also made the same mistake in the spec,"
                        .formatted(count(shipped, Layer.MODEL_CHECK)))) {
            assertTrue(page.contains(sentence), sentence);
        }
        for (Layer layer : Layer.values()) {
            assertFalse(count(shipped, layer) == shipped.size(), "the page says that no check finds them all");
        }
    }

    private static long count(List<KnownBug> bugs, Layer layer) {
        return repeated()
                .filter(find -> find.layer() == layer && bugs.contains(find.bug))
                .count();
    }
}
