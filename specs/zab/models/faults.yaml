# Models that must violate a property, each as its difference from a verified one. See docs/models.md.

fast-leader-election/all-lead:
  about: >-
    Planted fault: a server leads as soon as a quorum agrees with its vote, even if that vote is for another server.
  like: two-nodes
  with: NewEpoch = {}  Restarting = {}  MaxRound = 1  MaxRounds = 2  Elected <- AllLead  INVARIANT LeadersLead
  size: modest
  violates: LeadersLead
  distinct: 11
  depth: 6

fast-leader-election/any-round:
  about: >-
    Planted fault: a server switches to any other round that it hears of, even an earlier one.
  like: two-nodes
  with: NewEpoch = {}  IsAhead <- IsOther  IsStale <- NeverStale  PROPERTY RoundMonotonic
  size: medium
  violates: RoundMonotonic
  distinct: 86
  depth: 9

fast-leader-election/elected:
  about: >-
    Witness: the server with the latest history leads, and all others follow it.
  like: medium
  with: NewEpoch = {}  Restarting = {}  MaxInFlight = 7  ACTION_CONSTRAINT NoFault  INVARIANT NeverElected
  size: medium
  violates: NeverElected
  distinct: 620
  depth: 10
  trace: all-follow-the-latest-history

fast-leader-election/half-quorum:
  about: >-
    Planted fault: half of the servers form a quorum, so a server elects itself.
  like: two-nodes
  with: NewEpoch = {}  Restarting = {}  MaxRound = 1  MaxRounds = 2  IsQuorum <- HalfIsQuorum  INVARIANT QuorumSupport
  violates: QuorumSupport
  distinct: 4
  depth: 3

fast-leader-election/highest-id:
  about: >-
    Planted fault: the server with the highest id wins, whatever its history.
  like: two-nodes
  with: |
    NewEpoch = {}  Longer = {n1}  Restarting = {}  MaxRound = 1  MaxRounds = 2  Better <- HigherId
    INVARIANT LatestHistory
  size: modest
  violates: LatestHistory
  distinct: 6
  depth: 3

fast-leader-election/ill-typed:
  about: >-
    Planted fault: a server keeps everything that it has heard from another one, not only the latest message.
  like: two-nodes
  with: NewEpoch = {}  MaxRounds = 4  Latest <- AddTo  INVARIANT TypeOK
  size: medium
  violates: TypeOK
  distinct: 2668
  depth: 19

fast-leader-election/joined:
  about: >-
    Witness: a late server joins a leader whose history is older than its own.
  like: medium
  with: NewEpoch = {}  Longer = {n3}  Restarting = {}  MaxInFlight = 7  ACTION_CONSTRAINT NoFault  INVARIANT NeverJoined
  size: medium
  violates: NeverJoined
  distinct: 1179
  depth: 12
  trace: a-late-server-joins

fast-leader-election/never-joins:
  about: >-
    Planted fault: a server only joins a leader if it hears a quorum of its followers. One broken link keeps it out.
  like: unheard
  with: StableJoin <- NeverJoin
  size: modest
  violates: LeaderFollowed
  distinct: 5

fast-leader-election/never-settles:
  about: >-
    Planted fault: as in `order-not-total`, each of two votes is better than the other. Two servers take over each
    other's vote forever.
  like: liveness-hasty
  with: ServerSet = {n1, n2}  Longer = {}  Ahead = {n1, n2}  MaxRound = 1  MaxRounds = 2  Better <- EpochOrZxidOrId
  without: Arriving IsFirst
  size: medium
  violates: LeaderFollowed
  distinct: 281

fast-leader-election/no-leader-check:
  about: >-
    Planted fault: a server joins a leader because others say that they follow it, although that leader has never led.
  like: deserted
  with: MaxRound = 2  MaxRounds = 10  LeaderSays <- OthersSay  PROPERTY JoinsALeader
  without: IsFirst MayDecide
  size: medium
  violates: JoinsALeader
  distinct: 1708

fast-leader-election/order-not-total:
  about: >-
    Planted fault: of two votes with the same zxid, the higher id wins even if its epoch is earlier (ZOOKEEPER-1419).
    Each of two votes may be better than the other.
  like: two-nodes
  with: Restarting = {}  MaxRound = 1  MaxRounds = 2  Better <- EpochOrZxidOrId  INVARIANT VoteOrderIsTotal
  size: modest
  violates: VoteOrderIsTotal
  distinct: 4
  depth: 3

fast-leader-election/shut-out:
  about: >-
    Planted fault: servers only agree on a leader if they have elected it in the same round. If they have not, a server
    that restarts can never join them (ZOOKEEPER-1732).
  like: late
  with: WithLeaderOf <- WithVoteOf
  size: modest
  violates: LeaderFollowed
  distinct: 15

fast-leader-election/stale-votes:
  about: >-
    Planted fault: a server counts votes of an earlier round.
  like: two-nodes
  with: NewEpoch = {}  IsStale <- NeverStale  INVARIANT QuorumSupport
  size: medium
  violates: QuorumSupport
  distinct: 225
  depth: 11

fast-leader-election/take-any:
  about: >-
    Planted fault: a server takes over every vote that arrives, even a worse one.
  like: two-nodes
  with: NewEpoch = {}  Restarting = {}  MaxRound = 1  MaxRounds = 2  BetterOf <- TakeAny  PROPERTY VoteMonotonic
  size: modest
  violates: VoteMonotonic
  distinct: 6
  depth: 3

fast-leader-election/take-leader-only:
  about: >-
    Planted fault: a server takes over the leader of a better vote, but keeps its own epoch and zxid.
  like: two-nodes
  with: |
    NewEpoch = {}  Longer = {n2}  Restarting = {}  MaxRound = 1  MaxRounds = 2  BetterOf <- TakeLeaderOnly
    INVARIANT Validity
  size: modest
  violates: Validity
  distinct: 7
  depth: 4

fast-leader-election/two-leaders:
  about: >-
    Witness: two servers lead in the same round, although no server has restarted. A supporter of the first switched to
    the second before it decided.
  like: medium
  with: |
    NewEpoch = {}  Longer = {}  Restarting = {}  MaxInFlight = 7  ACTION_CONSTRAINT NoFault  INVARIANT NeverTwoLeaders
  size: medium
  violates: NeverTwoLeaders
  distinct: 445
  depth: 10

fast-leader-election/won-again:
  about: >-
    Witness: a server follows a leader that has won again in a later round. From such a state, `late` and `shut-out`
    begin.
  like: small
  with: NewEpoch = {}  Longer = {}  Ahead = {n1, n3}  MaxRounds = 5  INVARIANT NeverWonAgain
  size: medium
  violates: NeverWonAgain
  distinct: 4163
  depth: 16
  trace: a-leader-wins-again

