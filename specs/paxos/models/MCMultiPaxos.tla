---------------------------- MODULE MCMultiPaxos ----------------------------
(***************************************************************************)
(* MultiPaxos as a bounded model: bounds, the name of each step, planted   *)
(* faults, and situations that must be reachable.  The models are in       *)
(* this folder.  No symmetry: ballots belong to nodes.                     *)
(***************************************************************************)
EXTENDS MultiPaxos, TLC

CONSTANTS
    MaxBallot,      \* the maximum ballot
    MaxSlot,        \* the last slot in which a proposal can be accepted
    MaxAccepted,    \* the maximum number of accepted proposals, in all logs together
    MaxInFlight     \* at most this many messages are in the network at once

VARIABLE event      \* the last step; View hides it from the fingerprint, so it costs no states

mcVars == <<nodes, network, committed, event>>

View == <<nodes, network, committed>>

\* For Order.
NodesInOrder == Ranked(Node)

\* TLC generates states beyond the bounds, but does not continue from them.
Bounds ==
    /\ \A n \in Node : nodes[n].ballot <= MaxBallot /\ DOMAIN nodes[n].accepted \subseteq 1..MaxSlot
    /\ Cardinality(UNION {{<<n, i>> : i \in DOMAIN nodes[n].accepted} : n \in Node}) <= MaxAccepted
    /\ Cardinality(network) <= MaxInFlight

MCInit == Init /\ event = [type |-> "Init"]

\* MultiPaxos's Next, each step with its name.  Events of the network alone have no `node`.
MCNext ==
    \/ \E n \in Node :
          \/ Timeout(n) /\ event' = [type |-> "Timeout", node |-> n]
          \/ Restart(n) /\ event' = [type |-> "Restart", node |-> n]
          \/ \E c \in Command : ClientRequest(n, c) /\ event' = [type |-> "ClientRequest", node |-> n, command |-> c]
    \/ \E m \in network :
          \/ Lose(m) /\ event' = [type |-> "Lose", message |-> m]
          \/ \E n \in m.to : Receive(n, m) /\ event' = [type |-> "Receive", node |-> n, message |-> m]

MCSpec == MCInit /\ [][MCNext]_mcVars

-----------------------------------------------------------------------------
\* Planted faults: each replaces an operator of MultiPaxos in a model that must then violate a property.

\* For IsQuorum: half of the nodes is enough.
HalfIsQuorum(S) == 2 * Cardinality(S) >= Cardinality(Node)

\* For NextBallot: the next number, even if it belongs to another node.
NextNumber(order, n, b) == b + 1

\* For Durable: the promise is not written to disk.
ForgetPromise(s) == [Follower(s) EXCEPT !.log = <<>>, !.ballot = 0]

\* For Durable: accepted proposals are not written to disk.
ForgetAccepted(s) == [Follower(s) EXCEPT !.log = <<>>, !.accepted = <<>>]

\* For Pick: a new leader ignores the proposals in promises.
OwnWay(promises, slot) == NoOp

\* For Pick: a new leader proposes a command that no client has sent.
Invented(promises, slot) ==
    LET unsent == Command \ Proposed
    IN  IF unsent = {} THEN NoOp ELSE CHOOSE c \in unsent : TRUE

\* For Longer: a node adopts the log of the last Commit, even if the message is old.
LastWord(log, told) == told

-----------------------------------------------------------------------------
\* Witnesses: each denies a situation that must be reachable.

\* Every node learns that a command is chosen.
NeverCommittedEverywhere == ~ \A n \in Node : nodes[n].log # <<>>

\* A new leader fills a gap: it proposes a no-op in front of a client's command.
NeverFilled ==
    ~ \E n \in Node : \E i, j \in DOMAIN nodes[n].accepted :
        i < j /\ nodes[n].accepted[i].command = NoOp /\ nodes[n].accepted[j].command # NoOp
=============================================================================
