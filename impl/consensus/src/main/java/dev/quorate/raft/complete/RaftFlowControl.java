package dev.quorate.raft.complete;

import static java.util.Objects.requireNonNull;

import dev.quorate.core.NodeId;
import dev.quorate.raft.complete.Message.AppendEntriesReply;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Decides which members a leader sends to between two heartbeats. The spec lets a leader send at any time, so these rules
 * concern speed and memory, not safety.
 *
 * <p>A member that accepts entries gets as many as the window allows. A member that refuses gets one message at a time,
 * a probe, until it accepts one. Otherwise each of the refusals of a whole window would cause another window.
 */
final class RaftFlowControl {

    /** A batch of less than this length does not delay a snapshot. */
    private static final int FEW_CHARACTERS = 16 << 10;

    /**
     * The search for the prefix that a leader shares with a member.
     *
     * @param term a refusal only causes a probe if it names an earlier term than this. Others answer older messages
     * @param isDue whether a probe is still to be sent
     */
    private record Search(long term, boolean isDue) {
        static final Search ANY = new Search(Long.MAX_VALUE, false);
    }

    private final int window;

    /** For each leader, the members whose last answer was a refusal. A simulation has one object for all nodes. */
    private final Map<NodeId, Map<NodeId, Search>> searches = new HashMap<>();

    /** For each leader, the members that are fetching its snapshot. They cannot use the entries after it yet. */
    private final Map<NodeId, Set<NodeId>> fetching = new HashMap<>();

    /** For each leader, the members that have not answered since it has sent them its snapshot. */
    private final Map<NodeId, Set<NodeId>> installing = new HashMap<>();

    RaftFlowControl(int window) {
        this.window = window;
    }

    void elected(NodeId n) {
        searches.remove(n);
        installing.remove(n);
    }

    void fetching(NodeId n, Set<NodeId> members) {
        fetching.put(n, members);
    }

    /** Takes note of a leader's step. */
    void stepped(Node before, Event event, Node leader) {
        if (event instanceof Event.SendAppendEntries send && needsSnapshot(before, send.peer())) {
            installing(event.node()).add(send.peer());
        }
        Map<NodeId, Search> open = searches(event.node());
        if (event instanceof Event.SendAppendEntries send && open.containsKey(send.peer())) {
            Search search = open.get(send.peer());
            // A message that was not due is a heartbeat. The probe may be lost, so the next refusal repeats it.
            open.put(send.peer(), search.isDue() ? new Search(search.term(), false) : Search.ANY);
        } else if (event instanceof Event.Receive receive
                && receive.message() instanceof AppendEntriesReply reply
                && reply.term() == leader.currentTerm()) {
            installing(event.node()).remove(reply.from());
            if (reply.success()) {
                open.remove(reply.from());
            } else if (reply.matchTerm()
                    < open.getOrDefault(reply.from(), Search.ANY).term()) {
                open.put(reply.from(), new Search(reply.matchTerm(), true));
            }
        }
    }

    /**
     * Whether a step has sent long entries to a member that still lacks the snapshot before them. Suppose that they were
     * not skipped. Each heartbeat has entries, so the member would refuse the same ones in each round trip, and the pieces
     * of the snapshot would wait behind them. The heartbeat itself must stay: a quorum may need the refusal.
     */
    boolean wouldDelaySnapshot(Node before, Event.SendAppendEntries send, Node after) {
        NodeId p = send.peer();
        return installing(send.node()).contains(p)
                && !needsSnapshot(before, p)
                && ByteLimits.DEFAULT.reach(FEW_CHARACTERS, after.log(), next(before, p), next(after, p) - 1);
    }

    private static boolean needsSnapshot(Node leader, NodeId p) {
        return next(leader, p) <= leader.log().snapshot().lastIndex();
    }

    private static long match(Node leader, NodeId p) {
        return requireNonNull(leader.leading().matchIndex().get(p));
    }

    private static long next(Node leader, NodeId p) {
        return leader.leading().nextIndex().getOrDefault(p, Long.MAX_VALUE);
    }

    /**
     * Whether p's last answer was a refusal. Suppose that each round of reads went to p all the same. Each of the many refusals
     * on their way would let the next round carry the same batch again.
     */
    boolean refuses(NodeId n, NodeId p) {
        return searches(n).containsKey(p);
    }

    /** Whether leader n has a probe for member p, or entries within the window. */
    boolean hasMore(NodeId n, Node leader, NodeId p) {
        Search search = searches(n).get(p);
        if (search != null) {
            return search.isDue();
        }
        long last = Math.min(leader.log().lastIndex(), match(leader, p) + window);
        return requireNonNull(leader.leading().nextIndex().get(p)) <= last && RaftComplete.mayGetEntries(leader, p);
    }

    /** Whether leader n has more for member p, and p can take it without filling its memory. */
    boolean maySend(NodeId n, Node leader, NodeId p) {
        return hasMore(n, leader, p)
                && !fetching.getOrDefault(n, Set.of()).contains(p)
                && (searches(n).containsKey(p) || !isFull(leader, p));
    }

    private static boolean isFull(Node leader, NodeId p) {
        return ByteLimits.DEFAULT.isFull(leader.log(), match(leader, p), next(leader, p));
    }

    private Set<NodeId> installing(NodeId n) {
        return installing.computeIfAbsent(n, leader -> new HashSet<>());
    }

    private Map<NodeId, Search> searches(NodeId n) {
        return searches.computeIfAbsent(n, leader -> new HashMap<>());
    }
}
