package dev.quorate.server.replica;

import static java.util.Objects.requireNonNull;

import dev.quorate.core.NodeId;
import dev.quorate.core.Quorum;
import dev.quorate.core.Sets;
import dev.quorate.server.turns.Network;
import dev.quorate.server.turns.Service;
import dev.quorate.server.wire.Decoder;
import dev.quorate.server.wire.Encoder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Lets a majority of followers depose a leader under which they cannot serve their clients.
 *
 * <p>Suppose that the leader's links or its disk take half a second. Its heartbeats arrive, and it commits, so it sees nothing
 * wrong. But its answers come too late, and all other servers send their clients away. Only they can know that.
 *
 * <p>Or suppose that its process runs for 20 ms in every 600. Zab's followers then time out in turns and rejoin it, so they
 * seldom complain at the same time. But this leader can notice its pauses. It reports them, and they count as interruptions.
 *
 * <p>This is how a view change begins in PBFT (Castro and Liskov, OSDI 1999, section 4.5.2): enough backups have waited too
 * long, and their patience doubles while that does not help. The leader resigns as in {@link StalledLeaderCheck}, so safety
 * does not depend on this class. Times are in microseconds.
 */
final class Complaints implements Service {
    /** How long interruptions must go on under one leader. A calm period of this length starts the count again. */
    private static final long PATIENCE = 2_500_000;

    /** After this time without an interruption, a doubled patience is back to normal. */
    private static final long FORGIVEN_AFTER = 30_000_000;

    private static final long REPEAT_EVERY = 150_000;
    private static final long COUNTS_FOR = 1_000_000;

    /**
     * Another server counts if it has agreed this often in a row within {@link #QUICK}. Suppose that any complaint counted.
     * If all disks are slow, all servers have one, but they could elect nobody.
     */
    private static final int AGREEMENTS = 4;

    private static final long QUICK = 300_000;

    /** If a turn comes this much later than it was due, the process was paused, or busy with one task. */
    private static final long PAUSE = 200_000;

    /** Each is followed by a number. */
    private enum Message {
        /** With the sender's time. */
        COMPLAIN,
        /** From the leader, with an index that it has sent to each follower that keeps up. */
        REACHED,
        /** From a server with the same complaint. It repeats that time. */
        AGREE,
        /** With the term that must end. */
        DEPOSE,
        /** From a leader that is paused most of the time, with its term. */
        PAUSED
    }

    private record Ally(int agreements, long lastAt) {}

    private final NodeId self;
    private final Supplier<Set<NodeId>> voters;
    private final Network network;
    private final Encoder encoder = new Encoder();
    private final Map<NodeId, Ally> allies = new HashMap<>();

    private long now;

    /** The term of the last leader that this server has known. */
    private long term = -1;

    private boolean leads;
    private long lastIndex;
    private long commitIndex;
    private boolean standsStill;

    /** As a leader: what it has committed, or had in its log when it was elected. */
    private long reached;

    /** Until when this server counts as one that reaches the leader, and is not catching up. */
    private long mayBlameUntil;

    /** Grows with each pause, and shrinks while the turns come in time. */
    private long paused;

    private long leaderPausesUntil;

    private boolean isDeposed;
    private boolean hasDeposed;
    private long patience = PATIENCE;
    private long sinceFirstInterruption;
    private long sinceLastInterruption;
    private long repeatAt;

    Complaints(NodeId self, Supplier<Set<NodeId>> voters, Network network) {
        this.self = self;
        this.voters = voters;
        this.network = network;
    }

    /**
     * Called at the start of each turn.
     *
     * @param waited the time from the start of the last turn until this one was due, or began
     * @param late the time since then
     */
    void turnBegins(long waited, long late) {
        // A pause that all share must not count only at the leader, whose turn was due a little earlier.
        boolean isPause = late > (leads ? PAUSE : PAUSE / 2);
        long change = isPause ? Math.min(late, HangDetector.LONGEST_STEP) : -waited - late;
        paused = Math.max(0, Math.min(paused + change, PATIENCE));
        if (isPause && leads && pausesOften()) {
            send(voters.get(), Message.PAUSED, term);
        }
    }

    /** One pause is not enough, however long. */
    private boolean pausesOften() {
        return paused > HangDetector.LONGEST_STEP;
    }

    /** Whether the leader is paused again and again, and this server is not. If they share a host, no election would help. */
    boolean isLeaderPaused() {
        return now < leaderPausesUntil && paused == 0;
    }

