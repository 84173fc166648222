# Models that must violate a property, each as its difference from a verified one. See docs/models.md.

etcd/forgotten-keys:
  about: >-
    Planted bug: a lease ends, but its keys stay.
  like: leases
  with: Revoke <- ForgetKeys  INVARIANT LeasesHaveEnded
  size: modest
  violates: LeasesHaveEnded
  distinct: 23
  depth: 4

etcd/lost-deletion:
  about: >-
    Planted bug: a compaction forgets a deletion of its own revision (etcd #18089). A watch that starts there misses it.
  like: history
  with: Kept <- WithoutDeletion  INVARIANT EventsAreKept
  size: medium
  violates: EventsAreKept
  distinct: 31
  depth: 5

etcd/old-keeper:
  about: >-
    Planted bug: an old leader ends a lease that the new one has kept alive (etcd #15247).
  like: leases
  with: IsKeeper <- Anybody  PROPERTY OnlyTheKeeperExpires
  size: modest
  violates: OnlyTheKeeperExpires
  distinct: 10
  depth: 3

etcd/overtaken:
  about: >-
    Planted bug: a request may overtake an earlier one, and be executed twice.
  like: submissions
  with: MaxRevision = 4  IsNext <- Always  INVARIANT ClientOrder
  size: modest
  violates: ClientOrder
  distinct: 13
  depth: 4

etcd/seen-changes:
  about: >-
    Planted bug: a condition inside of a transaction sees what the transaction has done so far.
  like: transactions
  with: Holds <- SeesChanges  PROPERTY AsDecided
  violates: AsDecided
  distinct: 2
  depth: 2

etcd-locks/any-key:
  about: >-
    Planted bug: a call grants the lock with a key that another call has created, and may withdraw.
  like: small
  with: MaxCalls = 3  IsQueued <- AnyKey  INVARIANT HolderIsFirst
  size: large
  violates: HolderIsFirst
  distinct: 113988
  depth: 17

etcd-locks/late-deletion:
  about: >-
    Planted bug: the deletion of a failed call takes effect after its client has got the lock elsewhere.
  like: small
  with: Succeeds <- Unconditional  INVARIANT MutualExclusion
  size: medium
  violates: MutualExclusion
  distinct: 8104
  depth: 11

etcd-locks/late-put:
  about: >-
    Planted bug: a failed call deletes the key that it has written last, although its write came late.
  like: small
  with: OtherCalls = 0  Withdrawal <- IfWrittenLast  INVARIANT HolderIsFirst
  size: modest
  violates: HolderIsFirst
  distinct: 442
  depth: 9

etcd-locks/late-unlock:
  about: >-
    A limit of etcd's protocol: a client locks again while its Unlock is still on its way to a server.
  like: small
  with: OtherCalls = 0  MayLock <- AtAnyTime  INVARIANT HolderIsFirst
  violates: HolderIsFirst
  distinct: 376
  depth: 7

etcd-locks/only-creator:
  about: >-
    Planted bug: a repeated call leaves its key in the queue.
  like: small
  with: Withdrawal <- IfCreated  INVARIANT NoAbandonedWaiter
  size: medium
  violates: NoAbandonedWaiter
  distinct: 6208
  depth: 11

etcd-watches/back-in-time:
  about: >-
    Planted bug: a watch that falls behind sends old events again (etcd #15271).
  like: one-server
  with: Keys = 1  MaxRevision = 3  Compacts = {}  Reached <- Forgotten  INVARIANT Unique
  size: modest
  violates: Unique
  distinct: 24
  depth: 6

etcd-watches/future:
  about: >-
    Planted bug: a client that waits for a future revision goes back to the present one (etcd #20221).
  like: small
  with: MaxRevision = 3  Compacts = {}  Progress <- EvenIfEarly  INVARIANT Reliable
  size: medium
  violates: Reliable
  distinct: 133
  depth: 7

etcd-watches/lost-deletion:
  about: >-
    Planted bug: a compaction forgets a deletion of its own revision (etcd #18089).
  like: small
  with: Server = {s1}  Kept <- WithoutDeletion  INVARIANT Reliable
  size: medium
  violates: Reliable
  distinct: 109
  depth: 8

etcd-watches/progress:
  about: >-
    Planted bug: a progress notification is ahead of the events (etcd #15220).
  like: one-server
  with: Keys = 1  MaxRevision = 3  Compacts = {}  Progress <- EvenIfBehind  INVARIANT Reliable
  violates: Reliable
  distinct: 20
  depth: 5