fast-leader-election/won-back:
  about: >-
    Planted fault: as in `no-leader-check`, servers rely on what others say. Those that have noticed that the leader is
    gone are won back by those that have not, forever.
  like: deserted
  with: MaxRound = 2  MaxRounds = 10  LeaderSays <- OthersSay
  size: medium
  violates: LeaderFollowed
  distinct: 73

zab/delivered-everywhere:
  about: Every server delivers a transaction.
  like: late-follower
  with: MaxHistory = 1  ACTION_CONSTRAINT NoRestart Calm  INVARIANT NeverDeliveredEverywhere
  size: medium
  violates: NeverDeliveredEverywhere
  distinct: 265
  depth: 20

zab/half-quorum:
  about: >-
    Planted fault: half of the servers form a quorum. Each half of a cluster of four has a leader in the same epoch.
  like: discovery
  with: |
    Node = {n1, n2, n3, n4}  MaxEpoch = 1  IsQuorum <- HalfIsQuorum  ACTION_CONSTRAINT NoRestart Calm
    INVARIANT OneLeaderPerEpoch
  violates: OneLeaderPerEpoch
  distinct: 122
  depth: 16

zab/ill-typed:
  about: >-
    Planted fault: after a restart, a server knows how many transactions it has delivered, but not which.
  like: two-nodes
  with: MaxEpoch = 1  MaxHistory = 1  Durable <- ForgetHistory  INVARIANT TypeOK
  size: medium
  violates: TypeOK
  distinct: 176
  depth: 13

zab/in-front:
  about: >-
    Planted fault: a follower puts a new transaction before the others.
  like: two-nodes
  with: MaxEpoch = 1  HandlePropose <- InFront  ACTION_CONSTRAINT NoRestart  INVARIANT LocalPrimaryOrder
  size: medium
  violates: LocalPrimaryOrder
  distinct: 257
  depth: 15

zab/in-front-refinement:
  about: >-
    Planted fault: a follower puts a new transaction before the others. It does not apply a prefix of the log.
  like: refinement
  with: Command = {a, b}  MaxEpoch = 1  HandlePropose <- InFront  SYMMETRY Symmetry  ACTION_CONSTRAINT NoRestart
  size: medium
  violates: RefinesReplicatedLog
  distinct: 513
  depth: 15

zab/keep-own:
  about: >-
    Planted fault: a follower keeps the transactions that its leader does not have, and puts them after the others.
  like: late-follower
  with: |
    MaxEpoch = 2  HandleNewLeader <- KeepOwn  CONSTRAINT Bounds LeadersStay OneEach  ACTION_CONSTRAINT NoRestart Calm
    INVARIANT GlobalPrimaryOrder
  size: medium
  violates: GlobalPrimaryOrder
  distinct: 2937
  depth: 29

zab/leave-out:
  about: >-
    Planted fault, from step l.3.4 of the paper: a follower gets no proposals until it has acknowledged the history of
    its leader. It misses what is proposed in between.
  like: late-follower
  with: MaxInFlight = 3  Proposees <- Acknowledged  ACTION_CONSTRAINT NoRestart FollowLeaders  INVARIANT TotalOrder
  size: medium
  violates: TotalOrder
  distinct: 6505
  depth: 21

zab/own-history:
  about: >-
    Planted fault: a new leader keeps its own history, and not the latest one of a quorum. What was delivered is lost.
  like: discovery
  with: |
    MaxHistory = 1  InitialHistory <- OwnHistory  Delivered <- StillDelivered  ACTION_CONSTRAINT NoRestart Calm
    INVARIANT Agreement
  size: medium
  violates: Agreement
  distinct: 1483
  depth: 25

zab/renumbered:
  about: >-
    Planted fault: a new leader gives old transactions its own epoch, as Multi-Paxos gives them its ballot. Then nobody
    has broadcast what is delivered.
  like: small
  with: Node = {n1, n2}  InitialHistory <- Renumbered  CONSTRAINT Bounds  INVARIANT Integrity
  size: medium
  violates: Integrity
  distinct: 659
  depth: 18

zab/rules-like-raft:
  about: >-
    The fault of `like-raft` breaks the rules: a leader broadcasts before it is established.
  like: rules
  with: MaxHistory = 2  Deliver <- DeliverLikeRaft  ACTION_CONSTRAINT LinkNoRestart LinkCalm
  size: medium
  violates: KeepsRules
  distinct: 271

zab/rules-second-leader:
  about: >-
    Witness: in the model that checks the rules, two different leaders deliver the same transaction.
  like: rules
  with: INVARIANT NeverSecondLeader
  size: medium
  violates: NeverSecondLeader
  distinct: 6127

zab/truncated:
  about: A follower drops a transaction that only it and its old leader had, or that leader does.
  like: discovery
  with: MaxHistory = 1  ACTION_CONSTRAINT NoRestart Calm  PROPERTY NeverTruncated
  size: medium
  violates: NeverTruncated
  distinct: 1069
  depth: 24

zab/wiped:
  about: >-
    Planted fault: a server restarts with an empty disk. It accepts an epoch that already has a leader.
  like: discovery
  with: MaxEpoch = 1  Durable <- Wiped  ACTION_CONSTRAINT Calm  INVARIANT OneLeaderPerEpoch
  size: medium
  violates: OneLeaderPerEpoch
  distinct: 130
  depth: 17

zab-complete/accept-again:
  about: >-
    Planted fault: a server accepts an epoch as often as it is asked to. Two servers lead the same epoch.
  like: medium
  module: MCZabCompleteFaults
  with: |
    MaxEpoch = 1  MaxHistory = 0  Accepts <- AcceptAgain  ACTION_CONSTRAINT NoRestart NoDisconnect FollowLeaders
    INVARIANT OneLeaderPerEpoch
  size: medium
  violates: OneLeaderPerEpoch
  distinct: 2279
  depth: 24

zab-complete/accept-earlier:
  about: >-
    Planted fault: a server accepts an epoch after it has accepted a later one. A transaction of the earlier leader is
    delivered, and the later leader does not have it.
  like: refinement
  module: MCZabCompleteFaults
  with: |
    Command = {a}  HandleNewEpoch <- AcceptEarlier  SYMMETRY Symmetry  CONSTRAINT Bounds
    ACTION_CONSTRAINT NoRestart NoDisconnect FollowLeaders CalmButForTimeouts  INVARIANT DeliveredSurvives
  size: medium
  violates: DeliveredSurvives
  distinct: 54573
  depth: 25

zab-complete/ack-early:
  about: >-
    Planted fault: a follower acknowledges the initial history before it is on disk (ZOOKEEPER-3911, ZOOKEEPER-4646).
  like: refinement
  module: MCZabCompleteFaults
  with: |
    Command = {a}  HandleNewLeader <- AckEarly  HandlePropose <- KeepInMemory  HandleCommitLeader <- WriteLate
    ACTION_CONSTRAINT NoRestart NoDisconnect FollowLeaders OneLeads CalmFollowers  INVARIANT DeliveredSurvives
  size: medium
  violates: DeliveredSurvives
  distinct: 3517
  depth: 28

