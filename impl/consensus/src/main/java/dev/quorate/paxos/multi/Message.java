package dev.quorate.paxos.multi;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.core.PersistentList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The messages between nodes. Each receiver in {@code to} may get the message or not. */
public sealed interface Message {
    NodeId from();

    Set<NodeId> to();

    /** The ballot that the message belongs to. */
    int ballot();

    /** Phase 1a: a candidate asks for a promise, for all slots at once. */
    record Prepare(NodeId from, Set<NodeId> to, int ballot) implements Message {
        public Prepare {
            to = Set.copyOf(to);
        }
    }

    /** Phase 1b: the sender promises to take part in no lower ballot, and reports what it has accepted in each slot. */
    record Promise(NodeId from, Set<NodeId> to, int ballot, Map<Integer, Proposal> accepted) implements Message {
        public Promise {
            to = Set.copyOf(to);
            accepted = Map.copyOf(accepted);
        }
    }

    /** Phase 2a: the leader proposes a command for one slot. */
    record Accept(NodeId from, Set<NodeId> to, int ballot, int slot, Command command) implements Message {
        public Accept {
            to = Set.copyOf(to);
        }
    }

    /** Phase 2b: the sender has accepted the proposal. */
    record Accepted(NodeId from, Set<NodeId> to, int ballot, int slot) implements Message {
        public Accepted {
            to = Set.copyOf(to);
        }
    }

    /** The leader reports the chosen commands, from slot 1 on. */
    record Commit(NodeId from, Set<NodeId> to, int ballot, List<Command> log) implements Message {
        public Commit {
            to = Set.copyOf(to);
            log = PersistentList.from(log);
        }
    }
}
