---- MODULE Count ----
EXTENDS Naturals
CONSTANT N
VARIABLE x
Next == x < N /\ x' = x + 1
Spec == x = 0 /\ [][Next]_x /\ SF_x(Next)
====