zab-complete/ahead:
  about: >-
    A server has accepted a later epoch than the others know of, and their leader does not choose a higher one. The
    server can never follow it.
  like: liveness-ahead
  with: IsAhead <- Careless  PROPERTY AllFollow
  size: medium
  violates: AllFollow
  distinct: 2250

zab-complete/ahead-ignored:
  about: "The fault of `ahead`, found at its cause: the leader stays in its epoch after the call."
  like: liveness-ahead
  with: IsAhead <- Careless  PROPERTY CallersCanJoin
  size: medium
  violates: CallersCanJoin
  distinct: 1055
  depth: 11

zab-complete/answered-early:
  about: >-
    Planted fault: a server answers a write as soon as the write is on its own disk. Two leaders acknowledge different
    writes in the same place of the log.
  like: read-behind-write
  with: |
    MaxHistory = 1  Writer = {c1, c2}  Reader = {}  Kinds = {}  IsWritten <- InHistory
    ACTION_CONSTRAINT NoGiveUp CalmClients NoDisconnect NoRestart FollowLeaders  INVARIANT WritesLinearizable
  size: medium
  violates: WritesLinearizable
  distinct: 2528
  depth: 22

zab-complete/any-server:
  about: >-
    Planted fault: a client goes on at a server that has delivered less than the client has seen.
  like: local-reads
  with: |
    Kinds = {"Read"}  Knows <- AnyServer  ACTION_CONSTRAINT NoGiveUp CalmClients NoDisconnect NoRestart FollowLeaders
    PROPERTY SequentiallyConsistent
  size: medium
  violates: SequentiallyConsistent
  distinct: 159
  depth: 14

zab-complete/by-zxid:
  about: >-
    Planted fault: a new leader compares histories by their last zxid only, and ignores the epochs. A transaction that
    an earlier epoch lost comes back and is delivered.
  like: refinement
  module: MCZabCompleteFaults
  with: |
    Command = {a}  MaxEpoch = 3  IsLater <- ByZxid
    ACTION_CONSTRAINT NoRestart NoDisconnect FollowLeaders OneLeads CalmFollowers  INVARIANT DeliveredSurvives
  size: medium
  violates: DeliveredSurvives
  distinct: 15152
  depth: 34

zab-complete/commits-unsynced:
  about: >-
    Planted fault: a leader commits a command that is not on its own disk yet. After a crash, only a minority has it.
  like: unsynced
  with: >-
    MayBeUnsynced <- CommitsUnsynced
    Node = {n1, n2, n3}  ACTION_CONSTRAINT Calm FollowLeaders  INVARIANT DeliveredSurvives
  size: medium
  violates: DeliveredSurvives
  distinct: 7283

zab-complete/cut-snapshot:
  about: >-
    Planted fault: a snapshot includes transactions that are logged but not delivered (ZOOKEEPER-1549). They are lost
    with their leader, and the server is told to cut them off, which it cannot do.
  like: compaction-refinement
  with: |
    MaxHistory = 1  MayCompact <- CompactLogged
    ACTION_CONSTRAINT NoRestart NoDisconnect FollowLeaders OneLeads CalmFollowers  INVARIANT SnapshotsKept
  size: medium
  violates: SnapshotsKept
  distinct: 2848
  depth: 22

zab-complete/deaf:
  about: >-
    Planted fault: a follower ignores the leader's Commit messages, so it never delivers a request.
  like: liveness-ahead
  with: Node = {n1, n2}  MaxEpoch = 0  HandleCommit <- Deaf  PROPERTY RequestDelivered
  without: OnDisk
  size: modest
  violates: RequestDelivered
  distinct: 14

zab-complete/deliver-again:
  about: >-
    Planted fault: a follower that takes over an initial history delivers its old transactions again.
  like: refinement
  module: MCZabCompleteFaults
  with: Command = {a}  Adopt <- DeliverAgain  SYMMETRY Symmetry  CONSTRAINT Bounds  PROPERTY LastCommittedMonotonic
  size: medium
  violates: LastCommittedMonotonic
  distinct: 478
  depth: 19

zab-complete/deliver-later:
  about: >-
    Planted fault: a leader broadcasts before it has delivered the initial history.
  like: refinement
  module: MCZabCompleteFaults
  with: Command = {a}  Establish <- DeliverLater  SYMMETRY Symmetry  CONSTRAINT Bounds  INVARIANT PrimaryIntegrity
  size: medium
  violates: PrimaryIntegrity
  distinct: 901
  depth: 22

zab-complete/deliver-nothing:
  about: >-
    Planted fault: a follower that installs a snapshot does not count its transactions as delivered.
  like: compaction
  module: MCZabCompleteCompaction
  with: MaxEpoch = 1  MaxHistory = 1  Holding <- DeliverNothing  INVARIANT TypeOK
  size: medium
  violates: TypeOK
  distinct: 175
  depth: 11

zab-complete/deliver-uncommitted:
  about: >-
    Planted fault: a follower that is told to deliver the initial history delivers everything it has (ZOOKEEPER-4394).
    An observer delivers a transaction that no quorum has, and the next leader lacks it.
  like: observer
  module: MCZabCompleteFaults
  with: |
    Node = {n1, n2, n3, o1}  MaxEpoch = 2  Deliverable <- DeliverAll  CONSTRAINT Bounds InTurns
    ACTION_CONSTRAINT NoRestart NoDisconnect FollowLeaders OneLeads FewFollow CalmElections  INVARIANT DeliveredSurvives
  size: medium
  violates: DeliveredSurvives
  distinct: 8759
  depth: 27

zab-complete/delivered-everywhere:
  about: >-
    Witness: every server delivers a transaction.
  like: medium
  module: MCZabCompleteFaults
  with: |
    MaxEpoch = 1  MaxInFlight = 4  ACTION_CONSTRAINT NoRestart NoDisconnect FollowLeaders CalmElections
    INVARIANT NeverDeliveredEverywhere
  size: medium
  violates: NeverDeliveredEverywhere
  distinct: 792
  depth: 21

zab-complete/delivered-later:
  about: >-
    Witness: a transaction is delivered by a later leader, and not by the one that broadcast it.
  like: refinement
  module: MCZabCompleteFaults
  with: |
    Command = {a}  ACTION_CONSTRAINT NoRestart NoDisconnect FollowLeaders CalmButForTimeouts
    INVARIANT NeverDeliveredLater
  size: medium
  violates: NeverDeliveredLater
  distinct: 9561
  depth: 21

