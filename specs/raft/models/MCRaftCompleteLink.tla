------------------------- MODULE MCRaftCompleteLink --------------------------
(***************************************************************************)
(* RaftComplete.tla keeps the rules of RaftRules.tla, near the courses of  *)
(* MCRaftCourse.tla. RaftLink.tla explains how this is checked.            *)
(***************************************************************************)
EXTENDS MCRaftCourse

VARIABLES votes, leaders, led, acked, commits

history == <<votes, leaders, led, acked, commits>>

\* A log with the committed entries in place of its snapshot. StateMachineSafety checks that the
\* snapshot has the same contents. To the rules, a no-op is the command None.
Whole(log) ==
    [i \in 1..LastIndex(log) |->
        LET entry == EntryAt(IF i <= log.snapshot.lastIndex THEN CommittedLog ELSE log, i)
        IN  [term |-> entry.term, command |-> IF entry.type = "Client" THEN entry.command ELSE None]]

\* The rules do not cover membership changes.
WithFixedMembers ==
    {name \in WithThreeNodes : \A i \in DOMAIN Courses[name] : Courses[name][i].event.type # "ChangeMembership"}

Link == INSTANCE RaftLink WITH
    Term <- 1..MaxTerm, Index <- 0..MaxLog, Command <- Command \cup {None},
    logs <- [n \in Node |-> Whole(nodes[n].log)]

LinkNext == IF Link!IsRecorded THEN NearNext /\ UNCHANGED history ELSE Link!CatchUp /\ UNCHANGED courseVars
LinkSpec == CourseInit /\ Link!Init /\ [][LinkNext]_<<courseVars, history>>
LinkView == <<CourseView, history>>

KeepsRules == Link!KeepsRules
NeverSecondCommitter == Link!NeverSecondCommitter
=============================================================================
