package dev.quorate.suite.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.core.NodeId;
import dev.quorate.core.Step;
import dev.quorate.harness.binding.Binding;
import dev.quorate.harness.log.LogLine;
import dev.quorate.harness.log.LogSource;
import dev.quorate.harness.log.LogWriter;
import dev.quorate.zab.complete.Event;
import dev.quorate.zab.complete.Message;
import dev.quorate.zab.complete.Node;
import dev.quorate.zab.complete.ZabComplete;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests how logs are merged if nodes close their connections. A node does not know which messages are in transit at
 * that moment.
 */
class HangUpsTest {
    private static final NodeId N1 = new NodeId("n1");
    private static final NodeId N2 = new NodeId("n2");
    private static final NodeId N3 = new NodeId("n3");
    private static final List<NodeId> NODES = List.of(N1, N2, N3);
    private static final Message CALL = new Message.CEpoch(N1, N2, 0);

    private final ZabComplete zab = new ZabComplete(Set.copyOf(NODES), Set.of(), 10, 1, commands -> commands);

    @TempDir
    private Path folder;

    private record Logged(Event event, Map<NodeId, Long> clock) {}

    @Test
    void aMessageSentBeforeACloseIsReceivedBeforeIt() {
        Path one = log(
                N1,
                new Logged(new Event.Elect(N1, N2), Map.of(N1, 1L)),
                new Logged(new Event.Timeout(N1), Map.of(N1, 2L)));
        Path other = log(
                N2,
                new Logged(new Event.Elect(N2, N2), Map.of(N2, 1L)),
                new Logged(new Event.Receive(N2, CALL), Map.of(N1, 1L, N2, 2L)));
        assertEquals(List.of("n1 1", "n2 1", "n2 2", "n1 2"), merged(one, other));
    }

    @Test
    void aMessageReceivedAfterACloseIsSentAfterIt() {
        Path one = log(N1, new Logged(new Event.Elect(N1, N2), Map.of(N1, 1L)));
        Path other = log(
                N2,
                new Logged(new Event.Elect(N2, N2), Map.of(N2, 1L)),
                new Logged(new Event.Timeout(N2), Map.of(N2, 2L)),
                new Logged(new Event.Elect(N2, N2), Map.of(N2, 3L)),
                new Logged(new Event.Receive(N2, CALL), Map.of(N1, 1L, N2, 4L)));
        assertEquals(List.of("n2 1", "n2 2", "n1 1", "n2 3", "n2 4"), merged(one, other));
    }

    /** A follower also closes its connections when a leader offers it an earlier epoch than it has accepted. */
    @Test
    void aMessageReceivedAfterALeaderWasRefusedIsSentAfterTheRefusal() {
        Path one = log(N1, new Logged(new Event.Elect(N1, N2), Map.of(N1, 1L)));
        Path other = log(
                N2,
                new Logged(new Event.Replace(N2, 5), Map.of(N2, 1L)),
                new Logged(new Event.Elect(N2, N3), Map.of(N2, 2L)),
                new Logged(new Event.Receive(N2, new Message.NewEpoch(N3, N2, 4)), Map.of(N2, 3L)),
                new Logged(new Event.Elect(N2, N2), Map.of(N2, 4L)),
                new Logged(new Event.Receive(N2, CALL), Map.of(N1, 1L, N2, 5L)));
        assertEquals(List.of("n2 1", "n2 2", "n2 3", "n1 1", "n2 4", "n2 5"), merged(one, other));
    }

    @Test
    void anEventOfTheWrongTypeIsReportedWithItsLine() throws IOException {
        Path one = log(N1);
        String line = "{\"seq\":2,\"node\":\"n1\",\"event\":\"Timeout\",\"changes\":{},\"clock\":{\"n1\":1}}\n";
        Files.writeString(one, Files.readString(one) + line);
        BadInputException refusal = assertThrows(BadInputException.class, () -> merged(one, log(N2)));
        assertTrue(refusal.getMessage().contains("n1.ndjson:3: event"), refusal::getMessage);
    }

    @SuppressWarnings("unchecked") // ZabComplete's binding has these types.
    private Path log(NodeId node, Logged... events) {
        Path file = folder.resolve(node + ".ndjson");
        Binding<Node, Event, Message> binding =
                (Binding<Node, Event, Message>) Binding.of("zab-complete").orElseThrow();
        try (LogWriter<Node, Event, Message> log = LogWriter.open(binding, NODES, file)) {
            Map<NodeId, Node> states = new HashMap<>(Map.of(node, zab.initial(node)));
            log.init(states);
            for (Logged logged : events) {
                Step<Node, Message> step = zab.step(states.get(node), logged.event());
                states.put(node, step.state());
                log.event(node, logged.event(), step.state(), step.messages(), logged.clock());
            }
        }
        return file;
    }

    private static List<String> merged(Path... logs) {
        List<String> events = new ArrayList<>();
        try (LogSource source = LogSource.open(List.of(logs))) {
            for (Optional<LogLine> line = source.next(); line.isPresent(); line = source.next()) {
                if (line.get() instanceof LogLine.Event event) {
                    events.add(event.node() + " " + event.clock().get(event.node()));
                }
            }
        }
        return events;
    }
}
