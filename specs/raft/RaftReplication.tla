--------------------------- MODULE RaftReplication ---------------------------
(***************************************************************************)
(* Replication: the leader sends entries in batches, without waiting for   *)
(* answers. Committed entries are replaced by a snapshot. A follower that  *)
(* needs compacted entries receives the snapshot.                          *)
(*                                                                         *)
(* Source: D. Ongaro's thesis, chapter 5 (compaction) and section 10.2     *)
(* (batches and pipelining).                                               *)
(***************************************************************************)
EXTENDS RaftByteLimits, RaftElections, RaftReads

\* Must a follower that needs the entry at this index get the snapshot? Replaceable.
IsCompacted(log, index) == index <= log.snapshot.lastIndex

\* Does a node already know that everything in a snapshot is committed? The message may be an old
\* one. Replaceable.
IsLate(s, snapshot) == snapshot.lastIndex <= s.commitIndex

\* A node refuses a message, and tells its sender the last entry that the two may share. The sender
\* skips its own entries of later terms, so each further refusal names an earlier term. The idea is
\* from etcd (etcd-io/etcd#11964).
Refusal(s, m, index, round) ==
    AppendEntriesReply(m.to, m.from, s.currentTerm, FALSE, index, TermAt(s.log, index), round)

\* The answer to a message of an earlier term. It has the node's own term, and the sender may lead
\* again in that term. So it repeats nothing from the message, and only says where the node's log
\* ends. Replaceable.
Outdated(s, m) == Refusal(s, m, LastIndex(s.log), 0)

\* The index up to which the log of a follower agrees after a successful answer, which may be an
\* old one. Replaceable.
Matched(s, m) == Max(s.leading.matchIndex[m.from], m.matchIndex)

\* The next entry for a follower that refuses. If its disk was damaged, it may have lost the end
\* of its log. It then needs entries again that it had acknowledged. Replaceable.
NextAfterRefusal(s, m) == Min(s.leading.nextIndex[m.from], AgreesAtMost(s.log, m.matchIndex, m.matchTerm) + 1)

\* May a leader send entries to p? A learner gets none until the leader has committed an entry of
\* its own term. Otherwise it might have a better log than all surviving voters, and refuse one that
\* needs it because of an uncommitted promotion. Nobody could be elected then. Replaceable.
MayGetEntries(s, p) == p \in Configuration(s).voters \/ HasCommittedInTerm(s)

\* The state of follower n, which hears of a commit. A demoted node may have led a term, and have
\* the best log. So it ignores the commit, and keeps its right to stand, until an entry of its last
\* term is committed or replaced. Other learners only wait a little. Replaceable.
AfterCommit(n, unaware, aware) ==
    IF \/ aware.commitIndex >= LastIndex(aware.log)
       \/ TermAt(aware.log, aware.commitIndex) = TermAt(aware.log, LastIndex(aware.log))
       \/ MayStand(n, aware)
    THEN aware
    ELSE unaware

\* The number of entries to send to p: those that p may be missing, as far as flow control allows.
\* If the log is longer than the window, the leader first waits until p has answered and told
\* where its log ends. Long commands also count by their size.
Batch(s, p) ==
    LET next == s.leading.nextIndex[p]
        room == s.leading.matchIndex[p] + Window + 1 - next
        available == IF MayGetEntries(s, p) THEN LastIndex(s.log) + 1 - next ELSE 0
    IN  Fitting(s.log, s.leading.matchIndex[p], next, Max(0, Min(MaxBatch, Min(room, available))))

-----------------------------------------------------------------------------
\* What can happen at a node.

\* A client sends a command to leader n, which ignores it during a leadership transfer. Safe because
\* a term has at most one leader, which only appends to its log. So no other entry has this term and
\* index. See ElectionSafety, LeaderAppendOnly and LogMatching.
ClientRequest(n, c) ==
    LET s == nodes[n]
    IN  /\ s.role = "Leader"
        /\ s.leading.transferee = None
        /\ Step(n, AdvanceCommitIndex(n, [s EXCEPT !.log.entries =
                      Append(@, [type |-> "Client", term |-> s.currentTerm, command |-> c])]), {})

\* Leader n sends member p the entries that p may be missing, or an empty heartbeat. It does not
\* wait for an answer: the next message continues where this one ends. If one is lost, p refuses the
\* next. Safe because sending changes only nextIndex. A commit depends on matchIndex, which only an
\* answer raises. See MatchedIsHeld.
SendAppendEntries(n, p) ==
    LET s == nodes[n]
        next == s.leading.nextIndex[p]
        batch == Batch(s, p)
    IN  /\ s.role = "Leader"
        /\ p \in DOMAIN s.leading.nextIndex
        /\ IF IsCompacted(s.log, next)
           THEN Step(n, [s EXCEPT !.leading.nextIndex[p] = s.log.snapshot.lastIndex + 1],
                     {InstallSnapshot(n, p, s.currentTerm, s.log.snapshot, s.leading.round)})
           ELSE Step(n, [s EXCEPT !.leading.nextIndex[p] = next + batch],
                     {AppendEntries(n, p, s.currentTerm, next - 1, TermAt(s.log, next - 1),
                                    EntriesBetween(s.log, next, next + batch - 1), s.commitIndex, s.leading.round)})

\* Node n replaces its log up to a committed entry by a snapshot. Safe because committed entries
\* never change, and a follower that needs them gets the snapshot. See StateMachineSafety.
Compact(n, index) ==
    LET s == nodes[n]
    IN  /\ index \in s.log.snapshot.lastIndex + 1..s.commitIndex
        /\ Step(n, [s EXCEPT !.log = Compacted(@, index)], {})

-----------------------------------------------------------------------------
\* What a node does with a message.

\* A follower makes its log agree with the leader's (§5.3). Safe because it only accepts entries if
\* it has the entry before them, and only drops entries from the first conflict on. It may drop an
\* entry that a quorum holds (Figure 8). But it never drops a copy that was counted for a commit: it
\* obeys no leader of an earlier term than that commit, and the leaders of later terms have the
\* entry. See LogMatching and LeaderCompleteness.
HandleAppendEntries(m) ==
    LET n == m.to
        s == Adopt(nodes[n], m.term)
        follower == [Follower(s) EXCEPT !.leader = m.from]
        lastNew == m.prevLogIndex + Len(m.entries)
        merged == [follower EXCEPT !.log = Merge(@, m.prevLogIndex, m.entries)]
        shared == Max(s.log.snapshot.lastIndex, AgreesAtMost(s.log, m.prevLogIndex - 1, m.prevLogTerm))
    IN  IF m.term < s.currentTerm THEN
            Step(n, s, {Outdated(s, m)})
        ELSE IF ~Agrees(s.log, m.prevLogIndex, m.prevLogTerm) THEN
            Step(n, follower, {Refusal(s, m, shared, m.round)})
        ELSE
            Step(n, AfterCommit(n, merged, [merged EXCEPT !.commitIndex = Max(@, Min(m.leaderCommit, lastNew))]),
                 {AppendEntriesReply(n, m.from, s.currentTerm, TRUE, lastNew, 0, m.round)})

\* A follower installs the leader's snapshot, unless it knows that everything in it is committed
\* (thesis, figure 5.3). Safe because a snapshot covers only committed entries. Later entries of the
\* follower were never committed, unless the two logs agree at the end of the snapshot.
\* AfterCommit only skips a snapshot whose entries the log has. See
\* StateMachineSafety and LogMatching.
HandleInstallSnapshot(m) ==
    LET n == m.to
        s == Adopt(nodes[n], m.term)
        follower == [Follower(s) EXCEPT !.leader = m.from]
    IN  IF m.term < s.currentTerm THEN
            Step(n, s, {Outdated(s, m)})
        ELSE
            Step(n, IF IsLate(s, m.snapshot)
                    THEN follower
                    ELSE AfterCommit(n, follower,
                            [follower EXCEPT !.log = Installed(@, m.snapshot), !.commitIndex = m.snapshot.lastIndex]),
                 {AppendEntriesReply(n, m.from, s.currentTerm, TRUE, m.snapshot.lastIndex, 0, m.round)})

\* A leader learns how far a follower's log matches its own, and that the follower still follows it.
\* Safe because it counts only replies of its own term, and commits by counting only an entry of its
\* own term. An old refusal may lower matchIndex. That commits nothing, and the next answer corrects
\* it. See MatchedAgrees and LeaderCompleteness.
HandleAppendEntriesReply(m) ==
    LET n == m.to
        p == m.from
        s == Informed(nodes[n], m.term)
        heard == Confirm(n, [s EXCEPT !.leading.active = @ \cup {p}, !.leading.acked[p] = Max(@, Answered(s, m))])
        match == Matched(s, m)
        \* No entries were sent beyond the window, so a nextIndex there is only the first guess. See FlowControl.
        isGuess == match > s.log.snapshot.lastIndex /\ s.leading.nextIndex[p] > match + 1 + Window
        matched == AdvanceCommitIndex(n, [heard EXCEPT !.leading.matchIndex[p] = match,
                                                       !.leading.nextIndex[p] = IF isGuess THEN match + 1 ELSE Max(@, match + 1)])
        next == NextAfterRefusal(s, m)
    IN  IF m.term < s.currentTerm \/ p \notin DOMAIN s.leading.matchIndex THEN
            Step(n, s, {})
        ELSE IF m.success THEN
            Step(n, matched, IF s.leading.transferee = p THEN TimeoutNowIfCaughtUp(n, matched) ELSE {})
        ELSE
            Step(n, [heard EXCEPT !.leading.nextIndex[p] = next, !.leading.matchIndex[p] = Min(@, next - 1)], {})
=============================================================================
