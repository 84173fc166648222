----------------------------- MODULE EtcdLocks ------------------------------
(***************************************************************************)
(* etcd's services for locks and elections, with calls that fail, time out *)
(* and are repeated at another server.  Campaign is Lock with a value, and *)
(* Resign is Unlock.                                                       *)
(*                                                                         *)
(* Each client has one key, named after its lease.  The client with the    *)
(* oldest key holds the lock.  This is the recipe of etcd's package        *)
(* concurrency, after Hunt et al., "ZooKeeper", USENIX ATC 2010, 2.4.      *)
(*                                                                         *)
(* All calls of a client share its key, and the request of a failed call   *)
(* can reach the log at any later time.  So we depart from etcd: each Lock *)
(* writes the key, and each deletion has a condition.                      *)
(*                                                                         *)
(* Each call may be at another server, which may see any old state.  A     *)
(* crash or a lost request needs no action: the call takes no more steps.  *)
(*                                                                         *)
(* The Java class is dev.quorate.etcd.LockRecipe.                          *)
(***************************************************************************)
EXTENDS Naturals, Sequences

CONSTANT Client     \* the set of clients, each with a lease

VARIABLES
    history,        \* history[r][c]: the key of client c at revision r
    leases,         \* the clients whose leases have not ended
    calls,          \* all calls so far, as their servers see them (see NewCall)
    holders         \* the clients that were granted the lock, and have neither given it up nor lost their lease

vars == <<history, leases, calls, holders>>

\* A key has the revision that created it, and the one that wrote it last.
Absent == [create |-> 0, mod |-> 0]

Keys == history[Len(history)]

NoRequest == [type |-> "None"]

-----------------------------------------------------------------------------
\* The recipe.  A call of client c has written its key at this revision, and now sees these keys.

\* Has the key lasted since then?  One that was created again belongs to another call.  Replaceable.
IsQueued(keys, c, revision) == keys[c].create \in 1..revision

HasPredecessor(keys, c) == \E d \in Client : keys[d].create \in 1..keys[c].create - 1

\* A request that deletes a key, unless somebody has written it since.
Release(key) == [type |-> "Delete", mod |-> key.mod, ifWaiting |-> FALSE]

\* The request of a call that has ended without the lock.  It deletes the key only if no other call
\* can have granted the lock: no other one has written the key, or the key still waits.  Replaceable.
Withdrawal(keys, c, revision) ==
    IF keys[c].mod # revision THEN NoRequest
    ELSE [type |-> "Delete", mod |-> revision, ifWaiting |-> keys[c].create # revision]

-----------------------------------------------------------------------------
\* The store, reduced to the transactions of the recipe.

\* Replaceable.
Succeeds(request, c) == IF request.type = "Put" THEN c \in leases ELSE Keys[c].mod = request.mod

After(request, c) ==
    LET next == Len(history) + 1
    IN  IF ~Succeeds(request, c) THEN Keys[c]
        ELSE IF request.type = "Put"
             THEN [create |-> IF Keys[c] = Absent THEN next ELSE Keys[c].create, mod |-> next]
        ELSE IF request.ifWaiting /\ ~HasPredecessor(Keys, c) THEN Keys[c]
        ELSE Absent

Write(c, key) == history' = IF key = Keys[c] THEN history ELSE Append(history, [Keys EXCEPT ![c] = key])

-----------------------------------------------------------------------------
\* Steps.

NewCall(type, c, request) ==
    [type     |-> type,     \* "Lock" or "Unlock"
     client   |-> c,
     open     |-> TRUE,     \* does the server believe that the client waits for an answer?
     request  |-> request,  \* on its way to the log
     revision |-> 0]        \* at which a Lock has written the key; 0 before that, and when all is done

Done(call) == [call EXCEPT !.open = FALSE, !.request = NoRequest, !.revision = 0]

\* A client that begins a call has given up all earlier ones.  Their servers may not know that.
IsAwaited(i) == \A j \in i + 1..Len(calls) : calls[j].client # calls[i].client

\* An Unlock names only the key, so no server can tell a late one from a new one.  A client that has
\* received neither an answer nor an error for an Unlock must take a new lease.  Replaceable.
MayLock(c) == \A i \in DOMAIN calls : calls[i].client = c /\ calls[i].type = "Unlock" => ~calls[i].open

Init ==
    /\ history = <<[c \in Client |-> Absent]>>
    /\ leases = Client
    /\ calls = <<>>
    /\ holders = {}

\* Client c asks for the lock. Safe because its write makes the deletions of all earlier calls fail,
\* unless they come first. See HolderIsFirst.
Lock(c) ==
    /\ MayLock(c)
    /\ calls' = Append(calls, NewCall("Lock", c, [type |-> "Put"]))
    /\ UNCHANGED <<history, leases, holders>>

\* Client c gives up the lock, or its place in the queue.
Unlock(c) ==
    /\ calls' = Append(calls, NewCall("Unlock", c, NoRequest))
    /\ holders' = holders \ {c}
    /\ UNCHANGED <<history, leases>>

\* The server fails call i, or learns that its client has gone.  Its request stays on its way.
Close(i) ==
    /\ calls[i].open
    /\ calls' = [calls EXCEPT ![i].open = FALSE]
    /\ UNCHANGED <<history, leases, holders>>

\* The request of call i is applied.  An Unlock that has seen an old key stays open.
Commit(i) ==
    LET call     == calls[i]
        succeeds == Succeeds(call.request, call.client)
    IN  /\ call.request # NoRequest
        /\ Write(call.client, After(call.request, call.client))
        /\ calls' = [calls EXCEPT ![i] =
               IF call.request.type = "Put" /\ succeeds
               THEN [call EXCEPT !.request = NoRequest, !.revision = Len(history) + 1]
               ELSE IF call.type = "Unlock" /\ ~succeeds THEN [call EXCEPT !.request = NoRequest]
               ELSE Done(call)]
        /\ UNCHANGED <<leases, holders>>

\* The server of a waiting Lock sees revision r.  It grants the lock, fails the call, or goes on
\* waiting. Safe because a key without a predecessor never gets one. See MutualExclusion.
Look(i, r) ==
    LET call   == calls[i]
        c      == call.client
        queued == IsQueued(history[r], c, call.revision)
        waits  == queued /\ HasPredecessor(history[r], c)
    IN  /\ call.open /\ call.revision \in 1..r
        /\ calls' = IF waits THEN calls ELSE [calls EXCEPT ![i] = Done(call)]
        /\ holders' = IF queued /\ ~waits /\ IsAwaited(i) /\ c \in leases THEN holders \cup {c} ELSE holders
        /\ UNCHANGED <<history, leases>>

\* The server of a closed Lock sees revision r, and cleans up. Safe because the deletion fails for a
\* key with which the lock may have been granted. See HolderIsFirst.
Withdraw(i, r) ==
    LET call    == calls[i]
        request == Withdrawal(history[r], call.client, call.revision)
    IN  /\ ~call.open /\ call.revision \in 1..r /\ call.request = NoRequest
        /\ calls' = [calls EXCEPT ![i] = IF request = NoRequest THEN Done(call) ELSE [call EXCEPT !.request = request]]
        /\ UNCHANGED <<history, leases, holders>>

\* The server of an Unlock sees revision r, and tries to delete the key. Safe because the call is
\* still open, so the client has not locked again. See HolderIsFirst.
TryRelease(i, r) ==
    /\ calls[i].type = "Unlock" /\ calls[i].open /\ calls[i].request = NoRequest
    /\ calls' = [calls EXCEPT ![i].request = Release(history[r][calls[i].client])]
    /\ UNCHANGED <<history, leases, holders>>

\* The lease of client c ends.  Forwarding.tla shows that its client no longer relies on it.
Expire(c) ==
    /\ c \in leases
    /\ leases' = leases \ {c}
    /\ holders' = holders \ {c}
    /\ Write(c, Absent)
    /\ UNCHANGED calls

-----------------------------------------------------------------------------
\* Properties.

\* At most one client holds the lock.
MutualExclusion == \A c, d \in holders : c = d

\* The reason for it, which a fault violates with fewer calls: a holder has the oldest key.
HolderIsFirst == \A c \in holders : Keys[c] # Absent /\ ~HasPredecessor(Keys, c)

\* A key waits in the queue only while a server has work to do for its client.  That promises
\* nothing if the server crashes, or never learns the outcome of its write; nor for the oldest key.
NoAbandonedWaiter ==
    \A c \in Client :
        HasPredecessor(Keys, c) => \E i \in DOMAIN calls : calls[i].client = c /\ calls[i].revision > 0
=============================================================================
