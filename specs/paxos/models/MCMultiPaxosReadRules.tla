------------------------ MODULE MCMultiPaxosReadRules -----------------------
(***************************************************************************)
(* MultiPaxosReadRules.tla and its proof as a bounded model.               *)
(***************************************************************************)
EXTENDS MultiPaxosReadRulesProof

INSTANCE MultiPaxosLayerBounds

RefinesBase == Base!Spec
=============================================================================
