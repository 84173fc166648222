-------------------------------- MODULE MCZab -------------------------------
(***************************************************************************)
(* Zab as a bounded model: bounds, symmetry, the name of each step;        *)
(* the faults that some models plant, and the situations that some must    *)
(* reach.  The models are in this folder.                                  *)
(***************************************************************************)
EXTENDS Zab, TLC

CONSTANTS
    MaxEpoch,       \* epochs go from 0 to this
    MaxHistory,     \* a history has at most this many transactions
    MaxInFlight     \* at most this many messages are in the network at once

VARIABLE event      \* the last step; View hides it from the fingerprint, so it costs no states

mcVars == <<nodes, network, committed, broadcast, event>>

View == <<nodes, network, committed, broadcast>>

Symmetry == Permutations(Node)

RECURSIVE InFlight(_)
InFlight(channels) ==
    IF channels = {} THEN 0 ELSE LET c == CHOOSE c \in channels : TRUE IN Len(network[c]) + InFlight(channels \ {c})

\* TLC generates states beyond the bounds, but does not continue from them.
Bounds ==
    /\ \A n \in Node : nodes[n].acceptedEpoch <= MaxEpoch /\ Len(nodes[n].history) <= MaxHistory
    /\ InFlight(DOMAIN network) <= MaxInFlight

MCInit ==
    /\ Init
    /\ event = [type |-> "Init"]

\* Zab's Next, each step with its name.
MCNext ==
    \/ \E n, p \in Node :
          Elect(n, p) /\ event' = [type |-> "Elect", node |-> n, leader |-> p]
    \/ \E n \in Node :
          \/ Timeout(n) /\ event' = [type |-> "Timeout", node |-> n]
          \/ Restart(n) /\ event' = [type |-> "Restart", node |-> n]
    \/ \E n \in Node, c \in Command :
          ClientRequest(n, c) /\ event' = [type |-> "ClientRequest", node |-> n, command |-> c]
    \/ \E m \in Heads(network) :
          Receive(m) /\ event' = [type |-> "Receive", node |-> m.to, message |-> m]

MCSpec == MCInit /\ [][MCNext]_mcVars

-----------------------------------------------------------------------------
\* For models that would be too large otherwise.

\* Servers only follow a server that leads, and it leads as long as they do.  For a CONSTRAINT.
LeadersStay ==
    \A n \in Node : nodes[n].leader # None => nodes[nodes[n].leader].leader = nodes[n].leader

\* The oracle only names a server that leads already, or the server itself.
FollowLeaders == event'.type = "Elect" => event'.leader = event'.node \/ nodes[event'.leader].leader = event'.leader

\* Nobody restarts.
NoRestart == event'.type # "Restart"

\* All messages arrive before anything else happens.
Calm == event'.type # "Receive" => InFlight(DOMAIN network) = 0

\* A primary broadcasts one transaction.  For a CONSTRAINT.
OneEach == \A b \in broadcast : b.transaction.zxid.counter = 1

-----------------------------------------------------------------------------
\* Planted faults: each replaces an operator of Zab in a model that must then
\* violate a property.

\* For IsQuorum: half of the servers is enough.
HalfIsQuorum(S) == 2 * Cardinality(S) >= Cardinality(Node)

\* For Durable: the disk is empty, but the server takes part as if it were not (ZOOKEEPER-261).
Wiped(s) == InitialNode

\* For Durable: the number of delivered transactions is on disk, but not the transactions.
ForgetHistory(s) == [Looking(s) EXCEPT !.history = <<>>]

\* For Delivered, where a fault makes a server drop what it has delivered.
StillDelivered(s) == IF s.lastCommitted > Len(s.history) THEN s.history ELSE SubSeq(s.history, 1, s.lastCommitted)

\* For InitialHistory: a new leader keeps its own history.
OwnHistory(s) == s.history

\* For InitialHistory: a new leader gives old transactions its own epoch, as Multi-Paxos gives them its ballot.
Renumbered(s) == [i \in DOMAIN s.history |-> [s.history[i] EXCEPT !.zxid.epoch = s.acceptedEpoch]]

\* For Deliver: a leader only counts the copies of its own transactions, as in Raft. Older ones are delivered with them.
DeliverLikeRaft(s) ==
    LET Holders(i) == {p \in DOMAIN s.acks : ~Precedes(s.acks[p], s.history[i].zxid)}
        own == {i \in DOMAIN s.history : s.history[i].zxid.epoch = s.currentEpoch /\ IsQuorum(Holders(i))}
    IN  [s EXCEPT !.lastCommitted = Last({@} \cup own)]

\* For Proposees: a follower gets no proposals until it has acknowledged the history, as in step l.3.4 of the paper.
Acknowledged(s) == DOMAIN s.acks \ {s.leader}

\* For HandlePropose: a follower puts a new transaction before the others.
InFront(m) ==
    Step(m.to, [nodes[m.to] EXCEPT !.history = <<m.transaction>> \o @], Taken(m),
         <<Ack(m.to, m.from, m.transaction.zxid)>>)

\* For HandleNewLeader: a follower keeps the transactions that the leader does not have, after the leader's.
KeepOwn(m) ==
    LET n == m.to
        s == nodes[n]
        own == SelectSeq(s.history, LAMBDA t : t \notin Range(m.history))
    IN  IF m.epoch # s.acceptedEpoch THEN Step(n, Looking(s), ClosedAt(network, n), <<>>)
        ELSE Step(n, [s EXCEPT !.phase = "Synchronization", !.currentEpoch = m.epoch, !.history = m.history \o own],
                  Taken(m), <<AckLeader(n, m.from, LastZxid(m.history))>>)

-----------------------------------------------------------------------------
\* Witnesses: each denies a situation that must be reachable, so that a model
\* which checks one must violate it.

\* Every server has delivered a transaction.
NeverDeliveredEverywhere == ~ \A n \in Node : nodes[n].lastCommitted > 0

\* A follower drops a transaction that was never delivered.
NeverTruncated == [][\A n \in Node : Len(nodes'[n].history) >= Len(nodes[n].history)]_mcVars
=============================================================================
