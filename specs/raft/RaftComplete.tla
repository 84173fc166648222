---------------------------- MODULE RaftComplete ----------------------------
(***************************************************************************)
(* Raft with the features that a production cluster needs: PreVote, check- *)
(* quorum, compaction, membership changes, leadership transfer, reads and  *)
(* batches.                                                                *)
(*                                                                         *)
(* Source: D. Ongaro, "Consensus: Bridging Theory and Practice" (thesis,   *)
(* Stanford 2014). Read Raft.tla first, which covers its chapter 3. Then   *)
(* read these modules, in any order:                                       *)
(*                                                                         *)
(*    CompactedLog     a log whose first entries were replaced by a snapshot*)
(*    Configurations   the members of a cluster                            *)
(*    RaftNodes        the state of a node, and the messages               *)
(*    RaftByteLimits   how much a leader sends to a follower               *)
(*    RaftElections    elections                                           *)
(*    RaftReads        reads that need no log entry                        *)
(*    RaftReplication  replication and snapshots                           *)
(*    RaftMembership   membership changes                                  *)
(*                                                                         *)
(* This module combines them and states their properties. The Java class   *)
(* is dev.quorate.raft.complete.RaftComplete. It has one method for each   *)
(* action, with the same name, in the order of these modules.              *)
(*                                                                         *)
(* Client sessions are not part of Raft. They belong to the state machine  *)
(* that applies the log; see abstract/Sessions.tla.                        *)
(*                                                                         *)
(* The network is that of Raft.tla: messages may be lost, duplicated and   *)
(* reordered.                                                              *)
(***************************************************************************)
EXTENDS RaftReplication, RaftMembership

Init ==
    /\ nodes = [n \in Node |-> InitialNode]
    /\ network = {}
    /\ committed = <<>>
    /\ reading = {}

\* Node n restarts with the state that it has on disk. Safe because its term, its vote and its log
\* are on disk. It forgets its leader, so leases also need a restart to take as long as an election
\* timeout. See TermMonotonic, VotesAreRemembered, MatchedIsHeld and LeaseReadsLinearizable.
Restart(n) ==
    Step(n, Durable(nodes[n]), {})

\* A leader sends commands while it writes them to its own disk (thesis, section 10.2.1). It waits
\* for the disk before it commits one, steps down, or changes anything else that is durable.
\* Replaceable.
MayBeUnsynced(s, index) ==
    /\ s.role = "Leader" /\ index >= s.commitIndex
    /\ \A i \in index + 1..LastIndex(s.log) : EntryAt(s.log, i).type = "Client"

\* Leader n restarts, and its entries after index have not reached its disk. Safe because only n has
\* counted these copies, and it never leads this term again. See LogMatching and LeaderCompleteness.
LoseTail(n, index) ==
    LET s == nodes[n]
    IN  /\ index < LastIndex(s.log) /\ MayBeUnsynced(s, index)
        /\ Step(n, Durable([s EXCEPT !.log.entries = SubSeq(@, 1, index - s.log.snapshot.lastIndex)]), {})

Receive(m) ==
    CASE m.type = "PreVote"            -> HandlePreVote(m)
      [] m.type = "PreVoteReply"       -> HandlePreVoteReply(m)
      [] m.type = "RequestVote"        -> HandleRequestVote(m)
      [] m.type = "RequestVoteReply"   -> HandleRequestVoteReply(m)
      [] m.type = "AppendEntries"      -> HandleAppendEntries(m)
      [] m.type = "AppendEntriesReply" -> HandleAppendEntriesReply(m)
      [] m.type = "InstallSnapshot"    -> HandleInstallSnapshot(m)
      [] m.type = "TimeoutNow"         -> HandleTimeoutNow(m)

\* A message is lost. Safe because this changes no node. It is as if the message were delayed
\* forever. See StateMachineSafety.
Lose(m) ==
    /\ network' = network \ {m}
    /\ UNCHANGED <<nodes, committed, reading>>

