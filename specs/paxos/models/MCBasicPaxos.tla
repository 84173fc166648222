---------------------------- MODULE MCBasicPaxos ----------------------------
(***************************************************************************)
(* Basic Paxos as a bounded model: bounds, symmetry, the name of each      *)
(* step; the faults that some models plant, and the situations that some   *)
(* must reach. The bounds and the expected result of each model are in     *)
(* this folder.                                                            *)
(***************************************************************************)
EXTENDS BasicPaxos, TLC

CONSTANTS
    ProposerSet,    \* the set of proposers
    MaxBallot,      \* the maximum ballot
    MaxInFlight     \* at most this many messages are in the network at once

VARIABLE event      \* the last step; View hides it from the fingerprint, so it costs no states

mcVars == <<nodes, network, asked, allVotes, event>>

View == <<nodes, network, asked, allVotes>>

\* Values are interchangeable. So are acceptors that play no other role. Proposers are not, because
\* each ballot belongs to one of them.
ValueSymmetry == Permutations(Value)
Symmetry == Permutations(Acceptor) \cup Permutations(Value)

\* For Proposers: the order in which the cfg file names them. It must be the order of their names,
\* as in the Java code.
MCProposers == Ranked(ProposerSet)

\* For Ballot: all ballots that a step can reach from within the bounds.
Ballots == 1..MaxBallot + Len(Proposers)

\* TLC generates states beyond the bounds, but does not continue from them.
Bounds ==
    /\ \A p \in Proposer : nodes[p].proposer.ballot <= MaxBallot
    /\ Cardinality(network) <= MaxInFlight

MCInit ==
    /\ Init
    /\ event = [type |-> "Init"]

\* Basic Paxos' Next, each step with its name.  Events of the network alone have no `node`.
MCNext ==
    \/ \E n \in Node, v \in Value :
          ClientRequest(n, v) /\ event' = [type |-> "ClientRequest", node |-> n, value |-> v]
    \/ \E n \in Node :
          \/ StartBallot(n) /\ event' = [type |-> "StartBallot", node |-> n]
          \/ Restart(n) /\ event' = [type |-> "Restart", node |-> n]
    \/ \E m \in network :
          \/ \E n \in m.to : Receive(n, m) /\ event' = [type |-> "Receive", node |-> n, message |-> m]
          \/ Lose(m) /\ event' = [type |-> "Lose", message |-> m]

MCSpec == MCInit /\ [][MCNext]_mcVars

-----------------------------------------------------------------------------
\* Planted faults: each replaces an operator of BasicPaxos in a model that must then
\* violate a property.  A property that no fault can break says nothing.

\* For IsQuorum: half of the acceptors is enough.
HalfIsQuorum(S) == 2 * Cardinality(S) >= Cardinality(Acceptor)

\* For NextOwn: each proposer counts its own ballots, so two proposers may use the same one.
SharedBallot(p, b) == b + 1

\* For Durable: the acceptor's promise is not written to disk.
ForgetPromise(s) ==
    [s EXCEPT !.proposer = [@ EXCEPT !.request = None, !.preparing = FALSE, !.promises = {}],
              !.acceptor.promised = s.acceptor.ballot,
              !.learner = InitialLearner]

\* For Durable: the proposer's ballot is not written to disk.
ForgetBallot(s) ==
    [s EXCEPT !.proposer = InitialNode.proposer, !.learner = InitialLearner]

\* For Vote: an acceptor votes in a ballot without promising it.
VoteWithoutPromise(s, b, v) == [s EXCEPT !.ballot = b, !.value = v]

\* For Pick: a proposer proposes its client's value, whatever the promises report.
OwnValue(promises, request) == request

\* For Pick: a proposer proposes a value that no client has sent.
InventedValue(promises, request) == CHOOSE v \in Value : v # request

\* For Learn: a single vote is enough for a learner, and the next one replaces it.
FickleLearn(s, vote, Quorum(_)) ==
    IF s.learned = None THEN [s EXCEPT !.learned = vote.value] ELSE InitialLearner

\* For Vote: an acceptor stores the ballot of its vote, but not the value.
VoteForNothing(s, b, v) == [s EXCEPT !.promised = b, !.ballot = b]

-----------------------------------------------------------------------------
\* Witnesses: each denies a situation that must be reachable.  A model that checks one must
\* violate it.

Sent(type) == {m \in network : m.type = type}

\* The first round succeeds, as in the textbooks: Request, Prepare, a Promise from each acceptor,
\* Accept, an Accepted from each acceptor, Response.
NeverFirstRound ==
    ~ /\ {m.from : m \in Sent("Promise")} = Acceptor
      /\ {m.from : m \in Sent("Accepted")} = Acceptor
      /\ \A a \in Acceptor : nodes[a].acceptor.ballot = 1
      /\ \E l \in Learners : nodes[l].learner.learned # None
      /\ Learned = {nodes[Owner(1)].learner.learned}
      /\ \A l \in Learners : nodes[l].learner.learned # None

\* A second proposer adopts the value of the first one. The value is chosen in a later ballot,
\* although the client of the second proposer asked for another value.
NeverAdopted ==
    ~ \E vote \in allVotes :
        /\ nodes[Owner(vote.ballot)].proposer.request \notin {None, vote.value}
        /\ nodes[Owner(vote.ballot)].learner.learned = vote.value

\* A learner receives votes for different values, because the first ballot was not completed.
NeverRevoted ==
    ~ \E one, other \in allVotes : one.acceptor = other.acceptor /\ one.value # other.value

\* For models that would otherwise be too large: no message is lost and no node restarts.
NoFault == event'.type \notin {"Lose", "Restart"}
=============================================================================
