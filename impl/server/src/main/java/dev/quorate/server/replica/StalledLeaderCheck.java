package dev.quorate.server.replica;

import dev.quorate.core.LinearizableReads.Rounds;
import dev.quorate.core.NodeId;
import dev.quorate.core.Quorum;
import dev.quorate.core.Sets;
import dev.quorate.server.turns.Network;
import dev.quorate.server.turns.Service;
import dev.quorate.server.wire.Decoder;
import dev.quorate.server.wire.Encoder;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Lets a leader resign that hears from a quorum while its writes or reads stall, if a majority could do without it.
 *
 * <p>Suppose that n1 leads five servers, and reaches only n2 and n3. n3 needs a minute to fetch a snapshot. Both answer n1,
 * so it stays in office, and no write succeeds. n2, n4 and n5 could go on at once. But to n1, n4 and n5 look dead. If they
 * were, an election would only restart the transfer. So n1 lets n2 ask them. See {@code quorate bugs
 * server/stalled-leader-stays}.
 *
 * <p>This is the indirect probe of SWIM (Das, Gupta and Motivala, DSN 2002). To the spec, a leader that resigns restarts or
 * times out, and then loses some messages. So safety does not depend on this class. Times are in microseconds.
 */
public final class StalledLeaderCheck implements Service {
    /** Longer than a leader needs to notice that it has lost its quorum. It doubles if resigning has not helped. */
    private static final long PATIENCE = 2_500_000;

    private static final long PROBE_EVERY = 500_000;

    /** In this time, the others can elect a leader. The old one has the best log, and might win again. */
    private static final long ABSTAIN_FOR = 5_000_000;

    /** A leader may take this long to load its state. An election would take longer. */
    private static final long LOADING_PATIENCE = 500_000;

    /** The messages of a probe, in their order. */
    private enum Message {
        /** From the leader to the voters. */
        STALLED,
        /** From each voter that is ready for another leader to the others. */
        ARE_YOU_READY,
        READY,
        /** To the leader, from a voter that has found a majority. */
        RESIGN
    }

    private final NodeId self;
    private final Supplier<Set<NodeId>> voters;
    private final Network network;
    private final Encoder encoder = new Encoder();
    private long now;

    // As a leader.
    /** The highest commit index so far. The core may forget it when it resigns. */
    private long committed;

    private long confirmed;
    private long patience = PATIENCE;
    private long waited;
    private long probedAt;
    private boolean isAskedToResign;
    private long abstainsUntil;
    private long leadsWithoutStateSince = Long.MAX_VALUE;
    private boolean wasLoading;

    // As a follower.
    private long reached;
    private long reachedAt;
    private boolean isReady;
    private Optional<NodeId> stalled = Optional.empty();
    private final Set<NodeId> ready = new TreeSet<>();

    /** @param voters the servers that vote */
    StalledLeaderCheck(NodeId self, Supplier<Set<NodeId>> voters, Network network) {
        this.self = self;
        this.voters = voters;
        this.network = network;
    }

    /**
     * Called in each turn. Begins a probe if one is due.
     *
     * @param writesWait whether the replica leads, and has something to commit
     * @param reads its rounds. If these stall, servers send their clients away, so there may be nothing to commit
     */
    void lookAsLeader(long micros, long commitIndex, boolean writesWait, Rounds reads) {
        boolean waits = writesWait || (reads.confirmed() == confirmed && confirmed < reads.begun());
        waited = waits ? waited + Math.min(micros - now, HangDetector.LONGEST_STEP) : 0;
        now = micros;
        confirmed = reads.confirmed();
        if (commitIndex > committed) {
            committed = commitIndex;
            patience = PATIENCE;
            waited = 0;
        }
        if (waited < patience) {
            isAskedToResign = false;
        } else if (now - probedAt >= PROBE_EVERY) {
            probedAt = now;
            send(voters.get(), Message.STALLED);
        }
    }

    /**
     * Called in each turn. A server that is still catching up would hold up the next leader, too.
     *
     * @param canHelp whether the replica votes, is not sick, and waits for no snapshot
     */
    void lookAsFollower(long micros, long catchUpIndex, boolean canHelp) {
        if (catchUpIndex != reached) {
            reached = catchUpIndex;
            reachedAt = micros;
        }
        isReady = canHelp && micros - reachedAt >= PATIENCE - PROBE_EVERY;
    }

    /**
     * Called in each turn. Whether the replica must resign, because it is still loading a snapshot. Its core commits, but it
     * can serve no client. {@link Complaints} would take several seconds longer. It abstains only until it has loaded.
     */
    boolean leadsTooLongWithoutState(long micros, boolean leads, boolean isLoading) {
        abstainsUntil = wasLoading && !isLoading ? 0 : abstainsUntil;
        wasLoading = isLoading;
        leadsWithoutStateSince = leads && isLoading ? Math.min(leadsWithoutStateSince, micros) : Long.MAX_VALUE;
        return micros - LOADING_PATIENCE >= leadsWithoutStateSince;
    }

    /** Whether this follower could help another leader, and has made no progress for a while. */
    boolean isReady() {
        return isReady;
    }

    /** Whether writes or reads have waited for seconds at this leader. */
    boolean isStalled() {
        return waited >= PATIENCE;
    }

    boolean mustResign() {
        return isAskedToResign;
    }

    void resigned() {
        patience *= 2;
        waited = 0;
        abstainsUntil = now + ABSTAIN_FOR;
    }

    /** Whether the replica has just resigned, and must drop the messages of the protocol. */
    boolean abstains() {
        return now < abstainsUntil;
    }

    @Override
    public Kind kind() {
        return Kind.STALLS;
    }

    @Override
    public void receive(NodeId from, Decoder in) {
        Message message = in.oneOf(List.of(Message.values()));
        in.end();
        if (message == Message.RESIGN) {
            isAskedToResign = true;
        } else if (isReady && !abstains()) {
            switch (message) {
                case STALLED -> askOthers(from);
                case ARE_YOU_READY -> send(Set.of(from), Message.READY);
                default -> stalled.ifPresent(leader -> count(from, leader));
            }
        }
    }

    private void askOthers(NodeId leader) {
        stalled = Optional.of(leader);
        ready.clear();
        ready.add(self);
        send(Sets.minus(voters.get(), leader), Message.ARE_YOU_READY);
    }

    private void count(NodeId server, NodeId leader) {
        ready.add(server);
        Set<NodeId> all = voters.get();
        if (Quorum.isMajority(Sets.intersection(ready, Sets.minus(all, leader)), all)) {
            send(Set.of(leader), Message.RESIGN);
        }
    }

    private void send(Set<NodeId> servers, Message message) {
        byte[] payload = Kind.STALLS
                .begin(encoder)
                .number(List.of(Message.values()).indexOf(message))
                .toBytes();
        new TreeSet<>(Sets.minus(servers, self)).forEach(to -> network.send(to, payload));
    }
}
