----------------------------- MODULE MCZooKeeper ----------------------------
(***************************************************************************)
(* Zab and its election together as a bounded model.                       *)
(***************************************************************************)
EXTENDS ZooKeeper, ZabCompleteProperties, Ranking, TLC

CONSTANTS
    MaxEpoch,           \* epochs go from 0 to this
    MaxHistory,         \* a history has at most this many transactions
    MaxInFlight,        \* at most this many of Zab's messages are in the network at once
    MaxRound,           \* rounds of elections go from 0 to this
    MaxNotifications    \* at most this many of the election's messages are in the network at once

VARIABLE event          \* the last step; View hides it from the fingerprint

mcVars == <<allVars, event>>

View == allVars

\* For Servers: the servers in the order in which the cfg names them.
MCServers == Ranked(Node)

RECURSIVE InFlight(_)
InFlight(channels) ==
    IF channels = {} THEN 0 ELSE LET c == CHOOSE c \in channels : TRUE IN Len(network[c]) + InFlight(channels \ {c})

\* TLC generates states beyond the bounds, but does not continue from them.
Bounds ==
    /\ \A n \in Node :
          /\ nodes[n].acceptedEpoch <= MaxEpoch
          /\ nodes[n].newEpoch <= MaxEpoch
          /\ Length(nodes[n].history) <= MaxHistory
          /\ elections[n].round <= MaxRound
    /\ InFlight(DOMAIN network) <= MaxInFlight
    /\ Cardinality(notifications) <= MaxNotifications

MCInit ==
    /\ AllInit
    /\ event = [type |-> "Init"]

\* ZooKeeper's AllNext, with the name of each step.  Three features of Zab have small models of their own, and
\* are left out: snapshots, reads and lost disks.
MCNext ==
    \/ \E n \in Node :
          \/ Start(n) /\ event' = [type |-> "Start", node |-> n]
          \/ Stop(n) /\ event' = [type |-> "Stop", node |-> n]
          \/ GiveUp(n) /\ event' = [type |-> "GiveUp", node |-> n]
          \/ SendNotifications(n) /\ event' = [type |-> "SendNotifications", node |-> n]
          \/ Decide(n) /\ event' = [type |-> "Decide", node |-> n]
          \/ \E p \in Node : Join(n, p) /\ event' = [type |-> "Join", node |-> n, leader |-> p]
    \/ \E n \in Node, c \in Command :
          SubmitCommand(n, c) /\ event' = [type |-> "SubmitCommand", node |-> n, command |-> c]
    \/ \E n, p \in Node :
          BreakConnection(n, p) /\ event' = [type |-> "BreakConnection", between |-> {n, p}]
    \/ \E m \in Arriving :
          ReceiveMessage(m) /\ event' = [type |-> "ReceiveMessage", node |-> m.to, message |-> m]
    \/ \E m \in notifications :
          \/ \E n \in m.to : ReceiveNotification(n, m) /\ event' = [type |-> "ReceiveNotification", node |-> n, message |-> m]
          \/ LoseNotification(m) /\ event' = [type |-> "LoseNotification", message |-> m]

MCSpec == MCInit /\ [][MCNext]_mcVars

\* Nobody stops.
NoStop == event'.type # "Stop"

-----------------------------------------------------------------------------
\* Planted faults.

\* For LookAgain: a server that gives up its leader does not look for another one.
KeepLeader(n) == UNCHANGED electionVars

\* For Decided: every server leads after the election, whoever was elected.
LeadAnyway(n) ==
    IF elections'[n].state # "Looking" /\ elections[n].state = "Looking"
    THEN Elect(n, n)
    ELSE UNCHANGED vars

\* For Decided: an elected leader skips discovery.
SkipDiscovery(n) ==
    IF elections'[n].state = "Leading" /\ elections[n].state = "Looking"
    THEN /\ nodes' = [nodes EXCEPT ![n].phase = "Broadcast", ![n].leader = n, ![n].newEpoch = nodes[n].acceptedEpoch]
         /\ UNCHANGED <<network, committed, primaries, reads>>
    ELSE UNCHANGED vars

-----------------------------------------------------------------------------
\* Witnesses.

\* All servers of an elected leader have delivered a transaction.
NeverDeliveredEverywhere ==
    ~ \A n \in Node : nodes[n].lastCommitted > 0
=============================================================================
