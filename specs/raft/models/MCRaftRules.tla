----------------------------- MODULE MCRaftRules -----------------------------
(***************************************************************************)
(* Raft's rules as a bounded model, and the operators that drop a guard.   *)
(***************************************************************************)
EXTENDS RaftRulesProof, TLC

CONSTANTS MaxTerm, MaxLog

Terms == 1..MaxTerm
Indexes == 0..MaxLog

Symmetry == Permutations(Node)

Bounds == \A t \in Term : Len(led[t]) <= MaxLog

\* For guards with two and with three parameters.
Dropped2(a, b) == TRUE
Dropped3(a, b, c) == TRUE
=============================================================================
