---- MODULE Unclosed ----
EXTENDS Naturals
VARIABLE x
Spec == x = 0 /\ [][x' = x + 1 - x \div 3]_x /\ []<>(x = 1)
Inv == x < 3
Prop == TRUE => []Inv
====
