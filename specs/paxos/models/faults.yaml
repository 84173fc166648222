# Models that must violate a property, each as its difference from a verified one. See docs/models.md.

basic-paxos/adopted:
  about: >-
    Witness: a second proposer adopts the value of the first instead of its own. For a narrated scenario, run `quorate
    show paxos-adopted-value`.
  like: small
  with: Acceptor = {a1, a2}  INVARIANT NeverAdopted
  size: medium
  violates: NeverAdopted
  distinct: 3391
  depth: 17
  trace: second-proposer-adopts-a-value

basic-paxos/fickle-learner:
  about: >-
    Planted fault: a learner forgets the value that it has learned, without a restart.
  like: one-acceptor
  with: ProposerSet = {p1}  Learners = {}  MaxBallot = 1  Learn <- FickleLearn  PROPERTY Stability
  size: medium
  violates: Stability
  distinct: 62
  depth: 10

basic-paxos/first-round:
  about: >-
    Witness: the first round is successful, as in the textbooks: Request, Prepare, Promise, Accept, Accepted, Response.
    All three acceptors answer, but two are a quorum, so the trace ends before the answers of a3 arrive. For a narrated
    scenario, run `quorate show paxos-first-round`.
  like: medium
  with: ProposerSet = {p1}  MaxBallot = 1  MaxInFlight = 9  ACTION_CONSTRAINT NoFault  INVARIANT NeverFirstRound
  size: medium
  violates: NeverFirstRound
  distinct: 281
  depth: 15
  trace: first-round-is-successful

basic-paxos/forget-ballot:
  about: >-
    Planted fault: a restarted proposer forgets its ballot and uses it again for a second value.
  like: small
  with: ProposerSet = {p1}  Durable <- ForgetBallot  INVARIANT OneValuePerBallot
  size: medium
  violates: OneValuePerBallot
  distinct: 7785
  depth: 23

basic-paxos/forget-promise-monotonic:
  about: >-
    Planted fault: as in `forget-promise`, a restarted acceptor forgets its promise. Its promised ballot goes back.
  like: one-acceptor
  with: Learners = {}  Durable <- ForgetPromise  PROPERTY BallotMonotonic
  size: medium
  violates: BallotMonotonic
  distinct: 43
  depth: 5

basic-paxos/half-quorum:
  about: >-
    Planted fault: half of the acceptors form a quorum. Two halves choose two values.
  like: small
  with: Acceptor = {a1, a2}  IsQuorum <- HalfIsQuorum  INVARIANT Agreement
  size: medium
  violates: Agreement
  distinct: 4687
  depth: 16

basic-paxos/ill-typed:
  about: >-
    Planted fault: an acceptor records the ballot of its vote but not the value.
  like: one-acceptor
  with: ProposerSet = {p1}  Learners = {}  MaxBallot = 1  Vote <- VoteForNothing  INVARIANT TypeOK
  size: medium
  violates: TypeOK
  distinct: 35
  depth: 7

basic-paxos/invented-value:
  about: >-
    Planted fault: a proposer proposes a value that no client asked for.
  like: one-acceptor
  with: ProposerSet = {p1}  Learners = {}  MaxBallot = 1  Pick <- InventedValue  INVARIANT Nontriviality
  size: medium
  violates: Nontriviality
  symmetry: Acceptor
  distinct: 35
  depth: 7

basic-paxos/livelock:
  about: >-
    Two proposers duel forever: each starts a higher ballot before the acceptors can vote in the other's. p2 happens to
    start first, with ballot 2. No message is lost and no node stops. To close the loop, the model subtracts 2 from all
    ballots once; real ballots only grow. For a narrated scenario, run `quorate show paxos-duel`.
  like: stable-proposer
  with: Acceptor = {a1, a2, a3}  MaxBallot = 4  SPECIFICATION DuelSpec
  size: medium
  violates: ValueLearned
  distinct: 183

basic-paxos/no-quorum:
  about: >-
    Planted fault: there is never a quorum, so no value is learned.
  like: stable-proposer
  with: Acceptor = {a1}  MaxBallot = 0  IsQuorum <- NoQuorum
  violates: ValueLearned
  distinct: 15

basic-paxos/proof-own-value:
  about: >-
    Planted fault: as in `own-value`. The invariant of the proof notices the unsafe proposal, and the proof fails.
  like: proof
  with: Acceptor = {a1}  Pick <- OwnValue  INVARIANT ProposalsAreSafe
  size: medium
  violates: ProposalsAreSafe
  distinct: 1385

basic-paxos/own-value-refinement:
  about: >-
    Planted fault: as in `own-value`, a proposer ignores the vote that a promise reports. The acceptor then votes for an
    unsafe value, which Voting forbids.
  like: one-acceptor
  with: Learners = {}  Pick <- OwnValue  PROPERTY RefinesVoting
  size: medium
  violates: RefinesVoting
  distinct: 1772
  depth: 16

basic-paxos/shared-ballot:
  about: >-
    Planted fault: both proposers use ballot 1, so there are votes for two values in one ballot.
  like: one-acceptor
  with: Learners = {}  MaxBallot = 1  MaxInFlight = 3  NextOwn <- SharedBallot  INVARIANT OneValuePerBallot
  size: medium
  violates: OneValuePerBallot
  distinct: 4600
  depth: 15

basic-paxos/vote-without-promise:
  about: >-
    Planted fault: an acceptor votes in a ballot without promising it, so it may still vote in a lower one.
  like: small
  with: MaxBallot = 1  Vote <- VoteWithoutPromise  PROPERTY RefinesVoting
  size: medium
  violates: RefinesVoting
  distinct: 217
  depth: 10

