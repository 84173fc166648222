package dev.quorate.checker.randomspecs;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.checker.isolated.engine.EngineBugs;
import dev.quorate.checker.value.Value;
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

    @Tag("soak")
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "constantsFirst, Relation, split, GENERAL",
        "fieldAsCell, Look, isComparison, GENERAL",
        "keyAsSum, StateRules, keyOf, GENERAL",
        "livenessWithView, LoadedModel, mergesStates, GENERAL",
        "ignoredSubstitution, Expressions, isSubstituted, GENERAL",
        "droppedHook, Expressions, solutions, CONJUNCTIONS",
        "blindView, LoadedModel, collect, GENERAL",
        "only64Cells, Cell, bit, MANY_CELLS",
        "holdsTwice, Filters, holdsOnce, FILTERS",
        "sameFilter, Filters, extract, FILTERS",
        "alwaysBag, FunctionTable, isBag, MAPS",
        "everythingComparable, ValueTable, place, GENERAL"
    })
    void aRandomSpecShowsTheFault(String bug, String type, String method, String theme) {
        String spec = (String) EngineBugs.plant(type, method, bug)
                .call("dev.quorate.", Value.class, PlantedFaultsTest.class, "find", folder, theme);
        System.out.println(bug + spec);
        assertFalse(spec.isEmpty(), "no spec shows the fault");
        assertTrue(spec.lines().count() <= MOST_LINES, spec);
    }

    /** The first spec on which the engine and TLC differ, shrunk; empty if there is none. */
    public static String find(Path folder, String theme) {
        return LongStream.range(0, MOST_SPECS)
                .mapToObj(seed -> new RandomSpec(Theme.valueOf(theme), seed, Set.of()))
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
