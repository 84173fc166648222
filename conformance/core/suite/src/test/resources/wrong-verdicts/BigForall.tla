---- MODULE BigForall ----
EXTENDS Naturals
VARIABLE x
Init == x = 0
Next == x < 2 /\ x' = x + 1
Inv == \A S \in SUBSET (1..28) : x = 1 \/ S = {}
====
