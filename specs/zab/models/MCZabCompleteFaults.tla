------------------------- MODULE MCZabCompleteFaults ------------------------
(***************************************************************************)
(* Zab with planted faults, and with situations that must be reachable.    *)
(* This is not part of MCZabComplete, because state counts under symmetry  *)
(* depend on the number of definitions (see MCZabComplete).                *)
(***************************************************************************)
EXTENDS MCZabComplete

\* For IsLarge.  A model may name its large commands.
Large == {}
IsInLarge(command) == command \in Large

\* For a small model: the observers and the next leader follow one server.
FewFollow ==
    event'.type = "Elect" /\ event'.leader # event'.node =>
        (event'.leader = OneOfTwo <=> event'.node \in {OtherOfTwo} \cup Observer)

-----------------------------------------------------------------------------
\* Planted faults: each replaces operators of Zab in a model that must then violate a property.  The numbers
\* are those of ZooKeeper's issues.

\* For IsQuorum: half of the servers is enough.
HalfIsQuorum(S) == 2 * Cardinality(S \ Observer) >= Cardinality(Node \ Observer)

\* For IsQuorum: observers count (ZOOKEEPER-2959).
ObserversCount(S) == 2 * Cardinality(S) > Cardinality(Node \ Observer)

\* For IsLater: a leader ignores later histories.
OwnHistory(epoch, zxid, otherEpoch, otherZxid) == FALSE

\* For IsLater: only the last zxid says which history is later.
ByZxid(epoch, zxid, otherEpoch, otherZxid) == Precedes(otherZxid, zxid)

\* For Durable: the number of delivered transactions is on disk, but not the transactions.
ForgetHistory(s) == [Looking(s) EXCEPT !.history = EmptyHistory]

\* For Durable: the accepted epoch is not on disk.
ForgetAccepted(s) == [Looking(s) EXCEPT !.lastCommitted = 0, !.acceptedEpoch = s.currentEpoch]

\* For HandleNewLeader, with KeepInMemory and WriteLate: a follower acknowledges the initial history before it
\* is on disk (ZOOKEEPER-3911, 4646).
AckEarly(m) ==
    Step(m.to, nodes[m.to], Taken(m), <<AckLeader(m.to, m.from, LastZxid(nodes[m.to].initialHistory))>>)

\* For HandlePropose: it also acknowledges the next proposals before they are on disk.
KeepInMemory(m) ==
    LET s == nodes[m.to]
    IN  Step(m.to, IF s.phase = "Synchronization"
                   THEN [s EXCEPT !.initialHistory = Extended(@, <<m.transaction>>)]
                   ELSE [s EXCEPT !.history = Extended(@, <<m.transaction>>)],
             Taken(m), <<Ack(m.to, m.from, m.transaction.zxid)>>)

\* For HandleCommitLeader: only now does it write the history and its epoch.
WriteLate(m) ==
    LET t == [Adopt(nodes[m.to], nodes[m.to].acceptedEpoch) EXCEPT !.phase = "Broadcast"]
    IN  Step(m.to, [t EXCEPT !.lastCommitted = Deliverable(t, m.zxid)], Taken(m), <<>>)

\* For Keep: the epoch is on disk before its initial history (ZOOKEEPER-4643).
EpochFirst(m, history) ==
    Step(m.to, [nodes[m.to] EXCEPT !.initialHistory = history, !.currentEpoch = nodes[m.to].acceptedEpoch], Taken(m),
            <<Continue(m.to, m.from, LastZxid(history))>>)

\* For Deliverable: a follower delivers its whole history, committed or not (ZOOKEEPER-4394).
DeliverAll(s, zxid) == Length(s.history)

\* For Proposees: a follower gets no proposals while it synchronizes.
LeaveOut(s) == At(s, "Active")

\* For Known: after a restart, a leader only sends the transactions that it has delivered again, and its
\* followers drop the others (ZOOKEEPER-3526).
KnownDelivered(s) == UpTo(s.history, Min(s.lastCommitted, Length(s.history)))

\* For Proposees: a follower gets a proposal before it has received everything before it.
ProposeEarly(s) == At(s, "Synchronizing") \cup At(s, "Synchronized") \cup At(s, "Active")

