-------------------------- MODULE RaftLogRulesProof -------------------------
(***************************************************************************)
(* Why a node's own tests are enough to keep Raft's rules. The heart is    *)
(* NodesKeepAcks: a node drops an entry that it has acknowledged only for  *)
(* a later leader that lacks it.                                           *)
(*                                                                         *)
(* This is a layer: `./quorate prove raft-log-rules` shows that each step  *)
(* is a step of Base. So all that is proved of Base holds here, too.       *)
(***************************************************************************)
EXTENDS RaftLogRules

Base == INSTANCE RaftRulesProof

ASSUME Term \subseteq Nat \ {0} /\ Index \subseteq Nat /\ InitialConfig \in Config
ASSUME Quorums \in [Config -> SUBSET SUBSET Node]
ASSUME \A config \in Config : Rules!Overlap(config, config)

NoPromiseIsAhead ==
    /\ \A v \in votes : v.term <= term[v.by]
    /\ \A n \in Node, t \in Term : acked[n][t] > 0 => t <= term[n]

\* A candidate has neither led its term, nor got an entry of it.
IsPast(t, n) == t < term[n] \/ (t = term[n] /\ n \notin standing)

CandidatesAreFresh ==
    /\ standing \cap leading = {}
    /\ \A l \in leaders : IsPast(l.term, l.node)
    /\ \A n \in Node : \A i \in DOMAIN log[n] : IsPast(log[n][i].term, n)
    /\ \A v \in requests \cup votes : IsPast(v.term, v.for) \/ (v.term = term[v.for] /\ v.last = Rules!End(log[v.for]))

LeadersSendTheirLogs ==
    \A n \in leading :
        /\ \E l \in leaders : l.node = n /\ l.term = term[n]
        /\ log[n] = led[term[n]] /\ commitIndex[n] = announced[term[n]]

NodesHoldCopies ==
    \A n \in Node : \A i \in DOMAIN log[n] :
        LET u == log[n][i].term IN i <= Len(led[u]) /\ \A j \in 1..i : log[n][j] = led[u][j]

NodesKeepAcks ==
    \A n \in Node, u \in Term : \A i \in 1..acked[n][u] :
        (Rules!Has(u, u, i) /\ \A l \in leaders : u < l.term /\ l.term <= term[n] => Rules!Has(l.term, u, i))
            => i <= Len(log[n]) /\ log[n][i].term = u

\* Were the first k of some entries committed in term t or before?
IsCommitted(entries, k, t) ==
    /\ k <= Len(entries)
    /\ k = 0 \/ \E c \in commits : c.term <= t /\ k <= Len(c.log) /\ \A i \in 1..k : entries[i] = c.log[i]

AppliedIsCommitted == \A n \in Node : IsCommitted(log[n], commitIndex[n], term[n])
AnnouncedIsCommitted == \A t \in Term : IsCommitted(led[t], announced[t], t)
CommitsAreAnnounced == \A c \in commits : Len(c.log) <= announced[c.term]

Inductive ==
    /\ TypeOK /\ NoPromiseIsAhead /\ CandidatesAreFresh /\ LeadersSendTheirLogs /\ NodesHoldCopies /\ NodesKeepAcks
    /\ AppliedIsCommitted /\ AnnouncedIsCommitted /\ CommitsAreAnnounced

-----------------------------------------------------------------------------
\* The consistency check compares one term, and that tells all entries before it.
OneTermTellsAll ==
    \A n \in Node, t \in Term : \A i \in DOMAIN log[n] \cap DOMAIN led[t] :
        log[n][i].term = led[t][i].term => \A j \in 1..i : log[n][j] = led[t][j]
TermsGrow == \A n \in Node : \A i, j \in DOMAIN log[n] : i <= j => log[n][i].term <= log[n][j].term

