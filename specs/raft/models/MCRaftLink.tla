----------------------------- MODULE MCRaftLink ------------------------------
(***************************************************************************)
(* Raft.tla keeps the rules of RaftRules.tla. RaftLink.tla explains how    *)
(* this is checked.                                                        *)
(***************************************************************************)
EXTENDS MCRaft

VARIABLES votes, leaders, led, acked, commits

history == <<votes, leaders, led, acked, commits>>

Link == INSTANCE RaftLink WITH Term <- 1..MaxTerm, Index <- 0..MaxLog, logs <- [n \in Node |-> nodes[n].log]

LinkNext == IF Link!IsRecorded THEN MCNext /\ UNCHANGED history ELSE Link!CatchUp /\ UNCHANGED mcVars
LinkSpec == MCInit /\ Link!Init /\ [][LinkNext]_<<mcVars, history>>
LinkView == <<View, history>>

KeepsRules == Link!KeepsRules
NeverSecondCommitter == Link!NeverSecondCommitter
=============================================================================
