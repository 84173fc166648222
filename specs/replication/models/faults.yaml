# Models that must violate a property, each as its difference from a verified one. See docs/models.md.

abd/any-answer:
  about: >-
    Planted fault: a node counts answers to its earlier operations. A write ends before a quorum stores it.
  like: one-client
  with: MaxInFlight = 3  IsAwaited <- IsAnyAnswer  ACTION_CONSTRAINT Steady  INVARIANT StoredByQuorum
  size: medium
  violates: StoredByQuorum
  distinct: 10099
  depth: 24

abd/behind:
  about: >-
    Witness: of two concurrent writes, the one that ends last comes first in the order of the register.
  like: small
  with: ACTION_CONSTRAINT InTurn  INVARIANT NeverBehind
  size: medium
  violates: NeverBehind
  distinct: 4295
  depth: 29
  trace: a-write-ends-and-is-not-the-last

abd/blind-write:
  about: >-
    Planted fault: a writer ignores the timestamps that a quorum reports. Its write is ordered before one that had
    already ended.
  like: small
  with: Written <- WrittenBlindly  ACTION_CONSTRAINT Steady  INVARIANT Ordered
  size: medium
  violates: Ordered
  distinct: 8556
  depth: 22

abd/compare-and-set:
  about: >-
    Two clients try a compare-and-set with a read and then a write. Both find the register empty, both write it, and
    both win.
  like: liveness
  module: MCAbdCompareAndSet
  with: Command = {c1, c2}  SPECIFICATION CompareAndSetSpec  INVARIANT OneWinner
  size: medium
  violates: OneWinner
  distinct: 449
  depth: 37
  trace: both-win

abd/forget-operation:
  about: >-
    Planted fault: a restarted node forgets how many operations it has begun. An answer from before the restart counts
    for a new operation.
  like: one-client
  with: MaxInFlight = 3  Durable <- ForgetOperation  ACTION_CONSTRAINT NoRetry  INVARIANT StoredByQuorum
  size: medium
  violates: StoredByQuorum
  distinct: 14255
  depth: 20

abd/forget-stored:
  about: >-
    Planted fault: a restarted node forgets the value that it stores.
  like: one-client
  with: MaxOperations = 1  Durable <- ForgetStored  PROPERTY TimestampMonotonic
  size: medium
  violates: TimestampMonotonic
  distinct: 80
  depth: 9

abd/forget-stored-quorum:
  about: >-
    Planted fault: as in `forget-stored`, a restarted node forgets the value that it stores. A quorum no longer stores
    what was written.
  like: one-client
  with: MaxOperations = 1  Durable <- ForgetStored  INVARIANT StoredByQuorum
  size: medium
  violates: StoredByQuorum
  distinct: 274
  depth: 15

abd/half-quorum:
  about: >-
    Planted fault: half of the nodes form a quorum. A read from one half misses what was written to the other.
  like: small
  with: NodeSet = {n1, n2}  IsQuorum <- HalfIsQuorum  INVARIANT Ordered
  size: medium
  violates: Ordered
  distinct: 2043
  depth: 13

abd/half-quorum-atomic:
  about: >-
    Planted fault: as in `half-quorum`, half of the nodes form a quorum. Clients no longer see an atomic register.
  like: atomic
  with: NodeSet = {n1, n2}  Asked = {n1, n2}  MaxOperations = 2  IsQuorum <- HalfIsQuorum
  without: ACTION_CONSTRAINT
  size: medium
  violates: RefinesAtomicRegister
  distinct: 5149
  depth: 17

abd/ill-typed:
  about: >-
    Planted fault: a node does not clear its list of answers when an operation ends.
  like: one-client
  with: MaxOperations = 1  End <- EndUntidily  INVARIANT TypeOK
  size: medium
  violates: TypeOK
  distinct: 192
  depth: 14

