---------------------------- MODULE MCRaftVotes -----------------------------
(***************************************************************************)
(* Planted faults in how Raft's votes are given and counted.  They stand   *)
(* apart from MCRaft because TLC orders variables by all names that it has *)
(* read, and so each new name changes the state counts of other models.    *)
(***************************************************************************)
EXTENDS MCRaft

\* For HandleRequestVoteReply: a candidate also counts the votes of earlier terms.
CountOldVotes(m) ==
    LET n == m.to
        s == Adopt(nodes[n], m.term)
    IN  Step(n, IF m.granted /\ s.role = "Candidate"
                THEN Tally(n, [s EXCEPT !.votesGranted = @ \cup {m.from}])
                ELSE s, {})

\* For UpToDate: only the last terms of the logs are compared.
ShorterLogMayWin(log, lastLogIndex, lastLogTerm) == lastLogTerm >= TermAt(log, Len(log))

\* For UpToDate: a longer log wins even if its last term is earlier.
EarlierTermMayWin(log, lastLogIndex, lastLogTerm) ==
    lastLogTerm > TermAt(log, Len(log)) \/ lastLogIndex >= Len(log)
=============================================================================