fast-paxos/any-voted-value:
  about: >-
    Planted fault: recovery picks any value that has a vote, although another one may have been chosen.
  like: four-acceptors
  with: MaxInFlight = 13  MaxRequests = 4  Pick <- AnyVoted  ACTION_CONSTRAINT NoFault AnyFirst  INVARIANT Agreement
  size: medium
  violates: Agreement
  distinct: 2825
  depth: 22

fast-paxos/collision:
  about: >-
    Witness: the values of two clients collide, and the coordinator recovers. It asks for votes for one of them in the
    next ballot, without a new Prepare. For a narrated scenario, run `quorate show fast-paxos-collision`.
  like: majority
  with: MaxInFlight = 9  MaxRequests = 2  ACTION_CONSTRAINT NoFault AnyFirst  INVARIANT NeverResolved
  size: medium
  violates: NeverResolved
  distinct: 239
  depth: 17

fast-paxos/fickle-learner:
  about: >-
    Planted fault: a learner forgets the value that it has learned, without a restart.
  like: small
  with: Acceptor = {a1}  ClassicQuorum = 1  FastQuorum = 1  Learn <- FickleLearn  PROPERTY Stability
  size: medium
  violates: Stability
  distinct: 295
  depth: 10

fast-paxos/forget-ballot:
  about: >-
    Planted fault: a restarted coordinator forgets its ballot and uses it again for a second value.
  like: two-coordinators
  with: |
    CoordinatorSet = {p1}  Value = {v1, v2}  MaxBallot = 2  Durable <- ForgetBallot  INVARIANT OneValuePerClassicBallot
  size: medium
  violates: OneValuePerClassicBallot
  distinct: 3192
  depth: 13

fast-paxos/forget-promise:
  about: >-
    Planted fault: a restarted acceptor forgets its promise, so its promised ballot goes back.
  like: small
  with: Acceptor = {a1}  ClassicQuorum = 1  FastQuorum = 1  Durable <- ForgetPromise  PROPERTY BallotMonotonic
  violates: BallotMonotonic
  distinct: 28
  depth: 4

fast-paxos/forget-vote:
  about: >-
    Planted fault: a restarted acceptor forgets its vote and votes again in the same fast ballot.
  like: small
  with: Acceptor = {a1}  ClassicQuorum = 1  FastQuorum = 1  Durable <- ForgetVote  INVARIANT OneVotePerBallot
  size: medium
  violates: OneVotePerBallot
  distinct: 387
  depth: 11

fast-paxos/ill-typed:
  about: >-
    Planted fault: an acceptor records the ballot of its vote but not the value.
  like: small
  with: Acceptor = {a1}  ClassicQuorum = 1  FastQuorum = 1  Vote <- VoteForNothing  INVARIANT TypeOK
  size: medium
  violates: TypeOK
  distinct: 144
  depth: 7

fast-paxos/invented-value:
  about: >-
    Planted fault: a coordinator proposes a value that no client asked for.
  like: small
  with: Acceptor = {a1}  ClassicQuorum = 1  FastQuorum = 1  Pick <- InventedValue  INVARIANT Nontriviality
  size: medium
  violates: Nontriviality
  symmetry: Acceptor
  distinct: 110
  depth: 6

fast-paxos/no-quorum:
  about: >-
    Planted fault: there is never a quorum, so no value is learned.
  like: stable-coordinator
  with: Acceptor = {a1}  ClassicQuorum = 1  FastQuorum = 1  MaxBallot = 0  IsClassicQuorum <- NoQuorum
  size: medium
  violates: ValueLearned
  distinct: 106

fast-paxos/own-value:
  about: >-
    Planted fault: a coordinator ignores the votes that promises report and keeps its own value. A second value is
    chosen.
  like: small
  with: Acceptor = {a1}  ClassicQuorum = 1  FastQuorum = 1  Pick <- OwnValue  PROPERTY RefinesConsensus
  size: medium
  violates: RefinesConsensus
  distinct: 734
  depth: 17

fast-paxos/small-fast-quorum:
  about: >-
    Planted fault: a fast quorum is one acceptor too small. After a collision, the coordinator cannot tell which of two
    values was chosen.
  like: majority
  with: |
    MaxInFlight = 10  MaxRequests = 3  IsFastQuorum <- OneTooSmall  ACTION_CONSTRAINT NoFault AnyFirst
    INVARIANT Agreement
  size: medium
  violates: Agreement
  distinct: 694
  depth: 16

fast-paxos/two-delays:
  about: >-
    Witness: a value is learned two message delays after a client has sent it: a Request to each acceptor, an Accepted
    from each. The coordinator did its part before. For a narrated scenario, run `quorate show fast-paxos-two-delays`.
  like: majority
  with: |
    Learners = {l1}  MaxBallot = 1  MaxInFlight = 8  MaxRequests = 3  ACTION_CONSTRAINT NoFault AnyFirst
    INVARIANT NeverTwoDelays
  size: medium
  violates: NeverTwoDelays
  distinct: 1006
  depth: 15

multi-paxos/first-commit:
  about: >-
    Witness: a leader is elected, a command is chosen, and every node learns it.
  like: refinement
  with: MaxBallot = 1  INVARIANT NeverCommittedEverywhere
  size: medium
  violates: NeverCommittedEverywhere
  distinct: 168
  depth: 12

multi-paxos/forget-accepted:
  about: >-
    Planted fault: a node that restarts forgets what it has accepted. A new leader does not hear of a command that is
    chosen, and another one is chosen in its slot.
  like: refinement
  with: Command = {a, b}  Durable <- ForgetAccepted
  size: medium
  violates: RefinesReplicatedLog
  distinct: 8712
  depth: 21

multi-paxos/forget-ballot:
  about: >-
    Planted fault: a node that restarts forgets what it has promised. Its ballot goes back to 0.
  like: four-nodes
  with: Node = {n1, n2}  MaxAccepted = 2  Durable <- ForgetPromise  PROPERTY BallotMonotonic
  violates: BallotMonotonic
  distinct: 3
  depth: 3

