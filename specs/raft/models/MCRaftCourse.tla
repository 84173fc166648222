---------------------------- MODULE MCRaftCourse -----------------------------
(***************************************************************************)
(* RaftComplete along the courses of RaftCourses.tla. A full search of     *)
(* three nodes ends before the first commit. A course goes through several *)
(* terms, and a model covers the behaviours near it. There are two kinds:  *)
(*                                                                         *)
(* NearSpec disturbs a course once. Any one message is late: it arrives    *)
(* after any later step, or never. Or any one event happens between two    *)
(* steps. A deadlock means that an undisturbed course cannot go on.        *)
(*                                                                         *)
(* EveryEventSpec tries every event in every state of a course, so that    *)
(* the Java code can be compared with it. The constraint IsDue continues   *)
(* only after the event of the course.                                     *)
(***************************************************************************)
EXTENDS MCRaftReplaced, RaftCauses, RaftCourses

CONSTANTS
    Chosen,     \* the names of the courses to follow
    Delayed,    \* the names of the courses in which a message may be late
    Surprised   \* the names of the courses in which another event may happen

VARIABLES
    course,     \* the name of the course; "Start" before it is chosen
    at,         \* the number of its steps that have begun
    due,        \* the next event
    done,       \* the message that has just had its turn, as a set
    late,       \* the message that is late, as a set
    disturbed   \* has a message been late, or a surprise happened?

planVars == <<course, at, done, late, disturbed>>
courseVars == <<nodes, network, committed, reading, event, due, course, at, done, late, disturbed>>
CourseView == <<nodes, network, committed, reading, due, course, at, done, late, disturbed>>

CourseInit ==
    /\ MCInit
    /\ course = "Start" /\ at = 1 /\ due = Start[1].event
    /\ done = {} /\ late = {} /\ disturbed = FALSE

Steps == IF course = "Start" THEN Start ELSE Courses[course]

Arrival(m) == [type |-> "Receive", node |-> m.to, message |-> m]

\* The message arrives, is lost, or is late.
Pass(m) ==
    /\ UNCHANGED <<course, at>>
    /\ \/ /\ due' = IF <<m.from, m.to>> \in Steps[at].lost THEN Pause ELSE Arrival(m)
          /\ done' = {m} /\ UNCHANGED <<late, disturbed>>
       \/ /\ ~disturbed /\ course \in Delayed
          /\ due' = Pause /\ done' = {} /\ late' = {m} /\ disturbed' = TRUE

\* The course continues, the late message arrives, or a surprise happens.
Proceed ==
    \/ /\ \E name \in IF course = "Start" /\ at = Len(Start) THEN Chosen ELSE {} :
             course' = name /\ at' = 1 /\ due' = Courses[name][1].event
       /\ done' = {} /\ UNCHANGED <<late, disturbed>>
    \/ /\ at < Len(Steps)
       /\ at' = at + 1 /\ due' = Steps[at + 1].event
       /\ done' = {} /\ UNCHANGED <<course, late, disturbed>>
    \/ /\ \E m \in late : due' = Arrival(m)
       /\ done' = late /\ late' = {} /\ UNCHANGED <<course, at, disturbed>>
    \/ /\ ~disturbed /\ course \in Surprised
       /\ due' = [type |-> "Surprise"] /\ disturbed' = TRUE
       /\ done' = {} /\ UNCHANGED <<course, at, late>>

\* Chooses the next event. It is a step of its own, so that no step of a node depends on the course.
Plan ==
    /\ due.type \in {"Plan", "Expect"}
    /\ network' = network \ done
    /\ LET waiting == {m \in network \ (done \cup late) : m.type \notin Steps[at].slow}
       IN  IF waiting = {} THEN Proceed ELSE Pass(CHOOSE m \in waiting : TRUE)
    /\ event' = Pause
    /\ UNCHANGED <<nodes, committed, reading>>

\* The event that is due happens.
Happens ==
    CASE due.type = "Timeout"            -> Timeout(due.node)
      [] due.type = "CheckQuorum"        -> CheckQuorum(due.node)
      [] due.type = "TransferLeadership" -> TransferLeadership(due.node, due.peer)
      [] due.type = "AbortTransfer"      -> AbortTransfer(due.node)
      [] due.type = "ReadIndex"          -> ReadIndex(due.node)
      [] due.type = "LeaseExpires"       -> LeaseExpires(due.node)
      [] due.type = "ClientRequest"      -> ClientRequest(due.node, due.command)
      [] due.type = "SendAppendEntries"  -> SendAppendEntries(due.node, due.peer)
      [] due.type = "Compact"            -> Compact(due.node, due.index)
      [] due.type = "ChangeMembership"   -> ChangeMembership(due.node, due.member, due.as)
      [] due.type = "Replace"            -> MayReplace(due.node, due.term) /\ Replace(due.node, due.term)
      [] due.type = "Restart"            -> Restart(due.node)
      [] due.type = "Receive"            -> Receive(due.message)
      [] OTHER                           -> FALSE

Then == due' = Pause /\ UNCHANGED planVars

\* A course may only stop at its end, unless it was disturbed. Anything else is a deadlock.
Rest == (disturbed \/ (at = Len(Steps) /\ due.type = "Expect")) /\ UNCHANGED courseVars

NearNext ==
    \/ Plan
    \/ Happens /\ event' = due /\ Then
    \/ due.type = "Surprise" /\ NodeNext /\ Then
    \/ Rest

NearSpec == CourseInit /\ [][NearNext]_courseVars

EveryEventNext == Plan \/ ((MCNext \/ ("Replace" \notin Without /\ Replaces)) /\ Then)

EveryEventSpec == CourseInit /\ [][EveryEventNext]_courseVars

IsDue == event' = Pause \/ event' = due

\* What a course can expect of a node.
Facts(s) ==
    [role      |-> s.role,
     term      |-> s.currentTerm,
     leader    |-> s.leader,
     snapshot  |-> s.log.snapshot.lastIndex,
     commit    |-> s.commitIndex,
     last      |-> LastIndex(s.log),
     voters    |-> Configuration(s).voters,
     learners  |-> Configuration(s).learners,
     next      |-> s.leading.nextIndex,
     round     |-> s.leading.round,
     confirmed |-> s.leading.confirmed,
     lease     |-> HoldsLease(s)]

\* Unless it is disturbed, a course reaches the situations that it was written for.
IsAsExpected ==
    due.type = "Expect" /\ ~disturbed => \A fact \in DOMAIN due.facts : Facts(nodes[due.of])[fact] = due.facts[fact]
=============================================================================
