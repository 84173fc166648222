package dev.quorate.checker.randomspecs;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.checker.compiler.CompilerBugs;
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

/** Plants faults that the compiler's shortcuts invite. Random specs must find them, and shrink to a readable one. */
class PlantedFaultsTest {
    private static final int MOST_SPECS = 50_000;
    private static final int MOST_LINES = 60;

    @TempDir
    private Path folder;

    @Tag("soak")
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "everythingComparable, ILL_TYPED",
        "blindKey, NESTED",
        "lostChange, GENERAL",
        "only30Variables, MANY_CELLS",
        "lazyWitness, FILTERS",
        "noRenaming, GENERAL",
        "appendedElement, FILTERS",
        "rightFirst, MAPS",
        "uncheckedStep, GENERAL",
        "lostFairness, GENERAL",
        "lostLasso, GENERAL"
    })
    void aRandomSpecShowsTheFault(String bug, String theme) {
        String spec = (String) CompilerBugs.plant(bug)
                .call("dev.quorate.", Value.class, PlantedFaultsTest.class, "find", folder, theme);
        System.out.println(bug + spec);
        assertFalse(spec.isEmpty(), "no spec shows the fault");
        assertTrue(spec.lines().count() <= MOST_LINES, spec);
    }

    /** The first spec on which the checkers differ, shrunk; empty if there is none. */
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
