---- MODULE LazyBase ----
EXTENDS Naturals, FiniteSets
CONSTANT K
Large == {S \in SUBSET (1..3) : Cardinality(S) > K}
====
