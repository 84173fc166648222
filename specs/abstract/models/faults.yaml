# Models that must violate a property, each as its difference from a verified one. See docs/models.md.

atomic-register/regular:
  about: >-
    Planted fault: a regular register. During a write, one client reads the new value, and afterwards another one reads
    the old value.
  like: small
  with: Client = {c1, c2, c3}  Value = {v1}  Seen <- SeenWhileWritten  PROPERTY Refines
  size: medium
  violates: Refines
  distinct: 1192
  depth: 9

atomic-register/stale:
  about: >-
    Planted fault: a read returns the value from before the last write.
  like: small
  with: Seen <- SeenBefore  PROPERTY Refines
  size: medium
  violates: Refines
  distinct: 448
  depth: 7

atomic-register/stale-state:
  about: >-
    Planted fault: as in `stale`, a read returns the value from before the last write. The register's real state is then
    not among the possible ones.
  like: small
  with: Seen <- SeenBefore  INVARIANT ShowsTheState
  violates: ShowsTheState
  distinct: 180
  depth: 6

compare-and-set/last-wins:
  about: >-
    Planted fault: the last command wins, as if each were a plain write. Both clients win.
  like: log
  with: Winner <- LastWins  INVARIANT OneWinner
  size: medium
  violates: OneWinner
  distinct: 55
  depth: 7

compare-and-set/nobody-wins:
  about: >-
    Planted fault: no client's command ever wins.
  like: log
  with: Winner <- NobodyWins  PROPERTY SomeoneWins
  size: medium
  violates: SomeoneWins
  distinct: 69

compare-and-set/register:
  about: >-
    Two clients try a compare-and-set on an atomic register: each reads, then writes. Both win.
  like: log
  with: SPECIFICATION RegisterSpec  INVARIANT OneWinner
  size: modest
  violates: OneWinner
  distinct: 11
  depth: 5

compare-and-set/skip:
  about: >-
    Planted fault: a replica applies the newest command of the log and skips the ones before it.
  like: log
  with: NextCommand <- LatestCommand  PROPERTY RefinesReplicatedLog
  violates: RefinesReplicatedLog
  distinct: 10
  depth: 4

sessions/answer-anew:
  about: >-
    Planted fault: a repeated request is answered from the current store, so it gets two different answers.
  like: one-session
  with: MaxSequence = 2  AnswerAgain <- AnswerAnew  INVARIANT SameAnswer
  size: medium
  violates: SameAnswer
  distinct: 932
  depth: 7

sessions/answered-again:
  about: >-
    Witness: a request arrives twice, and the second time its session returns the stored answer.
  like: one-session
  with: MaxCommands = 3  PROPERTY NeverAnsweredAgain
  size: medium
  violates: NeverAnsweredAgain
  distinct: 218
  depth: 7

sessions/commit-anew:
  about: >-
    Planted fault: a committed command is replaced by another one.
  like: one-session
  with: MaxCommands = 3  Commit <- CommitAnew  PROPERTY RefinesReplicatedLog
  violates: RefinesReplicatedLog
  distinct: 3
  depth: 2

sessions/execute-late:
  about: >-
    Planted fault: a request is executed although its session has executed a later one. A late duplicate takes effect
    twice.
  like: one-session
  with: MaxSequence = 2  PassOver <- ExecuteLate  INVARIANT AppliedOnce
  size: medium
  violates: AppliedOnce
  distinct: 2583
  depth: 9

sessions/expired:
  about: >-
    Witness: a session expires, and its client is told so.
  like: one-session
  with: MaxCommands = 3  PROPERTY NeverExpired
  size: medium
  violates: NeverExpired
  distinct: 196
  depth: 7

sessions/expired-is-new:
  about: >-
    Planted fault: a request whose session has expired opens a new session. The request takes effect twice.
  like: one-session
  with: Refuse <- ExpiredIsNew  INVARIANT AppliedOnce
  size: medium
  violates: AppliedOnce
  distinct: 1264
  depth: 9

