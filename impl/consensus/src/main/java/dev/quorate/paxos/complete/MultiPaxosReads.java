package dev.quorate.paxos.complete;

import dev.quorate.core.LinearizableReads;
import dev.quorate.core.NodeId;
import java.util.Optional;

/** Linearizable reads of Multi-Paxos. They take no slot in the log: a quorum confirms them in rounds of heartbeats. */
public enum MultiPaxosReads implements LinearizableReads<Node, Event> {
    INSTANCE;

    @Override
    public Event read(NodeId node) {
        return new Event.ReadIndex(node);
    }

    @Override
    public Optional<Ticket> begun(Node before, Event event, Node after) {
        return after.reading().round() > before.reading().round()
                ? Optional.of(new Ticket(after.ballot(), after.reading().round()))
                : Optional.empty();
    }

    @Override
    public Fate fate(Node state, Ticket ticket) {
        if (state.role() != Role.LEADER || state.ballot() != ticket.reign()) {
            return Fate.LOST;
        }
        return state.reading().confirmed() >= ticket.round() ? Fate.DONE : Fate.WAITING;
    }
}
