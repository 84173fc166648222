package dev.quorate.etcd;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** The indexes give what a scan of all events gives, in histories of several blocks. */
class HistoryProperties {
    private static String key(Random random) {
        return Integer.toString(random.nextInt(1 << random.nextInt(12)), 3);
    }

    private static KeyRange range(Random random) {
        String key = key(random);
        return switch (random.nextInt(4)) {
            case 0 -> KeyRange.of(key);
            case 1 -> new KeyRange(key, KeyRange.NO_END);
            case 2 -> new KeyRange(key, key + "3");
            default -> new KeyRange(key, key(random));
        };
    }

    private static State change(State s, Random random) {
        String key = key(random);
        Request request = random.nextInt(30) == 0
                ? new Request.DeleteRange(new KeyRange(key, key + "1"), false)
                : Request.Put.of(key, "");
        return StateMachine.execute(s, request).state();
    }

    @Property(tries = 10)
    void anOldRevisionIsReadAndWatchedByTheIndex(@ForAll long seed) {
        Random random = new Random(seed);
        State s = StateMachine.initial();
        Map<Long, Store> past = new HashMap<>(Map.of(s.revision(), s.store()));
        for (int step = 1; step <= 5 * History.BLOCK; step++) {
            s = change(s, random);
            past.put(s.revision(), s.store());
            if (step % 500 == 0) {
                long revision = random.nextLong(Math.max(1, s.store().compacted()), s.revision() + 1);
                for (int query = 0; query < 5; query++) {
                    check(s, past.get(revision), range(random));
                }
                if (random.nextInt(8) == 0) {
                    List<Event> kept = List.copyOf(s.store().eventsSince(revision));
                    s = s.with(s.store().compact(revision));
                    assertEquals(kept, s.store().events());
                }
            }
        }
    }

    private static void check(State now, Store then, KeyRange range) {
        long revision = then.revision();
        assertEquals(
                List.copyOf(then.keys(range).values()),
                now.store().keysAt(revision, range).toList());
        assertEquals(then.keys(range).size(), now.store().countAt(revision, range));
        assertEquals(
                now.store().eventsSince(revision).stream()
                        .filter(event -> range.contains(event.key()))
                        .toList(),
                new Watch(range, revision).deliver(now, Integer.MAX_VALUE).events());
    }

    @Property(tries = 20)
    void aChangeMeetsExactlyTheWatchesOfItsKey(@ForAll long seed) {
        Random random = new Random(seed);
        State s = StateMachine.initial();
        Watches<Integer> watches = Watches.none(s);
        for (int id = 0; id < 200; id++) {
            watches = watches.add(id, Watch.start(range(random), 2 + random.nextInt(20), s));
        }
        for (int step = 0; step < 50; step++) {
            s = change(s, random);
        }
        Map<Integer, List<Event>> events = watches.advance(s).events();
        for (int id = 0; id < 200; id++) {
            assertEquals(watches.get(id).deliver(s, Integer.MAX_VALUE).events(), events.getOrDefault(id, List.of()));
        }
    }
}
