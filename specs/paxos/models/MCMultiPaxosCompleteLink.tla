---------------------- MODULE MCMultiPaxosCompleteLink ----------------------
(***************************************************************************)
(* MultiPaxosComplete.tla keeps the proved rules, in a full search and on  *)
(* the scripts of MCMultiPaxosCompletePairs.tla. Links.tla explains how    *)
(* this is checked.                                                        *)
(***************************************************************************)
EXTENDS MCMultiPaxosCompletePairs, MCMultiPaxosCompleteUnsynced

VARIABLES
    promised, proposals, accepted, commits, ballot, role, backers, adopted, log, applied, compacted,
    promises, told, heartbeats, leaders, snapshots, rounds, answers, confirmed, begun, todo

linkVars ==
    <<promised, proposals, accepted, commits, ballot, role, backers, adopted, log, applied, compacted,
      promises, told, heartbeats, leaders, snapshots, rounds, answers, confirmed, begun, todo>>

\* The steps that cross a bound are checked, too.
Numbers == 1..MaxBallot + Len(Order)
InTurns == [k \in Numbers |-> BallotOwner(Order, k)]
Link == INSTANCE MultiPaxosLink WITH
    Command <- Command \cup {NoOp}, Ballot <- Numbers, Slot <- 1..MaxSlot + Window, Round <- 1..3, Owner <- InTurns, reads <- begun

\* A full search. A leader that restarts may lose its unsynced proposals.
LinkNext ==
    IF todo = <<>> THEN (IF "Restart" \in Without THEN MCNext ELSE UnsyncedNext) /\ Informed /\ Link!Observe /\ UNCHANGED progress
    ELSE Link!CatchUp /\ event' = [type |-> "Record"] /\ UNCHANGED <<vars, progress>>
LinkSpec == MCInit /\ progress = 0 /\ Link!LinkInit /\ [][LinkNext]_<<mcVars, progress, linkVars>>
LinkView == <<View, linkVars>>
LinkBounds == Bounds \/ todo # <<>>

\* The scripts. A step is counted first, and then the rules catch up.
ScriptNext ==
    IF ~IsCounted(event) THEN Count(event) /\ event' = [type |-> "Count"] /\ UNCHANGED <<vars, linkVars>>
    ELSE IF todo = <<>> THEN PairsNext /\ OnScript /\ Link!Observe
    ELSE Link!CatchUp /\ UNCHANGED <<mcVars, progress>>
ScriptSpec == MCInit /\ ScriptInit /\ Link!LinkInit /\ [][ScriptNext]_<<mcVars, progress, linkVars>>

KeepsRules == Link!KeepsRules
TakesOnlyRules == [][todo = <<>> \/ Link!Next]_linkVars
NeverChosenTwice == Link!NeverChosenTwice

\* Planted fault, for Answers: any promise of its ballot counts for a candidate.
AnyPromise(s, m) == TRUE
=============================================================================