\* What the rules demand follows from what a node tests.
OwnLogSuffices == \A n \in Node, last \in Rules!Position : UpToDate(n, last) => Rules!UpToDate(last, n, term[n])
OwnRoleSuffices ==
    \A n \in standing, t \in Term : t = term[n] /\ Elected(n, t) =>
        Rules!LeadsOnce(n, t) /\ Rules!OlderEntries(log[n], t) /\ Rules!Elected(n, t, log[n])
WinnersAreFirst == \A n \in standing, l \in leaders : l.term = term[n] => ~Elected(n, l.term)
OwnIndexSuffices ==
    \A n \in leading : (Established(n) => Rules!Established(term[n])) /\ (OneAtATime(n) => Rules!OneAtATime(term[n]))

\* So no leader tells a node to drop what it has applied.
LeadersHoldApplied ==
    \A n \in Node, l \in leaders : l.term = term[n] =>
        commitIndex[n] <= Len(led[l.term]) /\ \A i \in 1..commitIndex[n] : log[n][i] = led[l.term][i]

Lemmas ==
    /\ OneTermTellsAll /\ TermsGrow /\ OwnLogSuffices /\ OwnRoleSuffices /\ WinnersAreFirst
    /\ OwnIndexSuffices /\ LeadersHoldApplied

Safety == ElectionSafety /\ LogMatching /\ LeaderCompleteness /\ StateMachineSafety
StepSafety == LeaderAppendOnly

-----------------------------------------------------------------------------
\* Hints for the solver: what each claim needs besides itself. They are not trusted.
BaseSpecBy ==
    OwnRoleSuffices /\ NoPromiseIsAhead /\ LeadersSendTheirLogs /\ NodesHoldCopies /\ OwnLogSuffices /\ OwnIndexSuffices
NoPromiseIsAheadBy == TypeOK
CandidatesAreFreshBy == Base!TermsGrow
LeadersSendTheirLogsBy == WinnersAreFirst /\ Base!ElectionSafety
NodesHoldCopiesBy ==
    WinnersAreFirst /\ OneTermTellsAll /\ LeadersSendTheirLogs /\ Base!OnlyLeadersHaveLogs /\ Base!LogsAreCopies
NodesKeepAcksBy == WinnersAreFirst /\ OneTermTellsAll /\ NoPromiseIsAhead /\ Base!OnlyLeadersHaveLogs /\ Base!AcksExist
AppliedIsCommittedBy ==
    AnnouncedIsCommitted /\ LeadersHoldApplied /\ OneTermTellsAll /\ LeadersSendTheirLogs /\ Base!OnlyLeadersHaveLogs
AnnouncedIsCommittedBy == AppliedIsCommitted
CommitsAreAnnouncedBy == WinnersAreFirst /\ Base!OnlyLeadersHaveLogs /\ Base!CommitsAreLogged

OneTermTellsAllBy == NodesHoldCopies /\ Base!LogsAreCopies
TermsGrowBy == NodesHoldCopies /\ Base!TermsGrow
OwnLogSufficesBy == NodesKeepAcks /\ TermsGrow
OwnRoleSufficesBy == CandidatesAreFresh
WinnersAreFirstBy == OwnRoleSuffices /\ NodesHoldCopies /\ Base!OneWinner
OwnIndexSufficesBy ==
    LeadersSendTheirLogs /\ AnnouncedIsCommitted /\ Base!CommitsAreLogged /\ Base!TermsGrow /\ Base!LeaderCompleteness
LeadersHoldAppliedBy == AppliedIsCommitted /\ Base!CommitsAreLogged /\ Base!LeaderCompleteness

ElectionSafetyBy == LeadersSendTheirLogs /\ Base!ElectionSafety
LeaderAppendOnlyBy == LeadersSendTheirLogs
LogMatchingBy == NodesHoldCopies
LeaderCompletenessBy == LeadersSendTheirLogs /\ Base!LeaderCompleteness
StateMachineSafetyBy == AppliedIsCommitted /\ Base!Agreement
=============================================================================
