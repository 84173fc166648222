------------------------- MODULE MCMultiPaxosRules --------------------------
(***************************************************************************)
(* The rules of Multi-Paxos as a bounded model, the operators that drop a  *)
(* guard, and a situation that must be reachable.                          *)
(***************************************************************************)
EXTENDS MultiPaxosRulesProof, TLC

Symmetry == Permutations(Node) \cup Permutations(Command)

\* For guards with one and with two parameters.
Dropped1(a) == TRUE
Dropped2(a, b) == TRUE

\* Witness: a command is committed in a slot for which an earlier leader has proposed another one.
NeverOverruled == ~\E c \in commits, p \in proposals : p.slot = c.slot /\ p.ballot = 1 /\ p.command # c.command
=============================================================================
