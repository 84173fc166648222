------------------------------- MODULE Voting -------------------------------
(***************************************************************************)
(* How votes choose a value, without messages.  In each ballot, an         *)
(* acceptor votes at most once.  It only votes for a value that is safe in *)
(* this ballot, as the votes of a quorum show.  A value is chosen when a   *)
(* quorum has voted for it in one ballot.                                  *)
(*                                                                         *)
(* After L. Lamport, "The Part-Time Parliament" (ACM TOCS 16(2), 1998),    *)
(* section 2 (conditions B1 to B3), and "Paxos Made Simple" (2001),        *)
(* section 2.2 (P2c).  BasicPaxos refines this module, and this module     *)
(* refines Consensus.                                                      *)
(***************************************************************************)
EXTENDS Naturals, FiniteSets

CONSTANTS
    Value,          \* the set of values
    Acceptor,       \* the set of acceptors
    Ballot,         \* the set of ballots, numbers above 0
    IsQuorum(_)     \* whether a set of acceptors is a quorum; any two quorums share an acceptor

VARIABLES
    votes,      \* the set of all votes ever cast: [acceptor, ballot, value]
    promised    \* promised[a]: a does not vote in ballots below this one

vars == <<votes, promised>>

TypeOK ==
    /\ votes \subseteq [acceptor : Acceptor, ballot : Ballot, value : Value]
    /\ promised \in [Acceptor -> {0} \cup Ballot]

Quorums == {S \in SUBSET Acceptor : IsQuorum(S)}

\* The votes in a ballot, and the votes of an acceptor.
VotesIn(b) == {vote \in votes : vote.ballot = b}
VotesOf(a) == {vote \in votes : vote.acceptor = a}

\* Has a quorum voted for v in ballot b?
ChosenIn(b, v) == IsQuorum({vote.acceptor : vote \in {w \in VotesIn(b) : w.value = v}})

\* Does the quorum Q show that no value except v was or can be chosen in a ballot below b?
\* All members have promised not to vote there any more.  Their latest vote there, if
\* there is one, was for v.
ShowsSafe(Q, b, v) ==
    /\ \A a \in Q : promised[a] >= b
    /\ LET cast == {vote \in votes : vote.acceptor \in Q /\ vote.ballot < b}
       IN  \A last \in cast : (\A vote \in cast : vote.ballot <= last.ballot) => last.value = v

Init ==
    /\ votes = {}
    /\ promised = [a \in Acceptor |-> 0]

\* Acceptor a promises not to vote in ballots below b. Safe because it only gives up votes. See
\* VotesAreKept.
Promise(a, b) ==
    /\ b > promised[a]
    /\ promised' = [promised EXCEPT ![a] = b]
    /\ UNCHANGED votes

\* Acceptor a votes for v in ballot b. Safe because no other value was or can be chosen below b, and
\* all votes in b are for the same value. See OneValuePerBallot and VotesAreSafe in VotingProof.
Vote(a, b, v) ==
    /\ b >= promised[a]
    /\ \A vote \in VotesIn(b) : vote.value = v
    /\ \E Q \in Quorums : ShowsSafe(Q, b, v)
    /\ votes' = votes \cup {[acceptor |-> a, ballot |-> b, value |-> v]}
    /\ promised' = [promised EXCEPT ![a] = b]

Next == \E a \in Acceptor, b \in Ballot : Promise(a, b) \/ \E v \in Value : Vote(a, b, v)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
\* All votes in a ballot are for one value.
OneValuePerBallot == \A one, other \in votes : one.ballot = other.ballot => one.value = other.value

\* An acceptor never votes below its promise.
VotesAreKept == \A vote \in votes : vote.ballot <= promised[vote.acceptor]

chosen == {v \in Value : \E b \in Ballot : ChosenIn(b, v)}

Consensus == INSTANCE Consensus

RefinesConsensus == Consensus!Spec
=============================================================================
