---- MODULE Unnamed ----
EXTENDS Naturals
VARIABLE x
Spec == x = 0 /\ [][x' = (x + 1) % 4]_x
Holds == [](x < 9)
Small == [][x' < 2]_x
Whole == Small /\ Holds
Fails == [](x < 8) /\ [][x' < 2]_x
====
