package dev.quorate.suite.puzzles;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.harness.scenario.ScenarioFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Separates the lines of a puzzle from those of its scenario. */
final class PuzzleFile {
    private static final String SOLUTION = "solution";
    private static final Set<String> KEYS = Set.of("bug", "goal", "moves", "task", "hint", "reason", SOLUTION);

    private final String name;
    private final List<Field> fields = new ArrayList<>();

    /** The scenario. The puzzle's own lines are empty in it, so that messages have the right line numbers. */
    private final List<String> scenario = new ArrayList<>();

    /** A line of the puzzle, with the indented lines after it. Lines count from 1. */
    record Field(int line, String key, String text) {}

    PuzzleFile(String name, String text) {
        this.name = name;
        boolean inField = false;
        for (String line : text.lines().toList()) {
            String key = line.split("\\s", 2)[0];
            if (KEYS.contains(key)) {
                fields.add(new Field(
                        scenario.size() + 1, key, line.substring(key.length()).strip()));
                inField = !key.equals(SOLUTION);
            } else if (inField && key.isEmpty() && !line.isBlank()) {
                Field last = fields.removeLast();
                fields.add(new Field(last.line(), last.key(), (last.text() + " " + line.strip()).strip()));
            } else {
                inField = false;
            }
            scenario.add(inField || key.equals(SOLUTION) ? "" : line);
        }
    }

    /** Whether this is a puzzle, and not a plain scenario. */
    boolean isPuzzle() {
        return !fields.isEmpty();
    }

    List<Field> all(String key) {
        return fields.stream().filter(field -> field.key().equals(key)).toList();
    }

    /** The line that a puzzle has exactly once. */
    Field one(String key) {
        List<Field> found = all(key);
        if (found.isEmpty()) {
            throw new BadInputException(name + ": a puzzle needs a line \"" + key + "\"; see docs/scenarios.md");
        } else if (found.size() > 1) {
            throw wrong(found.get(1), "a puzzle has only one line \"" + key + "\"");
        } else if (found.get(0).text().isEmpty() && !key.equals(SOLUTION)) {
            throw wrong(found.get(0), "expected a text after \"" + key + "\"");
        }
        return found.get(0);
    }

    BadInputException wrong(Field field, String problem) {
        return new BadInputException(name + ":" + field.line() + ": " + problem);
    }

    /** The scenario up to the solution. */
    ScenarioFile setUp() {
        return ScenarioFile.of(
                name, String.join("\n", scenario.subList(0, one(SOLUTION).line())));
    }

    /** The scenario with the solution. */
    ScenarioFile whole() {
        return ScenarioFile.of(name, String.join("\n", scenario));
    }

    /** The lines of the solution, with its comments. */
    List<String> solution() {
        return scenario.subList(one(SOLUTION).line(), scenario.size());
    }
}
