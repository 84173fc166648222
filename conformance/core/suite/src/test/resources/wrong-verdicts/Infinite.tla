---- MODULE Infinite ----
\* TLC cannot keep Nat in a state. Expected: an error.
EXTENDS Naturals
VARIABLE x
Init == x = {}
Next == x' = Nat
Inv == x # Nat
====
