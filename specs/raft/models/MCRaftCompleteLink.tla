------------------------- MODULE MCRaftCompleteLink -------------------------
(***************************************************************************)
(* RaftComplete.tla keeps the proved rules, near the scripts of            *)
(* MCRaftScript.tla. RaftLink.tla explains how this is checked.            *)
(***************************************************************************)
EXTENDS MCRaftScript

VARIABLES
    votes, leaders, led, acked, commits, term, log, commitIndex, standing, leading, requests, announced, compacted,
    round, answered, confirmed, reads, todo

history ==
    <<votes, leaders, led, acked, commits, term, log, commitIndex, standing, leading, requests, announced, compacted,
      round, answered, confirmed, reads, todo>>

Link == INSTANCE RaftLink WITH
    Term <- 1..MaxTerm, Index <- 0..MaxLog, Command <- Command \cup {None}, InitialConfig <- InitialVoters

LinkNext ==
    IF todo = <<>> THEN NearNext /\ Link!Observe
    ELSE Link!CatchUp /\ event' = [type |-> "Record"] /\ UNCHANGED ScriptView
LinkSpec == ScriptInit /\ Link!LinkInit /\ [][LinkNext]_<<scriptVars, history>>
LinkView == <<ScriptView, history>>

KeepsRules == Link!KeepsRules
TakesOnlyRules == [][todo = <<>> \/ Link!Next]_history
NeverSecondCommitter == Link!NeverSecondCommitter

\* Planted fault, for ReadIndex.
JoinRound(n) ==
    LET s == nodes[n]
    IN  s.role = "Leader" /\ MayRead(s) /\ Step(n, Confirm(n, [s EXCEPT !.leading.round = s.leading.confirmed + 1]), {})

\* If the first entries for C are late, they overlap its snapshot, and arrive before or after that.
Overlap ==
    [EntriesOverSnapshot |->
        Write(A) \o Write(A) \o Send(A, C) \o Send(A, C) \o Send(A, B) \o Snap(A, 2)
        \o Slow({"InstallSnapshot"}, Send(A, C)) \o Arrive \o Leads(A, 1, 3)]
=============================================================================
