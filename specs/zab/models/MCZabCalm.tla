------------------------------ MODULE MCZabCalm -----------------------------
(***************************************************************************)
(* Zab in clusters that would be too large if servers could stop.          *)
(* It is not part of MCZab because state counts under symmetry depend      *)
(* on the number of definitions (docs/models.md).                          *)
(***************************************************************************)
EXTENDS MCZab

\* Nobody restarts or gives up.
NobodyStops == event'.type \notin {"Restart", "Timeout"}
=============================================================================