Next ==
    \/ \E n \in Node :
          Timeout(n) \/ CheckQuorum(n) \/ AbortTransfer(n) \/ ReadIndex(n) \/ LeaseExpires(n) \/ Restart(n)
    \/ \E n \in Node, c \in Command : ClientRequest(n, c)
    \/ \E n, p \in Node : SendAppendEntries(n, p) \/ TransferLeadership(n, p)
    \/ \E n \in Node : \E index \in 1..nodes[n].commitIndex : Compact(n, index)
    \/ \E n \in Node : \E index \in 0..LastIndex(nodes[n].log) : LoseTail(n, index)
    \/ \E n, p \in Node, as \in {"Voter", "Learner", "Removed"} : ChangeMembership(n, p, as)
    \/ \E m \in network : Receive(m) \/ Lose(m)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
\* Types. They are LOCAL, because more names would weaken the symmetry of the models (docs/models.md).

LOCAL Term == Nat
LOCAL Index == Nat
LOCAL ConfigurationType == [voters : SUBSET Node, learners : SUBSET Node]
LOCAL Snapshot == [lastIndex : Index, lastTerm : Term, state : Seq(Command), configuration : ConfigurationType]
LOCAL Entry ==
    [type : {"Client"}, term : Term, command : Command]
        \cup [type : {"NoOp"}, term : Term]
        \cup [type : {"Change"}, term : Term, configuration : ConfigurationType]

LOCAL NodeOK(n, s) ==
    /\ DOMAIN s = DOMAIN InitialNode
    /\ s.currentTerm \in Term
    /\ s.votedFor \in Node \cup {None}
    /\ s.log \in [snapshot : Snapshot, entries : Seq(Entry)]
    /\ s.role \in {"Follower", "PreCandidate", "Candidate", "Leader"}
    /\ s.leader \in Node \cup {None}
    /\ s.votesGranted \in SUBSET Node
    /\ s.role \notin {"PreCandidate", "Candidate"} => s.votesGranted = {}
    /\ s.role = "Leader" => s.leader = n
    /\ s.role \in {"PreCandidate", "Candidate"} => s.leader = None
    /\ IF s.role = "Leader"
       THEN LET members == Members(Configuration(s)) \ {n}
                l == s.leading
            IN  /\ DOMAIN l = DOMAIN NotLeading
                /\ l.nextIndex \in [members -> Index]
                /\ l.matchIndex \in [members -> Index]
                /\ l.acked \in [members -> Nat]
                /\ \A p \in members : l.matchIndex[p] < l.nextIndex[p] /\ l.acked[p] <= l.round
                /\ l.active \in SUBSET members
                /\ l.transferee \in members \cup {None}
                /\ l.transferred \in BOOLEAN
                /\ l.transferee # None => l.transferred
                /\ l.round \in Nat
                /\ l.confirmed \in 0..l.round
                /\ l.expired \in 0..l.round
       ELSE s.leading = NotLeading
    /\ s.commitIndex \in s.log.snapshot.lastIndex..LastIndex(s.log)

LOCAL MessageOK(m) ==
    /\ m.from \in Node
    /\ m.to \in Node \ {m.from}
    /\ m.term \in Term
    /\ CASE m.type = "PreVote" ->
              m = PreVote(m.from, m.to, m.term, m.lastLogIndex, m.lastLogTerm)
                 /\ m.lastLogIndex \in Index /\ m.lastLogTerm \in Term
         [] m.type = "RequestVote" ->
              m = RequestVote(m.from, m.to, m.term, m.lastLogIndex, m.lastLogTerm, m.transfer)
                 /\ m.lastLogIndex \in Index /\ m.lastLogTerm \in Term /\ m.transfer \in BOOLEAN
         [] m.type \in {"PreVoteReply", "RequestVoteReply"} ->
              m.granted \in BOOLEAN
         [] m.type = "AppendEntries" ->
              m = AppendEntries(m.from, m.to, m.term, m.prevLogIndex, m.prevLogTerm, m.entries, m.leaderCommit, m.round)
                 /\ m.prevLogIndex \in Index /\ m.prevLogTerm \in Term
                 /\ m.entries \in Seq(Entry) /\ Len(m.entries) <= MaxBatch
                 /\ m.leaderCommit \in Index /\ m.round \in Nat
         [] m.type = "AppendEntriesReply" ->
              m = AppendEntriesReply(m.from, m.to, m.term, m.success, m.matchIndex, m.matchTerm, m.round)
                 /\ m.success \in BOOLEAN /\ m.matchIndex \in Index /\ m.matchTerm \in Term /\ m.round \in Nat
         [] m.type = "InstallSnapshot" ->
              m = InstallSnapshot(m.from, m.to, m.term, m.snapshot, m.round)
                 /\ m.snapshot \in Snapshot /\ m.round \in Nat
         [] m.type = "TimeoutNow" ->
              m = TimeoutNow(m.from, m.to, m.term)

