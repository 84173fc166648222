---------------------------- MODULE MCZabLogRules ---------------------------
(***************************************************************************)
(* ZabLogRules.tla and its proof as a bounded model.                       *)
(***************************************************************************)
EXTENDS ZabLogRulesProof

CONSTANT MaxHistory

INSTANCE ZabLayerBounds

RefinesBase == Base!Spec
=============================================================================
