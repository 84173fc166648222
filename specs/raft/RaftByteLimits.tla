--------------------------- MODULE RaftByteLimits ---------------------------
(***************************************************************************)
(* Limits on the bytes in a message, and in flight to a follower, like     *)
(* etcd's MaxSizePerMsg and MaxInflightBytes. The Java class is            *)
(* dev.quorate.raft.complete.ByteLimits. Here, a large command has the     *)
(* size 1, and any other entry 0.                                          *)
(***************************************************************************)
EXTENDS RaftNodes

\* A model may name some commands.
Large == {}

\* This and the two limits are replaced to check a log.
SizeOf(command) == IF command \in Large THEN 1 ELSE 0

BatchBytes == 1

WindowBytes == 2

\* By halves, because a thousand entries may be in flight, and TLC's stack is short.
RECURSIVE Bytes(_, _, _)
Bytes(log, first, last) ==
    IF first < last THEN Bytes(log, first, (first + last) \div 2) + Bytes(log, (first + last) \div 2 + 1, last)
    ELSE IF first = last /\ EntryAt(log, first).type = "Client" THEN SizeOf(EntryAt(log, first).command)
    ELSE 0

\* Whether a follower must answer before it gets the entry at `next`. It is known to have those up to `match`.
IsFull(log, match, next) == Bytes(log, Max(match, log.snapshot.lastIndex) + 1, next - 1) >= WindowBytes

\* Whether all that it lacks up to `last` fits in flight. A snapshot may have any size.
LacksFewBytes(log, match, last) == match >= log.snapshot.lastIndex /\ ~IsFull(log, match, last + 1)

\* How many of `most` entries from `next` on it gets. A batch ends with the entry that fills it.
Fitting(log, match, next, most) ==
    IF most = 0 \/ IsFull(log, match, next) THEN 0
    ELSE IF Bytes(log, next, next + most - 2) < BatchBytes THEN most
    ELSE Cardinality({i \in next..next + most - 1 : Bytes(log, next, i - 1) < BatchBytes})
=============================================================================
