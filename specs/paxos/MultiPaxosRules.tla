-------------------------- MODULE MultiPaxosRules ---------------------------
(***************************************************************************)
(* The rules that every Multi-Paxos with majority quorums must keep, and   *)
(* nothing else. There are no roles, timers, messages or retries here,     *)
(* only what nodes have told each other: their promises, proposals, and    *)
(* acceptances. A node may store less, such as its last acceptance in each *)
(* slot, or a snapshot. But what it has said stays said.                   *)
(*                                                                         *)
(* Five named guards make Multi-Paxos safe, for any number of nodes:       *)
(* MultiPaxosRulesProof.tla says why. Each of them is needed: a model      *)
(* without it violates Agreement.                                          *)
(*                                                                         *)
(* After L. Lamport, "Paxos Made Simple" (2001), whose sections are cited  *)
(* as §. P1a, P2b and P2c are the names of its requirements.               *)
(***************************************************************************)
EXTENDS Naturals, FiniteSets

CONSTANTS Node, Command, Ballot, Slot
ASSUME IsFiniteSet(Node) /\ Ballot \subseteq Nat \ {0} /\ Slot \subseteq Nat

VARIABLES
    promised,   \* promised[n]: the highest ballot that n has promised, or 0
    proposals,  \* every proposal ever made
    accepted,   \* accepted[n]: every proposal that n has ever accepted
    commits     \* every command that a node has ever declared committed, with its slot

vars == <<promised, proposals, accepted, commits>>

Proposal == [ballot : Ballot, slot : Slot, command : Command]

TypeOK ==
    /\ promised \in [Node -> Ballot \cup {0}]
    /\ proposals \subseteq Proposal
    /\ accepted \in [Node -> SUBSET Proposal]
    /\ commits \subseteq [slot : Slot, command : Command]

IsQuorum(S) == 2 * Cardinality(S) > Cardinality(Node)

\* A proposal can never be chosen once a quorum has moved on to higher ballots without accepting it.
Abandoned(p) == IsQuorum({n \in Node : promised[n] > p.ballot /\ p \notin accepted[n]})

Init ==
    /\ promised = [n \in Node |-> 0] /\ accepted = [n \in Node |-> {}]
    /\ proposals = {} /\ commits = {}

-----------------------------------------------------------------------------
\* Phase 1. Node n promises to accept nothing below ballot b, in any slot (§3). It may always do so.
Promise(n, b) ==
    /\ promised' = [promised EXCEPT ![n] = IF b > @ THEN b ELSE @]
    /\ UNCHANGED <<proposals, accepted, commits>>

\* Phase 2a. A leader makes proposal p. A ballot has one command for each slot; this is why nodes
\* do not share ballots, and do not use one again after a restart (§2.5).
OneCommand(p) == \A q \in proposals : q.slot = p.slot /\ q.ballot = p.ballot => q.command = p.command

\* A quorum has closed all lower ballots, if there are any (§2.2).
Prepared(b) == b = 1 \/ IsQuorum({n \in Node : promised[n] >= b})

\* The leader contradicts no earlier proposal that is chosen, or may still be. It cannot see which
\* these are, but the promises tell it enough: see HighestSuffices below.
RespectsEarlier(p) ==
    \A q \in proposals : q.slot = p.slot /\ q.ballot < p.ballot => q.command = p.command \/ Abandoned(q)

Propose(p) ==
    /\ OneCommand(p) /\ Prepared(p.ballot) /\ RespectsEarlier(p)
    /\ proposals' = proposals \cup {p}
    /\ UNCHANGED <<promised, accepted, commits>>

\* Phase 2b. Node n, which may be the leader itself, accepts proposal p. Once it has promised a
\* higher ballot, it must not (P1a).
NoHigherPromise(n, p) == promised[n] <= p.ballot

Accept(n, p) ==
    /\ NoHigherPromise(n, p)
    /\ accepted' = [accepted EXCEPT ![n] = @ \cup {p}]
    /\ UNCHANGED <<promised, proposals, commits>>

\* A node commits the command of proposal p. A quorum has accepted this very proposal: the same
\* command in different ballots does not count (§2.3). Slots may be committed in any order (§3).
Chosen(p) == IsQuorum({n \in Node : p \in accepted[n]})

Commit(p) ==
    /\ Chosen(p)
    /\ commits' = commits \cup {[slot |-> p.slot, command |-> p.command]}
    /\ UNCHANGED <<promised, proposals, accepted>>

Next ==
    \/ \E n \in Node, b \in Ballot : Promise(n, b)
    \/ \E p \in Proposal : Propose(p)
    \/ \E p \in proposals : Commit(p) \/ \E n \in Node : Accept(n, p)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
\* Only one command is committed in a slot (§2.1).
Agreement == \A c, d \in commits : c.slot = d.slot => c.command = d.command

\* Once a proposal is chosen, all later ones for its slot have the same command (P2b).
ChosenStays ==
    \A p, q \in proposals : Chosen(p) /\ q.slot = p.slot /\ q.ballot >= p.ballot => q.command = p.command

\* How a leader keeps RespectsEarlier (P2c). A quorum promises its ballot, and reports what it has
\* accepted in the slot in lower ballots. The leader takes the command of the highest of these
\* proposals. If there is none, any command will do.
IsHighest(h, reported) == \A q \in reported : q.ballot <= h.ballot
TakesHighest(p, Q) ==
    LET reported == {q \in proposals : q.slot = p.slot /\ q.ballot < p.ballot /\ \E n \in Q : q \in accepted[n]}
    IN  /\ IsQuorum(Q) /\ \A n \in Q : promised[n] >= p.ballot
        /\ reported = {} \/ \E h \in reported : h.command = p.command /\ IsHighest(h, reported)

HighestSuffices == \A p \in Proposal, Q \in SUBSET Node : TakesHighest(p, Q) => RespectsEarlier(p)
=============================================================================
