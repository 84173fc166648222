---- MODULE Sampled ----
EXTENDS Naturals, Randomization, TLC
CONSTANTS Faulty, Node
VARIABLE x
Target == 1..100
Sample == TLCEval(RandomSubset(3, 1..100))
Some == TLCEval(RandomSubset(1, Node))
Spec == x \in Faulty /\ [][x' \in Target]_x
Inv == x \in Node
====
