package dev.quorate.suite.cli;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.checker.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Shows a puzzle, and tells its author what is wrong with it. */
class ShowPuzzleTest {
    @Test
    void theSolutionIsShownOnlyOnRequest() {
        Run task = Run.of("show", "any-log-wins");
        task.assertEnds(0, "goal    violate LeaderCompleteness in at most 8 moves");
        assertFalse(task.text().contains("timeout n3") || task.text().contains("hint"), task::text);
        Run.of("show", "--solution", "any-log-wins").assertEnds(0, "n3 violated LeaderCompleteness");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '!', textBlock = """
            raft/any-log-wins  ! raft/any-log-win  ! 2 ! my.txt:6: raft has no planted bug raft/any-log-win (did you mean
            raft/any-log-wins  ! abd/no-write-back ! 2 ! raft has no planted bug abd/no-write-back
            moves   8          ! moves many        ! 2 ! my.txt:8: expected a number of moves
            moves   8          ! goal Other        ! 2 ! a puzzle needs a line "moves"
            reason             ! task              ! 2 ! a puzzle has only one line "task"
            heal               ! timeout n9        ! 2 ! unknown node "n9"
            moves   8          ! moves 6           ! 1 ! the solution has 7 moves, but only 6 are allowed
            LeaderCompleteness ! ElectionSafety    ! 1 ! the solution does not violate ElectionSafety
            """)
    void aMistakeIsNamed(String right, String wrong, int status, String message, @TempDir Path folder)
            throws IOException {
        String text = Files.readString(Repository.ROOT.resolve("traces/puzzles/any-log-wins.txt"));
        assertTrue(text.contains(right));
        Path file = Files.writeString(folder.resolve("my.txt"), text.replace(right, wrong));
        Run.of("show", file.toString()).assertEnds(status, message);
    }
}
