---- MODULE Hook ----
\* The configuration turns a constant definition into an action. Expected: a deadlock at x = 3.
EXTENDS Naturals
VARIABLE x
Env == TRUE
Only == x' = 1
Init == x = 0
Next == \/ x < 3 /\ x' = x + 1
        \/ Env /\ x = 3 /\ x' = 0
====
