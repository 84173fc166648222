---------------------------- MODULE TraceGossip -----------------------------
(***************************************************************************)
(* Is a log a behaviour of Gossip? Each line of the log must be one step   *)
(* of Gossip.tla, by the action that the line's event names, and must lead *)
(* to the state that the line gives. TraceRaft.tla explains the pattern,   *)
(* and why the network only needs the messages that later lines receive.   *)
(*                                                                         *)
(* The ghost stays empty. No action depends on it. TraceGossipVector does  *)
(* the same with version vectors.                                          *)
(***************************************************************************)
EXTENDS Gossip, TraceLog

VARIABLES
    line,       \* the number of lines that are explained
    sent        \* the messages that the last line sent

traceVars == <<nodes, network, replaced, line, sent>>

\* For Value: a value is any text.
AnyText == STRING

Event == LogEvent(line + 1)

Is(type) ==
    /\ line < LogLength
    /\ Event.type = type
    /\ line' = line + 1

\* For Step: the end of every action of Gossip.
TraceStep(n, s, messages) ==
    /\ nodes' = [nodes EXCEPT ![n] = s]
    /\ sent' = messages
    /\ network' = InFlight(line + 1, network, messages)
    /\ UNCHANGED replaced

-----------------------------------------------------------------------------
\* One wrapper for each event, with the guards that Next has.

InitLine ==
    /\ Is("Init")
    /\ nodes' = [n \in Node |-> InitialNode]
    /\ network' = {}
    /\ sent' = {}
    /\ UNCHANGED replaced

WriteLine ==
    /\ Is("Write")
    /\ Event.node \in Node
    /\ Event.value \in Value
    /\ Write(Event.node, Event.value)

ReadLine ==
    /\ Is("Read")
    /\ Event.node \in Node
    /\ Read(Event.node)

PushLine ==
    /\ Is("Push")
    /\ Event.node \in Node
    /\ Event.peer \in Node
    /\ Push(Event.node, Event.peer)

PullLine ==
    /\ Is("Pull")
    /\ Event.node \in Node
    /\ Event.peer \in Node
    /\ Pull(Event.node, Event.peer)

PushPullLine ==
    /\ Is("PushPull")
    /\ Event.node \in Node
    /\ Event.peer \in Node
    /\ PushPull(Event.node, Event.peer)

RestartLine ==
    /\ Is("Restart")
    /\ Event.node \in Node
    /\ Restart(Event.node)

ReceiveLine ==
    /\ Is("Receive")
    /\ Event.message \in network
    /\ Event.node = Event.message.to
    /\ Receive(Event.message)

TraceInit ==
    /\ Init
    /\ line = 0
    /\ sent = {}

TraceNext ==
    \/ InitLine
    \/ WriteLine
    \/ ReadLine
    \/ PushLine
    \/ PullLine
    \/ PushPullLine
    \/ RestartLine
    \/ ReceiveLine

-----------------------------------------------------------------------------
\* A step leads to the states of all nodes in its line, and sends the messages in its line.  An
\* Init line may leave out initial values.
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
