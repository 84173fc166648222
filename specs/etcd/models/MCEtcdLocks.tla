---------------------------- MODULE MCEtcdLocks -----------------------------
(***************************************************************************)
(* Clients that compete for a lock as a bounded model: bounds, and the     *)
(* name of each step.  Some models plant a bug.  The models are            *)
(* in this folder.                                                         *)
(***************************************************************************)
EXTENDS EtcdLocks, FiniteSets

CONSTANTS
    MaxCalls,       \* of client 1
    OtherCalls      \* of each other client

VARIABLE event      \* the step just taken, with all that the Java code must compute

mcVars == <<vars, event>>

CallsOf(c) == Cardinality({i \in DOMAIN calls : calls[i].client = c})

MayCall(c) == CallsOf(c) < IF c = 1 THEN MaxCalls ELSE OtherCalls

\* A call that is done takes no more steps, and the order of the others matters only to IsAwaited.
View ==
    LET active  == {i \in DOMAIN calls : calls[i] # Done(calls[i])}
        Seen(i) == <<calls[i], calls[i].open /\ IsAwaited(i)>>
    IN  <<history, leases, holders, [c \in Client |-> CallsOf(c)],
          {<<Seen(i), Cardinality({j \in active : Seen(j) = Seen(i)})>> : i \in active}>>

MCInit ==
    /\ Init
    /\ event = [type |-> "Init"]

\* What the Java code gets: call i, and the store at revision r.
Given(i, r) ==
    [client |-> calls[i].client, written |-> calls[i].revision, keys |-> history[r], revision |-> r]

MCNext ==
    \/ \E c \in Client :
        \/ MayCall(c) /\ Lock(c) /\ event' = [type |-> "Lock", client |-> c]
        \/ MayCall(c) /\ Unlock(c) /\ event' = [type |-> "Unlock", client |-> c]
        \/ Expire(c) /\ event' = [type |-> "Expire", client |-> c]
    \/ \E i \in DOMAIN calls :
        LET c == calls[i].client
        IN  \/ Close(i) /\ event' = [type |-> "Close", call |-> i]
            \* The Java code makes a deletion from the state that has the key which it names.
            \/ /\ Commit(i)
               /\ event' = [type |-> "Commit", call |-> calls[i].type, request |-> calls[i].request,
                            given |-> Given(i, Len(history)), hasLease |-> c \in leases,
                            seen |-> IF calls[i].request.type = "Put" \/ calls[i].request.mod = 0 THEN history[1]
                                     ELSE history[calls[i].request.mod],
                            succeeds |-> Succeeds(calls[i].request, c), after |-> Keys']
            \/ \E r \in DOMAIN history :
                \/ /\ Look(i, r)
                   /\ event' = [type |-> "Look", given |-> Given(i, r),
                                isQueued |-> IsQueued(history[r], c, calls[i].revision),
                                hasPredecessor |-> HasPredecessor(history[r], c)]
                \/ /\ Withdraw(i, r)
                   /\ event' = [type |-> "Withdraw", given |-> Given(i, r), request |-> calls'[i].request]
                \/ TryRelease(i, r) /\ event' = [type |-> "TryRelease", call |-> i, revision |-> r]

MCSpec == MCInit /\ [][MCNext]_mcVars

-----------------------------------------------------------------------------
\* Planted bugs.

\* For Succeeds: a deletion does not ask who has written the key since.
Unconditional(request, c) == request.type = "Put" => c \in leases

\* For Withdrawal: a call deletes the key if its own write was the last one, although that may have come late.
IfWrittenLast(keys, c, revision) == IF keys[c].mod = revision THEN Release(keys[c]) ELSE NoRequest

\* For Withdrawal: only the call that has created the key deletes it.
IfCreated(keys, c, revision) == IF keys[c] = [create |-> revision, mod |-> revision] THEN Release(keys[c]) ELSE NoRequest

\* For IsQueued: a call takes any key of its client for its own.
AnyKey(keys, c, revision) == keys[c] # Absent

\* For MayLock: a client locks again with the same lease, while an Unlock is on its way to a server.
AtAnyTime(c) == TRUE
=============================================================================
