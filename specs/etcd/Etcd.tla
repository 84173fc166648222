-------------------------------- MODULE Etcd --------------------------------
(***************************************************************************)
(* etcd's data: keys with all their versions, transactions and leases.     *)
(* This is the state machine that a replicated log drives.  The log may    *)
(* come from Raft or from any other protocol that refines ReplicatedLog.   *)
(*                                                                         *)
(* After the API guarantees that etcd publishes, and after the behaviour   *)
(* of etcd 3.6 where they are silent.  The Java classes are                *)
(* dev.quorate.etcd.StateMachine and Transaction: one method for each      *)
(* operator on states, same names, same order.                             *)
(*                                                                         *)
(* Where it departs from etcd, and why:                                    *)
(*  - etcd keeps an index of all versions.  This state keeps the present   *)
(*    keys and the events since the compaction.  An earlier state is found *)
(*    by undoing events, so there is no index that a compaction could      *)
(*    damage.                                                              *)
(*  - A server may submit a request again, because the leader has failed.  *)
(*    So requests have numbers, and each takes effect once.  In etcd, the  *)
(*    client gets an error and cannot know.                                *)
(*  - Each leader announces itself as the keeper of the leases.  In etcd,  *)
(*    an old leader could end a lease that the new one had kept alive      *)
(*    (etcd #15247).                                                       *)
(*                                                                         *)
(* Left out: values (the revision stands for them), most conditions of     *)
(* transactions, sorting, and the refusal of a request that costs more     *)
(* than its server has expected.  The tests of the Java code cover them.   *)
(***************************************************************************)
EXTENDS Integers, Sequences, FiniteSets

CONSTANT Keys       \* the number of keys; they are 1, 2 and so on, in their order

VARIABLES
    state,          \* the state after the requests so far, a record (see InitialState)
    past,           \* ghost: past[r] has all keys as they were at revision r
    executed        \* ghost: the numbered requests executed so far, each with its connection

vars == <<state, past, executed>>

-----------------------------------------------------------------------------
\* States.

Key == 1..Keys

\* create, mod: the revisions that created and last changed the key.  version: its changes since then.
Absent == [create |-> 0, mod |-> 0, version |-> 0, lease |-> 0]

InitialState ==
    [keys        |-> [k \in Key |-> Absent],
     events      |-> <<>>,      \* the changes since the compaction: revision, key, before and now
     compacted   |-> 0,         \* the revision up to which the store was compacted
     leases      |-> {},        \* the leases that have not ended
     keeper      |-> 0,         \* the leader that times them
     connections |-> <<>>]      \* for each connection of a server, how many of its requests were executed

\* The revision of the last change.  A compaction keeps that change.  A store that is restored from a
\* backup has no changes yet, and is compacted at the revision from which it continues.
Revision(s) ==
    IF s.events # <<>> THEN s.events[Len(s.events)].revision
    ELSE IF s.compacted > 0 THEN s.compacted ELSE 1

\* The keys at an earlier revision: those of now, without the later changes.
RECURSIVE Undo(_, _, _)
Undo(keys, events, revision) ==
    IF events = <<>> THEN keys
    ELSE LET last == events[Len(events)]
         IN  IF last.revision <= revision THEN keys
             ELSE Undo([keys EXCEPT ![last.key] = last.before], SubSeq(events, 1, Len(events) - 1), revision)

KeysAt(s, revision) == Undo(s.keys, s.events, revision)

Change(s, revision, key, now) ==
    [s EXCEPT !.keys[key] = now,
              !.events = Append(@, [revision |-> revision, key |-> key, before |-> s.keys[key], now |-> now])]

Applied(s, answer) == [state |-> s, answer |-> answer]

Failed(s, error) == Applied(s, [type |-> "Failed", revision |-> Revision(s), error |-> error])

Done(s) == Applied(s, [type |-> "Done", revision |-> Revision(s)])

-----------------------------------------------------------------------------
\* The state machine: operations on keys.  before is the state before the whole transaction.

\* The operations that are executed, also those of transactions inside of others.
RECURSIVE Parts(_, _)
Parts(before, operations) ==
    IF operations = <<>> THEN <<>>
    ELSE LET o      == Head(operations)
             chosen == IF before.keys[o.key].mod = o.mod THEN o.success ELSE o.failure
         IN  (IF o.type = "Txn" THEN Parts(before, chosen) ELSE <<o>>) \o Parts(before, Tail(operations))

\* Why a part is impossible, or "None".
PartError(before, o) ==
    CASE o.type = "Put"   -> IF o.lease \in before.leases \cup {0} THEN "None" ELSE "LeaseNotFound"
      [] o.type = "Range" -> IF o.revision > Revision(before) THEN "FutureRevision"
                             ELSE IF o.revision < before.compacted /\ o.revision > 0 THEN "Compacted" ELSE "None"
      [] OTHER            -> "None"

\* Why an operation is impossible, or "None".  Nothing is executed if a part of it is.  etcd looks at all puts
\* before it looks at ranges.
Error(before, o) ==
    LET parts == Parts(before, <<o>>)
        wrong == {i \in DOMAIN parts : PartError(before, parts[i]) # "None"}
        puts  == {i \in wrong : parts[i].type = "Put"}
        first == IF puts = {} THEN wrong ELSE puts
    IN  IF wrong = {} THEN "None" ELSE PartError(before, parts[CHOOSE i \in first : \A j \in first : i <= j])

\* The condition of a transaction.  It is about the state before the transaction, so no operation can change
\* which others are executed.  Replaceable.
Holds(before, s, o) == before.keys[o.key].mod = o.mod

\* Writes a key. Safe because all changes of a transaction get the same revision: nobody can read a
\* part of them. See OneRevision.
Put(before, s, o) ==
    LET old == s.keys[o.key]
        now == Revision(before) + 1
    IN  Applied(Change(s, now, o.key, [create  |-> IF old.version = 0 THEN now ELSE old.create, mod |-> now,
                                       version |-> old.version + 1, lease |-> o.lease]),
                [type |-> "Written", revision |-> now])

\* Deletes the keys from o.from to o.to.
RECURSIVE DeleteAll(_, _, _)
DeleteAll(s, revision, keys) ==
    IF keys = {} THEN s
    ELSE LET first == CHOOSE k \in keys : \A other \in keys : k <= other
         IN  DeleteAll(Change(s, revision, first, Absent), revision, keys \ {first})

\* Deletes a range of keys. Safe because a transaction that finds no key gets no revision: each
\* revision has a change, and a watch can wait for it. See OneRevision and EventsAreKept.
DeleteRange(before, s, o) ==
    LET found == {k \in o.from..o.to : s.keys[k].version > 0}
        t     == DeleteAll(s, Revision(before) + 1, found)
    IN  Applied(t, [type |-> "Deleted", revision |-> Revision(t), count |-> Cardinality(found)])

\* Reads the first keys.  Clients may send any number: a revision of 0 or less is the present one, and a limit
\* of 0 or less is no limit.
Range(s, o) ==
    LET keys  == IF o.revision <= 0 THEN s.keys ELSE KeysAt(s, o.revision)
        found == {k \in Key : keys[k].version > 0}
        shown == {k \in found : o.limit <= 0 \/ Cardinality(found \cap 1..k) <= o.limit}
    IN  Applied(s, [type |-> "Found", revision |-> Revision(s), count |-> Cardinality(found), more |-> shown # found,
                    keys |-> [k \in Key |-> IF k \in shown THEN keys[k] ELSE Absent]])

RECURSIVE Run(_, _, _), RunAll(_, _, _)
Run(before, s, o) ==
    CASE o.type = "Put"         -> Put(before, s, o)
      [] o.type = "DeleteRange" -> DeleteRange(before, s, o)
      [] o.type = "Range"       -> Range(s, o)
      [] o.type = "Txn"         ->
            LET all == RunAll(before, s, IF Holds(before, s, o) THEN o.success ELSE o.failure)
            IN  Applied(all.state, [type |-> "Executed", revision |-> Revision(all.state),
                                    succeeded |-> Holds(before, s, o), answers |-> all.answers])

RunAll(before, s, operations) ==
    IF operations = <<>> THEN [state |-> s, answers |-> <<>>]
    ELSE LET first == Run(before, s, Head(operations))
             rest  == RunAll(before, first.state, Tail(operations))
         IN  [rest EXCEPT !.answers = <<first.answer>> \o @]

-----------------------------------------------------------------------------
\* The state machine: other requests.

\* The events that a compaction keeps.  Replaceable.
Kept(events, revision) == SelectSeq(events, LAMBDA e : e.revision >= revision)

\* Forgets early events. Safe because those of the compacted revision stay: it can still be read,
\* and a watch can start from it. See PastIsKept and EventsAreKept.
Compact(s, revision) ==
    CASE revision > Revision(s)   -> Failed(s, "FutureRevision")
      [] revision <= s.compacted  -> Failed(s, "Compacted")
      [] OTHER                    -> Done([s EXCEPT !.events = Kept(@, revision), !.compacted = revision])

\* Creates a lease. Safe because any earlier lease with this id has ended, and its keys were deleted
\* with it. See LeasesHaveEnded.
Grant(s, lease) ==
    IF lease \in s.leases THEN Failed(s, "LeaseExists")
    ELSE Applied([s EXCEPT !.leases = @ \cup {lease}], [type |-> "Granted", revision |-> Revision(s), lease |-> lease])

\* Ends a lease, and deletes its keys with one revision. Safe because no key outlives its lease. See
\* LeasesHaveEnded and OneRevision. Replaceable.
Revoke(s, lease) ==
    IF lease \notin s.leases THEN Failed(s, "LeaseNotFound")
    ELSE Done([DeleteAll(s, Revision(s) + 1, {k \in Key : s.keys[k].lease = lease}) EXCEPT !.leases = @ \ {lease}])

\* May this leader end leases?  An earlier one does not know which have been kept alive since.  Replaceable.
IsKeeper(s, keeper) == keeper = s.keeper

\* Ends a lease that nobody has kept alive. Safe because only the latest keeper may do this. An
\* earlier one does not know which leases were kept alive since. See OnlyTheKeeperExpires.
Expire(s, r) ==
    IF IsKeeper(s, r.keeper) THEN Revoke(s, r.lease) ELSE Applied(s, [type |-> "Ignored", revision |-> Revision(s)])

\* Connects a server that wants to submit requests.
Open(s) ==
    Applied([s EXCEPT !.connections = Append(@, 0)],
            [type |-> "Opened", revision |-> Revision(s), connection |-> Len(s.connections) + 1])

Execute(s, r) ==
    CASE r.type = "Compact"    -> Compact(s, r.revision)
      [] r.type = "Grant"      -> Grant(s, r.lease)
      [] r.type = "Revoke"     -> Revoke(s, r.lease)
      [] r.type = "KeepLeases" -> Done([s EXCEPT !.keeper = r.keeper])
      [] r.type = "Expire"     -> Expire(s, r)
      [] r.type = "Open"       -> Open(s)
      [] OTHER                 -> IF Error(s, r) = "None" THEN Run(s, s, r) ELSE Failed(s, Error(s, r))

\* Is this request the next one of its connection?  Replaceable.
IsNext(s, submission) == submission.number = s.connections[submission.connection] + 1

\* Applies a command of the log: a request with its connection and number, or with connection 0.
\* Safe because a request that is in the log twice takes effect only once. See ClientOrder.
Apply(s, submission) ==
    LET c == submission.connection
    IN  CASE c = 0                  -> Execute(s, submission.request)
          [] c > Len(s.connections) -> Failed(s, "ConnectionClosed")
          [] OTHER                  ->
                IF IsNext(s, submission)
                THEN Execute([s EXCEPT !.connections[c] = submission.number], submission.request)
                ELSE Applied(s, [type |-> "Ignored", revision |-> Revision(s)])

-----------------------------------------------------------------------------
\* The log: requests are applied one after the other.

Init ==
    /\ state = InitialState
    /\ past = <<InitialState.keys>>
    /\ executed = <<>>

Next(submission) ==
    LET next == Apply(state, submission)
    IN  /\ state' = next.state
        /\ past' = IF Revision(next.state) > Len(past) THEN Append(past, next.state.keys) ELSE past
        /\ executed' = IF submission.connection > 0 /\ next.answer.type \notin {"Ignored", "Failed"}
                       THEN Append(executed, [connection |-> submission.connection, number |-> submission.number])
                       ELSE executed

-----------------------------------------------------------------------------
\* Properties.

\* Every revision since the compaction can be read as it was.
PastIsKept == \A r \in 1..Len(past) : r >= state.compacted => KeysAt(state, r) = past[r]

\* A revision has an event for each key that it has changed, and no others.  So a client that has all events
\* has all keys.
EventsAreKept ==
    \A r \in 2..Len(past) :
        LET changed == {k \in Key : past[r][k] # past[r - 1][k]}
            events  == {i \in DOMAIN state.events : state.events[i].revision = r}
        IN  r >= state.compacted =>
                /\ {state.events[i].key : i \in events} = changed
                /\ Cardinality(events) = Cardinality(changed)
                /\ \A i \in events : state.events[i].now = past[r][state.events[i].key]

\* A key knows when it was created and how often it has changed since.
VersionsCount ==
    \A k \in Key :
        LET kv == state.keys[k]
        IN  kv.version = Cardinality({r \in 2..Len(past) : kv.create \in 1..r /\ past[r][k].mod = r})

\* A transaction that changes something takes one revision, and any other takes none.
OneRevision ==
    [][Revision(state') = Revision(state) + IF state'.keys = state.keys THEN 0 ELSE 1]_vars

\* Keys end with their lease.
LeasesHaveEnded == \A k \in Key : state.keys[k].lease \in state.leases \cup {0}

\* The requests of a connection take effect once, and in their order.
ClientOrder ==
    \A i \in DOMAIN executed :
        \A j \in 1..i - 1 : executed[j].connection = executed[i].connection => executed[j].number < executed[i].number
=============================================================================
