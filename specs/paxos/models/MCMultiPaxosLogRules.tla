------------------------ MODULE MCMultiPaxosLogRules ------------------------
(***************************************************************************)
(* MultiPaxosLogRules.tla and its proof as a bounded model.                *)
(***************************************************************************)
EXTENDS MultiPaxosLogRulesProof

INSTANCE MultiPaxosLayerBounds

RefinesBase == Base!Spec

\* Planted fault, for IsAnnounced.
ByAnyLeader(p) == \E m \in heartbeats : p.slot <= m.commitIndex
=============================================================================
