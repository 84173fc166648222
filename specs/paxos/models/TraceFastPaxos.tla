--------------------------- MODULE TraceFastPaxos ---------------------------
(***************************************************************************)
(* Is a log a behaviour of Fast Paxos?  As in TraceRaft, which says how a  *)
(* trace spec works and why it may keep no more of the network than later  *)
(* lines receive: each line of the log must be one step of FastPaxos.tla,  *)
(* by the action that the line's event names, with the arguments that it   *)
(* gives; and must lead where the line says.                               *)
(*                                                                         *)
(* Every node of a logged cluster plays every role, and quorums are of the *)
(* usual sizes.  The ghosts stay empty: they enable no action and          *)
(* determine no other variable.                                            *)
(***************************************************************************)
EXTENDS FastPaxos, TraceLog

VARIABLES
    line,       \* the number of lines that are explained
    sent        \* the messages that the last line sent

traceVars == <<nodes, network, asked, allVotes, line, sent>>

\* For Value: a value is any text.
AnyText == STRING

\* For the sizes of quorums: a majority, and what must then be a fast one (section 3.4.1).
Majority == Cardinality(LogCluster) \div 2 + 1
ThreeQuarters == Cardinality(LogCluster) - Cardinality(LogCluster) \div 4

Event == LogEvent(line + 1)

Is(type) ==
    /\ line < LogLength
    /\ Event.type = type
    /\ line' = line + 1

\* For Step: the end of every action of FastPaxos.
TraceStep(n, s, messages) ==
    /\ nodes' = [nodes EXCEPT ![n] = s]
    /\ sent' = messages
    /\ network' = InFlight(line + 1, network, messages)
    /\ UNCHANGED <<asked, allVotes>>

-----------------------------------------------------------------------------
\* One wrapper for each event, with the guards that Next has.

InitLine ==
    /\ Is("Init")
    /\ nodes' = [n \in Node |-> InitialNode]
    /\ network' = {}
    /\ sent' = {}
    /\ UNCHANGED <<asked, allVotes>>

ClientRequestLine ==
    /\ Is("ClientRequest")
    /\ Event.node \in Node
    /\ Event.value \in Value
    /\ ClientRequest(Event.node, Event.value)

StartFastLine ==
    /\ Is("StartFast")
    /\ Event.node \in Node
    /\ StartFast(Event.node)

StartClassicLine ==
    /\ Is("StartClassic")
    /\ Event.node \in Node
    /\ StartClassic(Event.node)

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
    \/ ClientRequestLine
    \/ StartFastLine
    \/ StartClassicLine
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