abd/no-majority:
  about: >-
    Only one of three nodes is up, and its operation never ends. So nobody can read or write on the smaller side of a
    partition.
  like: liveness
  with: Asked = {n1}  Alive = {n1}
  violates: OperationsEnd
  distinct: 7

abd/no-write-back:
  about: >-
    Planted fault: a read does not write back what it returns. The next read returns an older value.
  like: medium
  module: MCAbd
  with: Proceed <- ProceedWithoutWriteBack  SPECIFICATION MCSpec  VIEW View  INVARIANT Ordered
  size: medium
  violates: Ordered
  distinct: 3990
  depth: 24

abd/no-write-back-atomic:
  about: >-
    Planted fault: as in `no-write-back`, clients read the new value and then the old one. No atomic register allows
    that.
  like: medium
  with: Proceed <- ProceedWithoutWriteBack
  size: medium
  violates: RefinesAtomicRegister
  distinct: 3990
  depth: 24

abd/no-write-back-quorum:
  about: >-
    Planted fault: as in `no-write-back`, a read does not write back what it returns. The read ends although no quorum
    stores its value.
  like: small
  with: Proceed <- ProceedWithoutWriteBack  ACTION_CONSTRAINT InTurn  INVARIANT StoredByQuorum
  size: medium
  violates: StoredByQuorum
  distinct: 616
  depth: 16

abd/read-early:
  about: >-
    Witness: a read returns the value of a write that has not ended yet.
  like: small
  with: ACTION_CONSTRAINT InTurn  INVARIANT NeverReadEarly
  size: medium
  violates: NeverReadEarly
  distinct: 2744
  depth: 23
  trace: a-read-is-ahead-of-the-write

abd/read-late:
  about: >-
    Witness: a node stops in the middle of a write, and a read returns the value all the same.
  like: small
  with: ACTION_CONSTRAINT NoRetry  INVARIANT NeverReadLate
  size: medium
  violates: NeverReadLate
  distinct: 16378
  depth: 24
  trace: a-lost-write-is-read

abd/shared-timestamps:
  about: >-
    Planted fault: timestamps do not name the writer, so two writers use the same one.
  like: small
  with: Command = {c1, c2}  Written <- WrittenByNobody  ACTION_CONSTRAINT InTurn  INVARIANT OneValuePerTimestamp
  size: medium
  violates: OneValuePerTimestamp
  distinct: 1567
  depth: 16

abd/store-later:
  about: >-
    Planted fault: a writer sends its version before it has stored it. After a restart it uses the same timestamp again.
  like: one-client
  with: Command = {c1, c2}  Proceed <- ProceedAndStoreLater  INVARIANT OneValuePerTimestamp
  size: medium
  violates: OneValuePerTimestamp
  distinct: 3058
  depth: 19

abd/take-any:
  about: >-
    Planted fault: a node stores every version that it receives, even an older one.
  like: small
  with: Later <- TakeAny  ACTION_CONSTRAINT InTurn  PROPERTY TimestampMonotonic
  size: medium
  violates: TimestampMonotonic
  distinct: 1267
  depth: 18

dns-cache/as-stale-as-can-be:
  about: >-
    Witness: a resolver answers with a value that was replaced one full time to live ago. No better bound on staleness
    holds.
  like: one-resolver
  with: TTL = 1  MaxClock = 3  INVARIANT NeverSoStale
  size: medium
  violates: NeverSoStale
  distinct: 140
  depth: 7

dns-cache/disagree:
  about: >-
    Witness: two resolvers answer with different values at the same time.
  like: small
  with: INVARIANT NeverDisagree
  size: medium
  violates: NeverDisagree
  distinct: 2539
  depth: 12

dns-cache/forget-time:
  about: >-
    Planted fault: the clock of a restarted node starts at 0 again.
  like: one-resolver
  with: TTL = 1  MaxClock = 2  Durable <- ForgetTime  PROPERTY ClockMonotonic
  size: modest
  violates: ClockMonotonic
  distinct: 7
  depth: 3

