--------------------------- MODULE MCRaftLiveness ---------------------------
(***************************************************************************)
(* Progress of Raft.  It needs assumptions about time (§5.6: broadcast     *)
(* time << election timeout << time between failures), and TLA+ has no     *)
(* clocks.  So this module makes them:                                     *)
(*                                                                         *)
(*  - StableSpec: every node has just restarted.  Its disk may be in any   *)
(*    state that a bounded past can leave.  From now on, the cluster is    *)
(*    stable: no message is lost, and no node restarts. Every message      *)
(*    arrives once, before the next election timeout.  The timeouts are    *)
(*    random enough, so one node's timeout ends well before another's.     *)
(*  - LockstepSpec: the same without the randomness.  Two nodes always     *)
(*    time out together.                                                   *)
(*                                                                         *)
(* There is no symmetry and no CONSTRAINT, because TLC's liveness checking *)
(* is unsound with either.  The actions have bounds instead.               *)
(***************************************************************************)
EXTENDS MCRaft

VARIABLES
    arrived,    \* the messages that have been received; each is received once
    timeoutsLeft  \* timeoutsLeft[n]: the number of timeouts that n can still have

livenessVars == <<nodes, network, committed, arrived, timeoutsLeft, event>>

\* All messages have arrived.
Settled == network = arrived

\* Does n lead in the latest term of all nodes?
IsCurrentLeader(n) ==
    nodes[n].role = "Leader" /\ \A p \in Node : nodes[p].currentTerm <= nodes[n].currentTerm

ReceiveOnce ==
    \E m \in network \ arrived :
        /\ Receive(m) /\ event' = [type |-> "Receive", node |-> m.to, message |-> m]
        /\ arrived' = arrived \cup {m}
        /\ UNCHANGED timeoutsLeft

-----------------------------------------------------------------------------
\* A stable cluster.

\* The possible states of a disk: a term, no vote in it, and a log with entries of this
\* term or older ones.  A vote would make no difference, because the next election has a
\* higher term.
OnDisk ==
    {s \in [currentTerm : 0..MaxTerm, log : UNION {[1..k -> [term : 1..MaxTerm, command : Command]] : k \in 0..MaxLog}] :
        /\ \A i \in DOMAIN s.log : s.log[i].term <= s.currentTerm
        /\ \A i, j \in DOMAIN s.log : i <= j => s.log[i].term <= s.log[j].term}

StableInit ==
    /\ \E disk \in [Node -> OnDisk] :
          nodes = [n \in Node |-> [InitialNode EXCEPT !.currentTerm = disk[n].currentTerm, !.log = disk[n].log]]
    /\ LogMatching
    /\ network = {}
    /\ committed = <<>>
    /\ event = [type |-> "Init"]
    /\ arrived = {}
    /\ timeoutsLeft = [n \in Node |-> 2]

\* Two attempts are enough for every node.  In the first one, it learns the others' terms.
\* If it has the best log, it wins the second one.
StableTimeout(n) ==
    /\ Settled
    /\ \A p \in Node : ~IsCurrentLeader(p)
    /\ timeoutsLeft[n] > 0
    /\ timeoutsLeft' = [timeoutsLeft EXCEPT ![n] = @ - 1]
    /\ Timeout(n) /\ event' = [type |-> "Timeout", node |-> n]
    /\ UNCHANGED arrived

StableClientRequest ==
    /\ Settled
    /\ \E n \in Node, c \in Command :
          /\ IsCurrentLeader(n) /\ Len(nodes[n].log) <= MaxLog
          /\ ClientRequest(n, c) /\ event' = [type |-> "ClientRequest", node |-> n, command |-> c]
    /\ UNCHANGED <<arrived, timeoutsLeft>>

\* A leader sends the next heartbeat when all messages have arrived.
StableSend ==
    /\ Settled
    /\ \E n, p \in Node :
          SendAppendEntries(n, p) /\ event' = [type |-> "SendAppendEntries", node |-> n, peer |-> p]
    /\ UNCHANGED <<arrived, timeoutsLeft>>

Stable == (\E n \in Node : StableTimeout(n)) \/ StableClientRequest \/ StableSend \/ ReceiveOnce

\* Fairness: a step that can still change something happens eventually.  One condition for
\* all actions is enough.  There are only finitely many timeouts, and between them only
\* finitely many steps change anything.
unhidden == <<nodes, network, committed, arrived, timeoutsLeft>>
StableSpec ==
    /\ StableInit
    /\ [][Stable]_livenessVars
    /\ WF_unhidden(Stable)

\* A leader is eventually elected.
LeaderElected == <>(\E n \in Node : IsCurrentLeader(n))

\* A stable leader eventually commits a request.  In a stable cluster, the current leader
\* stays, so both sides of the formula are about the same node.
RequestCommitted ==
    (\E n \in Node :
        /\ IsCurrentLeader(n)
        /\ TermAt(nodes[n].log, Len(nodes[n].log)) = nodes[n].currentTerm)
    ~> (\E n \in Node : IsCurrentLeader(n) /\ nodes[n].commitIndex = Len(nodes[n].log))

\* Planted faults.  For IsQuorum: no node ever wins.  For MayCommit: no entry is ever
\* committed.
NoQuorum(S) == FALSE
NoCommit(s, i) == FALSE

-----------------------------------------------------------------------------
\* Two nodes in lockstep.

\* Terms only grow, so an endless behaviour has an endless number of states.  But only the
\* order of the terms matters.  When all messages have arrived, they can be counted from
\* the lowest one again.  `rewrites` marks a step of the model, not of a node.
ShiftTerms ==
    LET lowest == CHOOSE t \in {nodes[n].currentTerm : n \in Node} : \A n \in Node : t <= nodes[n].currentTerm
    IN  /\ Settled
        /\ lowest > 0
        /\ nodes' = [n \in Node |-> [nodes[n] EXCEPT !.currentTerm = @ - lowest]]
        /\ network' = {} /\ arrived' = {}
        /\ event' = [type |-> "ShiftTerms", rewrites |-> TRUE]
        /\ UNCHANGED <<committed, timeoutsLeft>>

LockstepTimeout(n) ==
    /\ nodes[n].currentTerm < MaxTerm
    /\ Timeout(n) /\ event' = [type |-> "Timeout", node |-> n]
    /\ UNCHANGED <<arrived, timeoutsLeft>>

LockstepInit == MCInit /\ arrived = {} /\ timeoutsLeft = [n \in Node |-> 0]

LockstepNext == (\E n \in Node : LockstepTimeout(n)) \/ ReceiveOnce \/ ShiftTerms

LockstepSpec ==
    /\ LockstepInit
    /\ [][LockstepNext]_livenessVars
    /\ \A n \in Node : WF_unhidden(LockstepTimeout(n))
    /\ WF_unhidden(ReceiveOnce)
    /\ WF_unhidden(ShiftTerms)
=============================================================================
