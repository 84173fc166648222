------------------------- MODULE MCZabCompletePairs -------------------------
(***************************************************************************)
(* Zab with one script for each pair of its features; see Scripts.tla.     *)
(***************************************************************************)
EXTENDS MCZabCompleteReplaced

CONSTANTS
    Played,         \* see Scripts
    MaxDetours,     \* see Scripts
    A, B, C,        \* the servers
    a               \* a command

VARIABLE progress   \* see Scripts

-----------------------------------------------------------------------------
\* Cues.  n leads, or tries to, and p follows.

Does(type, n) == <<[type |-> type, node |-> n]>>
Arrives(type, from, to) == <<[type |-> type, from |-> from, to |-> to]>>
Exchange(n, p, question, answer) == Arrives(question, n, p) \o Arrives(answer, p, n)

Elects(p, n) == <<[type |-> "Elect", node |-> p, leader |-> n]>>
Accepted(p, n) == Elects(p, n) \o Arrives("CEpoch", p, n) \o Exchange(n, p, "NewEpoch", "AckEpoch")
Gets(p, n, part) == Exchange(n, p, part, "Continue")
Adopts(p, n) == Exchange(n, p, "NewLeader", "AckLeader") \o Arrives("CommitLeader", n, p)
Joins(p, n) == Accepted(p, n) \o Adopts(p, n)
JoinsBy(p, n, part) == Accepted(p, n) \o Gets(p, n, part) \o Adopts(p, n)
Writes(n, p) == Does("ClientRequest", n) \o Exchange(n, p, "Propose", "Ack") \o Arrives("Commit", n, p)
Reads(n, p) == Does("ReadIndex", n) \o Exchange(n, p, "Ping", "PingReply")
Compacts(n, index) == <<[type |-> "Compact", node |-> n, index |-> index]>>
Replaces(n) == <<[type |-> "Replace", node |-> n, epoch |-> 1]>>
StandsAgain(n) == Does("Timeout", n) \o Elects(n, n)

\* A leads in epoch 1, and delivers a transaction with B.  C hears nothing.
Begins == Elects(A, A) \o Joins(B, A) \o Writes(A, B)

Leads(n, epoch) == nodes[n].leader = n /\ nodes[n].phase = "Broadcast" /\ nodes[n].newEpoch = epoch

-----------------------------------------------------------------------------
\* The scripts.  docs/models.md explains their use.

Script(name) == Begins \o
    CASE name = "reads, snapshots" ->
            Does("ReadIndex", A) \o Compacts(A, 1) \o JoinsBy(C, A, "Snap") \o Reads(A, C)
      [] name = "reads, restarts" ->
            Reads(A, B) \o Does("Restart", B) \o Does("ReadIndex", A) \o Joins(B, A) \o Reads(A, B)
      [] name = "reads, disks" ->
            Reads(A, B) \o Replaces(B) \o Does("ReadIndex", A) \o JoinsBy(B, A, "Diff") \o Reads(A, B)
      [] name = "reads, re-election" ->
            Reads(A, B) \o Does("ReadIndex", A) \o Arrives("Ping", A, B) \o StandsAgain(A) \o JoinsBy(C, A, "Diff")
                \o Reads(A, C)
      [] name = "snapshots, restarts" ->
            Compacts(B, 1) \o Writes(A, B) \o Compacts(B, 2) \o Does("Restart", B) \o Elects(B, B)
                \o JoinsBy(C, B, "Snap")
      [] name = "snapshots, disks" ->
            Compacts(A, 1) \o Writes(A, B) \o Replaces(B) \o Accepted(B, A) \o Gets(B, A, "Snap") \o Compacts(A, 2)
                \o Gets(B, A, "Diff") \o Adopts(B, A)
      [] name = "snapshots, re-election" ->
            Compacts(A, 1) \o Does("ClientRequest", A) \o Does("Timeout", A) \o StandsAgain(B) \o JoinsBy(C, B, "Diff")
                \o StandsAgain(B) \o JoinsBy(A, B, "Trunc")
      [] name = "restarts, disks" ->
            Replaces(B) \o Does("Restart", B) \o Does("Restart", A) \o Elects(A, A) \o Accepted(B, A) \o Accepted(C, A)
                \o Gets(B, A, "Diff") \o Adopts(B, A)
      [] name = "restarts, re-election" ->
            Does("ClientRequest", A) \o Exchange(A, B, "Propose", "Ack") \o Does("Restart", A) \o Elects(A, A)
                \o Does("Timeout", B) \o Joins(B, A)
      [] name = "disks, re-election" ->
            Replaces(A) \o StandsAgain(B) \o JoinsBy(C, B, "Diff") \o JoinsBy(A, B, "Diff") \o StandsAgain(A)
                \o Does("Timeout", C) \o Joins(C, A)
      [] name = "three epochs" ->
            Compacts(A, 1) \o Does("ClientRequest", A) \o Does("Timeout", A) \o StandsAgain(B) \o JoinsBy(C, B, "Diff")
                \o Reads(B, C) \o StandsAgain(B) \o JoinsBy(A, B, "Trunc") \o Writes(B, A) \o Compacts(A, 2)
                \o Reads(B, A)

