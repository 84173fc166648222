--------------------------- MODULE TraceDnsCache ----------------------------
(***************************************************************************)
(* Is a log a behaviour of caches with a time to live? Each line of the    *)
(* log must be one step of DnsCache.tla, by the action that the line's     *)
(* event names, and must lead to the state that the line gives.            *)
(* TraceRaft.tla explains the pattern, and why the network only needs the  *)
(* messages that later lines receive.                                      *)
(*                                                                         *)
(* The first node, in the order of the names, is the authority. The ghost  *)
(* keeps its initial value. No action depends on it.                       *)
(***************************************************************************)
EXTENDS DnsCache, TraceLog

VARIABLES
    line,       \* the number of lines that are explained
    sent        \* the messages that the last line sent

traceVars == <<nodes, network, held, line, sent>>

\* For Value: a value is any text.
AnyText == STRING

\* For Authority and Resolver.
First == LogOrder[1]
Others == LogCluster \ {First}

Event == LogEvent(line + 1)

Is(type) ==
    /\ line < LogLength
    /\ Event.type = type
    /\ line' = line + 1

\* For Step: the end of every action of DnsCache.
TraceStep(n, s, messages) ==
    /\ nodes' = [nodes EXCEPT ![n] = s]
    /\ sent' = messages
    /\ network' = InFlight(line + 1, network, messages)
    /\ UNCHANGED held

-----------------------------------------------------------------------------
\* One wrapper for each event, with the guards that Next has.

InitLine ==
    /\ Is("Init")
    /\ nodes' = [n \in Node |-> InitialNode]
    /\ network' = {}
    /\ sent' = {}
    /\ UNCHANGED held

WriteLine ==
    /\ Is("Write")
    /\ Event.node \in Node
    /\ Event.value \in Value
    /\ Write(Event.node, Event.value)

ReadLine ==
    /\ Is("Read")
    /\ Event.node \in Node
    /\ Read(Event.node)

AnswerFromCacheLine ==
    /\ Is("AnswerFromCache")
    /\ Event.node \in Node
    /\ AnswerFromCache(Event.node)

SendQueryLine ==
    /\ Is("SendQuery")
    /\ Event.node \in Node
    /\ SendQuery(Event.node)

TickLine ==
    /\ Is("Tick")
    /\ Event.node \in Node
    /\ Tick(Event.node)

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
    \/ AnswerFromCacheLine
    \/ SendQueryLine
    \/ TickLine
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