dns-cache/forget-value:
  about: >-
    Planted fault: the authority forgets its value when it restarts.
  like: one-resolver
  with: TTL = 1  MaxClock = 2  Durable <- ForgetValue  PROPERTY WritesAreDurable
  violates: WritesAreDurable
  distinct: 6
  depth: 3

dns-cache/from-arrival:
  about: >-
    Planted fault: the time to live starts when the response arrives, not when the query was sent. An answer may be too
    old by as long as the response took.
  like: one-resolver
  with: TTL = 1  MaxClock = 3  CountedFrom <- FromArrival  INVARIANT BoundedStaleness
  size: medium
  violates: BoundedStaleness
  distinct: 429
  depth: 9

dns-cache/from-arrival-convergence:
  about: >-
    Planted fault: as in `from-arrival`, the time to live starts when the response arrives. A resolver keeps the old
    value for too long.
  like: one-resolver
  with: TTL = 1  MaxClock = 3  CountedFrom <- FromArrival  INVARIANT Convergence
  size: medium
  violates: Convergence
  distinct: 429
  depth: 9

dns-cache/ill-typed:
  about: >-
    Planted fault: a resolver does not record when it got a value.
  like: one-resolver
  with: TTL = 1  MaxClock = 2  Remember <- RememberNoTime  INVARIANT TypeOK
  size: medium
  violates: TypeOK
  distinct: 39
  depth: 5

dns-cache/invented:
  about: >-
    Planted fault: a resolver answers with a value that nobody has written.
  like: one-resolver
  with: TTL = 1  MaxClock = 2  Remember <- Invent  INVARIANT Integrity
  size: medium
  violates: Integrity
  distinct: 39
  depth: 5

dns-cache/never-converges:
  about: >-
    Planted fault: cached values never expire, so a resolver keeps the old value forever.
  like: liveness
  with: TTL = 1  MaxClock = 3  Expire <- NeverExpire  PROPERTY Converges
  size: medium
  violates: Converges
  distinct: 491

dns-cache/never-expire:
  about: >-
    Planted fault: cached values never expire, so answers get older and older.
  like: one-resolver
  with: TTL = 1  MaxClock = 3  Expire <- NeverExpire  INVARIANT BoundedStaleness
  size: medium
  violates: BoundedStaleness
  distinct: 430
  depth: 9

dns-cache/new-then-old:
  about: >-
    A client reads at one resolver and then at the other, and sees the new value before the old one. So reads are not
    monotonic, and not linearizable. For a narrated scenario, run `quorate show dns-stale-answer`.
  like: small
  module: MCDnsCacheReader
  with: SPECIFICATION ReaderSpec  VIEW ReaderView  PROPERTY MonotonicReads
  size: medium
  violates: MonotonicReads
  distinct: 5299
  depth: 14

dns-cache/silent:
  about: >-
    Planted fault: the authority does not answer. A client whose resolver has nothing in its cache waits forever.
  like: liveness
  with: TTL = 1  MaxClock = 3  HandleQuery <- Silent  PROPERTY Answered
  size: medium
  violates: Answered
  distinct: 62

dns-cache/stale-read:
  about: >-
    Witness: a resolver answers with a value that the authority has already replaced.
  like: one-resolver
  with: TTL = 1  MaxClock = 2  INVARIANT NeverStale
  size: medium
  violates: NeverStale
  distinct: 73
  depth: 6

gossip/forget-timestamp:
  about: >-
    Planted fault: a restarted node still has its value but has forgotten the timestamp.
  like: small
  with: Exchanges = {"Push"}  Durable <- ForgetTimestamp  INVARIANT TypeOK
  size: modest
  violates: TypeOK
  distinct: 8
  depth: 3

