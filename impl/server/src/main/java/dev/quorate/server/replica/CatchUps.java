package dev.quorate.server.replica;

import dev.quorate.core.NodeId;
import dev.quorate.server.turns.Service;
import dev.quorate.server.wire.Decoder;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The replicas that have asked this one for a snapshot, until they have caught up. The messages of {@link StateComparison}
 * say how far they are.
 */
final class CatchUps implements Service {
    /** A replica that is not heard for this many microseconds is gone. One of its reports may get lost. */
    private static final long SILENT = 5 * StateComparison.EVERY_MICROS / 2;

    /** A replica has caught up if it lacks at most 1 / NEAR of the entries between two of its reports. */
    private static final int NEAR = 10;

    private final AppliedState<?, ?> machine;
    private final Map<NodeId, Progress> behind = new TreeMap<>();
    private long now;

    /** How far the other replica and this one had applied the log at some time. */
    private record Progress(long theirs, long own, long at) {}

    CatchUps(AppliedState<?, ?> machine) {
        this.machine = machine;
    }

    void fetching(Set<NodeId> others) {
        others.forEach(other -> behind.put(other, new Progress(0, machine.applied(), now)));
    }

    /** Whether one of them may still need the entry at this index. */
    boolean need(long index) {
        return behind.values().stream().anyMatch(report -> report.theirs() < index);
    }

    @Override
    public Kind kind() {
        return Kind.DIGESTS;
    }

    @Override
    public void receive(NodeId from, Decoder message) {
        long theirs = Report.read(message).index();
        long own = machine.applied();
        Progress last = behind.remove(from);
        if (last != null && own - theirs > (own - last.own()) / NEAR) {
            behind.put(from, new Progress(theirs, own, now));
        }
    }

    @Override
    public long turn(long micros) {
        now = micros;
        behind.values().removeIf(report -> now - report.at() > SILENT);
        return Long.MAX_VALUE;
    }
}
