----------------------------- MODULE MCRaftLink ------------------------------
(***************************************************************************)
(* Raft.tla keeps the rules of RaftRules.tla. RaftLink.tla explains how    *)
(* this is checked.                                                        *)
(***************************************************************************)
EXTENDS MCRaft

VARIABLES votes, leaders, led, acked, commits

history == <<votes, leaders, led, acked, commits>>

Link == INSTANCE RaftLink WITH
    Term <- 1..MaxTerm, Index <- 0..MaxLog,
    Config <- {"All"}, InitialConfig <- "All",
    Quorums <- [All |-> {Q \in SUBSET Node : 2 * Cardinality(Q) > Cardinality(Node)}],
    logs <- [n \in Node |-> [i \in DOMAIN nodes[n].log |-> nodes[n].log[i] @@ [config |-> "All", since |-> 0]]]

LinkNext ==
    IF Link!IsRecorded THEN MCNext /\ UNCHANGED history
    ELSE Link!CatchUp /\ event' = [type |-> "Record"] /\ UNCHANGED vars
LinkSpec == MCInit /\ Link!Init /\ [][LinkNext]_<<mcVars, history>>
LinkView == <<View, history>>

KeepsRules == Link!KeepsRules
NeverSecondCommitter == Link!NeverSecondCommitter
=============================================================================
