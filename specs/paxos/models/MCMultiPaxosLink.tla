-------------------------- MODULE MCMultiPaxosLink --------------------------
(***************************************************************************)
(* MultiPaxos keeps the rules of MultiPaxosRules.tla. MultiPaxosLink.tla   *)
(* explains how this is checked.                                           *)
(***************************************************************************)
EXTENDS MCMultiPaxos

VARIABLES promised, proposals, accepted, commits

history == <<promised, proposals, accepted, commits>>

\* The steps that cross a bound are checked, too.
Link == INSTANCE MultiPaxosLink WITH
    Command <- Command \cup {NoOp}, Ballot <- 1..MaxBallot + Len(Order), Slot <- 1..MaxSlot + 1

Stored == [n \in Node |-> {nodes[n].accepted[i] @@ [slot |-> i] : i \in DOMAIN nodes[n].accepted}]
Settled == Link!Settled(Stored)

LinkNext ==
    IF Settled THEN MCNext /\ UNCHANGED history
    ELSE Link!CatchUp(Stored) /\ event' = [type |-> "Record"] /\ UNCHANGED vars
LinkSpec == MCInit /\ Link!Rules!Init /\ [][LinkNext]_<<mcVars, history>>
LinkView == <<View, history>>
LinkBounds == Bounds \/ ~Settled

KeepsRules == Link!Rules!Spec

\* So the Agreement of the rules is that of the nodes' logs.
LogsAreCommitted == Settled => \A n \in Node : Link!Entries(nodes[n].log) \subseteq commits

\* Witness.
NeverChosenTwice == ~Link!ChosenTwice
=============================================================================
