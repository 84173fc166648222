----------------------------- MODULE Consensus ------------------------------
(***************************************************************************)
(* Consensus: one value is chosen, forever.                                *)
(*                                                                         *)
(* After L. Lamport, "Paxos Made Simple" (2001), section 2.1: only a       *)
(* proposed value may be chosen, at most one value is chosen, and a        *)
(* process never learns that a value has been chosen unless it has been.   *)
(*                                                                         *)
(* This module does not say how the value is chosen, or who learns it.     *)
(***************************************************************************)
EXTENDS Naturals, FiniteSets

CONSTANT Value      \* the set of values that may be proposed

VARIABLE chosen     \* the set of the values chosen so far

TypeOK == chosen \subseteq Value

Init == chosen = {}

\* A value is chosen. Safe because no value was chosen before. See Agreement.
Choose ==
    /\ chosen = {}
    /\ \E v \in Value : chosen' = {v}

Spec == Init /\ [][Choose]_chosen

-----------------------------------------------------------------------------
\* At most one value is ever chosen.
Agreement == Cardinality(chosen) <= 1

\* A chosen value stays chosen.
Stability == [][chosen \subseteq chosen']_chosen

\* A value is eventually chosen, if one can be.
Termination == <>(chosen # {})

LiveSpec == Spec /\ WF_chosen(Choose)
=============================================================================
