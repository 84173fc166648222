---- MODULE FilterPart ----
\* The name of a subexpression leads to the set in a formula, but not by way of that formula.
EXTENDS Naturals
VARIABLE jobs
Init == jobs = {}
Next == \E j \in 1..9 : j - 1 \in jobs \cup {0} /\ jobs' = jobs \cup {j}
TypeOK == jobs \subseteq 1..9
Inv == TypeOK /\ 9 \notin TypeOK!1
====
