# Models that must violate a property, each as its difference from a verified one. See docs/models.md.

raft/any-entry-agrees:
  about: >-
    Planted fault: a follower appends entries after any previous entry, even if the leader has another one there. Two
    logs agree on an entry and differ before it.
  like: tiny-three-terms
  with: MaxEntries = 6  Agrees <- AnyEntry  INVARIANT LogMatching
  size: medium
  violates: LogMatching
  distinct: 38565
  depth: 27

raft/applied-twice:
  about: Without sessions, a client that times out sends its command again, and the command is applied twice.
  like: small
  module: MCRaftClients
  with: MaxTerm = 1  TheCommand = a  SPECIFICATION RetrySpec  VIEW ClientView  INVARIANT NeverAppliedTwice
  size: medium
  violates: NeverAppliedTwice
  distinct: 713
  depth: 13

raft/committed-after-timeout:
  about: >-
    Witness: a client times out, and its command is committed later. For a narrated scenario, run `quorate show
    raft-timeout-committed`.
  like: tiny-restarts
  module: MCRaftClients
  with: MaxInFlight = 3  TheCommand = a  SPECIFICATION ClientSpec  VIEW ClientView  PROPERTY NeverCommittedAfterTimeout
  size: medium
  violates: NeverCommittedAfterTimeout
  distinct: 1398
  depth: 11
  trace: client-timeout-then-committed

raft/completeness-by-entry-term:
  about: >-
    Leader Completeness, compared by the term of an entry instead of the term in which it was committed. A leader that
    was deposed lacks an entry of an earlier term that was committed since.
  like: tiny-three-terms
  with: MaxEntries = 4  INVARIANT CompletenessByEntryTerm
  size: medium
  violates: CompletenessByEntryTerm
  distinct: 67170

raft/count-old-votes:
  about: >-
    Planted fault: a candidate also counts votes of earlier terms. Two nodes lead in the same term.
  like: tiny-elections
  module: MCRaftVotes
  with: HandleRequestVoteReply <- CountOldVotes  ACTION_CONSTRAINT NoRestart  INVARIANT ElectionSafety
  size: medium
  violates: ElectionSafety
  distinct: 3195
  depth: 13

raft/cut-off-minority:
  about: >-
    A partition cuts the leader off from the two other nodes. Its clients are never answered. For a narrated scenario,
    run `quorate show raft-old-leader`.
  like: cut-off-majority
  with: PartitionedTimeout <- NoTimeout  PROPERTY MinorityAnswered
  size: modest
  violates: MinorityAnswered
  distinct: 26

raft/earlier-term-wins:
  about: >-
    Planted fault: a longer log wins a vote even if its last term is earlier. A candidate with many old entries lacks a
    committed one.
  like: tiny-three-terms
  module: MCRaftVotes
  with: MaxEntries = 4  UpToDate <- EarlierTermMayWin  INVARIANT LeaderCompleteness
  size: medium
  violates: LeaderCompleteness
  distinct: 34044
  depth: 28

raft/endless-split-vote:
  about: >-
    Without randomised timeouts, two candidates can split the vote forever: both time out together, and each votes for
    itself.
  like: liveness
  with: Node = {n1, n2}  MaxTerm = 2  MaxLog = 0  MaxEntries = 0  SPECIFICATION LockstepSpec  PROPERTY LeaderElected
  size: medium
  violates: LeaderElected
  distinct: 862

raft/first-commit:
  about: >-
    Witness: a leader is elected, an entry is committed, and every node learns it. For a narrated scenario, run `quorate
    show raft-replication`.
  like: tiny-restarts
  with: MaxInFlight = 4  INVARIANT NeverCommittedEverywhere
  size: medium
  violates: NeverCommittedEverywhere
  distinct: 16796
  depth: 15

raft/flapping:
  about: Without PreVote, a node whose link comes and goes deposes one leader after the other, forever.
  like: cut-off-majority
  module: MCRaftFlapping
  with: MaxTerm = 4  One = n1  Three = n3  SPECIFICATION FlappingSpec  PROPERTY LeaderForGood
  size: medium
  violates: LeaderForGood
  distinct: 87

raft/forget-term:
  about: >-
    Planted fault: a restarted node forgets its term and goes back to an older one.
  like: five-nodes
  with: Node = {n1, n2, n3}  Durable <- ForgetTerm  PROPERTY TermMonotonic
  violates: TermMonotonic
  distinct: 3
  depth: 3

raft/half-quorum:
  about: >-
    Planted fault: half of the nodes form a quorum. Each half of a four-node cluster elects a leader in the same term.
  like: five-nodes
  with: Node = {n1, n2, n3, n4}  IsQuorum <- HalfIsQuorum  INVARIANT ElectionSafety
  size: medium
  violates: ElectionSafety
  distinct: 2210
  depth: 11

raft/ill-typed:
  about: >-
    Planted fault: as in `stale-truncation`, a follower drops a committed entry. Here the type invariant finds it: the
    log is shorter than the commit index.
  like: tiny-restarts
  with: MaxInFlight = 3  Merge <- TruncateAlways  INVARIANT TypeOK
  size: medium
  violates: TypeOK
  distinct: 6545
  depth: 16

raft/last-word:
  about: >-
    Planted fault: a follower believes every commit index that it hears, even an old one. Its own commit index goes
    back.
  like: tiny-restarts
  with: MaxInFlight = 3  Max <- LastWord  PROPERTY CommitIndexMonotonic
  size: medium
  violates: CommitIndexMonotonic
  distinct: 4380
  depth: 15

raft/lead-on:
  about: >-
    Planted fault: a leader that hears from a newer leader does not step down. It lets the newer leader overwrite its
    log.
  like: refinement
  with: Follower <- LeadOn  PROPERTY LeaderAppendOnly
  size: medium
  violates: LeaderAppendOnly
  distinct: 1563
  depth: 16

raft/lost-suffix:
  about: >-
    Witness: a leader crashes with an uncommitted entry, and a later leader commits another entry in its place.
  like: refinement
  with: INVARIANT NeverLostSuffix
  size: medium
  violates: NeverLostSuffix
  distinct: 6715
  depth: 19
  trace: leader-crash-with-uncommitted-suffix

raft/never-truncate:
  about: >-
    Planted fault: a follower keeps an entry that conflicts with the leader's. It applies a different command than the
    committed one.
  like: refinement
  with: Command = {a, b}  Merge <- NeverTruncate
  size: medium
  violates: RefinesReplicatedLog
  distinct: 21523
  depth: 21

raft/no-commit:
  about: >-
    Planted fault: a leader never commits, so requests wait forever.
  like: liveness
  with: Node = {n1, n2}  MaxEntries = 2  MayCommit <- NoCommit  PROPERTY RequestCommitted
  size: medium
  violates: RequestCommitted
  distinct: 673

