---- MODULE FilterAt ----
\* Which elements matter to the quantifier depends on @.
EXTENDS Naturals
CONSTANTS a, b
VARIABLES up, lock, steps
Init == up = {a, b} /\ lock = [owner |-> a] /\ steps = 0
Next == /\ steps' = 1 - steps
        /\ lock' = [lock EXCEPT !.owner = IF \E n \in up : n = @ THEN b ELSE a]
        /\ UNCHANGED up
Inv == lock.owner = a
====
