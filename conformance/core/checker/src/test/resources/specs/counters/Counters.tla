------------------------------ MODULE Counters -------------------------------
(***************************************************************************)
(* Nodes that count.  Tests use this spec to check models that do not      *)
(* describe a protocol.                                                    *)
(***************************************************************************)
EXTENDS Integers

CONSTANTS Node, Max

VARIABLES
    counts,         \* the number that each node has reached
    last            \* the node that counted last
vars == <<counts, last>>

Init == counts = [n \in Node |-> 0] /\ last \in Node

Count(n) ==
    /\ counts[n] < Max
    /\ counts' = [counts EXCEPT ![n] = @ + 1]
    /\ last' = n

\* A planted bug: the action does not assign a value to the variable last.
Forget(n) ==
    /\ counts[n] = Max
    /\ counts' = [counts EXCEPT ![n] = 0]

Spec == Init /\ [][\E n \in Node : Count(n)]_vars
ForgetfulSpec == Init /\ [][\E n \in Node : Count(n) \/ Forget(n)]_vars

InRange == \A n \in Node : counts[n] \in 0..Max
=============================================================================
