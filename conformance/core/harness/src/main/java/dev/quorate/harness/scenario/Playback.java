package dev.quorate.harness.scenario;

import dev.quorate.checker.trace.Trace;
import java.util.List;
import java.util.function.Supplier;

/**
 * The result of playing a scenario.
 *
 * @param text the scenario, with what happened after each line
 * @param problems what is not as the scenario expects, or not as recorded
 * @param violated the names of the properties that were violated, whether that is recorded or not
 * @param trace creates a trace of the states that the cluster went through
 * @param log the steps of the nodes, for the spec to confirm
 */
public record Playback(
        String text, List<String> problems, List<String> violated, Supplier<Trace> trace, PlayedLog<?, ?, ?> log) {
    public Playback {
        problems = List.copyOf(problems);
        violated = List.copyOf(violated);
    }
}
