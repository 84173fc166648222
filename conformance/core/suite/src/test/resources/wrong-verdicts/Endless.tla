---- MODULE Endless ----
\* One evaluation that takes hours. Expected: no verdict when the time is over.
EXTENDS Naturals
VARIABLE x
Init == x = 0
Next == UNCHANGED x
Inv == \A a, b, c \in 1..100000 : a + b + c > x
====