raft/no-quorum:
  about: >-
    Planted fault: no number of votes is enough. Even a stable cluster never gets a leader.
  like: liveness
  with: Node = {n1, n2}  MaxEntries = 2  IsQuorum <- NoQuorum  PROPERTY LeaderElected
  size: medium
  violates: LeaderElected
  distinct: 339

raft/overwritten:
  about: >-
    Witness: a leader overwrites the end of a follower's log, which conflicts with its own.
  like: refinement
  with: Command = {a, b}  PROPERTY NeverOverwritten
  size: medium
  violates: NeverOverwritten
  distinct: 4701
  depth: 16
  trace: conflicting-suffix-overwritten

raft/overwritten-after-timeout:
  about: >-
    Witness: a client times out, and its command is overwritten and never committed. For a narrated scenario, run
    `quorate show raft-timeout-overwritten`.
  like: refinement
  module: MCRaftClients
  with: |
    Command = {a, b}  TheCommand = a  SPECIFICATION ClientSpec  VIEW ClientView  INVARIANT NeverOverwrittenAfterTimeout
  size: medium
  violates: NeverOverwrittenAfterTimeout
  distinct: 16872
  depth: 19
  trace: client-timeout-then-overwritten

raft/primary-integrity:
  about: >-
    Where Raft and Zab differ: a Raft leader may accept a client's command before the entries of older terms are
    committed. A Zab leader delivers its initial history first.
  like: tiny-three-terms
  with: MaxTerm = 2  MaxEntries = 4  INVARIANT PrimaryIntegrity
  size: medium
  violates: PrimaryIntegrity
  distinct: 7883
  depth: 22

raft/shorter-log-wins:
  about: >-
    Planted fault: a vote depends only on the last terms of the logs. A candidate with a shorter log lacks a committed
    entry.
  like: tiny-replication
  module: MCRaftVotes
  with: MaxEntries = 5  UpToDate <- ShorterLogMayWin  INVARIANT LeaderCompleteness
  size: medium
  violates: LeaderCompleteness
  distinct: 11050
  depth: 22

raft/split-vote:
  about: >-
    Witness: every node is a candidate in the same term and is refused by another, so nobody leads. For a narrated
    scenario, run `quorate show raft-split-vote`.
  like: tiny-elections
  with: MaxTerm = 1  MaxInFlight = 9  INVARIANT NeverSplitVote
  without: ACTION_CONSTRAINT
  size: medium
  violates: NeverSplitVote
  distinct: 360
  depth: 7

raft/stale-truncation:
  about: >-
    Planted fault: a follower drops everything that follows the entries of an AppendEntries. An old message removes an
    entry that is already committed.
  like: tiny-restarts
  with: MaxInFlight = 3  Merge <- TruncateAlways  INVARIANT StateMachineSafety
  size: medium
  violates: StateMachineSafety
  distinct: 6545
  depth: 16

raft/two-leaders:
  about: >-
    Witness: two nodes lead at the same time, in different terms. The older leader does not know yet that it is deposed.
  like: tiny-elections
  with: INVARIANT NeverTwoLeaders
  without: ACTION_CONSTRAINT
  size: medium
  violates: NeverTwoLeaders
  distinct: 1166
  depth: 10

raft-complete/any-clock:
  about: Without the assumption that clocks run at about the same rate, a leader answers a stale read from its lease.
  like: lease
  with: ClocksAgree <- AnyClock  INVARIANT LeaseReadsLinearizable
  size: medium
  violates: LeaseReadsLinearizable
  distinct: 1302
  depth: 42
  trace: any-clock

raft-complete/any-entry:
  about: >-
    Planted fault: a follower appends entries after any previous entry, even if the leader has another one there. Two
    logs agree on an entry and differ before it.
  like: lease
  with: |
    MaxRound = 0  Without = {"Compact", "ChangeMembership", "TransferLeadership", "AbortTransfer", "ReadIndex",
    "LeaseExpires", "CheckQuorum", "Restart", "Removed", "Learner"}  Agrees <- AnyEntry  Arrives <- FirstInVain
    ClocksAgree <- AnyClock  INVARIANT LogMatching
  size: medium
  violates: LogMatching
  distinct: 120
  depth: 28
  trace: any-entry

raft-complete/any-log:
  about: >-
    Planted fault: a node votes without comparing logs. A candidate that lacks a committed entry becomes leader.
  like: lease
  with: |
    MaxLog = 1  MaxEntries = 3  MaxRound = 0  Without = {"Compact", "ChangeMembership", "TransferLeadership",
    "AbortTransfer", "ReadIndex", "LeaseExpires", "CheckQuorum", "Restart", "ClientRequest", "Removed", "Learner"}
    UpToDate <- AnyLog  Arrives <- FirstWithThird  Turn <- AllButFirst  ClocksAgree <- AnyClock
    INVARIANT LeaderCompleteness
  size: medium
  violates: LeaderCompleteness
  distinct: 1843
  depth: 35
  trace: any-log

raft-complete/change-at-once:
  about: >-
    Planted fault: a leader changes the members before it has committed an entry. This is the cause of `two-majorities`.
  like: pairs
  with: Chosen = {}  IsEstablished <- AtOnce  INVARIANT OneChangeAtATime
  size: modest
  violates: OneChangeAtATime
  distinct: 15

raft-complete/commits-unsynced:
  about: >-
    Planted fault: a leader commits a command that is not on its own disk yet. After a crash, no majority has it.
  like: unsynced
  with: MayBeUnsynced <- CommitsUnsynced  INVARIANT MajorityHoldsCommits
  size: medium
  violates: MajorityHoldsCommits
  distinct: 443

raft-complete/compact-all:
  about: >-
    Planted fault: a snapshot contains every command in the log, even those after the snapshot's last entry.
  like: membership-restart
  module: MCRaftCompleteFaults
  with: |
    MaxTerm = 1  Without = {"ChangeMembership", "TransferLeadership", "AbortTransfer", "ReadIndex", "LeaseExpires",
    "CheckQuorum", "Restart", "Removed", "Learner"}  Compacted <- CompactAll  INVARIANT StateMachineSafety
  size: medium
  violates: StateMachineSafety
  distinct: 247
  depth: 15
  trace: compact-all

raft-complete/deaf-leader:
  about: >-
    Planted fault: a leader without a quorum stays. It hears nobody, and its heartbeats prevent every election.
  like: sick-node
  with: CheckQuorum <- NeverCheck  PROPERTY WriteCommitted
  size: medium
  violates: WriteCommitted
  distinct: 11286

