---- MODULE Jumps ----
EXTENDS Naturals
VARIABLE x
Fits(A) == ENABLED (A /\ x' \in 0..5)
ByArg == Fits(x' = x + 9)
ByLet == LET Jump == x' = x + 9 IN ENABLED (Jump /\ x' \in 0..5)
====
