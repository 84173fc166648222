-------------------------- MODULE MCZabCompleteSick -------------------------
(***************************************************************************)
(* Progress of Zab beside a sick follower. It may hang up and call again   *)
(* at any time. Each of its links may stop at any time, in either          *)
(* direction and for ever, because fairness says nothing about them.       *)
(*                                                                         *)
(* The assumptions: all disks start empty, the oracle names a healthy      *)
(* leader, and the two healthy servers never give up on each other. So     *)
(* this model says nothing about a sick leader, or about the election.     *)
(***************************************************************************)
EXTENDS MCZabComplete

CONSTANTS Leader, Healthy, Sick     \* the servers

unhidden == <<nodes, network, committed, primaries, reads>>

Follow(n) ==
    /\ n # Leader => nodes[Leader].leader = Leader
    /\ Elect(n, Leader) /\ event' = [type |-> "Elect", node |-> n, leader |-> Leader]

Hear(n) ==
    \E m \in Arriving :
        n \in {m.from, m.to} /\ Receive(m) /\ event' = [type |-> "Receive", node |-> m.to, message |-> m]

Write ==
    /\ Length(nodes[Leader].history) < MaxHistory
    /\ \E c \in Command :
          ClientRequest(Leader, c) /\ event' = [type |-> "ClientRequest", node |-> Leader, command |-> c]

\* These steps come to an end, so one fairness condition is enough for all of them.
HealthyStep == Follow(Leader) \/ Follow(Healthy) \/ Hear(Healthy) \/ Write

SickStep == Follow(Sick) \/ Hear(Sick) \/ (Timeout(Sick) /\ event' = [type |-> "Timeout", node |-> Sick])

SickSpec == MCInit /\ [][HealthyStep \/ SickStep]_mcVars /\ WF_unhidden(HealthyStep)

-----------------------------------------------------------------------------
\* In the end, both healthy servers have delivered every command.
HealthyDeliver == <>[](\A n \in {Leader, Healthy} : nodes[n].lastCommitted = MaxHistory)

\* Planted fault, for Deliver: a leader waits for every follower that has joined it.
WaitForAll(n, s) ==
    IF \A p \in At(s, "Active") : s.learners[p].zxid = LastZxid(s.history)
    THEN [s EXCEPT !.lastCommitted = Length(s.history)]
    ELSE s
=============================================================================