multi-paxos/gap-filled:
  about: >-
    Witness: a leader's second proposal arrives, but not its first. The next leader fills the gap with a no-op.
  like: small
  with: MaxAccepted = 5  INVARIANT NeverFilled
  size: medium
  violates: NeverFilled
  distinct: 2920
  depth: 15

multi-paxos/half-quorum:
  about: >-
    Planted fault: half of the nodes form a quorum. Two leaders have a quorum each, and commit different commands in the
    same slot.
  like: four-nodes
  with: Command = {a, b}  MaxBallot = 2  IsQuorum <- HalfIsQuorum  INVARIANT Consistency
  size: medium
  violates: Consistency
  distinct: 38914
  depth: 20

multi-paxos/ill-typed:
  about: >-
    Planted fault: as in `forget-ballot`. Here the type invariant finds it: the node has accepted a proposal of a ballot
    above its own.
  like: four-nodes
  with: Node = {n1, n2}  MaxAccepted = 2  Durable <- ForgetPromise  INVARIANT TypeOK
  size: modest
  violates: TypeOK
  distinct: 29
  depth: 7

multi-paxos/invented-command:
  about: >-
    Planted fault: a new leader ignores what promises report, and proposes a command that no client has sent.
  like: refinement
  with: Node = {n1, n2}  Command = {a, b}  MaxAccepted = 2  Pick <- Invented  PROPERTY Nontriviality
  size: medium
  violates: Nontriviality
  distinct: 243
  depth: 11

multi-paxos/last-word:
  about: >-
    Planted fault: a node believes the last Commit that arrives. An old one takes a command from its log.
  like: two-nodes
  with: MaxBallot = 1  MaxInFlight = 3  Longer <- LastWord  PROPERTY LogMonotonic
  size: medium
  violates: LogMonotonic
  distinct: 810
  depth: 17

multi-paxos/own-command:
  about: >-
    Planted fault: a new leader ignores what promises report. It proposes a no-op in a slot where a command is chosen.
  like: refinement
  with: Pick <- OwnWay  INVARIANT ChosenStays
  size: medium
  violates: ChosenStays
  distinct: 961
  depth: 13

multi-paxos/shared-ballots:
  about: >-
    Planted fault: a candidate takes the next ballot, whoever it belongs to. Two nodes lead in the same ballot, and
    propose different commands in the same slot.
  like: refinement
  with: Command = {a, b}  MaxBallot = 1  NextBallot <- NextNumber  INVARIANT OneProposalPerBallot
  size: medium
  violates: OneProposalPerBallot
  distinct: 2833
  depth: 12

multi-paxos-complete/accept-late:
  about: >-
    Planted fault: an acceptor accepts a proposal although it has promised a higher ballot. The proposal is chosen, and
    the newer leader does not know.
  like: gaps
  with: Command = {a, b}  MaxSlot = 1  MaxSlots = 3  Outdated <- NeverOutdated  INVARIANT ChosenStays
  violates: ChosenStays
  size: medium
  distinct: 543
  depth: 16

multi-paxos-complete/adopted:
  about: >-
    Witness: a new leader finds a command in a promise and proposes it again in its own ballot.
  like: gaps
  with: MaxSlot = 1  MaxSlots = 3  INVARIANT NeverAdopted
  violates: NeverAdopted
  size: medium
  distinct: 171
  depth: 13

multi-paxos-complete/any-promise:
  about: >-
    Planted fault: a candidate counts a promise that tells of other slots than it has asked for. It proposes an old
    command in a slot where another one is chosen.
  like: late-promise
  with: Answers <- AnyPromise  INVARIANT ChosenStays
  size: modest
  violates: ChosenStays
  distinct: 12
  depth: 5

multi-paxos-complete/any-promise-shifts:
  about: >-
    Planted fault: the same as in any-promise, seen at its cause. The candidate takes over a command in the wrong slot.
  like: late-promise
  with: Answers <- AnyPromise  PROPERTY CommandsKeepTheirSlots
  size: modest
  violates: CommandsKeepTheirSlots
  distinct: 12
  depth: 5

multi-paxos-complete/any-proposal:
  about: >-
    Planted fault: a follower takes a proposal of an old ballot for the chosen one. A later leader has had another
    command chosen.
  like: small
  with: Command = {a, b}  Learned <- AnyProposal  ACTION_CONSTRAINT NoRestart  INVARIANT Consistency
  size: medium
  violates: Consistency
  distinct: 5949
  depth: 21

multi-paxos-complete/caught-up:
  about: >-
    Witness: a lagging node receives a command that was chosen before the current leader led, and learns that it is
    chosen.
  like: small
  with: ACTION_CONSTRAINT NoRestart  INVARIANT NeverCaughtUp
  violates: NeverCaughtUp
  size: medium
  distinct: 1655
  depth: 17

multi-paxos-complete/commits-unsynced:
  about: >-
    Planted fault: a leader commits a command that is not on its own disk yet. After a crash, only a minority has it.
  like: unsynced
  with: >-
    MayBeUnsynced <- CommitsUnsynced
    Node = {n1, n2, n3}  MaxSlot = 1  Command = {a, b}  ACTION_CONSTRAINT NoHeartbeat
    INVARIANT Consistency
  size: medium
  violates: Consistency
  distinct: 10481

multi-paxos-complete/committed-after-timeout:
  about: >-
    Witness: a client times out, and its command is committed later.
  like: small
  module: MCMultiPaxosCompleteClients
  with: MaxBallot = 1  TheCommand = a  SPECIFICATION ClientSpec  VIEW ClientView  PROPERTY NeverCommittedAfterTimeout
  size: medium
  violates: NeverCommittedAfterTimeout
  distinct: 378
  depth: 12
  trace: client-timeout-then-committed

