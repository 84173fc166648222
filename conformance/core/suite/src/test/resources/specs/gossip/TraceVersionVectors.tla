------------------------ MODULE TraceVersionVectors -------------------------
(***************************************************************************)
(* A trace spec of Gossip for plain TLC.  Its messages contain filtered    *)
(* sets, which TLC evaluates lazily.                                       *)
(***************************************************************************)
EXTENDS Gossip, TraceLog

VARIABLES line, sent

Event == LogEvent(line + 1)

TraceStep(n, s, messages) ==
    /\ nodes' = [nodes EXCEPT ![n] = s]
    /\ sent' = messages
    /\ network' = InFlight(line + 1, network, messages)

TraceInit == Init /\ line = 0 /\ sent = {}

Action ==
    CASE Event.type = "Init"     -> UNCHANGED <<nodes, network, sent>>
      [] Event.type = "Write"    -> Write(Event.node, Event.value)
      [] Event.type = "Read"     -> Read(Event.node)
      [] Event.type = "Push"     -> Push(Event.node, Event.peer)
      [] Event.type = "Pull"     -> Pull(Event.node, Event.peer)
      [] Event.type = "PushPull" -> PushPull(Event.node, Event.peer)
      [] Event.type = "Restart"  -> Restart(Event.node)
      [] Event.type = "Receive"  -> Event.message \in network /\ Receive(Event.message)

PlainNext ==
    \/ /\ line < LogLength
       /\ line' = line + 1
       /\ UNCHANGED replaced
       /\ Action
       /\ Same(nodes', LogNodes(line', nodes))
       /\ Same(sent', LogSent(line'))
    \/ line = LogLength /\ UNCHANGED <<nodes, network, replaced, line, sent>>

Cursor == line
=============================================================================
