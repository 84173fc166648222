---- MODULE UnclosedInv ----
EXTENDS Unclosed
====