TypeOK ==
    /\ DOMAIN nodes = Node
    /\ \A n \in Node : NodeOK(n, nodes[n])
    /\ \A m \in network : MessageOK(m)
    /\ committed \in Seq([entry : Entry, by : Term])
    /\ reading \subseteq [node : Node, round : Nat, floor : Index]

-----------------------------------------------------------------------------
\* Safety.  Properties with a name from Raft.tla say the same here, for logs that begin with a snapshot.

Leaders == {n \in Node : nodes[n].role = "Leader"}

ElectionSafety ==
    \A n, p \in Leaders : nodes[n].currentTerm = nodes[p].currentTerm => n = p

LogMatching ==
    \A n, p \in Node :
        LET one == nodes[n].log
            other == nodes[p].log
            first == Max(one.snapshot.lastIndex, other.snapshot.lastIndex) + 1
        IN  \A i \in first..Min(LastIndex(one), LastIndex(other)) :
                TermAt(one, i) = TermAt(other, i) =>
                    EntriesBetween(one, first, i) = EntriesBetween(other, first, i)

\* The log of all committed entries.
LOCAL CommittedLog == [snapshot |-> InitialSnapshot, entries |-> [i \in DOMAIN committed |-> committed[i].entry]]

\* The committed commands up to an index.
LOCAL CommittedCommands(index) == Commands([i \in 1..index |-> committed[i].entry])

\* Does s have the i-th committed entry, or a snapshot that covers it?
Holds(s, i) ==
    \/ i <= s.log.snapshot.lastIndex
    \/ i <= LastIndex(s.log) /\ EntryAt(s.log, i) = committed[i].entry

LeaderCompleteness ==
    \A n \in Leaders : \A i \in DOMAIN committed :
        nodes[n].currentTerm > committed[i].by => Holds(nodes[n], i)

\* The committed part of each node's log, including its snapshot, is a prefix of the committed
\* entries.
StateMachineSafety ==
    \A n \in Node :
        LET s == nodes[n]
            snapshot == s.log.snapshot
        IN  /\ s.commitIndex <= Len(committed)
            /\ \A i \in 1..s.commitIndex : Holds(s, i)
            /\ snapshot.state = CommittedCommands(snapshot.lastIndex)
            /\ snapshot.lastIndex > 0 => snapshot.lastTerm = committed[snapshot.lastIndex].entry.term
            /\ snapshot.configuration = ConfigurationAt(CommittedLog, snapshot.lastIndex)

\* A removed leader steps down once it has committed its removal.
LeadersAreVoters ==
    \A n \in Leaders :
        LET log == nodes[n].log
        IN  n \in Configuration(nodes[n]).voters \/ LastChange(log, LastIndex(log)) > nodes[n].commitIndex

\* A pre-vote does not change the state of the node that grants it.
GrantsBindNobody ==
    [][\A m \in network' \ network : m.type = "PreVoteReply" /\ m.granted => nodes' = nodes]_vars

