--------------------------- MODULE MCRaftFlapping ----------------------------
(***************************************************************************)
(* A livelock of Raft without PreVote (D. Ongaro's thesis, section 9.6).   *)
(* The link between one node and the others goes up and down.  While it is *)
(* down, the node hears nothing and starts elections.  When it is up       *)
(* again, the higher term deposes the leader.  The node itself cannot win, *)
(* because its log is missing an entry.  Otherwise, the assumptions are    *)
(* those of MCRaftLiveness.                                                *)
(***************************************************************************)
EXTENDS MCRaftLiveness

CONSTANTS One, Three    \* two of the nodes; Three has the bad link

FlappingInit == MCInit /\ arrived = {} /\ timeoutsLeft = [n \in Node |-> 0]

\* One has led in term 1, and its entry is committed.  Three has not received the entry.
Led ==
    LET entries == <<[term |-> 1, command |-> CHOOSE c \in Command : TRUE]>>
        s == [InitialNode EXCEPT !.currentTerm = 1, !.votedFor = One]
    IN  /\ committed = <<>>
        /\ nodes' = [n \in Node |-> IF n = Three THEN s ELSE [s EXCEPT !.log = entries, !.commitIndex = 1]]
        /\ committed' = <<[term |-> 1, command |-> entries[1].command, by |-> 1]>>
        /\ event' = [type |-> "Past", rewrites |-> TRUE]
        /\ UNCHANGED <<network, arrived, timeoutsLeft>>

Stands(n) ==
    /\ nodes[n].currentTerm < MaxTerm
    /\ Timeout(n) /\ event' = [type |-> "Timeout", node |-> n]
    /\ UNCHANGED <<arrived, timeoutsLeft>>

\* Messages of old terms have no effect any more, so terms can be counted from 1 again.
Recount ==
    LET lowest == CHOOSE t \in {nodes[n].currentTerm : n \in Node} : \A n \in Node : t <= nodes[n].currentTerm
    IN  /\ Settled
        /\ lowest > 1
        /\ nodes' = [n \in Node |-> [nodes[n] EXCEPT !.currentTerm = @ - lowest + 1]]
        /\ network' = {} /\ arrived' = {}
        /\ event' = [type |-> "Recount", rewrites |-> TRUE]
        /\ UNCHANGED <<committed, timeoutsLeft>>

Flapping ==
    \/ Led
    \/ committed # <<>> /\ Settled /\ (\E n \in Node : IsCurrentLeader(n)) /\ Stands(Three)
    \/ committed # <<>> /\ Settled /\ ~(\E n \in Node : IsCurrentLeader(n)) /\ Stands(One)
    \/ ReceiveOnce
    \/ Recount

FlappingSpec == FlappingInit /\ [][Flapping]_livenessVars /\ WF_unhidden(Flapping)

\* Eventually, there is always a leader.
LeaderForGood == <>[](\E n \in Node : IsCurrentLeader(n))
=============================================================================
