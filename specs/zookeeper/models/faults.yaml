# Models that must violate a property, each as its difference from a verified one. See docs/models.md.

tree/data-count-for-parent:
  about: >-
    Planted bug: new data of a child change its parent's cversion and pzxid (ClickHouse #115457).
  like: small
  with: SetData <- DataCountForParent  INVARIANT ChildrenAreCounted
  size: medium
  violates: ChildrenAreCounted
  distinct: 175
  depth: 4

tree/ephemeral-parent:
  about: >-
    Planted bug: ephemeral znodes may have children. When the session ends, they lose their parent.
  like: small
  with: MayHaveChildren <- Always  INVARIANT IsTree
  size: medium
  violates: IsTree
  distinct: 195
  depth: 4

tree/forgotten-ephemerals:
  about: >-
    Planted bug: a session ends, but its ephemeral znodes stay.
  like: small
  with: CloseSession <- ForgetEphemerals  INVARIANT EphemeralsEnd
  size: medium
  violates: EphemeralsEnd
  distinct: 183
  depth: 4

tree/late:
  about: >-
    Witness: a session moves, and then a write of its old connection arrives.
  like: small
  with: PROPERTY NeverMoved
  size: modest
  violates: NeverMoved
  distinct: 22
  depth: 4

tree/number-again:
  about: >-
    Planted bug: the next sequence number is the number of children that there are now. Two znodes get the same name,
    one after the other.
  like: children
  with: MaxZxid = 6  NextNumber <- CountPresent  INVARIANT NumbersAreUnique
  size: medium
  violates: NumbersAreUnique
  distinct: 1155
  depth: 6

tree/old-connection:
  about: >-
    Planted bug: a write of an old connection is executed after the session has moved.
  like: children
  with: IsCurrent <- AnyConnection  INVARIANT ClientOrder
  without: Operations
  size: medium
  violates: ClientOrder
  distinct: 362
  depth: 5

tree/only-creations-count:
  about: >-
    Planted bug: pzxid stays the same when a child is deleted (ClickHouse #115457).
  like: children
  with: WithChild <- OnlyCreationsCount  INVARIANT ChildrenAreCounted
  without: Operations
  size: medium
  violates: ChildrenAreCounted
  distinct: 169
  depth: 4

tree/overtaken:
  about: >-
    Planted bug: a write may overtake an earlier one of the same client. The earlier one is lost.
  like: small
  with: IsNext <- IsLater  INVARIANT ClientOrder
  violates: ClientOrder
  distinct: 19
  depth: 3

tree/partial-multi:
  about: >-
    Planted bug: if an operation fails, those before it have taken effect.
  like: multi
  with: MaxZxid = 4  Multi <- UntilFailure  PROPERTY AllOrNothing
  size: modest
  violates: AllOrNothing
  distinct: 19
  depth: 3

tree/repeated:
  about: >-
    Witness: a write is in the log twice, and the second one is ignored.
  like: small
  with: PROPERTY NeverIgnored
  size: modest
  violates: NeverIgnored
  distinct: 19
  depth: 3

watches/any-server:
  about: >-
    Planted bug: a client continues at a server that has not applied what the client has seen.
  like: small
  with: Expires = FALSE  Writes <- One  ConnectTo <- AtOnce  INVARIANT NeverOlder
  size: medium
  violates: NeverOlder
  distinct: 416
  depth: 9

watches/fires-again:
  about: >-
    Planted bug: a one-time watch fires again and again.
  like: one-server
  with: Types = {"Data"}  Writes <- Two  Remaining <- AllRemain  INVARIANT FiresOnce
  size: medium
  violates: FiresOnce
  distinct: 208
  depth: 8

watches/forgotten-event:
  about: >-
    Planted bug: a client comes back, and its watches are set again as if nothing had happened.
  like: one-server
  with: Types = {"Data"}  Writes <- Two  Missed <- NothingHappened  INVARIANT NothingMissed
  size: medium
  violates: NothingMissed
  distinct: 326
  depth: 9

watches/late-event:
  about: >-
    Planted bug: a server answers from a new state before it has sent the events that lead to it.
  like: cache
  with: Types = {"Data"}  Writes <- Some  ToReport <- OneLate  INVARIANT NothingMissed
  violates: NothingMissed
  distinct: 86
  depth: 6

watches/new-session:
  about: >-
    Planted bug: a client that comes back gets a new session, and is not told (ClickHouse #116690). Its ephemeral znode
    vanishes with the old session.
  like: one-server
  with: Types = {}  Expires = TRUE  Writes = {}  Hello <- AlwaysNewSession  INVARIANT SessionIsKept
  size: medium
  violates: SessionIsKept
  distinct: 172
  depth: 9

watches/path-of-watch:
  about: >-
    Planted bug: the event of a recursive watch names the path of the watch (ClickHouse #115475). The client does not
    learn which znode is new.
  like: cache
  with: Writes <- Nested  Event <- PathOfWatch  INVARIANT CacheIsCurrent
  size: medium
  violates: CacheIsCurrent
  distinct: 100
  depth: 8
