package dev.quorate.conformance.server.watches.zookeeper;

import dev.quorate.zookeeper.Change;
import dev.quorate.zookeeper.Change.Kind;
import dev.quorate.zookeeper.Watches;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** When znodes changed, and how a one-time watch reports it. */
final class Changes {
    private static final List<Watches.Type> TYPES = List.of(Watches.Type.DATA, Watches.Type.CHILDREN);

    /** The changes that a watch reports, by zxid. A transaction may change a znode several times. */
    private final Map<Watch, NavigableMap<Long, List<Kind>>> changes = new HashMap<>();

    /** All changes but those of children, by zxid. */
    private final NavigableMap<Long, List<Change>> transactions = new TreeMap<>();

    /** A watch of a client. */
    record Watch(String path, Watches.Type type) {}

    /** An event that a watch reports. */
    record Report(long zxid, Kind kind) {}

    void add(long zxid, Change change) {
        if (change.kind() != Kind.CHILDREN_CHANGED) {
            transactions.computeIfAbsent(zxid, _ -> new ArrayList<>()).add(change);
        }
        for (Watches.Type type : TYPES) {
            if (type.reports(change.kind())) {
                changes.computeIfAbsent(new Watch(change.path(), type), _ -> new TreeMap<>())
                        .computeIfAbsent(zxid, _ -> new ArrayList<>())
                        .add(change.kind());
            }
        }
    }

    /** The first change after a state. */
    Optional<Report> next(Watch watch, long after) {
        return Optional.ofNullable(changes.get(watch))
                .map(all -> all.higherEntry(after))
                .map(first -> new Report(first.getKey(), first.getValue().get(0)));
    }

    /** The changes after a state, up to another one. */
    List<Change> after(long zxid, long last) {
        return transactions.subMap(zxid, false, last, true).values().stream()
                .flatMap(List::stream)
                .toList();
    }

    /** Whether the last change up to a state has deleted the znode. */
    boolean isDeleted(String path, long zxid) {
        return Optional.ofNullable(changes.get(new Watch(path, Watches.Type.DATA)))
                .map(all -> all.floorEntry(zxid))
                .map(Map.Entry::getValue)
                .filter(last -> last.getLast() == Kind.DELETED)
                .isPresent();
    }
}
