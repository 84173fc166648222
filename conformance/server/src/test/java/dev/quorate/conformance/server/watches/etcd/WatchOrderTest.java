package dev.quorate.conformance.server.watches.etcd;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.quorate.conformance.server.watches.etcd.Observation.Reported;
import dev.quorate.conformance.server.watches.etcd.Observation.Watching;
import dev.quorate.etcd.Event;
import dev.quorate.etcd.KeyRange;
import dev.quorate.etcd.KeyValue;
import dev.quorate.etcd.Store;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.pcollections.TreePMap;

/** What etcd promises about watches, by the names of its documentation. A watch of all keys breaks each promise once. */
class WatchOrderTest {
    private static final KeyRange ALL = new KeyRange("\0", "\0");
    private static final Event FIRST = put("a", 2);
    private static final Event TOGETHER_A = put("a", 3);
    private static final Event TOGETHER_B = put("b", 3);
    private static final Event LAST = put("a", 4);
    private static final Store STORE = Store.of(TreePMap.empty(), List.of(FIRST, TOGETHER_A, TOGETHER_B, LAST), 0);

    private final WatchOrder watch = watchFrom(2);

    private static Event put(String key, long revision) {
        return new Event(new KeyValue(key, "v" + revision, revision, revision, 1, 0), KeyValue.absent(key));
    }

    private static WatchOrder watchFrom(long revision) {
        return new WatchOrder(new Watching(1, 0, ALL, revision, false), STORE);
    }

    private static void assertRight(boolean right, WatchOrder watch, long revision, Event... events) {
        assertEquals(
                right, watch.add(new Reported(1, 0, revision, List.of(events))).isEmpty());
    }

    @Test
    void everyPromiseIsKept() {
        assertRight(true, watch, 2, FIRST);
        assertRight(true, watch, 2);
        assertRight(true, watch, 4, TOGETHER_A, TOGETHER_B, LAST);
    }

    @Test
    void ordered() {
        assertRight(false, watch, 4, TOGETHER_A, TOGETHER_B, FIRST, LAST);
    }

    @Test
    void unique() {
        assertRight(true, watch, 2, FIRST);
        assertRight(false, watch, 3, FIRST, TOGETHER_A, TOGETHER_B);
    }

    @Test
    void reliable() {
        assertRight(false, watch, 4, FIRST, LAST);
    }

    @Test
    void atomic() {
        assertRight(true, watch, 2, FIRST);
        assertRight(false, watch, 3, TOGETHER_A);
    }

    @Test
    void resumable() {
        assertRight(true, watchFrom(3), 3, TOGETHER_A, TOGETHER_B);
        assertRight(false, watchFrom(3), 4, LAST);
    }

    @Test
    void bookmarkable() {
        assertRight(false, watch, 3);
    }
}
