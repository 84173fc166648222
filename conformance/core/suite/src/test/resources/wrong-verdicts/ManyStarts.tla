---- MODULE ManyStarts ----
EXTENDS Naturals
VARIABLE f
Init == f \in [1..10 -> 0..7] /\ f[10] + f[9] + f[8] < 2
Spec == Init /\ [][f' = f]_f
Inv == f[10] = 0
====
