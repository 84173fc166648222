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

BatchBytes == 1

WindowBytes == 2

Bytes(log, first, last) ==
    Cardinality({i \in first..last : EntryAt(log, i).type = "Client" /\ EntryAt(log, i).command \in Large})

\* Whether a follower must answer before it gets the entry at `next`. It is known to have those up to `match`.
IsFull(log, match, next) == Bytes(log, Max(match, log.snapshot.lastIndex) + 1, next - 1) >= WindowBytes

\* How many of `most` entries from `next` on it gets. A batch ends with the entry that fills it.
Fitting(log, match, next, most) ==
    IF Large = {} THEN most
    ELSE IF IsFull(log, match, next) THEN 0
    ELSE Cardinality({i \in next..next + most - 1 : Bytes(log, next, i - 1) < BatchBytes})
=============================================================================