zab-complete/diff-across-gap:
  about: >-
    Planted fault: a leader has compacted transactions that a follower lacks, and sends only the ones after them.
  like: compaction-refinement
  with: |
    MaxEpoch = 1  Missing <- SkipCompacted  SYMMETRY Symmetry  CONSTRAINT Bounds
    ACTION_CONSTRAINT NoRestart NoDisconnect FollowLeaders Calm  INVARIANT LocalPrimaryOrder
  size: medium
  violates: LocalPrimaryOrder
  distinct: 1023
  depth: 25

zab-complete/epoch-first:
  about: >-
    Planted fault: a follower writes the new epoch to disk before the initial history (ZOOKEEPER-4643). Between the two,
    its old history looks like the latest.
  like: refinement
  module: MCZabCompleteFaults
  with: |
    Command = {a}  MaxEpoch = 3  Keep <- EpochFirst
    ACTION_CONSTRAINT NoRestart NoDisconnect FollowLeaders OneLeads CalmFollowers  INVARIANT DeliveredSurvives
  size: medium
  violates: DeliveredSurvives
  distinct: 18864
  depth: 35

zab-complete/forget-accepted:
  about: >-
    Planted fault: a restarted server forgets the epoch that it has accepted.
  like: medium
  module: MCZabCompleteFaults
  with: |
    MaxEpoch = 1  MaxHistory = 0  Durable <- ForgetAccepted  ACTION_CONSTRAINT NoDisconnect FollowLeaders Calm
    PROPERTY EpochsMonotonic
  size: modest
  violates: EpochsMonotonic
  distinct: 7
  depth: 4

zab-complete/forget-older:
  about: >-
    Planted fault: a new snapshot leaves out what was in the previous one.
  like: compaction
  module: MCZabCompleteCompaction
  with: Node = {n1}  Observer = {}  MaxEpoch = 1  Compacted <- ForgetOlder  INVARIANT SnapshotsDelivered
  size: modest
  violates: SnapshotsDelivered
  distinct: 17
  depth: 6

zab-complete/forget-snapshot:
  about: >-
    Planted fault: a restarted server reads its log but not its snapshot. Delivered transactions are lost.
  like: compaction-refinement
  with: |
    MaxHistory = 1  Durable <- ForgetSnapshot  ACTION_CONSTRAINT NoDisconnect FollowLeaders OneLeads Calm
    INVARIANT DeliveredSurvives
  size: medium
  violates: DeliveredSurvives
  distinct: 934
  depth: 23

zab-complete/forgotten:
  about: >-
    Planted fault: a server has already accepted the epoch that its leader chooses, so the leader does not count it, and
    does not send it the initial history either. The server never follows.
  like: liveness-ahead
  with: MaxEpoch = 1  Waiting <- OnlyCounted  PROPERTY AllFollow
  size: medium
  violates: AllFollow
  distinct: 1057

zab-complete/half-quorum:
  about: >-
    Planted fault: half of the servers form a quorum. Each of two servers leads the same epoch.
  like: two-nodes
  module: MCZabCompleteFaults
  with: |
    MaxBatch = 1  MaxEpoch = 1  MaxHistory = 0  IsQuorum <- HalfIsQuorum
    ACTION_CONSTRAINT NoRestart NoDisconnect FollowLeaders Calm  INVARIANT OneLeaderPerEpoch
  size: modest
  violates: OneLeaderPerEpoch
  distinct: 4
  depth: 3

zab-complete/half-quorum-refinement:
  about: >-
    Planted fault: half of the servers form a quorum. Two leaders of the same epoch deliver different commands, so there
    is no longer a single log.
  like: refinement
  module: MCZabCompleteFaults
  with: Node = {n1, n2}  MaxEpoch = 1  IsQuorum <- HalfIsQuorum  CONSTRAINT Bounds
  size: medium
  violates: RefinesReplicatedLog
  distinct: 39
  depth: 5

zab-complete/ill-typed:
  about: >-
    Planted fault: a restarted server remembers how many transactions it has delivered, but not which.
  like: medium
  module: MCZabCompleteFaults
  with: MaxEpoch = 1  Durable <- ForgetHistory  ACTION_CONSTRAINT NoDisconnect FollowLeaders Calm  INVARIANT TypeOK
  size: medium
  violates: TypeOK
  distinct: 58
  depth: 13

zab-complete/in-front:
  about: >-
    Planted fault: a follower puts the transactions that it lacked before those that it had.
  like: refinement
  module: MCZabCompleteFaults
  with: |
    Command = {a}  MaxHistory = 2  HandleDiff <- InFront
    ACTION_CONSTRAINT NoRestart NoDisconnect FollowLeaders OneLeads Calm  INVARIANT GlobalPrimaryOrder
  size: medium
  violates: GlobalPrimaryOrder
  distinct: 3883
  depth: 38

zab-complete/keep-listening:
  about: >-
    Planted fault: a server that looks for a new leader does not close its old connections.
  like: medium
  module: MCZabCompleteFaults
  with: Node = {n1, n2}  MaxEpoch = 1  HungUp <- KeepListening  INVARIANT InPlace
  size: modest
  violates: InPlace
  distinct: 20
  depth: 5

zab-complete/later-in-log:
  about: >-
    Planted fault: a new leader compares only what is still in the logs, and ignores the snapshots. Delivered
    transactions that were compacted are lost.
  like: reads-three
  module: MCZabCompleteCompaction
  with: MaxRound = 0  Without = {"ReadIndex", "Replace"}  LastZxid <- LastInLog  INVARIANT DeliveredSurvives
  size: medium
  violates: DeliveredSurvives
  distinct: 1144
  depth: 25

zab-complete/leave-out:
  about: >-
    Planted fault: a leader sends proposals only to followers that have acknowledged the initial history. A follower
    that acknowledges it later misses a transaction and delivers the next.
  like: medium
  module: MCZabCompleteFaults
  with: |
    MaxEpoch = 1  MaxHistory = 2  MaxInFlight = 3  MaxInChannel = 3  Proposees <- LeaveOut
    ACTION_CONSTRAINT NoRestart NoDisconnect FollowLeaders CalmElections  INVARIANT LocalPrimaryOrder
  size: medium
  violates: LocalPrimaryOrder
  distinct: 1813
  depth: 22

zab-complete/lonely:
  about: Only one of three servers is up. Without a quorum, no leader is ever established.
  like: liveness
  with: MaxHistory = 0  SPECIFICATION LonelySpec  PROPERTY LeaderEstablished
  violates: LeaderEstablished
  distinct: 2

zab-complete/lost:
  about: >-
    Witness: a transaction that a leader has broadcast is lost, because no quorum had it.
  like: medium
  module: MCZabCompleteFaults
  with: ACTION_CONSTRAINT NoRestart NoDisconnect FollowLeaders OneLeads CalmFollowers  INVARIANT NeverLost
  size: medium
  violates: NeverLost
  distinct: 2897
  depth: 19

