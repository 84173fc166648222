----------------------------- MODULE MCSessions -----------------------------
(***************************************************************************)
(* Sessions as a bounded model: bounds, and the name of each step.  Some   *)
(* models plant a fault, and some check that a situation can be reached.   *)
(* The models are in this folder.                                          *)
(***************************************************************************)
EXTENDS Sessions

CONSTANTS
    MaxCommands,    \* the log grows to this length
    MaxSequence     \* a session has at most this many requests

VARIABLE event      \* the step just taken, with all that the Java code must compute

mcVars == <<log, replicas, answers, event>>

View == <<log, replicas, answers>>

MCInit ==
    /\ Init
    /\ event = [type |-> "Init", before |-> InitialState, after |-> InitialState]

MCNext ==
    \/ /\ Len(log) < MaxCommands
       /\ \E command \in {NoOp, Register} \cup {Request(id, k) : id \in Opened, k \in 1..MaxSequence} :
             Commit(command) /\ event' = [type |-> "Commit", command |-> command]
    \/ \E r \in Replica :
          \/ /\ Apply(r)
             /\ event' = [type |-> "Apply", replica |-> r, command |-> NextCommand(r),
                          answer |-> Result(replicas[r], NextCommand(r)).answer,
                          before |-> replicas[r], after |-> replicas'[r],
                          applied |-> SubSeq(log, 1, replicas[r].applied + 1)]
          \/ Restart(r) /\ event' = [type |-> "Restart", replica |-> r, before |-> replicas[r], after |-> replicas'[r]]
    \/ \E r, p \in Replica :
          /\ Restore(r, p)
          \* The Java code starts from the state of p.
          /\ event' = [type |-> "Restore", replica |-> r, from |-> p, before |-> replicas[p], after |-> replicas'[r]]

MCSpec == MCInit /\ [][MCNext]_mcVars

-----------------------------------------------------------------------------
\* Planted faults.

\* For Serve: there are no sessions, and a request takes effect each time it arrives.
ServeAlways(s, q) ==
    LET store == Append(s.store, q)
    IN  After([s EXCEPT !.store = store], Done(s.applied + 1, store))

\* For Refuse: an unknown session counts as a new one.
ExpiredIsNew(s, q) == Execute([s EXCEPT !.sessions = Expire(Put(@, q.session, Session(s.applied, 0, Expired)))], q)

\* For NextSession: the names of expired sessions may be used again.
FreeSession(s) == CHOOSE id \in 1..(s.registered + 1) : id \notin DOMAIN s.sessions /\ \A j \in 1..(id - 1) : j \in DOMAIN s.sessions

\* For PassOver: every request counts as new, except the last one of its session.
ExecuteLate(s, q) == Execute(s, q)

\* For AnswerAgain: a repeated request is answered from the current store.
AnswerAnew(s, q) ==
    LET answer == Done(s.applied + 1, s.store)
    IN  After(Using(s, q.session, q.sequence, answer), answer)

\* For Refuse: a client whose session has expired is told that it need not wait.
RefuseSilently(s, q) == After(s, Outdated)

\* For Expire: nothing expires.
NothingExpires(sessions) == sessions

\* For Snapshot: a snapshot contains the store, but not the sessions.
StoreAlone(s) == [s EXCEPT !.sessions = <<>>]

\* For Apply: each replica lets sessions expire by its own clock.
ApplyByOwnClock(r) ==
    /\ replicas[r].applied < Len(log)
    /\ LET result == Result(replicas[r], NextCommand(r))
           sessions == result.state.sessions
       IN  /\ \E expired \in {{}} \cup {{id} : id \in DOMAIN sessions} :
                 replicas' = [replicas EXCEPT ![r] =
                     [result.state EXCEPT !.sessions = [id \in DOMAIN sessions \ expired |-> sessions[id]]]]
           /\ answers' = answers \cup
                  (IF NextCommand(r).type = "Request" THEN {[request |-> NextCommand(r), answer |-> result.answer]} ELSE {})
    /\ UNCHANGED log

\* For Commit: a committed command is replaced.
CommitAnew(command) ==
    /\ command.type = "Request" => command.session \in Opened
    /\ log' = IF log = <<>> THEN <<command>> ELSE [log EXCEPT ![Len(log)] = command]
    /\ UNCHANGED <<replicas, answers>>

-----------------------------------------------------------------------------
\* Situations that must be reachable.

\* A request arrives again, and the session answers it.
NeverAnsweredAgain ==
    [][event'.type = "Apply" /\ event'.answer.type = "Done" => event'.answer.index = replicas'[event'.replica].applied]_mcVars

\* A client is told that its session has expired.
NeverExpired == [][event'.type = "Apply" => event'.answer.type # "Expired"]_mcVars

\* A client is told that its request has taken effect. The same request arrives again after its
\* session has expired.
NeverTooLate == \A a, b \in answers : a.request = b.request /\ a.answer.type = "Done" => b.answer.type # "Expired"
=============================================================================
