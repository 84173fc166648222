# Models that must violate a property, each as its difference from a verified one. See docs/models.md.

forwarding/contact-on-arrival:
  about: >-
    Planted fault: the contact counts from the arrival of an answer, and not from the question.
  like: signs
  with: MaxMessages = 4  ContactBy <- OnArrival  INVARIANT ContactIsNotOverstated
  violates: ContactIsNotOverstated
  size: medium
  distinct: 395
  depth: 8

forwarding/deposed-chore:
  about: >-
    Planted fault: the decision of a deposed leader stays valid. This invariant fails before a client is harmed.
  like: connections
  with: |
    Command = {}  Chores = {a}  Options = {"Look"}  MaxTerm = 2  MaxMessages = 20  IsOfKeeper <- Always
    INVARIANT OnlyTheKeeperDecides
  violates: OnlyTheKeeperDecides
  distinct: 31
  depth: 7

forwarding/deposed-leader:
  about: >-
    Planted fault: the decision of a deposed leader stays valid. It ends a session that the next leader has confirmed.
  like: two-leaders
  with: Options = {"Look", "AskLate"}  IsOfKeeper <- Always  INVARIANT SessionsLast
  violates: SessionsLast
  size: medium
  distinct: 20124
  depth: 19

forwarding/expires:
  about: >-
    Witness: a session expires a timeout after its last sign of life.
  like: small
  with: INVARIANT NeverExpiresAfterASign
  size: medium
  violates: NeverExpiresAfterASign
  distinct: 265
  depth: 11

forwarding/former-life:
  about: >-
    Planted fault: after a restart, the answer to a question of the former process confirms a read.
  like: restart
  with: MaxQuestion = 2  MaxMessages = 8  IsForThisLife <- Always  INVARIANT ReadsLinearizable
  violates: ReadsLinearizable
  size: medium
  distinct: 14931
  depth: 15

forwarding/former-life-cause:
  about: >-
    Planted fault: the same as former-life. This invariant fails before the read is released.
  like: restart
  with: MaxQuestion = 2  MaxMessages = 8  IsForThisLife <- Always  INVARIANT AnswersAreCurrent
  violates: AnswersAreCurrent
  size: medium
  distinct: 9083
  depth: 14

forwarding/heard-by-former-keeper:
  about: >-
    Planted fault: a leader confirms a sign of life, although its predecessor has taken over again since.
  like: former-keeper
  with: IsStillHeard <- Always  INVARIANT NoDecisionAgainstAPromise
  violates: NoDecisionAgainstAPromise
  size: medium
  distinct: 85262
  depth: 23

forwarding/heard-too-late:
  about: >-
    Planted fault: a leader confirms a sign of life while its own decision against the session is on the way.
  like: small
  with: IsEnding <- NeverEnding  INVARIANT NoDecisionAgainstAPromise
  size: medium
  violates: NoDecisionAgainstAPromise
  distinct: 304
  depth: 10

forwarding/impatient:
  about: >-
    Planted fault: a command that comes too early is given up, although the one before it is on the way.
  like: writes
  with: IsOrphan <- Always  INVARIANT OnlyOrphansAreAbandoned
  violates: OnlyOrphansAreAbandoned
  size: medium
  distinct: 76
  depth: 6

forwarding/lost-sign:
  about: >-
    Planted fault: a sign of life is sent once. It gets lost, and the answer to the next question confirms it.
  like: two-signs
  with: Options = {"Look", "NoSign", "AskLate"}  Signs <- OnlyNewSigns  INVARIANT SessionsLast
  violates: SessionsLast
  size: medium
  distinct: 1719
  depth: 12

forwarding/no-renewal:
  about: >-
    Planted fault: a leader confirms a sign of life, and the log still has the session as silent.
  like: renewal
  with: MaxTerm = 2  MaxTime = 1  NeedsRenewal <- NoRenewal  INVARIANT SilenceIsNotOverstated
  violates: SilenceIsNotOverstated
  size: medium
  distinct: 2310
  depth: 16

forwarding/no-takeover:
  about: >-
    Planted fault: a new leader confirms signs of life before it has taken over.
  like: two-leaders
  with: Options = {"Look", "AskLate"}  IsKeeper <- Always  INVARIANT NoDecisionAgainstAPromise
  violates: NoDecisionAgainstAPromise
  size: medium
  distinct: 782
  depth: 12

forwarding/premature:
  about: >-
    Planted fault: a command is answered although it came too early to take effect.
  like: writes
  with: IsAnswer <- EvenIfPremature  INVARIANT ExactlyOnce
  violates: ExactlyOnce
  size: medium
  distinct: 46
  depth: 5

forwarding/same-id:
  about: >-
    Planted fault: the decision to end a session ends the next one with that id.
  like: ids
  with: HasStamp <- HasId  INVARIANT SessionsLast
  violates: SessionsLast
  size: medium
  distinct: 171
  depth: 6

forwarding/skipped:
  about: >-
    Planted fault: commands continue to wait although a snapshot has skipped their entries.
  like: writes
  with: Interrupted <- StillWaiting  INVARIANT NoCommandIsStranded
  violates: NoCommandIsStranded
  size: medium
  distinct: 39
  depth: 5

forwarding/stranded:
  about: >-
    Planted fault: a new leader is not sent the commands that wait.
  like: writes
  with: ForwardAgain <- Never  INVARIANT NoCommandIsStranded
  violates: NoCommandIsStranded
  size: medium
  distinct: 18
  depth: 4

forwarding/takeover-again:
  about: >-
    Planted fault: a takeover that is in the log again takes effect again.
  like: connections
  with: |
    Command = {}  Options = {"Look"}  MaxTerm = 2  MaxMessages = 20  IsNextKeeper <- Always
    INVARIANT OnlyTheKeeperDecides
  violates: OnlyTheKeeperDecides
  size: medium
  distinct: 7
  depth: 6

forwarding/timers-start-again:
  about: >-
    Planted fault: each keeper starts all timers again, so changes of leader keep a session alive.
  like: checkpoints
  with: Inherited <- Nothing  INVARIANT SilenceAddsUp
  violates: SilenceAddsUp
  size: medium
  distinct: 143
  depth: 17

forwarding/twice:
  about: >-
    Planted fault: the state machine does not recognize a command that is in the log twice.
  like: writes
  with: IsDue <- AlwaysDue  INVARIANT ExactlyOnce
  violates: ExactlyOnce
  size: medium
  distinct: 40
  depth: 5