multi-paxos-complete/compact-unchosen:
  about: >-
    Planted fault: a node compacts slots that it has accepted but that are not chosen yet. Two nodes end up with
    different commands in the same slot.
  like: compaction-medium
  with: Command = {a, b}  Compact <- CompactAny  ACTION_CONSTRAINT NoHeartbeat Apart  INVARIANT Consistency
  size: medium
  violates: Consistency
  distinct: 2090
  depth: 17

multi-paxos-complete/compacted-as-empty:
  about: >-
    Planted fault: a promise reports compacted slots as empty. The new leader proposes a no-op where a command was
    chosen.
  like: compaction-three-nodes
  with: MaxSlots = 3  CanTell <- AlwaysTells  Told <- CompactedAsEmpty  INVARIANT CompactedStays
  size: medium
  violates: CompactedStays
  distinct: 2391
  depth: 18

multi-paxos-complete/early-read:
  about: >-
    Planted fault: a new leader answers reads before it knows which of the slots that it took over are chosen. It misses
    what the previous leader committed.
  like: reads-medium
  with: Node = {n1, n2}  TakenOver <- NothingBefore  PROPERTY ReadsLinearizable
  size: medium
  violates: ReadsLinearizable
  distinct: 834
  depth: 21

multi-paxos-complete/emptied-disk:
  about: >-
    Planted fault: a node whose disk was emptied takes part as if it were new. It votes for a leader that does not know
    of a chosen command, and another one is chosen in its place.
  like: replaced
  with: Command = {a, b}  Replace <- Rejoin  ACTION_CONSTRAINT Informed NoHeartbeat Apart  PROPERTY RefinesReplicatedLog
  size: medium
  violates: RefinesReplicatedLog
  distinct: 2136
  depth: 22

multi-paxos-complete/first-commit:
  about: >-
    Witness: a leader is elected, a command is chosen, and every node learns it.
  like: small
  with: MaxBallot = 1  INVARIANT NeverCommittedEverywhere
  violates: NeverCommittedEverywhere
  size: medium
  distinct: 919
  depth: 21

multi-paxos-complete/forget-accepted:
  about: >-
    Planted fault: a restarted acceptor forgets what it has accepted. A later leader does not see a chosen command, and
    another one is chosen in its place.
  like: small
  with: Command = {a, b}  Durable <- ForgetAccepted  ACTION_CONSTRAINT NoHeartbeat Apart  PROPERTY RefinesReplicatedLog
  size: medium
  violates: RefinesReplicatedLog
  distinct: 3130
  depth: 22

multi-paxos-complete/forget-ballot:
  about: >-
    Planted fault: a restarted node forgets its ballot and goes back to a lower one.
  like: batches
  with: Window = 2  MaxSlot = 0  MaxSlots = 0  Durable <- ForgetPromise  PROPERTY BallotMonotonic
  violates: BallotMonotonic
  distinct: 3
  depth: 3

multi-paxos-complete/forget-promise:
  about: >-
    Planted fault: a restarted acceptor forgets its promise and accepts a proposal of an older ballot. The proposal is
    chosen, and the newer leader does not know.
  like: small
  with: Command = {a, b}  Durable <- ForgetPromise  ACTION_CONSTRAINT NoHeartbeat Apart  INVARIANT ChosenStays
  violates: ChosenStays
  size: medium
  distinct: 3097
  depth: 17

multi-paxos-complete/forget-snapshot:
  about: >-
    Planted fault: a node cuts its log before the snapshot is on disk. After a restart a chosen command is lost, and
    another one is chosen in its place.
  like: compaction-medium
  with: Command = {a, b}  Durable <- ForgetSnapshot  ACTION_CONSTRAINT NoHeartbeat  INVARIANT Consistency
  size: medium
  violates: Consistency
  distinct: 9996
  depth: 25

multi-paxos-complete/gap-filled:
  about: >-
    Witness: a new leader finds a gap before a command and fills it with a no-op. Both are committed.
  like: gaps
  with: MaxSlots = 6  INVARIANT NeverFilled
  size: medium
  violates: NeverFilled
  distinct: 4886
  depth: 27

multi-paxos-complete/half-quorum:
  about: >-
    Planted fault: half of the nodes form a quorum. Each of two nodes leads alone, and two commands are chosen in the
    same slot.
  like: small
  with: Node = {n1, n2}  Command = {a, b}  MaxSlots = 2  IsQuorum <- HalfIsQuorum  INVARIANT ChosenStays
  size: medium
  violates: ChosenStays
  distinct: 72
  depth: 5

multi-paxos-complete/hole:
  about: >-
    Planted fault: a new leader does not fill gaps. The commands after a gap are never committed.
  like: after-crash
  with: Proposed <- LeftOpen
  size: medium
  violates: SurvivorsCommit
  distinct: 3779

multi-paxos-complete/ill-typed:
  about: >-
    Planted fault: a follower believes the leader's commit index without checking its own log. It marks slots as
    committed that it does not have.
  like: small
  with: MaxBallot = 1  Learned <- Believed  INVARIANT TypeOK
  size: medium
  violates: TypeOK
  distinct: 406
  depth: 14

multi-paxos-complete/installed:
  about: >-
    Witness: a node lags so far behind that the others have compacted what it lacks. It receives a snapshot and installs
    it.
  like: compaction-three-nodes
  with: MaxBallot = 1  MaxSlots = 3  PROPERTY NeverInstalled
  size: medium
  violates: NeverInstalled
  distinct: 749
  depth: 19

multi-paxos-complete/invented-command:
  about: >-
    Planted fault: a new leader fills a gap with a command that no client has sent.
  like: gaps
  with: Command = {a, b}  Proposed <- Invented  PROPERTY Nontriviality
  size: medium
  violates: Nontriviality
  distinct: 2660
  depth: 17

