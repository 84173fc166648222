--------------------------- MODULE MultiPaxosLink ---------------------------
(***************************************************************************)
(* Links a spec of Multi-Paxos to MultiPaxosRules.tla, and leaves both     *)
(* unchanged. The variables of the rules are history variables. After each *)
(* step of the protocol they catch up, one rule at a time, while the       *)
(* protocol waits. CatchUp has no guards; KeepsRules checks that it keeps  *)
(* those of the rules.                                                     *)
(*                                                                         *)
(* Catching up always ends, because each of its steps records one of       *)
(* finitely many facts. A model must not cut it short, so its constraints  *)
(* apply to Settled states only.                                           *)
(***************************************************************************)
EXTENDS Naturals, Sequences

CONSTANTS Node, Command, Ballot, Slot

VARIABLES
    nodes, network, committed,              \* of the protocol
    promised, proposals, accepted, commits  \* of the rules

Rules == INSTANCE MultiPaxosRules

Max(S) == CHOOSE i \in S : \A j \in S : j <= i
Some(S) == CHOOSE x \in S : TRUE
Sent(type) == {m \in network : m.type = type}
Entries(log) == {[slot |-> i, command |-> log[i]] : i \in DOMAIN log}

\* A node's ballot counts as a promise once a second node has reached it. Until then, no leader can
\* rely on it, and the node may lose it with its disk.
Promised(n) ==
    LET others == Max({nodes[p].ballot : p \in Node \ {n}})
    IN  IF nodes[n].ballot < others THEN nodes[n].ballot ELSE others

\* Below, stored[n] is the set of proposals in the log of node n.
Proposed(stored) ==
    UNION {stored[n] : n \in Node}
        \cup {[ballot |-> m.ballot, slot |-> m.slot, command |-> m.command] : m \in Sent("Accept")}

\* A node that has compacted a slot accepts proposals for it without storing them.
Accepted(stored, n) ==
    stored[n] \cup {p \in proposals : \E m \in Sent("Accepted") : m.from = n /\ m.ballot = p.ballot /\ m.slot = p.slot}

NewPromises == {n \in Node : Promised(n) > promised[n]}
NewProposals(stored) == Proposed(stored) \ proposals
NewAcceptors(stored) == {n \in Node : ~(Accepted(stored, n) \subseteq accepted[n])}
NewCommits == Entries(committed) \ commits

Settled(stored) == NewPromises = {} /\ NewProposals(stored) = {} /\ NewAcceptors(stored) = {} /\ NewCommits = {}

CatchUp(stored) ==
    IF NewPromises # {} THEN
        LET n == Some(NewPromises)
        IN  promised' = [promised EXCEPT ![n] = Promised(n)] /\ UNCHANGED <<proposals, accepted, commits>>
    ELSE IF NewProposals(stored) # {} THEN
        proposals' = proposals \cup {Some(NewProposals(stored))} /\ UNCHANGED <<promised, accepted, commits>>
    ELSE IF NewAcceptors(stored) # {} THEN
        LET n == Some(NewAcceptors(stored))
        IN  /\ accepted' = [accepted EXCEPT ![n] = @ \cup {Some(Accepted(stored, n) \ @)}]
            /\ UNCHANGED <<promised, proposals, commits>>
    ELSE
        commits' = commits \cup {Some(NewCommits)} /\ UNCHANGED <<promised, proposals, accepted>>

\* The rules have seen a change of leader: a command is committed, and chosen in two ballots.
ChosenTwice ==
    \E c \in commits : \E p, q \in {p \in proposals : p.slot = c.slot /\ Rules!Chosen(p)} : p.ballot < q.ballot
=============================================================================
