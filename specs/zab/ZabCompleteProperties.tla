------------------------ MODULE ZabCompleteProperties -----------------------
(***************************************************************************)
(* The properties of Zab: the types, the properties from section III of    *)
(* the paper, the properties of snapshots, and the refinement of a         *)
(* replicated log. They are about the delivered transactions, which are    *)
(* the same whether a history was compacted or not.                        *)
(***************************************************************************)
EXTENDS ZabComplete

-----------------------------------------------------------------------------
\* Types.

Epoch == Nat
Transaction == [zxid : Zxid, command : Command]
LOCAL Snapshot == [lastIndex : Nat, lastZxid : Zxid, state : Seq(Command)]
History == [snapshot : Snapshot, transactions : Seq(Transaction)]

LOCAL LearnerOK(learner) ==
    /\ learner.stage \in {"Connected", "Answered", "Accepted", "Synchronizing", "Synchronized", "Active"}
    /\ learner.zxid \in Zxid

NodeOK(n, s) ==
    /\ DOMAIN s = DOMAIN InitialNode
    /\ s.acceptedEpoch \in Epoch
    /\ s.currentEpoch \in 0..s.acceptedEpoch
    /\ s.history \in History
    /\ s.replaced \in BOOLEAN
    /\ s.lastCommitted \in s.history.snapshot.lastIndex..Length(s.history)
    /\ s.phase \in {"Election", "Discovery", "Synchronization", "Broadcast"}
    /\ s.leader \in Node \cup {None}
    /\ s.leader = None <=> s.phase = "Election"
    /\ s.initialHistory \in History
    /\ s.newEpoch \in Epoch
    /\ s.leader # n => s.newEpoch = 0 /\ s.learners = <<>>
    /\ DOMAIN s.learners \subseteq Node \ {n}
    /\ \A p \in DOMAIN s.learners : LearnerOK(s.learners[p])
    /\ s.leader # n => s.round = 0
    /\ s.confirmed \in 0..s.round
    /\ DOMAIN s.acked \subseteq DOMAIN s.learners
    /\ \A p \in DOMAIN s.acked : s.acked[p] \in 1..s.round

MessageOK(m) ==
    CASE m.type = "CEpoch" ->
           m \in [type : {m.type}, from : Node, to : Node, acceptedEpoch : Epoch]
      [] m.type = "AckEpoch" ->
           m \in [type : {m.type}, from : Node, to : Node, accepts : BOOLEAN, currentEpoch : Epoch, zxid : Zxid]
      [] m.type = "Diff" ->
           /\ m \in [type : {m.type}, from : Node, to : Node, transactions : Seq(Transaction)]
           /\ Len(m.transactions) \in 1..MaxBatch
      [] m.type = "Snap" ->
           m \in [type : {m.type}, from : Node, to : Node, snapshot : Snapshot]
      [] m.type \in {"NewEpoch", "NewLeader"} ->
           m \in [type : {m.type}, from : Node, to : Node, epoch : Epoch]
      [] m.type \in {"Trunc", "Continue", "AckLeader", "CommitLeader", "Ack", "Commit"} ->
           m \in [type : {m.type}, from : Node, to : Node, zxid : Zxid]
      [] m.type = "Propose" ->
           m \in [type : {m.type}, from : Node, to : Node, transaction : Transaction]
      [] m.type \in {"Ping", "PingReply"} ->
           m \in [type : {m.type}, from : Node, to : Node, round : Nat]

TypeOK ==
    /\ DOMAIN nodes = Node
    /\ \A n \in Node : NodeOK(n, nodes[n])
    /\ DOMAIN network \subseteq Node \X Node
    /\ \A c \in DOMAIN network : \A i \in DOMAIN network[c] :
          MessageOK(network[c][i]) /\ <<network[c][i].from, network[c][i].to>> = c
    /\ committed \in Seq(Transaction)
    /\ \A e \in primaries : e.epoch \in Epoch /\ e.leader \in Node /\ e.history \in Seq(Transaction) /\ e.initial \in 0..Len(e.history)
    /\ \A n \in Node : Len(reads[n]) = nodes[n].round /\ \A i \in DOMAIN reads[n] : reads[n][i] \in 0..Len(committed)

-----------------------------------------------------------------------------
\* Safety, by the names of the paper.

Range(sequence) == {sequence[i] : i \in DOMAIN sequence}

\* The transactions that a server has delivered since it started, and those in its snapshot.
Delivered(s) == SubSeq(Whole(s.history, committed), 1, s.lastCommitted)

