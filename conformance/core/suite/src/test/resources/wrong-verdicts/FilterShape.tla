---- MODULE FilterShape ----
\* The body is false for all records with the initial fields, but it assigns another one.
EXTENDS Naturals
VARIABLES jobs, last, steps
Init == jobs = {1, 2} /\ last = [idle |-> TRUE] /\ steps = 0
Take == IF steps < 9 THEN UNCHANGED last ELSE \E j \in jobs : last' = [job |-> j, tries |-> 0]
Next == \/ steps < 9 /\ steps' = steps + 1 /\ UNCHANGED <<jobs, last>>
        \/ Take /\ UNCHANGED <<jobs, steps>>
        \/ UNCHANGED <<jobs, last, steps>>
Inv == DOMAIN last = {"idle"}
====
