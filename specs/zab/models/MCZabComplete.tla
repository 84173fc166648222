---------------------------- MODULE MCZabComplete ---------------------------
(***************************************************************************)
(* Zab as a bounded model: bounds, symmetry, and the name of each step.    *)
(* MCZabCompleteFaults has planted faults, and situations that must be     *)
(* reachable. The models are in this folder.                               *)
(*                                                                         *)
(* State counts under symmetry depend on the order of the variables.  TLC  *)
(* orders them by the place of their names in a hash table, and its size   *)
(* depends on the number of definitions.  The count is lowest if `event`   *)
(* comes after `primaries`, `nodes`, `network` and `reads`                 *)
(* (docs/models.md).   A few more definitions would change this.           *)
(***************************************************************************)
EXTENDS ZabCompleteProperties, TLC

CONSTANTS
    MaxEpoch,       \* epochs go from 0 to this
    MaxHistory,     \* a history has at most this many transactions
    MaxInFlight,    \* at most this many messages are in the network at once
    MaxInChannel,   \* and at most this many in one channel
    MaxRound,       \* a leader begins at most this many rounds of reads
    Without         \* the types of events that a model leaves out

VARIABLE event      \* the last step; View hides it from the fingerprint, so it costs no states

mcVars == <<nodes, network, committed, primaries, reads, event>>

View == <<nodes, network, committed, primaries, reads>>

Symmetry == Permutations(Node)

RECURSIVE InFlight(_)
InFlight(channels) ==
    IF channels = {} THEN 0 ELSE LET c == CHOOSE c \in channels : TRUE IN Len(network[c]) + InFlight(channels \ {c})

\* TLC generates states beyond the bounds, but does not continue from them.
Bounds ==
    /\ \A n \in Node :
          /\ nodes[n].acceptedEpoch <= MaxEpoch
          /\ nodes[n].newEpoch <= MaxEpoch
          /\ Length(nodes[n].history) <= MaxHistory
          /\ nodes[n].round <= MaxRound
    /\ \A c \in DOMAIN network : Len(network[c]) <= MaxInChannel
    /\ InFlight(DOMAIN network) <= MaxInFlight

MCInit ==
    /\ Init
    /\ event = [type |-> "Init"]

\* Zab's Next, with the name of each step.  Steps that only change the network have no `node`.
MCNext ==
    \/ \E n, p \in Node :
          Elect(n, p) /\ event' = [type |-> "Elect", node |-> n, leader |-> p]
    \/ \E n \in Node :
          \/ Timeout(n) /\ event' = [type |-> "Timeout", node |-> n]
          \/ Restart(n) /\ event' = [type |-> "Restart", node |-> n]
    \/ \E n \in Node, c \in Command :
          ClientRequest(n, c) /\ event' = [type |-> "ClientRequest", node |-> n, command |-> c]
    \/ \E m \in Arriving :
          Receive(m) /\ event' = [type |-> "Receive", node |-> m.to, message |-> m]
    \/ /\ "ReadIndex" \notin Without
       /\ \E n \in Node :
             ReadIndex(n) /\ event' = [type |-> "ReadIndex", node |-> n]
    \/ /\ "Compact" \notin Without
       /\ \E n \in Node, index \in 1..MaxHistory :
             Compact(n, index) /\ event' = [type |-> "Compact", node |-> n, index |-> index]
    \/ /\ "Replace" \notin Without
       /\ \E n \in Node, epoch \in 0..MaxEpoch :
             Replace(n, epoch) /\ event' = [type |-> "Replace", node |-> n, epoch |-> epoch]
    \/ \E n, p \in Node :
          Disconnect(n, p) /\ event' = [type |-> "Disconnect", between |-> {n, p}]

MCSpec == MCInit /\ [][MCNext]_mcVars

-----------------------------------------------------------------------------
\* For models that would be too large otherwise.

\* Two servers take turns as the leader.
OneOfTwo == CHOOSE n \in Node : TRUE
OtherOfTwo == CHOOSE n \in Node : n # OneOfTwo
InTurns ==
    \A n \in Node : nodes[n].leader = n =>
        n = IF nodes[n].newEpoch % 2 = 1 THEN OneOfTwo ELSE OtherOfTwo

\* The oracle only names a server that leads already, or the server itself.
FollowLeaders == event'.type = "Elect" => event'.leader = event'.node \/ nodes[event'.leader].leader = event'.leader

\* The same for a CONSTRAINT.  In addition, a leader does not give up before its followers do.
LeadersStay ==
    \A n \in Node : nodes[n].leader # None => nodes[nodes[n].leader].leader = nodes[n].leader

\* Connections last until one side closes them.  For a CONSTRAINT.
Connected ==
    \A n \in Node : nodes[n].leader \notin {None, n} =>
        {<<n, nodes[n].leader>>, <<nodes[n].leader, n>>} \cap DOMAIN network # {}

\* No server leads before the previous leader has given up.
OneLeads ==
    event'.type = "Elect" /\ event'.leader = event'.node => \A n \in Node : nodes[n].leader # n

\* Nobody restarts.
NoRestart == event'.type # "Restart"

\* Connections last until one side closes them.
NoDisconnect == event'.type # "Disconnect"

\* All messages arrive before anything else happens.
Calm == event'.type # "Receive" => InFlight(DOMAIN network) = 0

\* The same, but a client may send a command at any time, and a leader may give up.
CalmElections ==
    event'.type \notin {"Receive", "ClientRequest"} /\ InFlight(DOMAIN network) > 0 =>
        event'.type = "Timeout" /\ nodes[event'.node].leader = event'.node

\* All messages arrive before an election, a request or a restart.  But any server may give up earlier.
CalmButForTimeouts ==
    event'.type \notin {"Receive", "Timeout"} => InFlight(DOMAIN network) = 0

\* All messages arrive before anything else happens.  But a leader may give up earlier, and its messages are
\* lost.
CalmFollowers ==
    event'.type # "Receive" /\ InFlight(DOMAIN network) > 0 =>
        event'.type = "Timeout" /\ nodes[event'.node].leader = event'.node
=============================================================================
