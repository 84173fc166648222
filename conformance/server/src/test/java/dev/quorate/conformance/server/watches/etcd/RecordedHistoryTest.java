package dev.quorate.conformance.server.watches.etcd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.conformance.server.watches.etcd.Observation.Replied;
import dev.quorate.conformance.server.watches.etcd.Observation.Reported;
import dev.quorate.conformance.server.watches.etcd.Observation.Unanswered;
import dev.quorate.etcd.Answer;
import dev.quorate.etcd.Answer.Found;
import dev.quorate.etcd.KeyRange;
import dev.quorate.etcd.KeyValue;
import dev.quorate.etcd.Request.Operation;
import dev.quorate.etcd.Request.Put;
import dev.quorate.etcd.Request.Range;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * What clients saw of three servers of etcd 3.4.23. The module {@code conformance/server/etcd} recorded it. It shows a bug that
 * etcd has repaired later: a watch tells its progress before it reports the events up to there (etcd's issue #15220).
 */
class RecordedHistoryTest {
    private List<Observation> history;
    private Reported early;

    @BeforeEach
    void read() throws IOException {
        history = new ArrayList<>(Observation.FILE.read(Path.of("src/test/resources/etcd.jsonl")));
        early = (Reported) history.remove(HistoryChecker.check(history).get(0).line() - 1);
    }

    private static void assertWrong(List<Observation> changed, Observation what) {
        assertNotEquals(List.of(), HistoryChecker.check(changed), what::toString);
    }

    @Test
    void progressAheadOfEventsIsTheOnlyProblem() {
        assertEquals(List.of(), early.events());
        assertEquals(List.of(), HistoryChecker.check(history));
    }

    @Test
    void everyLostEventIsFound() {
        int lost = 0;
        for (int i = 0; i < history.size(); i++) {
            if (history.get(i) instanceof Reported report
                    && !report.events().isEmpty()
                    && hasLaterReport(report.watch(), i)) {
                List<Observation> rest = new ArrayList<>(history);
                rest.remove(i);
                assertWrong(rest, report);
                lost++;
            }
        }
        assertTrue(lost > 5);
    }

    private boolean hasLaterReport(int watch, int index) {
        return history.subList(index + 1, history.size()).stream()
                .anyMatch(later -> later instanceof Reported report && report.watch() == watch);
    }

    @Test
    void everyReorderedEventIsFound() {
        int reordered = 0;
        Map<Integer, Integer> last = new HashMap<>();
        for (int i = 0; i < history.size(); i++) {
            if (history.get(i) instanceof Reported report) {
                Integer before = last.put(report.watch(), i);
                if (before != null && isBefore((Reported) history.get(before), report)) {
                    List<Observation> changed = new ArrayList<>(history);
                    Collections.swap(changed, before, i);
                    assertWrong(changed, report);
                    reordered++;
                }
            }
        }
        assertTrue(reordered > 5);
    }

    /** Whether a watch must send these messages in this order. */
    private static boolean isBefore(Reported first, Reported second) {
        return !first.events().isEmpty() && first.revision() <= second.revision();
    }

    @Test
    void everyStaleReadIsFound() {
        int stale = 0;
        Map<Operation, Answer> older = new HashMap<>();
        for (int i = 0; i < history.size(); i++) {
            if (history.get(i) instanceof Replied reply && !reply.serializable()) {
                Answer old = older.put(reply.request(), reply.answer());
                if (old != null && old.revision() < seenBefore(reply.start())) {
                    List<Observation> changed = new ArrayList<>(history);
                    changed.set(i, new Replied(reply.start(), reply.end(), reply.request(), false, old));
                    assertWrong(changed, reply);
                    stale++;
                }
            }
        }
        assertTrue(stale > 5);
    }

    /** The revision is right, so only the replay can tell. */
    @Test
    void everyWrongCountOfAReadIsFound() {
        int wrong = 0;
        for (int i = 0; i < history.size(); i++) {
            if (history.get(i) instanceof Replied reply && reply.answer() instanceof Found found) {
                Answer other = new Found(found.revision(), found.keys(), found.count() + 1, found.more());
                List<Observation> changed = new ArrayList<>(history);
                changed.set(i, new Replied(reply.start(), reply.end(), reply.request(), reply.serializable(), other));
                assertWrong(changed, reply);
                wrong++;
            }
        }
        assertTrue(wrong > 5);
    }

    @Test
    void aWriteWithoutAReplyExplainsAReadOfItsValue() {
        Observation write = new Unanswered(0, Put.of("a", "1"));
        Answer found = new Found(2, List.of(new KeyValue("a", "1", 2, 2, 1, 0)), 1, false);
        Observation read = new Replied(1, 2, Range.of(KeyRange.of("a")), false, found);
        assertEquals(List.of(), HistoryChecker.check(List.of(write, read)));
        assertWrong(List.of(read), read);
        assertWrong(List.of(new Unanswered(3, Put.of("a", "1")), read), read);
    }

    /** The newest revision that a client had seen at this time. */
    private long seenBefore(long time) {
        return history.stream()
                .filter(one -> one instanceof Replied reply && reply.end() < time)
                .mapToLong(one -> ((Replied) one).answer().revision())
                .max()
                .orElse(0);
    }
}