raft-complete/drop-the-rest:
  about: >-
    Planted fault: compaction also drops the entries that are not committed yet.
  like: membership-restart
  module: MCRaftCompleteFaults
  with: |
    MaxTerm = 1  Without = {"ChangeMembership", "TransferLeadership", "AbortTransfer", "ReadIndex", "LeaseExpires",
    "CheckQuorum", "Restart", "Removed", "Learner"}  Compacted <- DropTheRest  PROPERTY LeaderAppendOnly
  size: medium
  violates: LeaderAppendOnly
  distinct: 247
  depth: 15
  trace: drop-the-rest

raft-complete/drop-what-follows:
  about: >-
    Planted fault: a follower that installs a snapshot drops the entries after it, although it has acknowledged them.
  like: reads-left-behind
  with: |
    MaxTerm = 1  MaxRound = 0  Without = {"ChangeMembership", "TransferLeadership", "AbortTransfer", "ReadIndex",
    "LeaseExpires", "CheckQuorum", "Restart", "Removed", "Learner"}  Arrives <- ThirdLags  IsSlow <- WholeLog
    Installed <- DropWhatFollows  INVARIANT MatchedIsHeld
  size: medium
  violates: MatchedIsHeld
  distinct: 31287
  depth: 31
  trace: drop-what-follows

raft-complete/elected-by-learner:
  about: >-
    Witness: a node does not know yet that it is a voter, because it lacks the entry that made it one. It votes all the
    same, and its vote elects the leader.
  like: lease
  with: |
    InitialVoters = {n1, n2}  MaxRound = 0  Without = {"Compact", "TransferLeadership", "AbortTransfer", "ReadIndex",
    "LeaseExpires", "CheckQuorum", "ClientRequest", "Removed", "Learner"}  ClocksAgree <- AnyClock
    INVARIANT NeverElectedByLearner
  without: Arrives
  size: medium
  violates: NeverElectedByLearner
  distinct: 859
  depth: 29
  trace: elected-by-learner

raft-complete/emptied:
  about: >-
    Planted fault: the founder of a cluster that has grown loses its disk, and comes back under its old name. It is a
    quorum of the first configuration, so it elects itself, and commits other entries.
  like: learners
  module: MCRaftCompleteFaults
  with: |
    Without = {"Compact", "TransferLeadership", "AbortTransfer", "ReadIndex", "LeaseExpires", "CheckQuorum"}
    Durable <- ForgetAll  INVARIANT StateMachineSafety
  size: medium
  violates: StateMachineSafety
  distinct: 2907

raft-complete/empty-voter:
  about: >-
    Planted fault: a node becomes a voter before it has caught up. A leader may need it for a quorum, and then commits
    nothing until it has the log.
  like: learners
  module: MCRaftCompleteFaults
  with: HasCaughtUp <- AnyNode  PROPERTY VotersHaveCaughtUp
  size: modest
  violates: VotersHaveCaughtUp
  distinct: 7

raft-complete/forget-term:
  about: >-
    Planted fault: a restarted node forgets its term and goes back to an older one.
  like: earlier-entries
  module: MCRaftCompleteFaults
  with: MaxBatch = 2  Window = 2  MaxTerm = 1  MaxEntries = 4  Durable <- ForgetTerm  PROPERTY TermMonotonic
  size: medium
  violates: TermMonotonic
  distinct: 22
  depth: 6
  trace: forget-term

raft-complete/forget-vote:
  about: >-
    Planted fault: a restarted node forgets a vote that can still count.
  like: pairs
  with: Chosen = {}  Durable <- ForgetVote  INVARIANT VotesAreRemembered
  size: modest
  violates: VotesAreRemembered
  distinct: 7

raft-complete/go-along:
  about: >-
    Planted fault: a node that grants a pre-vote also moves to the candidate's next term. A pre-vote must change
    nothing.
  like: stale-candidates
  module: MCRaftCompleteFaults
  with: MaxTerm = 1  MaxInFlight = 2  HandlePreVote <- GoAlong  PROPERTY GrantsBindNobody
  size: modest
  violates: GrantsBindNobody
  distinct: 4
  depth: 3
  trace: go-along

raft-complete/half-quorum:
  about: >-
    Planted fault: half of the voters form a quorum. Each of two nodes becomes leader in the same term.
  like: stale-candidates
  module: MCRaftCompleteFaults
  with: MaxTerm = 1  MaxInFlight = 2  IsQuorum <- HalfIsQuorum  INVARIANT ElectionSafety
  size: modest
  violates: ElectionSafety
  distinct: 3
  depth: 3
  trace: half-quorum

raft-complete/half-quorum-log:
  about: >-
    Planted fault: half of the voters form a quorum. Two different logs are committed.
  like: pipeline
  module: MCRaftCompleteFaults
  with: |
    Command = {a, b}  MaxBatch = 2  MaxLog = 2  MaxEntries = 4  IsQuorum <- HalfIsQuorum  PROPERTY RefinesReplicatedLog
  size: medium
  violates: RefinesReplicatedLog
  distinct: 25
  depth: 5
  trace: half-quorum-refinement

raft-complete/ill-typed:
  about: >-
    Planted fault: a restarted node sets its commit index to 0, which is below the last entry of its snapshot.
  like: snapshots-restart
  module: MCRaftCompleteFaults
  with: |
    Node = {n1}  MaxLog = 1  MaxEntries = 1  Without = {"ChangeMembership", "TransferLeadership", "AbortTransfer",
    "ReadIndex", "LeaseExpires", "CheckQuorum", "ClientRequest", "Removed", "Learner"}  Durable <- ForgetSnapshot
    INVARIANT TypeOK
  size: modest
  violates: TypeOK
  distinct: 5
  depth: 4
  trace: forget-snapshot

raft-complete/keeps-tail:
  about: >-
    Planted fault: a follower keeps its entries after a snapshot that they conflict with. Its log mixes two histories.
  like: pairs-late
  with: Delayed = {}  Installed <- KeepsTail  INVARIANT LogsHaveOneHistory
  size: medium
  violates: LogsHaveOneHistory
  distinct: 1244

raft-complete/last-word:
  about: >-
    Planted fault: a leader believes every answer of a follower, even an old one. Its match index for the follower goes
    back.
  like: pipeline
  module: MCRaftCompleteFaults
  with: MaxBatch = 2  MaxLog = 2  MaxEntries = 4  MaxInFlight = 3  Matched <- LastWord  PROPERTY MatchIndexMonotonic
  size: medium
  violates: MatchIndexMonotonic
  distinct: 4818
  depth: 18
  trace: last-word

raft-complete/late-answer:
  about: >-
    Planted fault: a late answer to an earlier message confirms a newer read. The read is stale.
  like: reads-left-behind
  with: Answered <- LateAnswer
  size: medium
  violates: ReadsLinearizable
  distinct: 9628
  depth: 39
  trace: late-answer

