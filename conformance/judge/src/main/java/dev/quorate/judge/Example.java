package dev.quorate.judge;

import dev.quorate.checker.model.AtomicFile;
import java.nio.file.Path;
import java.util.List;

/**
 * A scenario that was saved.
 *
 * @param what what goes wrong at its end
 * @param events its length, without ticks
 * @param page shows it in a browser
 */
public record Example(String what, int events, Path file, Path page) {
    /** Saves a scenario, with what the nodes report in it. Its first lines say what goes wrong. */
    static Example of(String what, Scenario scenario, Subject subject, Path folder, String name) {
        JudgedRun run = scenario.play(subject);
        String text = ScenarioText.write(Replayed.problems(run, List.of()), scenario, run.history());
        long events = scenario.lines().stream()
                .filter(line -> line.verb() != Verb.TICK)
                .count();
        return new Example(what, (int) events, save(folder, name, text), Picture.save(run, List.of(), folder, name));
    }

    static Path save(Path folder, String name, String text) {
        Path file = folder.resolve(name + ".txt");
        AtomicFile.write(file, text);
        return file;
    }
}
