package dev.quorate.suite.cli;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.verdict.Escaped;
import dev.quorate.suite.puzzles.Puzzle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** Prints puzzles, for {@code quorate show}. */
final class Puzzles {
    private static final String SUFFIX = ".txt";

    @Option(names = "--solution", description = "Also print the hints, play the solution, and say why the rule exists.")
    private boolean solution;

    private static Path folder(Home home) {
        return home.traces().root().resolve("puzzles");
    }

    /** The file with this path, or else the committed puzzle with this name; empty if it is not a puzzle. */
    static Optional<Path> file(String name, Home home) {
        return Stream.of(Path.of(name), folder(home).resolve(name + SUFFIX))
                .filter(Files::isRegularFile)
                .findFirst()
                .filter(file -> file.toString().toLowerCase(Locale.ROOT).endsWith(SUFFIX) && Puzzle.isPuzzle(file));
    }

    /** The names of the committed puzzles. */
    static List<String> names(Home home) {
        return Scenarios.namesIn(folder(home));
    }

    static void list(Home home, Console console) {
        console.text("\nPuzzles");
        for (String name : names(home)) {
            Path file = folder(home).resolve(name + SUFFIX);
            console.line("  %-28s %s", name, Puzzle.read(file).title());
        }
    }

    /**
     * Reads the one puzzle that a command line names.
     *
     * @throws BadInputException if it names more
     */
    static Puzzle read(List<String> names, Home home) {
        if (names.size() > 1) {
            throw new BadInputException("expected only one puzzle, found " + String.join(", ", names));
        }
        return Puzzle.read(file(names.get(0), home).orElseThrow());
    }

    /** Plays the set-up of a puzzle, and states the task. */
    void print(Puzzle puzzle, String name, Console console) {
        String played = puzzle.play(solution ? puzzle.whole() : puzzle.setUp()).text();
        played.replaceAll("\n{3,}", "\n\n").strip().lines().forEach(console::text);
        console.text("");
        print("bug", puzzle.bug().about().value(), console);
        print("task", puzzle.task(), console);
        print("goal", "violate " + puzzle.goal() + " in at most " + puzzle.moves() + " moves", console);
        if (solution) {
            puzzle.hints().forEach(hint -> print("hint", hint, console));
            print("reason", puzzle.reason(), console);
        } else {
            console.line("%nTo play it in a browser: quorate show --html puzzle.html %s", Escaped.shell(name));
        }
    }

    private static void print(String label, String text, Console console) {
        List<String> lines = text.replaceAll("(.{1,90})( |$)", "$1\n").lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            console.line("%-8s%s", i == 0 ? label : "", lines.get(i));
        }
    }
}
