----------------------------- MODULE TraceRelay -----------------------------
(***************************************************************************)
(* Checks whether a log is a behaviour of Relay.  Copy this module for     *)
(* your own protocol with channels.  A log has no lines for broken         *)
(* connections; TraceLog explains why it needs none.                       *)
(***************************************************************************)
EXTENDS Relay, TraceLog

VARIABLES line, sent

traceVars == <<nodes, network, line, sent>>

Event == LogEvent(line + 1)

Is(type) ==
    /\ line < LogLength
    /\ Event.type = type
    /\ line' = line + 1

\* Replaces Step, with which every action of Relay ends.
TraceStep(n, s, messages, channels) ==
    /\ nodes' = [nodes EXCEPT ![n] = s]
    /\ sent' = {messages[i] : i \in 1..Len(messages)}
    /\ network' = InFlightInOrder(line + 1, SendAll(channels, messages))

InitLine ==
    /\ Is("Init")
    /\ nodes' = [n \in Node |-> InitialNode]
    /\ network' = <<>>
    /\ sent' = {}

ConnectLine == Is("Connect") /\ Event.node \in Node /\ Event.peer \in Node /\ Connect(Event.node, Event.peer)

CountLine == Is("Count") /\ Event.node \in Node /\ Count(Event.node)

RestartLine == Is("Restart") /\ Event.node \in Node /\ Restart(Event.node)

ReceiveLine ==
    /\ Is("Receive")
    /\ LET m == Event.message
           way == <<m.from, m.to>>
       IN  /\ Event.node = m.to
           /\ way \in DOMAIN network
           /\ network[way] # <<>>
           /\ Head(network[way]) = m
           /\ Receive(m)

TraceInit == Init /\ line = 0 /\ sent = {}

TraceNext == InitLine \/ ConnectLine \/ CountLine \/ RestartLine \/ ReceiveLine

Logged ==
    /\ Same(nodes', LogNodes(line', IF Event.type = "Init" THEN nodes' ELSE nodes))
    /\ Same(sent', LogSent(line'))

PlainNext ==
    \/ TraceNext /\ Logged
    \/ line = LogLength /\ UNCHANGED traceVars

Cursor == line
=============================================================================
