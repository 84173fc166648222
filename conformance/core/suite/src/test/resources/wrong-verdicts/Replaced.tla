---- MODULE Replaced ----
EXTENDS LazyBase
CONSTANT Most
VARIABLE x
Fits(v) == v <= Most
MCMost == K + 1
I == INSTANCE ReplacedPart WITH K <- 7, Ok <- Fits
Spec == x = 3 /\ [][x' = x]_x
Inv == I!Safe(x)
====
