----------------------------- MODULE TraceZab ------------------------------
(***************************************************************************)
(* Is a log a behaviour of Zab?  Each line of the log must be one          *)
(* step, by the action that the line's event names, and must lead to the   *)
(* state that the line gives.  TraceRaft.tla explains the pattern, and     *)
(* TraceLog.tla why broken connections need no line.                       *)
(*                                                                         *)
(* The ghosts keep their initial values.  No action depends on them.       *)
(***************************************************************************)
EXTENDS Zab, TraceLog

VARIABLES
    line,       \* the number of lines that are explained
    sent        \* the messages that the last line sent

traceVars == <<nodes, network, committed, broadcast, line, sent>>

Event == LogEvent(line + 1)

Is(type) ==
    /\ line < LogLength
    /\ Event.type = type
    /\ line' = line + 1

\* For Step: the end of every action of Zab.
TraceStep(n, s, channels, messages) ==
    /\ nodes' = [nodes EXCEPT ![n] = s]
    /\ sent' = {messages[i] : i \in 1..Len(messages)}
    /\ network' = InFlightInOrder(line + 1, SendAll(channels, messages))
    /\ UNCHANGED <<committed, broadcast>>

-----------------------------------------------------------------------------
\* One wrapper for each event, with the guards that Next has.

\* The cluster starts, or another one: a log may hold several runs.
InitLine ==
    /\ Is("Init")
    /\ nodes' = [n \in Node |-> InitialNode]
    /\ network' = <<>>
    /\ sent' = {}
    /\ UNCHANGED <<committed, broadcast>>

ElectLine ==
    /\ Is("Elect")
    /\ Event.node \in Node
    /\ Event.leader \in Node
    /\ Elect(Event.node, Event.leader)

TimeoutLine ==
    /\ Is("Timeout")
    /\ Event.node \in Node
    /\ Timeout(Event.node)

RestartLine ==
    /\ Is("Restart")
    /\ Event.node \in Node
    /\ Restart(Event.node)

ClientRequestLine ==
    /\ Is("ClientRequest")
    /\ Event.node \in Node
    /\ Event.command \in Command
    /\ ClientRequest(Event.node, Event.command)

ReceiveLine ==
    /\ Is("Receive")
    /\ Event.node = Event.message.to
    /\ Event.message \in Heads(network)
    /\ Receive(Event.message)

TraceInit ==
    /\ Init
    /\ line = 0
    /\ sent = {}

TraceNext ==
    \/ InitLine
    \/ ElectLine
    \/ TimeoutLine
    \/ RestartLine
    \/ ClientRequestLine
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