gossip/keep-all:
  about: >-
    Planted fault: a node keeps every version, even the older ones.
  like: small
  with: Exchanges = {"Push"}  Merge <- KeepAll  INVARIANT NoFalseSiblings
  size: medium
  violates: NoFalseSiblings
  distinct: 48
  depth: 5

gossip/keep-own:
  about: >-
    Planted fault: of two versions with equal counters, a node keeps its own. Its copy then depends on the order in
    which versions arrive.
  like: same-writes
  with: Exchanges = {"Push"}  Merge <- KeepOwn
  size: medium
  violates: SameWritesSameCopy
  distinct: 196
  depth: 7

gossip/keep-own-liveness:
  about: >-
    Planted fault: of two versions with equal counters, a node keeps its own. Copies never become equal.
  like: liveness
  with: ReplicaSet = {n1, n2}  Exchanges = {"PushPull"}  Merge <- KeepOwn
  size: medium
  violates: Convergence
  distinct: 247

gossip/last-arrival:
  about: >-
    Planted fault: a node takes whatever arrives last. A late message brings back an old copy.
  like: small
  with: Exchanges = {"Push"}  Merge <- LastArrival  PROPERTY CopiesGrow
  size: medium
  violates: CopiesGrow
  distinct: 50
  depth: 5

gossip/lost-write:
  about: >-
    Witness: the last writer wins, so one of two concurrent writes is lost, although it was acknowledged.
  like: small
  with: Value = {v1, v2}  Exchanges = {"Push"}  INVARIANT NoWriteLost
  size: medium
  violates: NoWriteLost
  distinct: 136
  depth: 5
  trace: last-writer-wins-loses-a-write

gossip/memory-only:
  about: >-
    Planted fault: a node keeps its copy, and with it its clock, in memory only. After a restart it uses the same
    timestamp twice.
  like: small
  with: Value = {v1, v2}  Exchanges = {"Push"}  Durable <- ForgetCopy  INVARIANT UniqueStamps
  size: medium
  violates: UniqueStamps
  distinct: 59
  depth: 4

gossip/never-answers:
  about: >-
    Planted fault: a node does not answer a pull. Copies never become equal.
  like: liveness
  with: ReplicaSet = {n1, n2}  Exchanges = {"Pull"}  HandleRequest <- NeverAnswer  MaxWrites = 1
  size: modest
  violates: Convergence
  distinct: 25

gossip/partition:
  about: >-
    Two nodes each accept a write, and then hold different values. No message passes between them, as in a partition.
    The trace has only the two writes. For a narrated scenario, run `quorate show cap-available`.
  like: small
  with: Value = {v1, v2}  Exchanges = {"Push"}  ACTION_CONSTRAINT Parted  INVARIANT SidesAgree
  size: modest
  violates: SidesAgree
  distinct: 11
  depth: 3

gossip/skewed-clock:
  about: >-
    Planted fault: a node takes timestamps from its own clock, which may be behind. A write is lost to the older one
    that it replaced, and nobody is told.
  like: small
  with: Value = {v1, v2}  Exchanges = {"Push"}  NextStamp <- SkewedClock  INVARIANT OnlyConcurrentLost
  size: medium
  violates: OnlyConcurrentLost
  distinct: 567
  depth: 6
  trace: skewed-clock-loses-a-write

gossip/stale-read:
  about: >-
    Witness: a read misses a write that was acknowledged before.
  like: small
  with: Exchanges = {"Push"}  PROPERTY NeverStale
  violates: NeverStale
  distinct: 7
  depth: 3

gossip-vector/drop-sibling:
  about: >-
    Planted fault: of two siblings, a node keeps only the one that arrives. An acknowledged write is lost.
  like: small
  with: Value = {v1, v2}  Exchanges = {"Push"}  Merge <- DropSibling  INVARIANT NoWriteLost
  size: medium
  violates: NoWriteLost
  distinct: 100
  depth: 5

