package dev.quorate.server.replica;

import dev.quorate.core.NodeId;
import dev.quorate.server.storage.ClusterIdentity;
import dev.quorate.server.turns.Network;
import dev.quorate.server.turns.Service;
import dev.quorate.server.wire.Decoder;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares the states of the servers. Replicas that have applied the log up to the same index must be in the same state.
 * If they are not, memory or a disk has returned wrong data, or the software has a bug. Now and then each server sends
 * the index that it has reached and the digest of its state there. The others compare it with their own digest at that
 * index.
 *
 * <p>A server that differs from a majority, whose members agree with each other, stops. It would answer with wrong data,
 * and pass it on in snapshots. The others can continue without it. If no majority agrees, nobody knows who is right. Then
 * all servers continue, and it is up to the operator.
 *
 * <p>The {@link Report reports} also carry each server's quota and version.
 */
public final class StateComparison implements Service {
    private static final Logger LOG = LoggerFactory.getLogger(StateComparison.class);
    static final long EVERY_MICROS = 5_000_000;

    private final NodeId self;
    private final Supplier<Set<NodeId>> members;
    private final Supplier<List<NodeId>> listening;
    private final AppliedState<?, ?> machine;
    private final ClusterQuota quota;
    private final Network network;

    /** The states of others at indexes that this server has not reached. */
    private final Map<NodeId, Report> ahead = new TreeMap<>();

    private final Map<NodeId, Difference> differences = new TreeMap<>();
    private volatile int differing;
    private long next;

    /** The servers that could hear this one in the last turn. One that is new must learn the quota before it takes writes. */
    private List<NodeId> told = List.of();

    /**
     * A server in another state.
     *
     * @param by the difference of the digests. A digest is a sum over the parts of a state. So if the same part is wrong,
     *     this number is the same at each index, and two servers that agree with each other have the same number here
     */
    private record Difference(long index, long own, long theirs, long by) {}

    /**
     * Creates a comparison with the other servers.
     *
     * @param members all servers of the cluster, including this one
     * @param listening the other members that are connected, and take part
     */
    public StateComparison(
            NodeId self,
            Supplier<Set<NodeId>> members,
            Supplier<List<NodeId>> listening,
            AppliedState<?, ?> machine,
            ClusterQuota quota,
            Network network) {
        this.self = self;
        this.members = members;
        this.listening = listening;
        this.machine = machine;
        this.quota = quota;
        this.network = network;
    }

    @Override
    public Kind kind() {
        return Kind.DIGESTS;
    }

    @Override
    public void receive(NodeId from, Decoder message) {
        Report reached = Report.read(message);
        quota.heard(from, reached.quota());
        if (reached.index() > machine.applied()) {
            ahead.put(from, reached);
        } else {
            compare(from, reached);
        }
    }

    @Override
    public long turn(long now) {
        for (Iterator<Map.Entry<NodeId, Report>> all = ahead.entrySet().iterator(); all.hasNext(); ) {
            Map.Entry<NodeId, Report> one = Map.Entry.copyOf(all.next());
            if (one.getValue().index() <= machine.applied()) {
                all.remove();
                compare(one.getKey(), one.getValue());
            }
        }
        List<NodeId> present = listening.get();
        if (now >= next) {
            next = now + EVERY_MICROS;
            quota.beginRound();
            differences.keySet().retainAll(members.get());
            differing = differences.size();
            members.get().stream().filter(to -> !to.equals(self)).forEach(this::tell);
        } else if (!present.equals(told)) {
            present.stream().filter(to -> !told.contains(to)).forEach(this::tell);
        }
        told = present;
        return next;
    }

    private void tell(NodeId to) {
        network.send(
                to,
                new Report(machine.applied(), machine.summary().digest(), quota.own(), ClusterIdentity.NEWEST_VERSION)
                        .toBytes());
    }

    private void compare(NodeId peer, Report theirs) {
        OptionalLong own = machine.digestAt(theirs.index());
        if (own.isEmpty()) {
            return;
        }
        long by = theirs.digest() - own.getAsLong();
        if (by == 0) {
            if (differences.remove(peer) != null) {
                differing = differences.size();
                LOG.info("{}: in the same state as server {} again, at log index {}", self, peer, theirs.index());
            }
            return;
        }
        Difference difference = new Difference(theirs.index(), own.getAsLong(), theirs.digest(), by);
        if (differences.put(peer, difference) == null) {
            LOG.error("{}: {}", self, describe(peer, difference));
        }
        differing = differences.size();
        stopIfWrong(difference);
    }

    private void stopIfWrong(Difference difference) {
        List<String> agreeing = differences.entrySet().stream()
                .filter(one -> one.getValue().by() == difference.by())
                .map(one -> one.getKey().name())
                .toList();
        if (2 * agreeing.size() > members.get().size()) {
            throw new CannotContinueException(
                    "its state is wrong: at log index " + difference.index() + " its digest is "
                            + hex(difference.own()) + ", but the servers " + String.join(", ", agreeing)
                            + " agree on another state. Start it again; if this happens again, replace the server");
        }
    }

    private static String describe(NodeId peer, Difference difference) {
        return "server " + peer + " is in another state: at log index " + difference.index() + " its digest is "
                + hex(difference.theirs()) + ", and the one here is " + hex(difference.own());
    }

    private static String hex(long digest) {
        return "%016x".formatted(digest);
    }

    /** The number of servers that were in another state when they were last compared. Any thread may ask. */
    public int differing() {
        return differing;
    }

    @Override
    public List<String> alarms() {
        List<String> alarms = new ArrayList<>();
        differences.forEach((peer, difference) -> alarms.add(describe(peer, difference)));
        quota.alarm().ifPresent(alarms::add);
        return alarms;
    }
}
