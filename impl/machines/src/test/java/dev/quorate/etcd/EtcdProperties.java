package dev.quorate.etcd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.etcd.Watch.Delivery;
import dev.quorate.etcd.Watches.Advanced;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** Properties that hold after any requests. */
class EtcdProperties {
    private static final int REQUESTS = 500;
    private static final int CLIENTS = 20;

    private static List<KeyValue> in(KeyRange range, Map<String, KeyValue> keys) {
        return keys.values().stream().filter(kv -> range.contains(kv.key())).toList();
    }

    @Property(tries = 15)
    void everyRevisionSinceTheCompactionCanBeRead(@ForAll long seed) {
        RandomRequests requests = new RandomRequests(seed);
        State s = StateMachine.initial();
        Map<Long, Map<String, KeyValue>> past =
                new TreeMap<>(Map.of(s.revision(), s.store().keys()));
        // A few seeds change little, so they get more requests.
        for (int i = 0; i < REQUESTS || (s.revision() <= REQUESTS / 4 && i < 4 * REQUESTS); i++) {
            State t = StateMachine.execute(s, requests.next(s)).state();
            // A transaction may write a key and delete it again. So the events tell whether something has changed.
            boolean changed = t.revision() > s.revision();
            assertEquals(s.revision() + (changed ? 1 : 0), t.revision());
            assertTrue(changed || t.store().keys().equals(s.store().keys()), "a change without a revision");
            past.put(t.revision(), t.store().keys());
            s = t;
            long revision = Math.max(1, Math.max(s.store().compacted(), s.revision() - i % 50));
            KeyRange range = requests.range();
            assertEquals(
                    in(range, past.get(revision)),
                    s.store().keysAt(revision, range).toList());
        }
        assertTrue(s.revision() > REQUESTS / 4, () -> "too few changes: " + past.size());
    }

    @Property(tries = 15)
    void theSumsAndTheLeasesMatchTheKeys(@ForAll long seed) {
        RandomRequests requests = new RandomRequests(seed);
        State s = StateMachine.initial();
        for (int i = 0; i < REQUESTS; i++) {
            s = StateMachine.execute(s, requests.next(s)).state();
        }
        Store store = s.store();
        assertEquals(store, Store.of(store.keys(), store.events(), store.compacted()));
        Leases leases = Leases.NONE;
        for (var lease : s.leases().byId().entrySet()) {
            leases = leases.grant(lease.getKey(), lease.getValue().ttl());
        }
        for (KeyValue kv : store.keys().values()) {
            leases = leases.move(KeyValue.absent(kv.key()), kv);
        }
        assertEquals(leases, s.leases());
    }

    /** Watches advance together, fall behind, and catch up in small steps. Each client receives every event once. */
    @Property(tries = 15)
    void everyClientReceivesAllItsEventsInOrder(@ForAll long seed) {
        RandomRequests requests = new RandomRequests(seed);
        State s = StateMachine.initial();
        List<Event> all = new ArrayList<>();
        Map<Integer, Watch> behind = new HashMap<>();
        List<List<Event>> received = new ArrayList<>();
        List<KeyRange> ranges = new ArrayList<>();
        for (int client = 0; client < CLIENTS; client++) {
            ranges.add(requests.range());
            behind.put(client, Watch.start(ranges.get(client), client + 1, s));
            received.add(new ArrayList<>());
        }
        Watches<Integer> together = Watches.none(s);
        for (int i = 0; i < REQUESTS; i++) {
            Request request = requests.next(s);
            if (request instanceof Request.Compact) {
                continue;
            }
            State t = StateMachine.execute(s, request).state();
            all.addAll(t.store().eventsSince(s.revision() + 1));
            s = t;
            Advanced<Integer> advanced = together.advance(s);
            together = advanced.watches();
            advanced.events().forEach((client, events) -> received.get(client).addAll(events));
            for (int client = 0; client < CLIENTS; client++) {
                if (!behind.containsKey(client)) {
                    if (requests.oneIn(10)) {
                        behind.put(client, together.get(client));
                        together = together.remove(client);
                    }
                } else if (behind.get(client).isBehind(s)) {
                    Delivery delivery = behind.get(client).deliver(s, 3);
                    received.get(client).addAll(delivery.events());
                    behind.put(client, delivery.rest());
                } else {
                    together = together.add(client, behind.remove(client));
                }
            }
        }
        for (int client = 0; client < CLIENTS; client++) {
            if (behind.containsKey(client)) {
                received.get(client)
                        .addAll(behind.get(client).deliver(s, Integer.MAX_VALUE).events());
            }
            int first = client + 1;
            KeyRange range = ranges.get(client);
            assertEquals(
                    all.stream()
                            .filter(event -> event.revision() >= first && range.contains(event.key()))
                            .toList(),
                    received.get(client));
        }
        assertEquals(
                IntStream.range(0, CLIENTS)
                        .filter(client -> !behind.containsKey(client))
                        .boxed()
                        .toList(),
                together.byId().keySet().stream().sorted().toList());
    }
}
