package dev.quorate.server.zookeeper;

import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * When a leader has seen each zxid, by its own clock. The time in a znode is that of the client's server. If that clock is behind,
 * a time to live would end early. All times are in milliseconds.
 */
final class WriteTimes {
    /** Times that differ by less than this part of their age count as the later one. So a year takes only a few thousand. */
    private static final int PRECISION = 100;

    private final NavigableMap<Long, Long> seenAt = new TreeMap<>();
    private int thinned;

    /** Notes that all transactions up to this one are applied. */
    void note(long zxid, long now) {
        seenAt.putIfAbsent(zxid, now);
        if (seenAt.size() > thinned + PRECISION) {
            thin(now);
            thinned = seenAt.size();
        }
    }

    private void thin(long now) {
        List<Long> zxids = List.copyOf(seenAt.keySet());
        List<Long> times = List.copyOf(seenAt.values());
        long before = seenAt.firstEntry().getValue();
        for (int i = 1; i + 1 < zxids.size(); i++) {
            long after = times.get(i + 1);
            if (after - before < (now - after) / PRECISION) {
                seenAt.remove(zxids.get(i));
            } else {
                before = times.get(i);
            }
        }
    }

    /** Whether a noted transaction may be within its time to live. Of those before the first note, only the znode knows the time. */
    boolean isRecent(long zxid, long timeToLive, long now) {
        return zxid > seenAt.firstKey() && now - seenAt.ceilingEntry(zxid).getValue() <= timeToLive;
    }
}