\* For Missing: a follower keeps transactions that the initial history does not have.
NeverTruncate(n, s, p, zxid) ==
    LET rest == After(s.history, CountUpTo(s.history, zxid))
    IN  IF rest = <<>> THEN NewLeader(n, p, s.newEpoch) ELSE Diff(n, p, rest)

\* For HandleDiff: a follower puts the missing transactions before its own.
InFront(m) ==
    LET n == m.to
    IN  Step(n, [nodes[n] EXCEPT !.initialHistory.transactions = m.transactions \o @], Taken(m),
                <<Continue(n, m.from, m.transactions[Len(m.transactions)].zxid)>>)

\* For HandleDiff: a follower always appends to the history that it had at first.
StartAgain(m) == Keep(m, Extended(nodes[m.to].history, m.transactions))

\* For ClientRequest: a leader accepts commands before it is established.
RequestEarly(n, c) ==
    LET s == nodes[n]
        last == LastZxid(s.history)
        counter == IF last.epoch = s.newEpoch THEN last.counter + 1 ELSE 1
        transaction == [zxid |-> [epoch |-> s.newEpoch, counter |-> counter], command |-> c]
    IN  /\ s.leader = n
        /\ s.phase \in {"Synchronization", "Broadcast"}
        /\ Step(n, Deliver(n, [s EXCEPT !.history = Extended(@, <<transaction>>)]), network,
                ToEach([p \in Proposees(s) |-> <<Propose(n, p, transaction)>>]))

\* For HungUp: a server that looks for a new leader still listens to the old one.
KeepListening(channels, n) == channels

\* For Accepts: a follower counts again each time it accepts the same epoch.
AcceptAgain(s, epoch) == TRUE

\* For HandleNewEpoch: a follower accepts an epoch even after a later one.
AcceptEarlier(m) ==
    LET n == m.to
        s == nodes[n]
        accepting == [s EXCEPT !.acceptedEpoch = m.epoch, !.phase = "Synchronization", !.initialHistory = s.history]
    IN  IF s.leader # m.from \/ s.phase # "Discovery" THEN Step(n, s, Taken(m), <<>>)
        ELSE Step(n, accepting, Taken(m), <<AckEpoch(n, m.from, TRUE, s.currentEpoch, LastZxid(s.history))>>)

\* For Establish: a leader broadcasts before it has delivered its initial history.
DeliverLater(n, s) ==
    IF s.phase = "Synchronization" /\ IsQuorum({n} \cup At(s, "Active"))
    THEN [s EXCEPT !.phase = "Broadcast"]
    ELSE s

\* For Adopt: a follower delivers its history again.
DeliverAgain(s, epoch) ==
    [s EXCEPT !.history = s.initialHistory, !.initialHistory = EmptyHistory, !.currentEpoch = epoch, !.lastCommitted = 0]

-----------------------------------------------------------------------------
\* Witnesses: each denies a situation that must be reachable.  A model that checks one must violate it.

\* Every server has delivered a transaction.
NeverDeliveredEverywhere ==
    ~ \A n \in Node : nodes[n].lastCommitted > 0

\* Two leaders are both ready to broadcast.  The older one does not know about the newer one yet.
NeverTwoLeaders ==
    Cardinality({n \in Node : nodes[n].leader = n /\ nodes[n].phase = "Broadcast"}) <= 1

\* A transaction is lost: its primary broadcast it, but a later epoch has begun without it.
NeverLost ==
    \A e, f \in primaries : e.epoch < f.epoch => Len(e.history) <= f.initial

\* A later leader delivers a transaction before its own primary does, which still leads.
NeverDeliveredLater ==
    \A n \in Node, i \in DOMAIN committed :
        nodes[n].leader = n /\ nodes[n].phase = "Broadcast" /\ nodes[n].newEpoch = committed[i].zxid.epoch =>
            i <= nodes[n].lastCommitted

\* A server drops the end of its history.
NeverTruncated ==
    [][\A n \in Node : Length(nodes'[n].history) >= Length(nodes[n].history)]_vars

=============================================================================
