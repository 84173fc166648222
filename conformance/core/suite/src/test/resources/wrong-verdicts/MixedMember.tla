---- MODULE MixedMember ----
\* TLC cannot compare a string with a number. Expected: its error.
VARIABLE s
Init == s = {1}
Next == UNCHANGED s
Inv == "a" \notin s
====
