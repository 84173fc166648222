package dev.quorate.paxos.basic;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import java.util.Optional;
import java.util.Set;

/** The messages between nodes. A message goes to every node in {@code to}; each of them may receive it or not. */
public sealed interface Message {
    NodeId from();

    Set<NodeId> to();

    int ballot();

    /** Phase 1a: a proposer asks acceptors to promise not to vote in lower ballots. */
    record Prepare(NodeId from, Set<NodeId> to, int ballot) implements Message {
        public Prepare {
            to = Set.copyOf(to);
        }
    }

    /**
     * Phase 1b: an acceptor promises not to vote in lower ballots.
     *
     * @param acceptedBallot the ballot of the acceptor's latest vote; 0 if it has not voted
     * @param acceptedValue the value of that vote; empty if it has not voted
     */
    record Promise(NodeId from, Set<NodeId> to, int ballot, int acceptedBallot, Optional<Command> acceptedValue)
            implements Message {
        public Promise {
            to = Set.copyOf(to);
        }
    }

    /** Phase 2a: a proposer asks acceptors to vote for a value. */
    record Accept(NodeId from, Set<NodeId> to, int ballot, Command value) implements Message {
        public Accept {
            to = Set.copyOf(to);
        }
    }

    /** Phase 2b: an acceptor has voted for a value. */
    record Accepted(NodeId from, Set<NodeId> to, int ballot, Command value) implements Message {
        public Accepted {
            to = Set.copyOf(to);
        }
    }

    /**
     * An acceptor refuses a request because it has promised a higher ballot.
     *
     * @param ballot the ballot that the acceptor has promised
     */
    record Refusal(NodeId from, Set<NodeId> to, int ballot) implements Message {
        public Refusal {
            to = Set.copyOf(to);
        }
    }
}
