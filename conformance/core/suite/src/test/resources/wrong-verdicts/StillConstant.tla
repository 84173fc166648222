---- MODULE StillConstant ----
EXTENDS Naturals, Sequences, TLC
CONSTANT Message
Drawn == SelectSeq([i \in 1..9 |-> RandomElement(1..100)], LAMBDA x : x > 0)
Node == TLCEval(1..3)
Messages == [from : Node, term : Nat]
VARIABLE x
Spec == x = Drawn /\ [][x' = x]_x
Inv == x = Drawn /\ [from |-> 1, term |-> x[1]] \in Message
====
