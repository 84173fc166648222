------------------------------ MODULE MCZabLink -----------------------------
(***************************************************************************)
(* Zab.tla keeps the proved rules. Links.tla explains how this is checked. *)
(***************************************************************************)
EXTENDS MCZab

VARIABLES
    accepts, leaders, led, initial, acked, commits, acceptedEpoch, currentEpoch, history, delivered, compacted, role,
    replaced, invitations, offered, announced, round, answered, confirmed, begun, todo

linkVars ==
    <<accepts, leaders, led, initial, acked, commits, acceptedEpoch, currentEpoch, history, delivered, compacted, role,
      replaced, invitations, offered, announced, round, answered, confirmed, begun, todo>>

Link == INSTANCE ZabLink WITH Server <- Node, Epoch <- 0..MaxEpoch + 1, reads <- begun

LinkNext ==
    IF todo = <<>> THEN MCNext /\ Link!Observe
    ELSE Link!CatchUp /\ event' = [type |-> "Record"] /\ UNCHANGED vars
LinkSpec == MCInit /\ Link!LinkInit /\ [][LinkNext]_<<mcVars, linkVars>>
LinkView == <<View, linkVars>>

\* No constraint may stop the catching up within the bounds.
LinkCalm == todo = <<>> => Calm
LinkNoRestart == todo = <<>> => NoRestart

KeepsRules == Link!KeepsRules
NeverSecondLeader == Link!NeverSecondLeader
=============================================================================
