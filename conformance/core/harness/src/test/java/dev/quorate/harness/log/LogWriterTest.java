package dev.quorate.harness.log;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.quorate.checker.model.Mappers;
import dev.quorate.core.NodeId;
import dev.quorate.harness.binding.Binding;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A log has every change, whatever kind of objects the program keeps its state in. */
class LogWriterTest {
    private static final NodeId NODE = new NodeId("n1");

    @TempDir
    private Path folder;

    record Node(List<Entry> log) {}

    /** Entries are equal if their numbers are. */
    record Entry(int number, boolean done) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Entry entry && entry.number == number;
        }

        @Override
        public int hashCode() {
            return number;
        }
    }

    record Work(NodeId node) {}

    record Message(NodeId from, NodeId to) {}

    @Test
    void aListThatIsChangedInPlaceIsLogged() throws IOException {
        Node state = new Node(new ArrayList<>());
        try (LogWriter<Node, Work, Message> log = begin(state)) {
            for (int number = 1; number <= 2; number++) {
                state.log().add(new Entry(number, false));
                log.event(NODE, new Work(NODE), state, Set.of(), Map.of());
            }
        }
        assertEquals("{'log':[{'done':false,'number':1}]}", changes(1));
        assertEquals("{'log':{'#keep':1,'#append':[{'done':false,'number':2}]}}", changes(2));
    }

    @Test
    void aFieldThatEqualsIgnoresIsLogged() throws IOException {
        Node done = new Node(List.of(new Entry(1, true)));
        try (LogWriter<Node, Work, Message> log = begin(new Node(List.of(new Entry(1, false))))) {
            log.event(NODE, new Work(NODE), done, Set.of(), Map.of());
            log.event(NODE, new Work(NODE), done, Set.of(), Map.of());
        }
        assertEquals("{'log':[{'done':true,'number':1}]}", changes(1));
        assertEquals("{}", changes(2));
    }

    private LogWriter<Node, Work, Message> begin(Node initial) {
        Binding<Node, Work, Message> binding =
                new Binding<>("work", Node.class, Work.class, Message.class, _ -> null) {};
        LogWriter<Node, Work, Message> log = LogWriter.open(binding, List.of(NODE), folder.resolve("log"));
        log.init(Map.of(NODE, initial));
        return log;
    }

    /** @param event counts from 1 */
    private String changes(int event) throws IOException {
        String line = Files.readAllLines(folder.resolve("log")).get(1 + event);
        return Mappers.JSON.readTree(line).get("changes").toString().replace('"', '\'');
    }
}
