---- MODULE BoxIfInv ----
EXTENDS BoxIf
Inv == x < 3
====
