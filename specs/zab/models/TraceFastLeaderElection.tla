---------------------- MODULE TraceFastLeaderElection -----------------------
(***************************************************************************)
(* Is a log a behaviour of Fast Leader Election?  Each line of the log     *)
(* must be one step of FastLeaderElection.tla, by the action that the      *)
(* line's event names, and must lead to the state that the line gives.     *)
(* TraceRaft.tla explains the pattern, and why the network only needs the  *)
(* messages that later lines receive.                                      *)
(*                                                                         *)
(* The epoch and the zxid on a server's disk come from the line, because   *)
(* Zab determines them.  The ghosts keep their initial values.  No action  *)
(* depends on them.                                                        *)
(***************************************************************************)
EXTENDS FastLeaderElection, TraceLog

VARIABLES
    line,       \* the number of lines that are explained
    sent        \* the messages that the last line sent

traceVars == <<nodes, network, allVotes, allLeaders, line, sent>>

Event == LogEvent(line + 1)

Is(type) ==
    /\ line < LogLength
    /\ Event.type = type
    /\ line' = line + 1

\* For Step: the end of every action of FastLeaderElection.
TraceStep(n, s, messages) ==
    /\ nodes' = [nodes EXCEPT ![n] = s]
    /\ sent' = messages
    /\ network' = InFlight(line + 1, network, messages)
    /\ UNCHANGED <<allVotes, allLeaders>>

-----------------------------------------------------------------------------
\* One wrapper for each event, with the guards that Next has.

InitLine ==
    /\ Is("Init")
    /\ nodes' = [n \in Node |-> InitialNode]
    /\ network' = {}
    /\ sent' = {}
    /\ UNCHANGED <<allVotes, allLeaders>>

LookForLeaderLine ==
    /\ Is("LookForLeader")
    /\ Event.node \in Node
    /\ Event.epoch \in Nat /\ ZxidOK(Event.zxid)
    /\ LookForLeader(Event.node, Event.epoch, Event.zxid)

SendNotificationLine ==
    /\ Is("SendNotification")
    /\ Event.node \in Node
    /\ SendNotification(Event.node)

DecideLine ==
    /\ Is("Decide")
    /\ Event.node \in Node
    /\ Decide(Event.node)

RestartLine ==
    /\ Is("Restart")
    /\ Event.node \in Node
    /\ Restart(Event.node)

ReceiveLine ==
    /\ Is("Receive")
    /\ Event.message \in network
    /\ Event.node \in Event.message.to
    /\ Receive(Event.node, Event.message)

TraceInit ==
    /\ Init
    /\ line = 0
    /\ sent = {}

TraceNext ==
    \/ InitLine
    \/ LookForLeaderLine
    \/ SendNotificationLine
    \/ DecideLine
    \/ RestartLine
    \/ ReceiveLine

-----------------------------------------------------------------------------
\* A step leads to the states of all nodes in its line, and sends the messages in its line.  An Init
\* line may leave out initial values.
Logged ==
    /\ Same(nodes', LogNodes(line', IF Event.type = "Init" THEN nodes' ELSE nodes))
    /\ Same(sent', LogSent(line'))

\* For plain TLC, which reports a deadlock when no behaviour explains a line.
PlainNext ==
    \/ TraceNext /\ Logged
    \/ line = LogLength /\ UNCHANGED traceVars

\* The cursor alone identifies a state, since lines determine states.
Cursor == line
=============================================================================
