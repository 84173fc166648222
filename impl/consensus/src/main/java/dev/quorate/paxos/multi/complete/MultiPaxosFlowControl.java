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
 * advancing, a message was lost, and the leader probes again. etcd's Raft has the same two modes.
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
    }

    private final int window;
    private final long patience;
    private final Map<NodeId, Follower> followers = new TreeMap<>();

    /** The nodes that are fetching this node's snapshot. They cannot use the slots after it yet. */
    private Set<NodeId> fetching = Set.of();

    /** @param patience after this many microseconds without progress, slots in flight count as lost */
    MultiPaxosFlowControl(int window, long patience) {
        this.window = window;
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
        if (fetching.contains(request.from()) || (slot == f.asked && now - f.askedAt < patience)) {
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
            f.mode = f.asked >= f.next ? Mode.SENDING_AHEAD : Mode.PROBING;
            f.fullAt = 0;
            f.next = Math.min(f.asked + window, leader.commitIndex() + 1);
        }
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
            for (int sent = 0; f.next <= last; sent++) {
                // A follower accepts only one window of slots before it learns that they are chosen.
                if (sent % window == 0) {
                    events.add(new Event.SendCommit(n, p));
                }
                events.add(new Event.SendChosen(n, p, f.next++));
            }
            if (f.next > leader.commitIndex()) {
                // The open slots were proposed when they were beyond its window.
                f.mode = Mode.ALL_SENT;
                events.add(new Event.SendCommit(n, p));
                for (long slot = f.next; slot <= proposed; slot++) {
                    if (!leader.acksOf(slot).contains(p)) {
                        events.add(new Event.SendAccept(n, p, slot));
                    }
                }
            }
        });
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
