---------------------- MODULE MCMultiPaxosCompleteSick ----------------------
(***************************************************************************)
(* Progress of Multi-Paxos while a fault lasts. The first node is elected. *)
(* Then any links of one node fail, in either direction and for ever. This *)
(* node may be the leader, and its timers go on.                           *)
(*                                                                         *)
(* The assumptions about time: all messages arrive before the next timer   *)
(* ends, and a node that a leader can reach does not suspect it. The links *)
(* change only once, so one round of reads tells a leader all about them.  *)
(***************************************************************************)
EXTENDS MCMultiPaxosComplete

VARIABLE cut    \* the pairs <<from, to>> between which all messages are lost

unhidden == <<nodes, network, committed, reads, cut>>

\* For Step: a message arrives only once. There are no commands, so the ghosts are not needed.
StepOnce(n, s, sent) ==
    /\ nodes' = [nodes EXCEPT ![n] = s]
    /\ network' = (IF event'.type = "Receive" THEN network \ {event'.message} ELSE network) \cup sent
    /\ UNCHANGED <<committed, reads>>

Reaches(n, p) == <<n, p>> \notin cut

Elect ==
    /\ nodes[Order[1]].ballot = 0
    /\ event' = [type |-> "Timeout", node |-> Order[1]] /\ Timeout(Order[1])
    /\ UNCHANGED cut

Sicken ==
    /\ cut = {} /\ network = {} /\ Leaders # {}
    /\ \E n \in Node : cut' \in (SUBSET (({n} \X Peers(n)) \cup (Peers(n) \X {n}))) \ {{}}
    /\ event' = [type |-> "Sicken"]
    /\ UNCHANGED vars

Deliver ==
    /\ \E m \in network :
          IF Reaches(m.from, m.to)
          THEN event' = [type |-> "Receive", node |-> m.to, message |-> m] /\ Receive(m)
          ELSE event' = [type |-> "Lose", message |-> m] /\ Lose(m)
    /\ UNCHANGED cut

\* The peers that can answer the round of leader n, and have not done so yet.
Awaited(n) == {p \in Peers(n) : Reaches(n, p) /\ Reaches(p, n) /\ nodes[n].reading.acked[p] = 0}

Timer(n) ==
    /\ cut # {} /\ network = {}
    /\ IF n \notin Leaders
       THEN /\ ~\E l \in Leaders : Reaches(l, n) /\ nodes[l].ballot >= nodes[n].ballot
            /\ event' = [type |-> "Suspect", node |-> n] /\ Suspect(n)
       ELSE IF nodes[n].reading.round = 0
       THEN event' = [type |-> "ReadIndex", node |-> n] /\ ReadIndex(n)
       ELSE IF Awaited(n) # {}
       THEN \E p \in Awaited(n) : event' = [type |-> "SendCommit", node |-> n, peer |-> p] /\ SendCommit(n, p)
       ELSE event' = [type |-> "CheckQuorum", node |-> n, round |-> 1] /\ CheckQuorum(n, 1)
    /\ UNCHANGED cut

\* Timers need strong fairness, because the messages of the sick node disable them again and again.
SickSpec ==
    /\ MCInit /\ cut = {}
    /\ [][Elect \/ Sicken \/ Deliver \/ \E n \in Node : Timer(n)]_<<unhidden, event>>
    /\ WF_unhidden(Elect \/ Sicken \/ Deliver)
    /\ \A n \in Node : SF_unhidden(Timer(n))

-----------------------------------------------------------------------------
\* In the end, one node leads for ever, and a quorum answers it.
QuorumFollows == \E n \in Node : <>[](nodes[n].reading.confirmed = 1)

\* A quorum never gets beyond the first ballot that each node can begin after the fault.
LeaderStays == IsQuorum({n \in Node : nodes[n].ballot <= NextBallot(Order, Order[1], 1)})

\* Planted fault for CheckQuorum: a leader never steps down.
Stay(n, round) == Step(n, nodes[n], {})
=============================================================================
