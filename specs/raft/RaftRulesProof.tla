--------------------------- MODULE RaftRulesProof ---------------------------
(***************************************************************************)
(* Why Raft's rules are safe for any number of nodes, terms and entries:   *)
(* an invariant that holds at the start, that no step can break, and that  *)
(* implies the properties. `./quorate prove raft-rules` shows all three.   *)
(***************************************************************************)
EXTENDS RaftRules

Quorums == {Q \in SUBSET Node : IsQuorum(Q)}

\* What the guards have checked stays true.
VotesAreSingle == \A v \in votes : OneVote(v.by, v.for, v.term)
VotesAreInformed == \A v \in votes : UpToDate(v.last, v.by, v.term)
Supported(c, t) == IsQuorum({v.by : v \in {v \in votes : v.term = t /\ v.for = c}})
LeadersAreElected == \A l \in leaders : Supported(l.node, l.term)
CommitsAreReplicated ==
    \A c \in commits : IsPrefix(c.log, led[c.term]) /\ OwnTerm(c.term, Len(c.log)) /\ Replicated(c.term, Len(c.log))

OnlyLeadersHaveLogs == \A t \in Term : Len(led[t]) > 0 => HasLeader(t)
AcksExist == \A n \in Node, t \in Term : acked[n][t] <= Len(led[t])

\* Up to an entry, a log equals that of the leader that made the entry.
LogsAreCopies ==
    \A t \in Term : \A i \in DOMAIN led[t] :
        LET u == led[t][i].term IN i <= Len(led[u]) /\ \A j \in 1..i : led[t][j] = led[u][j]

\* The heart of the proof. If a later leader lacks an entry, then no quorum has acknowledged the
\* entry in its own term, and none ever will: each has a member that has moved on without it.
LostEntriesAreDead ==
    \A l \in leaders, u \in Term, Q \in Quorums : \A i \in DOMAIN led[u] :
        u < l.term /\ Has(u, u, i) /\ ~Has(l.term, u, i) =>
            \E v \in votes : v.by \in Q /\ v.term > u /\ acked[v.by][u] < i

Inductive ==
    /\ TypeOK /\ VotesAreSingle /\ VotesAreInformed /\ LeadersAreElected /\ CommitsAreReplicated
    /\ OnlyLeadersHaveLogs /\ AcksExist /\ TermsGrow /\ LogsAreCopies /\ LostEntriesAreDead

\* Two quorums of voters share a node, and so do a quorum of voters and one that holds an entry.
OneWinner == \A l \in leaders, c \in Node : Supported(c, l.term) => c = l.node
CommitsStay ==
    \A l \in leaders, u \in Term : \A i \in DOMAIN led[u] :
        u < l.term /\ OwnTerm(u, i) /\ Replicated(u, i) => Has(l.term, u, i)

Lemmas == OneWinner /\ CommitsStay

Safety == ElectionSafety /\ LogMatching /\ LeaderCompleteness /\ Agreement /\ TermsGrow

-----------------------------------------------------------------------------
\* Hints for the solver: what each claim needs besides itself. They are not trusted.
OneWinnerBy == VotesAreSingle /\ LeadersAreElected
CommitsStayBy == LostEntriesAreDead
VotesAreInformedBy == OneWinner /\ OnlyLeadersHaveLogs /\ AcksExist
CommitsAreReplicatedBy == OneWinner /\ OnlyLeadersHaveLogs
AcksExistBy == OneWinner /\ OnlyLeadersHaveLogs
LogsAreCopiesBy == OneWinner /\ OnlyLeadersHaveLogs
LostEntriesAreDeadBy == VotesAreInformed /\ OneWinner /\ OnlyLeadersHaveLogs /\ AcksExist /\ TermsGrow /\ LogsAreCopies
ElectionSafetyBy == OneWinner /\ LeadersAreElected
LogMatchingBy == LogsAreCopies
LeaderCompletenessBy == CommitsAreReplicated /\ CommitsStay /\ LogsAreCopies
AgreementBy == CommitsAreReplicated /\ LeaderCompleteness /\ OnlyLeadersHaveLogs
=============================================================================
