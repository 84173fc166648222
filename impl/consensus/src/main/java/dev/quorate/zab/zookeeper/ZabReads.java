package dev.quorate.zab.zookeeper;

import dev.quorate.core.LinearizableReads;
import dev.quorate.core.NodeId;
import dev.quorate.zab.complete.Event;
import dev.quorate.zab.complete.Node;
import java.util.Optional;

/** Linearizable reads of Zab. They need no transaction: a quorum confirms them in rounds of pings. */
public enum ZabReads implements LinearizableReads<Node, Event> {
    INSTANCE;

    @Override
    public Event read(NodeId node) {
        return new Event.ReadIndex(node);
    }

    @Override
    public Optional<Ticket> begun(Node before, Event event, Node after) {
        return begun(before, after);
    }

    static Optional<Ticket> begun(Node before, Node after) {
        return after.round() > before.round()
                ? Optional.of(new Ticket(after.newEpoch(), after.round()))
                : Optional.empty();
    }

    @Override
    public Fate fate(Node state, Ticket ticket) {
        if (state.newEpoch() != ticket.reign() || state.round() < ticket.round()) {
            return Fate.LOST;
        }
        return state.confirmed() >= ticket.round() ? Fate.DONE : Fate.WAITING;
    }

    /** The same reads at a whole ZooKeeper server. */
    public enum OfServer implements LinearizableReads<ServerState, ServerEvent> {
        INSTANCE;

        @Override
        public ServerEvent read(NodeId node) {
            return new ServerEvent.BeginRead(node);
        }

        @Override
        public Optional<Ticket> begun(ServerState before, ServerEvent event, ServerState after) {
            return ZabReads.begun(before.zab(), after.zab());
        }

        @Override
        public Fate fate(ServerState state, Ticket ticket) {
            return ZabReads.INSTANCE.fate(state.zab(), ticket);
        }
    }
}
