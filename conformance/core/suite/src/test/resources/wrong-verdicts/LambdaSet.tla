---- MODULE LambdaSet ----
EXTENDS Naturals
VARIABLE x
All(S, F(_)) == \A i \in S : F(i)
Above == {S \in SUBSET (1..3) : All(S, LAMBDA i : i > x)}
Spec == x = 0 /\ [][x' = 1 - x]_x
Inv == x = 0 <=> {1} \in Above
====
