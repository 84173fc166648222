---------------------- MODULE MCPrimaryBackupLiveness -----------------------
(***************************************************************************)
(* Progress of primary-backup replication.  No message is lost, and no     *)
(* node restarts.                                                          *)
(*                                                                         *)
(*  - AllUpSpec: no node stops.  Then every command is acknowledged.       *)
(*  - NoDetectorSpec: one node may stop, and the others never learn of it. *)
(*    If it is a backup, the primary waits forever.  If it is the primary, *)
(*    no other node takes over.                                            *)
(*  - DetectorSpec: all nodes but one may stop.  The failure detector      *)
(*    eventually reports every stopped node, and never a running one.      *)
(*    Then every command is acknowledged, or its primary has stopped, and  *)
(*    some node is the primary.                                            *)
(*                                                                         *)
(* There is no symmetry and no CONSTRAINT, because TLC's liveness checking *)
(* is unsound with either.  The actions have bounds instead.               *)
(***************************************************************************)
EXTENDS MCPrimaryBackup

Request(n) ==
    /\ Len(nodes[n].log) < MaxLog
    /\ \E c \in Command : ClientRequest(n, c) /\ event' = [type |-> "ClientRequest", node |-> n, command |-> c]

Send(n) == SendCopy(n) /\ event' = [type |-> "SendCopy", node |-> n]

\* Is m about the last command of the primary?
IsCurrent(m) ==
    LET n == IF m.type = "Copy" THEN m.from ELSE CHOOSE p \in m.to : TRUE
    IN  Leads(n) /\ m.index = Len(nodes[n].log)

ReceiveFrom(p, n) ==
    \E m \in network :
        /\ m.from = p /\ n \in m.to /\ IsCurrent(m)
        /\ Receive(n, m) /\ event' = [type |-> "Receive", node |-> n, message |-> m]

\* At least this many nodes stay up.
StopAny(stay) ==
    /\ Cardinality(down) < Cardinality(Node) - stay
    /\ \E n \in Node : Stop(n) /\ event' = [type |-> "Stop", node |-> n]

RightTakeOver(n) ==
    /\ Before[n] \subseteq down
    /\ TakeOver(n) /\ event' = [type |-> "TakeOver", node |-> n]

RightExclude(n, p) ==
    /\ p \in down
    /\ Exclude(n, p) /\ event' = [type |-> "Exclude", node |-> n, backup |-> p]

Work == \E n \in Node : Send(n) \/ \E p \in Node : ReceiveFrom(p, n)
Detect == \E n \in Node : RightTakeOver(n) \/ \E p \in Node : RightExclude(n, p)

AllUp == Work \/ \E n \in Node : Request(n)
NoDetector == AllUp \/ StopAny(Cardinality(Node) - 1)
Detector == AllUp \/ Detect \/ StopAny(1)

\* Fairness: a step that can still change something happens eventually, such as the arrival of
\* a message or a report of the detector.  But nodes need not stop, and clients need not send
\* commands.  One condition is enough, because a command takes finitely many steps.
AllUpSpec == MCInit /\ [][AllUp]_mcVars /\ WF_View(Work)
NoDetectorSpec == MCInit /\ [][NoDetector]_mcVars /\ WF_View(Work)
DetectorSpec == MCInit /\ [][Detector]_mcVars /\ WF_View(Work \/ Detect)

\* A command is eventually acknowledged, if its primary does not stop.
Acknowledged == \A n \in Node : nodes[n].awaited # {} ~> nodes[n].awaited = {}

\* There is always a primary again.
SomebodyLeads == []<>(\E n \in Node : Leads(n))
=============================================================================