raft-complete/late-refusal:
  about: >-
    Planted fault, which this spec once had: a follower adopts the term of a late refusal. It leaves a leader whose
    lease relies on it.
  like: pairs-late
  with: Chosen = {"LeaseAndCandidate"}  Delayed = {}  Informed <- LateRefusal  PROPERTY ContactIsKept
  size: medium
  violates: ContactIsKept
  distinct: 62

raft-complete/late-snapshot:
  about: >-
    Planted fault: a follower installs an old snapshot over a newer log. Its commit index goes back.
  like: snapshots
  module: MCRaftCompleteFaults
  with: MaxTerm = 1  MaxInFlight = 3  IsLate <- NeverLate  Installed <- DropWhatFollows  PROPERTY CommitIndexMonotonic
  size: medium
  violates: CommitIndexMonotonic
  distinct: 3162
  depth: 15
  trace: late-snapshot

raft-complete/learner-ahead:
  about: >-
    Planted fault: a new leader sends entries to a learner before it has committed any. If it stops then, the learner has
    the best log, and nobody can be elected.
  like: promotion
  with: MayGetEntries <- AllGetEntries
  size: modest
  violates: SomebodyCanWin
  distinct: 938
  trace: learner-ahead

raft-complete/learner-gives-up:
  about: >-
    Planted fault: a demoted node with the best log hears that its demotion is committed, and stands no more. Nobody can be
    elected without the latest leader.
  like: second-promotion
  with: AfterCommit <- AlwaysAware
  size: modest
  violates: SomebodyCanWin
  distinct: 1242
  trace: learner-gives-up

raft-complete/learner-refuses:
  about: >-
    Planted fault: a node refuses to vote because it does not know yet that it is a voter. The cluster never gets a new
    leader.
  like: learner-votes
  with: GrantsPreVote <- OnlyVotersVote
  size: modest
  violates: AnotherLeads
  distinct: 7
  trace: learner-refuses

raft-complete/learners-count:
  about: >-
    Planted fault: learners count towards a quorum. The next leader lacks a committed entry.
  like: lease
  with: |
    Node = {n1, n2, n3, n4}  MaxEntries = 8  MaxRound = 0  Without = {"Compact", "TransferLeadership", "AbortTransfer",
    "ReadIndex", "LeaseExpires", "CheckQuorum", "Restart", "ClientRequest", "Removed"}  Fourth = n4
    IsQuorum <- LearnersCount  MayBecome <- FirstAddsLearner  Arrives <- ToLearner  ClocksAgree <- AnyClock
    INVARIANT LeaderCompleteness
  size: medium
  violates: LeaderCompleteness
  distinct: 984
  depth: 37
  trace: learners-count

raft-complete/lease-through-transfer:
  about: >-
    Planted fault: a leader still reads by lease after it has asked another node to take over. The read is stale.
  like: lease-transfer
  with: HoldsLease <- LeaseThroughTransfer  INVARIANT LeaseReadsLinearizable
  size: medium
  violates: LeaseReadsLinearizable
  distinct: 10448
  depth: 39
  trace: lease-through-transfer

raft-complete/matched-by-index:
  about: >-
    Planted fault: a follower accepts any entry before the new ones. The leader counts an entry that the follower does
    not have.
  like: pairs-late
  with: Chosen = {"LeaderSkips"}  Delayed = {}  Agrees <- AnyEntry  INVARIANT MatchedAgrees
  size: medium
  violates: MatchedAgrees
  distinct: 91

raft-complete/never-further-back:
  about: >-
    Planted fault: a leader never goes back behind what a follower has acknowledged. If the follower has lost an entry,
    it refuses all messages forever.
  like: lost-end
  with: NextAfterRefusal <- NeverFurtherBack
  size: modest
  violates: CatchesUp
  distinct: 6

raft-complete/never-leave:
  about: >-
    Planted fault: a leader keeps leading after its own removal is committed.
  like: membership
  module: MCRaftCompleteFaults
  with: Node = {n1, n2}  MaxEntries = 4  AdvanceCommitIndex <- NeverLeave  INVARIANT LeadersAreVoters
  size: medium
  violates: LeadersAreVoters
  distinct: 329
  depth: 19
  trace: never-leave

raft-complete/no-check-quorum:
  about: >-
    Planted fault: a leader keeps leading although no quorum answers it.
  like: sick-node
  with: CheckQuorum <- NeverCheck  PROPERTY StepsDown
  size: medium
  violates: StepsDown
  distinct: 11286
  trace: no-check-quorum

raft-complete/no-flow-control:
  about: >-
    Planted fault: a leader ignores the limit on entries in flight.
  like: batches
  module: MCRaftCompleteFaults
  with: MaxEntries = 6  Batch <- AllThereIs  INVARIANT FlowControl
  size: medium
  violates: FlowControl
  distinct: 529
  depth: 18
  trace: no-flow-control

raft-complete/no-pre-vote:
  about: >-
    Planted fault: a node starts an election without asking. A sick node raises its term again and again.
  like: sick-node
  with: Timeout <- StandAtOnce  INVARIANT TermsBounded
  size: medium
  violates: TermsBounded
  distinct: 813

raft-complete/nobody-is-asked:
  about: >-
    Planted fault: a leader answers a read without asking a quorum. The read is stale.
  like: reads-left-behind
  with: MaxInFlight = 12  Answerers <- NobodyIsAsked
  without: IsSlow
  size: medium
  violates: ReadsLinearizable
  distinct: 838
  depth: 39
  trace: nobody-is-asked

raft-complete/old-round:
  about: >-
    Planted fault, which this spec once had: a refusal repeats the round of a message from an earlier term. The same
    node leads again, and has an answer to a round that has not begun.
  like: pairs-late
  with: Chosen = {"ReadsReelection"}  Delayed = {"ReadsReelection"}  Outdated <- OldRound  INVARIANT AnswersFollowRounds
  size: medium
  violates: AnswersFollowRounds
  distinct: 381

raft-complete/old-round-of-snapshot:
  about: The planted fault of `old-round`, with a late snapshot. It shows before anybody leads again.
  like: pairs-late
  with: |
    Chosen = {"ReadsSnapshots"}  Delayed = {"ReadsSnapshots"}  Outdated <- OldRoundOfSnapshot  PROPERTY RoundsStayInTerm
  size: medium
  violates: RoundsStayInTerm
  distinct: 230

raft-complete/only-voters-stand:
  about: >-
    Planted fault: a node stands for election only if its latest configuration lists it as a voter. No other node can be
    elected, so the cluster never gets a leader.
  like: demoted
  with: MayStand <- OnlyVotersStand
  size: modest
  violates: SomebodyLeads
  distinct: 5
  trace: only-voters-stand