    /**
     * Called in each turn.
     *
     * @param isInterrupted whether the server sends its clients away or its leader is paused, and nothing is wrong with itself
     * @param standsStill whether it has not caught up at all for a while. The leader may be too slow to be joined
     */
    void look(long micros, ReplicaStatus status, boolean isInterrupted, boolean standsStill) {
        long passed = Math.min(micros - now, HangDetector.LONGEST_STEP);
        now = micros;
        this.standsStill = standsStill;
        leads = status.leads();
        lastIndex = status.lastIndex();
        commitIndex = status.commitIndex();
        reached = Math.max(reached, commitIndex);
        sinceFirstInterruption = sinceLastInterruption < PATIENCE ? sinceFirstInterruption + passed : 0;
        sinceLastInterruption = isInterrupted ? 0 : sinceLastInterruption + passed;
        if (status.leader().isPresent() && status.term() != term) {
            term = status.term();
            patience *= hasDeposed ? 2 : 1;
            sinceFirstInterruption = 0;
            leaderPausesUntil = 0;
            reached = lastIndex;
            hasDeposed = false;
            isDeposed = false;
        }
        if (sinceLastInterruption >= FORGIVEN_AFTER) {
            patience = PATIENCE;
        } else if (isInterrupted && hasWaitedTooLong() && now >= repeatAt) {
            complain();
        }
    }

    private boolean hasWaitedTooLong() {
        return !leads && sinceFirstInterruption >= patience && sinceLastInterruption < COUNTS_FOR;
    }

    /**
     * Suppose that one follower catches up, and the other has no link to the leader. Neither serves, but the leader is
     * healthy, and an election would only delay the first.
     */
    private boolean blamesTheLeader() {
        return hasWaitedTooLong() && now < mayBlameUntil;
    }

    private void complain() {
        repeatAt = now + REPEAT_EVERY;
        allies.values().removeIf(ally -> now - ally.lastAt > COUNTS_FOR);
        Set<NodeId> all = voters.get();
        Set<NodeId> agreed =
                Sets.filter(allies.keySet(), server -> requireNonNull(allies.get(server)).agreements >= AGREEMENTS);
        if (blamesTheLeader() && Quorum.isMajority(Sets.intersection(Sets.plus(agreed, self), all), all)) {
            hasDeposed = true;
            send(all, Message.DEPOSE, term);
        }
        send(all, Message.COMPLAIN, now);
    }

    /** A server without a leader may get no other reason for a turn. And it sees its own pauses only if a turn was due. */
    @Override
    public long turn(long micros) {
        if (micros < leaderPausesUntil) {
            return micros + PAUSE / 10;
        }
        return repeatAt > micros ? repeatAt : Long.MAX_VALUE;
    }

    boolean mustResign() {
        return leads && isDeposed;
    }

    @Override
    public Kind kind() {
        return Kind.COMPLAINTS;
    }

    @Override
    public void receive(NodeId from, Decoder in) {
        Message message = in.oneOf(List.of(Message.values()));
        long number = in.number();
        in.end();
        if (message == Message.DEPOSE) {
            isDeposed |= number == term;
        } else if (message == Message.PAUSED) {
            leaderPausesUntil = number == term ? now + COUNTS_FOR : leaderPausesUntil;
        } else if (message == Message.AGREE) {
            int before = allies.containsKey(from) ? allies.get(from).agreements : 0;
            allies.put(from, new Ally(now - number <= QUICK ? before + 1 : 0, now));
        } else if (message == Message.REACHED) {
            compareWithLeader(number);
        } else if (leads) {
            // Its pauses keep the followers behind, so that is no excuse.
            send(Set.of(from), Message.REACHED, pausesOften() ? 0 : reached);
        } else if (blamesTheLeader()) {
            send(Set.of(from), Message.AGREE, number);
        }
    }

    /** Time spent catching up does not count. A long log proves nothing, because in Multi-Paxos it may have holes. */
    private void compareWithLeader(long index) {
        if (commitIndex >= index || standsStill) {
            mayBlameUntil = now + PATIENCE;
        } else if (lastIndex < index) {
            sinceFirstInterruption = 0;
        }
    }

    private void send(Set<NodeId> servers, Message message, long number) {
        byte[] payload = Kind.COMPLAINTS
                .begin(encoder)
                .number(List.of(Message.values()).indexOf(message))
                .number(number)
                .toBytes();
        new TreeSet<>(Sets.minus(servers, self)).forEach(to -> network.send(to, payload));
    }
}
