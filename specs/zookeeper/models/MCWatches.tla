----------------------------- MODULE MCWatches ------------------------------
(***************************************************************************)
(* Servers, clients and watches as a bounded model: bounds, and the name   *)
(* of each step.  Some models plant a bug, and some check that a situation *)
(* can be reached.  The models are in this folder.                         *)
(***************************************************************************)
EXTENDS Watches

CONSTANTS
    MaxZxid,        \* the log grows to this length
    Types,          \* the types of watches
    Expires,        \* whether clients have ephemeral znodes, and sessions expire
    Writes          \* what the writer does, a set of operations

VARIABLE event      \* the step just taken, with all that the Java code must compute

mcVars == <<allVars, event>>

View == <<state, log, servers, clients>>

MCInit ==
    /\ Start
    /\ event = [type |-> "Start"]

A == <<"a">>

CreateA == [type |-> "Create", parent |-> Root, name |-> "a", mode |-> "Persistent"]
CreateB == [type |-> "Create", parent |-> A, name |-> "b", mode |-> "Persistent"]
DeleteA == [type |-> "Delete", path |-> A, version |-> -1]
SetA == [type |-> "SetData", path |-> A, version |-> -1]

One == {CreateA}
Two == {CreateA, SetA}
Some == {CreateA, DeleteA, SetA}
Nested == {CreateA, CreateB}
All == {CreateA, DeleteA, SetA, CreateB}

\* A write that fails changes nothing that clients see.
Succeeds(o) == Apply(state, WriteOf(1, <<o>>)).answer.type = "Answers"

\* A client has one watch at a time, and leaves another one when it has fired.
Asks(c) == clients[c].watches = {}

\* What server s does with its watches when it applies the next transaction.  The Java code must do the same.
Applying(s) ==
    LET next     == log[servers[s].applied + 1]
        arrives  == {c \in Client : clients[c].server = s /\ clients[c].waits = servers[s].applied + 1}
        oneTime(c) == {w \in clients[c].watches : w.type # "Recursive"}
    IN  [type |-> "ApplyNext", server |-> s, changes |-> next.changes, watches |-> servers[s].watches,
         fired |-> Fire(servers[s].watches, next.changes),
         arrivals |-> {[state |-> next.state, seen |-> clients[c].seen,
                        watches |-> {[watch |-> w, missed |-> Missed(next.state, w, clients[c].seen)] : w \in oneTime(c)}] :
                           c \in arrives}]

\* The watches at the server of client c, before and after a step.
Before(c) == servers[clients[c].server].watches
After(c) == servers'[clients[c].server].watches

MCNext ==
    \/ /\ Len(log) < MaxZxid
       /\ \/ \E o \in Writes : Succeeds(o) /\ ChangeTree(<<o>>) /\ event' = [type |-> "ChangeTree", operation |-> o]
          \/ \E c \in Client, s \in Server : ConnectTo(c, s) /\ event' = [type |-> "ConnectTo", client |-> c, server |-> s]
          \/ Expires /\ \E c \in Client : CreateOwn(c) /\ event' = [type |-> "CreateOwn", client |-> c]
          \/ Expires /\ \E id \in DOMAIN state.sessions : Expire(id) /\ event' = [type |-> "Expire", session |-> id]
    \/ \E s \in Server : ApplyNext(s) /\ event' = Applying(s)
    \/ \E c \in Client, type \in Types :
          /\ Asks(c) /\ Read(c, A, type)
          /\ event' = [type |-> "Read", watch |-> Watch(c, A, type), watches |-> Before(c), after |-> After(c)]
    \/ \E c \in Client : Break(c) /\ event' = [type |-> "Break", client |-> c, watches |-> Before(c), after |-> After(c)]

MCSpec == MCInit /\ [][MCNext]_mcVars

-----------------------------------------------------------------------------
\* Planted bugs.

\* For Hello: a client that comes back gets a new session, and is not told (ClickHouse #116690).
AlwaysNewSession(client) == [type |-> "OpenSession"]

\* For Event: an event names the path where the watch is, not the znode that has changed (ClickHouse #115475).
PathOfWatch(w, change) == [change EXCEPT !.path = w.path]

\* For Remaining: one-time watches stay.
AllRemain(watches, change) == watches

\* For Missed: a client's watches are set again, without a look at what has happened meanwhile.
NothingHappened(s, w, seen) == "Nothing"

\* For ToReport: events are sent when the next transaction is applied.
OneLate(zxid) == log[zxid - 1].changes

\* For ConnectTo: a server accepts any client whose session it knows, even if the client has seen more.
AtOnce(c, s) ==
    LET client == clients[c]
        now    == StateAt(servers[s].applied)
    IN  /\ client.server = None
        /\ IF client.session = 0 \/ client.session \notin DOMAIN now.sessions
           THEN /\ Commit(Hello(client))
                /\ clients' = [clients EXCEPT ![c].server = s, ![c].waits = state'.zxid]
                /\ UNCHANGED servers
           ELSE /\ clients' = [clients EXCEPT ![c].server = s, ![c].watches = {}, ![c].cache = {}]
                /\ UNCHANGED <<vars, log, servers>>
=============================================================================
