---- MODULE LongTable ----
EXTENDS Naturals
VARIABLE f
Key == (0..9) \X (0..9)
Spec == f = [k \in Key |-> k] /\ [][f' = [k \in Key |-> f[k[2], k[1]]]]_f
Inv == \A k \in Key : f[f[k]] = k
====
