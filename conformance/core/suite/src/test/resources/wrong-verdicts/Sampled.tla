---- MODULE Sampled ----
EXTENDS Naturals, Randomization
CONSTANT K
VARIABLE x
L == 1..100
Sample == RandomSubset(3, 1..100)
Spec == x \in K /\ [][x' \in L]_x
Inv == x \in K
====
