-------------------------- MODULE MCPrimaryBackup ---------------------------
(***************************************************************************)
(* Primary-backup as a bounded model: bounds, the name of each step; the   *)
(* faults that some models plant, and the situations that some must reach. *)
(* The bounds and the expected result of each model are in                 *)
(* this folder.                                                            *)
(***************************************************************************)
EXTENDS PrimaryBackup, Ranking, TLC

CONSTANTS
    NodeSet,        \* the set of nodes
    MaxLog,         \* a log has at most this many commands
    MaxInFlight     \* at most this many messages are in the network at once

VARIABLE event      \* the last step; View hides it from the fingerprint, so it costs no states

mcVars == <<nodes, network, acknowledged, down, mistaken, event>>

View == <<nodes, network, acknowledged, down, mistaken>>

\* For Line: the order in which the cfg file names them. It must be the order of their names, as in
\* the Java code.
MCLine == Ranked(NodeSet)

\* TLC generates states beyond the bounds, but does not continue from them.
Bounds ==
    /\ \A n \in Node : Len(nodes[n].log) <= MaxLog
    /\ Cardinality(network) <= MaxInFlight

\* The failure detector is never wrong: every node that a primary believes to be down is down.
PerfectDetector ==
    \A n \in Node : Leads(n) => \A p \in Before[n] \cup nodes[n].excluded : ~nodes[p].up

MCInit ==
    /\ Init
    /\ event = [type |-> "Init"]

\* Next, each step with its name.  Events of the network alone have no `node`.
MCNext ==
    \/ \E n \in Node, c \in Command :
          ClientRequest(n, c) /\ event' = [type |-> "ClientRequest", node |-> n, command |-> c]
    \/ \E n \in Node :
          \/ SendCopy(n) /\ event' = [type |-> "SendCopy", node |-> n]
          \/ TakeOver(n) /\ event' = [type |-> "TakeOver", node |-> n]
          \/ Stop(n) /\ event' = [type |-> "Stop", node |-> n]
          \/ Restart(n) /\ event' = [type |-> "Restart", node |-> n]
    \/ \E n, p \in Node :
          Exclude(n, p) /\ event' = [type |-> "Exclude", node |-> n, backup |-> p]
    \/ \E m \in network :
          \/ \E n \in m.to : Receive(n, m) /\ event' = [type |-> "Receive", node |-> n, message |-> m]
          \/ Lose(m) /\ event' = [type |-> "Lose", message |-> m]

MCSpec == MCInit /\ [][MCNext]_mcVars

-----------------------------------------------------------------------------
\* Planted faults: each replaces an operator of PrimaryBackup in a model that must then
\* violate a property.  A property that no fault can break says nothing.

\* For Settle: the primary answers the client before the backups have the command.
AcknowledgeFirst(s) == [s EXCEPT !.acked = Len(s.log)]

\* For Settle: one backup is enough.
OneIsEnough(s) == IF Cardinality(s.awaited) <= 1 THEN [s EXCEPT !.awaited = {}, !.acked = Len(s.log)] ELSE s

\* For IsEarlier: a node accepts copies from any node.
NobodyIsEarlier(p, q) == FALSE

\* For Durable: the log is not written to disk.
ForgetLog(s) == [s EXCEPT !.log = <<>>, !.awaited = {}, !.acked = 0]

\* For Durable: the name of the primary is not written to disk.
ForgetPrimary(s) == [s EXCEPT !.primary = Line[1], !.excluded = {}, !.awaited = {}, !.acked = 0]

\* For Merge: a backup removes everything after the copied command, even if the message is old.
TruncateAlways(log, index, command) == Append(SubSeq(log, 1, index - 1), command)

\* For Merge: a backup never replaces a command.
NeverTruncate(log, index, command) == IF index <= Len(log) THEN log ELSE Append(log, command)

\* For Merge: the result is not a log.
Mislay(log, index, command) == <<log, command>>

-----------------------------------------------------------------------------
\* Witnesses: each denies a situation that must be reachable.  A model that checks one must
\* violate it.

\* Two nodes take over, one after the other. The first of them has copied a command that was
\* acknowledged.
NeverTakenOver ==
    [][~ /\ event'.type = "TakeOver"
         /\ After[event'.node] = {}
         /\ ~mistaken'
         /\ acknowledged # <<>>
         /\ \E m \in network : m.type = "Copy" /\ m.from # Line[1]]_mcVars

\* A command is overwritten that was never acknowledged: its primary is down, and the next primary
\* does not have it.
NeverOverwritten ==
    [][\A n \in Node :
          \A i \in DOMAIN nodes[n].log : nodes'[n].up => i <= Len(nodes'[n].log) /\ nodes'[n].log[i] = nodes[n].log[i]]_mcVars

-----------------------------------------------------------------------------
\* The primary waits for all backups, whatever the detector reports.
NoExclusionSpec == MCInit /\ [][MCNext /\ event'.type # "Exclude"]_mcVars

\* For a model that would otherwise be too large: no node is down, so the detector is always wrong.
\* The last node in the line takes no part. For a CONSTRAINT.
LastIsLeftOut ==
    LET last == Line[Len(Line)]
    IN  /\ \A n \in Node : nodes[n].up /\ nodes[n].excluded \subseteq {last}
        /\ ~Leads(last)
=============================================================================
