---- MODULE Level ----
\* The level is not a part of the state, even if an instance asks for it. Expected: Inv is violated.
EXTENDS Naturals
VARIABLE x
T == INSTANCE TLC
Init == x = 0
Next == x' = (x + 1) % 5
Inv == T!TLCGet("level") < 3
====
