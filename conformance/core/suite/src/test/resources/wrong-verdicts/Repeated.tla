---- MODULE Repeated ----
\* TLC finds some of these steps several times. Expected: verified, and both engines count alike.
EXTENDS Naturals
VARIABLE x
Act(c) == c /\ x' = 0
Init == x = 0
Next == \/ LET ok == \E i \in 1..3 : i > x IN IF ok THEN ok /\ x' = x + 1 ELSE x' = 0
        \/ LET ok == \E i \in 1..3 : i > x IN IF ok THEN Act(ok) ELSE x' = 1
        \/ \E i \in {x} : Act(i >= 0 \/ i < 5)
Inv == x < 4
====