zab-complete/mistaken-trunc:
  about: >-
    Planted fault: a leader treats transactions that it has not delivered since it started as invalid, and makes
    followers cut them off (ZOOKEEPER-3526).
  like: refinement
  module: MCZabCompleteFaults
  with: |
    Command = {a}  MaxEpoch = 3  Known <- KnownDelivered  ACTION_CONSTRAINT NoDisconnect FollowLeaders Calm
    INVARIANT DeliveredSurvives
  size: medium
  violates: DeliveredSurvives
  distinct: 4504
  depth: 33

zab-complete/never-truncate:
  about: >-
    Planted fault: servers never truncate their histories. A server keeps a lost transaction and delivers it, which the
    others never do.
  like: refinement
  module: MCZabCompleteFaults
  with: |
    Command = {a}  MaxHistory = 2  Missing <- NeverTruncate
    ACTION_CONSTRAINT NoRestart NoDisconnect FollowLeaders OneLeads CalmFollowers  INVARIANT Agreement
  size: medium
  violates: Agreement
  distinct: 13455
  depth: 36

zab-complete/never-truncate-order:
  about: >-
    Planted fault: servers never truncate their histories. A server delivers a lost transaction before one that others
    deliver without it.
  like: refinement
  module: MCZabCompleteFaults
  with: |
    Command = {a}  MaxHistory = 2  Missing <- NeverTruncate
    ACTION_CONSTRAINT NoRestart NoDisconnect FollowLeaders OneLeads CalmFollowers  INVARIANT TotalOrder
  size: medium
  violates: TotalOrder
  distinct: 9080
  depth: 31

zab-complete/no-quorum:
  about: >-
    Planted fault: no set of servers is a quorum. Even a stable cluster never gets a leader.
  like: liveness
  with: Node = {n1, n2}  MaxHistory = 0  IsQuorum <- NoQuorum  PROPERTY LeaderEstablished
  size: medium
  violates: LeaderEstablished
  distinct: 33

zab-complete/observers-count:
  about: >-
    Planted fault: an observer counts towards a quorum (ZOOKEEPER-2959). Two servers lead the same epoch, each accepted
    by half of the servers.
  like: refinement
  module: MCZabCompleteFaults
  with: |
    Node = {n1, n2, n3, o1}  Observer = {o1}  Command = {a}  MaxEpoch = 1  MaxHistory = 0  IsQuorum <- ObserversCount
    CONSTRAINT Bounds  INVARIANT OneLeaderPerEpoch
  size: medium
  violates: OneLeaderPerEpoch
  distinct: 924
  depth: 16

zab-complete/old-followers:
  about: >-
    Planted fault: a leader that gives up remembers its followers. In its next epoch, it counts on servers that have not
    adopted it.
  like: pairs
  with: |
    Without = {"Disconnect", "Restart", "Replace", "Compact"}  Played = {"reads, re-election"}  Timeout <- KeepLearners
    INVARIANT AcknowledgedIsHeld
  size: medium
  violates: AcknowledgedIsHeld
  distinct: 36

zab-complete/old-round:
  about: >-
    Planted fault: a leader that gives up remembers who has answered its rounds of reads. In its next epoch, these
    answers would confirm rounds that have not begun.
  like: pairs
  with: |
    Without = {"Disconnect", "Restart", "Replace", "Compact"}  Played = {"reads, re-election"}  Timeout <- KeepAnswers
    INVARIANT RoundsHaveBegun
  size: modest
  violates: RoundsHaveBegun
  distinct: 30

zab-complete/outdated:
  about: >-
    The oracle names a server with an older history than another one. Without the servers that are down, no quorum makes
    it a leader: an election must find a server with the latest history.
  like: liveness
  with: IsBest <- AnyServerIsBest  PROPERTY LeaderEstablished
  size: medium
  violates: LeaderEstablished
  distinct: 4996

zab-complete/own-history:
  about: >-
    Planted fault: a new leader keeps its own history, even if another server has a later one. Delivered transactions
    are lost.
  like: refinement
  module: MCZabCompleteFaults
  with: Command = {a}  IsLater <- OwnHistory  SYMMETRY Symmetry  CONSTRAINT Bounds  INVARIANT DeliveredSurvives
  size: medium
  violates: DeliveredSurvives
  distinct: 928
  depth: 23

zab-complete/propose-early:
  about: >-
    Planted fault: a leader sends its proposals also to a follower that still lacks transactions before them.
  like: compaction
  module: MCZabCompleteFaults
  with: |
    MaxEpoch = 1  MaxHistory = 3  MaxInFlight = 3
    Without = {"Compact", "ReadIndex", "Replace"}  Proposees <- ProposeEarly
    ACTION_CONSTRAINT NoDisconnect  INVARIANT LocalPrimaryOrder
  size: medium
  violates: LocalPrimaryOrder
  distinct: 741
  depth: 19

zab-complete/read-any-round:
  about: >-
    Planted fault: a follower that has answered one round of reads counts for all later rounds, even after it has left.
  like: reads-three
  module: MCZabCompleteReads
  with: MaxRound = 2  Confirm <- AnyRound  INVARIANT ReadsLinearizable
  size: medium
  violates: ReadsLinearizable
  distinct: 3047
  depth: 25

zab-complete/read-before-write:
  about: >-
    Planted fault: a server answers a read before it has delivered the write that the client sent ahead of it.
  like: read-behind-write
  with: HasCaughtUp <- AtOnce  INVARIANT ReadsBehindWritesLinearizable
  size: medium
  violates: ReadsBehindWritesLinearizable
  distinct: 12147
  depth: 25

zab-complete/read-confirmed:
  about: >-
    Witness: a quorum answers a round of reads.
  like: reads-three
  module: MCZabCompleteReads
  with: MaxEpoch = 1  INVARIANT NeverConfirmed
  size: medium
  violates: NeverConfirmed
  distinct: 53
  depth: 12

zab-complete/read-late-answer:
  about: >-
    Planted fault: a leader counts every answer for its latest round of reads. A late answer from a server that has left
    confirms a read that began after it.
  like: late-answers
  with: HandlePingReply <- CountForLast
  size: medium
  violates: ReadsLinearizable
  distinct: 2838
  depth: 26

zab-complete/read-observer:
  about: >-
    Planted fault: an observer's answer helps to confirm a round of reads.
  like: reads-three
  module: MCZabCompleteReads
  with: |
    Node = {n1, n2, n3, o1}  Observer = {o1}  Confirm <- ObserversAnswer
    ACTION_CONSTRAINT NoRestart NoDisconnect FollowLeaders Calm FirstReads  INVARIANT ReadsLinearizable
  size: medium
  violates: ReadsLinearizable
  distinct: 6299
  depth: 32

