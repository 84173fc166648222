--------------------------- MODULE MCRaftLogRules ---------------------------
(***************************************************************************)
(* RaftLogRules.tla and its proof as a bounded model.                      *)
(***************************************************************************)
EXTENDS RaftLogRulesProof

CONSTANTS MaxLog, Candidates

INSTANCE RaftLayerBounds

RefinesBase == Base!Spec

\* Planted faults, for Agrees, HasAll and UpToDate.
AnyEntry(n, t, p) == p <= Len(log[n])
NeverTruncate(n, t, p, k) == k <= Len(log[n])
TruncateAlways(n, t, p, k) == FALSE
LongerWins(n, last) == last.index >= Len(log[n])
=============================================================================