gossip-vector/keep-own-liveness:
  about: >-
    Planted fault: of two concurrent versions, a node keeps its own. Copies never become equal.
  like: liveness
  with: ReplicaSet = {n1, n2}  Exchanges = {"PushPull"}  Merge <- KeepOwn
  size: medium
  violates: Convergence
  distinct: 247

gossip-vector/own-entry:
  about: >-
    Planted fault: a version vector counts the writes of its own node, but not the others that it has seen.
  like: small
  with: Exchanges = {"Push"}  NextStamp <- OwnEntry  INVARIANT ClockCondition
  size: medium
  violates: ClockCondition
  distinct: 47
  depth: 5

gossip-vector/reconciled:
  about: >-
    Witness: a write that has seen two siblings replaces both of them on every node.
  like: three-writes
  with: INVARIANT NeverReconciled
  size: medium
  violates: NeverReconciled
  distinct: 799
  depth: 9
  trace: a-write-reconciles-siblings

gossip-vector/shared-entry:
  about: >-
    Planted fault: all nodes count in the same entry of the vector. A version looks older than one that has not seen it.
  like: small
  with: Value = {v1, v2}  Exchanges = {"Push"}  NextStamp <- SharedEntry  INVARIANT StrongClockCondition
  violates: StrongClockCondition
  distinct: 34
  depth: 4

gossip-vector/siblings:
  about: >-
    Witness: every node keeps both of two concurrent writes.
  like: small
  with: Value = {v1, v2}  Exchanges = {"Push"}  INVARIANT NeverSiblings
  size: medium
  violates: NeverSiblings
  distinct: 392
  depth: 7
  trace: both-writes-are-kept

majority-register/any-answer:
  about: >-
    Planted fault: a node counts answers to its earlier operations. A write ends before a quorum stores it.
  like: late-writes
  with: MaxInFlight = 2  IsAwaited <- IsAnyAnswer  INVARIANT SettledAtQuorum
  size: medium
  violates: SettledAtQuorum
  distinct: 1287
  depth: 10

majority-register/atomic:
  about: >-
    One node writes, and another reads after the write has ended. The read returns the old value, which no atomic
    register does.
  like: alone
  with: Node = {n1, n2, n3}  Readers = {n2}  Command = {c1}  MaxOperations = 2
  size: medium
  violates: RefinesAtomicRegister
  distinct: 7450
  depth: 15
  trace: not-atomic

majority-register/diverged:
  about: >-
    Two nodes write at the same time. Both writes arrive everywhere, but the nodes store different values, and will
    forever.
  like: second-writer
  with: ACTION_CONSTRAINT InTurn  INVARIANT Converges
  size: medium
  violates: Converges
  distinct: 10783
  depth: 13
  trace: replicas-diverge

majority-register/forget-taken:
  about: >-
    Planted fault: a restarted node forgets which writes it has received. An old write replaces the latest one.
  like: late-writes
  with: Durable <- ForgetTaken  ACTION_CONSTRAINT NoRetry  INVARIANT SettledAtQuorum
  size: medium
  violates: SettledAtQuorum
  distinct: 15025
  depth: 11

majority-register/forget-value:
  about: >-
    Planted fault: a restarted node forgets the value that it stores.
  like: late-writes
  with: MaxOperations = 1  MaxInFlight = 2  Durable <- ForgetValue  INVARIANT SettledAtQuorum
  size: medium
  violates: SettledAtQuorum
  distinct: 423
  depth: 8

majority-register/half-quorum:
  about: >-
    Planted fault: half of the nodes form a quorum. A read does not hear of the latest write.
  like: small
  with: Node = {n1, n2}  Command = {c1, c2}  IsQuorum <- HalfIsQuorum  INVARIANT HearsSettled
  size: medium
  violates: HearsSettled
  distinct: 1009
  depth: 9

majority-register/ill-typed:
  about: >-
    Planted fault: a restarted node remembers the answers it had received, but not the operation they were for.
  like: late-writes
  with: MaxOperations = 1  MaxInFlight = 2  Durable <- ForgetRequestOnly  INVARIANT TypeOK
  violates: TypeOK
  distinct: 283
  depth: 8

