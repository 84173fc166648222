----------------------------- MODULE MCRaftLink -----------------------------
(***************************************************************************)
(* Raft.tla keeps the proved rules. RaftLink.tla explains how this is      *)
(* checked.                                                                *)
(***************************************************************************)
EXTENDS MCRaft

VARIABLES
    votes, leaders, led, acked, commits, term, log, commitIndex, standing, leading, requests, announced, compacted,
    round, answered, confirmed, reads, todo

history ==
    <<votes, leaders, led, acked, commits, term, log, commitIndex, standing, leading, requests, announced, compacted,
      round, answered, confirmed, reads, todo>>

Link == INSTANCE RaftLink WITH Term <- 1..MaxTerm + 1, Index <- 0..MaxLog + 1, InitialConfig <- Node

LinkNext ==
    IF todo = <<>> THEN MCNext /\ Link!Observe
    ELSE Link!CatchUp /\ event' = [type |-> "Record"] /\ UNCHANGED vars
LinkSpec == MCInit /\ Link!LinkInit /\ [][LinkNext]_<<mcVars, history>>
LinkView == <<View, history>>

KeepsRules == Link!KeepsRules
NeverSecondCommitter == Link!NeverSecondCommitter
=============================================================================
