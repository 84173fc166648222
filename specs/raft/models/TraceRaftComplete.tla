------------------------- MODULE TraceRaftComplete --------------------------
(***************************************************************************)
(* Is a log a behaviour of RaftComplete?  Each line of the log must be one *)
(* step of RaftComplete.tla, by the action that the line's event names,    *)
(* and must lead to the state that the line gives.  TraceRaft.tla explains *)
(* the pattern, and why the network only needs the messages that later     *)
(* lines receive.                                                          *)
(*                                                                         *)
(* The ghosts keep their initial values.  No action depends on them.       *)
(***************************************************************************)
EXTENDS RaftComplete, TraceLog

VARIABLES
    line,       \* the number of lines that are explained
    sent        \* the messages that the last line sent

traceVars == <<nodes, network, committed, reading, line, sent>>

\* For MaxBatch and Window: the value in the log's header, or else that of the Java code.
LogMaxBatch == LogConstant("MaxBatch", 8)
LogWindow == LogConstant("Window", 32)

\* For Command: a command is any text.
AnyText == STRING

Event == LogEvent(line + 1)

Is(type) ==
    /\ line < LogLength
    /\ Event.type = type
    /\ line' = line + 1

\* For Step: the end of every action of RaftComplete.
TraceStep(n, s, messages) ==
    /\ nodes' = [nodes EXCEPT ![n] = s]
    /\ sent' = messages
    /\ network' = InFlight(line + 1, network, messages)
    /\ UNCHANGED <<committed, reading>>

-----------------------------------------------------------------------------
\* One wrapper for each event, with the guards that Next has.

\* A cluster starts.  A log may have several runs.
InitLine ==
    /\ Is("Init")
    /\ nodes' = [n \in Node |-> InitialNode]
    /\ network' = {}
    /\ sent' = {}
    /\ UNCHANGED <<committed, reading>>

TimeoutLine ==
    /\ Is("Timeout")
    /\ Event.node \in Node
    /\ Timeout(Event.node)

CheckQuorumLine ==
    /\ Is("CheckQuorum")
    /\ Event.node \in Node
    /\ CheckQuorum(Event.node)

TransferLeadershipLine ==
    /\ Is("TransferLeadership")
    /\ Event.node \in Node
    /\ Event.peer \in Node
    /\ TransferLeadership(Event.node, Event.peer)

AbortTransferLine ==
    /\ Is("AbortTransfer")
    /\ Event.node \in Node
    /\ AbortTransfer(Event.node)

ReadIndexLine ==
    /\ Is("ReadIndex")
    /\ Event.node \in Node
    /\ ReadIndex(Event.node)

LeaseExpiresLine ==
    /\ Is("LeaseExpires")
    /\ Event.node \in Node
    /\ LeaseExpires(Event.node)

ClientRequestLine ==
    /\ Is("ClientRequest")
    /\ Event.node \in Node
    /\ Event.command \in Command
    /\ ClientRequest(Event.node, Event.command)

SendAppendEntriesLine ==
    /\ Is("SendAppendEntries")
    /\ Event.node \in Node
    /\ Event.peer \in Node
    /\ SendAppendEntries(Event.node, Event.peer)

CompactLine ==
    /\ Is("Compact")
    /\ Event.node \in Node
    /\ Event.index \in Nat
    /\ Compact(Event.node, Event.index)

ChangeMembershipLine ==
    /\ Is("ChangeMembership")
    /\ Event.node \in Node
    /\ Event.member \in Node
    /\ Event.as \in {"Voter", "Learner", "Removed"}
    /\ ChangeMembership(Event.node, Event.member, Event.as)

\* The other servers decide whether a node may be replaced, not the node itself.
ReplaceLine ==
    /\ Is("Replace")
    /\ Event.node \in Node
    /\ Event.term \in Nat
    /\ Replace(Event.node, Event.term)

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
    \/ TimeoutLine
    \/ CheckQuorumLine
    \/ TransferLeadershipLine
    \/ AbortTransferLine
    \/ ReadIndexLine
    \/ LeaseExpiresLine
    \/ ClientRequestLine
    \/ SendAppendEntriesLine
    \/ CompactLine
    \/ ChangeMembershipLine
    \/ ReplaceLine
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
