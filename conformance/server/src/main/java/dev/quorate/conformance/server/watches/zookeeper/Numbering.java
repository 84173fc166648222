package dev.quorate.conformance.server.watches.zookeeper;

import dev.quorate.conformance.server.watches.zookeeper.Observation.Notified;
import dev.quorate.conformance.server.watches.zookeeper.Observation.Replied;
import dev.quorate.zookeeper.Answer;
import dev.quorate.zookeeper.Stat;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Translates the numbers of a replay. {@link dev.quorate.zookeeper.StateMachine} counts transactions without gaps. But
 * ZooKeeper's zxids have gaps, and clients do not see every transaction. The replay opens all sessions first, so their
 * numbers are the zxids 1, 2, 3, and so on.
 */
final class Numbering {
    private final Map<Long, Long> numbers = new HashMap<>();
    private final List<Long> sessions = new ArrayList<>();

    /** All zxids that clients have seen, sorted. */
    final List<Long> zxids;

    Numbering(List<Observation> history) {
        SortedSet<Long> seen = new TreeSet<>();
        for (Observation observation : history) {
            if (!numbers.containsKey(observation.session())) {
                sessions.add(observation.session());
                numbers.put(observation.session(), (long) sessions.size());
            }
            if (observation instanceof Replied replied) {
                seen.add(replied.zxid());
                Stats.map(replied.answer(), stat -> {
                    seen.addAll(List.of(stat.czxid(), stat.mzxid(), stat.pzxid()));
                    return stat;
                });
            } else if (observation instanceof Notified notified) {
                seen.add(notified.zxid());
            }
        }
        // Other numbers stand for the initial state, or for an unknown one.
        zxids = List.copyOf(seen.tailSet(1L));
    }

    int sessions() {
        return sessions.size();
    }

    /** The number of a session in the replay. */
    long session(long session) {
        return numbers.get(session);
    }

    /** An answer of the replay with the numbers that the client must see. Times are 0. */
    Answer translate(Answer answer) {
        return Stats.map(
                answer,
                stat -> new Stat(
                        zxid(stat.czxid()),
                        zxid(stat.mzxid()),
                        0,
                        0,
                        stat.version(),
                        stat.cversion(),
                        stat.aversion(),
                        stat.ephemeralOwner() == 0 ? 0 : sessions.get((int) stat.ephemeralOwner() - 1),
                        stat.dataLength(),
                        stat.numChildren(),
                        zxid(stat.pzxid())));
    }

    private long zxid(long number) {
        return number == 0 ? 0 : zxids.get((int) number - sessions.size() - 1);
    }
}
