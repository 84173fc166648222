package dev.quorate.conformance.server.watches.zookeeper;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.conformance.server.watches.zookeeper.Observation.Notified;
import dev.quorate.conformance.server.watches.zookeeper.Observation.Replied;
import dev.quorate.conformance.server.watches.zookeeper.Request.GetData;
import dev.quorate.zookeeper.Answer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What clients saw of three servers of ZooKeeper 3.9.5. The module {@code conformance/server/zookeeper} recorded it. */
class RecordedHistoryTest {
    private List<Observation> history;

    @BeforeEach
    void read() throws IOException {
        history = Observation.FILE.read(Path.of("src/test/resources/zookeeper.jsonl"));
    }

    @Test
    void zooKeeperKeepsItsPromises() {
        assertEquals(List.of(), HistoryChecker.check(history));
    }

    @Test
    void everyLostEventIsFound() {
        int lost = 0;
        for (int i = 0; i < history.size(); i++) {
            if (history.get(i) instanceof Notified event && hasLaterReply(event.session(), i)) {
                List<Observation> rest = new ArrayList<>(history);
                rest.remove(i);
                assertNotEquals(List.of(), HistoryChecker.check(rest), event::toString);
                lost++;
            }
        }
        assertTrue(lost > 5);
    }

    private boolean hasLaterReply(long session, int index) {
        return history.subList(index, history.size()).stream()
                .anyMatch(later -> later instanceof Replied && later.session() == session);
    }

    @Test
    void everyStaleReadIsFound() {
        int stale = 0;
        Map<String, Answer> older = new HashMap<>();
        for (int i = 0; i < history.size(); i++) {
            if (history.get(i) instanceof Replied reply && reply.request() instanceof GetData get) {
                Answer old = older.put(get.path(), reply.answer());
                if (old != null && !old.equals(reply.answer())) {
                    List<Observation> changed = new ArrayList<>(history);
                    changed.set(i, new Replied(reply.session(), reply.start(), reply.end(), get, reply.zxid(), old));
                    assertNotEquals(List.of(), HistoryChecker.check(changed), reply::toString);
                    stale++;
                }
            }
        }
        assertTrue(stale > 5);
    }
}
