package dev.quorate.server.etcd;

import static java.util.Objects.requireNonNull;

import dev.quorate.etcd.KeyRange;
import dev.quorate.etcd.State;
import dev.quorate.etcd.Watch;
import dev.quorate.etcd.Watches;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Those who wait at this server for changes of some keys. A write concerns only those who wait for its key. */
final class KeyWaiters<T> {
    private Watches<T> watches = Watches.none(State.INITIAL);

    private final Map<T, KeyRange> all = new LinkedHashMap<>();

    private boolean wasCutOff;

    void add(T waiter, KeyRange keys) {
        all.put(waiter, keys);
        watches = watches.add(waiter, new Watch(keys, watches.revision() + 1));
    }

    boolean contains(T waiter) {
        return all.containsKey(waiter);
    }

    boolean remove(T waiter) {
        watches = watches.remove(waiter);
        return all.remove(waiter) != null;
    }

    /** Nobody may act on the states that follow an interruption. So all are concerned by the first recent one. */
    void interrupted() {
        wasCutOff = true;
    }

    /** The waiters whose keys may have changed since the last state. */
    List<T> concernedBy(State state, boolean isRecent) {
        Watches.Advanced<T> advanced = watches.advance(state);
        watches = advanced.watches();
        advanced.compacted().forEach(waiter -> add(waiter, requireNonNull(all.get(waiter))));
        boolean concernsAll = wasCutOff || !advanced.compacted().isEmpty();
        wasCutOff &= !isRecent;
        return List.copyOf(concernsAll ? all.keySet() : advanced.events().keySet());
    }
}