multi-paxos-complete/last-word:
  about: >-
    Planted fault: a follower believes every commit index that it hears, even an old one. Its own commit index goes
    back.
  like: two-nodes
  with: MaxBallot = 1  MaxInFlight = 3  Learned <- LastWord  PROPERTY CommitIndexMonotonic
  size: medium
  violates: CommitIndexMonotonic
  distinct: 2128
  depth: 21

multi-paxos-complete/late-answer:
  about: >-
    Planted fault: a leader counts an answer to an earlier round of reads for the latest round. The read is stale,
    because the node that answered has promised a higher ballot since.
  like: reads-two-rounds
  with: Answered <- AnyAnswer  PROPERTY ReadsLinearizable
  size: medium
  violates: ReadsLinearizable
  distinct: 6083
  depth: 23

multi-paxos-complete/late-snapshot:
  about: >-
    Planted fault: a node installs every snapshot, however old. It forgets the later slots that it knew to be chosen.
  like: compaction
  with: MaxBallot = 1  MaxInFlight = 3  IsNews <- AnySnapshot  Installed <- WholeLog  PROPERTY CommitIndexMonotonic
  size: medium
  violates: CommitIndexMonotonic
  distinct: 8301
  depth: 24

multi-paxos-complete/lost-after-timeout:
  about: >-
    Witness: a client times out, and its command is lost: another command is chosen in its place.
  like: small
  module: MCMultiPaxosCompleteClients
  with: |
    Command = {a, b}  TheCommand = a  SPECIFICATION ClientSpec  VIEW ClientView  ACTION_CONSTRAINT NoRestart NoHeartbeat
    INVARIANT NeverLostAfterTimeout
  size: medium
  violates: NeverLostAfterTimeout
  distinct: 2263
  depth: 19
  trace: client-timeout-then-lost

multi-paxos-complete/no-catch-up:
  about: >-
    Planted fault: a leader ignores a lagging node that asks for the slots it lacks. The node never learns them.
  like: compaction-liveness
  with: Without = {"Compact", "ReadIndex", "Replace"}  HandleCatchUp <- Deaf  PROPERTY AllCatchUp
  size: medium
  violates: AllCatchUp
  distinct: 109

multi-paxos-complete/no-pre-vote:
  about: >-
    Planted fault: a node begins a ballot without asking. A node that hears no leader deposes one after the other.
  like: sick-node
  with: Suspect <- Timeout  INVARIANT LeaderStays
  size: medium
  violates: LeaderStays
  distinct: 932

multi-paxos-complete/no-quorum-check:
  about: >-
    Planted fault: a leader without a quorum stays. It hears nobody, and its heartbeats prevent every election.
  like: sick-node
  with: CheckQuorum <- Stay  PROPERTY QuorumFollows
  size: medium
  violates: QuorumFollows
  distinct: 1262

multi-paxos-complete/no-promise:
  about: >-
    Planted fault: an acceptor promises only if it has nothing to report. After the crash of a leader, two nodes that
    have accepted its proposal do not elect another one.
  like: lagging-candidate
  with: MayPromise <- NothingToReport  PROPERTY SurvivorsLead
  size: medium
  violates: SurvivorsLead
  distinct: 2916

multi-paxos-complete/no-quorum:
  about: >-
    Planted fault: no number of promises is enough. Even a stable cluster never gets a leader.
  like: compaction-liveness
  with: Node = {n1, n2}  Without = {"Compact", "ReadIndex", "Replace"}  IsQuorum <- NoQuorum  PROPERTY LeaderElected
  size: medium
  violates: LeaderElected
  distinct: 48

multi-paxos-complete/no-snapshot:
  about: >-
    Planted fault: a leader sends a lagging node only the slots that it still has, and no snapshot. The node never
    learns the compacted slots.
  like: compaction-liveness
  with: HandleCatchUp <- NoSnapshots  PROPERTY AllCatchUp
  size: medium
  violates: AllCatchUp
  distinct: 586

multi-paxos-complete/off-script:
  about: >-
    Planted fault: a leader ignores requests for missing slots, so the script cannot go on. No script can miss its
    situation unnoticed.
  like: five-nodes
  with: Node = {n1, n2, n3}  Played = {"reads, snapshots"}  HandleCatchUp <- Ignore  INVARIANT ReachesSituation
  size: modest
  violates: ReachesSituation
  distinct: 25

multi-paxos-complete/old-acceptance:
  about: >-
    Planted fault: a node that leads again counts an acceptance of its earlier ballot.
  like: five-nodes
  with: |
    Node = {n1, n2, n3}  Played = {"restarts, re-election"}  HandleAccepted <- CountAnyBallot
    INVARIANT CommitsAreAccepted
  size: modest
  violates: CommitsAreAccepted
  distinct: 20

multi-paxos-complete/old-proposal:
  about: >-
    Planted fault: a new leader adopts the proposal of the lowest ballot instead of the highest. The highest one was
    chosen.
  like: gaps
  with: Command = {a, b}  MaxBallot = 3  MaxSlot = 1  MaxSlots = 3  Higher <- Lower  INVARIANT Consistency
  violates: Consistency
  size: medium
  distinct: 7704
  depth: 27

multi-paxos-complete/old-round:
  about: >-
    Planted fault: a node answers a heartbeat of an old ballot with its new ballot. The same leader would count the
    answer for reads that have not begun.
  like: five-nodes
  with: Node = {n1, n2, n3}  Played = {"reads, re-election"}  HandleCommit <- RefuseWithRound  INVARIANT RoundsHaveBegun
  size: modest
  violates: RoundsHaveBegun
  distinct: 24

multi-paxos-complete/own-command:
  about: >-
    Planted fault: a new leader ignores the proposals that promises report. It proposes its own command where another
    may be chosen.
  like: gaps
  with: Command = {a, b}  MaxSlot = 1  MaxSlots = 3  Merge <- OwnWay  INVARIANT ChosenStays
  size: medium
  violates: ChosenStays
  distinct: 535
  depth: 17

