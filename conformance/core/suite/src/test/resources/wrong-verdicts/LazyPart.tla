---- MODULE LazyPart ----
EXTENDS LazyBase
Has == {1, 2} \in Large
====
