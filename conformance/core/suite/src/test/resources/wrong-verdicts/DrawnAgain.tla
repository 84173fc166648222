---- MODULE DrawnAgain ----
EXTENDS Naturals, TLC
CONSTANT Pick
VARIABLE x
Nodes == TLCEval(1..100)
AnyNode == RandomElement(Nodes)
Spec == x = 0 /\ [][x' = x]_x
Inv == \A i \in x..20 : Pick = Pick
====
