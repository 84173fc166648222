----------------------------- MODULE MCFastPaxos ----------------------------
(***************************************************************************)
(* Fast Paxos as a bounded model: bounds, symmetry, the name of each step; *)
(* the faults that some models plant, and the situations that some must    *)
(* reach. The bounds and the expected result of each model are in          *)
(* this folder.                                                            *)
(***************************************************************************)
EXTENDS FastPaxos

CONSTANTS
    CoordinatorSet, \* the set of coordinators
    MaxBallot,      \* the maximum ballot
    MaxInFlight,    \* at most this many messages are in the network at once
    MaxRequests     \* the maximum number of nodes that have a client's value at the same time

VARIABLE event      \* the last step; View hides it from the fingerprint, so it costs no states

mcVars == <<nodes, network, asked, allVotes, event>>

View == <<nodes, network, asked, allVotes>>

\* This module does not extend TLC, because both define Any.
TLC == INSTANCE TLC

\* Values are interchangeable. So are acceptors that play no other role. Coordinators are not,
\* because each ballot belongs to one of them.
ValueSymmetry == TLC!Permutations(Value)
Symmetry == TLC!Permutations(Acceptor) \cup TLC!Permutations(Value)

\* For Coordinators: the order in which the cfg file names them. It must be the order of their
\* names, as in the Java code.
MCCoordinators == Ranked(CoordinatorSet)

\* TLC generates states beyond the bounds, but does not continue from them.
Bounds ==
    /\ \A p \in Coordinator : nodes[p].coordinator.ballot <= MaxBallot
    /\ Cardinality({n \in Node : nodes[n].request # None}) <= MaxRequests
    /\ Cardinality(network) <= MaxInFlight

MCInit ==
    /\ Init
    /\ event = [type |-> "Init"]

\* Fast Paxos' Next, each step with its name.  Events of the network alone have no `node`.
MCNext ==
    \/ \E n \in Node, v \in Value :
          ClientRequest(n, v) /\ event' = [type |-> "ClientRequest", node |-> n, value |-> v]
    \/ \E n \in Node :
          \/ StartFast(n) /\ event' = [type |-> "StartFast", node |-> n]
          \/ StartClassic(n) /\ event' = [type |-> "StartClassic", node |-> n]
          \/ Restart(n) /\ event' = [type |-> "Restart", node |-> n]
    \/ \E m \in network :
          \/ \E n \in m.to : Receive(n, m) /\ event' = [type |-> "Receive", node |-> n, message |-> m]
          \/ Lose(m) /\ event' = [type |-> "Lose", message |-> m]

MCSpec == MCInit /\ [][MCNext]_mcVars

-----------------------------------------------------------------------------
\* Planted faults: each replaces an operator of FastPaxos in a model that must then
\* violate a property.  A property that no fault can break says nothing.

\* For IsFastQuorum: one acceptor fewer is enough.
OneTooSmall(S) == Cardinality(S) >= FastQuorum - 1

\* For Pick: a coordinator proposes any value among the latest votes, such as the one with the fewest.
AnyVoted(promises, free) ==
    LET latest == {vote \in promises : \A other \in promises : other.ballot <= vote.ballot}
        For(v) == Cardinality({vote \in latest : vote.value = v})
        fewest == CHOOSE vote \in latest : \A other \in latest : For(vote.value) <= For(other.value)
    IN  IF fewest.value = None THEN free ELSE fewest.value

\* For Pick: a coordinator ignores the promises.
OwnValue(promises, free) == free

\* For Pick: a coordinator proposes a value that no client has sent.
InventedValue(promises, free) == CHOOSE v \in Value : v # free

\* For Durable: the acceptor's promise is not written to disk.
ForgetPromise(s) ==
    [s EXCEPT !.request = None,
              !.coordinator = [@ EXCEPT !.preparing = FALSE, !.promises = {}],
              !.acceptor = [@ EXCEPT !.promised = s.acceptor.ballot, !.any = FALSE],
              !.learner = InitialLearner]

\* For Durable: the acceptor's vote is not written to disk.
ForgetVote(s) ==
    [s EXCEPT !.request = None,
              !.coordinator = [@ EXCEPT !.preparing = FALSE, !.promises = {}],
              !.acceptor = [InitialNode.acceptor EXCEPT !.promised = s.acceptor.promised],
              !.learner = InitialLearner]

\* For Durable: the coordinator's ballot is not written to disk.
ForgetBallot(s) ==
    [InitialNode EXCEPT !.acceptor = [s.acceptor EXCEPT !.any = FALSE]]

\* For Learn: a single vote is enough for a learner, and the next one replaces it.
FickleLearn(s, vote, Quorum(_)) ==
    IF s.learned = None THEN [s EXCEPT !.learned = vote.value] ELSE InitialLearner

\* For Vote: an acceptor stores the ballot of its vote, but not the value.
VoteForNothing(s, b, v) == [s EXCEPT !.promised = b, !.ballot = b]

-----------------------------------------------------------------------------
\* Witnesses: each denies a situation that must be reachable.  A model that checks one must
\* violate it.

\* A value is learned two message delays after its client sent it: acceptors vote for it when they
\* receive it, without a coordinator.
NeverTwoDelays ==
    ~ \E l \in Learners :
        /\ nodes[l].learner.learned # None
        /\ \A p \in Coordinator : nodes[p].request = None /\ nodes[p].learner = InitialLearner
        /\ \A vote \in allVotes : IsFast(vote.ballot)

\* A collision is resolved: in a fast ballot, acceptors voted for two values, and none was chosen.
\* One of the values is learned in the next ballot.
NeverResolved ==
    ~ \E one, other, later \in allVotes :
        /\ IsFast(one.ballot) /\ one.ballot = other.ballot /\ one.value # other.value
        /\ later.ballot = one.ballot + 1
        /\ later.value \in Learned
        /\ \A p \in Coordinator : nodes[p].request = None

\* For the witnesses, to make them as short as in the textbooks: no message is lost, no node
\* restarts, no classic ballot is started, and clients only act once all acceptors may vote for any
\* value or have voted.
NoFault == event'.type \notin {"Lose", "Restart", "StartClassic"}
AnyFirst == event'.type = "ClientRequest" =>
    \A a \in Acceptor : nodes[a].acceptor.any \/ nodes[a].acceptor.ballot > 0
=============================================================================