Cues == [name \in Played |-> Script(name)]

INSTANCE Scripts

\* What each script must end with.
Situation(name) ==
    CASE name = "reads, snapshots"       -> nodes[A].confirmed = 2 /\ nodes[C].history.snapshot.lastIndex = 1
      [] name = "reads, restarts"        -> nodes[A].confirmed = 3
      [] name = "reads, disks"           -> nodes[A].confirmed = 3 /\ ~nodes[B].replaced
      [] name = "reads, re-election"     -> Leads(A, 2) /\ nodes[A].confirmed = 1
      [] name = "snapshots, restarts"    -> Leads(B, 2) /\ nodes[C].history.snapshot.lastIndex = 2
      [] name = "snapshots, disks"       -> nodes[B].history.snapshot.lastIndex = 1 /\ nodes[B].lastCommitted = 2
      [] name = "snapshots, re-election" -> Leads(B, 3) /\ Length(nodes[A].history) = 1
      [] name = "restarts, disks"        -> Leads(A, 2) /\ nodes[B].lastCommitted = 1
      [] name = "restarts, re-election"  -> Leads(A, 2) /\ nodes[B].lastCommitted = 2
      [] name = "disks, re-election"     -> Leads(A, 3) /\ nodes[A].lastCommitted = 1
      [] name = "three epochs"           -> Leads(B, 3) /\ nodes[B].confirmed = 1
                                            /\ nodes[A].history.snapshot.lastIndex = 2

-----------------------------------------------------------------------------
\* The events without a message.
OwnEvents ==
    {e \in [type : {"Timeout", "ReadIndex", "Restart"}, node : Node]
            \cup [type : {"Elect"}, node : Node, leader : Node]
            \cup [type : {"ClientRequest"}, node : Node, command : {a}]
            \cup [type : {"Compact"}, node : Node, index : 1..MaxHistory]
            \cup [type : {"Replace"}, node : Node, epoch : 1..MaxEpoch]
            \cup [type : {"Disconnect"}, between : {{A, B}, {A, C}, {B, C}}] : e.type \notin Without}

Receipt(m) == [type |-> "Receive", node |-> m.to, message |-> m]

Do(e) ==
    /\ CASE e.type = "Timeout"       -> Timeout(e.node)
         [] e.type = "ReadIndex"     -> ReadIndex(e.node)
         [] e.type = "Restart"       -> Restart(e.node)
         [] e.type = "Elect"         -> Elect(e.node, e.leader)
         [] e.type = "ClientRequest" -> ClientRequest(e.node, e.command)
         [] e.type = "Compact"       -> Compact(e.node, e.index)
         [] e.type = "Replace"       -> Replace(e.node, e.epoch)
         [] e.type = "Disconnect"    -> \E n \in e.between : \E p \in e.between \ {n} : Disconnect(n, p)
         [] e.type = "Receive"       -> Receive(e.message)
    /\ event' = e
    /\ UNCHANGED progress

PairsNext ==
    \/ \E e \in OwnEvents : Do(e)
    \/ \E m \in Arriving : Do(Receipt(m))
    \/ Count(event) /\ event' = [type |-> "Count"] /\ UNCHANGED vars

PairsSpec == MCInit /\ ScriptInit /\ [][PairsNext]_<<mcVars, progress>>

OnScript == MayFollow(event, event') /\ Informed

\* Every message can be received, and ENABLED is slow.
ReachesSituation ==
    Reaches(event,
            (\E m \in Arriving : IsCued(Receipt(m))) \/ (\E e \in OwnEvents : IsCued(e) /\ ENABLED Do(e)),
            Situation(progress.script))

-----------------------------------------------------------------------------
\* Planted faults.  In each, what a leader has heard in one epoch is still there in the next.

Keeping(n, field) ==
    /\ nodes[n].phase # "Election"
    /\ Step(n, [Looking(nodes[n]) EXCEPT ![field] = nodes[n][field]], HungUp(network, n), <<>>)

\* For Timeout: the answers to rounds of reads.
KeepAnswers(n) == Keeping(n, "acked")

\* For Timeout: the stages of the followers.
KeepLearners(n) == Keeping(n, "learners")
=============================================================================
