package dev.quorate.checker.randomspecs;

import static org.junit.jupiter.api.Assertions.assertEquals;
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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Plants faults that the compiler's shortcuts invite. Random specs must find each. */
class PlantedFaultsTest {
    private static final int MOST_SPECS = 2_000;
    private static final int MOST_LINES = 60;

    @TempDir
    private Path folder;

    @Tag("full")
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "everythingComparable, ILL_TYPED",
        "blindKey, NESTED",
        "lostChange, GENERAL",
        "only30Variables, MANY_CELLS",
        "noRenaming, GENERAL",
        "appendedElement, FILTERS",
        "rightFirst, MAPS",
        "uncheckedStep, GENERAL",
        "lostFairness, GENERAL",
        "lostLasso, GENERAL"
    })
    void aRandomSpecShowsTheFault(String bug, String theme) {
        long seed = (long) withBug(bug, "firstSeed", folder, theme);

        assertTrue(seed >= 0, "no spec shows the fault");
        assertEquals("", specOf(theme, seed).compare(folder).difference(), "it differs without the fault, too");
    }

    @Tag("soak")
    @Test
    void suchASpecShrinksToAReadableOne() {
        String spec = (String) withBug("uncheckedStep", "firstShrunk", folder, "GENERAL");

        assertTrue(spec.lines().count() <= MOST_LINES, spec);
    }

    private static Object withBug(String bug, String method, Object... arguments) {
        return CompilerBugs.plant(bug).call("dev.quorate.", Value.class, PlantedFaultsTest.class, method, arguments);
    }

    /** The first seed for whose spec the checkers differ; -1 if there is none. */
    public static long firstSeed(Path folder, String theme) {
        return LongStream.range(0, MOST_SPECS)
                .filter(seed -> differs(specOf(theme, seed), folder))
                .findFirst()
                .orElse(-1);
    }

    /** That spec, shrunk. */
    public static String firstShrunk(Path folder, String theme) {
        return shrunk(specOf(theme, firstSeed(folder, theme)), folder, new HashSet<>())
                .toString();
    }

    private static RandomSpec specOf(String theme, long seed) {
        return new RandomSpec(Theme.valueOf(theme), seed, Set.of());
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
