--------------------------- MODULE BasicPaxosProof ---------------------------
(***************************************************************************)
(* Why Basic Paxos is safe with any number of nodes, ballots and messages: *)
(* an invariant that holds at the start, that no step can break, and that  *)
(* implies the properties. `./quorate prove basic-paxos` shows all three.  *)
(*                                                                         *)
(* The argument is that of L. Lamport, "Paxos Made Simple" (2001),         *)
(* section 2.2.                                                            *)
(***************************************************************************)
EXTENDS BasicPaxos

\* The prover does not see how ballots are dealt out in turns. It trusts these facts about them.
Hidden == {"Node", "Proposer", "Owner", "NextOwn"}
ASSUME IsFiniteSet(Acceptor) /\ None \notin Value
ASSUME Node = Proposer \cup Acceptor \cup Learners
ASSUME \A b \in {0} \cup Ballot : Owner(b) \in Proposer
ASSUME \A p \in Proposer, b \in {0} \cup Ballot : NextOwn(p, b) \in Nat
ASSUME \A p \in Proposer, b \in {0} \cup Ballot : NextOwn(p, b) > b /\ Owner(NextOwn(p, b)) = p

\* The prover takes the form of each variable from here. TypeOK says more, but in other words.
MaybeValue == Value \cup {None}
Votes == SUBSET [acceptor : Node, ballot : Nat, value : MaybeValue]
Types ==
    /\ nodes \in [Node -> [proposer : [ballot : Nat, request : MaybeValue, preparing : BOOLEAN, promises : Votes],
                           acceptor : [promised : Nat, ballot : Nat, value : MaybeValue],
                           learner  : [votes : Votes, learned : MaybeValue]]]
    /\ network \subseteq
          [type : {"Prepare"}, from : Node, to : SUBSET Node, ballot : Nat]
            \cup [type : {"Promise"}, from : Node, to : SUBSET Node, ballot : Nat,
                  acceptedBallot : Nat, acceptedValue : MaybeValue]
            \cup [type : {"Accept"}, from : Node, to : SUBSET Node, ballot : Nat, value : MaybeValue]
            \cup [type : {"Accepted"}, from : Node, to : SUBSET Node, ballot : Nat, value : MaybeValue]
            \cup [type : {"Refusal"}, from : Node, to : SUBSET Node, ballot : Nat]
    /\ asked \subseteq MaybeValue
    /\ allVotes \subseteq [acceptor : Acceptor, ballot : Nat, value : Value]

\* What proposers have proposed, as far as votes and messages still show it: <<ballot, value>>.
Proposals ==
    {<<vote.ballot, vote.value>> : vote \in allVotes}
      \cup {<<m.ballot, m.value>> : m \in {m \in network : m.type = "Accept"}}

\* All votes and messages of a ballot have the same value.
OneProposalPerBallot == \A one, other \in Proposals : one[1] = other[1] => one[2] = other[2]

\* Below ballot b, no value but v was or can be chosen (P2b): each quorum has a member that has not
\* voted for another value there, and has promised not to vote there any more.
SafeAt(b, v) ==
    \A c \in Ballot, Q \in Voting!Quorums : c < b =>
        \E a \in Q : nodes[a].acceptor.promised > c /\ \A vote \in Voting!VotesOf(a) : vote.ballot = c => vote.value = v

ProposalsAreSafe == \A p \in Proposals : SafeAt(p[1], p[2])

\* A client has asked for each proposed value.
ProposalsAreAsked == \A p \in Proposals : p[2] \in asked

\* The owner of a ballot proposes after it has prepared, and will not use this ballot again.
BallotsAreUsedOnce ==
    \A p \in Proposals :
        LET owner == nodes[Owner(p[1])].proposer
        IN  IF owner.preparing THEN owner.ballot > p[1] ELSE owner.ballot >= p[1]

\* An acceptor knows its latest vote.
AcceptorsRemember ==
    \A a \in Acceptor :
        LET s == nodes[a].acceptor
        IN  /\ s.ballot > 0 => CastVote(a, s.ballot, s.value) \in allVotes
            /\ \A vote \in Voting!VotesOf(a) : vote.ballot <= s.ballot

\* An acceptor that has promised ballot b has reported its latest vote below b, or its vote in b.
\* This stays true, because it does not vote below b any more.
IsTrue(b, report) ==
    /\ nodes[report.acceptor].acceptor.promised >= b
    /\ report.ballot <= b
    /\ report.ballot > 0 => report \in allVotes
    /\ \A vote \in Voting!VotesOf(report.acceptor) : vote.ballot < b => vote.ballot <= report.ballot

PromisesAreTrue ==
    /\ \A m \in {m \in network : m.type = "Promise"} :
          IsTrue(m.ballot, CastVote(m.from, m.acceptedBallot, m.acceptedValue))
    /\ \A p \in Proposer : \A report \in nodes[p].proposer.promises : IsTrue(nodes[p].proposer.ballot, report)

\* Learners count only votes that were cast, and have learned only what was chosen.
LearnersAreRight ==
    /\ \A m \in {m \in network : m.type = "Accepted"} : CastVote(m.from, m.ballot, m.value) \in allVotes
    /\ \A n \in Node : nodes[n].learner.votes \subseteq allVotes
LearnedIsChosen == Learned \subseteq Chosen

RequestsAreAsked == \A p \in Proposer : nodes[p].proposer.request \in asked \cup {None}

Inductive ==
    /\ Types /\ TypeOK /\ OneProposalPerBallot /\ ProposalsAreSafe /\ ProposalsAreAsked /\ BallotsAreUsedOnce
    /\ AcceptorsRemember /\ PromisesAreTrue /\ LearnersAreRight /\ LearnedIsChosen /\ RequestsAreAsked

\* No vote contradicts a value that was chosen before.
ChoicesStand ==
    \A vote, old \in allVotes : old.ballot < vote.ballot /\ Voting!ChosenIn(old.ballot, old.value) => old.value = vote.value

Lemmas == OneValuePerBallot /\ ChoicesStand

Safety == Agreement /\ Nontriviality

-----------------------------------------------------------------------------
\* Hints for the solver: what each claim needs besides itself. They are not trusted.
allVotesBy == TypeOK /\ AcceptorsRemember
askedBy == TypeOK /\ RequestsAreAsked
TypesBy == TypeOK /\ PromisesAreTrue
TypeOKBy == PromisesAreTrue
OneProposalPerBallotBy == TypeOK /\ BallotsAreUsedOnce
ProposalsAreAskedBy == TypeOK /\ PromisesAreTrue /\ RequestsAreAsked
BallotsAreUsedOnceBy == TypeOK
AcceptorsRememberBy == TypeOK
PromisesAreTrueBy == TypeOK /\ AcceptorsRemember
LearnersAreRightBy == TypeOK
LearnedIsChosenBy == LearnersAreRight
RequestsAreAskedBy == Types
OneValuePerBallotBy == OneProposalPerBallot
ChoicesStandBy == TypeOK /\ ProposalsAreSafe
ProposalsAreSafeBy == TypeOK /\ AcceptorsRemember /\ PromisesAreTrue /\ OneValuePerBallot
AgreementBy == TypeOK /\ ChoicesStand /\ OneValuePerBallot /\ LearnedIsChosen
=============================================================================
