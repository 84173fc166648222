------------------------------ MODULE RaftLink ------------------------------
(***************************************************************************)
(* Raft.tla and RaftComplete.tla keep all layers of the proved rules.      *)
(* Links.tla explains how this is checked.                                 *)
(***************************************************************************)
EXTENDS RaftMemberRules, Links, TLC

CONSTANT None               \* the command of a no-op, and of a change of the members

Snapshots == INSTANCE RaftSnapshotRules

\* A node of Raft.tla, as one of RaftComplete.tla that has no snapshot and no reads.
Completed(s) ==
    IF "leading" \in DOMAIN s THEN s
    ELSE [log     |-> [snapshot |-> [lastIndex |-> 0], entries |-> s.log],
          leading |-> [round |-> 0, confirmed |-> 0]] @@ s

Covered(s) == s.log.snapshot.lastIndex
LastIndex(s) == Covered(s) + Len(s.log.entries)
EntryAt(s, i) == s.log.entries[i - Covered(s)]
IsChange(entry) == "configuration" \in DOMAIN entry

-----------------------------------------------------------------------------
\* Node n goes from the state `old` to s.
AsFollower(n, t, s, m) ==
    LET replies == {r \in network' : r.type = "AppendEntriesReply" /\ r.from = n /\ r.to = m.from /\ r.term = t}
        Accepts(k) == \E r \in replies : r.success /\ r.matchIndex = k /\ (m.term = t \/ r \notin network)
        asked == Field(m, "round", 0)
    IN  (CASE m.type = "RequestVote" ->
                 If(\E r \in network' \ network : r.type = "RequestVoteReply" /\ r.granted,
                    <<"Vote", m.from, [term |-> m.lastLogTerm, index |-> m.lastLogIndex]>>)
           [] m.type = "AppendEntries" ->
                 LET k == m.prevLogIndex + Len(m.entries)
                     ignores == s.commitIndex < m.leaderCommit /\ s.commitIndex < k     \* see AfterCommit
                 IN  If(Accepts(k), <<"Receive", m.prevLogIndex, k, IF ignores THEN 0 ELSE m.leaderCommit>>)
           [] m.type = "InstallSnapshot" ->
                 LET k == m.snapshot.lastIndex
                 IN  If(Accepts(k), IF s.commitIndex < k THEN <<"Receive", k, k, 0>> ELSE <<"Install", k>>)
           [] OTHER -> <<>>)
        \o If(asked > 0 /\ asked > answered[n][t] /\ \E r \in replies : r.round = asked, <<"Answer", m.term, asked>>)

AsLeader(t, old, s) ==
    LET Made(entry) == IF IsChange(entry) THEN <<"Reconfigure", entry.configuration.voters>>
                       ELSE <<"Extend", Field(event', "command", None)>>
    IN  If(old.role # "Leader", <<"Lead">>)
        \o If(LastIndex(s) > LastIndex(old), Made(EntryAt(s, LastIndex(s))))
        \o (IF event'.type = "ReadIndex" THEN << <<"BeginRead">>, <<"Answer", t, s.leading.round>> >> ELSE <<>>)
        \o If(s.leading.confirmed > old.leading.confirmed, <<"Confirm", s.leading.confirmed>>)
        \o If(s.commitIndex > old.commitIndex, <<"Receive", 0, s.commitIndex, 0>>)
        \o If(s.commitIndex > old.commitIndex, <<"Commit", s.commitIndex>>)

Steps(n, old, s) ==
    LET t == s.currentTerm
        hasLed == old.role = "Leader" /\ t = old.currentTerm
        stands == t # old.currentTerm /\ s.role \in {"Candidate", "Leader"}
    IN  (IF stands THEN << <<"Stand">>, <<"Vote", n, Rules!End(log[n])>> >> ELSE If(t # old.currentTerm, <<"Adopt">>))
        \o (IF event'.type = "Receive" THEN AsFollower(n, t, s, event'.message) ELSE <<>>)
        \o (IF hasLed \/ s.role = "Leader" THEN AsLeader(t, old, s) ELSE <<>>)
        \o If(event'.type = "Compact", <<"Compact", Covered(s)>>)
        \o If((hasLed /\ s.role # "Leader") \/ (event'.type = "Restart" /\ s.commitIndex < old.commitIndex),
              <<"Restart", LastIndex(s), s.commitIndex>>)

\* To be conjoined to each step of the protocol.
Observe == List(LAMBDA n : Steps(n, Completed(nodes[n]), Completed(nodes'[n]))) /\ Snapshots!Idle /\ Reads!NoRead

-----------------------------------------------------------------------------
\* Each case is a part of Next. A model checks that with TakesOnlyRules.
Take(n, t, name, a) ==
    LET OnlyLogs == UNCHANGED compacted /\ Reads!NoRead
    IN  CASE name = "Adopt"   -> Logs!Adopt(n, t) /\ OnlyLogs
          [] name = "Stand"   -> Logs!Stand(n, t) /\ OnlyLogs
          [] name = "Vote"    -> Logs!Vote(n, a[1], t, a[2]) /\ OnlyLogs
          [] name = "Lead"    -> Logs!Lead(n, t) /\ OnlyLogs
          [] name = "Extend"  -> Logs!Extend(n, t, a[1], Rules!Latest(log[n]), Rules!Since(log[n], Len(log[n]))) /\ OnlyLogs
          [] name = "Commit"  -> Logs!Commit(n, t, a[1]) /\ OnlyLogs
          [] name = "Receive" -> /\ a[2] <= Len(led[t]) /\ a[3] <= announced[t]
                                 /\ IF a[1] < compacted[n] THEN Snapshots!ReceiveInside(n, t, a[1], a[2], a[3]) /\ Reads!NoRead
                                    ELSE Logs!Receive(n, t, a[1], a[2], a[3]) /\ OnlyLogs
          [] name = "Restart" -> /\ a[2] \in compacted[n]..commitIndex[n] /\ a[1] \in a[2]..Len(log[n])
                                 /\ Logs!Restart(n, a[1], a[2]) /\ OnlyLogs
          [] name = "Compact" -> a[1] > compacted[n] /\ Snapshots!Compact(n, a[1]) /\ Reads!NoRead
          [] name = "Install" -> Snapshots!Install(n, t, a[1]) /\ Reads!NoRead
          [] name = "BeginRead"   -> Reads!BeginRead(n, t)
          [] name = "Answer"      -> a[2] <= round[a[1]] /\ Reads!Answer(n, t, a[1], a[2])
          [] name = "Confirm"     -> a[1] \in confirmed[t] + 1..round[t] /\ Reads!Confirm(t, a[1])
          [] name = "Reconfigure" -> Reconfigure(n, t, None, a[1])

LinkInit == Init /\ todo = <<>>

CatchUp ==
    /\ todo # <<>> /\ todo' = Tail(todo)
    /\ \E step \in {Head(todo)} : \E t \in {nodes[step.node].currentTerm} : Take(step.node, t, step.name, step.with)

-----------------------------------------------------------------------------
HasSameSnapshot(n, snapshot) ==
    LET i == snapshot.lastIndex
        clients == SelectSeq(SubSeq(log[n], 1, i), LAMBDA entry : entry.command # None)
    IN  /\ snapshot.lastTerm = log[n][i].term /\ snapshot.configuration.voters = log[n][i].config
        /\ snapshot.state = [j \in DOMAIN clients |-> clients[j].command]

IsSame(n, s) ==
    /\ s.currentTerm = term[n] /\ s.commitIndex = commitIndex[n] /\ (s.role = "Leader") = (n \in leading)
    /\ Covered(s) = compacted[n] /\ LastIndex(s) = Len(log[n])
    /\ Covered(s) > 0 => HasSameSnapshot(n, s.log.snapshot)
    /\ \A i \in Covered(s) + 1..LastIndex(s) :
          LET entry == EntryAt(s, i)
          IN  /\ entry.term = log[n][i].term /\ Field(entry, "command", None) = log[n][i].command
              /\ IF IsChange(entry) THEN entry.configuration.voters = log[n][i].config ELSE log[n][i].since < i
    /\ IF n \in leading THEN s.leading.round = round[term[n]] /\ s.leading.confirmed = confirmed[term[n]]
       ELSE s.leading.confirmed = 0

\* The theorems need only IsSame. This finds a forgotten vote or a false acknowledgement before it does harm.
IsBacked(n, s) ==
    /\ \A v \in votes : v.by = n /\ v.term = term[n] => s.votedFor = v.for
    /\ \A r \in network : r.type = "AppendEntriesReply" /\ r.from = n /\ r.success => r.matchIndex <= acked[n][r.term]
    /\ \A p \in DOMAIN Field(s.leading, "acked", <<>>) : s.leading.acked[p] <= answered[p][term[n]]
    /\ LET matched == Field(s, "matchIndex", s.leading.matchIndex)
       IN  \A p \in DOMAIN matched : matched[p] <= acked[p][term[n]]

KeepsRules ==
    IF todo # <<>> THEN ENABLED CatchUp
    ELSE \A n \in Node : \E s \in {Completed(nodes[n])} : IsSame(n, s) /\ IsBacked(n, s)

\* Witness: a leader commits an entry, and then the leader of a later term, another node, commits more.
NeverSecondCommitter ==
    ~ \E c, d \in commits, k, l \in leaders :
        c.term = k.term /\ d.term = l.term /\ k.term < l.term /\ k.node # l.node /\ Len(c.log) < Len(d.log)
=============================================================================
