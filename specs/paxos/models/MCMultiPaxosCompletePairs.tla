---------------------- MODULE MCMultiPaxosCompletePairs ---------------------
(***************************************************************************)
(* Multi-Paxos with one script for each pair of its features; see          *)
(* Scripts.tla. No message is ever lost here. So every message of a script *)
(* also arrives late: in each later state of its receiver.                 *)
(***************************************************************************)
EXTENDS MCMultiPaxosComplete

CONSTANTS
    Played,         \* see Scripts
    MaxDetours,     \* see Scripts
    NewBallots,     \* the ballots with which a new disk may start
    a, b            \* two commands

VARIABLE progress   \* see Scripts

\* With three nodes, A owns the ballots 1, 4 and 7, B owns 2 and 5, and C owns 3 and 6.
A == Order[1]
B == Order[2]
C == Order[3]

-----------------------------------------------------------------------------
\* Cues. n leads in this ballot, or tries to, and p answers.

Does(type, n) == <<[type |-> type, node |-> n]>>
Arrives(type, from, to, ballot) == <<[type |-> type, from |-> from, to |-> to, ballot |-> ballot]>>
With(cues, field, value) == <<cues[1] @@ field :> value>>

Asks(n, p, ballot) == Does("Timeout", n) \o Arrives("Prepare", n, p, ballot)
Elects(n, p, ballot) == Asks(n, p, ballot) \o Arrives("Promise", p, n, ballot)
Requests(n, c) == With(Does("ClientRequest", n), "command", c)
Sends(n, p, slot) == <<[type |-> "SendAccept", node |-> n, peer |-> p, slot |-> slot]>>
Offers(n, p, ballot, slot) == Sends(n, p, slot) \o With(Arrives("Accept", n, p, ballot), "slot", slot)
Chooses(n, p, ballot, slot) == Offers(n, p, ballot, slot) \o With(Arrives("Accepted", p, n, ballot), "slot", slot)
Beats(n, p, ballot) == With(Does("SendCommit", n), "peer", p) \o Arrives("Commit", n, p, ballot)
Reads(n, p, ballot) == Does("ReadIndex", n) \o Beats(n, p, ballot) \o Arrives("CommitReply", p, n, ballot)
Compacts(n, index) == With(Does("Compact", n), "index", index)
Replaces(n, ballot) == With(Does("Replace", n), "ballot", ballot)

\* p asks for what it is missing, gets a message of this type, and hears the heartbeat again.
CatchesUp(n, p, ballot, type) ==
    Beats(n, p, ballot) \o Arrives("CatchUp", p, n, ballot) \o Arrives(type, n, p, ballot)
        \o Arrives("Commit", n, p, ballot)

\* A leads and commits a command with B. C hears nothing.
Begins == Elects(A, B, 1) \o Requests(A, a) \o Chooses(A, B, 1, 1)

Leads(n, ballot) == nodes[n].role = "Leader" /\ nodes[n].ballot = ballot

-----------------------------------------------------------------------------
\* The scripts. docs/models.md explains their use.

