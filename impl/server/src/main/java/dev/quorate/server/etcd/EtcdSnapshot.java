package dev.quorate.server.etcd;

import dev.quorate.etcd.Connections;
import dev.quorate.etcd.Event;
import dev.quorate.etcd.KeyValue;
import dev.quorate.etcd.Leases;
import dev.quorate.etcd.State;
import dev.quorate.etcd.Store;
import dev.quorate.server.storage.RecordReader;
import dev.quorate.server.storage.RecordWriter;
import dev.quorate.server.wire.ByteFormat;
import dev.quorate.server.wire.Decoder;
import dev.quorate.server.wire.Encoder;
import dev.quorate.silence.SilentSessions;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.pcollections.TreePMap;

/**
 * Writes etcd's state as records, and reads it again.
 *
 * <p>After a header come the connections, the leases with their silences, the present keys, and the events from the last to the first. An event
 * contains only the key before it. The key after it is the one before the next event of the same key, or the present one.
 */
final class EtcdSnapshot {
    private static final int FORMAT = 1;
    private static final ByteFormat<KeyValue> KEYS = EtcdMachine.FORMATS.of(KeyValue.class);

    // The kinds of records.
    private static final int CONNECTION = 0;
    private static final int LEASE = 1;
    private static final int KEY = 2;
    private static final int EVENT = 3;
    private static final int CLOCK = 4;
    private static final int SILENCE = 5;

    private final SortedMap<Long, Long> connections = new TreeMap<>();
    private final SortedMap<String, KeyValue> keys = new TreeMap<>();
    private Leases leases = Leases.NONE;

    /** The events that were read, from the last to the first. */
    private final List<Event> events = new ArrayList<>();

    /** The keys of these events, before the first of them. */
    private final Map<String, KeyValue> past = new HashMap<>();

    private EtcdSnapshot() {}

    static void write(State state, RecordWriter out) throws IOException {
        Store store = state.store();
        Encoder next = new Encoder();
        next.number(FORMAT).number(state.summary().digest()).number(store.compacted());
        next.number(state.leases().keeper()).number(state.connections().opened());
        // These two fields are optional. The reader takes missing ones for 0.
        if (state.leases().term() != 0 || state.leases().stamp() != 0) {
            next.number(state.leases().term()).number(state.leases().stamp());
        }
        out.add(next.view());
        for (var connection : state.connections().numbers().entrySet()) {
            next.clear().number(CONNECTION).number(connection.getKey()).number(connection.getValue());
            out.add(next.view());
        }
        for (var lease : state.leases().byId().entrySet()) {
            next.clear()
                    .number(LEASE)
                    .number(lease.getKey())
                    .number(lease.getValue().ttl());
            if (lease.getValue().stamp() != 0) {
                next.number(lease.getValue().stamp());
            }
            out.add(next.view());
        }
        write(state.leases().silent(), next, out);
        for (KeyValue kv : store.keys().values()) {
            KEYS.write(next.clear().number(KEY), kv);
            out.add(next.view());
        }
        for (int i = store.events().size() - 1; i >= 0; i--) {
            Event event = store.events().get(i);
            KEYS.write(next.clear().number(EVENT).number(event.revision()), event.before());
            out.add(next.view());
        }
    }

    private static void write(SilentSessions silent, Encoder next, RecordWriter out) throws IOException {
        if (silent.clock() != 0) {
            out.add(next.clear().number(CLOCK).number(silent.clock()).view());
        }
        for (var silence : silent.since().entrySet()) {
            next.clear().number(SILENCE).number(silence.getKey()).number(silence.getValue());
            out.add(next.view());
        }
    }

    static State read(RecordReader in) throws IOException {
        Decoder header = new Decoder(in.next().orElseGet(() -> ByteBuffer.allocate(0)));
        header.check(header.number() == FORMAT, "format " + FORMAT);
        long digest = header.number();
        long compacted = header.number();
        long keeper = header.number();
        long opened = header.number();
        long term = optional(header);
        long stamp = optional(header);
        header.end();
        EtcdSnapshot snapshot = new EtcdSnapshot();
        for (Optional<ByteBuffer> record = in.next(); record.isPresent(); record = in.next()) {
            snapshot.add(new Decoder(record.get()));
        }
        Collections.reverse(snapshot.events);
        State state = new State(
                Store.of(TreePMap.fromSortedMap(snapshot.keys), snapshot.events, compacted),
                snapshot.leases.keep(keeper, term, stamp),
                Connections.of(opened, TreePMap.fromSortedMap(snapshot.connections)));
        header.check(state.summary().digest() == digest, "a snapshot that matches its digest");
        return state;
    }

    private static long optional(Decoder in) {
        return in.hasMore() ? in.number() : 0;
    }

    private void add(Decoder in) {
        switch (in.natural()) {
            case CONNECTION -> connections.put(in.number(), in.number());
            case LEASE -> leases = leases.grant(in.number(), in.number(), optional(in));
            case CLOCK -> leases = leases.with(leases.silent().at(in.number()));
            case SILENCE -> leases = leases.with(leases.silent().with(in.number(), in.number()));
            case KEY -> {
                KeyValue kv = KEYS.read(in);
                keys.put(kv.key(), kv);
                leases = leases.move(KeyValue.absent(kv.key()), kv);
            }
            case EVENT -> {
                long revision = in.number();
                KeyValue before = KEYS.read(in);
                KeyValue latest = keys.getOrDefault(before.key(), KeyValue.absent(before.key()));
                KeyValue after = past.getOrDefault(before.key(), latest);
                boolean deletes = !after.exists();
                if (!deletes && !before.exists()) {
                    // The quota does not count this copy of the key.
                    before = KeyValue.absent(after.key());
                } else if (!deletes && before.value().equals(after.value())) {
                    // Puts that keep a value have shared it. With copies, the state may not fit into the heap.
                    before = new KeyValue(
                            after.key(),
                            after.value(),
                            before.createRevision(),
                            before.modRevision(),
                            before.version(),
                            before.lease());
                }
                events.add(new Event(deletes ? KeyValue.deleted(before.key(), revision) : after, before));
                past.put(before.key(), before);
            }
            default -> throw in.malformed("a kind of record");
        }
        in.end();
    }
}
