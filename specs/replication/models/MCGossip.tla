------------------------------ MODULE MCGossip ------------------------------
(***************************************************************************)
(* Gossip as a bounded model: the bounds, the name of each step, planted   *)
(* faults, and situations that must be reachable. The bounds and the       *)
(* expected result of each model are in this folder.                       *)
(***************************************************************************)
EXTENDS Gossip, Ranking, TLC

CONSTANTS
    ReplicaSet,     \* the set of nodes
    Exchanges,      \* the kinds of exchange that nodes use, of "Push", "Pull" and "PushPull"
    MaxClock,       \* the maximum of Clock
    MaxInFlight     \* at most this many messages are in the network at once

VARIABLE event      \* the last step; View hides it from the fingerprint, so it costs no states

mcVars == <<nodes, network, replaced, event>>

View == <<nodes, network, replaced>>

\* For Replicas: the order in which the cfg file names them. It must be the order of their names, as
\* in the Java code.
MCReplicas == Ranked(ReplicaSet)

RECURSIVE Sum(_, _)
Sum(f, S) == IF S = {} THEN 0 ELSE LET n == CHOOSE n \in S : TRUE IN f[n] + Sum(f, S \ {n})

\* The greatest counter of a timestamp, or the number of writes that version vectors contain.
Clock ==
    LET stamps == {v.stamp : v \in UNION {nodes[n].versions : n \in Node}}
    IN  IF Versioning = "LastWriterWins" THEN Greatest({stamp.counter : stamp \in stamps})
        ELSE Sum([n \in Node |-> Greatest({stamp.counts[n] : stamp \in stamps})], Node)

\* TLC generates states beyond the bounds, but does not continue from them.
Bounds ==
    /\ Clock <= MaxClock
    /\ Cardinality(network) <= MaxInFlight

MCInit ==
    /\ Init
    /\ event = [type |-> "Init"]

\* Gossip's Next, each step with its name.  Events of the network alone have no `node`.
MCNext ==
    \/ \E n \in Node, v \in Value :
          Write(n, v) /\ event' = [type |-> "Write", node |-> n, value |-> v]
    \/ \E n \in Node :
          \/ Read(n) /\ event' = [type |-> "Read", node |-> n]
          \/ Restart(n) /\ event' = [type |-> "Restart", node |-> n]
    \/ \E n, p \in Node, exchange \in Exchanges :
          /\ CASE exchange = "Push" -> Push(n, p)
               [] exchange = "Pull" -> Pull(n, p)
               [] exchange = "PushPull" -> PushPull(n, p)
          /\ event' = [type |-> exchange, node |-> n, peer |-> p]
    \/ \E m \in network :
          \/ Receive(m) /\ event' = [type |-> "Receive", node |-> m.to, message |-> m]
          \/ Lose(m) /\ event' = [type |-> "Lose", message |-> m]

MCSpec == MCInit /\ [][MCNext]_mcVars

-----------------------------------------------------------------------------
\* Planted faults: each replaces an operator of Gossip or Versions in a model that must
\* then violate a property.  A property that no fault can break says nothing.

\* For Durable: the copy is not written to disk.
ForgetCopy(s) == InitialNode

\* For Durable: the timestamps are not written to disk.
ForgetTimestamp(s) == [s EXCEPT !.versions = {[v EXCEPT !.stamp.counter = 0] : v \in @}]

\* For NextStamp: a timestamp comes from the node's own clock, which may be behind the timestamps in
\* its copy.
SkewedClock(n, copy) ==
    Timestamp(Greatest({v.stamp.counter : v \in {w \in copy : w.stamp.node = n}}) + 1, n)

\* For NextStamp: a node counts only its own writes, and not those that it has seen.
OwnEntry(n, copy) ==
    Vector([p \in Node |-> IF p = n THEN Greatest({v.stamp.counts[n] : v \in copy}) + 1 ELSE 0])

\* For NextStamp: all nodes use the same entry of the vector.
SharedEntry(n, copy) ==
    Vector([p \in Node |-> IF p = Replicas[1] THEN Greatest({v.stamp.counts[p] : v \in copy}) + 1 ELSE 0])

\* For Merge: the copy that arrives last wins.
LastArrival(one, other) == IF other = {} THEN one ELSE other

\* For Merge: a copy keeps all versions.
KeepAll(one, other) == one \cup other

\* For Merge: if neither of two versions is older, a node keeps its own. This is so if timestamps
\* have equal counters and nobody compares the names.
KeepOwn(one, other) ==
    LET Wins(w, v) == IF Versioning = "LastWriterWins" THEN v.stamp.counter < w.stamp.counter ELSE Older(v, w)
    IN  IF one = {} \/ \E w \in other, v \in one : Wins(w, v) THEN other ELSE one

\* For Merge: if neither of two versions is older, the one that arrives wins.
DropSibling(one, other) ==
    LET latest == {v \in one \cup other : \A w \in one \cup other : ~Older(v, w)}
    IN  IF latest \cap other = {} THEN latest ELSE latest \cap other

\* For HandleRequest: nobody answers.
NeverAnswer(m) == Step(m.to, nodes[m.to], {})

-----------------------------------------------------------------------------
\* Witnesses: each denies a situation that must be reachable. A model that checks one must violate
\* it. With timestamps, NoWriteLost is a witness, too.

\* A read is stale: it misses a write that was acknowledged before.
NeverStale ==
    [][event'.type = "Read" => \A v \in Written : Covers(nodes[event'.node].versions, v)]_mcVars

\* Every copy has both of two writes that have not seen each other.
NeverSiblings == ~ \A n \in Node : Cardinality(nodes[n].versions) = 2

\* A write has seen two siblings and replaces both, and this reaches every copy.
NeverReconciled ==
    ~ \E v \in Written : Cardinality(replaced[v]) = 2 /\ \A n \in Node : nodes[n].versions = {v}

\* No message arrives. For an ACTION_CONSTRAINT.
Parted == event'.type # "Receive"

\* If two nodes both have a value, clients read the same value at both.
SidesAgree ==
    LET Shown(n) == {v.value : v \in nodes[n].versions}
    IN  \A n, p \in Node : Shown(n) # {} /\ Shown(p) # {} => Shown(n) = Shown(p)
=============================================================================