multi-paxos-complete/read-in-the-past:
  about: >-
    Witness: a leader confirms a read although another node has already promised a higher ballot.
  like: reads-medium
  with: PROPERTY NeverReadInThePast
  size: medium
  violates: NeverReadInThePast
  distinct: 1791
  depth: 14

multi-paxos-complete/replaced-in-no-ballot:
  about: >-
    Planted fault: a node with a new disk begins with a lower ballot than others have promised.
  like: replaced
  with: |
    Command = {a, b}  Blank <- WithoutBallot  ACTION_CONSTRAINT Informed HeartbeatToRecover Calm Apart
    PROPERTY GoesBackWithDisk
  size: modest
  violates: GoesBackWithDisk
  distinct: 6
  depth: 2

multi-paxos-complete/replaced-too-soon:
  about: >-
    Planted fault: a leader tells a node with a new disk that it lacks nothing, although the leader knows of a command
    that was chosen before. The node votes too early, and the command is lost.
  like: replaced
  with: |
    Command = {a, b}  MaxBallot = 3  TakenOver <- NothingBefore
    ACTION_CONSTRAINT Informed HeartbeatToRecover OneDisk Calm  PROPERTY RefinesReplicatedLog
  size: medium
  violates: RefinesReplicatedLog
  distinct: 10874
  depth: 33

multi-paxos-complete/replaced-votes-early:
  about: >-
    Planted fault: a node with a new disk has promised a high ballot, but it votes before it knows which commands were
    chosen. A chosen command is lost.
  like: replaced
  with: |
    Command = {a, b}  Blank <- VotesEarly  ACTION_CONSTRAINT Informed NoHeartbeat Apart  PROPERTY RefinesReplicatedLog
  size: medium
  violates: RefinesReplicatedLog
  distinct: 1893
  depth: 22

multi-paxos-complete/replaced-without-ballot:
  about: >-
    Planted fault: a node with a new disk has not promised a ballot. It believes a leader that was elected before its
    disk was lost, and votes too early.
  like: replaced
  with: |
    Command = {a, b}  Replace <- ReplaceWithoutBallot  ACTION_CONSTRAINT Informed HeartbeatToRecover Calm Apart
    PROPERTY RefinesReplicatedLog
  size: medium
  violates: RefinesReplicatedLog
  distinct: 1455
  depth: 27

multi-paxos-complete/shared-ballots:
  about: >-
    Planted fault: a node takes the next ballot number even if it belongs to another node. Two leaders propose different
    commands in the same ballot and slot.
  like: three-in-flight
  with: |
    Node = {n1, n2}  Command = {a, b}  MaxBallot = 1  MaxSlots = 2  NextBallot <- NextNumber
    INVARIANT OneProposalPerBallot
  size: medium
  violates: OneProposalPerBallot
  distinct: 756
  depth: 10

multi-paxos-complete/two-disks:
  about: >-
    Planted fault: a candidate loses its disk, and then a node that has promised its ballot. The promise may still
    arrive, and the candidate may reach that ballot again.
  like: pairs
  with: |
    MaxSlot = 1  NewBallots = {1, 3}  Played = {"two disks"}  KnowsBallots <- AskPeersOnly  INVARIANT PromisesAreTrue
  size: medium
  violates: PromisesAreTrue
  distinct: 34

multi-paxos-complete/two-leaders:
  about: >-
    Witness: two nodes lead at the same time, in different ballots. The older leader does not know yet that it is
    deposed.
  like: three-in-flight
  with: MaxSlot = 0  MaxSlots = 0  INVARIANT NeverTwoLeaders
  size: medium
  violates: NeverTwoLeaders
  distinct: 1158
  depth: 10

multi-paxos-complete/unasked-read:
  about: >-
    Planted fault: a leader answers reads without asking anybody whether it still leads. It misses what the next leader
    has committed.
  like: reads-two-leaders
  with: Heard <- Everybody  PROPERTY ReadsLinearizable
  size: medium
  violates: ReadsLinearizable
  distinct: 363
  depth: 18

multi-paxos-complete/uncovered-slot:
  about: >-
    Planted fault: phase 1 covers only one slot, but the leader proposes in the next one, too. Another command was
    chosen there.
  like: gaps
  with: Command = {a, b}  MaxSlots = 5  Told <- FirstSlotOnly  INVARIANT ChosenStays
  size: medium
  violates: ChosenStays
  distinct: 3712
  depth: 18

multi-paxos-complete/whole-log:
  about: >-
    Planted fault: a snapshot replaces the whole log. The node forgets what it has accepted after the snapshot.
  like: compaction
  with: MaxBallot = 1  MaxInFlight = 3  Installed <- WholeLog  PROPERTY AcceptedMonotonic
  size: medium
  violates: AcceptedMonotonic
  distinct: 2660
  depth: 18

multi-paxos-rules/accept-late:
  about: >-
    Without NoHigherPromise, a node accepts a proposal after it has promised a higher ballot. The new leader does not
    know, and both leaders commit.
  like: proof
  with: NoHigherPromise <- Dropped2  INVARIANT Agreement
  size: medium
  violates: Agreement
  distinct: 456

multi-paxos-rules/commit-alone:
  about: >-
    Without Chosen, a command is committed that no quorum has accepted. The next leader commits another one.
  like: proof
  with: Chosen <- Dropped1  INVARIANT Agreement
  size: medium
  violates: Agreement
  distinct: 161

multi-paxos-rules/own-command:
  about: >-
    Without RespectsEarlier, a new leader proposes its own command in a slot where another one is chosen.
  like: proof
  with: RespectsEarlier <- Dropped1  INVARIANT Agreement
  size: medium
  violates: Agreement
  distinct: 446

