------------------------- MODULE MCRaftSnapshotRules ------------------------
(***************************************************************************)
(* RaftSnapshotRules.tla and its proof as a bounded model.                 *)
(***************************************************************************)
EXTENDS RaftSnapshotRulesProof

CONSTANTS MaxLog, Candidates

INSTANCE RaftLayerBounds

RefinesBase == Base!Spec

NodesKeepAcks == Base!NodesKeepAcks

\* Planted faults, for IsInside, IsLate and KeepsRest.
AnyEntry(n, p) == p <= Len(log[n])
NeverLate(n, k) == FALSE
DropsRest(n, t, k) == FALSE
=============================================================================
