---- MODULE LevelAsConstant ----
EXTENDS Naturals, TLC
CONSTANT Get(_)
VARIABLE x
Spec == x = 1 /\ [][x < 3 /\ x' = x + 1]_x
Inv == Get("level") = x
====
