----------------------- MODULE MCBasicPaxosInduction ------------------------
(***************************************************************************)
(* Random states in which the inductive invariant of Basic Paxos holds.    *)
(* The models take one step from each of them.                             *)
(*                                                                         *)
(* Few states of the right types satisfy the invariant. So the votes are   *)
(* chosen ballot by ballot, mostly as the protocol would cast them, and    *)
(* most messages are true. Each state also contains some things that were  *)
(* chosen blindly, so that a weaker invariant admits more states.          *)
(***************************************************************************)
EXTENDS MCBasicPaxos, BasicPaxosInduction, Randomization

CONSTANT Samples        \* the number of random states; those that violate the invariant are dropped

Latest(votes) == CHOOSE vote \in votes : \A other \in votes : other.ballot <= vote.ballot

\* The latest of these votes that acceptor a has cast below ballot b.
Report(votes, a, b) ==
    LET below == {vote \in votes : vote.acceptor = a /\ vote.ballot < b}
    IN  IF below = {} THEN CastVote(a, 0, None) ELSE Latest(below)

\* The votes in ballots b and above, after those below. Usually, a quorum has promised the ballot,
\* and its reports decide the value.
RECURSIVE RandomVotes(_, _, _)
RandomVotes(b, votes, promised) ==
    LET able == {a \in Acceptor : promised[a] >= b}
        quorum == RandomElement({Q \in SUBSET able : IsQuorum(Q)})
        value == IF RandomElement(1..10) = 1 THEN RandomElement(Value)
                 ELSE Pick({Report(votes, a, b) : a \in quorum}, RandomElement(Value))
        cast == IF IsQuorum(able) THEN {CastVote(a, b, value) : a \in RandomElement(SUBSET able)} ELSE {}
    IN  IF b > MaxBallot THEN votes ELSE RandomVotes(b + 1, votes \cup cast, promised)

\* Messages that acceptors with these votes and promises have sent or may have received.
TrueMessages(votes, promised) ==
    {Prepare(Owner(b), Acceptor, b) : b \in 1..MaxBallot}
      \cup {Refusal(a, {p}, promised[a]) : a \in {a \in Acceptor : promised[a] > 0}, p \in Proposer}
      \cup {Accept(Owner(vote.ballot), Acceptor, vote.ballot, vote.value) : vote \in votes}
      \cup {Accepted(vote.acceptor, {Owner(vote.ballot)} \cup Learners, vote.ballot, vote.value) : vote \in votes}
      \cup UNION {{LET r == Report(votes, a, b) IN Promise(a, {Owner(b)}, b, r.ballot, r.value) : b \in 1..promised[a]} :
                     a \in Acceptor}

\* Messages of the right type.
AnyMessages(votes) ==
    {Accept(Owner(b), Acceptor, b, v) : b \in 1..MaxBallot, v \in Value}
      \cup {Accepted(a, {Owner(b)} \cup Learners, b, v) : a \in Acceptor, b \in 1..MaxBallot, v \in Value}
      \cup UNION {{Promise(r.acceptor, {Owner(b)}, b, r.ballot, r.value) : b \in r.ballot..MaxBallot \ {0}} :
                     r \in votes \cup {CastVote(a, 0, None) : a \in Acceptor}}

RandomProposer(p, votes, promised) ==
    LET used == {vote.ballot : vote \in {vote \in votes : Owner(vote.ballot) = p}}
        ballot == RandomElement({b \in 0..MaxBallot : \A c \in used : c <= b})
        request == RandomElement(Value \cup {None})
        preparing == RandomElement(BOOLEAN) /\ request # None /\ ballot > 0 /\ Owner(ballot) = p
        heard == RandomElement(SUBSET {a \in Acceptor : promised[a] >= ballot})
    IN  [ballot    |-> ballot,
         request   |-> request,
         preparing |-> preparing,
         promises  |-> IF preparing THEN {Report(votes, a, ballot) : a \in heard} ELSE {}]

AcceptorAfter(a, votes, promised) ==
    LET last == Report(votes, a, MaxBallot + 1)
    IN  [promised |-> promised[a], ballot |-> last.ballot, value |-> last.value]

RandomLearner(votes) ==
    LET Same(vote) == {other.acceptor : other \in {w \in votes : w.ballot = vote.ballot /\ w.value = vote.value}}
        learnable == IF RandomElement(1..10) = 1 THEN votes ELSE {vote \in votes : IsQuorum(Same(vote))}
        learned == RandomElement({None} \cup {vote.value : vote \in learnable})
    IN  [votes   |-> IF learned # None THEN {}
                     ELSE {Report(votes, a, MaxBallot + 1) : a \in RandomElement(SUBSET {vote.acceptor : vote \in votes})},
         learned |-> learned]

\* The invariant says nothing about more than two messages at once. So three are enough: one that
\* arrives, and two that could contradict each other.
RandomInit ==
    \E i \in 1..Samples :
    \E promised \in {RandomElement([Acceptor -> 0..MaxBallot])} :
    \E votes \in {RandomVotes(1, {}, promised)} :
        /\ event = [type |-> "Init"]
        /\ asked = IF RandomElement(1..10) = 1 THEN RandomElement(SUBSET Value) ELSE Value
        /\ allVotes = votes
        /\ network = RandomSubset(2, TrueMessages(votes, promised))
                        \cup IF RandomElement(BOOLEAN) THEN {RandomElement(AnyMessages(votes))} ELSE {}
        /\ nodes = TLCEval([n \in Node |->
              [proposer |-> IF n \in Proposer THEN RandomProposer(n, votes, promised) ELSE InitialNode.proposer,
               acceptor |-> IF n \in Acceptor THEN AcceptorAfter(n, votes, promised) ELSE InitialNode.acceptor,
               learner  |-> IF n \in Acceptor THEN InitialLearner ELSE RandomLearner(votes)]])
        /\ Inductive

\* The models take one step from each of these states.
FirstStep == event.type = "Init"

-----------------------------------------------------------------------------
\* Weaker invariants, which are not inductive.

\* For BallotsAreUsedOnce, for example.
Unknown == TRUE
=============================================================================
