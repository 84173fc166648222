---------------------- MODULE TraceMultiPaxosComplete ----------------------
(***************************************************************************)
(* Is a log a behaviour of Multi-Paxos?  Each line of the log must be one  *)
(* step of MultiPaxosComplete.tla, by the action that the line's event     *)
(* names, and must lead to the state that the line gives.  TraceRaft.tla   *)
(* explains the pattern, and why the network only needs the messages that  *)
(* later lines receive.                                                    *)
(*                                                                         *)
(* The ghosts stay empty.  No action depends on them.  The models check    *)
(* the properties that need them.  Plain TLC can check a short log with    *)
(* TraceMultiPaxosCompletePlain.cfg.                                       *)
(***************************************************************************)
EXTENDS MultiPaxosComplete, TraceLog

VARIABLES
    line,       \* the number of lines that are explained
    sent        \* the messages that the last line sent

traceVars == <<nodes, network, committed, reads, line, sent>>

\* For Window: the value in the log's header, or else that of the Java code.
LogWindow == LogConstant("Window", 1024)

\* For Command: any text but the no-op's.
ClientText == STRING \ {"NoOp"}

Event == LogEvent(line + 1)

Is(type) ==
    /\ line < LogLength
    /\ Event.type = type
    /\ line' = line + 1

\* For Step: what every action of Multi-Paxos does in the end.
TraceStep(n, s, messages) ==
    /\ nodes' = [nodes EXCEPT ![n] = s]
    /\ sent' = messages
    /\ network' = InFlight(line + 1, network, messages)
    /\ UNCHANGED <<committed, reads>>

-----------------------------------------------------------------------------
\* One wrapper for each event, with the guards that Next has.

\* A cluster starts.  A log may have several runs.
InitLine ==
    /\ Is("Init")
    /\ nodes' = [n \in Node |-> InitialNode]
    /\ network' = {}
    /\ sent' = {}
    /\ UNCHANGED <<committed, reads>>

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

SendAcceptLine ==
    /\ Is("SendAccept")
    /\ Event.node \in Node
    /\ Event.peer \in Node
    /\ Event.slot \in 1..LastSlot(nodes[Event.node])
    /\ SendAccept(Event.node, Event.peer, Event.slot)

SendCommitLine ==
    /\ Is("SendCommit")
    /\ Event.node \in Node
    /\ Event.peer \in Node
    /\ SendCommit(Event.node, Event.peer)

CompactLine ==
    /\ Is("Compact")
    /\ Event.node \in Node
    /\ Event.index \in Nat
    /\ Compact(Event.node, Event.index)

RestartLine ==
    /\ Is("Restart")
    /\ Event.node \in Node
    /\ Restart(Event.node)

\* The ballots that the other nodes have seen are not checked here, because a log may have their
\* lines in another order.
ReplaceLine ==
    /\ Is("Replace")
    /\ Event.node \in Node
    /\ Event.ballot \in Ballot
    /\ Replace(Event.node, Event.ballot)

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
    \/ ClientRequestLine
    \/ ReadIndexLine
    \/ SendAcceptLine
    \/ SendCommitLine
    \/ CompactLine
    \/ RestartLine
    \/ ReplaceLine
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