Script(name) ==
    CASE name = "reads, snapshots" ->
            Begins \o Does("ReadIndex", A) \o Compacts(A, 1) \o CatchesUp(A, C, 1, "InstallSnapshot")
                \o Arrives("CommitReply", C, A, 1)
      [] name = "reads, restarts" ->
            Begins \o Does("ReadIndex", A) \o Beats(A, B, 1) \o Does("Restart", A) \o Arrives("CommitReply", B, A, 1)
                \o Elects(A, C, 4) \o Reads(A, C, 4) \o Chooses(A, C, 4, 1)
      [] name = "reads, disks" ->
            Begins \o Does("ReadIndex", A) \o Beats(A, B, 1) \o Replaces(B, 2) \o Arrives("CommitReply", B, A, 1)
                \o Elects(C, A, 3) \o Reads(C, B, 3) \o Chooses(C, B, 3, 1)
      [] name = "reads, re-election" ->
            Elects(A, B, 1) \o Does("ReadIndex", A) \o Does("ReadIndex", A) \o Beats(A, B, 1)
                \o Asks(B, A, 2) \o Elects(A, B, 4) \o Arrives("Commit", A, B, 1) \o Arrives("Refusal", B, A, 4)
                \o Does("ReadIndex", A) \o Arrives("CommitReply", B, A, 1)
      [] name = "snapshots, restarts" ->
            Elects(A, B, 1) \o Requests(A, a) \o Sends(A, C, 1) \o Chooses(A, B, 1, 1) \o Compacts(A, 1)
                \o CatchesUp(A, C, 1, "Accept") \o Arrives("InstallSnapshot", A, C, 1) \o Does("Restart", C)
                \o Arrives("InstallSnapshot", A, C, 1) \o Does("Restart", C)
      [] name = "snapshots, disks" ->
            Begins \o Compacts(A, 1) \o Replaces(B, 2) \o Asks(C, A, 3) \o Arrives("InstallSnapshot", A, C, 3)
                \o Elects(C, A, 6) \o CatchesUp(C, B, 6, "InstallSnapshot")
      [] name = "snapshots, re-election" ->
            Begins \o Compacts(A, 1) \o Beats(A, C, 1) \o Arrives("CatchUp", C, A, 1) \o Asks(B, A, 2)
                \o Elects(A, B, 4)
                \o Requests(A, b) \o Chooses(A, B, 4, 2) \o Compacts(A, 2) \o CatchesUp(A, C, 4, "InstallSnapshot")
                \o Arrives("InstallSnapshot", A, C, 1)
      [] name = "restarts, disks" ->
            Does("Timeout", A) \o Does("Timeout", A) \o Replaces(A, 1) \o Does("Restart", A)
                \o Elects(B, C, 2) \o Requests(B, a) \o Chooses(B, C, 2, 1) \o CatchesUp(B, A, 2, "Accept")
                \o Arrives("Prepare", A, C, 4) \o Does("Timeout", A) \o Arrives("Promise", C, A, 4)
      [] name = "restarts, re-election" ->
            Elects(A, B, 1) \o Requests(A, a) \o Offers(A, B, 1, 1) \o Does("Restart", A) \o Elects(A, C, 4)
                \o Arrives("Accepted", B, A, 1)
      [] name = "disks, re-election" ->
            Begins \o Replaces(A, 2) \o Elects(B, C, 2) \o Chooses(B, C, 2, 1) \o CatchesUp(B, A, 2, "Accept")
                \o Elects(A, C, 4) \o Requests(A, b) \o Arrives("Accepted", B, A, 1)
      [] name = "five nodes" ->
            LET D == Order[4]
                Joins(n, p, ballot) == Arrives("Prepare", n, p, ballot) \o Arrives("Promise", p, n, ballot)
                Agrees(n, p, ballot) == Arrives("PreVote", n, p, ballot) \o Arrives("PreVoteReply", p, n, ballot)
            IN  Elects(A, B, 1) \o Joins(A, C, 1) \o Requests(A, a) \o Chooses(A, B, 1, 1) \o Chooses(A, C, 1, 1)
                    \o With(Does("SendChosen", A), "peer", D) \o Compacts(A, 1)
                    \o Reads(A, B, 1) \o Does("Suspect", C) \o Does("Suspect", Order[5]) \o Does("Suspect", D)
                    \o Arrives("PreVote", D, C, 0) \o Arrives("Refusal", C, D, 1) \o Does("Suspect", D)
                    \o Agrees(D, C, 1) \o Agrees(D, Order[5], 1) \o Joins(D, C, 4) \o Joins(D, Order[5], 4)
      [] name = "late promise" ->
            Does("Timeout", A) \o Does("Timeout", A) \o Replaces(A, 1) \o Elects(B, C, 2) \o Requests(B, a)
                \o Chooses(B, C, 2, 1) \o CatchesUp(B, A, 2, "Accept") \o Requests(B, b) \o Chooses(B, C, 2, 2)
                \o Arrives("Prepare", A, C, 4) \o Does("Timeout", A) \o Arrives("Promise", C, A, 4)
      [] name = "two disks" ->
            Does("Timeout", A) \o Does("Timeout", A) \o Does("Timeout", A) \o Replaces(A, 1)
                \o Elects(B, C, 2) \o Beats(B, A, 2) \o Arrives("Prepare", A, C, 7) \o Replaces(C, 3)
                \o Does("Restart", B) \o Elects(B, A, 5) \o Requests(B, a) \o Chooses(B, C, 5, 1)
                \o Does("Timeout", A) \o Arrives("Promise", C, A, 7) \o Requests(A, b) \o Chooses(A, B, 7, 1)

Cues == [name \in Played |-> Script(name)]

INSTANCE Scripts