raft-complete/pipelined:
  about: >-
    Witness: a leader sends a batch while the previous one is still in flight.
  like: pipeline
  module: MCRaftCompleteFaults
  with: MaxEntries = 6  MaxInFlight = 3  INVARIANT NeverPipelined
  size: medium
  violates: NeverPipelined
  distinct: 418
  depth: 11
  trace: pipelined

raft-complete/read-early:
  about: >-
    Planted fault: a new leader answers reads before it has committed an entry of its own. It misses what an earlier
    leader committed.
  like: reads-transfer
  module: MCRaftCompleteFaults
  with: |
    Without = {"Compact", "ChangeMembership", "TransferLeadership", "AbortTransfer", "LeaseExpires", "CheckQuorum",
    "ClientRequest", "Removed", "Learner"}  MayRead <- ReadEarly  PROPERTY ReadsLinearizable
  size: medium
  violates: ReadsLinearizable
  distinct: 7730
  depth: 31
  trace: read-early

raft-complete/regards:
  about: >-
    Planted fault: a node that has a leader still answers the vote requests of other candidates. A candidate deposes the
    leader.
  like: stale-candidates
  module: MCRaftCompleteFaults
  with: Disregards <- Regards  PROPERTY CandidatesDeposeNobody
  size: medium
  violates: CandidatesDeposeNobody
  distinct: 1332
  depth: 14
  trace: regards

raft-complete/replaced-by-snapshot:
  about: >-
    Witness: a snapshot replaces entries in a follower's log.
  like: lease
  with: |
    MaxRound = 0  Without = {"ChangeMembership", "TransferLeadership", "AbortTransfer", "ReadIndex", "LeaseExpires",
    "CheckQuorum", "ClientRequest", "Removed", "Learner"}  ClocksAgree <- AnyClock  PROPERTY NeverReplacedBySnapshot
  without: Arrives
  size: medium
  violates: NeverReplacedBySnapshot
  distinct: 8548
  depth: 31
  trace: replaced-by-snapshot

raft-complete/send-and-believe:
  about: >-
    Planted fault: a leader that pipelines batches assumes that a follower holds everything it was sent.
  like: stale-candidates
  module: MCRaftCompleteFaults
  with: MaxTerm = 1  MaxInFlight = 2  SendAppendEntries <- SendAndBelieve  INVARIANT MatchedIsHeld
  size: medium
  violates: MatchedIsHeld
  distinct: 39
  depth: 9
  trace: send-and-believe

raft-complete/slow-backtracking:
  about: >-
    Planted fault, which this spec once had: after a refusal, the leader goes back by one entry only.
  like: pairs-late
  with: Chosen = {"LeaderSkips"}  Delayed = {}  AgreesAtMost <- OneByOne  INVARIANT IsAsExpected
  size: medium
  violates: IsAsExpected
  distinct: 92

raft-complete/stands-at-once:
  about: >-
    Planted fault: without PreVote, a node whose link comes and goes deposes the leader.
  like: sick-node
  with: Timeout <- StandAtOnce  INVARIANT UndisturbedLeader
  size: medium
  violates: UndisturbedLeader
  distinct: 13387
  trace: stands-at-once

raft-complete/stands-by-committed:
  about: >-
    Planted fault: a node stands for election only if its latest configuration, or the last one that it knows to be
    committed, lists it as a voter. After a restart it knows too little, and the cluster never gets a leader.
  like: demoted
  with: MayStand <- ByCommitted
  size: modest
  violates: SomebodyLeads
  distinct: 5
  trace: stands-by-committed

raft-complete/stays-in-contact:
  about: >-
    Planted fault: a node that may not stand for election never notices that its leader is gone, and so refuses to vote.
    The cluster never gets a new leader.
  like: learner-votes
  with: Timeout <- StayInContact
  violates: AnotherLeads
  distinct: 2

raft-complete/stepped-down:
  about: >-
    Witness: a leader steps down because no quorum answers it.
  like: stale-candidates
  module: MCRaftCompleteFaults
  with: |
    MaxTerm = 1  MaxInFlight = 2  Without = {"Compact", "ChangeMembership", "TransferLeadership", "AbortTransfer",
    "ReadIndex", "LeaseExpires", "Restart", "ClientRequest", "Removed", "Learner"}  PROPERTY NeverSteppedDown
  size: medium
  violates: NeverSteppedDown
  distinct: 245
  depth: 15
  trace: stepped-down

raft-complete/term-zero:
  about: >-
    Planted fault: missing entries and compacted entries both count as term 0, so they match. A follower marks an entry
    as committed that it does not have.
  like: whole-medium
  module: MCRaftCompleteFaults
  with: |
    MaxRound = 0  Without = {"TransferLeadership", "AbortTransfer", "ReadIndex", "LeaseExpires", "CheckQuorum",
    "Restart", "ClientRequest", "Removed"}  TermAt <- TermOrZero  Agrees <- SameTerm  IsCompacted <- NeverCompacted
    EntriesBetween <- HeldBetween  INVARIANT StateMachineSafety
  size: medium
  violates: StateMachineSafety
  distinct: 41
  depth: 6
  trace: term-zero

raft-complete/transferred:
  about: >-
    Witness: a leader transfers leadership to the other node.
  like: stale-candidates
  module: MCRaftCompleteFaults
  with: |
    Without = {"Compact", "ChangeMembership", "ReadIndex", "LeaseExpires", "CheckQuorum", "Restart", "ClientRequest",
    "Removed", "Learner"}  INVARIANT NeverTransferred
  size: medium
  violates: NeverTransferred
  distinct: 9257
  depth: 19
  trace: transfer

raft-complete/two-majorities:
  about: >-
    Without the fix of 2015, two leaders may each change the membership before they have committed an entry of their
    own. Quorums of the two configurations do not overlap, and two logs are committed.
  like: membership-restart
  module: MCRaftFocus
  with: |
    Node = {n1, n2, n3, n4, n5}  InitialVoters = {n1, n2, n3, n4}  MaxTerm = 3  MaxLog = 4  MaxEntries = 20
    MaxInFlight = 20  First = n1  Second = n2  Third = n3  Fourth = n4  Fifth = n5  IsEstablished <- AtOnce
    MayBecome <- OneAddsOneRemoves  Turn <- TwoLeaders  Arrives <- InThreeTerms  ClocksAgree <- AnyClock
    SPECIFICATION FocusSpec  VIEW LeaseView  INVARIANT StateMachineSafety
  without: SYMMETRY
  size: medium
  violates: StateMachineSafety
  distinct: 42626
  depth: 104
  trace: two-majorities

raft-complete/without-configuration:
  about: >-
    Planted fault: a snapshot leaves out the latest change of membership.
  like: whole-medium
  module: MCRaftCompleteFaults
  with: |
    MaxRound = 0  Without = {"TransferLeadership", "AbortTransfer", "ReadIndex", "LeaseExpires", "CheckQuorum",
    "Restart", "ClientRequest", "Removed"}  Compacted <- WithoutConfiguration  INVARIANT StateMachineSafety
  size: modest
  violates: StateMachineSafety
  distinct: 10
  depth: 4
  trace: without-configuration

