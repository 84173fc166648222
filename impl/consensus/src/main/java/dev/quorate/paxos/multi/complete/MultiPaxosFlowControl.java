package dev.quorate.paxos.multi.complete;

import dev.quorate.core.NodeId;
import dev.quorate.paxos.multi.complete.Message.CatchUp;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Decides how fast a leader sends chosen slots to followers that lag behind. The spec lets it send them at any time, so
 * these rules concern speed and memory, not safety.
 *
 * <p>A follower asks for its first missing slot at each heartbeat. The first answer is one window of slots, a probe. If
 * all of it arrives, the leader sends ahead, and further requests only tell it what is still in flight. If they stop
 * advancing even at a later round of reads, a message was lost, and the leader probes again.
 * etcd's Raft has the same two modes.
 */
final class MultiPaxosFlowControl {
    /** Maximum length of the commands in flight to one follower before another one is sent. */
    private static final int IN_FLIGHT_CHARACTERS = 8 << 20;

    /** Each slot is a message, and needs a place in the follower's queue, however short it is. */
    private static final int IN_FLIGHT_SLOTS = 4096;

    private enum Mode {
        PROBING,
        SENDING_AHEAD,
        ALL_SENT
    }

    /** A follower that has asked for slots. Those from {@code asked} to before {@code next} are in flight. */
    private static final class Follower {
        Mode mode = Mode.PROBING;
        long asked;
        long askedAt;

        /** The request after which no more slots fitted in flight. Only another one makes room. */
        long fullAt;

        long next = Long.MAX_VALUE;

        /** Whether it lacks chosen slots that are not even in flight. */
        boolean isFarBehind;

        /** The leader's round of reads when it last sent chosen slots. */
        long sentInRound;

        /** The last round that it has answered. */
        long answeredRound;

        /**
         * Whether it has got a heartbeat that was sent after all slots. Suppose that only time counted. The heartbeats in a long
         * queue would each cause a request and another copy, and the copies would keep the queue long.
         */
        boolean hasHeardAll() {
            return answeredRound > sentInRound;
        }
    }

    private final MultiPaxosComplete paxos;
    private final long patience;
    private final Map<NodeId, Follower> followers = new TreeMap<>();

    /** The nodes that are fetching this node's snapshot. They cannot use the slots after it yet. */
    private Set<NodeId> fetching = Set.of();

    /** @param patience after this many microseconds without progress, slots in flight count as lost */
    MultiPaxosFlowControl(MultiPaxosComplete paxos, long patience) {
        this.paxos = paxos;
        this.patience = patience;
    }

    void elected() {
        followers.clear();
    }

    void fetching(Set<NodeId> others) {
        fetching = others;
    }

    /** Takes note of a request. Returns whether it needs an answer, because its slots are not in flight. */
    boolean takes(CatchUp request, long now) {
        Follower f = followers.computeIfAbsent(request.from(), p -> new Follower());
        long slot = request.firstOpenSlot();
        if (fetching.contains(request.from())
                || (slot == f.asked && (now - f.askedAt < patience || !f.hasHeardAll()))) {
            return false;
        }
        boolean isInFlight = f.mode != Mode.PROBING && slot > f.asked && slot < f.next;
        f.asked = slot;
        f.askedAt = now;
        return !isInFlight;
    }

    /** The leader has answered a request that was taken. */
    void answered(CatchUp request, Node leader) {
        Follower f = followers.get(request.from());
        if (f != null && request.ballot() == leader.ballot()) {
            long end = endOfWindow(leader, f.asked);
            boolean getsAll = f.asked > leader.snapshot().lastIndex() && end > leader.commitIndex();
            // The proposals that it was spared must follow, or it would have another hole.
            f.mode = f.asked >= f.next || (getsAll && f.isFarBehind) ? Mode.SENDING_AHEAD : Mode.PROBING;
            f.fullAt = 0;
            f.sentInRound = leader.reading().round();
            f.next = end;
            f.isFarBehind = !getsAll;
        }
    }

    void heard(Message.CommitReply reply) {
        if (followers.containsKey(reply.from())) {
            followers.get(reply.from()).answeredRound = reply.round();
        }
    }

    /** Node p has accepted an open slot. So a request for much earlier ones was an old message. */
    void keepsUp(NodeId p) {
        if (followers.containsKey(p)) {
            followers.get(p).isFarBehind = false;
        }
    }

    /**
     * Whether a proposal is worth sending to p. Suppose that a node far behind got each new one. It would ignore them, and ask
     * for them later. So it could never catch up while clients fill half of its link.
     *
     * @param isRepeated whether the other nodes did not get it chosen. Then it is worth a try
     */
    boolean canUse(NodeId p, boolean isRepeated) {
        return !fetching.contains(p) && (isRepeated || !followers.containsKey(p) || !followers.get(p).isFarBehind);
    }

    /**
     * Adds the events with which leader n sends ahead.
     *
     * @param proposed the last slot that it has proposed to all nodes
     */
    void sendAhead(NodeId n, Node leader, long proposed, List<Event> events) {
        followers.forEach((p, f) -> {
            if (f.mode != Mode.SENDING_AHEAD
                    || f.asked == f.fullAt
                    || f.asked <= leader.snapshot().lastIndex()) {
                return;
            }
            long last = lastInFlight(leader, f.asked);
            f.fullAt = f.asked;
            f.sentInRound = leader.reading().round();
            long end = f.next;
            while (f.next <= last) {
                // A follower accepts only one window of slots before it learns that they are chosen.
                if (f.next == end) {
                    end = endOfWindow(leader, f.next);
                    events.add(new Event.SendCommit(n, p));
                }
                events.add(new Event.SendChosen(n, p, f.next++));
            }
            if (f.next > leader.commitIndex()) {
                // The open slots were proposed when they were beyond its window.
                f.mode = Mode.ALL_SENT;
                f.isFarBehind = false;
                events.add(new Event.SendCommit(n, p));
                for (long slot = f.next; slot <= proposed; slot++) {
                    if (!leader.acksOf(slot).contains(p)) {
                        events.add(new Event.SendAccept(n, p, slot));
                    }
                }
            }
        });
    }

    /** The slot after the chosen ones that a node accepts in a row, if its first open slot is {@code first}. */
    private long endOfWindow(Node leader, long first) {
        long slot = first;
        while (slot <= leader.commitIndex()
                && paxos.fits(first - 1, slot, leader.proposalAt(slot).command().orElse(MultiPaxosComplete.NO_OP))) {
            slot++;
        }
        return slot;
    }

    /** The last chosen slot that may be in flight together with this one. */
    private static long lastInFlight(Node leader, long first) {
        long limit = Math.min(leader.commitIndex(), first + IN_FLIGHT_SLOTS - 1);
        long slot = first - 1;
        long characters = 0;
        while (slot < limit && characters < IN_FLIGHT_CHARACTERS) {
            characters +=
                    leader.proposalAt(++slot).command().orElseThrow().name().length();
        }
        return slot;
    }
}
