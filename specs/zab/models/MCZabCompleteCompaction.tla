----------------------- MODULE MCZabCompleteCompaction ----------------------
(***************************************************************************)
(* Zab with planted faults of snapshots, and situations with snapshots     *)
(* that must be reachable.                                                 *)
(***************************************************************************)
EXTENDS MCZabComplete

\* Only one server compacts, and it always compacts as much as it may.
CompactAll == event'.type = "Compact" => event'.node = OneOfTwo /\ event'.index = nodes[event'.node].lastCommitted

-----------------------------------------------------------------------------
\* Planted faults.

\* For MayCompact: a snapshot includes all logged transactions, delivered or not (ZOOKEEPER-1558).
CompactLogged(s, index) == index \in s.history.snapshot.lastIndex + 1..Length(s.history)

\* For Missing: a leader assumes that every server has the compacted transactions.
SkipCompacted(n, s, p, zxid) ==
    LET rest == After(s.history, CountUpTo(s.history, zxid))
    IN  IF rest = <<>> THEN NewLeader(n, p, s.newEpoch) ELSE Diff(n, p, rest)

\* For Durable: a restart reads the log, but not the snapshot.
ForgetSnapshot(s) ==
    [Looking(s) EXCEPT !.history.snapshot = NoSnapshot, !.lastCommitted = 0]

\* For LastZxid: only the transactions in the log count.
LastInLog(history) == IF history.transactions = <<>> THEN NoZxid ELSE ZxidAt(history, Length(history))

\* For Compacted: a new snapshot does not include the previous one.
ForgetOlder(history, index) ==
    [snapshot     |-> [lastIndex |-> index,
                       lastZxid  |-> ZxidAt(history, index),
                       state     |-> Commands(SubSeq(history.transactions, 1, index - history.snapshot.lastIndex))],
     transactions |-> After(history, index)]

\* For Holding: a follower that receives a snapshot does not count its transactions as delivered.
DeliverNothing(s, history) == [s EXCEPT !.history = history]

-----------------------------------------------------------------------------
\* Witnesses.

\* A follower receives a snapshot, because its leader has compacted the transactions that it is missing.
NeverSnapshotSent ==
    \A m \in Arriving : m.type = "Snap" => m.snapshot.lastIndex <= nodes[m.to].history.snapshot.lastIndex
=============================================================================
