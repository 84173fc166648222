---- MODULE BoxForEach ----
EXTENDS Naturals
VARIABLE x
Spec == x = 0 /\ [][x < 5 /\ x' = x + 1]_x /\ \A n \in {7, 3} : [](x # 9) /\ [](x # n)
Inv == x < 4
====
