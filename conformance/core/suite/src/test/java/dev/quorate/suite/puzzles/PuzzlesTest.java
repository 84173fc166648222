package dev.quorate.suite.puzzles;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.checker.Repository;
import dev.quorate.harness.scenario.Playback;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Solves the committed puzzles on the JVM. The module {@code viewer} solves them in a browser. */
@Tag("long")
public class PuzzlesTest {
    /** The files of the committed puzzles. */
    public static List<Path> files() throws IOException {
        try (Stream<Path> all = Files.list(Repository.ROOT.resolve("traces/puzzles"))) {
            return all.sorted().toList();
        }
    }

    @ParameterizedTest
    @MethodSource("files")
    void theSolutionReachesTheGoalAndTheSetUpDoesNot(Path file) {
        Puzzle puzzle = Puzzle.read(file);
        assertEquals(List.of(), puzzle.play(puzzle.setUp()).violated());
        assertEquals(List.of(puzzle.goal()), puzzle.play(puzzle.whole()).violated());
        assertEquals(List.of(), puzzle.problems());
        assertTrue(
                puzzle.solution().size() <= puzzle.moves() && puzzle.solution().size() <= 12);
        assertFalse(puzzle.hints().isEmpty());
    }

    @ParameterizedTest
    @MethodSource("files")
    void theCorrectCodeSurvivesTheSameMoves(Path file) {
        Playback correct = Puzzle.read(file).whole().play();
        assertEquals(List.of(), correct.violated());
        assertEquals(List.of(), correct.problems());
    }
}
