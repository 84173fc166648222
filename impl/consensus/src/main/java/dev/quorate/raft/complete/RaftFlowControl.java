package dev.quorate.raft.complete;

import dev.quorate.core.NodeId;
import dev.quorate.raft.complete.Message.AppendEntriesReply;
import java.util.HashMap;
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
    /** Maximum length of the unacknowledged entries before another batch is sent. */
    private static final int IN_FLIGHT_CHARACTERS = 8 << 20;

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

    RaftFlowControl(int window) {
        this.window = window;
    }

    void elected(NodeId n) {
        searches.remove(n);
    }

    void fetching(NodeId n, Set<NodeId> members) {
        fetching.put(n, members);
    }

    /** Takes note of a leader's step. */
    void stepped(Event event, Node leader) {
        Map<NodeId, Search> open = searches(event.node());
        if (event instanceof Event.SendAppendEntries send && open.containsKey(send.peer())) {
            Search search = open.get(send.peer());
            // A message that was not due is a heartbeat. The probe may be lost, so the next refusal repeats it.
            open.put(send.peer(), search.isDue() ? new Search(search.term(), false) : Search.ANY);
        } else if (event instanceof Event.Receive receive
                && receive.message() instanceof AppendEntriesReply reply
                && reply.term() == leader.currentTerm()) {
            if (reply.success()) {
                open.remove(reply.from());
            } else if (reply.matchTerm()
                    < open.getOrDefault(reply.from(), Search.ANY).term()) {
                open.put(reply.from(), new Search(reply.matchTerm(), true));
            }
        }
    }

    /** Whether leader n has a probe for member p, or entries within the window. */
    boolean hasMore(NodeId n, Node leader, NodeId p) {
        Search search = searches(n).get(p);
        if (search != null) {
            return search.isDue();
        }
        long last =
                Math.min(leader.log().lastIndex(), leader.leading().matchIndex().get(p) + window);
        return leader.leading().nextIndex().get(p) <= last;
    }

    /** Whether leader n has more for member p, and p can take it without filling its memory. */
    boolean maySend(NodeId n, Node leader, NodeId p) {
        return hasMore(n, leader, p)
                && !fetching.getOrDefault(n, Set.of()).contains(p)
                && (searches(n).containsKey(p) || !isFull(leader, p));
    }

    private static boolean isFull(Node leader, NodeId p) {
        int characters = 0;
        long index = Math.max(
                leader.leading().matchIndex().get(p), leader.log().snapshot().lastIndex());
        while (++index < leader.leading().nextIndex().get(p) && characters < IN_FLIGHT_CHARACTERS) {
            characters += leader.log().entryAt(index) instanceof Entry.Client client
                    ? client.command().name().length()
                    : 0;
        }
        return characters >= IN_FLIGHT_CHARACTERS;
    }

    private Map<NodeId, Search> searches(NodeId n) {
        return searches.computeIfAbsent(n, leader -> new HashMap<>());
    }
}
