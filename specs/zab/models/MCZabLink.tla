------------------------------ MODULE MCZabLink -----------------------------
(***************************************************************************)
(* Zab.tla keeps the rules of ZabRules.tla. ZabLink.tla explains how this  *)
(* is checked.                                                             *)
(***************************************************************************)
EXTENDS MCZab

VARIABLES accepts, leaders, led, initial, acked, commits, owed

linkVars == <<accepts, leaders, led, initial, acked, commits, owed>>

Link == INSTANCE ZabLink WITH Voter <- Node, Epoch <- 0..MaxEpoch + 1

Server(s) ==
    [acceptedEpoch |-> s.acceptedEpoch, currentEpoch |-> s.currentEpoch, phase |-> s.phase, leader |-> s.leader,
     history |-> s.history, delivered |-> Delivered(s), replaced |-> FALSE]

Named(e) == event' = e /\ Link!Owe(e.node, Server(nodes[e.node]), Server(nodes'[e.node]))

\* MCNext with the link in each disjunct, so that the engine can reuse local steps.
ServerStep ==
    \/ \E n, p \in Node : Elect(n, p) /\ Named([type |-> "Elect", node |-> n, leader |-> p])
    \/ \E n \in Node : Timeout(n) /\ Named([type |-> "Timeout", node |-> n])
    \/ \E n \in Node : Restart(n) /\ Named([type |-> "Restart", node |-> n])
    \/ \E n \in Node, c \in Command :
          ClientRequest(n, c) /\ Named([type |-> "ClientRequest", node |-> n, command |-> c])
    \/ \E m \in Heads(network) : Receive(m) /\ Named([type |-> "Receive", node |-> m.to, message |-> m])

LinkNext ==
    \/ owed = <<>> /\ ServerStep
    \/ Link!CatchUp /\ event' = [type |-> "CatchUp"] /\ UNCHANGED vars

LinkSpec == MCInit /\ Link!Init /\ [][LinkNext]_<<mcVars, linkVars>>
LinkView == <<View, linkVars>>

\* For an ACTION_CONSTRAINT, which must never stop the catching up. A CONSTRAINT on the servers
\* cannot stop it, because they do not change meanwhile.
LinkCalm == owed = <<>> => Calm
LinkNoRestart == owed = <<>> => NoRestart

KeepsRules == Link!KeepsRules
ServersMatchRules == \A n \in Node : Link!Matches(Server(nodes[n]))
NeverSecondLeader == Link!NeverSecondLeader
=============================================================================
