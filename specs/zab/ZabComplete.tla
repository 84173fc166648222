----------------------------- MODULE ZabComplete ----------------------------
(***************************************************************************)
(* Zab, the protocol under ZooKeeper.  A leader (the primary) broadcasts   *)
(* transactions, and all servers deliver them in the same order.           *)
(*                                                                         *)
(* Read Zab.tla first.  It is the textbook version, without the            *)
(* features that production needs.                                         *)
(*                                                                         *)
(* After F. Junqueira, B. Reed, M. Serafini, "Zab: High-performance        *)
(* broadcast for primary-backup systems" (DSN 2011); its sections and the  *)
(* steps in its section IV are cited.  Where the paper leaves a choice,    *)
(* the spec follows ZooKeeper, as described by A. Medeiros, "ZooKeeper's   *)
(* atomic broadcast protocol: theory and practice" (2012).  The Java class *)
(* is dev.quorate.zab.complete.ZabComplete: one method per action, same    *)
(* names, same order.                                                      *)
(*                                                                         *)
(* Where it departs from the paper, and why:                               *)
(*  - The election is an oracle, which may tell any server to follow any   *)
(*    other, because safety must not depend on the election.               *)
(*  - A leader is also a follower.  It answers its own messages at once.   *)
(*  - Followers send only the end of their history, not the history.  So a *)
(*    leader cannot adopt a later history than its own, as it does in the  *)
(*    paper.  It needs a quorum without a later history, and the election  *)
(*    finds such a leader.  In ZooKeeper, a leader gives up as soon as it  *)
(*    hears of a later history.                                            *)
(*  - A follower receives the initial history of an epoch as in ZooKeeper. *)
(*    It drops the transactions that the leader does not have (Trunc). If  *)
(*    it needs compacted transactions, it gets the leader's snapshot       *)
(*    (Snap).  Then it gets the transactions that it is missing (Diff),    *)
(*    and at last NewLeader.  Unlike in ZooKeeper, a Diff has at most      *)
(*    MaxBatch transactions, and after Window bytes the leader waits until *)
(*    they have arrived (Continue).  So neither messages nor queues grow   *)
(*    with the history.                                                    *)
(*  - A leader gives up if a caller has accepted a later epoch, and keeps  *)
(*    that epoch, as a leader of Raft does with a later term.              *)
(*  - A follower may come back to its leader after it has accepted the     *)
(*    epoch.  In the paper, it waits for a later epoch.  In ZooKeeper, it  *)
(*    answers, but does not count among the servers that accept the epoch. *)
(*    Here, it gets the initial history together with them.                *)
(*  - A proposal goes to all followers that were sent the initial history, *)
(*    not only to those that have acknowledged it.  Otherwise, the others  *)
(*    would miss the proposals made in between.                            *)
(*  - For the same reason, CommitLeader says how far the leader has        *)
(*    delivered.                                                           *)
(*  - After a restart, a server delivers the transactions after its last   *)
(*    snapshot again.                                                      *)
(*  - Observers are followers that do not count in quorums and cannot      *)
(*    lead.                                                                *)
(*  - A server may replace the first transactions of its history by a      *)
(*    snapshot (Compact).  The paper has no snapshots.  In ZooKeeper, this *)
(*    takes several steps: the server writes a fuzzy snapshot, and purges  *)
(*    the log later.  Histories.tla explains why one step is enough here.  *)
(*  - A leader may ask a quorum whether it still leads (ReadIndex). Then   *)
(*    it can answer reads from its own copy, and they are linearizable.    *)
(*    The messages are ZooKeeper's pings, but in ZooKeeper no read waits   *)
(*    for them.  This is Raft's read-only query (D. Ongaro, "Consensus:    *)
(*    Bridging Theory and Practice", 2014, section 6.4) without its first  *)
(*    step, because an established leader has already delivered everything *)
(*    that earlier leaders have delivered.                                 *)
(*  - A server that has lost its disk may start again with an empty one    *)
(*    (Replace).  The paper does not cover this.  In ZooKeeper, it is the  *)
(*    operator's risk (ZOOKEEPER-261).                                     *)
(*                                                                         *)
(* The network: while the connection between two servers lasts, each       *)
(* message arrives once, in the order in which it was sent.  When the      *)
(* connection breaks, the messages on their way are lost, and so are those *)
(* sent before there is a new connection.  CEpoch is the first message of  *)
(* a connection, and NewEpoch is the first on the way back.                *)
(*                                                                         *)
(* Histories.tla defines histories, Channels.tla the network, and          *)
(* ZabCompleteProperties.tla the properties.                               *)
(***************************************************************************)
EXTENDS Naturals, Sequences, FiniteSets, Zxids, Histories, Channels

CONSTANTS
    Node,       \* the set of servers
    Observer,   \* the servers that do not count in quorums
    Command,    \* the set of commands that clients may send
    MaxBatch,   \* a message has at most this many transactions
    None        \* no server: the leader of a server that has none

VARIABLES
    nodes,      \* nodes[n]: the local state of server n, a record (see TypeOK)
    network,    \* the messages on their way: see Channels
    committed,  \* ghost: every transaction ever delivered, in order
    primaries,  \* ghost: the leaders that have begun to broadcast, each with its epoch, its history, and
                \* how many transactions of it were delivered when it began
    reads       \* ghost: reads[n]: for each round of reads of leader n, the number of transactions
                \* that any server had delivered when the round began

vars == <<nodes, network, committed, primaries, reads>>

-----------------------------------------------------------------------------
\* Messages.

\* Discovery.
CEpoch(from, to, acceptedEpoch) ==
    [type |-> "CEpoch", from |-> from, to |-> to, acceptedEpoch |-> acceptedEpoch]

NewEpoch(from, to, epoch) ==
    [type |-> "NewEpoch", from |-> from, to |-> to, epoch |-> epoch]

\* accepts: the sender has just accepted the epoch, so it counts among the servers that accept it.
\* zxid: the last one of the sender's history.
AckEpoch(from, to, accepts, currentEpoch, zxid) ==
    [type |-> "AckEpoch", from |-> from, to |-> to, accepts |-> accepts,
     currentEpoch |-> currentEpoch, zxid |-> zxid]

\* Synchronization.
Diff(from, to, transactions) ==
    [type |-> "Diff", from |-> from, to |-> to, transactions |-> transactions]

\* zxid: the last one that the receiver keeps.
Trunc(from, to, zxid) ==
    [type |-> "Trunc", from |-> from, to |-> to, zxid |-> zxid]

Snap(from, to, snapshot) ==
    [type |-> "Snap", from |-> from, to |-> to, snapshot |-> snapshot]

\* The sender has received the initial history up to this zxid, and asks for the next part.
Continue(from, to, zxid) ==
    [type |-> "Continue", from |-> from, to |-> to, zxid |-> zxid]

NewLeader(from, to, epoch) ==
    [type |-> "NewLeader", from |-> from, to |-> to, epoch |-> epoch]

\* zxid: the last one of the history that the sender has on disk.
AckLeader(from, to, zxid) ==
    [type |-> "AckLeader", from |-> from, to |-> to, zxid |-> zxid]

\* zxid: the last one that the leader has delivered.
CommitLeader(from, to, zxid) ==
    [type |-> "CommitLeader", from |-> from, to |-> to, zxid |-> zxid]

\* Broadcast.
Propose(from, to, transaction) ==
    [type |-> "Propose", from |-> from, to |-> to, transaction |-> transaction]

Ack(from, to, zxid) ==
    [type |-> "Ack", from |-> from, to |-> to, zxid |-> zxid]

Commit(from, to, zxid) ==
    [type |-> "Commit", from |-> from, to |-> to, zxid |-> zxid]

\* Reads.  The leader begins a round of reads, and its followers confirm that they still follow it.
Ping(from, to, round) ==
    [type |-> "Ping", from |-> from, to |-> to, round |-> round]

PingReply(from, to, round) ==
    [type |-> "PingReply", from |-> from, to |-> to, round |-> round]

-----------------------------------------------------------------------------
\* Helpers.  Those marked "replaceable" are where a model plants a known fault.

Max(a, b) == IF a > b THEN a ELSE b
Min(a, b) == IF a < b THEN a ELSE b

\* Any two quorums share a server.  Replaceable.
IsQuorum(S) == 2 * Cardinality(S \ Observer) > Cardinality(Node \ Observer)

\* Is one history later than another?  Compares the current epochs of the two servers, then the last
\* zxids (Phase 1, step l.1.2).  Replaceable.
IsLater(epoch, zxid, otherEpoch, otherZxid) ==
    \/ epoch > otherEpoch
    \/ epoch = otherEpoch /\ Precedes(otherZxid, zxid)

\* s without the fields that only leaders and followers use.
Looking(s) ==
    [s EXCEPT !.phase = "Election", !.leader = None, !.initialHistory = EmptyHistory,
              !.newEpoch = 0, !.learners = <<>>,
              !.round = 0, !.acked = <<>>, !.confirmed = 0]

\* The state after a restart: only the fields on disk survive.  The transactions in the snapshot
\* count as delivered.  Replaceable.
Durable(s) ==
    [Looking(s) EXCEPT !.lastCommitted = s.history.snapshot.lastIndex]

\* s with another history.  The transactions in its snapshot count as delivered.
Holding(s, history) ==
    [s EXCEPT !.history = history, !.lastCommitted = Max(@, history.snapshot.lastIndex)]

\* A leader's learners, after p has reached this stage.
With(learners, p, stage, zxid) ==
    [q \in DOMAIN learners \cup {p} |-> IF q = p THEN [stage |-> stage, zxid |-> zxid] ELSE learners[q]]

\* The learners at this stage.
At(s, stage) == {p \in DOMAIN s.learners : s.learners[p].stage = stage}

\* Has leader s chosen its epoch?
HasChosen(s) == s.acceptedEpoch = s.newEpoch

\* Has the sender of a CEpoch accepted a later epoch than the established leader s?  Then it can
\* never follow s.  Replaceable.
IsAhead(s, m) == s.phase = "Broadcast" /\ m.acceptedEpoch > s.newEpoch

\* When a leader knows the accepted epochs of a quorum, it chooses a later epoch than all of them
\* (Phase 1, step l.1.1).
ChooseEpoch(n, s) ==
    IF IsQuorum({n} \cup DOMAIN s.learners)
    THEN [s EXCEPT !.acceptedEpoch = s.newEpoch]
    ELSE s

\* The servers that have accepted the epoch of leader n.  A server with a replaced disk does not
\* count, because it has forgotten which epochs and transactions it had accepted.  Replaceable.
Accepting(n, s) == At(s, "Accepted") \cup IF s.replaced THEN {} ELSE {n}

\* When a quorum has accepted the epoch, the leader's history becomes the initial history of the
\* epoch.  No server of the quorum has a later one (Phase 1, step l.1.2).
TakeOver(n, s) ==
    IF HasChosen(s) /\ IsQuorum(Accepting(n, s))
    THEN [s EXCEPT !.phase = "Synchronization", !.currentEpoch = s.newEpoch, !.replaced = FALSE]
    ELSE s

\* When a quorum has the initial history on disk, the leader delivers it, and begins to broadcast
\* (Phase 2, step l.2.2; Phase 3).
Establish(n, s) ==
    IF s.phase = "Synchronization" /\ IsQuorum({n} \cup At(s, "Active"))
    THEN [s EXCEPT !.phase = "Broadcast", !.lastCommitted = Length(s.history)]
    ELSE s

\* A leader delivers the transactions that a quorum has acknowledged in its epoch (Phase 3, step
\* l.3.2).
Deliver(n, s) ==
    LET Holders(i) == {n} \cup {p \in At(s, "Active") : ~Precedes(s.learners[p].zxid, ZxidAt(s.history, i))}
        held == {i \in s.lastCommitted + 1..Length(s.history) : IsQuorum(Holders(i))}
    IN  IF held = {} THEN s ELSE [s EXCEPT !.lastCommitted = CHOOSE i \in held : \A j \in held : j <= i]

\* Does a follower count among the servers that accept an epoch?  It counts once for each epoch.  A
\* server with a replaced disk does not know what it has accepted before.  Replaceable.
Accepts(s, epoch) == epoch > s.acceptedEpoch /\ ~s.replaced

\* The history that a leader sends to its followers.  Replaceable.
Known(s) == s.history

\* Whether a command takes long to send.  Replaceable.
IsLarge(command) == FALSE

\* The transactions after the first ones, as many as one message holds.  A batch ends with its first
\* large command.  Otherwise it could take longer to arrive than a follower waits, again and again.
Batch(history, first) ==
    LET most == Between(history, first, Min(first + MaxBatch, Length(history)))
        Fits(count) == \A i \in 1..count - 1 : ~IsLarge(most[i].command)
    IN  SubSeq(most, 1, Cardinality({count \in DOMAIN most : Fits(count)}))

\* The next message to p, whose history ends with this zxid (Phase 2, step l.2.1).  It is the
\* leader's snapshot, if p needs compacted transactions; or the point where the two histories
\* diverge; or the transactions that p is missing.  The last one is NewLeader, which says that the
\* history is complete.  Replaceable.
Missing(n, s, p, zxid) ==
    LET history == Known(s)
        common == CountUpTo(history, zxid)
        last == ZxidAt(history, common)
    IN  IF ~ReachesBack(history, zxid) THEN Snap(n, p, history.snapshot)
        ELSE IF last # zxid THEN Trunc(n, p, last)
        ELSE IF common = Length(history) THEN NewLeader(n, p, s.newEpoch)
        ELSE Diff(n, p, Batch(history, common))

\* A leader sends no further batch while this many bytes are on their way to a follower.  Replaceable.
Window == 1

\* The size of a command in bytes.  Replaceable.
SizeOf(command) == 1

RECURSIVE Bytes(_)
Bytes(transactions) ==
    IF transactions = <<>> THEN 0 ELSE SizeOf(Head(transactions).command) + Bytes(Tail(transactions))

\* The last zxid in a Diff.
EndOf(diff) == diff.transactions[Len(diff.transactions)].zxid

\* Does NewLeader follow a batch even if the window is full?  The history of an established leader
\* grows, so a later Continue might never find it complete.  Replaceable.
Completes(s, diff) == s.phase = "Broadcast" /\ EndOf(diff) = LastZxid(Known(s))

\* The messages that p gets without asking again, if `sent` bytes are on their way already.
RECURSIVE Burst(_, _, _, _, _)
Burst(n, s, p, zxid, sent) ==
    LET m == Missing(n, s, p, zxid)
    IN  IF m.type = "Diff" /\ (sent + Bytes(m.transactions) < Window \/ Completes(s, m))
        THEN <<m>> \o Burst(n, s, p, EndOf(m), sent + Bytes(m.transactions))
        ELSE <<m>>

\* What a leader knows of a follower after a burst.  After several batches, it notes where they end.
AfterBurst(messages) ==
    LET last == messages[Len(messages)]
    IN  IF last.type = "NewLeader" THEN [stage |-> "Synchronized", zxid |-> NoZxid]
        ELSE [stage |-> "Synchronizing", zxid |-> IF Len(messages) > 1 THEN EndOf(last) ELSE NoZxid]

\* Does a Continue answer the last message that leader s has sent?  Replaceable.
EndsBurst(s, m) == m.from \in At(s, "Synchronizing") /\ ~Precedes(m.zxid, s.learners[m.from].zxid)

\* The servers that a new leader sends its history to: all that have answered, whether they count or
\* not.  Replaceable.
Waiting(s) == At(s, "Answered") \cup At(s, "Accepted")

\* The servers that a leader sends a proposal to: all that were sent everything before it.
\* Replaceable.
Proposees(s) == At(s, "Synchronized") \cup At(s, "Active")

\* How far a follower delivers when it learns how far its leader has delivered.  Replaceable.
Deliverable(s, zxid) == CountUpTo(s.history, zxid)

\* A follower adopts the initial history of an epoch: first the history, then the epoch.
\* Replaceable.
Adopt(s, epoch) ==
    [Holding(s, s.initialHistory) EXCEPT !.initialHistory = EmptyHistory, !.currentEpoch = epoch, !.replaced = FALSE]

\* May a server compact its history up to this index?  It must have delivered these transactions.
\* It must not be receiving an initial history, because that is built from its own.  Replaceable.
MayCompact(s, index) ==
    Length(s.initialHistory) = 0 /\ index \in s.history.snapshot.lastIndex + 1..s.lastCommitted

\* The followers that have answered this round of reads, or a later one.
Heard(s, round) == {p \in DOMAIN s.acked : s.acked[p] >= round}

\* A leader confirms the rounds of reads that a quorum has answered.  Replaceable.
Confirm(n, s) ==
    LET answered == {round \in s.confirmed + 1..s.round : IsQuorum({n} \cup Heard(s, round))}
    IN  IF answered = {} THEN s ELSE [s EXCEPT !.confirmed = CHOOSE i \in answered : \A j \in answered : j <= i]

-----------------------------------------------------------------------------
\* The network.

\* Server n has closed all its connections.  Replaceable.
HungUp(channels, n) == ClosedAt(channels, n)

\* A message is sent.  CEpoch opens a connection.  NewEpoch opens the way back, if the connection
\* still exists.  Any other message is lost if its channel is closed.
Send(channels, m) ==
    LET back == <<m.to, m.from>>
    IN  CASE m.type = "CEpoch"   -> Opened(Closed(channels, {back}), m)
          [] m.type = "NewEpoch" -> IF back \in DOMAIN channels THEN Opened(channels, m) ELSE channels
          [] OTHER               -> Sent(channels, m)

RECURSIVE SendAll(_, _)
SendAll(channels, messages) ==
    IF messages = <<>> THEN channels ELSE SendAll(Send(channels, Head(messages)), Tail(messages))

\* A history as it was before it was compacted.  Its snapshot stands for the first delivered
\* transactions.
Whole(history, delivered) ==
    SubSeq(delivered, 1, Min(history.snapshot.lastIndex, Len(delivered))) \o history.transactions

\* The new values of the ghosts when n reaches the state s.
Record(n, s) ==
    /\ LET whole == Whole(s.history, committed)
       IN  committed' = committed \o SubSeq(whole, Len(committed) + 1, Min(s.lastCommitted, Len(whole)))
    /\ primaries' =
          IF s.leader = n /\ s.phase = "Broadcast" THEN
              LET known == {e \in primaries : e.epoch = s.newEpoch /\ e.leader = n}
                  initial == IF known = {} THEN s.lastCommitted ELSE (CHOOSE e \in known : TRUE).initial
              IN  (primaries \ known) \cup {[epoch |-> s.newEpoch, leader |-> n, initial |-> initial,
                                      history |-> Whole(s.history, committed')]}
          ELSE primaries
    /\ reads' = [reads EXCEPT ![n] =
          IF s.round = 0 THEN <<>> ELSE IF s.round > Len(@) THEN Append(@, Len(committed)) ELSE @]

\* The network after this message has arrived.
Taken(m) == Received(network, m)

\* Server n takes a step to the local state s, and sends messages, in this order.  `channels` is the
\* network before they are sent.  Replaceable.
Step(n, s, channels, messages) ==
    /\ nodes' = [nodes EXCEPT ![n] = s]
    /\ network' = SendAll(channels, messages)
    /\ Record(n, s)

-----------------------------------------------------------------------------
\* The initial state.

InitialNode ==
    [acceptedEpoch  |-> 0,            \* the last epoch that it has accepted; durable
     currentEpoch   |-> 0,            \* the last epoch whose initial history it has adopted; durable
     history        |-> EmptyHistory, \* transactions, [zxid, command], and the snapshot before them; durable
     replaced       |-> FALSE,        \* whether its disk was replaced and it has no initial history since; durable
     lastCommitted  |-> 0,            \* the number of transactions of its history that it has delivered
     phase          |-> "Election",
     leader         |-> None,         \* the server that it follows; itself, if it leads
     initialHistory |-> EmptyHistory, \* a follower: the part of the initial history that it has received
     newEpoch       |-> 0,            \* a leader: the epoch that it leads, once it has accepted it
     learners       |-> <<>>,         \* a leader: the stage of each follower, and
                                      \* the last transaction that the follower is known to have on
                                      \* disk; or the end of the batches on their way to it
     round          |-> 0,            \* a leader: the last round of reads that it has begun in its epoch
     acked          |-> <<>>,         \* a leader: for each follower, the last round that it has answered
     confirmed      |-> 0]            \* a leader: the last round that a quorum has answered

\* The initial state of a server whose disk was replaced.  Replaceable.
Blank(epoch) == [InitialNode EXCEPT !.acceptedEpoch = epoch, !.replaced = TRUE]

Init ==
    /\ nodes = [n \in Node |-> InitialNode]
    /\ network = <<>>
    /\ committed = <<>>
    /\ primaries = {}
    /\ reads = [n \in Node |-> <<>>]

-----------------------------------------------------------------------------
\* The actions: what can happen at a server.

\* The oracle tells server n to lead, or to follow p (Phase 1). Safe because several servers may try
\* to lead, but each needs a quorum to accept its epoch before it changes any history. See
\* OneLeaderPerEpoch.
Elect(n, p) ==
    LET s == nodes[n]
        leading == [s EXCEPT !.phase = "Discovery", !.leader = n, !.newEpoch = s.acceptedEpoch + 1]
        following == [s EXCEPT !.phase = "Discovery", !.leader = p]
    IN  /\ s.phase = "Election"
        /\ p \notin Observer
        /\ IF p = n
           THEN Step(n, Establish(n, TakeOver(n, ChooseEpoch(n, leading))), network, <<>>)
           ELSE Step(n, following, network, <<CEpoch(n, p, s.acceptedEpoch)>>)

\* Server n has waited too long for its leader, or for a quorum of followers, and gives up.
\* Safe because it keeps its epochs and its history, and hangs up: nothing from its old leader or
\* followers arrives any more. See InPlace and EpochsMonotonic.
Timeout(n) ==
    /\ nodes[n].phase # "Election"
    /\ Step(n, Looking(nodes[n]), HungUp(network, n), <<>>)

\* A client sends a command to leader n, which broadcasts it (Phase 3, step l.3.1). Safe because
\* only n assigns zxids of its epoch, and it has already delivered its initial history. See
\* OneLeaderPerEpoch and PrimaryIntegrity.
ClientRequest(n, c) ==
    LET s == nodes[n]
        last == LastZxid(s.history)
        counter == IF last.epoch = s.newEpoch THEN last.counter + 1 ELSE 1
        transaction == [zxid |-> [epoch |-> s.newEpoch, counter |-> counter], command |-> c]
    IN  /\ s.leader = n
        /\ s.phase = "Broadcast"
        /\ Step(n, Deliver(n, [s EXCEPT !.history = Extended(@, <<transaction>>)]), network,
                ToEach([p \in Proposees(s) |-> <<Propose(n, p, transaction)>>]))

\* Leader n begins a round of reads: it asks its followers whether they still follow it. When a
\* quorum has answered, the leader can answer the reads that it received before the round, from the
\* transactions that it has delivered. Safe because a follower of n has not accepted a later epoch.
\* So there was no later established leader when the round began, and nobody had delivered more. See
\* ReadsLinearizable.
ReadIndex(n) ==
    LET s == nodes[n]
        t == [s EXCEPT !.round = @ + 1]
    IN  /\ s.leader = n
        /\ s.phase = "Broadcast"
        /\ Step(n, Confirm(n, t), network, ToEach([p \in At(s, "Active") |-> <<Ping(n, p, t.round)>>]))

\* Server n replaces the first transactions of its history by a snapshot. Safe because every later
\* leader has the delivered transactions in its history, so n will never have to drop them. See
\* DeliveredSurvives and SnapshotsKept.
Compact(n, index) ==
    /\ MayCompact(nodes[n], index)
    /\ Step(n, [nodes[n] EXCEPT !.history = Compacted(@, index)], network, <<>>)

\* Server n restarts with the state on its disk. Safe because other servers only rely on its epochs
\* and its history, which are durable. See EpochsMonotonic and AcknowledgedIsHeld.
Restart(n) ==
    Step(n, Durable(nodes[n]), HungUp(network, n), <<>>)

\* A leader broadcasts transactions while it writes them to its own disk, as in ZooKeeper. It waits
\* for the disk before it delivers one, gives up, or changes anything else that is durable.
\* Replaceable.
MayBeUnsynced(n, s, index) == s.leader = n /\ s.phase = "Broadcast" /\ index >= s.lastCommitted

\* Leader n restarts, and its transactions after index have not reached its disk. Safe because only
\* n has counted these copies, and it never leads this epoch again. See DeliveredSurvives.
LoseTail(n, index) ==
    LET s == nodes[n]
    IN  /\ index < Length(s.history) /\ MayBeUnsynced(n, s, index)
        /\ Step(n, Durable([s EXCEPT !.history = UpTo(@, index)]), HungUp(network, n), <<>>)

\* Server n has lost its disk, and starts again with an empty one. Its epoch is at least as late as
\* that of any other server (see Next). Safe because it follows no leader of an earlier epoch, and
\* so keeps the promises that it has forgotten. And it does not count among the servers that accept
\* an epoch until it has an initial history again. See OneLeaderPerEpoch and DeliveredSurvives.
Replace(n, epoch) ==
    Step(n, Blank(epoch), HungUp(network, n), <<>>)

-----------------------------------------------------------------------------
\* How a server handles a message.  Every message that can arrive has an outcome.  Handlers need not
\* check the phase, because channels keep their order and end with the connection.  The property
\* InPlace states this.

\* Leader n learns the accepted epoch of a server that wants to follow it. It answers with its own
\* epoch as soon as it has chosen one (Phase 1, step l.1.1). Safe because the epoch is only proposed
\* so far. Two leaders may propose the same one, but at most one gets a quorum to accept it. If
\* the caller is ahead, n gives up and takes its epoch, so that the next election gets beyond it.
\* That only keeps n from following earlier epochs. See OneLeaderPerEpoch and EpochsMonotonic.
HandleCEpoch(m) ==
    LET n == m.to
        s == nodes[n]
        connected == [s EXCEPT !.learners = With(@, m.from, "Connected", NoZxid)]
        t == IF HasChosen(s) THEN connected
             ELSE ChooseEpoch(n, [connected EXCEPT !.newEpoch = Max(@, m.acceptedEpoch + 1)])
        invited == IF ~HasChosen(t) THEN {} ELSE IF HasChosen(s) THEN {m.from} ELSE DOMAIN t.learners
    IN  IF s.leader # n THEN Step(n, s, Taken(m), <<>>)
        ELSE IF IsAhead(s, m)
        THEN Step(n, [Looking(s) EXCEPT !.acceptedEpoch = m.acceptedEpoch], HungUp(network, n), <<>>)
        ELSE Step(n, t, Taken(m), ToEach([p \in invited |-> <<NewEpoch(n, p, t.newEpoch)>>]))

\* A follower accepts its leader's epoch, unless it has accepted a later one, and answers with the
\* end of its history (Phase 1, step f.1.2). Safe because it counts only once among the servers that
\* accept an epoch, and never accepts an earlier one afterwards. Any two quorums share a server, so
\* only one server can lead an epoch. See OneLeaderPerEpoch and EpochsMonotonic.
HandleNewEpoch(m) ==
    LET n == m.to
        s == nodes[n]
        accepting == [s EXCEPT !.acceptedEpoch = m.epoch, !.phase = "Synchronization", !.initialHistory = s.history]
    IN  IF s.phase # "Discovery" THEN
            Step(n, s, Taken(m), <<>>)
        ELSE IF m.epoch < s.acceptedEpoch THEN
            Step(n, Looking(s), HungUp(network, n), <<>>)
        ELSE
            Step(n, accepting, Taken(m),
                    <<AckEpoch(n, m.from, Accepts(s, m.epoch), s.currentEpoch, LastZxid(s.history))>>)

\* Leader n sends some followers the next part of the initial history.  `ends` has the last zxid of
\* each of them.
Synchronize(n, s, ends, channels) ==
    LET messages == [p \in DOMAIN ends |-> Burst(n, s, p, ends[p], 0)]
        learners == [p \in DOMAIN s.learners |-> IF p \in DOMAIN ends THEN AfterBurst(messages[p]) ELSE s.learners[p]]
    IN  Step(n, [s EXCEPT !.learners = learners], channels, ToEach(messages))

\* Leader n learns that a follower accepts its epoch, and where the follower's history ends. Once a
\* quorum without a later history than n's has accepted, n sends its history to all followers that
\* have answered. Later followers get it at once (Phase 1, step l.1.2; Phase 2, step l.2.1).
\* Safe because the latest history of a quorum has every transaction that may have been delivered in
\* earlier epochs. See DeliveredSurvives and CommitsStay in ZabRulesProof.
HandleAckEpoch(m) ==
    LET n == m.to
        s == nodes[n]
        counts == m.accepts /\ ~IsLater(m.currentEpoch, m.zxid, s.currentEpoch, LastZxid(s.history))
        t == TakeOver(n, [s EXCEPT !.learners = With(@, m.from, IF counts THEN "Accepted" ELSE "Answered", m.zxid)])
    IN  IF s.phase # "Discovery" THEN
            Synchronize(n, s, [p \in {m.from} |-> m.zxid], Taken(m))
        ELSE IF t.phase = "Discovery" THEN
            Step(n, t, Taken(m), <<>>)
        ELSE
            Synchronize(n, t, [p \in Waiting(t) |-> t.learners[p].zxid], Taken(m))

\* A follower keeps the initial history in memory until it is complete, and asks for the next part.
\* Replaceable.
Keep(m, history) ==
    Step(m.to, [nodes[m.to] EXCEPT !.initialHistory = history], Taken(m),
            <<Continue(m.to, m.from, LastZxid(history))>>)

\* A follower receives transactions of the initial history that it is missing. Safe because two
\* histories that contain the same zxid are equal up to it. See HistoriesAreCopies in ZabRulesProof.
HandleDiff(m) ==
    Keep(m, Extended(nodes[m.to].initialHistory, m.transactions))

\* A follower learns where its history and the initial history diverge, and drops the rest of its
\* own. Safe because it never drops a copy that was counted for a delivery: it obeys no leader of an
\* earlier epoch than that delivery, and the initial history has every transaction that an earlier
\* leader delivers. For the same reason, it never has to drop a part of its snapshot. See
\* SnapshotsKept and CommitsStay in ZabRulesProof.
HandleTrunc(m) ==
    LET history == nodes[m.to].initialHistory
    IN  Keep(m, UpTo(history, CountUpTo(history, m.zxid)))

\* A follower receives a snapshot of the transactions that its leader has compacted. Safe because
\* they were delivered. See SnapshotsDelivered and SnapshotsKept.
HandleSnap(m) ==
    Keep(m, [snapshot |-> m.snapshot, transactions |-> <<>>])

\* Leader n learns how far a follower has received the initial history. If nothing else is on its
\* way, n sends the next part.
\* Safe because the next part starts where the follower's copy ends, and the follower adopts the
\* history only when it is complete. See InPlace and LocalPrimaryOrder.
HandleContinue(m) ==
    IF EndsBurst(nodes[m.to], m)
    THEN Synchronize(m.to, nodes[m.to], [p \in {m.from} |-> m.zxid], Taken(m))
    ELSE Step(m.to, nodes[m.to], Taken(m), <<>>)

\* A follower has received the whole initial history. It writes the history to disk, and
\* acknowledges it (Phase 2, step f.2.1). Safe because the history is on disk before the epoch, and
\* before the leader counts on it. See AcknowledgedIsHeld.
HandleNewLeader(m) ==
    LET n == m.to
        t == Adopt(nodes[n], m.epoch)
    IN  Step(n, t, Taken(m), <<AckLeader(n, m.from, LastZxid(t.history))>>)

\* Leader n learns that a follower has the initial history on disk. Once a quorum has it, the leader
\* is established, and all servers may deliver that history. Later followers learn at once how far
\* to deliver (Phase 2, step l.2.2). Safe because any later leader hears from a server of this
\* quorum, and cannot lead with an earlier history. See DeliveredSurvives.
HandleAckLeader(m) ==
    LET n == m.to
        s == nodes[n]
        active == [s EXCEPT !.learners = With(@, m.from, "Active", m.zxid)]
        t == IF s.phase = "Broadcast" THEN Deliver(n, active) ELSE Establish(n, active)
        zxid == ZxidAt(t.history, t.lastCommitted)
        told == IF s.phase = "Broadcast" THEN {m.from} ELSE At(t, "Active")
        others == IF t.lastCommitted > s.lastCommitted THEN At(t, "Active") \ told ELSE {}
    IN  IF t.phase # "Broadcast" THEN Step(n, t, Taken(m), <<>>)
        ELSE Step(n, t, Taken(m), ToEach([p \in told |-> <<CommitLeader(n, p, zxid)>>]) \o
                           ToEach([p \in others |-> <<Commit(n, p, zxid)>>]))

\* A follower delivers as far as its leader has delivered. From now on, it also delivers new
\* transactions (Phase 2, step f.2.2). Safe because a quorum has acknowledged them in this leader's
\* epoch, so every later leader starts with them. See DeliveredSurvives and Agreement.
HandleCommitLeader(m) ==
    LET s == nodes[m.to]
    IN  Step(m.to, [s EXCEPT !.phase = "Broadcast", !.lastCommitted = Deliverable(s, m.zxid)], Taken(m), <<>>)

\* A follower writes its leader's proposal to disk, and acknowledges it (Phase 3, step f.3.2).
\* Safe because it has all earlier proposals of this leader. See LocalPrimaryOrder.
HandlePropose(m) ==
    LET n == m.to
    IN  Step(n, [nodes[n] EXCEPT !.history = Extended(@, <<m.transaction>>)], Taken(m),
            <<Ack(n, m.from, m.transaction.zxid)>>)

\* Leader n learns that a follower has a transaction on disk, and all before it. It delivers the
\* transactions that a quorum has acknowledged in its epoch, and tells its followers (Phase 3, step
\* l.3.2). Safe because any later leader hears from a server of this quorum, and cannot lead with an
\* earlier history. See AcknowledgedIsHeld and DeliveredSurvives.
HandleAck(m) ==
    LET n == m.to
        s == nodes[n]
        t == Deliver(n, [s EXCEPT !.learners = With(@, m.from, "Active", m.zxid)])
        zxid == ZxidAt(t.history, t.lastCommitted)
    IN  Step(n, t, Taken(m), IF t.lastCommitted > s.lastCommitted
                             THEN ToEach([p \in At(t, "Active") |-> <<Commit(n, p, zxid)>>]) ELSE <<>>)

\* A follower delivers as far as its leader has delivered (Phase 3, step f.3.3). Safe because a
\* quorum has acknowledged these transactions in this leader's epoch, so every later leader starts
\* with them. See DeliveredSurvives and Agreement.
HandleCommit(m) ==
    LET s == nodes[m.to]
    IN  Step(m.to, [s EXCEPT !.lastCommitted = Deliverable(s, m.zxid)], Taken(m), <<>>)

\* A follower confirms that it still follows its leader. Safe because the answer is true: a server
\* hangs up on its leader before it accepts a later epoch. See InPlace and ReadsLinearizable.
HandlePing(m) ==
    Step(m.to, nodes[m.to], Taken(m), <<PingReply(m.to, m.from, m.round)>>)

\* Leader n learns that a follower still followed it when it answered a round of reads. Safe because
\* an answer counts for its own round and earlier ones, not for later ones. See RoundsHaveBegun and
\* ReadsLinearizable.
HandlePingReply(m) ==
    LET n == m.to
        s == nodes[n]
        acked == [p \in DOMAIN s.acked \cup {m.from} |-> IF p = m.from THEN m.round ELSE s.acked[p]]
    IN  Step(n, Confirm(n, [s EXCEPT !.acked = acked]), Taken(m), <<>>)

Receive(m) ==
    CASE m.type = "CEpoch"       -> HandleCEpoch(m)
      [] m.type = "NewEpoch"     -> HandleNewEpoch(m)
      [] m.type = "AckEpoch"     -> HandleAckEpoch(m)
      [] m.type = "Diff"         -> HandleDiff(m)
      [] m.type = "Trunc"        -> HandleTrunc(m)
      [] m.type = "Snap"         -> HandleSnap(m)
      [] m.type = "Continue"     -> HandleContinue(m)
      [] m.type = "NewLeader"    -> HandleNewLeader(m)
      [] m.type = "AckLeader"    -> HandleAckLeader(m)
      [] m.type = "CommitLeader" -> HandleCommitLeader(m)
      [] m.type = "Propose"      -> HandlePropose(m)
      [] m.type = "Ack"          -> HandleAck(m)
      [] m.type = "Commit"       -> HandleCommit(m)
      [] m.type = "Ping"         -> HandlePing(m)
      [] m.type = "PingReply"    -> HandlePingReply(m)

-----------------------------------------------------------------------------
\* What can happen in the network.

\* The messages that may arrive.
Arriving == Heads(network)

\* The connection between two servers breaks. Neither of them notices. Safe because nothing sent
\* later on this connection arrives, so neither server sees a gap. See InPlace and
\* LocalPrimaryOrder.
Disconnect(n, p) ==
    /\ {<<n, p>>, <<p, n>>} \cap DOMAIN network # {}
    /\ network' = Closed(network, {<<n, p>>, <<p, n>>})
    /\ UNCHANGED <<nodes, committed, primaries, reads>>

-----------------------------------------------------------------------------
\* Whoever replaces a disk must ask all other servers for their accepted epochs.
KnowsEpochs(n, epoch) == \A p \in Node \ {n} : nodes[p].acceptedEpoch <= epoch

Next ==
    \/ \E n \in Node : Timeout(n) \/ Restart(n) \/ ReadIndex(n)
    \/ \E n, p \in Node : Elect(n, p)
    \/ \E n \in Node, c \in Command : ClientRequest(n, c)
    \/ \E n \in Node : \E index \in 1..Length(nodes[n].history) : Compact(n, index)
    \/ \E n \in Node : \E index \in 0..Length(nodes[n].history) : LoseTail(n, index)
    \/ \E n \in Node, epoch \in {nodes[p].acceptedEpoch : p \in Node} : KnowsEpochs(n, epoch) /\ Replace(n, epoch)
    \/ \E m \in Arriving : Receive(m)
    \/ \E n, p \in Node : Disconnect(n, p)

Spec == Init /\ [][Next]_vars
=============================================================================