\* What each server has delivered, in order: now, or before it stopped.
Deliveries == {Delivered(nodes[n]) : n \in Node} \cup {committed}

\* The transactions that the primary of an epoch has broadcast, in order, and those it had delivered before.
Broadcast(e) == SubSeq(e.history, e.initial + 1, Len(e.history))
Initial(e) == SubSeq(e.history, 1, e.initial)

\* Does t come before u, in a sequence that has both?
InOrder(sequence, t, u) ==
    \E i, j \in DOMAIN sequence : i < j /\ sequence[i] = t /\ sequence[j] = u

\* A message arrives in the phase that it was meant for.  A follower only hears from the leader that it
\* follows. A leader only hears from followers at the stage that the message implies.  So handlers need not
\* check this.  Only CEpoch may arrive in any phase, and NewEpoch may arrive after the epoch was accepted.
InPlace ==
    \A m \in Arriving :
        LET s == nodes[m.to]
        IN  CASE m.type = "CEpoch" -> TRUE
              [] m.type = "NewEpoch" -> s.leader = m.from
              [] m.type \in {"Diff", "Trunc", "Snap", "NewLeader", "CommitLeader"} ->
                     s.leader = m.from /\ s.phase = "Synchronization"
              [] m.type = "Propose" -> s.leader = m.from /\ s.phase \in {"Synchronization", "Broadcast"}
              [] m.type \in {"Commit", "Ping"} -> s.leader = m.from /\ s.phase = "Broadcast"
              [] m.type = "AckEpoch" -> s.leader = m.to /\ m.from \in At(s, "Connected")
              [] m.type = "Continue" -> s.leader = m.to /\ m.from \in At(s, "Synchronizing") \cup At(s, "Synchronized")
              [] m.type = "AckLeader" -> s.leader = m.to /\ m.from \in At(s, "Synchronized")
              [] m.type \in {"Ack", "PingReply"} -> s.leader = m.to /\ m.from \in At(s, "Active")

\* At most one server leads an epoch.
OneLeaderPerEpoch ==
    \A e, f \in primaries : e.epoch = f.epoch => e = f

\* Every delivered transaction was broadcast.
Integrity ==
    \A d \in Deliveries : \A t \in Range(d) : \E e \in primaries : t \in Range(Broadcast(e))

\* If one server delivers t before u, then every server that delivers u delivers t before it.
TotalOrder ==
    \A d, o \in Deliveries : \A i, j \in DOMAIN d :
        i < j /\ d[j] \in Range(o) => InOrder(o, d[i], d[j])

\* Of any two servers, one has delivered all that the other has.
Agreement ==
    \A d, o \in Deliveries : Range(d) \subseteq Range(o) \/ Range(o) \subseteq Range(d)

\* If a primary broadcasts t before u, then every server that delivers u delivers t before it.
LocalPrimaryOrder ==
    \A e \in primaries, d \in Deliveries : \A i, j \in DOMAIN Broadcast(e) :
        i < j /\ Broadcast(e)[j] \in Range(d) => InOrder(d, Broadcast(e)[i], Broadcast(e)[j])

\* If t is broadcast in an earlier epoch than u, then every server that delivers both delivers t first.
GlobalPrimaryOrder ==
    \A e, f \in primaries : e.epoch < f.epoch =>
        \A t \in Range(Broadcast(e)), u \in Range(Broadcast(f)), d \in Deliveries :
            {t, u} \subseteq Range(d) => InOrder(d, t, u)

\* Before a primary broadcasts, it has delivered every transaction of earlier epochs that is ever delivered.
PrimaryIntegrity ==
    \A e, f \in primaries : e.epoch < f.epoch /\ Broadcast(f) # <<>> =>
        \A t \in Range(Broadcast(e)), d \in Deliveries : t \in Range(d) => t \in Range(Initial(f))

\* A delivered transaction is in the history of every later leader, at the same place.
DeliveredSurvives ==
    \A e \in primaries : \A i \in DOMAIN committed :
        committed[i].zxid.epoch < e.epoch => i <= Len(e.history) /\ e.history[i] = committed[i]

\* A follower has on disk what its leader counts on, unless it has since adopted a later epoch or lost its
\* disk.  This fails as soon as an acknowledgement of one epoch counts in the next.
AcknowledgedIsHeld ==
    \A n \in Node : \A p \in At(nodes[n], "Active") :
        \/ nodes[p].replaced \/ nodes[p].currentEpoch > nodes[n].newEpoch
        \/ nodes[p].currentEpoch = nodes[n].newEpoch /\ ~Precedes(LastZxid(nodes[p].history), nodes[n].learners[p].zxid)

