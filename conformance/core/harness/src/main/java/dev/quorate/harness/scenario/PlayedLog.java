package dev.quorate.harness.scenario;

import dev.quorate.checker.tlc.TlcOptions;
import dev.quorate.checker.value.Value;
import dev.quorate.checker.verdict.Status;
import dev.quorate.core.NodeId;
import dev.quorate.harness.binding.Binding;
import dev.quorate.harness.binding.Reaction;
import dev.quorate.harness.log.LogWriter;
import dev.quorate.harness.validation.Validation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The steps of a scenario, to decide whether they are a behaviour of the spec.
 *
 * @param initial the first states of the nodes, in order
 */
public record PlayedLog<S, E, M>(
        Binding<S, E, M> binding, Map<String, Value> constants, Map<NodeId, S> initial, List<Entry<S, E, M>> entries) {
    /**
     * A step of a node.
     *
     * @param place the file and the line of the scenario
     * @param refused whether the node has refused the event. Then the spec must not allow it, or let it change nothing
     */
    record Entry<S, E, M>(String place, Reaction<S, E, M> reaction, boolean refused) {}

    public PlayedLog {
        entries = List.copyOf(entries);
    }

    /**
     * Checks the steps. All of them are one log. Each refused event ends a log of its own, because it is not
     * part of the behaviour.
     *
     * @param library the folders of the specs
     * @return why the spec does not allow one of the steps; empty if it allows all
     */
    public List<String> check(List<Path> library, TlcOptions options) {
        List<Entry<S, E, M>> taken = new ArrayList<>();
        for (Entry<S, E, M> entry : entries) {
            taken.add(entry);
            if (entry.refused) {
                List<String> problem = problem(taken, validate(taken, library, options));
                if (!problem.isEmpty()) {
                    return problem;
                }
                taken.removeLast();
            }
        }
        return problem(taken, validate(taken, library, options));
    }

    private Validation validate(List<Entry<S, E, M>> steps, List<Path> library, TlcOptions options) {
        try {
            Path file = Files.createTempFile("quorate-play", ".ndjson");
            try {
                try (LogWriter<S, E, M> log = LogWriter.open(binding, List.copyOf(initial.keySet()), file)) {
                    log.init(initial);
                    steps.stream()
                            .map(Entry::reaction)
                            .forEach(step -> log.event(
                                    step.choice().node(), step.choice().event(), step.after(), step.sent(), Map.of()));
                }
                return Validation.of(
                        binding.spec(), loggedConstants(), List.of(file), library, options, progress -> {});
            } finally {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write the steps to a temporary file: " + e.getMessage(), e);
        }
    }

    /** In a log, nodes and commands are strings, and the header has the nodes. */
    private Map<String, Value> loggedConstants() {
        Map<String, Value> logged = new HashMap<>(constants);
        logged.remove("Node");
        logged.replaceAll((name, value) -> value instanceof Value.SetValue set
                ? Value.set(set.elements().stream()
                        .map(each -> Value.of(each.toString()))
                        .toList())
                : value);
        return logged;
    }

    private List<String> problem(List<Entry<S, E, M>> steps, Validation result) {
        if (result.status() == Status.UNDECIDED) {
            return List.of("cannot decide about " + binding.spec() + ": " + String.join("; ", result.story()));
        }
        // The first line of the log starts the cluster.
        int wrong = (int) result.explained() - 1;
        if (result.status() == Status.OK || (wrong >= 0 && steps.get(wrong).refused() && result.isDisabled())) {
            return List.of();
        }
        List<String> problem = new ArrayList<>();
        problem.add(
                wrong < 0
                        ? "the spec starts in another state"
                        : steps.get(wrong).place() + ": the spec does not allow what the code does");
        // The place in the temporary log means nothing to the reader.
        result.story().stream()
                .skip(1)
                .filter(line -> !line.startsWith("trace"))
                .forEach(line -> problem.add("  " + line));
        return Collections.unmodifiableList(problem);
    }
}
