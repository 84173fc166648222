---- MODULE BoxIf ----
EXTENDS Naturals
VARIABLE x
Spec == x = 0 /\ [][x' = (x + 1) % 4]_x /\ (TRUE => [](x < 2))
Prop == TRUE => [](x < 3)
====
