----------------------------- MODULE TraceRaft -----------------------------
(***************************************************************************)
(* Is a log a behaviour of Raft?  Each line of the log must be one step of *)
(* Raft.tla, by the action that the line's event names, and must lead to   *)
(* the state that the line gives.                                          *)
(*                                                                         *)
(* The pattern is that of Traceetcdraft.tla (etcd-io/raft) and of the      *)
(* trace specs of microsoft/CCF; H. Howard, M. Kuppe, E. Ashton, A.        *)
(* Chamayou, N. Crooks, "Smart Casual Verification of the Confidential     *)
(* Consortium Framework" (NSDI 2025).                                      *)
(*                                                                         *)
(* `./quorate conform raft LOG` computes the possible successors           *)
(* (TraceNext), and then checks which of them fit the line (Logged).  If   *)
(* none fits, it shows them as the states that the spec allows.  Plain TLC *)
(* does the same for a short log, with TraceRaftPlain.cfg.                 *)
(*                                                                         *)
(* Each line takes the same time, whatever the length of the log:          *)
(*  - The network only has the messages that a later line receives.  All   *)
(*    others may as well have been lost (Lose), and no action of Raft      *)
(*    depends on a message that is not received.  So this does not change  *)
(*    which logs are behaviours.                                           *)
(*  - The ghost `committed` stays empty.  No action depends on it.  The    *)
(*    models check the properties that need it.                            *)
(***************************************************************************)
EXTENDS Raft, TraceLog

VARIABLES
    line,       \* the number of lines that are explained
    sent        \* the messages that the last line sent

traceVars == <<nodes, network, committed, line, sent>>

\* For Node and Command: the nodes are in the header, and a command may be any text.
AnyText == STRING

Event == LogEvent(line + 1)

Is(type) ==
    /\ line < LogLength
    /\ Event.type = type
    /\ line' = line + 1

\* For Step: the end of every action of Raft.
TraceStep(n, s, messages) ==
    /\ nodes' = [nodes EXCEPT ![n] = s]
    /\ sent' = messages
    /\ network' = InFlight(line + 1, network, messages)
    /\ UNCHANGED committed

-----------------------------------------------------------------------------
\* One wrapper for each event, with the guards that Raft's Next has.

\* A cluster starts.  A log may have several runs.
InitLine ==
    /\ Is("Init")
    /\ nodes' = [n \in Node |-> InitialNode]
    /\ network' = {}
    /\ sent' = {}
    /\ UNCHANGED committed

TimeoutLine ==
    /\ Is("Timeout")
    /\ Event.node \in Node
    /\ Timeout(Event.node)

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
    \/ ClientRequestLine
    \/ SendAppendEntriesLine
    \/ RestartLine
    \/ ReceiveLine

-----------------------------------------------------------------------------
\* A step leads to the states of all nodes in its line, and sends the messages in its
\* line.  An Init line may leave out initial values.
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
