---- MODULE Hash ----
\* ITF cannot express this field. Expected: Inv is violated.
EXTENDS TLC
VARIABLE x
Init == x = ("#1" :> 0)
Next == x' = ("#1" :> 1)
Inv == x["#1"] = 0
====
