---- MODULE MixedChange ----
\* The same for two values of one variable. Expected: an error.
VARIABLES x, moved
Init == x = 0 /\ moved = FALSE
Next == x' = "a" /\ moved' = TRUE
Moves == [][x' = x \/ moved']_moved
====