raft-rules/acknowledge-late:
  about: >-
    Without NoLaterVote, a node acknowledges an entry after it has voted in a later term. The new leader lacks the
    entry, which the old one commits.
  like: proof
  with: Node = {n1}  Config = {{n1}}  MaxLog = 1  NoLaterVote <- Dropped2  INVARIANT LeaderCompleteness
  size: medium
  violates: LeaderCompleteness
  distinct: 35

raft-rules/any-change:
  about: >-
    Without SmallChange, a leader replaces the only voter by another node. One commits an entry, and the other elects a
    leader that lacks it.
  like: proof
  with: SmallChange <- Dropped2  INVARIANT LeaderCompleteness
  size: medium
  violates: LeaderCompleteness
  distinct: 426

raft-rules/any-log:
  about: >-
    Without UpToDate, a node votes for a candidate that lacks a committed entry.
  like: proof
  with: Node = {n1}  Config = {{n1}}  MaxLog = 1  UpToDate <- Dropped3  INVARIANT LeaderCompleteness
  size: medium
  violates: LeaderCompleteness
  distinct: 35

raft-rules/change-at-once:
  about: >-
    Without Established, two leaders each change the members before they have committed an entry, and the quorums of
    their configurations do not meet. This is the bug of 2015.
  like: proof
  with: InitialConfig = {n1, n2}  MaxTerm = 3  MaxLog = 1  Established <- Dropped1  INVARIANT LeaderCompleteness
  size: medium
  violates: LeaderCompleteness
  distinct: 3093

raft-rules/commit-alone:
  about: >-
    Without Replicated, a leader commits an entry that no quorum holds.
  like: proof
  with: Node = {n1}  Config = {{n1}}  MaxLog = 1  Replicated <- Dropped3  INVARIANT LeaderCompleteness
  size: medium
  violates: LeaderCompleteness
  distinct: 32

raft-rules/commit-by-counting:
  about: >-
    Without OwnTerm, a leader commits an entry of an earlier term because a quorum holds it. A later leader lacks the
    entry, as in Figure 8.
  like: proof
  with: Node = {n1}  Config = {{n1}}  MaxTerm = 3  MaxLog = 1  OwnTerm <- Dropped2  INVARIANT LeaderCompleteness
  size: medium
  violates: LeaderCompleteness
  distinct: 210

raft-rules/entries-without-leader:
  about: >-
    Without HasLeader, an entry is made and committed in a term for which nobody was elected.
  like: proof
  with: Node = {n1}  Config = {{n1}}  MaxLog = 1  HasLeader <- Dropped1  INVARIANT Agreement
  size: medium
  violates: Agreement
  distinct: 166

raft-rules/lead-again:
  about: >-
    Without LeadsOnce, a leader begins its term again, and commits another command at the same index.
  like: proof
  with: |
    Node = {n1}  Config = {{n1}}  Command = {a, b}  MaxTerm = 1  MaxLog = 1  LeadsOnce <- Dropped2  INVARIANT Agreement
  size: modest
  violates: Agreement
  distinct: 19

raft-rules/own-entries:
  about: >-
    Without OlderEntries, a candidate has entries of the term that it wants to lead. They name new voters, who have not
    voted in it yet.
  like: proof
  with: Candidates = {n1, n2}  MaxTerm = 1  MaxLog = 3  OlderEntries <- Dropped2  INVARIANT ElectionSafety
  size: medium
  violates: ElectionSafety
  distinct: 1579

raft-rules/two-changes:
  about: >-
    Without OneAtATime, a leader adds a voter and removes the old one, without a commit in between. The old voter elects
    a leader that lacks what the new one commits.
  like: proof
  with: MaxLog = 3  OneAtATime <- Dropped1  INVARIANT LeaderCompleteness
  size: medium
  violates: LeaderCompleteness
  distinct: 5218

raft-rules/two-votes:
  about: >-
    Without OneVote, a node votes for two candidates in one term, and both lead.
  like: proof
  with: Candidates = {n1, n2}  MaxTerm = 1  MaxLog = 0  OneVote <- Dropped3  INVARIANT ElectionSafety
  size: modest
  violates: ElectionSafety
  distinct: 8

raft-rules/unelected:
  about: >-
    Without Elected, a candidate leads without the votes of a quorum.
  like: proof
  with: Candidates = {n1, n2}  MaxTerm = 1  MaxLog = 0  Elected <- Dropped3  INVARIANT ElectionSafety
  violates: ElectionSafety
  distinct: 6

raft-rules/new-voters:
  about: >-
    Witness: a leader commits an entry, and then another one with other voters.
  like: proof
  with: INVARIANT NeverCommittedByOthers
  size: medium
  violates: NeverCommittedByOthers
  distinct: 256

raft/rules-any-log:
  about: >-
    The planted fault of `any-log-wins` breaks the rules with the vote.
  like: rules
  with: UpToDate <- AnyLog
  size: medium
  violates: KeepsRules
  distinct: 951

raft/rules-by-counting:
  about: >-
    The planted fault of `commit-by-counting` breaks the rules with the commit, two terms before an entry is lost.
  like: rules
  with: MayCommit <- CommitByCounting
  size: medium
  violates: KeepsRules
  distinct: 8284

raft/rules-forget-vote:
  about: >-
    The planted fault of `forget-vote` breaks the rules with the second vote.
  like: rules
  with: Durable <- ForgetVote
  size: medium
  violates: KeepsRules
  distinct: 6

raft/rules-second-leader:
  about: >-
    Witness: in the model `rules`, two leaders commit one after the other.
  like: rules
  with: INVARIANT NeverSecondCommitter
  size: medium
  violates: NeverSecondCommitter
  distinct: 13590

raft-complete/rules-any-entry:
  about: >-
    The planted fault of `any-entry` breaks the rules.
  like: rules
  with: Chosen = {"LeaderSkips"}  Agrees <- AnyEntry  INVARIANT KeepsRules
  size: medium
  violates: KeepsRules
  distinct: 127

raft-complete/rules-change-at-once:
  about: >-
    The planted fault of `two-majorities` breaks the rules with the first change.
  like: rules
  with: Chosen = {}  Surprised = {"Start"}  IsEstablished <- AtOnce  INVARIANT KeepsRules
  size: medium
  violates: KeepsRules
  distinct: 40

raft-complete/rules-learners-count:
  about: >-
    The planted fault of `learners-count` breaks the rules with the commit.
  like: rules
  with: Chosen = {"ReadsMembership"}  IsQuorum <- LearnersCount  INVARIANT KeepsRules
  size: medium
  violates: KeepsRules
  distinct: 66

