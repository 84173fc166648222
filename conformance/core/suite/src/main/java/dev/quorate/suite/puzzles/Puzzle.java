package dev.quorate.suite.puzzles;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.Similar;
import dev.quorate.checker.model.TextFile;
import dev.quorate.harness.page.TracePage;
import dev.quorate.harness.scenario.Playback;
import dev.quorate.harness.scenario.ScenarioFile;
import dev.quorate.suite.bugs.BugCatalog;
import dev.quorate.suite.bugs.BugStory;
import dev.quorate.suite.bugs.KnownBug;
import dev.quorate.suite.puzzles.PuzzleFile.Field;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A scenario that runs with a planted bug. A reader continues it, and has a few moves to violate a property. A move is
 * one line of a scenario. {@code docs/scenarios.md} describes the format.
 *
 * @param setUp the scenario that a reader continues
 * @param whole the same, followed by the solution
 * @param goal the name of the property. No other one is checked: the bug may violate others on the way
 * @param moves the number of moves that a reader has
 * @param task the goal in plain words
 * @param reason why the rule exists that the bug switches off
 * @param solution the moves of one solution
 */
public record Puzzle(
        ScenarioFile setUp,
        ScenarioFile whole,
        KnownBug bug,
        String goal,
        int moves,
        String task,
        List<String> hints,
        String reason,
        List<Move> solution) {
    /**
     * A move of a solution.
     *
     * @param line its line in the scenario
     * @param comment the comment above it; empty if it has none
     */
    public record Move(String line, String comment) {}

    /**
     * Whether a scenario file is a puzzle.
     *
     * @throws BadInputException if it cannot be read
     */
    public static boolean isPuzzle(Path file) {
        return new PuzzleFile(file.toString(), TextFile.read(file)).isPuzzle();
    }

    /**
     * Reads a puzzle.
     *
     * @throws BadInputException if the file cannot be read, or is not a puzzle
     */
    public static Puzzle read(Path file) {
        return of(file.getFileName().toString(), TextFile.read(file));
    }

    /**
     * Parses a puzzle.
     *
     * @param name the name of the file in messages
     * @throws BadInputException if a line of the puzzle is missing or wrong
     */
    public static Puzzle of(String name, String text) {
        PuzzleFile file = new PuzzleFile(name, text);
        Field moves = file.one("moves");
        if (!moves.text().matches("[1-9][0-9]{0,2}")) {
            throw file.wrong(moves, "expected a number of moves from 1 to 999, found " + moves.text());
        }
        return new Puzzle(
                file.setUp(),
                file.whole(),
                bug(file),
                file.one("goal").text(),
                Integer.parseInt(moves.text()),
                file.one("task").text(),
                file.all("hint").stream().map(Field::text).toList(),
                file.one("reason").text(),
                moves(file.solution()));
    }

    private static KnownBug bug(PuzzleFile file) {
        Field line = file.one("bug");
        String spec = file.setUp().binding().spec();
        List<KnownBug> bugs = BugCatalog.all().stream()
                .filter(bug -> bug.family().spec().equals(spec))
                .toList();
        return bugs.stream()
                .filter(bug -> bug.name().equals(line.text()))
                .findFirst()
                .orElseThrow(() -> file.wrong(
                        line,
                        spec + " has no planted bug " + line.text()
                                + Similar.to(
                                        line.text(),
                                        bugs.stream().map(KnownBug::name).toList())
                                + "; `quorate bugs` lists them"));
    }

    private static List<Move> moves(List<String> lines) {
        List<Move> moves = new ArrayList<>();
        List<String> comment = new ArrayList<>();
        for (String line : lines.stream().map(String::strip).toList()) {
            if (line.startsWith("#")) {
                comment.add(line.substring(1).strip());
            } else if (!line.isEmpty()) {
                moves.add(new Move(line, String.join(" ", comment)));
                comment.clear();
            }
        }
        return List.copyOf(moves);
    }

    /** The first sentence of the first comment. */
    public String title() {
        return setUp.title();
    }

    /**
     * Plays the set-up, or the whole scenario, with the bug.
     *
     * @throws BadInputException if a line has no meaning, or is impossible
     */
    public Playback play(ScenarioFile scenario) {
        return scenario.play(bug.binding(), goal::equals);
    }

    /**
     * The page on which a reader plays.
     *
     * @param home the folder with Quorate's sources. Without them, the page does not show the code of the bug
     */
    public String page(TracePage pages, Path home) {
        String right = BugStory.source(bug.type(), bug.about().method(), home).orElse("");
        String wrong = BugStory.source(
                        bug.code().getDeclaringClass(), bug.code().getName(), home)
                .orElse("");
        return pages.ofPuzzle(
                setUp.name().replace(".txt", ""),
                play(setUp).trace().get(),
                Map.of(
                        "bug", bug.name(),
                        "mistake", bug.about().value(),
                        "right", right,
                        "wrong", wrong,
                        "goal", goal,
                        "moves", moves,
                        "task", task,
                        "hints", hints,
                        "reason", reason,
                        "solution", solution));
    }

    /** What is wrong with this puzzle; nothing if its solution, and only that, reaches the goal within the moves. */
    public List<String> problems() {
        List<String> problems = new ArrayList<>(play(setUp).problems());
        if (play(whole).violated().isEmpty()) {
            problems.add(whole.name() + ": the solution does not violate " + goal);
        }
        if (solution.size() > moves) {
            problems.add(whole.name() + ": the solution has " + solution.size() + " moves, but only " + moves
                    + " are allowed");
        }
        return problems;
    }
}