multi-paxos-rules/two-commands:
  about: >-
    Without OneCommand, a ballot has two commands for one slot, and both are committed.
  like: proof
  with: OneCommand <- Dropped1  INVARIANT Agreement
  size: medium
  violates: Agreement
  distinct: 722

multi-paxos-rules/unprepared:
  about: >-
    Without Prepared, a leader skips phase 1. An earlier leader can still have another command chosen.
  like: proof
  with: Prepared <- Dropped1  INVARIANT Agreement
  size: medium
  violates: Agreement
  distinct: 1063

multi-paxos-rules/own-command-proposed:
  about: >-
    As in `own-command`. ChosenStays notices the proposal, before anybody accepts it.
  like: proof
  with: RespectsEarlier <- Dropped1  INVARIANT ChosenStays
  violates: ChosenStays
  distinct: 127

multi-paxos-rules/any-reported:
  about: >-
    Planted fault: a leader takes any command that the promises report. It may contradict a later proposal, which may be
    chosen.
  like: three-ballots
  with: IsHighest <- Dropped2  INVARIANT HighestSuffices
  size: medium
  violates: HighestSuffices
  distinct: 657

multi-paxos-rules/overruled:
  about: >-
    Witness: the second leader commits a command in a slot for which the first has proposed another one.
  like: proof
  with: INVARIANT NeverOverruled
  size: medium
  violates: NeverOverruled
  distinct: 172

multi-paxos/rules-own-command:
  about: >-
    The planted fault of `own-command` breaks the rules with the proposal of the second leader.
  like: rules
  with: Command = {a}  Pick <- OwnWay  INVARIANT KeepsRules
  size: medium
  violates: KeepsRules
  distinct: 1219

multi-paxos/rules-second-leader:
  about: >-
    Witness: in the model `rules`, a command is committed, and a second leader has it chosen again.
  like: rules
  with: INVARIANT NeverChosenTwice
  violates: NeverChosenTwice
  size: medium
  distinct: 4673

multi-paxos-complete/rules-second-leader:
  about: >-
    Witness: in the model `rules-compaction`, a command is committed, and a second leader has it chosen again.
  like: rules-compaction
  with: INVARIANT NeverChosenTwice
  violates: NeverChosenTwice
  size: medium
  distinct: 18367

multi-paxos-complete/rules-votes-early:
  about: >-
    The planted fault of `replaced-votes-early` breaks the rules as soon as a disk is replaced.
  like: rules-replaced
  with: Command = {a, b}  Blank <- VotesEarly  INVARIANT KeepsRules
  violates: KeepsRules
  size: medium
  distinct: 13

multi-paxos-complete/unanswered-round:
  about: "Planted fault: a leader confirms a round of reads that no quorum has answered."
  like: reads-two-leaders
  with: Heard <- Everybody  PROPERTY ReadsAskAQuorum
  size: modest
  violates: ReadsAskAQuorum
  distinct: 20

multi-paxos-log-rules/ballot-again:
  about: >-
    Without IsHigher, a node leads a ballot twice, and has forgotten its first proposal.
  like: proof
  with: Node = {n1}  Command = {a, b}  Ballot = {1}  IsHigher <- Dropped2  INVARIANT Agreement
  size: medium
  violates: Agreement
  distinct: 5500

multi-paxos-log-rules/shared-ballot:
  about: >-
    Without Owns, two nodes lead one ballot, and break OneCommand.
  like: proof
  with: >-
    Node = {n1, n2}  Command = {a, b}  Ballot = {1}  Owns <- Dropped2  ACTION_CONSTRAINT NoSnapshot NoReplace  PROPERTY
    RefinesBase
  size: medium
  violates: RefinesBase
  distinct: 1600

multi-paxos-log-rules/blank-promise:
  about: >-
    Without Remembers, a node with an empty disk promises, and the leader breaks RespectsEarlier.
  like: proof
  with: >-
    Node = {n1, n2}  Command = {a, b}  Ballot = {1, 2}  Remembers <- Dropped1  ACTION_CONSTRAINT Straight NoSnapshot
    PROPERTY RefinesBase
  size: medium
  violates: RefinesBase
  distinct: 330

multi-paxos-log-rules/accept-late:
  about: >-
    Without IsCurrent, a node accepts in a ballot that it has left, and breaks NoHigherPromise.
  like: proof
  with: Node = {n1}  Command = {a, b}  Ballot = {1, 2}  IsCurrent <- Dropped2  PROPERTY RefinesBase
  size: medium
  violates: RefinesBase
  distinct: 774

multi-paxos-log-rules/compacted-as-empty:
  about: >-
    Without CanTell, a compacted slot looks empty, and the leader breaks RespectsEarlier.
  like: proof
  with: >-
    Node = {n1, n2, n3}  Command = {a, b}  Ballot = {1, 2}  CanTell <- Dropped2  ACTION_CONSTRAINT Straight NoReplace
    PROPERTY RefinesBase
  size: medium
  violates: RefinesBase
  distinct: 3659

multi-paxos-log-rules/uncovered-slot:
  about: >-
    Without Covers, a candidate counts a promise for later slots, and breaks RespectsEarlier.
  like: proof
  with: >-
    Node = {n1, n2}  Command = {a, b}  Ballot = {1, 2}  Covers <- Dropped2  ACTION_CONSTRAINT NoSnapshot NoReplace
    PROPERTY RefinesBase
  size: medium
  violates: RefinesBase
  distinct: 31739

multi-paxos-log-rules/lead-alone:
  about: >-
    Without IsBacked, a node proposes without a quorum, and breaks Prepared.
  like: proof
  with: Node = {n1, n2}  Command = {a, b}  Ballot = {1, 2}  IsBacked <- Dropped1  PROPERTY RefinesBase
  size: medium
  violates: RefinesBase
  distinct: 167

