---- MODULE TraceAsBound ----
EXTENDS Naturals, Sequences, TLCExt
VARIABLE x
Spec == x = 0 /\ [][x' = x + 1]_x
Short == Len(Trace) < 9
View == x
====
