---- MODULE SampledTwice ----
EXTENDS Naturals, Randomization, TLC
CONSTANT Node
VARIABLE x
Drawn == RandomSubset(3, 1..100)
Sample == TLCEval({0} \cup Drawn)
Spec == x \in Drawn /\ [][x' \in Node]_x
Inv == x \in Node /\ Drawn \subseteq Node
====
