package dev.quorate.course.player;

import dev.quorate.checker.Repository;
import dev.quorate.checker.trace.Itf;
import dev.quorate.checker.trace.Trace;
import dev.quorate.checker.value.Value;
import dev.quorate.core.Command;
import dev.quorate.harness.binding.Binding;
import dev.quorate.harness.binding.Choice.AtNode;
import dev.quorate.harness.binding.WorldCodec;
import dev.quorate.harness.scenario.ScenarioFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The committed traces, as tests of scenarios use them. */
final class Committed {
    private Committed() {}

    static Trace trace(String name) {
        return Itf.read(Repository.TRACES.root().resolve(name + ".itf.json"));
    }

    /** A scenario of the repository, as the page gets it. */
    static Trace scenario(Path file) throws IOException {
        Trace trace = ScenarioFile.of(file.toString(), Files.readString(file))
                .play()
                .trace()
                .get();
        return Itf.parse(Itf.print(trace), file.toString());
    }

    static List<Path> scenarios() throws IOException {
        try (Stream<Path> files = Files.list(Repository.TRACES.root().resolve("scenarios"))) {
            return files.filter(file -> file.toString().endsWith(".txt"))
                    .sorted()
                    .toList();
        }
    }

    /** The names of all protocols, without those that only tests define. */
    static List<String> protocols() {
        return Binding.specs().stream()
                .filter(spec -> Files.isDirectory(Repository.TRACES.root().resolve(spec)))
                .toList();
    }

    /** The first scenario of each protocol, by the protocol's name. */
    static Map<String, Trace> firstScenarios() throws IOException {
        Map<String, Trace> first = new LinkedHashMap<>();
        for (Path file : scenarios()) {
            String protocol = ScenarioFile.of(file.toString(), Files.readString(file))
                    .binding()
                    .spec();
            if (!first.containsKey(protocol)) {
                first.put(protocol, scenario(file));
            }
        }
        return first;
    }

    /** The events at nodes in a trace, as far as correct code follows it. */
    static List<Trace.State> atNodes(Trace trace) {
        return trace
                .states()
                .subList(1, trace.header().refusedAt().orElse(trace.states().size()))
                .stream()
                .filter(state -> fields(state).containsKey("node"))
                .toList();
    }

    static Map<String, Value> fields(Trace.State state) {
        return ((Value.Rec) state.event().orElseThrow()).fields();
    }

    /** Takes the steps of a trace again, from its initial state, as far as a reader can choose them. */
    static Scenario<?, ?, ?, ?> again(Trace trace) {
        Scenario<?, ?, ?, ?> scenario = Scenario.of(trace);
        scenario.follow("1");
        WorldCodec<?, ?, ?> codec =
                new WorldCodec<>(Binding.of(trace.header().spec()).orElseThrow());
        for (Trace.State state : atNodes(trace)) {
            Map<String, Value> fields = fields(state);
            if (fields.get("type").equals(Value.of("Restart"))) {
                scenario.take("crash " + fields.get("node"));
            }
            Object event = codec.event(state.event().orElseThrow());
            Value command = fields.getOrDefault("command", fields.getOrDefault("value", Value.model("x")));
            Optional<String> line = scenario.offers(new Command(command.toString())).stream()
                    .filter(offer -> offer.choices().get(0) instanceof AtNode<?, ?> step
                            && step.event().equals(event))
                    .<String>map(Offer::line)
                    .findFirst();
            if (line.isEmpty()) {
                // Some models have steps that the page does not offer, such as a change of the members.
                break;
            }
            scenario.take(line.get());
        }
        return scenario;
    }
}
