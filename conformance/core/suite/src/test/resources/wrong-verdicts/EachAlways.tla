---- MODULE EachAlways ----
EXTENDS Unclosed
Each == \A i \in {2} : [](x # i)
====
