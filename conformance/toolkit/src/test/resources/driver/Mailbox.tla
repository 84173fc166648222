------------------------------ MODULE Mailbox -------------------------------
(***************************************************************************)
(* Letters wait in a mailbox, and are read in any order. The reader keeps  *)
(* the highest number that it has seen. docs/test-your-code.md shows this. *)
(***************************************************************************)
EXTENDS Naturals

VARIABLES letters, highest

Init == letters = {} /\ highest = 0

Post(n) == n \notin letters /\ letters' = letters \cup {n} /\ UNCHANGED highest

Read == \E n \in letters :
    /\ letters' = letters \ {n}
    /\ highest' = IF n > highest THEN n ELSE highest

ReadResult == highest'

Next == Read \/ \E n \in 1..3 : Post(n)
=============================================================================