majority-register/new-old-new:
  about: >-
    Witness: after a write has ended, three reads in a row return the new value, the old one, and the new one again. The
    write of c1 reaches n1 and n2. The read at n2 hears None from n3 first and c1 from n1, and returns None; the reads
    at n1 and n3 hear only c1. For a narrated scenario, run `quorate show register-old-read`.
  like: small
  with: Readers = {n1, n2, n3}  MaxOperations = 4  ACTION_CONSTRAINT InTurn  INVARIANT NeverNewOldNew
  size: medium
  violates: NeverNewOldNew
  distinct: 11476
  depth: 31
  trace: new-old-new

majority-register/stale-read:
  about: >-
    One node writes, and another reads after the write has ended. The read hears both values and returns the old one, so
    this is not even a safe register.
  like: small
  with: INVARIANT ReadsSettled
  size: medium
  violates: ReadsSettled
  distinct: 6335
  depth: 15
  trace: a-read-guesses-wrong

majority-register/take-any:
  about: >-
    Planted fault: a node stores the writes of one writer in the order in which they arrive. An old write replaces the
    latest one.
  like: late-writes
  with: Takes <- TakesAny  INVARIANT SettledAtQuorum
  size: medium
  violates: SettledAtQuorum
  distinct: 4177
  depth: 10

majority-register/two-writers:
  about: >-
    Two nodes write at the same time. One write has ended, and the other replaces it, so no quorum stores what was
    acknowledged.
  like: late-writes
  with: Writers = {n1, n2}  MaxInFlight = 2  INVARIANT SettledAtQuorum
  size: medium
  violates: SettledAtQuorum
  distinct: 6879
  depth: 10
  trace: a-late-write-replaces-the-last

primary-backup/acknowledge-first:
  about: >-
    Planted fault: the primary answers the client before the backups have a copy. When the primary stops, the
    acknowledged command is lost, although the failure detector is right.
  like: two-nodes
  with: MaxLog = 1  MaxInFlight = 2  Settle <- AcknowledgeFirst  INVARIANT AcknowledgedSurvives
  size: modest
  violates: AcknowledgedSurvives
  distinct: 18
  depth: 4

primary-backup/acknowledge-first-refinement:
  about: >-
    Planted fault: as in `acknowledge-first`, an acknowledged command is lost. Another one is then acknowledged in its
    place, which ReplicatedLog forbids.
  like: two-nodes
  with: MaxLog = 1  MaxInFlight = 2  Settle <- AcknowledgeFirst  PROPERTY RefinesReplicatedLog
  size: medium
  violates: RefinesReplicatedLog
  distinct: 37
  depth: 5

primary-backup/dead-backup:
  about: A backup stops, and nobody tells the primary. The primary waits for it forever, although no message is lost.
  like: all-up
  with: MaxLog = 1  SPECIFICATION NoDetectorSpec  PROPERTY Acknowledged
  size: medium
  violates: Acknowledged
  distinct: 116

primary-backup/dead-primary:
  about: The primary stops, and nobody tells the backups. No backup takes over.
  like: all-up
  with: MaxLog = 1  SPECIFICATION NoDetectorSpec  PROPERTY SomebodyLeads
  size: medium
  violates: SomebodyLeads
  distinct: 116

primary-backup/forget-log:
  about: >-
    Planted fault: a backup does not write its copy to disk.
  like: two-nodes
  with: Command = {a}  MaxLog = 1  MaxInFlight = 2  Durable <- ForgetLog  INVARIANT OnEveryReplica
  size: modest
  violates: OnEveryReplica
  distinct: 28
  depth: 5

