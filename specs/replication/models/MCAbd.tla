------------------------------- MODULE MCAbd --------------------------------
(***************************************************************************)
(* ABD as a bounded model: the bounds, the name of each step, planted      *)
(* faults, and situations that must be reachable. The bounds and the       *)
(* expected result of each model are in this folder.                       *)
(***************************************************************************)
EXTENDS Abd, Ranking

CONSTANTS
    NodeSet,        \* the set of nodes
    Asked,          \* the nodes that clients may use
    MaxOperations,  \* the maximum number of operations, of all nodes together
    MaxInFlight     \* at most this many messages are in the network at once

VARIABLE event      \* the last step; View hides it from the fingerprint, so it costs no states

mcVars == <<nodes, network, ended, began, event>>

View == <<nodes, network, ended, began>>

\* For Nodes: the order in which the cfg file names them. It must be the order of their names, as in
\* the Java code.
MCNodes == Ranked(NodeSet)

RECURSIVE Sum(_, _)
Sum(f, S) == IF S = {} THEN 0 ELSE LET n == CHOOSE m \in S : TRUE IN f[n] + Sum(f, S \ {n})

\* TLC generates states beyond the bounds, but does not continue from them.
Bounds ==
    /\ \A n \in Node : nodes[n].operation > 0 => n \in Asked
    /\ Sum([n \in Node |-> nodes[n].operation], Node) <= MaxOperations
    /\ \A n \in Node : nodes[n].stored.timestamp.counter <= MaxOperations
    /\ Cardinality(network) <= MaxInFlight

MCInit ==
    /\ Init
    /\ event = [type |-> "Init"]

\* ABD's Next, each step with its name.  Events of the network alone have no `node`.
MCNext ==
    \/ \E n \in Node, v \in Command :
          ClientWrite(n, v) /\ event' = [type |-> "ClientWrite", node |-> n, value |-> v]
    \/ \E n \in Node :
          \/ ClientRead(n) /\ event' = [type |-> "ClientRead", node |-> n]
          \/ Retry(n) /\ event' = [type |-> "Retry", node |-> n]
          \/ Restart(n) /\ event' = [type |-> "Restart", node |-> n]
    \/ \E m \in network :
          \/ \E n \in m.to : Receive(n, m) /\ event' = [type |-> "Receive", node |-> n, message |-> m]
          \/ Lose(m) /\ event' = [type |-> "Lose", message |-> m]

MCSpec == MCInit /\ [][MCNext]_mcVars
-----------------------------------------------------------------------------
\* Planted faults: each replaces an operator of Abd in a model that must then
\* violate a property.  A property that no fault can break says nothing.

\* For IsQuorum: half of the nodes is enough.
HalfIsQuorum(S) == 2 * Cardinality(S) >= Cardinality(Node)

\* For Proceed: a read returns the latest version that it has heard of, without writing it back.
ProceedWithoutWriteBack(n, s, latest) ==
    LET version == Written(n, latest, s.request)
    IN  IF s.request = None
        THEN [s EXCEPT !.phase = "Done", !.latest = latest, !.heard = {}]
        ELSE [s EXCEPT !.phase = "Propagation", !.latest = version, !.heard = {}, !.stored = Later(@, version)]

\* For Proceed: a writer sends its version before it stores it.
ProceedAndStoreLater(n, s, latest) ==
    [s EXCEPT !.phase = "Propagation", !.heard = {},
              !.latest = IF s.request = None THEN latest ELSE Written(n, latest, s.request)]

\* For Written: a timestamp is only a counter, so two writers can use the same one.
WrittenByNobody(n, latest, value) == Version(Timestamp(latest.timestamp.counter + 1, Nodes[1]), value)

\* For Written: a writer asks nobody, and increments its own counter. So its write may come before
\* an earlier one in the order of timestamps.
WrittenBlindly(n, latest, value) == Version(Timestamp(nodes[n].stored.timestamp.counter + 1, n), value)

\* For Later: a node stores every version that it receives.
TakeAny(a, b) == b

\* For Durable: the stored version is not written to disk.
ForgetStored(s) ==
    [s EXCEPT !.phase = "Idle", !.request = None, !.latest = NoVersion, !.heard = {}, !.stored = NoVersion]

\* For Durable: the number of the latest operation is not written to disk.
ForgetOperation(s) ==
    [s EXCEPT !.phase = "Idle", !.request = None, !.latest = NoVersion, !.heard = {}, !.operation = 0]

\* For IsAwaited: an answer to an earlier operation counts, too.
IsAnyAnswer(s, m, phase) == s.phase = phase

\* For End: after an operation, a node keeps the set of nodes that have answered.
EndUntidily(s) == [s EXCEPT !.phase = "Done"]

-----------------------------------------------------------------------------
\* Witnesses: each denies a situation that must be reachable. A model that checks one must violate
\* it.

IsRead(s) == s.operation > 0 /\ s.phase # "Idle" /\ s.request = None

\* A read returns the value of a write that has not ended yet.
NeverReadEarly ==
    ~ \E r, w \in Node :
        /\ IsRead(nodes[r]) /\ nodes[r].phase = "Done"
        /\ nodes[w].phase = "Propagation" /\ nodes[w].request # None
        /\ nodes[r].latest = nodes[w].latest

\* A write ends after another one, but comes before it in the order of timestamps.
NeverBehind ==
    ~ \E n \in Node :
        /\ nodes[n].phase = "Done" /\ nodes[n].request # None
        /\ Precedes(nodes[n].latest.timestamp, ended)

\* A node has stopped in the middle of a write. A read returns the value of this write nevertheless.
NeverReadLate ==
    ~ \E r, w \in Node :
        /\ IsRead(nodes[r]) /\ nodes[r].phase = "Done"
        /\ nodes[w].phase = "Idle" /\ nodes[w].operation = 1
        /\ nodes[r].latest.timestamp.writer = w

\* For models that would otherwise be too large: nodes do not repeat requests.
NoRetry == event'.type # "Retry"

\* Nodes neither restart nor repeat requests.
Steady == event'.type \notin {"Restart", "Retry"}

\* In addition, clients use each node once, in turn. The next client waits until the operations
\* before it are in their second phase or done.
InTurn ==
    /\ Steady
    /\ event'.type \in {"ClientWrite", "ClientRead"} =>
          /\ nodes'[event'.node].operation = 1
          /\ \A n \in Node : Place[n] < Place[event'.node] => nodes[n].phase \in {"Propagation", "Done"}

\* In addition, the first client writes, and the others read.
WriteThenRead ==
    /\ InTurn
    /\ event'.type = "ClientWrite" => event'.node = Nodes[1]
    /\ event'.type = "ClientRead" => event'.node # Nodes[1]
=============================================================================