raft-complete/rules-second-leader:
  about: >-
    Witness: in the model `rules`, two leaders commit one after the other.
  like: rules
  with: INVARIANT NeverSecondCommitter
  size: medium
  violates: NeverSecondCommitter
  distinct: 682

raft-complete/unanswered-round:
  about: "Planted fault: a leader confirms a round of reads that no quorum has answered."
  like: pairs-late
  with: Chosen = {"ReadsSnapshots"}  Delayed = {}  Answerers <- NobodyIsAsked  PROPERTY ReadsAskAQuorum
  size: modest
  violates: ReadsAskAQuorum
  distinct: 26

raft-complete/presumed-votes:
  about: "Planted fault: a candidate leads before any vote has arrived."
  like: pairs-late
  with: Chosen = {"ReadsSnapshots"}  Delayed = {}  Campaign <- PresumedVotes  PROPERTY LeadersAreElected
  size: modest
  violates: LeadersAreElected
  distinct: 6

raft-complete/old-transfer:
  about: "Planted fault: a late TimeoutNow starts an election, although a later leader may hold a lease."
  like: pairs-late
  with: HandleTimeoutNow <- OldTransfer  CHECK_DEADLOCK FALSE  PROPERTY TransfersStayInTerm
  size: medium
  violates: TransfersStayInTerm
  distinct: 9349

raft-complete/old-voters-commit:
  about: "Planted fault: a leader commits a change with the quorum of the configuration before it."
  like: pairs-late
  with: AdvanceCommitIndex <- ByCommittedVoters  CHECK_DEADLOCK FALSE  PROPERTY CommitsAskAQuorum
  size: medium
  violates: CommitsAskAQuorum
  distinct: 296

raft-complete/overeager-reply:
  about: "Planted fault: a follower acknowledges entries that it has not compared with the leader's."
  like: pairs-late
  with: AppendEntriesReply <- WholeLogReply  CHECK_DEADLOCK FALSE  PROPERTY OnlySentIsMatched
  size: medium
  violates: OnlySentIsMatched
  distinct: 4461

raft-complete/overwritten-tail:
  about: "Planted fault: a follower drops entries that agree with those of its leader."
  like: pairs-late
  with: Merge <- OneTooShort  CHECK_DEADLOCK FALSE  PROPERTY OnlyConflictsTruncate
  size: medium
  violates: OnlyConflictsTruncate
  distinct: 172

raft-complete/rules-overeager-reply:
  about: >-
    A follower acknowledges its whole log, with entries that this leader has not sent.
  like: rules-late
  with: AppendEntriesReply <- WholeLogReply  INVARIANT KeepsRules
  size: medium
  violates: KeepsRules
  distinct: 13760

raft-complete/rules-without-configuration:
  about: >-
    A snapshot forgets a change of the voters.
  like: rules
  with: Compacted <- WithoutConfiguration  INVARIANT KeepsRules
  size: medium
  violates: KeepsRules
  distinct: 894

raft-complete/rules-joined-round:
  about: >-
    A read joins a round that is in flight. Answers from before the read would confirm it.
  like: rules
  with: Chosen = {"ReadsMembership"}  Surprised = {"ReadsMembership"}  ReadIndex <- JoinRound  INVARIANT KeepsRules
  size: medium
  violates: KeepsRules
  distinct: 107

raft-log-rules/term-goes-back:
  about: >-
    Without IsLater, a node returns to an earlier term, and acknowledges there after a later vote.
  like: proof
  with: Node = {n1}  Term = {1, 2}  IsLater <- Dropped2  PROPERTY RefinesBase
  size: medium
  violates: RefinesBase
  distinct: 72

raft-log-rules/any-term:
  about: >-
    Without IsCurrent, a node takes the entries of a leader whose term it has left.
  like: proof
  with: Node = {n1}  Term = {1, 2}  IsCurrent <- Dropped2  PROPERTY RefinesBase
  size: medium
  violates: RefinesBase
  distinct: 52

raft-log-rules/unasked-vote:
  about: >-
    Without IsRequested, a node votes for a log that the candidate does not have.
  like: proof
  with: Node = {n1}  IsRequested <- Dropped3  PROPERTY RefinesBase
  size: medium
  violates: RefinesBase
  distinct: 24

raft-log-rules/leads-again:
  about: >-
    Without Stands, a restarted leader wins its term again with the old votes, and makes another entry.
  like: proof
  with: Command = {a, b}  Stands <- Dropped1  INVARIANT LogMatching
  size: medium
  violates: LogMatching
  distinct: 214

raft-log-rules/unelected:
  about: >-
    Without Elected, two candidates lead one term.
  like: proof
  with: Candidates = {n1, n2}  Elected <- Dropped2  INVARIANT ElectionSafety
  size: medium
  violates: ElectionSafety
  distinct: 64

raft-log-rules/two-votes:
  about: >-
    Without OneVote, a node elects two leaders in one term.
  like: proof
  with: Candidates = {n1, n2}  OneVote <- Dropped3  INVARIANT ElectionSafety
  size: medium
  violates: ElectionSafety
  distinct: 131

raft-log-rules/any-log:
  about: >-
    Without UpToDate, a node elects a candidate that lacks a committed entry.
  like: proof
  with: Term = {1, 2}  Candidates = {n1, n2}  UpToDate <- Dropped2  INVARIANT LeaderCompleteness
  size: medium
  violates: LeaderCompleteness
  distinct: 7604

raft-log-rules/longer-log-wins:
  about: >-
    A node votes by the length of a log, whatever its last term.
  like: proof
  with: Term = {1, 2, 3}  Candidates = {n1, n2}  UpToDate <- LongerWins  INVARIANT LeaderCompleteness
  size: medium
  violates: LeaderCompleteness
  distinct: 734269

raft-log-rules/follower-appends:
  about: >-
    Without Leads, a follower appends an entry of its own.
  like: proof
  with: Command = {a, b}  Leads <- Dropped2  INVARIANT LogMatching
  size: medium
  violates: LogMatching
  distinct: 30

raft-log-rules/any-entry:
  about: >-
    AppendEntries ignores prevLogTerm, and appends to another history.
  like: proof
  with: Term = {1, 2}  Candidates = {n1, n2}  MaxLog = 2  Agrees <- AnyEntry  INVARIANT StateMachineSafety
  size: medium
  violates: StateMachineSafety
  distinct: 105460

raft-log-rules/never-truncates:
  about: >-
    A follower keeps an entry that conflicts with its leader's, and acknowledges it.
  like: proof
  with: Term = {1, 2}  Candidates = {n1, n2}  HasAll <- NeverTruncate  INVARIANT NodesKeepAcks
  size: medium
  violates: NodesKeepAcks
  distinct: 11119

