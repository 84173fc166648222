package dev.quorate.suite.randomspecs;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.conformance.engine.search.EngineBugs;
import dev.quorate.conformance.value.Value;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import net.jqwik.api.Shrinkable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Plants the faults again that the engine once had, and some that its shortcuts invite. Random specs must find them, and shrink to a readable one. */
class PlantedFaultsTest {
    private static final int MOST_SPECS = 50_000;
    private static final int MOST_LINES = 60;

    @TempDir
    private Path folder;

    @Tag("long")
    @ParameterizedTest(name = "{0}")
    @CsvSource("constantsFirst, Relation, split")
    void aRandomSpecShowsTheFault(String bug, String type, String method) {
        String spec = (String) EngineBugs.plant(type, method, bug)
                .call("dev.quorate.", Value.class, PlantedFaultsTest.class, "find", folder);
        System.out.println(bug + spec);
        assertFalse(spec.isEmpty(), "no spec shows the fault");
        assertTrue(spec.lines().count() <= MOST_LINES, spec);
    }

    @Tag("full")
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "fieldAsCell, Look, isComparison",
        "keyAsSum, StateRules, keyOf",
        "livenessWithView, ModelSearch, mergesStates",
        "ignoredSubstitution, Expressions, isSubstituted",
        "only64Cells, Cell, bit",
        "holdsTwice, Filters, holdsOnce",
        "sameFilter, Filters, extract",
        "alwaysBag, FunctionTable, isBag",
        "everythingComparable, ValueTable, place"
    })
    void aRandomSpecShowsTheRarerFault(String bug, String type, String method) {
        aRandomSpecShowsTheFault(bug, type, method);
    }

    /** The first spec on which the engine and TLC differ, shrunk; empty if there is none. */
    public static String find(Path folder) {
        return LongStream.range(0, MOST_SPECS)
                .mapToObj(seed -> new RandomSpec(Theme.GENERAL, seed, Set.of()))
                .filter(spec -> differs(spec, folder))
                .findFirst()
                .map(spec -> shrunk(spec, folder, new HashSet<>()).toString())
                .orElse("");
    }

    private static RandomSpec shrunk(RandomSpec spec, Path folder, Set<String> tried) {
        Optional<RandomSpec> simpler = spec.shrink()
                .map(Shrinkable::value)
                .filter(each -> tried.add(each.toString()) && differs(each, folder))
                .findFirst();
        return simpler.map(each -> shrunk(each, folder, tried)).orElse(spec);
    }

    private static boolean differs(RandomSpec spec, Path folder) {
        return !spec.compare(folder).difference().isEmpty();
    }
}