zab-complete/read-undelivered:
  about: >-
    Planted fault: a leader answers reads before it has delivered the initial history. It misses what was delivered
    before it led.
  like: reads-three
  module: MCZabCompleteReads
  with: Establish <- DeliverLater  ACTION_CONSTRAINT NoDisconnect FollowLeaders Calm  INVARIANT ReadsLinearizable
  size: medium
  violates: ReadsLinearizable
  distinct: 2836
  depth: 26

zab-complete/read-without-round:
  about: >-
    Planted fault: a leader answers reads without asking anybody whether it still leads (ZOOKEEPER-1675).
  like: reads-three
  module: MCZabCompleteReads
  with: Confirm <- AskNobody  INVARIANT ReadsLinearizable
  size: medium
  violates: ReadsLinearizable
  distinct: 926
  depth: 22

zab-complete/replaced-counted:
  about: >-
    Planted fault: a server with a replaced disk counts among those who accept an epoch, before it has a history again.
    A delivered transaction is lost.
  like: replaced
  with: Accepts <- AcceptBlank  INVARIANT DeliveredSurvives
  size: medium
  violates: DeliveredSurvives
  distinct: 2905
  depth: 29

zab-complete/replaced-in-no-epoch:
  about: >-
    Planted fault: a server with a replaced disk begins in an earlier epoch than the others have accepted.
  like: replaced
  with: Blank <- WithoutEpoch  PROPERTY GoesBackWithDisk
  size: modest
  violates: GoesBackWithDisk
  distinct: 9
  depth: 6

zab-complete/replaced-leads:
  about: >-
    Planted fault: a server with a replaced disk leads, and counts itself among those who accept its epoch. A delivered
    transaction is lost.
  like: replaced
  with: Accepting <- LeadBlank  INVARIANT DeliveredSurvives
  size: medium
  violates: DeliveredSurvives
  distinct: 873
  depth: 22

zab-complete/replaced-without-epoch:
  about: >-
    Planted fault: a server with a replaced disk does not know what epochs the others have accepted. It follows a leader
    that it had left for a later one, and makes it deliver again.
  like: replaced
  with: Blank <- WithoutEpoch  INVARIANT DeliveredSurvives
  size: medium
  violates: DeliveredSurvives
  distinct: 3330
  depth: 29

zab-complete/request-early:
  about: >-
    Planted fault: a leader accepts commands before it is established. They become part of the initial history and are
    delivered, although no leader broadcast them.
  like: medium
  module: MCZabCompleteFaults
  with: |
    MaxEpoch = 1  ClientRequest <- RequestEarly  ACTION_CONSTRAINT NoRestart NoDisconnect FollowLeaders CalmElections
    INVARIANT Integrity
  size: medium
  violates: Integrity
  distinct: 70
  depth: 9

zab-complete/rules-epoch-first:
  about: >-
    The fault of `epoch-first` breaks the rules: a server reports a current epoch whose initial history it lacks.
  like: rules-observer
  with: |
    Node = {n1, n2}  Observer = {}  MaxEpoch = 3  Without = {"Compact", "Disconnect", "ReadIndex", "Replace", "Restart"}
    Keep <- EpochFirst
  violates: KeepsRules
  size: medium
  distinct: 5314

zab-complete/rules-second-leader:
  about: >-
    Witness: in the model that checks the rules, two different leaders deliver the same transaction.
  like: rules
  with: Played = {"snapshots, restarts"}  INVARIANT NeverSecondLeader
  size: medium
  violates: NeverSecondLeader
  distinct: 92

zab-complete/shown-early:
  about: >-
    Planted fault: a server answers a write as soon as the write is on its own disk. No server may have delivered it
    yet.
  like: read-behind-write
  with: |
    MaxHistory = 1  Writer = {c1, c2}  Reader = {}  Kinds = {}  IsWritten <- InHistory
    ACTION_CONSTRAINT NoGiveUp CalmClients NoDisconnect NoRestart FollowLeaders  INVARIANT ClientsOK
  size: medium
  violates: ClientsOK
  distinct: 49
  depth: 11

zab-complete/snapshot-sent:
  about: >-
    Witness: a leader has compacted what a server lacks, and sends it a snapshot.
  like: reads-three
  module: MCZabCompleteCompaction
  with: |
    MaxEpoch = 1  MaxRound = 0  Without = {"ReadIndex", "Replace"}  SYMMETRY Symmetry  CONSTRAINT Bounds
    INVARIANT NeverSnapshotSent
  size: medium
  violates: NeverSnapshotSent
  distinct: 187
  depth: 18

zab-complete/snapshot-uncommitted:
  about: >-
    Planted fault: a snapshot includes transactions that are logged but not delivered (ZOOKEEPER-1558).
  like: reads-three
  module: MCZabCompleteCompaction
  with: |
    MaxEpoch = 1  MaxRound = 0  Without = {"ReadIndex", "Replace"}  MayCompact <- CompactLogged  SYMMETRY Symmetry
    CONSTRAINT Bounds  INVARIANT SnapshotsDelivered
  size: medium
  violates: SnapshotsDelivered
  distinct: 31
  depth: 11

zab-complete/stale-read:
  about: >-
    Witness: a client reads from a server that has not yet delivered a write that another client was told is done.
  like: local-reads
  with: |
    Reader = {c2}  Kinds = {"Read"}  ACTION_CONSTRAINT NoGiveUp CalmClients NoDisconnect NoRestart FollowLeaders
    INVARIANT LocalReadsLinearizable
  size: medium
  violates: LocalReadsLinearizable
  distinct: 160
  depth: 14

zab-complete/start-again:
  about: >-
    Planted fault: a follower that receives the initial history in two batches forgets the first one.
  like: compaction
  module: MCZabCompleteFaults
  with: |
    MaxEpoch = 1  Without = {"Compact", "ReadIndex", "Replace"}  HandleDiff <- StartAgain
    ACTION_CONSTRAINT NoDisconnect  INVARIANT LocalPrimaryOrder
  size: medium
  violates: LocalPrimaryOrder
  distinct: 296
  depth: 15

zab-complete/starved:
  about: >-
    Planted fault: NewLeader waits for a round trip in which no client writes. A server joins only when the load ends.
  like: liveness-load
  with: Completes <- NeverCompletes  INVARIANT LoadIsNotBounded
  violates: LoadIsNotBounded
  size: medium
  distinct: 395
  depth: 22

zab-complete/sync-asks-no-quorum:
  about: >-
    ZooKeeper's sync asks no quorum (ZOOKEEPER-1675). A leader that the others have left still answers it, and the read
    after it misses what the new leader has delivered.
  like: read-behind-write
  with: Command = {a}  MaxHistory = 1  Kinds = {"SyncedRead"}  INVARIANT SyncedReadsLinearizable
  size: medium
  violates: SyncedReadsLinearizable
  distinct: 6456
  depth: 25

