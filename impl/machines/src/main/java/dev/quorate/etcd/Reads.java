package dev.quorate.etcd;

import dev.quorate.etcd.Answer.Failed;
import dev.quorate.etcd.Answer.Found;
import dev.quorate.etcd.Request.Range;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.pcollections.PSortedMap;

/** Reads that a server answers from its own state, without the log. */
public final class Reads {
    private Reads() {}

    /** Reads keys, at present or at an earlier revision. */
    public static Answer range(State s, Range range) {
        Optional<ErrorCode> error = unreadable(s, range.revision());
        if (error.isPresent()) {
            return new Failed(s.revision(), error.get());
        }
        PSortedMap<String, KeyValue> present = s.store().keys(range.keys());
        boolean isPresent = range.revision() <= 0 || range.revision() == s.revision();
        long count = isPresent ? present.size() : s.store().countAt(range.revision(), range.keys());
        if (range.countOnly()) {
            return new Found(s.revision(), List.of(), count, false);
        }
        long limit = range.limit() <= 0 ? Long.MAX_VALUE : range.limit();
        List<KeyValue> some =
                some(range, isPresent ? present.values().stream() : s.store().keysAt(range.revision(), range.keys()));
        boolean more = some.size() > limit;
        Stream<KeyValue> found = some.stream().limit(limit);
        return new Found(
                s.revision(),
                range.keysOnly() ? found.map(KeyValue::withoutValue).toList() : found.toList(),
                count,
                more);
    }

    /** How many keys of its range a read looks at, at most. */
    public static long mostKeysRead(Range range) {
        boolean unsorted = range.sorting().order() == Sorting.Order.NONE
                && range.modRevision().equals(Bounds.NONE)
                && range.createRevision().equals(Bounds.NONE);
        return unsorted && range.limit() > 0 && range.limit() < Long.MAX_VALUE ? range.limit() + 1 : Long.MAX_VALUE;
    }

    /** The keys that the client wants, sorted. If there are more than the limit, one of the others follows. */
    private static List<KeyValue> some(Range range, Stream<KeyValue> keys) {
        Stream<KeyValue> found = keys.limit(mostKeysRead(range))
                .filter(kv -> range.modRevision().contain(kv.modRevision())
                        && range.createRevision().contain(kv.createRevision()));
        return range.sorting().comparator().map(found::sorted).orElse(found).toList();
    }

    /** Why a revision cannot be read. 0 is the present one. */
    public static Optional<ErrorCode> unreadable(State s, long revision) {
        if (revision > s.revision()) {
            return Optional.of(ErrorCode.FUTURE_REVISION);
        }
        return revision > 0 && revision < s.store().compacted() ? Optional.of(ErrorCode.COMPACTED) : Optional.empty();
    }
}
