--------------------------- MODULE MCZabReadRules ---------------------------
(***************************************************************************)
(* ZabReadRules.tla and its proof as a bounded model.                      *)
(***************************************************************************)
EXTENDS ZabReadRulesProof

CONSTANT MaxHistory

INSTANCE ZabLayerBounds

RefinesBase == Base!Spec

FewReads == \A e \in Epoch : round[e] <= 1
=============================================================================