zab-complete/truncated:
  about: >-
    Witness: a transaction is lost, and a server that has it cuts it off.
  like: refinement
  module: MCZabCompleteFaults
  with: |
    Command = {a}  ACTION_CONSTRAINT NoRestart NoDisconnect FollowLeaders OneLeads CalmFollowers
    PROPERTY NeverTruncated
  size: medium
  violates: NeverTruncated
  distinct: 2209
  depth: 24

zab-complete/two-leaders:
  about: >-
    Witness: a leader is established while an earlier one does not know yet that nobody follows it.
  like: refinement
  module: MCZabCompleteFaults
  with: Command = {a}  MaxHistory = 0  SYMMETRY Symmetry  CONSTRAINT Bounds  INVARIANT NeverTwoLeaders
  size: medium
  violates: NeverTwoLeaders
  distinct: 153
  depth: 17

zab-complete/unfair:
  about: >-
    A server that is refused again and again keeps the cluster busy forever. If fairness only demands that some server
    acts, no leader is established.
  like: liveness-ahead
  with: SPECIFICATION UnfairSpec  PROPERTY LeaderEstablished
  size: medium
  violates: LeaderEstablished
  distinct: 4147

zab-complete/wait-for-all:
  about: >-
    Planted fault: a leader waits for every follower that has joined it. One sick follower stops all writes.
  like: sick-follower
  with: Deliver <- WaitForAll
  size: medium
  violates: HealthyDeliver
  distinct: 3748

zab-complete/wiped:
  about: >-
    Planted fault: a server gets an empty disk and takes part at once, as if it were new (ZOOKEEPER-261). Together with
    a server that lacks a transaction, it forms a quorum that has forgotten a delivered one.
  like: replaced
  with: Blank <- Wiped  INVARIANT DeliveredSurvives
  size: medium
  violates: DeliveredSurvives
  distinct: 3461
  depth: 29

zab-rules/accept-twice:
  about: >-
    Without NewEpoch, a server accepts one epoch for two candidates. Both lead it.
  like: proof
  with: MaxEpoch = 1  MaxHistory = 0  NewEpoch <- Dropped2  INVARIANT OneLeaderPerEpoch
  size: modest
  violates: OneLeaderPerEpoch
  distinct: 22

zab-rules/any-history:
  about: >-
    Without LatestOfQuorum, a candidate leads without asking the others.
  like: proof
  with: MaxEpoch = 1  MaxHistory = 0  LatestOfQuorum <- Dropped3  INVARIANT OneLeaderPerEpoch
  size: modest
  violates: OneLeaderPerEpoch
  distinct: 18

zab-rules/broadcast-early:
  about: >-
    Without Established, a leader broadcasts before it has delivered its initial history, as in Raft.
  like: proof
  with: Node = {n1}  Established <- Dropped1  INVARIANT PrimaryIntegrity
  violates: PrimaryIntegrity
  distinct: 11

zab-rules/help-old-leader:
  about: >-
    Without NoLaterEpoch, a server helps an earlier leader to deliver a transaction that the later one lacks.
  like: proof
  with: Node = {n1}  NoLaterEpoch <- Dropped2  INVARIANT Agreement
  size: medium
  violates: Agreement
  distinct: 129

zab-rules/hide-history:
  about: >-
    Without HidesNothing, a server reports less than it has acknowledged. A delivered transaction is lost.
  like: proof
  with: Node = {n1}  HidesNothing <- Dropped2  INVARIANT Agreement
  size: medium
  violates: Agreement
  distinct: 129

zab-rules/inherited:
  about: >-
    Witness: a leader delivers a transaction of an earlier epoch without one of its own, which Raft forbids.
  like: proof
  with: INVARIANT NeverInherited
  size: medium
  violates: NeverInherited
  distinct: 568

zab-rules/lead-twice:
  about: >-
    Without LeadsOnce, a leader starts its epoch again, and forgets what it has delivered.
  like: proof
  with: Node = {n1}  Command = {a, b}  MaxEpoch = 1  LeadsOnce <- Dropped2  INVARIANT Agreement
  size: modest
  violates: Agreement
  distinct: 17

zab-rules/no-quorum:
  about: >-
    Without Replicated, a leader delivers a transaction that the next one need not hear of.
  like: proof
  with: Node = {n1}  Replicated <- Dropped2  INVARIANT Agreement
  size: medium
  violates: Agreement
  distinct: 199

zab-rules/one-epoch:
  about: >-
    Without Adopted, a server names a current epoch whose initial history it lacks, as if it stored only one epoch. Its
    stale history wins, and a delivered transaction is lost.
  like: proof
  with: Node = {n1}  Adopted <- Dropped2  INVARIANT Agreement
  size: medium
  violates: Agreement
  distinct: 407

zookeeper/delivered:
  about: >-
    Witness: two servers elect a leader, and both deliver a transaction.
  like: small
  with: ACTION_CONSTRAINT NoStop  INVARIANT NeverDeliveredEverywhere
  size: medium
  violates: NeverDeliveredEverywhere
  distinct: 235
  depth: 18

zookeeper/keep-leader:
  about: >-
    Planted fault: a server that gives up its leader does not look for another one.
  like: two-elections
  with: MaxEpoch = 1  LookAgain <- KeepLeader  INVARIANT BothLook
  size: modest
  violates: BothLook
  distinct: 15
  depth: 7

zookeeper/lead-anyway:
  about: >-
    Planted fault: a server leads after every election, whoever was elected.
  like: small
  with: Decided <- LeadAnyway  ACTION_CONSTRAINT NoStop  INVARIANT LeadersWereElected
  violates: LeadersWereElected
  distinct: 11
  depth: 6

zookeeper/lost-leader:
  about: >-
    Planted fault: a follower does not give up when the connection with its leader ends.
  like: connections
  with: Played = {"refused call"}  Ended <- Stays  INVARIANT LinksFit
  violates: LinksFit
  size: medium
  distinct: 372

zookeeper/old-connection:
  about: >-
    Planted fault: a server takes a message of an earlier connection for one of the open connection. So an answer from
    one epoch counts in the next.
  like: connections
  with: Played = {"two epochs"}  IsOpen <- AnyConnection  INVARIANT AcknowledgedIsHeld
  violates: AcknowledgedIsHeld
  size: medium
  distinct: 1080

zookeeper/repeated:
  about: >-
    Planted fault: a server handles a message again when it arrives again.
  like: connections
  with: Played = {"two epochs"}  IsNext <- AnyNumber  INVARIANT HandledInPlace
  violates: HandledInPlace
  size: medium
  distinct: 331

