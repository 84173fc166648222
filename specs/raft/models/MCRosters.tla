----------------------------- MODULE MCRosters ------------------------------
(***************************************************************************)
(* Rosters as a bounded model, and its planted faults.                     *)
(***************************************************************************)
EXTENDS Rosters, TLC

CONSTANTS MaxTerm, MaxGeneration

Bounds == term <= MaxTerm /\ \A n \in Node : nodes[n].saving.generation <= MaxGeneration

Symmetry == Permutations(Node)

-----------------------------------------------------------------------------
\* Planted faults.

\* For IsNewer: the term of a decision does not count.
HasHigherGeneration(a, b) == a.generation > b.generation

\* For IsOwn, IsSpread and MayResize: the leader does not wait for it.
Always(n) == TRUE
AlwaysFor(n, others) == TRUE

=============================================================================
