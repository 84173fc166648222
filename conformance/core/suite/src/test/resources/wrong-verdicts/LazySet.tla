---- MODULE LazySet ----
EXTENDS Naturals
VARIABLE x
I == INSTANCE LazyPart WITH K <- 1
Spec == x = 0 /\ [][x' = 1 - x]_x
Inv == x < 2 /\ I!Has
====
