--------------------------- MODULE RaftRulesProof ---------------------------
(***************************************************************************)
(* Why Raft's rules are safe for any number of nodes, terms, entries and   *)
(* membership changes: an invariant that holds at the start, that no step  *)
(* can break, and that implies the properties. `./quorate prove            *)
(* raft-rules` shows all three.                                            *)
(*                                                                         *)
(* The heart is LeadersHoldCommits. With fixed members, it holds because   *)
(* the quorum that elects a leader meets the quorum of each commit. With   *)
(* changes, it only meets that of the first commit that the leader lacks,  *)
(* which is enough to show that there is none.                             *)
(*                                                                         *)
(* Compare W. Schultz, I. Dardik and S. Tripakis, "Formal Verification of  *)
(* a Distributed Dynamic Reconfiguration Protocol" (CPP 2022).             *)
(***************************************************************************)
EXTENDS RaftRules

\* Every log is a prefix of a leader's. So "log t, m" means the first m entries of led[t].
Prefix(t, m) == SubSeq(led[t], 1, m)
Holds(t, m, c) == Len(c.log) <= m /\ Has(t, c.term, Len(c.log))
Meets(t, m, u, k) == Overlap(ConfigAt(led[t], m), ConfigAt(led[u], k))

-----------------------------------------------------------------------------
\* Logs. Up to an entry, a log equals that of the leader that made the entry.
OnlyLeadersHaveLogs == \A t \in Term : Len(led[t]) > 0 => HasLeader(t)
AcksExist == \A n \in Node, t \in Term : acked[n][t] <= Len(led[t])

TermsGrow ==
    \A t \in Term : \A i, j \in DOMAIN led[t] : led[t][i].term <= t /\ (i <= j => led[t][i].term <= led[t][j].term)

LogsAreCopies ==
    \A t \in Term : \A i \in DOMAIN led[t] :
        LET u == led[t][i].term IN i <= Len(led[u]) /\ \A j \in 1..i : led[t][j] = led[u][j]

LeadersKeepLogs ==
    \A l \in leaders :
        l.length <= Len(led[l.term]) /\ \A i \in DOMAIN led[l.term] : i <= l.length <=> led[l.term][i].term < l.term

SinceIsRight ==
    \A t \in Term : \A m \in DOMAIN led[t] :
        LET j == led[t][m].since
        IN  /\ j <= m /\ led[t][m].config = ConfigAt(led[t], j)
            /\ \A i \in 1..m : led[t][i].since <= j /\ (j <= i => led[t][i].since = j)

\* What the guards have checked stays true.
VotesAreSingle == \A v \in votes : OneVote(v.by, v.for, v.term)
VotesAreInformed == \A v \in votes : UpToDate(v.last, v.by, v.term)
VotersHaveVoted == \A l \in leaders : \A n \in l.voters : \E v \in votes : v.by = n /\ v.term = l.term /\ v.for = l.node
LeadersAreElected == \A l \in leaders : \E Q \in Quorums[ConfigAt(led[l.term], l.length)] : Q \subseteq l.voters

CommitsAreLogged ==
    \A c \in commits :
        IsPrefix(c.log, led[c.term]) /\ OwnTerm(c.term, Len(c.log)) /\ c.length \in Len(c.log)..Len(led[c.term])
CommitsAreReplicated == \A c \in commits : Replicated(c.term, Len(c.log), ConfigAt(led[c.term], c.length))

ChangesAreSmall == \A t \in Term : \A j \in DOMAIN led[t] : led[t][j].since = j => Meets(t, j - 1, t, j)

\* The last change in a log has an anchor: the commit that allowed its leader to make it. The anchor
\* is of the same term, and no other change lies between the two.
Anchor(t, m, c) ==
    LET j == led[t][m].since
    IN  /\ j > 0 /\ c.length < j /\ Holds(t, m, c) /\ Has(t, c.term, j)
        /\ Since(led[t], j - 1) = led[t][Len(c.log)].since
Anchored == \A t \in Term : \A m \in DOMAIN led[t] : led[t][m].since > 0 => \E c \in commits : Anchor(t, m, c)

\* A leader has what its voters have acknowledged, unless a leader in between lacks it.
LeadersAreInformed ==
    \A l \in leaders : \A n \in l.voters, u \in Term : \A i \in DOMAIN led[u] :
        /\ u < l.term /\ i <= acked[n][u] /\ Has(u, u, i)
        /\ \A k \in leaders : u < k.term /\ k.term < l.term => Has(k.term, u, i)
        => Has(l.term, u, i)

LeadersHoldCommits == \A c \in commits, l \in leaders : c.term < l.term => Holds(l.term, l.length, c)

Inductive ==
    /\ TypeOK /\ OnlyLeadersHaveLogs /\ AcksExist /\ TermsGrow /\ LogsAreCopies /\ LeadersKeepLogs /\ SinceIsRight
    /\ VotesAreSingle /\ VotesAreInformed /\ VotersHaveVoted /\ LeadersAreElected
    /\ CommitsAreLogged /\ CommitsAreReplicated /\ ChangesAreSmall /\ Anchored
    /\ LeadersAreInformed /\ LeadersHoldCommits /\ ElectionSafety

-----------------------------------------------------------------------------
\* Step 1. The end of a log tells which commits it holds, and one entry tells all before it.
ReachedIsHeld ==
    \A t \in Term, c \in commits : \A m \in 0..Len(led[t]) :
        Reaches(End(Prefix(t, m)), c.term, Len(c.log)) <=> Holds(t, m, c)
HeldIsEqual == \A t \in Term, c \in commits : Has(t, c.term, Len(c.log)) => IsPrefix(c.log, led[t])
SameTermSameLog ==
    \A t, u \in Term : \A i \in DOMAIN led[t], j \in DOMAIN led[u] :
        i <= j /\ led[t][i].term = led[u][j].term => led[t][i] = led[u][i]

\* Step 2. The configuration of a log is one change away from that of its anchor.
AnchorMeets ==
    \A t \in Term, c \in commits : \A m \in DOMAIN led[t] : Anchor(t, m, c) => Overlap(Latest(c.log), led[t][m].config)
SinceIsChange ==
    \A t \in Term : \A m \in DOMAIN led[t] :
        LET j == led[t][m].since IN j > 0 => j <= m /\ led[t][j].since = j /\ led[t][j].config = led[t][m].config
OnlyChange ==
    \A t \in Term, c \in commits : \A m \in DOMAIN led[t] : \A j \in 1..m :
        Anchor(t, m, c) /\ Len(c.log) < j /\ led[t][j].since = j => led[t][j].config = led[t][m].config

\* Step 3. If two logs hold each other's anchors, their quorums meet. Either one log has not changed
\* since the other's anchor, so they are one change apart. Or both have, and then the same leader
\* made both changes. The bug of 2015 is the case of two leaders.
ChangedAfter(t, m, c) == Holds(t, m, c) /\ Len(c.log) < led[t][m].since
Knows(t, m, u, k) == \A c \in commits : c.length < k /\ Holds(u, k, c) => Holds(t, m, c)

Unchanged ==
    \A t \in Term, c \in commits : \A m \in DOMAIN led[t] :
        Holds(t, m, c) /\ led[t][m].since <= Len(c.log) => led[t][m].config = Latest(c.log)
AnchorIsLatest ==
    \A t \in Term, c, d \in commits : \A m \in DOMAIN led[t] : Anchor(t, m, c) /\ ChangedAfter(t, m, d) => d.term <= c.term
NoFork ==
    \A t, u \in Term, c, d \in commits : \A m \in DOMAIN led[t], k \in DOMAIN led[u] :
        /\ Anchor(t, m, c) /\ Anchor(u, k, d) /\ c.term = d.term
        /\ ChangedAfter(t, m, d) /\ led[t][m].since <= led[u][k].since
        => led[t][m].config = led[u][k].config
QuorumsMeet ==
    \A t, u \in Term : \A m \in 0..Len(led[t]), k \in 0..Len(led[u]) :
        Knows(t, m, u, k) /\ Knows(u, k, t, m) => Meets(t, m, u, k)
BehindMeets ==
    \A t, u \in Term : \A m \in 0..Len(led[t]), i, k \in DOMAIN led[u] :
        /\ i <= k /\ Has(u, u, i) /\ ~Reaches(End(Prefix(t, m)), u, i)
        /\ \A c \in commits : c.length < k /\ c.term <= u /\ Holds(u, k, c) => Holds(t, m, c)
        => Meets(t, m, u, k)

\* Step 4. A candidate that misses commits cannot win. Take the one made with the shortest log. By
\* step 3, a node that acknowledged it is needed for the election, and that node refuses.
Missed(t, u, m) == {c \in commits : c.term < t /\ ~Holds(u, m, c)}
HasLeast(S, Key(_)) == S # {} => \E x \in S : \A y \in S : Key(x) <= Key(y)

FirstMissed == \A t, u \in Term : \A m \in 0..Len(led[u]) : HasLeast(Missed(t, u, m), LAMBDA c : c.length)
MissedMeets ==
    \A u \in Term, c \in commits : \A m \in 0..Len(led[u]) :
        ~Holds(u, m, c) /\ (\A d \in commits : d.term <= c.term /\ d.length < c.length => Holds(u, m, d)) =>
            Meets(u, m, c.term, c.length)
VotersKnow ==
    \A v \in votes, c \in commits :
        c.term < v.term /\ Len(c.log) <= acked[v.by][c.term] => Reaches(v.last, c.term, Len(c.log))
MeetingLoses ==
    \A n \in Node, t, u \in Term : \A m \in 0..Len(led[u]) : \A c \in Missed(t, u, m) :
        Meets(u, m, c.term, c.length) => ~Elected(n, t, Prefix(u, m))
FirstMissedLoses ==
    \A n \in Node, t, u \in Term : \A m \in 0..Len(led[u]) : \A c \in Missed(t, u, m) :
        (\A d \in Missed(t, u, m) : c.length <= d.length) => ~Elected(n, t, Prefix(u, m))
WinnersHoldCommits ==
    \A n \in Node, t, u \in Term : \A m \in 0..Len(led[u]) : Elected(n, t, Prefix(u, m)) => Missed(t, u, m) = {}

\* Step 5. So two winners of one term hold the same commits, and share a voter.
RivalsMeet ==
    \A l \in leaders, u \in Term : \A m \in 0..Len(led[u]) :
        OlderEntries(Prefix(u, m), l.term) /\ Missed(l.term, u, m) = {} => Meets(u, m, l.term, l.length)
OneWinner ==
    \A n \in Node, l \in leaders, u \in Term : \A m \in 0..Len(led[u]) :
        OlderEntries(Prefix(u, m), l.term) /\ Elected(n, l.term, Prefix(u, m)) => n = l.node

\* Step 6. An entry that later leaders lack cannot be committed. Take the first of them. By step 3,
\* one of its voters is needed for the commit, and that node has not acknowledged the entry.
Lacking(u, i) == {l \in leaders : u < l.term /\ ~Has(l.term, u, i)}
IsFirst(l, u, i) == OwnTerm(u, i) /\ \A k \in Lacking(u, i) : l.term <= k.term
IsBehind(l, u, i) == ~Reaches(End(Prefix(l.term, l.length)), u, i)

FirstLacking == \A u \in Term : \A i \in DOMAIN led[u] : HasLeast(Lacking(u, i), LAMBDA l : l.term)
FirstIsBehind == \A u \in Term : \A i \in DOMAIN led[u] : \A l \in Lacking(u, i) : IsFirst(l, u, i) => IsBehind(l, u, i)
LackingMeets ==
    \A u \in Term : \A i \in DOMAIN led[u] : \A l \in Lacking(u, i) :
        OwnTerm(u, i) /\ IsBehind(l, u, i) => Meets(l.term, l.length, u, Len(led[u]))
FirstBlocks ==
    \A u \in Term : \A i \in DOMAIN led[u] : \A l \in Lacking(u, i) : IsFirst(l, u, i) => ~Replicated(u, i, Latest(led[u]))
ReplicatedStays ==
    \A u \in Term : \A i \in DOMAIN led[u] : OwnTerm(u, i) /\ Replicated(u, i, Latest(led[u])) => Lacking(u, i) = {}

Lemmas ==
    /\ ReachedIsHeld /\ HeldIsEqual /\ SameTermSameLog
    /\ AnchorMeets /\ SinceIsChange /\ OnlyChange
    /\ Unchanged /\ AnchorIsLatest /\ NoFork /\ QuorumsMeet /\ BehindMeets
    /\ MissedMeets /\ VotersKnow /\ MeetingLoses /\ FirstMissedLoses /\ FirstMissed /\ WinnersHoldCommits
    /\ RivalsMeet /\ OneWinner
    /\ FirstIsBehind /\ LackingMeets /\ FirstBlocks /\ FirstLacking /\ ReplicatedStays

Safety == ElectionSafety /\ LogMatching /\ LeaderCompleteness /\ Agreement

-----------------------------------------------------------------------------
\* Hints for the solver: what each claim needs besides itself. They are not trusted.
OnlyLeadersHaveLogsBy == TypeOK
AcksExistBy == OneWinner /\ OnlyLeadersHaveLogs
LogsAreCopiesBy == OneWinner /\ OnlyLeadersHaveLogs
LeadersKeepLogsBy == OneWinner /\ TermsGrow
SinceIsRightBy == TypeOK
VotesAreInformedBy == OneWinner /\ OnlyLeadersHaveLogs /\ AcksExist
VotersHaveVotedBy == TypeOK
LeadersAreElectedBy == OneWinner /\ LeadersKeepLogs
CommitsAreLoggedBy == OneWinner /\ OnlyLeadersHaveLogs
CommitsAreReplicatedBy == OneWinner /\ OnlyLeadersHaveLogs /\ CommitsAreLogged
ChangesAreSmallBy == SinceIsRight
AnchoredBy == SinceIsRight /\ CommitsAreLogged /\ TermsGrow
LeadersAreInformedBy ==
    OneWinner /\ OnlyLeadersHaveLogs /\ AcksExist /\ VotesAreInformed /\ TermsGrow /\ LogsAreCopies /\ VotersHaveVoted
LeadersHoldCommitsBy == OneWinner /\ WinnersHoldCommits /\ ReplicatedStays /\ LeadersKeepLogs
ElectionSafetyBy == OneWinner

ReachedIsHeldBy == LeadersHoldCommits /\ LogsAreCopies /\ TermsGrow /\ CommitsAreLogged /\ OnlyLeadersHaveLogs
HeldIsEqualBy == LogsAreCopies /\ CommitsAreLogged
SameTermSameLogBy == LogsAreCopies
AnchorMeetsBy == SinceIsRight /\ ChangesAreSmall /\ HeldIsEqual /\ CommitsAreLogged
SinceIsChangeBy == SinceIsRight
OnlyChangeBy == SinceIsRight
UnchangedBy == SinceIsRight /\ HeldIsEqual
AnchorIsLatestBy == TermsGrow
NoForkBy == OnlyChange /\ SinceIsChange /\ SameTermSameLog
QuorumsMeetBy == Anchored /\ AnchorMeets /\ Unchanged /\ AnchorIsLatest /\ NoFork /\ SinceIsRight
BehindMeetsBy == QuorumsMeet /\ ReachedIsHeld /\ TermsGrow
MissedMeetsBy == BehindMeets /\ ReachedIsHeld /\ CommitsAreLogged
VotersKnowBy == VotesAreInformed /\ LeadersHoldCommits /\ CommitsAreLogged
MeetingLosesBy == ReachedIsHeld /\ VotersKnow /\ CommitsAreReplicated /\ CommitsAreLogged
FirstMissedLosesBy == MeetingLoses /\ MissedMeets
WinnersHoldCommitsBy == FirstMissedLoses /\ FirstMissed
RivalsMeetBy == LeadersHoldCommits /\ QuorumsMeet /\ LeadersKeepLogs /\ ReachedIsHeld
OneWinnerBy == WinnersHoldCommits /\ RivalsMeet /\ LeadersAreElected /\ VotesAreSingle /\ VotersHaveVoted
FirstIsBehindBy == LeadersKeepLogs /\ TermsGrow /\ LogsAreCopies /\ OnlyLeadersHaveLogs
LackingMeetsBy == BehindMeets /\ LeadersHoldCommits /\ LeadersKeepLogs
FirstBlocksBy == FirstIsBehind /\ LackingMeets /\ LeadersAreElected /\ LeadersAreInformed
ReplicatedStaysBy == FirstBlocks /\ FirstLacking

LogMatchingBy == LogsAreCopies
LeaderCompletenessBy == HeldIsEqual /\ LeadersHoldCommits
AgreementBy == CommitsAreLogged /\ LeaderCompleteness /\ OnlyLeadersHaveLogs
=============================================================================
