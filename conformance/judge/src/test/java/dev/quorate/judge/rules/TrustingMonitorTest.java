package dev.quorate.judge.rules;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.judge.adapter.Entry;
import dev.quorate.judge.adapter.RaftFacts;
import java.util.List;
import org.junit.jupiter.api.Test;

class TrustingMonitorTest {
    @Test
    void anEntryIsCommittedOnceALeaderSaysSo() {
        Monitor monitor = Monitor.trusting(Config.of(3));
        monitor.stored(1, new RaftFacts.StoreLog(1, List.of(Entry.of(1, "c1"), Entry.of(1, "c2"))));
        assertFalse(monitor.isCommitted(1));
        monitor.sent(1, 2, new RaftFacts.Heartbeat(1, 1));
        assertTrue(monitor.isCommitted(1));
        assertFalse(monitor.isCommitted(2));
    }
}
