package dev.quorate.toolkit.driver;

import static dev.quorate.toolkit.driver.SmallSpecs.spec;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Random automata whose mode is hidden. A refinement is tested with the same steps as code that may not refuse. */
@Tag("long")
@SuppressWarnings("unused") // The check looks for these methods by name.
class HiddenVariablesTest {
    private static final int MODES = 5;
    private static final int INPUTS = 5;

    @TempDir
    private Path folder;

    /** For each input and mode, the next mode; or 0 if the input is disabled. All count from 1. */
    private final int[][] table = new int[INPUTS][MODES];

    private final Set<List<Integer>> steps = new HashSet<>();

    /** It shows only how often it has taken the last input. */
    final class Automaton {
        record State(int count) {}

        private int mode = 1;
        private int count;

        void take(int input) {
            int next = table[input - 1][mode - 1];
            if (next > 0 && (input < INPUTS || count < 2)) {
                steps.add(List.of(mode, count, input));
                mode = next;
                count += input / INPUTS;
            }
        }

        State state() {
            return new State(count);
        }
    }

    static IntStream seeds() {
        return IntStream.range(0, 60);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aRefinementTakesEveryStep(int seed) {
        SplittableRandom random = new SplittableRandom(seed);
        for (int[] row : table) {
            Arrays.setAll(row, mode -> random.nextBoolean() ? 0 : 1 + random.nextInt(MODES));
        }
        table[0][0] = 2;
        String rows = Arrays.stream(table).map(Arrays::toString).collect(Collectors.joining(", ", "[", "]"));
        Spec spec = spec(folder, """
                VARIABLES mode, count
                Inputs == %d
                Table == %s
                Init == mode = 1 /\\ count = 0
                Take(i) == mode' = Table[i][mode] /\\ mode' > 0 /\\ count' = count + (i \\div Inputs) /\\ count' <= 2
                Next == \\E i \\in 1..Inputs : Take(i)
                """.formatted(INPUTS, rows.replace("[", "<<").replace("]", ">>")));
        spec.isFollowedBy(Automaton::new);
        Set<List<Integer>> all = Set.copyOf(steps);
        steps.clear();
        spec.asRefinement().isFollowedBy(Automaton::new);
        assertEquals(all, steps);
    }
}
