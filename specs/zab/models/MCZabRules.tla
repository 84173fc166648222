----------------------------- MODULE MCZabRules -----------------------------
(***************************************************************************)
(* Zab's rules as a bounded model, and the operators that drop a guard.    *)
(***************************************************************************)
EXTENDS ZabRulesProof, TLC

CONSTANTS MaxEpoch, MaxHistory

Epochs == 0..MaxEpoch

Symmetry == Permutations(Node)

Bounds == \A e \in Epoch : Len(led[e]) <= MaxHistory

\* The same server leads all epochs. For a CONSTRAINT.
OneCandidate == \A a, b \in accepts : a.for = b.for

\* For guards with one, two and three parameters.
Dropped1(a) == TRUE
Dropped2(a, b) == TRUE
Dropped3(a, b, c) == TRUE

\* Witness: a leader delivers a transaction of an earlier epoch, without one of its own.
NeverInherited == \A c \in commits : Len(c.history) > 0 => c.history[Len(c.history)].epoch = c.epoch
=============================================================================
