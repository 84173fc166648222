---- MODULE FairConstant ----
\* The counter stops at 2, but the abstract one must reach 3. Expected: Refines is violated.
EXTENDS Count
Abstract == INSTANCE Count WITH N <- 3
Refines == Abstract!Spec
====
