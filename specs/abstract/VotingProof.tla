----------------------------- MODULE VotingProof -----------------------------
(***************************************************************************)
(* Why Voting chooses at most one value, with any number of acceptors and  *)
(* ballots, and any quorums that meet. `./quorate prove voting` shows it.  *)
(*                                                                         *)
(* The argument is that of L. Lamport, "Paxos Made Simple" (2001),         *)
(* section 2.2.                                                            *)
(***************************************************************************)
EXTENDS Voting

ASSUME Ballot \subseteq Nat \ {0}
ASSUME \A S \in SUBSET Acceptor : IsQuorum(S) \in BOOLEAN
ASSUME \A P, Q \in Quorums : P \cap Q # {}

\* Below ballot b, no value but v was or can be chosen: each quorum has a member that has not
\* voted for another value there, and has promised not to vote there any more.
SafeAt(b, v) ==
    \A c \in Ballot, Q \in Quorums :
        c < b => \E a \in Q : promised[a] > c /\ \A vote \in VotesOf(a) : vote.ballot = c => vote.value = v

VotesAreSafe == \A vote \in votes : SafeAt(vote.ballot, vote.value)

Inductive == TypeOK /\ OneValuePerBallot /\ VotesAreSafe

\* ShowsSafe speaks of the latest vote of a quorum. If there is any vote, there is a latest one.
LatestExists ==
    \A Q \in Quorums, b \in Ballot :
        LET cast == {vote \in votes : vote.acceptor \in Q /\ vote.ballot < b}
        IN  cast = {} \/ \E last \in cast : \A vote \in cast : vote.ballot <= last.ballot

ShownIsSafe == \A Q \in Quorums, b \in Ballot, v \in Value : ShowsSafe(Q, b, v) => SafeAt(b, v)

Lemmas == LatestExists /\ ShownIsSafe

Safety == Consensus!Agreement

-----------------------------------------------------------------------------
\* Hints for the solver: what each claim needs besides itself. They are not trusted.
VotesAreSafeBy == ShownIsSafe
=============================================================================
