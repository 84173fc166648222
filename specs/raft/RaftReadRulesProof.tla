------------------------- MODULE RaftReadRulesProof -------------------------
(***************************************************************************)
(* Why reads by ReadIndex are linearizable, also while the members change. *)
(*                                                                         *)
(* A read can only miss the commit of a later leader. Take the first of    *)
(* the later leaders. Its voters had left the reader's term when the read  *)
(* began, so none of them answers that round. And whatever changes the     *)
(* reader still makes, each of its quorums has one of these voters.        *)
(***************************************************************************)
EXTENDS RaftReadRules

Base == INSTANCE RaftSnapshotRulesProof

ASSUME Term \subseteq Nat \ {0} /\ Index \subseteq Nat /\ InitialConfig \in Config
ASSUME Quorums \in [Config -> SUBSET SUBSET Node]
ASSUME \A config \in Config : Rules!Overlap(config, config)

RoundsHaveBegun ==
    \A t \in Term :
        /\ confirmed[t] <= round[t] /\ \A n \in Node : answered[n][t] <= round[t]
        /\ round[t] > 0 => Rules!HasLeader(t)

\* Has l won a later term than t, without an entry of a term in between?
Succeeds(l, t) == t < l.term /\ Logs!TermAt(led[l.term], l.length) <= t

StaleReadsAreBlocked ==
    \A read \in reads :
        /\ read.round \in 1..round[read.term]
        /\ read.floor > announced[read.term] =>
              /\ confirmed[read.term] < read.round
              /\ \E l \in leaders : Succeeds(l, read.term) /\ \A n \in l.voters : answered[n][read.term] < read.round

Inductive == TypeOK /\ RoundsHaveBegun /\ StaleReadsAreBlocked

-----------------------------------------------------------------------------
Promises == INSTANCE RaftRulesProof
Later(t) == {l \in leaders : t < l.term}

\* Step 1. If a commit is beyond the reader's commit index, the reader has a successor.
OwnEntryCoversEarlier ==
    \A t \in Term, c \in commits : c.term < t /\ Rules!Has(t, t, announced[t]) => Len(c.log) <= announced[t]
FirstLater == \A t \in Term : Promises!HasLeast(Later(t), LAMBDA l : l.term)
FirstSucceeds == \A t \in Term : \A l \in Later(t) : (\A k \in Later(t) : l.term <= k.term) => Succeeds(l, t)
StaleIsSucceeded ==
    \A n \in leading, c \in commits :
        Established(n) /\ Len(c.log) > announced[term[n]] => \E l \in leaders : Succeeds(l, term[n])

\* Step 2. The two hold each other's commits. So their quorums meet, by step 3 of RaftRulesProof.
SuccessorsKnow == \A t \in Term, l \in leaders : t < l.term => Promises!Knows(l.term, l.length, t, Len(led[t]))
ReadersKnow == \A k, l \in leaders : Succeeds(l, k.term) => Promises!Knows(k.term, Len(led[k.term]), l.term, l.length)
ConfigsMeet == \A k, l \in leaders : Succeeds(l, k.term) => Promises!Meets(k.term, Len(led[k.term]), l.term, l.length)
SuccessorsMeet ==
    \A k, l \in leaders : Succeeds(l, k.term) => \A Q \in Quorums[Rules!Latest(led[k.term])] : Q \cap l.voters # {}

\* Step 3. A voter has left the earlier terms.
VotersHaveLeft == \A l \in leaders : l.length <= Len(led[l.term]) /\ \A n \in l.voters : l.term <= term[n]

Lemmas ==
    /\ OwnEntryCoversEarlier /\ FirstSucceeds /\ FirstLater /\ StaleIsSucceeded
    /\ SuccessorsKnow /\ ReadersKnow /\ ConfigsMeet /\ SuccessorsMeet /\ VotersHaveLeft

Safety == ReadsLinearizable

-----------------------------------------------------------------------------
\* Hints for the solver: what each claim needs besides itself. They are not trusted.
BaseSpecBy == TypeOK
RoundsHaveBegunBy == Base!Base!LeadersSendTheirLogs
StaleReadsAreBlockedBy == RoundsHaveBegun /\ StaleIsSucceeded /\ SuccessorsMeet /\ VotersHaveLeft /\ Base!Base!WinnersAreFirst
OwnEntryCoversEarlierBy == Promises!LeadersHoldCommits /\ Promises!OnlyLeadersHaveLogs /\ Promises!LeadersKeepLogs
FirstLaterBy == TypeOK
FirstSucceedsBy == Promises!LeadersKeepLogs /\ Promises!LogsAreCopies /\ Promises!OnlyLeadersHaveLogs
StaleIsSucceededBy ==
    /\ OwnEntryCoversEarlier /\ FirstLater /\ FirstSucceeds /\ Base!Base!LeadersSendTheirLogs /\ Base!Base!CommitsAreAnnounced
    /\ Base!Base!AppliedIsCommitted /\ Promises!CommitsAreLogged /\ Promises!OnlyLeadersHaveLogs
SuccessorsKnowBy == Promises!LeadersHoldCommits /\ Promises!TermsGrow
ReadersKnowBy == Promises!LeadersHoldCommits /\ Promises!TermsGrow /\ Promises!LeadersKeepLogs /\ Promises!CommitsAreLogged
ConfigsMeetBy == SuccessorsKnow /\ ReadersKnow /\ Promises!QuorumsMeet /\ Promises!LeadersKeepLogs
SuccessorsMeetBy == ConfigsMeet /\ Promises!LeadersAreElected /\ Promises!LeadersKeepLogs
VotersHaveLeftBy == Promises!VotersHaveVoted /\ Promises!LeadersKeepLogs /\ Base!Base!NoPromiseIsAhead
ReadsLinearizableBy == StaleReadsAreBlocked /\ Base!Base!LeadersSendTheirLogs
=============================================================================
