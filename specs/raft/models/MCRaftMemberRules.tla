-------------------------- MODULE MCRaftMemberRules -------------------------
(***************************************************************************)
(* RaftMemberRules.tla and its proof as a bounded model.                   *)
(***************************************************************************)
EXTENDS RaftMemberRulesProof

CONSTANTS MaxLog, Candidates

INSTANCE RaftLayerBounds

RefinesBase == Base!Spec

NoReadsOrSnapshots == reads = {} /\ \A n \in Node : compacted[n] = 0
=============================================================================
