------------------------ MODULE MCMajorityRegister -------------------------
(***************************************************************************)
(* The majority register as a bounded model: bounds, the name of each      *)
(* step; the faults that some models plant, and the situations that some   *)
(* must reach. The bounds and the expected result of each model are in     *)
(* this folder.                                                            *)
(***************************************************************************)
EXTENDS MajorityRegister, Ranking

CONSTANTS
    Writers,        \* the nodes at which clients write
    Readers,        \* the nodes at which clients read
    MaxOperations,  \* the maximum number of operations, of all nodes together
    MaxInFlight     \* at most this many messages are in the network at once

VARIABLE event      \* the last step; View hides it from the fingerprint, so it costs no states

mcVars == <<nodes, network, settled, calls, event>>

View == <<nodes, network, settled, calls>>

RECURSIVE Sum(_, _)
Sum(f, S) == IF S = {} THEN 0 ELSE LET n == CHOOSE m \in S : TRUE IN f[n] + Sum(f, S \ {n})

\* TLC generates states beyond the bounds, but does not continue from them.
Bounds ==
    /\ \A n \in Node : nodes[n].phase = "Write" => n \in Writers
    /\ \A n \in Node : nodes[n].phase = "Read" => n \in Readers
    /\ Sum([n \in Node |-> nodes[n].operation], Node) <= MaxOperations
    /\ Cardinality(network) <= MaxInFlight

MCInit ==
    /\ Init
    /\ event = [type |-> "Init"]

\* The majority register's Next, each step with its name.  Events of the network alone have no `node`.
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
\* Planted faults: each replaces an operator of MajorityRegister in a model that must then
\* violate a property.  A property that no fault can break says nothing.

\* For IsQuorum: half of the nodes is enough.
HalfIsQuorum(S) == 2 * Cardinality(S) >= Cardinality(Node)

\* For Takes: a node stores every write that it receives, in any order.
TakesAny(s, m) == TRUE

\* For Durable: the stored value is not written to disk.
ForgetValue(s) == [s EXCEPT !.phase = "Idle", !.request = None, !.heard = <<>>, !.value = None]

\* For Durable: the number of the latest stored write is not written to disk.
ForgetTaken(s) == [s EXCEPT !.phase = "Idle", !.request = None, !.heard = <<>>, !.taken = [n \in Node |-> 0]]

\* For Durable: after a restart, a node still has the answers that it got, but not the request.
ForgetRequestOnly(s) == [s EXCEPT !.phase = "Idle", !.request = None]

\* For IsAwaited: an answer to an earlier operation counts, too.
IsAnyAnswer(s, m, phase) == s.phase = phase

-----------------------------------------------------------------------------
\* Witnesses: each denies a situation that must be reachable. A model that checks one must violate
\* it.

\* The nodes in the order in which the cfg file names them.
Order == Ranked(Node)

HasRead(n) == nodes[n].phase = "Done" /\ nodes[n].request = None

\* For models that would otherwise be too large: nodes do not repeat requests.
NoRetry == event'.type # "Retry"

\* A write only begins once the one before it has ended.
OneWriteAtATime == event'.type = "ClientWrite" => settled.known

\* Clients read once at each node, in turn. Nodes neither restart nor repeat requests.
InTurn ==
    /\ event'.type \notin {"Restart", "Retry"}
    /\ event'.type = "ClientWrite" => nodes'[event'.node].operation = 1
    /\ event'.type = "ClientRead" =>
          \A i \in 1..Len(Order) :
              /\ Order[i] = event'.node => \A j \in 1..i - 1 : HasRead(Order[j])
              /\ HasRead(Order[i]) => Order[i] # event'.node

\* Three such reads never return the new value, the old one, and the new one again.
NeverNewOldNew ==
    LET Returned(i) == Guess(nodes[Order[i]].heard)
    IN  (\A i \in 1..3 : HasRead(Order[i])) => ~(Returned(1) = Returned(3) /\ Returned(1) # Returned(2))
=============================================================================
