package dev.quorate.server.replica;

import dev.quorate.core.NodeId;
import dev.quorate.core.Quorum;
import dev.quorate.core.Sets;
import dev.quorate.server.wire.Decoder;
import dev.quorate.server.wire.Encoder;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Decides when a follower gives up a leader that sends heartbeats, but commits nothing.
 *
 * <p>Suppose that n1 leads five servers, and reaches only n2 and n3. n3 needs a minute to fetch a snapshot. Both answer n1,
 * so it stays in office, and no write succeeds. n2, n4 and n5 could go on at once. But n1 cannot know that: to it, n4 and
 * n5 look dead. So n2 asks them. See {@code quorate bugs server/stalled-leader-stays}.
 *
 * <p>As in PBFT, a follower runs a timer while it waits for a commit, and doubles it if a change of leader has not helped
 * (Castro and Liskov, OSDI 1999, sections 4.4 and 4.5.2). As in a pre-vote, it first makes sure of a majority. To the
 * spec, all this is a timeout and some lost messages, so safety does not depend on it. Times are in microseconds.
 */
public final class StalledLeaderCheck implements Service {
    /** Longer than a leader needs to notice that it has lost its quorum. */
    private static final long PATIENCE = 2_500_000;

    private static final long ASK_EVERY = 500_000;

    /** For this long, the others can elect a leader without the old one. */
    private static final long IGNORE_FOR = 4_000_000;

    private final NodeId self;
    private final Supplier<Set<NodeId>> voters;
    private final Replica.Network network;
    private final Encoder encoder = new Encoder();

    /** The servers that have said, since the last question, that they are ready for another leader. */
    private final Set<NodeId> ready = new TreeSet<>();

    private long now;
    private long applied;
    private long appliedAt;
    private boolean isReady;

    private Optional<NodeId> awaited = Optional.empty();
    private long patience = PATIENCE;
    private long waited;
    private long askedAt;

    private Optional<NodeId> ignored = Optional.empty();
    private long ignoredUntil;

    /** @param voters the servers that vote */
    StalledLeaderCheck(NodeId self, Supplier<Set<NodeId>> voters, Replica.Network network) {
        this.self = self;
        this.voters = voters;
        this.network = network;
    }

    /**
     * Takes the state of the replica in this turn, and returns whether it must give up its leader now.
     *
     * @param index the last entry that the replica has applied
     * @param leader the server whose commit it waits for
     * @param canHelp whether it could accept the entries of another leader at once
     */
    boolean givesUp(long micros, long index, Optional<NodeId> leader, boolean canHelp) {
        boolean stillWaits = canHelp && index == applied && leader.isPresent() && leader.equals(awaited);
        waited = stillWaits ? waited + Math.min(micros - now, HangDetector.LONGEST_STEP) : 0;
        awaited = leader;
        now = micros;
        if (index != applied) {
            applied = index;
            appliedAt = now;
            patience = PATIENCE;
        }
        isReady = canHelp && now - appliedAt >= PATIENCE - ASK_EVERY;
        if (waited < patience) {
            ready.clear();
            return false;
        } else if (!hasMajorityWithout(leader.orElseThrow())) {
            return false;
        }
        patience *= 2;
        ignored = leader;
        ignoredUntil = now + IGNORE_FOR;
        return true;
    }

    /** If too few have answered, asks again from time to time. */
    private boolean hasMajorityWithout(NodeId leader) {
        Set<NodeId> all = voters.get();
        Set<NodeId> followers = Sets.minus(all, leader);
        if (Quorum.isMajority(Sets.intersection(Sets.plus(ready, self), followers), all)) {
            return true;
        }
        if (now - askedAt >= ASK_EVERY) {
            askedAt = now;
            ready.clear();
            new TreeSet<>(Sets.minus(followers, self)).forEach(to -> send(to, true));
        }
        return false;
    }

    /** Whether the protocol must not hear this server. Its next heartbeat would end the election. */
    boolean ignores(NodeId server) {
        return now < ignoredUntil && ignored.equals(Optional.of(server));
    }

    @Override
    public Kind kind() {
        return Kind.STALLS;
    }

    @Override
    public void receive(NodeId from, Decoder message) {
        boolean isQuestion = message.bool();
        message.end();
        if (!isQuestion) {
            ready.add(from);
        } else if (isReady) {
            send(from, false);
        }
    }

    private void send(NodeId to, boolean isQuestion) {
        network.send(to, Kind.STALLS.begin(encoder).bool(isQuestion).toBytes());
    }
}
