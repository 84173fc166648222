package dev.quorate.harness.relay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.checker.check.Checks;
import dev.quorate.checker.check.Engine;
import dev.quorate.checker.check.ModelOutcome;
import dev.quorate.checker.graph.SpecSteps;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.model.ModelFile;
import dev.quorate.checker.tlc.TlcOptions;
import dev.quorate.checker.trace.Itf;
import dev.quorate.checker.trace.Trace;
import dev.quorate.checker.trace.Traces;
import dev.quorate.checker.value.Value;
import dev.quorate.checker.value.ValueParser;
import dev.quorate.checker.verdict.Status;
import dev.quorate.core.NodeId;
import dev.quorate.harness.check.CodeChecks;
import dev.quorate.harness.check.ProtocolModel;
import dev.quorate.harness.log.LogWriter;
import dev.quorate.harness.simulation.LogObserver;
import dev.quorate.harness.simulation.Observer;
import dev.quorate.harness.simulation.Profile;
import dev.quorate.harness.simulation.Profile.Setting;
import dev.quorate.harness.simulation.ReadMode;
import dev.quorate.harness.simulation.Simulator;
import dev.quorate.harness.trace.CoverageTraces;
import dev.quorate.harness.trace.Replay;
import dev.quorate.harness.validation.Validation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs every check of the harness on a protocol with FIFO channels. */
class RelayTest {
    private static final Path SPECS = Path.of("src/test/resources/specs");
    private static final List<Path> LIBRARY = List.of(SPECS.resolve("relay"));

    @TempDir
    private Path folder;

    @Test
    void aTestCanPassItsOwnCode() {
        ProtocolModel model = ProtocolModel.of(cfg("plain"));
        assertTrue(model.isFollowedBy(new RelayBinding()).conforms());
        AssertionError error =
                assertThrows(AssertionError.class, () -> model.isFollowedBy(new RelayBinding.ForgetsOne()));
        assertTrue(error.getMessage().contains("the code does not do what the spec does"), error::getMessage);
    }

