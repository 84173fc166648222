---- MODULE Text ----
\* TLC writes an interval as "1..2". Expected: Inv is violated.
EXTENDS Naturals, TLC
VARIABLE x
Init == x = {}
Next == x' = 1..2
Inv == x = {} \/ ToString(x) = "{1, 2}"
====
