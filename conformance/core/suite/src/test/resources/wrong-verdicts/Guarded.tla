---- MODULE Guarded ----
\* The guard is never true, so the large set does not matter. Expected: verified at once.
EXTENDS Naturals
VARIABLE x
Init == x = 0
Next == \/ x' = (x + 1) % 3
        \/ x > 5 /\ \E T \in SUBSET (1..28) : x \in T /\ x' = 0
Inv == x < 3
====