\* A leader continues to lead, whoever starts an election, unless it has asked for a transfer or
\* learns of a later term from another node. So a node that was cut off or removed cannot depose a
\* leader.
CandidatesDeposeNobody ==
    [][\A m \in network :
          m.type = "RequestVote" /\ ~m.transfer /\ m.to \in Leaders /\ HandleRequestVote(m) => m.to \in Leaders']_vars

\* A leader never removes or changes an entry of its own log, except by compaction.
LeaderAppendOnly ==
    [][\A n \in Leaders :
          LET before == nodes[n].log
              after == nodes'[n].log
          IN  nodes'[n].role = "Leader" =>
                 /\ LastIndex(after) >= LastIndex(before)
                 /\ \A i \in after.snapshot.lastIndex + 1..LastIndex(before) : EntryAt(after, i) = EntryAt(before, i)]_vars

\* A term never decreases.
TermMonotonic ==
    [][\A n \in Node : nodes'[n].currentTerm >= nodes[n].currentTerm]_vars

\* A commit index only decreases by a restart, and then not below the end of the snapshot. The
\* snapshot never moves back.
CommitIndexMonotonic ==
    [][\A n \in Node :
          /\ nodes'[n].commitIndex >= nodes[n].commitIndex \/ Restart(n) \/ LoseTail(n, LastIndex(nodes'[n].log))
          /\ nodes'[n].log.snapshot.lastIndex >= nodes[n].log.snapshot.lastIndex]_vars

\* A follower has all entries that the leader believes it has.
MatchedIsHeld ==
    \A n \in Leaders : \A p \in DOMAIN nodes[n].leading.matchIndex :
        nodes[p].currentTerm = nodes[n].currentTerm => LastIndex(nodes[p].log) >= nodes[n].leading.matchIndex[p]

\* A leader only lowers a matchIndex if the follower refuses later entries.
MatchIndexMonotonic ==
    [][\A n \in Leaders :
          LET before == nodes[n].leading.matchIndex
              after == nodes'[n].leading.matchIndex
              IsRefused(p) ==
                 \E m \in network :
                    m.type = "AppendEntriesReply" /\ ~m.success /\ m.from = p /\ m.to = n /\ HandleAppendEntriesReply(m)
          IN  nodes'[n].currentTerm = nodes[n].currentTerm =>
                 \A p \in DOMAIN before \cap DOMAIN after : after[p] >= before[p] \/ IsRefused(p)]_vars

\* A new voter is missing no more entries and bytes than may be in flight to it.
VotersHaveCaughtUp ==
    [][\A n \in Leaders :
          LET added == Configuration(nodes'[n]).voters \ Configuration(nodes[n]).voters
          IN  nodes'[n].role = "Leader" =>
                 \A p \in added : nodes[p].currentTerm <= nodes[n].currentTerm =>
                     /\ LastIndex(nodes[n].log) <= LastIndex(nodes[p].log) + Window
                     /\ nodes[n].log.snapshot.lastIndex <= LastIndex(nodes[p].log)
                     /\ Bytes(nodes[n].log, LastIndex(nodes[p].log) + 1, nodes[n].commitIndex) < WindowBytes]_vars

\* The number of entries in flight to a follower that has answered is limited.
FlowControl ==
    \A n \in Leaders : \A p \in DOMAIN nodes[n].leading.matchIndex :
        LET s == nodes[n]
        IN  s.leading.matchIndex[p] > s.log.snapshot.lastIndex => s.leading.nextIndex[p] - s.leading.matchIndex[p] - 1 <= Window

\* A read sees everything that was committed when it began.
ReadsLinearizable ==
    [][\A n \in Node :
          LET before == nodes[n].leading
              s == nodes'[n]
              leadsOn == s.role = "Leader" /\ s.currentTerm = nodes[n].currentTerm
          IN  /\ \A r \in reading :
                    r.node = n /\ leadsOn /\ s.leading.confirmed >= r.round => s.commitIndex >= r.floor
              /\ leadsOn /\ s.leading.round > before.round /\ s.leading.confirmed = s.leading.round =>
                    s.commitIndex >= Len(committed)]_vars

\* The same for reads by lease, which begin and end at once. It holds as long as the assumption on
\* clocks does.
LeaseReadsLinearizable ==
    \A n \in Node : HoldsLease(nodes[n]) => nodes[n].commitIndex >= Len(committed)

-----------------------------------------------------------------------------
\* Refinement: the abstract log is the sequence of committed client commands.

ReplicatedLog == INSTANCE ReplicatedLog WITH
    Replica <- Node,
    log     <- CommittedCommands(Len(committed)),
    applied <- [n \in Node |-> StateAt(nodes[n].log, nodes[n].commitIndex)]

RefinesReplicatedLog == ReplicatedLog!Spec
=============================================================================
