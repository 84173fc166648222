-------------------------- MODULE TraceZabComplete --------------------------
(***************************************************************************)
(* Is a log a behaviour of Zab?  Each line of the log must be one step of  *)
(* ZabComplete.tla, by the action that the line's event names, and must    *)
(* lead to the state that the line gives.  TraceRaft.tla explains the      *)
(* pattern, and TraceLog.tla why broken connections need no line.  The log *)
(* has the decisions of the election's oracle.                             *)
(*                                                                         *)
(* The ghosts keep their initial values.  No action depends on them.  The  *)
(* models check the properties that need them.                             *)
(***************************************************************************)
EXTENDS ZabComplete, TraceLog

\* For MaxBatch: the value in the log's header, or else that of the Java code.
LogMaxBatch == LogConstant("MaxBatch", 10)

\* For IsLarge: the limit of the Java code.  In a log, a command is a string.
IsLong(command) == Len(command) >= 65536

VARIABLES
    line,       \* the number of lines that are explained
    sent        \* the messages that the last line sent

traceVars == <<nodes, network, committed, primaries, reads, line, sent>>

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
    /\ UNCHANGED <<committed, primaries, reads>>

-----------------------------------------------------------------------------
\* One wrapper for each event, with the guards that Next has.  A received message is the first of
\* its channel.

\* A cluster starts.  A log may have several runs.
InitLine ==
    /\ Is("Init")
    /\ nodes' = [n \in Node |-> InitialNode]
    /\ network' = <<>>
    /\ sent' = {}
    /\ UNCHANGED <<committed, primaries, reads>>

ElectLine ==
    /\ Is("Elect")
    /\ Event.node \in Node
    /\ Event.leader \in Node
    /\ Elect(Event.node, Event.leader)

TimeoutLine ==
    /\ Is("Timeout")
    /\ Event.node \in Node
    /\ Timeout(Event.node)

ClientRequestLine ==
    /\ Is("ClientRequest")
    /\ Event.node \in Node
    /\ Event.command \in Command
    /\ ClientRequest(Event.node, Event.command)

ReadIndexLine ==
    /\ Is("ReadIndex")
    /\ Event.node \in Node
    /\ ReadIndex(Event.node)

CompactLine ==
    /\ Is("Compact")
    /\ Event.node \in Node
    /\ Compact(Event.node, Event.index)

RestartLine ==
    /\ Is("Restart")
    /\ Event.node \in Node
    /\ Restart(Event.node)

ReplaceLine ==
    /\ Is("Replace")
    /\ Event.node \in Node
    /\ nodes[Event.node].currentEpoch <= Event.epoch
    /\ Replace(Event.node, Event.epoch)

ReceiveLine ==
    /\ Is("Receive")
    /\ LET m == Event.message
           way == <<m.from, m.to>>
       IN  /\ Event.node = m.to
           /\ way \in DOMAIN network
           /\ network[way] # <<>>
           /\ Head(network[way]) = m
           /\ Receive(m)

TraceInit ==
    /\ Init
    /\ line = 0
    /\ sent = {}

TraceNext ==
    \/ InitLine
    \/ ElectLine
    \/ TimeoutLine
    \/ ClientRequestLine
    \/ ReadIndexLine
    \/ CompactLine
    \/ RestartLine
    \/ ReplaceLine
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
