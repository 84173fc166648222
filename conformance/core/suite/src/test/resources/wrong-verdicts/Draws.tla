---- MODULE Draws ----
EXTENDS FiniteSets, Naturals, Randomization, TLC
VARIABLE x
Spec == x = RandomElement(1..1000000000) /\ [][x' = x]_x
Inv == x > 0 /\ Cardinality({RandomSubset(2, (1..3) \X (1..3)) : i \in 1..2000}) = 36
====
