-------------------------- MODULE MCMultiPaxosLink --------------------------
(***************************************************************************)
(* MultiPaxos.tla keeps the proved rules. Links.tla explains how this is   *)
(* checked.                                                                *)
(***************************************************************************)
EXTENDS MCMultiPaxos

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
    Command <- Command \cup {NoOp}, Ballot <- Numbers, Slot <- 1..MaxSlot + 1, Round <- {}, Owner <- InTurns, reads <- begun

LinkNext ==
    IF todo = <<>> THEN MCNext /\ Link!Observe
    ELSE Link!CatchUp /\ event' = [type |-> "Record"] /\ UNCHANGED vars
LinkSpec == MCInit /\ Link!LinkInit /\ [][LinkNext]_<<mcVars, linkVars>>
LinkView == <<View, linkVars>>
LinkBounds == Bounds \/ todo # <<>>

KeepsRules == Link!KeepsRules
NeverChosenTwice == Link!NeverChosenTwice
=============================================================================
