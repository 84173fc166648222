--------------------------------- MODULE Zab --------------------------------
(***************************************************************************)
(* Zab as its paper tells it: a primary broadcasts transactions, and all   *)
(* servers deliver them in the same order.                                 *)
(*                                                                         *)
(* After F. Junqueira, B. Reed, M. Serafini, "Zab: High-performance        *)
(* broadcast for primary-backup systems" (DSN 2011); the steps in its      *)
(* section IV are cited. The Java class is dev.quorate.zab.Zab: one        *)
(* method per action, same names, same order. ZabComplete.tla adds         *)
(* snapshots, observers, reads, and ZooKeeper's shorter synchronization.   *)
(*                                                                         *)
(* Where it departs from the paper, and why:                               *)
(*  - The election is an oracle, which may tell any server to lead or to   *)
(*    follow any other: safety does not depend on it.                      *)
(*  - A leader is also a follower.  It answers its own messages at once.   *)
(*  - A proposal also goes to a follower that has not acknowledged the     *)
(*    initial history yet.  In step l.3.4 it does not, and the follower    *)
(*    misses what is proposed in between (zab/leave-out).                  *)
(*  - CommitLeader says how far to deliver.  In step l.3.4 a follower      *)
(*    delivers its whole history, which may end with transactions that no  *)
(*    quorum has (a similar fault is zab-complete/deliver-uncommitted).    *)
(*  - After a restart, a server delivers its history again.                *)
(*                                                                         *)
(* The network (Channels): messages from one server to another arrive in   *)
(* order, each once, until one of the two hangs up.  Then all that are on  *)
(* their way are lost.  CEpoch opens a connection, NewEpoch its way back.  *)
(***************************************************************************)
EXTENDS Naturals, Sequences, FiniteSets, Zxids, Channels

CONSTANTS
    Node,       \* the set of servers, at least two
    Command,    \* the set of commands that clients may send
    None        \* no server: the leader of a server that has none

VARIABLES
    nodes,      \* nodes[n]: the local state of server n, a record (see InitialNode)
    network,    \* the messages on their way: see Channels
    committed,  \* ghost: every transaction ever delivered, in order
    broadcast   \* ghost: every transaction ever broadcast, with how many its primary had delivered before

vars == <<nodes, network, committed, broadcast>>

-----------------------------------------------------------------------------
\* Messages: discovery, synchronization, broadcast.

CEpoch(from, to, acceptedEpoch) == [type |-> "CEpoch", from |-> from, to |-> to, acceptedEpoch |-> acceptedEpoch]
NewEpoch(from, to, epoch) == [type |-> "NewEpoch", from |-> from, to |-> to, epoch |-> epoch]
AckEpoch(from, to, currentEpoch, history) ==
    [type |-> "AckEpoch", from |-> from, to |-> to, currentEpoch |-> currentEpoch, history |-> history]

NewLeader(from, to, epoch, history) ==
    [type |-> "NewLeader", from |-> from, to |-> to, epoch |-> epoch, history |-> history]
AckLeader(from, to, zxid) == [type |-> "AckLeader", from |-> from, to |-> to, zxid |-> zxid]
CommitLeader(from, to, zxid) == [type |-> "CommitLeader", from |-> from, to |-> to, zxid |-> zxid]

Propose(from, to, transaction) == [type |-> "Propose", from |-> from, to |-> to, transaction |-> transaction]
Ack(from, to, zxid) == [type |-> "Ack", from |-> from, to |-> to, zxid |-> zxid]
Commit(from, to, zxid) == [type |-> "Commit", from |-> from, to |-> to, zxid |-> zxid]

-----------------------------------------------------------------------------
\* Helpers.  Those marked "replaceable" are where a model plants a known fault.

Last(S) == CHOOSE i \in S : \A j \in S : j <= i

\* Any two quorums share a server.  Replaceable.
IsQuorum(S) == 2 * Cardinality(S) > Cardinality(Node)

\* A function that also maps p to x.
With(f, p, x) == [q \in DOMAIN f \cup {p} |-> IF q = p THEN x ELSE f[q]]

\* The zxid of the last transaction.
LastZxid(history) == IF history = <<>> THEN NoZxid ELSE history[Len(history)].zxid

\* The transactions that a server has delivered.
Delivered(s) == SubSeq(s.history, 1, s.lastCommitted)

\* s without a leader, and without what only a leader has.
Looking(s) ==
    [s EXCEPT !.phase = "Election", !.leader = None, !.promises = <<>>, !.histories = <<>>, !.acks = <<>>]

\* What a restart finds on disk.  Replaceable.
Durable(s) == [Looking(s) EXCEPT !.lastCommitted = 0]

\* The followers that a leader works with: the paper's Q.
Followers(s) == DOMAIN s.promises \ {s.leader}

\* To whom a primary proposes a transaction: all that have been sent its history.  Replaceable.
Proposees(s) == Followers(s)

\* Does n lead, and may it broadcast?
IsPrimary(n, s) == s.leader = n /\ s.phase = "Broadcast"

\* The latest history of those that a leader knows of: that of the latest current
\* epoch, and among these the one with the last zxid (step l.1.2).  Replaceable.
InitialHistory(s) ==
    LET IsLater(a, b) == \/ a.currentEpoch > b.currentEpoch
                         \/ a.currentEpoch = b.currentEpoch /\ Precedes(LastZxid(b.history), LastZxid(a.history))
    IN  s.histories[CHOOSE p \in DOMAIN s.histories :
            \A q \in DOMAIN s.histories : ~IsLater(s.histories[q], s.histories[p])].history

\* A leader delivers what a quorum has acknowledged in its epoch (steps l.2.2 and l.3.2).
\* Replaceable.
Deliver(s) ==
    LET Holders(i) == {p \in DOMAIN s.acks : ~Precedes(s.acks[p], s.history[i].zxid)}
    IN  [s EXCEPT !.lastCommitted = Last({@} \cup {i \in @ + 1..Len(s.history) : IsQuorum(Holders(i))})]

\* A follower delivers up to a zxid (steps f.2.2 and f.3.3).
DeliverUpTo(s, zxid) ==
    [s EXCEPT !.lastCommitted = Cardinality({i \in DOMAIN s.history : ~Precedes(zxid, s.history[i].zxid)})]

-----------------------------------------------------------------------------
\* The network.

\* A message is lost if its channel is closed, unless it opens the channel.
Send(channels, m) ==
    CASE m.type = "CEpoch"   -> Opened(Closed(channels, {<<m.to, m.from>>}), m)
      [] m.type = "NewEpoch" -> IF <<m.to, m.from>> \in DOMAIN channels THEN Opened(channels, m) ELSE channels
      [] OTHER               -> Sent(channels, m)

RECURSIVE SendAll(_, _)
SendAll(channels, messages) ==
    IF messages = <<>> THEN channels ELSE SendAll(Send(channels, Head(messages)), Tail(messages))

\* What is left of the network when a message arrives.
Taken(m) == Received(network, m)

\* Server n takes a step to the local state s and sends messages, in this order,
\* into what is left of the network.  The ghosts record what is new.  Replaceable.
Step(n, s, channels, messages) ==
    /\ nodes' = [nodes EXCEPT ![n] = s]
    /\ network' = SendAll(channels, messages)
    /\ committed' = committed \o SubSeq(s.history, Len(committed) + 1, s.lastCommitted)
    /\ broadcast' = broadcast \cup
          {[transaction |-> m.transaction, delivered |-> nodes[n].lastCommitted] :
              m \in {messages[i] : i \in {i \in DOMAIN messages : messages[i].type = "Propose"}}}

-----------------------------------------------------------------------------
\* The initial state.

InitialNode ==
    [acceptedEpoch |-> 0,          \* the last epoch that it has promised to follow (f.p); durable
     currentEpoch  |-> 0,          \* the last epoch whose initial history it has taken over (f.a); durable
     history       |-> <<>>,       \* a sequence of [zxid, command]; durable
     lastCommitted |-> 0,          \* how many transactions it has delivered
     phase         |-> "Election",
     leader        |-> None,       \* whom it follows; itself, if it leads
     promises      |-> <<>>,       \* a leader's: the accepted epoch of each server that it works with (Q)
     histories     |-> <<>>,       \* in discovery, a leader's: [currentEpoch, history] of who has accepted its epoch
     acks          |-> <<>>]       \* a leader's: the last zxid that each server has acknowledged

Init ==
    /\ nodes = [n \in Node |-> InitialNode]
    /\ network = <<>>
    /\ committed = <<>>
    /\ broadcast = {}

-----------------------------------------------------------------------------
\* The actions: what can happen at a server.

\* The oracle tells server n to lead, or to follow p (step f.1.1). Safe because this changes no
\* epoch and no history. Several servers may try to lead, but each needs a quorum to accept its
\* epoch. See OneLeaderPerEpoch.
Elect(n, p) ==
    LET s == [nodes[n] EXCEPT !.phase = "Discovery", !.leader = p]
    IN  /\ nodes[n].phase = "Election"
        /\ IF p = n
           THEN Step(n, [s EXCEPT !.promises = With(@, n, s.acceptedEpoch)], network, <<>>)
           ELSE Step(n, s, network, <<CEpoch(n, p, s.acceptedEpoch)>>)

\* Server n has not heard from its leader, or from a quorum, for too long. Safe because it keeps its
\* epochs and its history, and hangs up: nothing from its old leader or followers arrives any more.
\* See Agreement.
Timeout(n) ==
    /\ nodes[n].phase # "Election"
    /\ Step(n, Looking(nodes[n]), ClosedAt(network, n), <<>>)

\* Server n stops, and starts again with what it had on disk. Safe because its two epochs and its
\* history are on disk, and others rely on nothing else. See OneLeaderPerEpoch and Agreement.
Restart(n) ==
    Step(n, Durable(nodes[n]), ClosedAt(network, n), <<>>)

\* A client sends a command to primary n, which broadcasts it (step l.3.1). Safe because only n
\* gives out zxids of its epoch, and it has already delivered its initial history. See
\* OneLeaderPerEpoch and PrimaryIntegrity.
ClientRequest(n, c) ==
    LET s == nodes[n]
        last == LastZxid(s.history)
        zxid == [epoch |-> s.currentEpoch, counter |-> IF last.epoch = s.currentEpoch THEN last.counter + 1 ELSE 1]
        transaction == [zxid |-> zxid, command |-> c]
    IN  /\ IsPrimary(n, s)
        /\ Step(n, [s EXCEPT !.history = Append(@, transaction), !.acks = With(@, n, zxid)], network,
                ToEach([p \in Proposees(s) |-> <<Propose(n, p, transaction)>>]))

-----------------------------------------------------------------------------
\* What a server does with a message.

\* Leader n hears of a follower. When it has heard of a quorum, it proposes an epoch later than any
\* that these have accepted (step l.1.1). Once it broadcasts, a new follower gets its epoch and its
\* history at once (step l.3.3). Safe because a server accepts an epoch only once, and any two
\* quorums share a server. Two leaders may propose the same epoch, but at most one gets a quorum for
\* it. See OneLeaderPerEpoch.
HandleCEpoch(m) ==
    LET n == m.to
        s == nodes[n]
        t == [s EXCEPT !.promises = With(@, m.from, m.acceptedEpoch)]
        epoch == 1 + Last({t.promises[p] : p \in DOMAIN t.promises})
        own == [currentEpoch |-> s.currentEpoch, history |-> s.history]
    IN  IF IsPrimary(n, s) THEN
            Step(n, t, Taken(m), <<NewEpoch(n, m.from, s.currentEpoch),
                                   NewLeader(n, m.from, s.currentEpoch, s.history)>>)
        ELSE IF s.leader # n \/ IsQuorum(DOMAIN s.promises) THEN
            Step(n, s, Taken(m), <<>>)
        ELSE IF ~IsQuorum(DOMAIN t.promises) THEN
            Step(n, t, Taken(m), <<>>)
        ELSE
            Step(n, [t EXCEPT !.acceptedEpoch = epoch, !.histories = With(@, n, own)], Taken(m),
                 ToEach([p \in Followers(t) |-> <<NewEpoch(n, p, epoch)>>]))

\* A follower accepts a later epoch than any before, and tells its history (step f.1.2).
\* Safe because it accepts an epoch only once, and acknowledges nothing of earlier epochs from now
\* on. So its report stays true. See OneLeaderPerEpoch and ReportsHideNothing in ZabRulesProof.
HandleNewEpoch(m) ==
    LET n == m.to
        s == nodes[n]
    IN  IF m.epoch <= s.acceptedEpoch THEN Step(n, s, Taken(m), <<>>)
        ELSE Step(n, [s EXCEPT !.acceptedEpoch = m.epoch], Taken(m),
                  <<AckEpoch(n, m.from, s.currentEpoch, s.history)>>)

\* Leader n learns that a follower accepts its epoch. When a quorum does, the latest of their
\* histories is the initial history of the epoch (steps l.1.2 and l.2.1). Safe because this quorum
\* shares a server with every quorum that has acknowledged a transaction in an earlier epoch. The
\* latest history is at least as late as that server's, and so has every transaction that an earlier
\* leader delivers. See CommitsStay in ZabRulesProof.
HandleAckEpoch(m) ==
    LET n == m.to
        s == nodes[n]
        t == [s EXCEPT !.histories = With(@, m.from, [currentEpoch |-> m.currentEpoch, history |-> m.history])]
        initial == InitialHistory(t)
    IN  IF s.phase # "Discovery" THEN
            Step(n, s, Taken(m), <<>>)
        ELSE IF ~IsQuorum(DOMAIN t.histories) THEN
            Step(n, t, Taken(m), <<>>)
        ELSE
            Step(n, [t EXCEPT !.phase = "Synchronization", !.currentEpoch = s.acceptedEpoch, !.history = initial,
                              !.histories = <<>>, !.acks = With(@, n, LastZxid(initial))], Taken(m),
                 ToEach([p \in Followers(s) |-> <<NewLeader(n, p, s.acceptedEpoch, initial)>>]))

\* A follower takes over the initial history, unless it has accepted a later epoch (step f.2.1).
\* Safe because it never drops a copy that was counted for a delivery: it obeys no leader of an
\* earlier epoch than that delivery, and the initial history has every transaction that an earlier
\* leader delivers. See CommitsStay in ZabRulesProof.
HandleNewLeader(m) ==
    LET n == m.to
        s == nodes[n]
    IN  IF m.epoch # s.acceptedEpoch THEN Step(n, Looking(s), ClosedAt(network, n), <<>>)
        ELSE Step(n, [s EXCEPT !.phase = "Synchronization", !.currentEpoch = m.epoch, !.history = m.history],
                  Taken(m), <<AckLeader(n, m.from, LastZxid(m.history))>>)

\* Leader n learns that a follower has its history on disk. When a quorum has, all deliver it, and n
\* is the primary (steps l.2.2 and l.3.4). Safe because this quorum has made n's epoch its current
\* epoch. Every later leader hears from one of its servers, and so starts with a history that
\* includes this one. See CommitsStay in ZabRulesProof.
HandleAckLeader(m) ==
    LET n == m.to
        s == nodes[n]
        t == Deliver([s EXCEPT !.acks = With(@, m.from, m.zxid)])
    IN  IF ~IsQuorum(DOMAIN t.acks) THEN Step(n, t, Taken(m), <<>>)
        ELSE Step(n, [t EXCEPT !.phase = "Broadcast"], Taken(m),
                  ToEach([p \in Followers(t) |-> <<CommitLeader(n, p, LastZxid(Delivered(t)))>>]))

\* A follower delivers the initial history (step f.2.2). Safe because a quorum has acknowledged it
\* in this leader's epoch, so every later leader starts with it. Copies from different epochs would
\* not be enough. See Agreement and CommitsStay in ZabRulesProof.
HandleCommitLeader(m) ==
    Step(m.to, [DeliverUpTo(nodes[m.to], m.zxid) EXCEPT !.phase = "Broadcast"], Taken(m), <<>>)

\* A follower appends a transaction to its history (step f.3.2). Safe because it has all that its
\* leader proposed before: a connection keeps the order, and leaves no gap. See LocalPrimaryOrder.
HandlePropose(m) ==
    Step(m.to, [nodes[m.to] EXCEPT !.history = Append(@, m.transaction)], Taken(m),
         <<Ack(m.to, m.from, m.transaction.zxid)>>)

\* Leader n learns that a follower has a transaction, and all before it. It delivers what a quorum
\* has acknowledged in its epoch, and tells the others (step l.3.2). Safe because every later leader
\* hears from a server of this quorum, and so starts with a history that has these transactions. See
\* CommitsStay in ZabRulesProof.
HandleAck(m) ==
    LET n == m.to
        s == nodes[n]
        t == Deliver([s EXCEPT !.acks = With(@, m.from, m.zxid)])
    IN  Step(n, t, Taken(m), IF t.lastCommitted = s.lastCommitted THEN <<>>
                             ELSE ToEach([p \in Followers(t) |-> <<Commit(n, p, LastZxid(Delivered(t)))>>]))

\* A follower delivers a transaction, and all before it (step f.3.3). Safe because a quorum has
\* acknowledged them in this leader's epoch, so every later leader starts with them. See Agreement
\* and CommitsStay in ZabRulesProof.
HandleCommit(m) ==
    Step(m.to, DeliverUpTo(nodes[m.to], m.zxid), Taken(m), <<>>)

Receive(m) ==
    CASE m.type = "CEpoch"       -> HandleCEpoch(m)
      [] m.type = "NewEpoch"     -> HandleNewEpoch(m)
      [] m.type = "AckEpoch"     -> HandleAckEpoch(m)
      [] m.type = "NewLeader"    -> HandleNewLeader(m)
      [] m.type = "AckLeader"    -> HandleAckLeader(m)
      [] m.type = "CommitLeader" -> HandleCommitLeader(m)
      [] m.type = "Propose"      -> HandlePropose(m)
      [] m.type = "Ack"          -> HandleAck(m)
      [] m.type = "Commit"       -> HandleCommit(m)

-----------------------------------------------------------------------------
Next ==
    \/ \E n \in Node : Timeout(n) \/ Restart(n)
    \/ \E n, p \in Node : Elect(n, p)
    \/ \E n \in Node, c \in Command : ClientRequest(n, c)
    \/ \E m \in Heads(network) : Receive(m)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
\* Types.

Transaction == [zxid : Zxid, command : Command]

NodeOK(n, s) ==
    /\ DOMAIN s = DOMAIN InitialNode
    /\ s.currentEpoch \in 0..s.acceptedEpoch
    /\ s.history \in Seq(Transaction)
    /\ s.lastCommitted \in 0..Len(s.history)
    /\ s.phase \in {"Election", "Discovery", "Synchronization", "Broadcast"}
    /\ s.leader \in IF s.phase = "Election" THEN {None} ELSE Node
    /\ DOMAIN s.histories \cup DOMAIN s.acks \subseteq DOMAIN s.promises
    /\ s.leader # n => s.promises = <<>>

TypeOK ==
    /\ \A n \in Node : NodeOK(n, nodes[n])
    /\ committed \in Seq(Transaction)
    /\ \A b \in broadcast : b.transaction \in Transaction /\ b.delivered \in 0..Len(committed)

-----------------------------------------------------------------------------
\* Safety, by the names of the paper's section III.

Range(sequence) == {sequence[i] : i \in DOMAIN sequence}

\* What servers have delivered, in order: now, or before they stopped.
Deliveries == {Delivered(nodes[n]) : n \in Node} \cup {committed}

\* t comes before u in a sequence that has both.
InOrder(sequence, t, u) ==
    \E i, j \in DOMAIN sequence : i < j /\ sequence[i] = t /\ sequence[j] = u

\* There is at most one primary in an epoch.
OneLeaderPerEpoch ==
    \A n, p \in {q \in Node : IsPrimary(q, nodes[q])} : nodes[n].currentEpoch = nodes[p].currentEpoch => n = p

\* What is delivered was broadcast.
Integrity ==
    \A d \in Deliveries : Range(d) \subseteq {b.transaction : b \in broadcast}

\* If a server delivers t before u, then a server that delivers u delivers t before it.
TotalOrder ==
    \A d, o \in Deliveries : \A i, j \in DOMAIN d : i < j /\ d[j] \in Range(o) => InOrder(o, d[i], d[j])

\* If one server delivers t and another u, then one of them delivers both.
Agreement ==
    \A d, o \in Deliveries : Range(d) \subseteq Range(o) \/ Range(o) \subseteq Range(d)

\* If a primary broadcasts t before u, then a server that delivers u delivers t before it.
LocalPrimaryOrder ==
    \A b, c \in broadcast, d \in Deliveries :
        LET t == b.transaction
            u == c.transaction
        IN  t.zxid.epoch = u.zxid.epoch /\ Precedes(t.zxid, u.zxid) /\ u \in Range(d) => InOrder(d, t, u)

\* If t is of an earlier epoch than u, then a server that delivers both delivers t first.
GlobalPrimaryOrder ==
    \A d \in Deliveries : \A t, u \in Range(d) : t.zxid.epoch < u.zxid.epoch => InOrder(d, t, u)

\* Before a primary broadcasts, it has delivered each transaction of an earlier epoch that is ever delivered.
PrimaryIntegrity ==
    \A b \in broadcast : \A i \in DOMAIN committed :
        committed[i].zxid.epoch < b.transaction.zxid.epoch => i <= b.delivered

-----------------------------------------------------------------------------
\* Refinement: the log is what has been delivered.

Commands(transactions) == [i \in DOMAIN transactions |-> transactions[i].command]

ReplicatedLog == INSTANCE ReplicatedLog WITH
    Replica <- Node,
    log     <- Commands(committed),
    applied <- [n \in Node |-> Commands(Delivered(nodes[n]))]

RefinesReplicatedLog == ReplicatedLog!Spec
=============================================================================
