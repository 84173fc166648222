package dev.quorate.server.etcd;

import dev.quorate.etcd.Answer;
import dev.quorate.etcd.Answer.Found;
import dev.quorate.etcd.Reads;
import dev.quorate.etcd.Request.Range;
import dev.quorate.etcd.Sorting;
import dev.quorate.etcd.State;
import java.lang.ref.SoftReference;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Lets a read in pages go on after the server's own compaction has forgotten its revision. A state never changes, so it is
 * enough to keep the one that gave the last page. Only the JVM knows what that costs, so it may take the state away before the
 * heap runs out. Thread-safe.
 */
final class PagedReads implements FrontEnd.Listener {
    /** How long a client may take to ask for the next page. */
    static final int SECONDS = 60;

    private static final int MAX_READS = 1_000;

    private record Kept(SoftReference<State> state, long until) {}

    /** By revision, in the order of their last pages. */
    private final Map<Long, Kept> reads = new LinkedHashMap<>();

    private long seconds;

    /** Revisions before this one must be refused, because a client has compacted them. */
    private long oldest;

    Answer range(State present, Range range) {
        long revision = range.revision() > 0 ? range.revision() : present.revision();
        State state = revision < present.store().compacted() ? kept(revision).orElse(present) : present;
        Answer answer = Reads.range(state, range);
        if (!(answer instanceof Found page)) {
            return answer;
        }
        // A lock asks for the oldest key, which looks like a first page.
        if (page.more() && range.sorting().target() == Sorting.Target.KEY) {
            keep(revision, state);
        }
        return new Found(present.revision(), page.keys(), page.count(), page.more());
    }

    synchronized Optional<State> kept(long revision) {
        return Optional.ofNullable(revision < oldest ? null : reads.get(revision))
                .map(read -> read.state().get());
    }

    synchronized void keep(long revision, State state) {
        reads.remove(revision);
        reads.put(revision, new Kept(new SoftReference<>(state), seconds + SECONDS));
        if (reads.size() > MAX_READS) {
            reads.remove(reads.keySet().iterator().next());
        }
    }

    @Override
    public synchronized void compactedByClient(long revision) {
        oldest = Math.max(oldest, revision);
    }

    @Override
    public synchronized void secondPassed() {
        seconds++;
        reads.values().removeIf(read -> read.until() < seconds);
    }
}
