-------------------------- MODULE MultiPaxosMirror ---------------------------
(* What MultiPaxosMirror.java needs to compare MultiPaxosRules.java with the *)
(* spec.                                                                     *)
EXTENDS MultiPaxosRules

Mirrored == [promised |-> promised, proposals |-> proposals, accepted |-> accepted, commits |-> commits]

\* The actions, with the conditions that Next puts on their arguments.
DoPromise(n, b) == Promise(n, b)
DoPropose(p) == Propose(p)
DoAccept(n, p) == p \in proposals /\ Accept(n, p)
DoCommit(p) == p \in proposals /\ Commit(p)

Omitted == FALSE

\* Situations that the walks must reach.
ThreeLeaders == Cardinality({p.ballot : p \in proposals}) >= 3
Overruled == \E c \in commits, n \in Node : \E p \in accepted[n] : p.slot = c.slot /\ p.command # c.command
=============================================================================
