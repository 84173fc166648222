------------------------------ MODULE MCVoting ------------------------------
(***************************************************************************)
(* Voting as a bounded model, with one fault for each condition, to show   *)
(* why the condition is necessary.                                         *)
(***************************************************************************)
EXTENDS Voting, TLC

CONSTANT MaxBallot      \* ballots are numbered from 1 to MaxBallot

Symmetry == Permutations(Acceptor) \cup Permutations(Value)

\* For Ballot, and for IsQuorum.
Ballots == 1..MaxBallot
Majority(S) == 2 * Cardinality(S) > Cardinality(Acceptor)

\* For IsQuorum: half of the acceptors is enough.
HalfIsQuorum(S) == 2 * Cardinality(S) >= Cardinality(Acceptor)

\* For ShowsSafe: any quorum shows any value to be safe.
Anything(Q, b, v) == TRUE
=============================================================================
