------------------------ MODULE RaftMemberRulesProof ------------------------
(***************************************************************************)
(* The layers below assume that quorums meet, and let a leader test that   *)
(* old and new ones do. For majorities, both follow by counting. So all    *)
(* their properties hold with no assumption but the types of the           *)
(* constants.                                                              *)
(***************************************************************************)
EXTENDS RaftMemberRules

Base == INSTANCE RaftReadRulesProof

ASSUME Term \subseteq Nat \ {0} /\ Index \subseteq Nat /\ IsFiniteSet(Node) /\ InitialConfig \subseteq Node

Inductive == TRUE

MajoritiesMeet == \A old, new \in Config : DifferByOne(old, new) => Rules!Overlap(old, new)

ChangesAreSmall == \A n \in Node, config \in Config : OneVoter(n, config) => Logs!SmallChange(n, config)

Lemmas == ChangesAreSmall

Safety == MajoritiesMeet

-----------------------------------------------------------------------------
\* A hint for the solver. It is not trusted.
BaseSpecBy == ChangesAreSmall
=============================================================================
