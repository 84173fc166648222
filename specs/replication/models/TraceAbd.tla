------------------------------ MODULE TraceAbd ------------------------------
(***************************************************************************)
(* Is a log a behaviour of ABD? Each line of the log must be one step of   *)
(* Abd.tla, by the action that the line's event names, and must lead to    *)
(* the state that the line gives. TraceRaft.tla explains the pattern, and  *)
(* why the network only needs the messages that later lines receive.       *)
(*                                                                         *)
(* The ghosts keep their initial values. No action depends on them.        *)
(***************************************************************************)
EXTENDS Abd, TraceLog

VARIABLES
    line,       \* the number of lines that are explained
    sent        \* the messages that the last line sent

traceVars == <<nodes, network, ended, began, line, sent>>

\* For Command: a value is any text.
AnyText == STRING

Event == LogEvent(line + 1)

Is(type) ==
    /\ line < LogLength
    /\ Event.type = type
    /\ line' = line + 1

\* For Step: the end of every action of Abd.
TraceStep(n, s, messages) ==
    /\ nodes' = [nodes EXCEPT ![n] = s]
    /\ sent' = messages
    /\ network' = InFlight(line + 1, network, messages)
    /\ UNCHANGED <<ended, began>>

-----------------------------------------------------------------------------
\* One wrapper for each event, with the guards that Next has.

InitLine ==
    /\ Is("Init")
    /\ nodes' = [n \in Node |-> InitialNode]
    /\ network' = {}
    /\ sent' = {}
    /\ UNCHANGED <<ended, began>>

ClientWriteLine ==
    /\ Is("ClientWrite")
    /\ Event.node \in Node
    /\ Event.value \in Command
    /\ ClientWrite(Event.node, Event.value)

ClientReadLine ==
    /\ Is("ClientRead")
    /\ Event.node \in Node
    /\ ClientRead(Event.node)

RetryLine ==
    /\ Is("Retry")
    /\ Event.node \in Node
    /\ Retry(Event.node)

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
    \/ ClientWriteLine
    \/ ClientReadLine
    \/ RetryLine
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
