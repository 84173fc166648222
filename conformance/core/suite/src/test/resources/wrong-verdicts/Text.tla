---- MODULE Text ----
\* Equal values have the same text, although TLC writes an interval as "1..2". Expected: verified.
EXTENDS Naturals, TLC
VARIABLE x
Init == x = {}
Next == x' = 1..2
Inv == x = {} \/ ToString(x) = "{1, 2}"
====
