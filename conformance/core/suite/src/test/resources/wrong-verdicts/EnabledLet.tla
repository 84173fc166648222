---- MODULE EnabledLet ----
\* Both x' of Jumps are the same variable, wherever they are written. Expected: Inv is violated.
VARIABLE y
I == INSTANCE Jumps WITH x <- y
Init == y = 0
Next == y' = y
Inv == I!ByLet
====
