---------------------------- MODULE MCRaftScript -----------------------------
(***************************************************************************)
(* RaftComplete along the scripts of RaftScripts.tla. A full search of     *)
(* three nodes ends before the first commit. A script goes through several *)
(* terms, and a model covers the behaviours near it. There are two kinds:  *)
(*                                                                         *)
(* NearSpec disturbs a script once. Any one message is late: it arrives    *)
(* after any later step, or never. Or any one event happens between two    *)
(* steps. A deadlock means that an undisturbed script cannot go on.        *)
(*                                                                         *)
(* EveryEventSpec tries every event in every state of a script, so that    *)
(* the Java code can be compared with it. The constraint IsDue continues   *)
(* only after the event of the script.                                     *)
(***************************************************************************)
EXTENDS MCRaftCompleteFaults, RaftCauses, RaftScripts

CONSTANTS
    Chosen,     \* the names of the scripts to follow
    Delayed,    \* the names of the scripts in which a message may be late
    Surprised   \* the names of the scripts in which another event may happen

VARIABLES
    script,     \* the name of the script; "Start" before it is chosen
    at,         \* the number of its steps that have begun
    due,        \* the next event
    done,       \* the message that has just had its turn, as a set
    late,       \* the message that is late, as a set
    disturbed   \* has a message been late, or a surprise happened?

planVars == <<script, at, done, late, disturbed>>
scriptVars == <<nodes, network, committed, reading, event, due, script, at, done, late, disturbed>>
ScriptView == <<nodes, network, committed, reading, due, script, at, done, late, disturbed>>

ScriptInit ==
    /\ MCInit
    /\ script = "Start" /\ at = 1 /\ due = Start[1].event
    /\ done = {} /\ late = {} /\ disturbed = FALSE

Steps == IF script = "Start" THEN Start ELSE Scripts[script]

Arrival(m) == [type |-> "Receive", node |-> m.to, message |-> m]

\* The message arrives, is lost, or is late.
Pass(m) ==
    /\ UNCHANGED <<script, at>>
    /\ \/ /\ due' = IF <<m.from, m.to>> \in Steps[at].lost THEN Pause ELSE Arrival(m)
          /\ done' = {m} /\ UNCHANGED <<late, disturbed>>
       \/ /\ ~disturbed /\ script \in Delayed
          /\ due' = Pause /\ done' = {} /\ late' = {m} /\ disturbed' = TRUE

\* The script continues, the late message arrives, or a surprise happens.
Proceed ==
    \/ /\ \E name \in IF script = "Start" /\ at = Len(Start) THEN Chosen ELSE {} :
             script' = name /\ at' = 1 /\ due' = Scripts[name][1].event
       /\ done' = {} /\ UNCHANGED <<late, disturbed>>
    \/ /\ at < Len(Steps)
       /\ at' = at + 1 /\ due' = Steps[at + 1].event
       /\ done' = {} /\ UNCHANGED <<script, late, disturbed>>
    \/ /\ \E m \in late : due' = Arrival(m)
       /\ done' = late /\ late' = {} /\ UNCHANGED <<script, at, disturbed>>
    \/ /\ ~disturbed /\ script \in Surprised
       /\ due' = [type |-> "Surprise"] /\ disturbed' = TRUE
       /\ done' = {} /\ UNCHANGED <<script, at, late>>

\* Chooses the next event. It is a step of its own, so that no step of a node depends on the script.
Plan ==
    /\ due.type \in {"Plan", "Expect"}
    /\ network' = network \ done
    /\ LET waiting == {m \in network \ (done \cup late) : m.type \notin Steps[at].slow}
       IN  IF waiting = {} THEN Proceed ELSE Pass(CHOOSE m \in waiting : TRUE)
    /\ event' = [type |-> "Plan"]   \* not Pause: the engine takes the same constant twice for no event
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
      [] due.type = "Restart"            -> Restart(due.node)
      [] due.type = "Receive"            -> Receive(due.message)
      [] OTHER                           -> FALSE

Then == due' = Pause /\ UNCHANGED planVars

\* A script may only stop at its end, unless it was disturbed. Anything else is a deadlock.
Rest == (disturbed \/ (at = Len(Steps) /\ due.type = "Expect")) /\ UNCHANGED scriptVars

NearNext ==
    \/ Plan
    \/ Happens /\ event' = due /\ Then
    \/ due.type = "Surprise" /\ NodeNext /\ Then
    \/ Rest

NearSpec == ScriptInit /\ [][NearNext]_scriptVars

EveryEventNext == Plan \/ (MCNext /\ Then)

EveryEventSpec == ScriptInit /\ [][EveryEventNext]_scriptVars

IsDue == event' = Pause \/ event' = due

\* What a script can expect of a node.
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

\* Unless it is disturbed, a script reaches the situations that it was written for.
IsAsExpected ==
    due.type = "Expect" /\ ~disturbed => \A fact \in DOMAIN due.facts : Facts(nodes[due.of])[fact] = due.facts[fact]
=============================================================================
