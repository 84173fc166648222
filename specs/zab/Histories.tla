------------------------------ MODULE Histories -----------------------------
(***************************************************************************)
(* The history of a server: its transactions in the order of delivery.     *)
(* The first ones may be compacted into a snapshot.  Transactions are      *)
(* numbered from 1, and keep their numbers when they are compacted.        *)
(*                                                                         *)
(* A snapshot has the number of its transactions, the zxid of the last     *)
(* one, and the state that they lead to.  Here, the state is the sequence  *)
(* of all their commands.  No state machine could remember more, and any   *)
(* other state is a function of it.                                        *)
(*                                                                         *)
(* After P. Hunt, M. Konar, F. P. Junqueira, B. Reed, "ZooKeeper:          *)
(* Wait-free coordination for Internet-scale systems" (USENIX ATC 2010,    *)
(* section 4.3).  ZooKeeper's snapshots are fuzzy: transactions may change *)
(* the tree while it is being written.  So a snapshot may have effects of  *)
(* later transactions.  These are idempotent, and the server repeats them  *)
(* from its log after a restart.  The result is the state after the last   *)
(* transaction.  Here, a snapshot has this state from the start, and is    *)
(* taken in one step.  The same step purges the log.  ZooKeeper does this  *)
(* later, and uses the old transactions until then.                        *)
(*                                                                         *)
(* The Java class is dev.quorate.zab.complete.History.                     *)
(***************************************************************************)
EXTENDS Naturals, Sequences, FiniteSets, Zxids

NoSnapshot == [lastIndex |-> 0, lastZxid |-> NoZxid, state |-> <<>>]

EmptyHistory == [snapshot |-> NoSnapshot, transactions |-> <<>>]

Commands(transactions) == [i \in DOMAIN transactions |-> transactions[i].command]

\* The number of transactions in a history, including those in its snapshot.
Length(history) == history.snapshot.lastIndex + Len(history.transactions)

\* The zxid of a transaction.  It must be the last one of the snapshot, or come after it.
ZxidAt(history, index) ==
    IF index = history.snapshot.lastIndex THEN history.snapshot.lastZxid
    ELSE history.transactions[index - history.snapshot.lastIndex].zxid

\* The zxid of the last transaction.  Other servers need to know no more about a history.
LastZxid(history) == ZxidAt(history, Length(history))

\* The number of transactions up to a zxid.  Those in the snapshot always count.
CountUpTo(history, zxid) ==
    history.snapshot.lastIndex
    + Cardinality({i \in DOMAIN history.transactions : ~Precedes(zxid, history.transactions[i].zxid)})

\* Does a history still have all transactions after a zxid?  Not if one of them is compacted.
\* Replaceable.
ReachesBack(history, zxid) == ~Precedes(zxid, history.snapshot.lastZxid)

\* The transactions after an index, which must not be before the end of the snapshot.
After(history, index) ==
    SubSeq(history.transactions, index - history.snapshot.lastIndex + 1, Len(history.transactions))

\* The transactions after the first `from`, up to `to`.
Between(history, from, to) ==
    SubSeq(history.transactions, from - history.snapshot.lastIndex + 1, to - history.snapshot.lastIndex)

\* The history up to an index, which must not be before the end of the snapshot.
UpTo(history, index) ==
    [history EXCEPT !.transactions = SubSeq(@, 1, index - history.snapshot.lastIndex)]

\* A history with more transactions.
Extended(history, transactions) ==
    [history EXCEPT !.transactions = @ \o transactions]

\* A snapshot's state, as the commands that lead to it.  An implementation may keep fewer commands,
\* if they lead to the same state.  Replaceable.
Condensed(state) == state

\* The same history with a later snapshot, up to an index.  Replaceable.
Compacted(history, index) ==
    LET more == SubSeq(history.transactions, 1, index - history.snapshot.lastIndex)
    IN  [snapshot     |-> [lastIndex |-> index,
                           lastZxid  |-> ZxidAt(history, index),
                           state     |-> Condensed(history.snapshot.state \o Commands(more))],
         transactions |-> After(history, index)]

\* The commands up to an index, which must not be before the end of the snapshot.
CommandsUpTo(history, index) ==
    history.snapshot.state \o Commands(UpTo(history, index).transactions)
=============================================================================
