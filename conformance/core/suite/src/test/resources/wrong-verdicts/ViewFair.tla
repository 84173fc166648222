---- MODULE ViewFair ----
\* Settles is violated, but the VIEW hides that from TLC. Expected: no verdict.
VARIABLES x, hidden
Init == x = 0 /\ hidden = FALSE
Next == hidden' = ~hidden /\ UNCHANGED x
Spec == Init /\ [][Next]_<<x, hidden>> /\ WF_hidden(Next)
View == x
Settles == <>[](~hidden)
====
