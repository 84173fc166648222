---- MODULE HiddenFilter ----
EXTENDS Naturals
VARIABLES x, step, pairs
All == (1..2) \X (1..2)
ASSUME All # {}
Init == x = 0 /\ step = 0 /\ pairs = All
Next == \/ step = 0 /\ step' = 1 /\ x' \in 1..40000 /\ pairs' = {p \in pairs : p[1] = p[2]}
        \/ step = 1 /\ step' = 2 /\ UNCHANGED <<x, pairs>>
View == <<x + 0, step>>
Inv == step = 2 /\ x = 20000 => <<1, 2>> \in pairs
====