\* Has server n just got a new disk, with an epoch at least as late as that of any other server?
IsReplaced(n) == KnowsEpochs(n, nodes'[n].acceptedEpoch) /\ Replace(n, nodes'[n].acceptedEpoch)

\* An epoch, accepted or current, never goes back, not even after a restart.
EpochsMonotonic ==
    [][\A n \in Node : \/ /\ nodes'[n].acceptedEpoch >= nodes[n].acceptedEpoch
                          /\ nodes'[n].currentEpoch >= nodes[n].currentEpoch
                       \/ IsReplaced(n)]_vars

\* An established leader does not stay behind the epoch of a caller.  So the next epoch that it takes part in is
\* one that the caller can follow.
CallersCanJoin ==
    [][\A m \in Arriving :
          m.type = "CEpoch" /\ nodes[m.to].leader = m.to /\ nodes[m.to].phase = "Broadcast" /\ HandleCEpoch(m)
              => nodes'[m.to].acceptedEpoch >= m.acceptedEpoch]_vars

\* Only a restart makes a server forget what it has delivered.
LastCommittedMonotonic ==
    [][\A n \in Node : \/ nodes'[n].lastCommitted >= nodes[n].lastCommitted
                       \/ Restart(n) \/ LoseTail(n, Length(nodes'[n].history)) \/ IsReplaced(n)]_vars

-----------------------------------------------------------------------------
\* Snapshots.

\* A snapshot has exactly the delivered transactions up to its last one.
SnapshotsDelivered ==
    \A n \in Node :
        LET snapshot == nodes[n].history.snapshot
        IN  /\ snapshot.lastIndex <= nodes[n].lastCommitted
            /\ snapshot.state = Commands(SubSeq(committed, 1, snapshot.lastIndex))
            /\ snapshot.lastZxid = IF snapshot.lastIndex = 0 THEN NoZxid ELSE committed[snapshot.lastIndex].zxid

\* A server is never told to drop transactions in its snapshot, and never adopts a history without them.
SnapshotsKept ==
    \A m \in Arriving :
        LET snapshot == nodes[m.to].history.snapshot
        IN  CASE m.type = "Trunc" -> ~Precedes(m.zxid, snapshot.lastZxid)
              [] m.type = "Snap"  -> ~Precedes(m.snapshot.lastZxid, snapshot.lastZxid)
              [] OTHER            -> TRUE

-----------------------------------------------------------------------------
\* Reads.

\* Nobody has answered a round that has not begun.  Rounds begin at 1 in each epoch, and answers do not name
\* their epoch.  So this fails as soon as an answer outlives its leader's epoch, long before a read is stale.
RoundsHaveBegun ==
    /\ \A n \in Node : \A p \in DOMAIN nodes[n].acked : nodes[n].acked[p] <= nodes[n].round
    /\ \A m \in Arriving : m.type = "PingReply" => m.round <= nodes[m.to].round

\* A leader counts only the rounds that an answer names, and confirms one only if a quorum has answered it.
ReadsAskAQuorum ==
    [][\A n \in Node :
          LET s == nodes[n]
              t == nodes'[n]
          IN  /\ \A p \in DOMAIN t.acked :
                    t.acked[p] > (IF p \in DOMAIN s.acked THEN s.acked[p] ELSE 0) =>
                       \E m \in Arriving : m.type = "PingReply" /\ m.from = p /\ m.to = n /\ m.round = t.acked[p]
              /\ t.confirmed > s.confirmed => IsQuorum({n} \cup {p \in DOMAIN t.acked : t.acked[p] >= t.confirmed})]_vars

\* When a quorum has answered a round of reads, the leader has delivered everything that any server had
\* delivered when the round began.
ReadsLinearizable ==
    \A n \in Node : \A round \in 1..nodes[n].confirmed : nodes[n].lastCommitted >= reads[n][round]

-----------------------------------------------------------------------------
\* Refinement.  The abstract log has the delivered transactions.  A server's snapshot and log say how much it
\* has applied.

\* LOCAL, because state counts under symmetry depend on the number of definitions (docs/models.md).
LOCAL ReplicatedLog == INSTANCE ReplicatedLog WITH
    Replica <- Node,
    log     <- Commands(committed),
    applied <- [n \in Node |-> CommandsUpTo(nodes[n].history, nodes[n].lastCommitted)]

RefinesReplicatedLog == ReplicatedLog!Spec
=============================================================================
