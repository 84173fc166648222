------------------------------- MODULE MCTree -------------------------------
(***************************************************************************)
(* ZooKeeper's tree as a bounded model: bounds, and the name of each step. *)
(* Some models plant a bug, and some check that a situation can be         *)
(* reached.  The models are in this folder.                                *)
(***************************************************************************)
EXTENDS Tree

CONSTANTS
    MaxZxid,        \* the log grows to this length
    MaxSessions,    \* how many sessions are open at the same time
    Names,          \* the names that clients give to znodes
    Together        \* whether there are writes with two operations

VARIABLE event      \* the step just taken, with all that the Java code must compute

mcVars == <<state, history, executed, event>>

View == <<state, history, executed>>

MCInit ==
    /\ Init
    /\ event = [type |-> "Init", answer |-> [type |-> "None"], after |-> state]

\* Clients look at two levels.
Paths == {<<name>> : name \in Names} \cup {<<name, other>> : name \in Names, other \in Names \cup {"0"}}

\* Replaceable.
Operations ==
    {[type |-> "Create", parent |-> parent, name |-> name, mode |-> mode] :
        parent \in {path \in Paths \cup {Root} : Len(path) < 2}, name \in Names, mode \in {"Persistent", "Ephemeral"}}
    \cup {[type |-> "Create", parent |-> <<name>>, name |-> "", mode |-> "Sequential"] : name \in Names}
    \cup {[type |-> "Delete", path |-> path, version |-> version] : path \in Paths, version \in {-1, 0}}
    \cup {[type |-> "SetData", path |-> <<name>>, version |-> version] : name \in Names, version \in {-1, 0}}

\* For Operations: those that change the number of children.
ParentOperations ==
    {[type |-> "Create", parent |-> Root, name |-> "a", mode |-> "Persistent"],
     [type |-> "Create", parent |-> <<"a">>, name |-> "", mode |-> "Sequential"],
     [type |-> "Delete", path |-> <<"a">>, version |-> -1],
     [type |-> "Delete", path |-> <<"a", "0">>, version |-> -1]}

Requests == {<<o>> : o \in Operations} \cup (IF Together THEN {<<o, p>> : o, p \in Operations} ELSE {})

\* Session 1 is in each log.  So requests of a session that has ended are among these.
Sessions == {1} \cup DOMAIN state.sessions

Connections(id) == {1} \cup (IF id \in DOMAIN state.sessions THEN {state.sessions[id].connection} ELSE {})

\* The next write, a repeated one, and one that is too early.
Numbers(id) == IF id \in DOMAIN state.sessions THEN LET n == state.sessions[id].written IN {n, n + 1, n + 2} \ {0} ELSE {1}

Transactions ==
    {[type |-> "OpenSession"] : more \in {Cardinality(DOMAIN state.sessions)} \cap 0..(MaxSessions - 1)}
    \cup {[type |-> "MoveSession", session |-> id] : id \in Sessions}
    \cup (UNION {{[type |-> "CloseSession", session |-> id, connection |-> connection] :
                     connection \in Connections(id)} : id \in Sessions})
    \cup UNION {{[type |-> "Write", session |-> id, connection |-> connection, number |-> number,
                  operations |-> operations] :
                    connection \in Connections(id), number \in Numbers(id), operations \in Requests} : id \in Sessions}

MCNext ==
    /\ state.zxid < MaxZxid
    /\ \E t \in Transactions :
        /\ Next(t)
        /\ event' = [type |-> "Next", transaction |-> t, answer |-> Apply(state, t).answer,
                     changes |-> Apply(state, t).changes, before |-> state, after |-> state']

MCSpec == MCInit /\ [][MCNext]_mcVars

-----------------------------------------------------------------------------
\* Planted bugs.

\* For WithChild: pzxid does not change when a child is deleted (ClickHouse #115457).
OnlyCreationsCount(s, path, created) ==
    [s.nodes[path] EXCEPT !.created = @ + created, !.pzxid = IF created = 1 THEN s.zxid ELSE @]

\* For SetData: new data of a child count as a change of its parent's children (ClickHouse #115457).
DataCountForParent(s, o) ==
    LET t == [s EXCEPT !.nodes = (o.path :> [@[o.path] EXCEPT !.version = @ + 1, !.mzxid = s.zxid])
                                 @@ (Parent(o.path) :> WithChild(s, Parent(o.path), 1)) @@ @]
    IN  IF Exists(s, o.path) /\ Matches(o.version, s.nodes[o.path])
        THEN Applied(t, [type |-> "Changed", stat |-> Stat(t, o.path)], <<Change("DataChanged", o.path)>>)
        ELSE Failed(s, "NoNode")

\* For NextNumber: the next number is the number of children that there are now.
CountPresent(s, path) == Cardinality(Children(s, path))

\* For MayHaveChildren: ephemeral znodes may have children, too.
Always(node) == TRUE

\* For CloseSession: the session ends, but not its znodes.
ForgetEphemerals(s, t) ==
    Applied([s EXCEPT !.sessions = [id \in DOMAIN @ \ {t.session} |-> @[id]]], [type |-> "Closed"], <<>>)

\* For IsNext: a write may overtake another.
IsLater(session, t) == t.number > session.written

\* For IsCurrent: an old connection may write as long as its numbers fit.
AnyConnection(session, t) == TRUE

\* For Multi: the operations before the one that fails take effect.
RECURSIVE UntilFailure(_, _, _)
UntilFailure(s, session, operations) ==
    IF operations = <<>> THEN Applied(s, [type |-> "Answers", answers |-> <<>>], <<>>)
    ELSE LET first == Execute(s, session, Head(operations))
             rest  == UntilFailure(first.state, session, Tail(operations))
         IN  IF first.answer.type = "Failed" THEN Failed(s, first.answer.error)
             ELSE [rest EXCEPT !.changes = first.changes \o @]

-----------------------------------------------------------------------------
\* Situations that must be reachable.

\* A write is submitted twice, and the second one is ignored.
NeverIgnored == [][event'.answer.type # "Ignored"]_mcVars

\* A session moves, and then a write of its old connection arrives.
NeverMoved == [][event'.answer # [type |-> "Failed", error |-> "SessionMoved"]]_mcVars
=============================================================================
