---- MODULE Keywords ----
\* Keywords in strings and nested comments have no meaning. Expected: Inv is violated.
CONSTANT Word
VARIABLE x
Init == x = Word
Next == UNCHANGED x
Shown == [x |-> x]
Inv == x # "(* ALIAS x"
====
