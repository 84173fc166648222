---------------------------- MODULE CompactedLog ----------------------------
(***************************************************************************)
(* A log whose first entries may have been replaced by a snapshot. This    *)
(* module defines such logs and their operators. It has no state and no    *)
(* actions.                                                                *)
(*                                                                         *)
(* Source: D. Ongaro, "Consensus: Bridging Theory and Practice" (thesis,   *)
(* Stanford 2014), chapter 5. The Java class is                            *)
(* dev.quorate.raft.complete.Log.                                          *)
(*                                                                         *)
(* A log is a record [snapshot, entries]. Compaction does not change       *)
(* indices: the first element of `entries` has the index                   *)
(* snapshot.lastIndex + 1. The snapshot contains the index and the term of *)
(* the last entry that it covers, the state after that entry, and the      *)
(* configuration then in force. The state is the sequence of all commands. *)
(* This is the most detailed state that a state machine can have; any      *)
(* other, including client sessions, is a function of it.                  *)
(*                                                                         *)
(* An entry is a client's command, a leader's no-op, or a change of the    *)
(* configuration:                                                          *)
(*                                                                         *)
(*    [type |-> "Client", term, command]                                   *)
(*    [type |-> "NoOp", term]                                              *)
(*    [type |-> "Change", term, configuration]                             *)
(***************************************************************************)
EXTENDS Naturals, Sequences, FiniteSets

Min(a, b) == IF a < b THEN a ELSE b
Max(a, b) == IF a > b THEN a ELSE b
Last(S) == CHOOSE i \in S : \A j \in S : j <= i

LastIndex(log) == log.snapshot.lastIndex + Len(log.entries)

\* The entry at an index, which must not be compacted.
EntryAt(log, index) == log.entries[index - log.snapshot.lastIndex]

\* The term of the entry at an index. Of the compacted entries, only the last one's term is known,
\* and no other is needed. Index 0 is before the first entry.
TermAt(log, index) ==
    IF index = log.snapshot.lastIndex THEN log.snapshot.lastTerm ELSE EntryAt(log, index).term

\* The entries from index `from` to index `to`, both included.
EntriesBetween(log, from, to) == SubSeq(log.entries, from - log.snapshot.lastIndex, to - log.snapshot.lastIndex)

\* The client commands in a sequence of entries, in order.
Commands(entries) ==
    LET IsClients(entry) == entry.type = "Client"
        clients == SelectSeq(entries, IsClients)
    IN  [i \in DOMAIN clients |-> clients[i].command]

\* The commands that lead to the state after an index. Entries after that index must not be
\* compacted.
StateAt(log, index) ==
    log.snapshot.state \o Commands(EntriesBetween(log, log.snapshot.lastIndex + 1, index))

\* The index of the last configuration change up to an index that is not compacted; 0 if there is
\* none.
LastChange(log, index) ==
    Last({0} \cup {i \in log.snapshot.lastIndex + 1..index : EntryAt(log, i).type = "Change"})

\* The configuration that is in force after the entry at an index (thesis, section 4.1).
ConfigurationAt(log, index) ==
    LET change == LastChange(log, index)
    IN  IF change = 0 THEN log.snapshot.configuration ELSE EntryAt(log, change).configuration

\* Does the log contain the entry that precedes the leader's new ones? Compacted entries are
\* committed, so the leader has them as well. Replaceable.
Agrees(log, prevLogIndex, prevLogTerm) ==
    \/ prevLogIndex < log.snapshot.lastIndex
    \/ prevLogIndex <= LastIndex(log) /\ TermAt(log, prevLogIndex) = prevLogTerm

\* Another log agrees with this one at most up to an index, and has no later term than `term` up to
\* there. How far can the two agree? Terms never decrease in a log, so no entry of a later term is
\* shared. Compacted entries may be. Replaceable.
AgreesAtMost(log, index, term) ==
    LET first == log.snapshot.lastIndex
        last == Min(index, LastIndex(log))
    IN  Min(last, (first + Cardinality({i \in first..last : TermAt(log, i) <= term})) - 1)

\* A log that agrees with the leader up to prevLogIndex, after it has received the entries that
\* follow, as in Raft.tla. It already has the compacted ones.
Merge(log, prevLogIndex, entries) ==
    LET before == Max(prevLogIndex, log.snapshot.lastIndex)
        new == SubSeq(entries, before - prevLogIndex + 1, Len(entries))
    IN  IF new = EntriesBetween(log, before + 1, Min(before + Len(new), LastIndex(log)))
        THEN log
        ELSE [log EXCEPT !.entries = EntriesBetween(log, log.snapshot.lastIndex + 1, before) \o new]

\* The state of a snapshot. The implementation may keep fewer commands that lead to the same
\* state. Replaceable.
Condensed(state) == state

\* The log with its entries up to an index replaced by a snapshot. Replaceable.
Compacted(log, index) ==
    [snapshot |-> [lastIndex     |-> index,
                   lastTerm      |-> TermAt(log, index),
                   state         |-> Condensed(StateAt(log, index)),
                   configuration |-> ConfigurationAt(log, index)],
     entries  |-> EntriesBetween(log, index + 1, LastIndex(log))]

\* The log after it has installed a leader's snapshot. Later entries stay only if the log agrees
\* with the snapshot. Otherwise they are not part of the leader's log (thesis, figure 5.3).
Installed(log, snapshot) ==
    [snapshot |-> snapshot,
     entries  |-> IF snapshot.lastIndex <= LastIndex(log) /\ Agrees(log, snapshot.lastIndex, snapshot.lastTerm)
                  THEN EntriesBetween(log, snapshot.lastIndex + 1, LastIndex(log))
                  ELSE <<>>]
=============================================================================
