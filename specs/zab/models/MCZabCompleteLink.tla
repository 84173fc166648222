-------------------------- MODULE MCZabCompleteLink -------------------------
(***************************************************************************)
(* ZabComplete.tla keeps the proved rules, in a full search and on the     *)
(* scripts of MCZabCompletePairs.tla. Links.tla explains how this is       *)
(* checked.                                                                *)
(***************************************************************************)
EXTENDS MCZabCompletePairs, MCZabCompleteFaults, MCZabCompleteCompaction, MCZabCompleteUnsynced

VARIABLES
    accepts, leaders, led, initial, acked, commits, acceptedEpoch, currentEpoch, history, delivered, compacted, role,
    replaced, invitations, offered, announced, round, answered, confirmed, begun, todo

linkVars ==
    <<accepts, leaders, led, initial, acked, commits, acceptedEpoch, currentEpoch, history, delivered, compacted, role,
      replaced, invitations, offered, announced, round, answered, confirmed, begun, todo>>

\* The longest script has three epochs, and a detour may add one.
Link == INSTANCE ZabLink WITH Server <- Node, Node <- Node \ Observer, Epoch <- 0..4, reads <- begun

\* A full search. A leader may lose its unsynced transactions.
LinkNext ==
    IF todo = <<>> THEN (IF "LoseTail" \in Without THEN MCNext ELSE UnsyncedNext) /\ Informed /\ Link!Observe /\ UNCHANGED progress
    ELSE Link!CatchUp /\ event' = [type |-> "Record"] /\ UNCHANGED <<vars, progress>>
LinkSpec == MCInit /\ progress = 0 /\ Link!LinkInit /\ [][LinkNext]_<<mcVars, progress, linkVars>>
LinkView == <<View, linkVars>>

\* No constraint may stop the catching up within the bounds.
LinkCalm == todo = <<>> => FollowLeaders /\ OneLeads /\ CalmFollowers

\* The scripts. A step is counted first, and then the rules catch up.
ScriptNext ==
    IF ~IsCounted(event) THEN Count(event) /\ event' = [type |-> "Count"] /\ UNCHANGED <<vars, linkVars>>
    ELSE IF todo = <<>> THEN PairsNext /\ OnScript /\ Link!Observe
    ELSE Link!CatchUp /\ UNCHANGED <<mcVars, progress>>
ScriptSpec == MCInit /\ ScriptInit /\ Link!LinkInit /\ [][ScriptNext]_<<mcVars, progress, linkVars>>

KeepsRules == Link!KeepsRules
TakesOnlyRules == [][todo = <<>> \/ Link!Next]_linkVars
NeverSecondLeader == Link!NeverSecondLeader
=============================================================================
