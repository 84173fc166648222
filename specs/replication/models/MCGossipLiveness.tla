-------------------------- MODULE MCGossipLiveness --------------------------
(***************************************************************************)
(* When writes stop, all copies become equal.  Push, pull and push-pull    *)
(* each ensure this alone.  The assumptions are:                           *)
(*                                                                         *)
(*  - Every node begins an exchange with the next one, again and again.    *)
(*    The nodes form a ring.  This is the weakest assumption that lets a   *)
(*    copy get from every node to every other one.                         *)
(*  - Messages may be lost.  But if a node sends another one the same kind *)
(*    of message again and again, some of them arrive.                     *)
(*                                                                         *)
(* There is no CONSTRAINT, because TLC's liveness checking is unsound with *)
(* one.  The actions have bounds instead: the number of writes is limited, *)
(* and exchanges take turns.                                               *)
(***************************************************************************)
EXTENDS MCGossip

CONSTANT MaxWrites     \* the number of versions that are written

VARIABLE exchange   \* the kind of exchange that all nodes use

livenessVars == <<nodes, network, replaced, exchange, event>>

\* For Step: a message is removed when it has arrived.
LivenessStep(n, s, sent) ==
    /\ nodes' = [nodes EXCEPT ![n] = s]
    /\ network' = (IF event'.type = "Receive" THEN network \ {event'.message} ELSE network) \cup sent
    /\ Record(n, s)

\* The node with which n exchanges copies.
Partner(n) == Replicas[(Rank(n) % Len(Replicas)) + 1]

LivenessInit == MCInit /\ exchange \in Exchanges

LivenessWrite ==
    /\ Cardinality(Written) < MaxWrites
    /\ \E n \in Node, v \in Value :
          event' = [type |-> "Write", node |-> n, value |-> v] /\ Write(n, v)
    /\ UNCHANGED exchange

Begin(n) ==
    /\ network = {}
    /\ event' = [type |-> exchange, node |-> n, peer |-> Partner(n)]
    /\ CASE exchange = "Push" -> Push(n, Partner(n))
         [] exchange = "Pull" -> Pull(n, Partner(n))
         [] exchange = "PushPull" -> PushPull(n, Partner(n))
    /\ UNCHANGED exchange

\* A message arrives that belongs to an exchange of node n.
Arrive(n, m) ==
    /\ {m.from, m.to} = {n, Partner(n)}
    /\ event' = [type |-> "Receive", node |-> m.to, message |-> m] /\ Receive(m)
    /\ UNCHANGED exchange

\* The first message of an exchange from n arrives, and so does the answer.
OpeningArrives(n) == \E m \in network : m.from = n /\ Arrive(n, m)
AnswerArrives(n) == \E m \in network : m.to = n /\ Arrive(n, m)

LivenessLose ==
    /\ \E m \in network : event' = [type |-> "Lose", message |-> m] /\ Lose(m)
    /\ UNCHANGED exchange

LivenessNext ==
    \/ LivenessWrite \/ LivenessLose
    \/ \E n \in Node : Begin(n) \/ OpeningArrives(n) \/ AnswerArrives(n)

LivenessSpec ==
    /\ LivenessInit
    /\ [][LivenessNext]_livenessVars
    /\ \A n \in Node :
          /\ []<><<Begin(n)>>_livenessVars
          /\ SF_livenessVars(OpeningArrives(n))
          /\ SF_livenessVars(AnswerArrives(n))
=============================================================================
