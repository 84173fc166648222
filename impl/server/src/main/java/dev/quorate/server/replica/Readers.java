package dev.quorate.server.replica;

import dev.quorate.core.LinearizableReads;
import dev.quorate.core.LinearizableReads.Fate;
import dev.quorate.core.LinearizableReads.Ticket;
import dev.quorate.core.NodeId;
import dev.quorate.server.turns.Reply;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The clients that wait for a linearizable read. All reads that arrive before a round starts share it; a round is a
 * message to a quorum that confirms the leader.
 */
public final class Readers<S, E> {
    private final LinearizableReads<S, E> reads;
    private final int limit;

    /** Reads that do not belong to a round yet. */
    private List<Consumer<Reply>> fresh = new ArrayList<>();

    private final Deque<Round> rounds = new ArrayDeque<>();
    private int count;

    private record Round(Ticket ticket, List<Consumer<Reply>> replies) {}

    Readers(LinearizableReads<S, E> reads, int limit) {
        this.reads = reads;
        this.limit = limit;
    }

    boolean isFull() {
        return count >= limit;
    }

    void add(Consumer<Reply> reply) {
        fresh.add(reply);
        count++;
    }

    boolean hasFresh() {
        return !fresh.isEmpty();
    }

    /** Called after a step that should start a round. If it did not, the reads continue to wait. */
    void asked(S before, S after) {
        reads.begun(before, after).ifPresent(ticket -> {
            rounds.add(new Round(ticket, fresh));
            fresh = new ArrayList<>();
        });
    }

    /**
     * Answers the reads whose round is confirmed in a state. That may be older than their rounds; then they wait.
     *
     * @param current includes everything that is committed in that state
     */
    void answer(S state, Reply current) {
        while (!rounds.isEmpty() && reads.fate(state, rounds.peek().ticket()) == Fate.DONE) {
            reply(rounds.poll().replies(), current);
        }
    }

    /** Fails all reads, because the replica does not lead any more. */
    void giveUp(Optional<NodeId> leader) {
        Reply notLeader = new Reply.NotLeader(leader);
        while (!rounds.isEmpty()) {
            reply(rounds.poll().replies(), notLeader);
        }
        List<Consumer<Reply>> unbegun = fresh;
        fresh = new ArrayList<>();
        reply(unbegun, notLeader);
    }

    private void reply(List<Consumer<Reply>> replies, Reply reply) {
        count -= replies.size();
        replies.forEach(one -> one.accept(reply));
    }
}