zookeeper/skip-discovery:
  about: >-
    Planted fault: an elected leader asks nobody to accept its epoch, which Zab requires.
  like: small
  with: Decided <- SkipDiscovery  ACTION_CONSTRAINT NoStop  PROPERTY RefinesZab
  size: modest
  violates: RefinesZab
  distinct: 20
  depth: 7

zab-complete/unanswered-round:
  about: "Planted fault: a leader confirms a round of reads that no quorum has answered."
  like: reads-three
  module: MCZabCompleteReads
  with: Confirm <- AskNobody  PROPERTY ReadsAskAQuorum
  size: modest
  violates: ReadsAskAQuorum
  distinct: 15

zab-log-rules/epoch-again:
  about: >-
    Without IsLater, a server accepts an epoch twice, and breaks NewEpoch.
  like: proof
  with: Node = {n1}  Server = {n1}  Epoch = {0, 1}  IsLater <- Dropped2  PROPERTY RefinesBase
  size: medium
  violates: RefinesBase
  distinct: 5

zab-log-rules/blank-report:
  about: >-
    Without Remembers, a server reports its empty disk, and breaks HidesNothing.
  like: proof
  with: Node = {n1, n2}  Server = {n1, n2}  Epoch = {0, 1, 2}  Remembers <- Dropped1  PROPERTY RefinesBase
  size: medium
  violates: RefinesBase
  distinct: 1646

zab-log-rules/short-offer:
  about: >-
    Without IsWhole, a follower that comes back loses what it has delivered.
  like: proof
  with: Node = {n1, n2}  Server = {n1, n2}  Epoch = {0, 1}  IsWhole <- Dropped2  INVARIANT DeliveredIsCommitted
  size: medium
  violates: DeliveredIsCommitted
  distinct: 560

zab-log-rules/help-old-leader:
  about: >-
    Without IsCurrent, a server acknowledges in an epoch that it has left, and breaks NoLaterEpoch.
  like: proof
  with: Node = {n1}  Server = {n1}  Epoch = {0, 1, 2}  IsCurrent <- Dropped2  PROPERTY RefinesBase
  size: medium
  violates: RefinesBase
  distinct: 48

zab-log-rules/never-truncate:
  about: >-
    Without Matches, a follower keeps a transaction that its leader does not have.
  like: proof
  with: >-
    Node = {n1, n2, n3}  Server = {n1, n2, n3}  Epoch = {0, 1, 2}  Matches <- Dropped3  ACTION_CONSTRAINT Straight
    INVARIANT HistoriesAreLed
  size: medium
  violates: HistoriesAreLed
  distinct: 1786

zab-log-rules/broadcast-early:
  about: >-
    Without IsPrimary, a leader broadcasts before it has delivered its initial history.
  like: proof
  with: Node = {n1}  Server = {n1}  Epoch = {0, 1}  IsPrimary <- Dropped1  INVARIANT PrimaryIntegrity
  size: medium
  violates: PrimaryIntegrity
  distinct: 8

zab-log-rules/overtaken-offer:
  about: >-
    Without InOrder, a late offer truncates what a follower has delivered.
  like: proof
  with: Node = {n1, n2}  Server = {n1, n2}  Epoch = {0, 1}  InOrder <- Dropped1  INVARIANT DeliveredIsCommitted
  size: medium
  violates: DeliveredIsCommitted
  distinct: 533

zab-log-rules/deliver-uncommitted:
  about: >-
    Without IsAnnounced, a server delivers what nobody has committed.
  like: proof
  with: Node = {n1}  Server = {n1}  Epoch = {0, 1}  IsAnnounced <- Dropped2  INVARIANT DeliveredIsCommitted
  size: medium
  violates: DeliveredIsCommitted
  distinct: 15

zab-log-rules/compact-undelivered:
  about: >-
    Without IsDelivered, a snapshot holds a transaction that may still be truncated.
  like: proof
  with: Node = {n1}  Server = {n1}  Epoch = {0, 1}  IsDelivered <- Dropped2  INVARIANT SnapshotsKept
  size: medium
  violates: SnapshotsKept
  distinct: 15

zab-log-rules/acknowledge-unsynced:
  about: >-
    Without IsSynced, a restart loses an acknowledged transaction.
  like: proof
  with: Node = {n1}  Server = {n1}  Epoch = {0, 1, 2}  IsSynced <- Dropped2  INVARIANT Agreement
  size: medium
  violates: Agreement
  distinct: 325

zab-log-rules/low-epoch:
  about: >-
    Without KnowsEpochs, a new disk forgets an epoch. zab-complete/replaced-without-epoch shows how a transaction is
    then lost.
  like: proof
  with: Node = {n1, n2}  Server = {n1, n2}  Epoch = {0, 1}  KnowsEpochs <- Dropped2  INVARIANT EpochsSurvive
  size: medium
  violates: EpochsSurvive
  distinct: 35

zab-read-rules/read-early:
  about: >-
    Without IsPrimary, a new leader serves a read before it knows what is committed.
  like: proof
  with: Node = {n1}  Server = {n1}  Epoch = {0, 1, 2}  IsPrimary <- Dropped1  INVARIANT ReadsLinearizable
  size: medium
  violates: ReadsLinearizable
  distinct: 2115

zab-read-rules/answers-the-deposed:
  about: >-
    Without IsCurrent, a server answers for an epoch that it has left.
  like: proof
  with: >-
    Node = {n1, n2, n3}  Server = {n1, n2, n3}  Epoch = {0, 1, 2}  IsCurrent <- Dropped2  ACTION_CONSTRAINT Straight
    INVARIANT ReadsLinearizable
  size: medium
  violates: ReadsLinearizable
  distinct: 20502

zab-read-rules/unasked:
  about: >-
    Without IsAnswered, a deposed leader serves a stale read.
  like: proof
  with: >-
    Node = {n1, n2, n3}  Server = {n1, n2, n3}  Epoch = {0, 1, 2}  IsAnswered <- Dropped2  ACTION_CONSTRAINT Straight
    INVARIANT ReadsLinearizable
  size: medium
  violates: ReadsLinearizable
  distinct: 8850

zab-complete/rules-keep-listening:
  about: >-
    The fault of keep-listening breaks the link.
  like: rules-unsynced
  with: HungUp <- KeepListening  INVARIANT KeepsRules
  size: medium
  violates: KeepsRules
  distinct: 153

zab-log-rules/anybody-leads:
  about: >-
    Without Leads, a server follows an epoch that has no leader.
  like: proof
  with: Leads <- Dropped2  PROPERTY RefinesBase
  size: medium
  violates: RefinesBase
  distinct: 150

zab-log-rules/own-epoch:
  about: >-
    Without IsShared, an epoch counts that only one disk knows.
  like: proof
  with: IsShared <- Dropped2  INVARIANT EpochsSurvive
  size: medium
  violates: EpochsSurvive
  distinct: 10