sessions/expires-silently:
  about: >-
    Planted fault: a client is not told that its session has expired.
  like: one-session
  with: MaxCommands = 3  Refuse <- RefuseSilently  PROPERTY ExpiredIsTold
  size: medium
  violates: ExpiredIsTold
  distinct: 196
  depth: 7

sessions/name-again:
  about: >-
    Planted fault: the name of an expired session is reused. A request of the old session takes effect again in the new
    one.
  like: one-session
  with: MaxCommands = 5  NextSession <- FreeSession  INVARIANT AppliedOnce
  size: medium
  violates: AppliedOnce
  distinct: 7658
  depth: 11

sessions/none:
  about: >-
    Planted fault: there are no sessions, so a repeated request takes effect twice.
  like: one-session
  with: MaxCommands = 3  Serve <- ServeAlways  INVARIANT AppliedOnce
  size: medium
  violates: AppliedOnce
  distinct: 218
  depth: 7

sessions/none-expires:
  about: >-
    Planted fault: sessions never expire, so there are more and more of them.
  like: one-session
  with: MaxCommands = 3  Expire <- NothingExpires  INVARIANT BoundedSessions
  size: medium
  violates: BoundedSessions
  distinct: 73
  depth: 5

sessions/own-clock:
  about: >-
    Planted fault: each replica decides on its own when a session expires. Replicas that have applied the same commands
    are in different states.
  like: one-session
  with: MaxCommands = 3  Apply <- ApplyByOwnClock  INVARIANT SameState
  size: medium
  violates: SameState
  distinct: 48
  depth: 4

sessions/snapshot-of-store:
  about: >-
    Planted fault: a snapshot leaves out the sessions. A replica restored from it refuses requests that the others
    execute.
  like: one-session
  with: MaxCommands = 3  Snapshot <- StoreAlone  INVARIANT StateIsFold
  size: medium
  violates: StateIsFold
  distinct: 40
  depth: 4

sessions/too-late:
  about: >-
    Witness: a request takes effect, its session expires, and the client sends the request again. The client cannot find
    out whether it took effect.
  like: one-session
  with: INVARIANT NeverTooLate
  size: medium
  violates: NeverTooLate
  distinct: 1264
  depth: 9

state-machine/any-order:
  about: >-
    Planted fault: replicas apply the chosen commands in any order. After the same commands in another order, their
    states differ.
  like: small
  with: Maximum = 2  ApplyNext <- AnyOrder  INVARIANT OrderDoesNotMatter
  size: medium
  violates: OrderDoesNotMatter
  distinct: 153
  depth: 7

state-machine/skip-one:
  about: >-
    Planted fault: a replica marks a command as applied without executing it.
  like: small
  with: Maximum = 2  ApplyNext <- SkipOne  INVARIANT StateIsFold
  violates: StateIsFold
  distinct: 8
  depth: 3

state-machine/skip-one-replica:
  about: >-
    Planted fault: a replica marks a command as applied without executing it. Another replica that has applied as many
    commands is in another state.
  like: small
  with: Maximum = 2  ApplyNext <- SkipOne  INVARIANT SameState
  size: medium
  violates: SameState
  distinct: 37
  depth: 4

voting/any-value:
  about: >-
    Planted fault: an acceptor votes for any value, even an unsafe one.
  like: small
  with: Acceptor = {a1}  ShowsSafe <- Anything  PROPERTY RefinesConsensus
  size: modest
  violates: RefinesConsensus
  distinct: 8
  depth: 3

voting/half-quorum:
  about: >-
    Planted fault: half of the acceptors form a quorum. Two halves choose two values.
  like: small
  with: Acceptor = {a1, a2}  IsQuorum <- HalfIsQuorum  PROPERTY RefinesConsensus
  size: modest
  violates: RefinesConsensus
  distinct: 17
  depth: 4

voting/proof-any-value:
  about: >-
    Planted fault: as in `any-value`. The invariant of the proof notices the first unsafe vote, and the proof fails.
  like: proof
  with: ShowsSafe <- Anything  INVARIANT VotesAreSafe
  violates: VotesAreSafe
  distinct: 5