\* What each script must end with.
Situation(name) ==
    CASE name = "reads, snapshots"       -> nodes[A].reading.confirmed = 1 /\ nodes[C].snapshot.lastIndex = 1
      [] name = "reads, restarts"        -> Leads(A, 4) /\ nodes[A].reading.confirmed = 1
      [] name = "late promise"           -> nodes[A].role = "Candidate"
      [] name = "reads, disks"           -> nodes[C].reading.confirmed = 1 /\ nodes[B].recovering
      [] name = "reads, re-election"     -> Leads(A, 4) /\ nodes[A].reading.round > nodes[A].reading.confirmed
      [] name = "snapshots, restarts"    -> nodes[C].snapshot.lastIndex = 1 /\ nodes[C].commitIndex = 1
      [] name = "snapshots, disks"       -> nodes[B].snapshot.lastIndex = 1 /\ ~nodes[B].recovering
      [] name = "snapshots, re-election" -> Leads(A, 4) /\ nodes[C].snapshot.lastIndex = 2
      [] name = "restarts, disks"        -> nodes[A].role = "Candidate" /\ nodes[A].commitIndex = 1
      [] name = "restarts, re-election"  -> Leads(A, 4) /\ committed = <<>>
      [] name = "disks, re-election"     -> Leads(A, 4) /\ committed = <<a>>
      [] name = "five nodes"             -> Leads(Order[4], 4) /\ nodes[Order[4]].floor = 1
                                            /\ nodes[A].reading.confirmed = 0
      [] name = "two disks"              -> Leads(A, 7)

-----------------------------------------------------------------------------
\* The events that a node starts by itself.
OwnEvents ==
    [type : {"Timeout", "Suspect", "ReadIndex", "Restart"}, node : Node]
        \cup [type : {"CheckQuorum"}, node : Node, round : 1..2]
        \cup [type : {"ClientRequest"}, node : Node, command : Command]
        \cup [type : {"SendCommit"}, node : Node, peer : Node]
        \cup [type : {"SendAccept", "SendChosen"}, node : Node, peer : Node, slot : 1..MaxSlot]
        \cup [type : {"Compact"}, node : Node, index : 1..MaxSlot]
        \cup [type : {"Replace"}, node : Node, ballot : NewBallots]

Receipt(m) == [type |-> "Receive", node |-> m.to, message |-> m]

Do(e) ==
    /\ CASE e.type = "Timeout"       -> Timeout(e.node)
         [] e.type = "Suspect"       -> Suspect(e.node)
         [] e.type = "CheckQuorum"   -> CheckQuorum(e.node, e.round)
         [] e.type = "ReadIndex"     -> ReadIndex(e.node)
         [] e.type = "Restart"       -> Restart(e.node)
         [] e.type = "ClientRequest" -> ClientRequest(e.node, e.command)
         [] e.type = "SendCommit"    -> SendCommit(e.node, e.peer)
         [] e.type = "SendAccept"    -> SendAccept(e.node, e.peer, e.slot)
         [] e.type = "SendChosen"    -> SendChosen(e.node, e.peer, e.slot)
         [] e.type = "Compact"       -> Compact(e.node, e.index)
         [] e.type = "Replace"       -> Replace(e.node, e.ballot)
         [] e.type = "Receive"       -> Receive(e.message)
    /\ event' = e
    /\ UNCHANGED progress

PairsNext ==
    \/ \E e \in OwnEvents : Do(e)
    \/ \E m \in network : Do(Receipt(m))
    \/ Count(event) /\ event' = [type |-> "Count"] /\ UNCHANGED vars

PairsSpec == MCInit /\ ScriptInit /\ [][PairsNext]_<<mcVars, progress>>

OnScript == MayFollow(event, event') /\ Informed

\* Every message can be received, and ENABLED is slow.
ReachesSituation ==
    Reaches(event,
            (\E m \in network : IsCued(Receipt(m))) \/ (\E e \in OwnEvents : IsCued(e) /\ ENABLED Do(e)),
            Situation(progress.script))

-----------------------------------------------------------------------------
\* Planted faults. In the first three, a number that is valid for one ballot, or for one disk, is used for the next.

\* For HandleCommit: a node refuses an old heartbeat with its new ballot and the old round.
RefuseWithRound(m) ==
    LET s == Adopt(nodes[m.to], m.ballot)
    IN  Step(m.to, s, IF m.round > 0 THEN {CommitReply(m.to, m.from, s.ballot, m.round)} ELSE {})

\* For HandleAccepted: an answer of any ballot counts.
CountAnyBallot(m) ==
    LET s == nodes[m.to]
    IN  Step(m.to, IF s.role = "Leader" /\ m.slot > s.commitIndex
                   THEN AdvanceCommitIndex([s EXCEPT !.acks[m.slot - s.commitIndex] = @ \cup {m.from}])
                   ELSE s, {})

\* For KnowsBallots: promises of the lost disk may arrive at any time.
AskPeersOnly(n, ballot) == \A p \in Peers(n) : nodes[p].ballot < ballot

\* For HandleCatchUp, to show that ReachesSituation can fail.
Ignore(m) == Step(m.to, nodes[m.to], {})
=============================================================================
