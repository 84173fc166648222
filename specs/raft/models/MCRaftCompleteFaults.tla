------------------------ MODULE MCRaftCompleteFaults ------------------------
(***************************************************************************)
(* Planted faults of RaftComplete: each replaces an operator in a model    *)
(* that must then violate a property.  And witnesses: each denies a        *)
(* situation that must be reachable.                                       *)
(***************************************************************************)
EXTENDS MCRaftComplete

-----------------------------------------------------------------------------
\* Elections.

\* For IsQuorum: half of the voters is enough.
HalfIsQuorum(configuration, S) == 2 * Cardinality(S \cap configuration.voters) >= Cardinality(configuration.voters)

\* For Durable: the term is not written to disk.
ForgetTerm(s) == [Follower(s) EXCEPT !.commitIndex = s.log.snapshot.lastIndex, !.currentTerm = 0, !.votedFor = None]

\* For Durable: the vote is not written to disk.
ForgetVote(s) == [Follower(s) EXCEPT !.commitIndex = s.log.snapshot.lastIndex, !.votedFor = None]

\* For Durable: once the cluster has a second voter, a disk is lost, and an empty one takes its name.
ForgetAll(s) ==
    IF Cardinality(ConfigurationAt(s.log, s.commitIndex).voters) > 1
    THEN InitialNode
    ELSE [Follower(s) EXCEPT !.commitIndex = s.log.snapshot.lastIndex]

\* For HasCaughtUp: an empty node becomes a voter.
AnyNode(s, p) == TRUE

\* For UpToDate: the first candidate that asks gets the vote.
AnyLog(log, lastLogIndex, lastLogTerm) == TRUE

\* For Disregards: a node that has a leader also listens to candidates.
Regards(s, m) == FALSE

\* For HandlePreVote: a node that grants a pre-vote adopts the candidate's next term.
GoAlong(m) ==
    LET n == m.to
        s == nodes[n]
        granted == GrantsPreVote(s, m)
    IN  Step(n, IF granted THEN Adopt(s, m.term + 1) ELSE s,
             {PreVoteReply(n, m.from, IF granted THEN m.term ELSE s.currentTerm, granted)})

-----------------------------------------------------------------------------
\* Replication and compaction.

\* For SendAppendEntries: sent entries count as stored.
SendAndBelieve(n, p) ==
    LET s == nodes[n]
        next == s.leading.nextIndex[p]
        batch == Batch(s, p)
    IN  /\ s.role = "Leader"
        /\ p \in DOMAIN s.leading.nextIndex
        /\ Step(n, [s EXCEPT !.leading.nextIndex[p] = next + batch, !.leading.matchIndex[p] = next + batch - 1],
                {AppendEntries(n, p, s.currentTerm, next - 1, TermAt(s.log, next - 1),
                               EntriesBetween(s.log, next, next + batch - 1), s.commitIndex, s.leading.round)})

\* For Agrees: any entry at this index is accepted.
AnyEntry(log, prevLogIndex, prevLogTerm) == prevLogIndex <= LastIndex(log)

\* For Installed: the entries after a snapshot stay, even if the log conflicts with it.
KeepsTail(log, snapshot) ==
    [snapshot |-> snapshot, entries |-> EntriesBetween(log, snapshot.lastIndex + 1, LastIndex(log))]

\* For AgreesAtMost: terms are not compared, so each refusal goes back by one entry.
OneByOne(log, index, term) == Min(index, LastIndex(log))

\* For Matched: the last answer counts, even if it is an old one.
LastWord(s, m) == m.matchIndex

\* For Batch: without flow control.
AllThereIs(s, p) == Max(0, Min(MaxBatch, LastIndex(s.log) + 1 - s.leading.nextIndex[p]))

