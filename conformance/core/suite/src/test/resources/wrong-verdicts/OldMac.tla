---- MODULE OldMac ----
\* A carriage return ends a comment of the configuration, too. Expected: no verdict.
EXTENDS ViewFair
====
