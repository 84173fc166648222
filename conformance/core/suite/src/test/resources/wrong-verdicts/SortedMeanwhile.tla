---- MODULE SortedMeanwhile ----
EXTENDS FiniteSets, Naturals, Sequences
VARIABLE x
All == [1..3 -> 1..3] \cup [1..1 -> 1..3]
Short == {p \in All : Len(p) < Cardinality(All)}
Spec == x = Cardinality(Short) /\ [][x' = x]_x
Inv == x > 0 => <<1>> \notin Short
====