\* For TermAt, Agrees and IsCompacted: entries that are not in the log have term 0, even if the
\* leader has compacted them.  So a follower without them seems to agree.
TermOrZero(log, index) ==
    IF index = log.snapshot.lastIndex THEN log.snapshot.lastTerm
    ELSE IF index \in log.snapshot.lastIndex + 1..LastIndex(log) THEN EntryAt(log, index).term
    ELSE 0
SameTerm(log, prevLogIndex, prevLogTerm) == TermOrZero(log, prevLogIndex) = prevLogTerm
NeverCompacted(log, index) == FALSE
HeldBetween(log, from, to) ==
    LET first == log.snapshot.lastIndex + 1
    IN  SubSeq(log.entries, Max(from, first) + 1 - first, Max(to, first - 1) + 1 - first)

\* For IsLate: a node installs every snapshot, even an old one.
NeverLate(s, snapshot) == FALSE

\* For Installed: entries after the snapshot are dropped, although others rely on them.
DropWhatFollows(log, snapshot) == [snapshot |-> snapshot, entries |-> <<>>]

\* For Compacted: entries that are not committed yet are dropped, too.
DropTheRest(log, index) ==
    [snapshot |-> [lastIndex     |-> index,
                   lastTerm      |-> TermAt(log, index),
                   state         |-> StateAt(log, index),
                   configuration |-> ConfigurationAt(log, index)],
     entries  |-> <<>>]

\* For Compacted: the snapshot lacks the configuration.
WithoutConfiguration(log, index) ==
    [snapshot |-> [lastIndex     |-> index,
                   lastTerm      |-> TermAt(log, index),
                   state         |-> StateAt(log, index),
                   configuration |-> log.snapshot.configuration],
     entries  |-> EntriesBetween(log, index + 1, LastIndex(log))]

\* For Compacted: the snapshot covers all entries, committed or not.
CompactAll(log, index) ==
    [snapshot |-> [lastIndex     |-> index,
                   lastTerm      |-> TermAt(log, LastIndex(log)),
                   state         |-> StateAt(log, LastIndex(log)),
                   configuration |-> ConfigurationAt(log, index)],
     entries  |-> EntriesBetween(log, index + 1, LastIndex(log))]

\* For Durable: the commit index is 0, whatever the snapshot covers.
ForgetSnapshot(s) == [Follower(s) EXCEPT !.commitIndex = 0]

-----------------------------------------------------------------------------
\* Membership.

\* For IsEstablished: a leader changes the cluster at once (the bug of 2015).
AtOnce(s) == TRUE

\* For IsQuorum: learners count.
LearnersCount(configuration, S) == 2 * Cardinality(S \cap Members(configuration)) > Cardinality(configuration.voters)

\* For AdvanceCommitIndex: a removed leader continues to lead.
NeverLeave(n, s) ==
    LET Holders(i) == {n} \cup {p \in DOMAIN s.leading.matchIndex : s.leading.matchIndex[p] >= i}
        Agreed == {i \in s.commitIndex + 1..LastIndex(s.log) :
                      TermAt(s.log, i) = s.currentTerm /\ IsQuorum(Configuration(s), Holders(i))}
    IN  [s EXCEPT !.commitIndex = IF Agreed = {} THEN @ ELSE Last(Agreed)]

-----------------------------------------------------------------------------
\* Reads.

\* For MayRead: before the leader has committed an entry of its own.
ReadEarly(s) == TRUE

\* For Answered: a late answer counts for all reads that have begun since.
LateAnswer(s, m) == s.leading.round

\* For Outdated: the refusal repeats the round of the old message. This spec had that fault.
OldRound(s, m) == Refusal(s, m, LastIndex(s.log), m.round)

\* For Outdated: the same, but only for snapshots.
OldRoundOfSnapshot(s, m) == [OldRound(s, m) EXCEPT !.round = IF m.type = "InstallSnapshot" THEN @ ELSE 0]

\* For Informed: a follower leaves its leader because of a late answer. This spec had that fault.
LateRefusal(s, term) == Adopt(s, term)

