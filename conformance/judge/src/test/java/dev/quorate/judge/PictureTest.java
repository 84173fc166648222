package dev.quorate.judge;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.checker.model.Mappers;
import dev.quorate.judge.adapter.Adapter;
import dev.quorate.judge.adapter.Entry;
import dev.quorate.judge.adapter.Host;
import dev.quorate.judge.adapter.RaftFacts;
import dev.quorate.judge.adapter.Summary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PictureTest {
    /** Takes every command as if it were alone in the world, and tells the others. A message crashes n3. */
    private record Selfish(Host host) implements Adapter {
        @Override
        public void tick() {}

        @Override
        public void receive(int from, Object message) {
            if (host.id() == 3) {
                throw new IllegalStateException("not interested");
            }
        }

        @Override
        public void propose(String command) {
            host.stored(new RaftFacts.StoreTerm(1, host.id()));
            host.stored(new RaftFacts.StoreLog(1, List.of(Entry.of(1, command))));
            host.applied(1, command);
            host.nodes().forEach(node -> host.send(node, command, new Summary.Other("News of " + command)));
        }
    }

    @TempDir
    private Path folder;

    /** The states in the page of a scenario. */
    private JsonNode states(String... events) throws IOException {
        Path scenario = Files.writeString(
                folder.resolve("scenario.txt"),
                "judge raft with 3 nodes, 3 voters, seed 1\n" + String.join("\n", events));
        Path page = new Judge(Selfish::new).savingIn(folder).replay(scenario).page();
        String data = Files.readString(page).replaceFirst("(?s).*id=\"data\">(.*?)</script>.*", "$1");
        return Mappers.JSON.readTree(data).at("/traces/0/states");
    }

    private static List<String> problems(JsonNode state) {
        return state.at("/#meta/event/problems").findValuesAsText("title");
    }

    @Test
    void theHarmShowsTrueLogsAlthoughAGuardWasBrokenBefore() throws IOException {
        JsonNode states = states("propose n1 c1", "tick n2 5", "propose n2 c2");
        assertEquals(3, states.size(), "ticks in which nothing happens are no steps");
        assertEquals(List.of("Breaks Elected"), problems(states.get(1)));
        assertEquals(List.of("Harm"), problems(states.get(2)));
        assertEquals("[\"1:c1\"]", states.at("/2/nodes/n1/log").toString());
        assertEquals("[\"1:c2\"]", states.at("/2/nodes/n2/log").toString());
        assertEquals("[\"c2\"]", states.at("/2/nodes/n2/applied").toString());
        assertTrue(states.at("/2/nodes/n2/leads").asBoolean());
    }

    @Test
    void aMessageStaysInTheNetworkOnlyIfItWillArrive() throws IOException {
        JsonNode states = states("propose n1 c1", "deliver n1->n1 News of c1", "deliver n1->n2 News of c1");
        assertEquals(List.of("0", "1", "2"), states.at("/1/network").findValuesAsText("number"));
        assertEquals(List.of("1"), states.at("/2/network").findValuesAsText("number"));
        assertEquals(List.of(), states.at("/3/network").findValuesAsText("number"));
    }

    @Test
    void aCrashIsTheLastStep() throws IOException {
        JsonNode states = states("propose n1 c1", "deliver n1->n3 News of c1");
        assertEquals(List.of("Crash"), problems(states.get(2)));
        assertEquals("of c1", states.at("/2/#meta/event/message/summary").asText());
    }
}