primary-backup/forget-primary:
  about: >-
    Planted fault: a restarted node forgets who the primary is. A node that has taken over becomes a backup again.
  like: two-nodes
  with: Command = {a}  MaxLog = 1  MaxInFlight = 2  Durable <- ForgetPrimary  PROPERTY PrimaryMonotonic
  size: modest
  violates: PrimaryMonotonic
  distinct: 14
  depth: 4

primary-backup/ill-typed:
  about: >-
    Planted fault: a backup writes a copy next to its log instead of into it.
  like: two-nodes
  with: Command = {a}  MaxLog = 1  MaxInFlight = 2  Merge <- Mislay  INVARIANT TypeOK
  size: modest
  violates: TypeOK
  distinct: 11
  depth: 4

primary-backup/lost-write:
  about: >-
    The failure detector is wrong twice: the primary goes on alone and acknowledges a command, and a backup without that
    command takes over. The command is lost, although no node was ever down.
  like: mistaken
  with: NodeSet = {n1, n2}  MaxLog = 1  CONSTRAINT Bounds  INVARIANT NothingIsLost
  size: modest
  violates: NothingIsLost
  distinct: 27
  depth: 4

primary-backup/never-truncate:
  about: >-
    Planted fault: a backup keeps the old primary's last command instead of the new primary's.
  like: small
  with: MaxLog = 1  Merge <- NeverTruncate  INVARIANT Agreement
  size: medium
  violates: Agreement
  distinct: 1347
  depth: 14

primary-backup/nobody-is-earlier:
  about: >-
    Planted fault: the new primary accepts a late copy from the old one, which has stopped. The copy overwrites the new
    primary's own log.
  like: two-nodes
  with: MaxLog = 1  MaxInFlight = 2  IsEarlier <- NobodyIsEarlier  PROPERTY LogAppendOnly
  size: medium
  violates: LogAppendOnly
  distinct: 73
  depth: 7

primary-backup/one-is-enough:
  about: >-
    Planted fault: the primary waits for only one of its two backups.
  like: small
  with: Command = {a}  MaxLog = 1  Settle <- OneIsEnough  INVARIANT OnEveryReplica
  size: modest
  violates: OnEveryReplica
  distinct: 21
  depth: 4

primary-backup/overwritten:
  about: >-
    Witness: a command that was not acknowledged is lost, because the next primary does not have it.
  like: small
  with: MaxLog = 1  PROPERTY NeverOverwritten
  size: medium
  violates: NeverOverwritten
  distinct: 889
  depth: 10
  trace: unacknowledged-command-is-lost

primary-backup/split-brain:
  about: >-
    The failure detector is wrong twice: each of two nodes takes the other for dead, and they acknowledge different
    commands. This is why consensus counts majorities. For a narrated scenario, run `quorate show
    primary-backup-split-brain`.
  like: no-exclusion
  with: NodeSet = {n1, n2}  SPECIFICATION MCSpec  INVARIANT OneHistory
  size: medium
  violates: OneHistory
  distinct: 79
  depth: 5

primary-backup/taken-over:
  about: >-
    Witness: two backups take over, one after the other. The second has what the first acknowledged.
  like: small
  with: Command = {a}  MaxLog = 1  PROPERTY NeverTakenOver
  size: medium
  violates: NeverTakenOver
  distinct: 414
  depth: 9
  trace: second-take-over

primary-backup/truncate-always:
  about: >-
    Planted fault: a copy that arrives late makes a backup drop the commands after it.
  like: two-nodes
  with: Command = {a}  Merge <- TruncateAlways  INVARIANT OnEveryReplica
  size: medium
  violates: OnEveryReplica
  distinct: 164
  depth: 11

primary-backup/two-primaries:
  about: >-
    The failure detector is wrong: a backup takes over while the primary is up, so there are two primaries.
  like: mistaken
  with: NodeSet = {n1, n2}  MaxLog = 1  CONSTRAINT Bounds  INVARIANT OnePrimary
  violates: OnePrimary
  distinct: 4
  depth: 2