\* For Answerers: no other node is asked.
NobodyIsAsked(n, s, round) == Node

\* For Campaign: a candidate counts the votes that it has only asked for.
PresumedVotes(n, s, transfer) ==
    Step(n, Tally(n, [Follower(s) EXCEPT !.currentTerm = @ + 1, !.votedFor = n, !.votesGranted = Node]), {})

\* For AdvanceCommitIndex: a leader commits by the configuration that is committed, and not by its latest one.
ByCommittedVoters(n, s) ==
    LET Holders(i) == {n} \cup {p \in DOMAIN s.leading.matchIndex : s.leading.matchIndex[p] >= i}
        Agreed == {i \in s.commitIndex + 1..LastIndex(s.log) :
                      TermAt(s.log, i) = s.currentTerm /\ IsQuorum(ConfigurationAt(s.log, s.commitIndex), Holders(i))}
    IN  [s EXCEPT !.commitIndex = IF Agreed = {} THEN @ ELSE Last(Agreed)]

\* For AppendEntriesReply: a follower acknowledges the whole log that it had.
WholeLogReply(from, to, term, success, matchIndex, matchTerm, round) ==
    [type |-> "AppendEntriesReply", from |-> from, to |-> to, term |-> term, success |-> success, round |-> round,
     matchIndex |-> IF success THEN Max(matchIndex, LastIndex(nodes[from].log)) ELSE matchIndex, matchTerm |-> matchTerm]

\* For Merge: a heartbeat cuts off the log, one entry too early.
OneTooShort(log, prev, entries) ==
    IF prev < log.snapshot.lastIndex THEN log
    ELSE [log EXCEPT !.entries = SubSeq(@, 1, prev - log.snapshot.lastIndex - IF entries = <<>> THEN 1 ELSE 0) \o entries]

\* For HandleTimeoutNow: the message may be of an earlier term.
OldTransfer(m) == Campaign(m.to, Adopt(nodes[m.to], m.term), TRUE)

\* For HoldsLease: the lease continues during a leadership transfer.
LeaseThroughTransfer(s) ==
    /\ s.role = "Leader"
    /\ s.leading.confirmed > s.leading.expired
    /\ HasCommittedInTerm(s)

-----------------------------------------------------------------------------
\* Witnesses.

\* A leader transfers its leadership: the other node starts an election on its request, and wins.
NeverTransferred ==
    ~ \E m \in network :
        /\ m.type = "RequestVote" /\ m.transfer
        /\ m.from \in Leaders /\ nodes[m.from].currentTerm = m.term

\* A node that does not know yet that it is a voter votes, and its vote decides the election.
NeverElectedByLearner ==
    ~ \E n \in Leaders, p \in Node :
        /\ p \in Configuration(nodes[n]).voters
        /\ p \notin Configuration(nodes[p]).voters
        /\ nodes[p].votedFor = n /\ nodes[p].currentTerm = nodes[n].currentTerm

\* A snapshot replaces a conflicting entry of a follower.
NeverReplacedBySnapshot ==
    [][\A n \in Node :
          LET before == nodes[n].log
              after == nodes'[n].log
          IN  after.snapshot.lastIndex > nodes[n].commitIndex => before.entries = <<>>]_mcVars

\* A batch is sent while an earlier one is in flight.
NeverPipelined ==
    ~ \E m, other \in network :
        /\ m.type = "AppendEntries" /\ other.type = "AppendEntries"
        /\ m.term = other.term /\ m.to = other.to
        /\ m.entries # <<>> /\ other.entries # <<>>
        /\ m.prevLogIndex + Len(m.entries) = other.prevLogIndex

\* A leader that hears from no quorum steps down without learning of a later term.
NeverSteppedDown ==
    [][\A n \in Leaders : nodes'[n].role = "Leader" \/ nodes'[n].currentTerm > nodes[n].currentTerm \/ Restart(n)]_mcVars
=============================================================================