multi-paxos-log-rules/low-floor:
  about: >-
    Without IsFloor, a command is chosen above a later floor. multi-paxos-complete/replaced-too-soon shows how it is
    then lost.
  like: proof
  with: Node = {n1}  Command = {a, b}  Ballot = {1, 2}  IsFloor <- Dropped2  INVARIANT PassedOverIsAbandoned
  size: medium
  violates: PassedOverIsAbandoned
  distinct: 557

multi-paxos-log-rules/own-command:
  about: >-
    Without TakesHighest, a leader proposes any command.
  like: proof
  with: Node = {n1}  Command = {a, b}  Ballot = {1, 2}  TakesHighest <- Dropped2  INVARIANT Agreement
  size: medium
  violates: Agreement
  distinct: 28119

multi-paxos-log-rules/any-proposal:
  about: >-
    A follower believes the heartbeat of any leader, and applies a proposal that has lost.
  like: proof
  with: >-
    Node = {n1, n2, n3}  Command = {a, b}  Ballot = {1, 2}  IsAnnounced <- ByAnyLeader  ACTION_CONSTRAINT Straight
    NoSnapshot NoReplace  INVARIANT AppliedIsCommitted
  size: medium
  violates: AppliedIsCommitted
  distinct: 2164

multi-paxos-log-rules/compact-unchosen:
  about: >-
    Without IsApplied, a node drops a proposal that is in no snapshot, and breaks RespectsEarlier.
  like: proof
  with: Node = {n1}  Command = {a, b}  Ballot = {1, 2}  IsApplied <- Dropped2  PROPERTY RefinesBase
  size: medium
  violates: RefinesBase
  distinct: 3540

multi-paxos-log-rules/any-snapshot:
  about: >-
    Without IsNews, a node knows a command that was chosen above its ballot.
  like: proof
  with: Node = {n1, n2, n3}  IsNews <- Dropped2  INVARIANT KnownIsDecided
  size: medium
  violates: KnownIsDecided
  distinct: 3086

multi-paxos-log-rules/low-ballot:
  about: >-
    Without IsAboveOthers, a new disk accepts below the promise of the old one, and breaks NoHigherPromise.
  like: proof
  with: >-
    Node = {n1, n2}  Command = {a, b}  Ballot = {1, 2}  IsAboveOthers <- Dropped2  ACTION_CONSTRAINT Straight NoSnapshot
    PROPERTY RefinesBase
  size: medium
  violates: RefinesBase
  distinct: 742

multi-paxos-log-rules/old-promise:
  about: >-
    Without MayArrive, a promise outlives its ballot, as in multi-paxos-complete/two-disks.
  like: proof
  with: Node = {n1, n2}  Command = {a, b}  Ballot = {1, 2}  MayArrive <- Dropped3  INVARIANT NothingIsAhead
  size: medium
  violates: NothingIsAhead
  distinct: 90

multi-paxos-log-rules/recover-early:
  about: >-
    Without HasCaughtUp, a new disk may promise while it lacks a proposal that the old one had accepted.
  like: proof
  with: >-
    Node = {n1, n2, n3}  Ballot = {1, 2}  HasCaughtUp <- Dropped2  ACTION_CONSTRAINT Straight NoSnapshot  INVARIANT
    LogsHideNothing
  size: medium
  violates: LogsHideNothing
  distinct: 2817

multi-paxos-read-rules/old-round:
  about: >-
    Without IsNew, a deposed leader takes old answers for a new read.
  like: proof
  with: >-
    Node = {n1, n2, n3}  Ballot = {1, 2}  IsNew <- Dropped1  ACTION_CONSTRAINT Straight NoSnapshot NoReplace  INVARIANT
    ReadsLinearizable
  size: medium
  violates: ReadsLinearizable
  distinct: 59496

multi-paxos-read-rules/answers-the-deposed:
  about: >-
    Without IsCurrent, a node answers for a ballot that it has left.
  like: proof
  with: >-
    Node = {n1, n2, n3}  Ballot = {1, 2}  IsCurrent <- Dropped2  ACTION_CONSTRAINT Straight NoSnapshot NoReplace
    INVARIANT ReadsLinearizable
  size: medium
  violates: ReadsLinearizable
  distinct: 46825

multi-paxos-read-rules/unasked:
  about: >-
    Without IsAnswered, a deposed leader serves a stale read.
  like: proof
  with: >-
    Node = {n1, n2, n3}  Ballot = {1, 2}  IsAnswered <- Dropped1  ACTION_CONSTRAINT Straight NoSnapshot NoReplace
    INVARIANT ReadsLinearizable
  size: medium
  violates: ReadsLinearizable
  distinct: 18978

multi-paxos-read-rules/read-early:
  about: >-
    Without Established, a new leader serves a read before it knows what is committed.
  like: proof
  with: Node = {n1}  Ballot = {1, 2}  Established <- Dropped1  INVARIANT ReadsLinearizable
  size: medium
  violates: ReadsLinearizable
  distinct: 21770

multi-paxos-complete/rules-any-promise:
  about: >-
    The fault of any-promise, from the initial state. It breaks the link.
  like: rules
  with: Played = {"late promise"}  Answers <- AnyPromise  INVARIANT KeepsRules
  size: medium
  violates: KeepsRules
  distinct: 70

multi-paxos-log-rules/anybody-leads:
  about: >-
    Without Leads, a follower proposes, and breaks Prepared.
  like: proof
  with: Ballot = {1, 2}  Leads <- Dropped2  PROPERTY RefinesBase
  size: medium
  violates: RefinesBase
  distinct: 8

multi-paxos-log-rules/own-promise:
  about: >-
    Without IsOther, a promise counts that only one disk knows.
  like: proof
  with: IsOther <- Dropped2  INVARIANT BallotsSurvive
  size: medium
  violates: BallotsSurvive
  distinct: 24