    @Tag("full")
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            relay-wrong-order | false | Receive | network[<<
            relay-forgets-one | false | Count   | network[<<
            relay-forgets-one | true  | Count   | network[<<
            relay-no-hang-up  | false | Restart | closed
            """)
    void aPlantedBugIsFound(String spec, boolean byTlc, String event, String difference) throws IOException {
        Path models = Files.createDirectories(folder.resolve("relay/models"));
        for (String module : List.of("Relay.tla", "MCRelay.tla")) {
            Files.copy(
                    SPECS.resolve("relay").resolve(module),
                    folder.resolve("relay").resolve(module));
        }
        Path file = models.resolve("faulty.cfg");
        Files.writeString(file, "\\* @spec " + spec + "\n" + Files.readString(cfg("plain")));

        CodeChecks checks = new CodeChecks(
                new Checks(LIBRARY, TlcOptions.DEFAULT, folder, byTlc ? Engine.TLC : Engine.STEPS), new Traces(folder));
        ModelOutcome outcome = checks.conform(ModelFile.read(file), line -> {});
        String story = String.join("\n", outcome.problems());
        assertEquals(Status.FAILED, outcome.status(), story);
        assertTrue(
                story.lines()
                        .anyMatch(line -> line.startsWith("event")
                                && line.contains(event.equals("Receive") ? "receives" : event)),
                story);
        assertTrue(story.lines().anyMatch(line -> line.startsWith("differs") && line.contains(difference)), story);
        assertTrue(story.contains(".itf.json"), story);
    }

    /** The engine refuses such a spec, so TLC records its steps. */
    @Tag("full")
    @Test
    void aStepThatChangesAnotherNodeIsFound() throws IOException {
        Path models = Files.createDirectories(folder.resolve("relay/models"));
        Files.copy(SPECS.resolve("relay/MCRelay.tla"), folder.resolve("relay/MCRelay.tla"));
        Files.writeString(
                folder.resolve("relay/Relay.tla"),
                Files.readString(SPECS.resolve("relay/Relay.tla"))
                        .replace("[nodes EXCEPT ![n] = s]", "[p \\in Node |-> IF p = n THEN s ELSE InitialNode]"));
        ProtocolModel model = ProtocolModel.of(Files.copy(cfg("plain"), models.resolve("plain.cfg")));

        AssertionError error = assertThrows(AssertionError.class, () -> model.isFollowedBy(new RelayBinding()));
        assertTrue(error.getMessage().contains("the step changes more than its own node"), error::getMessage);
    }

    @Tag("long")
    @Test
    void everyInitialStateOfTheSpecIsCompared() throws IOException {
        Path models = Files.createDirectories(folder.resolve("relay/models"));
        Files.copy(SPECS.resolve("relay/MCRelay.tla"), folder.resolve("relay/MCRelay.tla"));
        Files.writeString(
                folder.resolve("relay/Relay.tla"),
                Files.readString(SPECS.resolve("relay/Relay.tla"))
                        .replace(
                                "nodes = [n \\in Node |-> InitialNode]",
                                "\\E k \\in 0..1 : nodes = [n \\in Node |-> [InitialNode EXCEPT !.number = k]]"));
        Model model = ModelFile.read(Files.copy(cfg("plain"), models.resolve("plain.cfg")));

        SpecSteps steps = new Checks(List.of(), TlcOptions.DEFAULT, folder)
                .steps(model, SpecSteps.Kind.PROTOCOL, line -> {})
                .steps()
                .orElseThrow();
        assertEquals(6, steps.initial().size(), "two states for each of three nodes");
    }

    @Tag("full")
    @ParameterizedTest
    @ValueSource(strings = {"small", "plain"})
    void theCodeConformsSaysTheEngineAndSoDoesTlc(String name) {
        CodeChecks both =
                new CodeChecks(new Checks(LIBRARY, TlcOptions.DEFAULT, folder, Engine.BOTH), new Traces(folder));
        ModelOutcome outcome = both.conform(model(name), line -> {});
        assertEquals(Status.OK, outcome.status(), () -> String.join("\n", outcome.problems()));
    }

    @Tag("full")
    @Test
    void aTraceIsReplayedAndAWrongTraceIsRefused() {
        Model model = model("plain");
        CodeChecks checks =
                new CodeChecks(new Checks(LIBRARY, TlcOptions.DEFAULT, folder, Engine.TLC), new Traces(folder));
        List<Trace> traces = CoverageTraces.of(
                model, checks.checks().steps(model, SpecSteps.Kind.PROTOCOL, line -> {}), new BitSet());
        assertTrue(traces.size() > 0, "there are coverage traces");
        for (Trace trace : traces) {
            Itf.write(trace, folder.resolve("trace.itf.json"));
            Trace read = Itf.read(folder.resolve("trace.itf.json"));
            assertEquals(Replay.of(read, "it").differences(), List.of());
        }
        Trace trace = traces.get(0);
        List<Trace.State> states = new ArrayList<>(trace.states());
        Map<String, Value> first = new TreeMap<>(states.get(0).values());
        first.put("network", ValueParser.parse("{}"));
        states.set(0, new Trace.State(Optional.empty(), first));
        assertRefused(trace, states, "not a function from pairs of nodes to sequences");

        states = new ArrayList<>(trace.states());
        Value receipt = ValueParser.parse("[type |-> \"Receive\", node |-> n2, message |-> "
                + "[type |-> \"Count\", from |-> n1, to |-> n2, number |-> 7]]");
        states.set(1, new Trace.State(Optional.of(receipt), states.get(0).values()));
        assertRefused(trace, states, "not the next one on a channel");

        Value disconnect = ValueParser.parse("[type |-> \"Disconnect\", between |-> {n1, n2}]");
        Map<String, Value> opened = new TreeMap<>(states.get(0).values());
        opened.put("network", ValueParser.parse("(<<n1, n2>> :> <<>>)"));
        states.set(1, new Trace.State(Optional.of(disconnect), opened));
        assertRefused(trace, states, "network[<<n1, n2>>]: the trace <<>>, the event closed");
    }

    private static void assertRefused(Trace trace, List<Trace.State> states, String why) {
        Trace wrong = new Trace(trace.header(), trace.variables(), states, trace.loop());
        BadInputException refusal = assertThrows(BadInputException.class, () -> Replay.of(wrong, "it"));
        assertTrue(refusal.getMessage().contains(why), refusal::getMessage);
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = {"calm", "lossy", "partitions", "crashes", "chaos"})
    void aConnectionDeliversEveryMessageInOrder(String profile) {
        InOrder observer = new InOrder();
        Simulator.Result result = Simulator.simulate(
                new RelayBinding(),
                new Simulator.Options(
                        3,
                        1,
                        50_000,
                        5_000,
                        Optional.empty(),
                        Profile.of(profile).with(Setting.CLIENTS, 0),
                        ReadMode.LOG),
                observer,
                line -> {});
        assertEquals(Optional.empty(), result.violation());
        assertEquals(List.of(), observer.wrong);
        assertTrue(
                result.statistics().of("numbers received") > 1000,
                () -> result.statistics().all().toString());
        if (Set.of("lossy", "chaos").contains(profile)) {
            assertTrue(
                    result.statistics().of("connections broken") > 10,
                    () -> result.statistics().all().toString());
        }
    }

    @Tag("long")
    @Test
    void theLogsOfSimulationsAreBehavioursOfTheSpec() throws IOException {
        List<Path> logs = new ArrayList<>();
        for (String profile : List.of("lossy", "partitions", "crashes", "chaos")) {
            logs.add(log(profile, 3_000));
        }
        for (Path log : logs) {
            Validation validation = validate(log);
            assertEquals(
                    Status.OK, validation.status(), () -> validation.story().toString());
        }
    }

    @Test
    void aLogWithASkippedMessageIsRefused() throws IOException {
        Path file = log("calm", 300);
        List<String> lines = new ArrayList<>(Files.readAllLines(file));
        // The follower now receives a message before the Welcome that was sent first.
        int at = 0;
        while (!lines.get(at).matches(".*\"message\":\\{[^}]*\"type\":\"Welcome\".*")) {
            at++;
        }
        lines.remove(at);
        for (int i = at; i < lines.size(); i++) {
            lines.set(i, lines.get(i).replaceFirst("\"seq\":\\d+", "\"seq\":" + i));
        }
        Files.write(file, lines);
        Validation validation = validate(file);
        assertEquals(Status.FAILED, validation.status());
        assertTrue(
                String.join(" ", validation.story()).contains("not the next one on its channel"),
                () -> validation.story().toString());
    }

    /** The spec does not allow a node to count without followers, so such a line would be unexplained. */
    @Test
    void aRefusedEventIsNotLogged() throws IOException {
        Path file = folder.resolve("refused.ndjson");
        RelayBinding binding = new RelayBinding();
        NodeId node = new NodeId("n1");
        Node alone = new Relay(Relay.Fault.NONE).initial(node);
        try (LogWriter<Node, Event, Message> writer = LogWriter.open(binding, List.of(node), file)) {
            LogObserver<Node, Event, Message> observer = new LogObserver<>(writer);
            observer.started(Map.of(node, alone));
            observer.stepped(node, new Event.Count(node), alone, Set.of(), Map.of());
        }
        assertEquals(2, Files.readAllLines(file).size(), "the header and Init");
    }

    private Path log(String profile, long steps) throws IOException {
        Path file = folder.resolve(profile + ".ndjson");
        RelayBinding binding = new RelayBinding();
        Simulator.Options options = new Simulator.Options(
                3, 7, steps, 1_000, Optional.empty(), Profile.of(profile).with(Setting.CLIENTS, 0), ReadMode.LOG);
        try (LogWriter<Node, Event, Message> writer = LogWriter.open(binding, options.nodeIds(), file)) {
            Simulator.simulate(binding, options, new LogObserver<>(writer), line -> {});
        }
        return file;
    }

    private static Validation validate(Path log) {
        // The folder of the user's spec is enough: TraceLog.tla is in the checker's jar.
        return Validation.of("relay", List.of(log), List.of(LIBRARY.get(0)), TlcOptions.DEFAULT, line -> {});
    }

    /** Checks that the numbers that a follower receives after a Welcome have no gaps. */
    private static final class InOrder implements Observer<Node, Event, Message> {
        private final Map<NodeId, Integer> next = new HashMap<>();
        private final List<String> wrong = new ArrayList<>();

        @Override
        public void started(Map<NodeId, Node> initial) {
            next.clear();
        }

        @Override
        public void stepped(NodeId node, Event event, Node after, Set<Message> sent, Map<NodeId, Long> clock) {
            if (event instanceof Event.Receive e && e.message() instanceof Message.Count m) {
                Integer expected = next.put(node, m.number() + 1);
                if (expected != null && expected != m.number()) {
                    wrong.add("expected " + expected + ", received " + m);
                }
            } else if (event instanceof Event.Restart || event instanceof Event.Receive) {
                next.remove(node);
            }
        }
    }

    private static Path cfg(String name) {
        return SPECS.resolve("relay/models/" + name + ".cfg");
    }

    private static Model model(String name) {
        return ModelFile.read(cfg(name));
    }
}