raft-log-rules/always-truncates:
  about: >-
    A late message makes a node drop an entry that it has acknowledged.
  like: proof
  with: HasAll <- TruncateAlways  INVARIANT NodesKeepAcks
  size: medium
  violates: NodesKeepAcks
  distinct: 32

raft-log-rules/any-change:
  about: >-
    Without SmallChange, a leader replaces the only voter by another node.
  like: proof
  with: Config = {{n1}, {n1, n2}, {n2}}  MaxLog = 2  SmallChange <- Dropped2  PROPERTY RefinesBase
  size: medium
  violates: RefinesBase
  distinct: 61

raft-log-rules/two-changes:
  about: >-
    Without OneAtATime, a leader begins a change before the last one is committed.
  like: proof
  with: Node = {n1}  MaxLog = 3  OneAtATime <- Dropped1  PROPERTY RefinesBase
  size: medium
  violates: RefinesBase
  distinct: 78

raft-log-rules/change-at-once:
  about: >-
    Without Established, a leader changes the members before it has committed an entry.
  like: proof
  with: Node = {n1}  Established <- Dropped1  PROPERTY RefinesBase
  size: medium
  violates: RefinesBase
  distinct: 9

raft-log-rules/loses-acknowledged:
  about: >-
    Without KeepsPromises, a restart loses a committed entry.
  like: proof
  with: Node = {n1}  Term = {1, 2}  KeepsPromises <- Dropped2  INVARIANT LeaderCompleteness
  size: medium
  violates: LeaderCompleteness
  distinct: 140

raft-snapshot-rules/compacts-all:
  about: >-
    Without IsApplied, a snapshot covers an entry that is not committed.
  like: proof
  with: Node = {n1}  IsApplied <- Dropped2  INVARIANT SnapshotsAreCommitted
  size: medium
  violates: SnapshotsAreCommitted
  distinct: 10

raft-snapshot-rules/any-term:
  about: >-
    Without IsCurrent, a node installs the snapshot of a leader of another term.
  like: proof
  with: IsCurrent <- Dropped2  PROPERTY RefinesBase
  size: medium
  violates: RefinesBase
  distinct: 42

raft-snapshot-rules/skips-the-check:
  about: >-
    A node skips the consistency check behind its snapshot, too.
  like: proof
  with: Term = {1, 2}  Candidates = {n1, n2}  IsInside <- AnyEntry  INVARIANT NodesKeepAcks
  size: medium
  violates: NodesKeepAcks
  distinct: 12077

raft-snapshot-rules/uncommitted:
  about: >-
    Without IsAnnounced, a leader sends a snapshot of an entry that is not committed.
  like: proof
  with: IsAnnounced <- Dropped2  PROPERTY RefinesBase
  size: medium
  violates: RefinesBase
  distinct: 20

raft-snapshot-rules/late-snapshot:
  about: >-
    A late snapshot replaces a newer one.
  like: proof
  with: Node = {n1}  MaxLog = 2  IsLate <- NeverLate  PROPERTY SnapshotsOnlyGrow
  size: medium
  violates: SnapshotsOnlyGrow
  distinct: 70

raft-snapshot-rules/drops-the-rest:
  about: >-
    A snapshot makes a node drop an acknowledged entry that follows it.
  like: proof
  with: Node = {n1}  MaxLog = 2  KeepsRest <- DropsRest  INVARIANT NodesKeepAcks
  size: medium
  violates: NodesKeepAcks
  distinct: 69

raft-read-rules/read-early:
  about: >-
    Without Established, a new leader serves a read before it knows what is committed.
  like: proof
  with: Term = {1, 2}  Established <- Dropped1  INVARIANT ReadsLinearizable
  size: medium
  violates: ReadsLinearizable
  distinct: 852

raft-read-rules/old-round:
  about: >-
    Without SameTerm, an answer repeats the round of an earlier term. The same node leads again, is deposed, and takes
    that answer for a later read. RaftComplete.tla once had this fault.
  like: proof
  with: >-
    Node = {n1, n2}  Term = {1, 2, 3}  Candidates = {n1, n2}  MaxLog = 3  SameTerm <- Dropped2  ACTION_CONSTRAINT Straight
    INVARIANT ReadsLinearizable
  size: medium
  violates: ReadsLinearizable
  distinct: 7948

raft-read-rules/answers-the-deposed:
  about: >-
    Without IsCurrent, a node answers for a term that it has left, and a deposed leader serves a stale read.
  like: proof
  with: >-
    Node = {n1, n2}  Term = {1, 2}  Candidates = {n1, n2}  MaxLog = 2  IsCurrent <- Dropped2  ACTION_CONSTRAINT Straight
    INVARIANT ReadsLinearizable
  size: medium
  violates: ReadsLinearizable
  distinct: 171

raft-read-rules/asks-nobody:
  about: >-
    Without IsAnswered, a deposed leader serves a stale read.
  like: proof
  with: >-
    Node = {n1, n2}  Term = {1, 2}  Candidates = {n1, n2}  MaxLog = 2  IsAnswered <- Dropped2  ACTION_CONSTRAINT Straight
    INVARIANT ReadsLinearizable
  size: medium
  violates: ReadsLinearizable
  distinct: 188

raft-member-rules/two-voters:
  about: >-
    Without OneVoter, one voter leaves and another joins in the same change.
  like: proof
  with: Node = {n1, n2}  OneVoter <- Dropped2  PROPERTY RefinesBase
  size: medium
  violates: RefinesBase
  distinct: 64

rosters/by-generation:
  about: >-
    Planted fault: the term of a decision does not count. A deposed leader's late decision shuts out a voter. Our server
    once did this.
  like: small
  with: IsNewer <- HasHigherGeneration  IsOwn <- Always  INVARIANT VotersAreAccepted
  violates: VotersAreAccepted
  distinct: 631

rosters/unconfirmed:
  about: >-
    Planted fault: a leader lets a learner vote, and has not overruled the earlier leaders.
  like: medium
  with: IsOwn <- Always  INVARIANT VotersAreAccepted
  size: medium
  violates: VotersAreAccepted
  distinct: 1014

rosters/only-the-leader-knows:
  about: >-
    Planted fault: a removal counts as soon as the leader has saved it. It is lost with the leader's disk.
  like: medium
  with: IsSpread <- AlwaysFor  INVARIANT RemovalsLast
  size: medium
  violates: RemovalsLast
  distinct: 281

rosters/voters-change:
  about: >-
    Planted fault: the other voters may change at any time. Then a majority may know nothing that overrules a late
    removal. Our server once did this.
  like: medium
  with: MayResize <- AlwaysFor  INVARIANT VotersAreAccepted
  size: medium
  violates: VotersAreAccepted
  distinct: 8564
