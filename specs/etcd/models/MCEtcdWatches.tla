--------------------------- MODULE MCEtcdWatches ----------------------------
(***************************************************************************)
(* Servers, clients and their watches as a bounded model: bounds, and the  *)
(* name of each step.  Some models plant a bug.  The models are            *)
(* in this folder.                                                         *)
(***************************************************************************)
EXTENDS EtcdWatches

CONSTANTS
    MaxRevision,    \* the keys change until this revision
    Compacts        \* the revisions that are compacted

VARIABLE event      \* the step just taken, with all that the Java code must compute

mcVars == <<allVars, event>>

View == allVars

MCInit ==
    /\ StartAll
    /\ event = [type |-> "Init"]

\* The first change writes all keys, the next one deletes them, and so on.
WriteOrDelete(s) ==
    IF s.keys[1].version > 0 THEN [type |-> "DeleteRange", from |-> 1, to |-> Keys]
    ELSE [type |-> "Txn", key |-> 1, mod |-> 0, success |-> [k \in Key |-> [type |-> "Put", key |-> k, lease |-> 0]],
          failure |-> <<>>]

Alone(request) == [connection |-> 0, number |-> 0, request |-> request]

\* What the Java code gets and must compute: the watch of client c before and after a step.
Step(type, c, s, sent) ==
    [type |-> type, state |-> s, next |-> clients[c].next, resume |-> clients[c].resume, fromNow |-> Start(s, 0),
     after |-> clients'[c].next, joins |-> clients'[c].current,
     progress |-> IF clients'[c].server = None THEN 0 ELSE Progress(s, clients'[c]),
     events |-> IF sent THEN SubSeq(clients'[c].received, Len(clients[c].received) + 1, Len(clients'[c].received)) ELSE <<>>]

MCNext ==
    \/ /\ Revision(state) < MaxRevision
       /\ Commit(Alone(WriteOrDelete(state)))
       /\ event' = [type |-> "Commit"]
    \/ \E r \in Compacts :
        /\ r > state.compacted /\ r <= Revision(state)
        /\ Commit(Alone([type |-> "Compact", revision |-> r]))
        /\ event' = [type |-> "Commit"]
    \/ \E s \in Server, index \in 1..Len(log) :
        /\ Advance(s, index)
        /\ event' = [type |-> "Advance", before |-> StateOf(s), state |-> log[index],
                     steps |-> {Step("Advance", c, log[index], TRUE) :
                                    c \in {d \in Client : clients[d].server = s /\ clients[d].current}}]
    \/ \E c \in Client :
        \/ \E s \in Server : Watch(c, s) /\ event' = Step("Watch", c, StateOf(s), FALSE)
        \/ FallBehind(c) /\ event' = Step("FallBehind", c, StateOf(clients[c].server), FALSE)
        \/ \E r \in 1..MaxRevision : CatchUp(c, r) /\ event' = Step("CatchUp", c, StateOf(clients[c].server), TRUE)
        \/ Notify(c) /\ event' = Step("Notify", c, StateOf(clients[c].server), FALSE)
        \/ ReadAgain(c) /\ event' = Step("ReadAgain", c, StateOf(clients[c].server), FALSE)
        \/ Disconnect(c) /\ event' = [type |-> "Disconnect", client |-> c]

MCSpec == MCInit /\ [][MCNext]_mcVars

-----------------------------------------------------------------------------
\* Planted bugs.

\* For Progress: the notification names the server's revision, although the watch is behind (etcd #15220).
EvenIfBehind(s, watch) == IF watch.next <= Revision(s) + 1 THEN Revision(s) ELSE 0

\* For Reached: a watch that has kept up does not know what was sent.  When it falls behind, or a snapshot
\* comes, it sends old events again (etcd #15271).
Forgotten(next, revision) == next

\* For Progress: a client that waits for a future revision hears of the present one, and continues from there
\* (etcd #20221).
EvenIfEarly(s, watch) == IF watch.current THEN Revision(s) ELSE 0

\* For Kept: a compaction forgets a deletion of its own revision, unless it is the last change (etcd #18089).
WithoutDeletion(events, revision) ==
    SelectSeq(events, LAMBDA e :
        e.revision > revision \/ (e.revision = revision /\ (e.now.version > 0 \/ e = events[Len(events)])))
=============================================================================
