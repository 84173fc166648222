----------------------- MODULE MultiPaxosLogRulesProof ----------------------
(***************************************************************************)
(* Why nodes that forget still keep the rules of Multi-Paxos.              *)
(*                                                                         *)
(* Two nodes know each ballot that counts, so a new disk starts above it.  *)
(* And whatever a node has accepted is in its snapshot, or has a successor *)
(* in its log, or can never be chosen. That holds for a new disk, too,     *)
(* once it has caught up.                                                  *)
(***************************************************************************)
EXTENDS MultiPaxosLogRules, FiniteSets

Base == INSTANCE MultiPaxosRulesProof

ASSUME IsFiniteSet(Node) /\ Ballot \subseteq Nat \ {0} /\ Slot \subseteq Nat \ {0}
ASSUME Owner \in [Ballot -> Node]

IsActive(n) == role[n] \in {"Candidate", "Leader"}

\* Step 1. Ballots outlive disks, and each has one leader.
BallotsSurvive == \A n, p \in Node : promised[n] <= ballot[n] /\ (n # p => \E q \in Node \ {n} : promised[n] <= ballot[q])
OwnersLead ==
    /\ \A n \in Node : IsActive(n) => ballot[n] \in Ballot /\ Owner[ballot[n]] = n
    /\ \A l \in leaders : l.ballot <= promised[Owner[l.ballot]]
    /\ \A l \in leaders, n \in Node : role[n] = "Candidate" => ballot[n] # l.ballot
LeadersAreKnown ==
    /\ \A n \in Node : role[n] = "Leader" => \E l \in leaders : l.ballot = ballot[n]
    /\ \A p \in proposals : \E l \in leaders : l.ballot = p.ballot
LeadersKnowTheirOwn == \A n \in Node, p \in proposals : Leads(n, p.ballot) => p \in adopted[n]
BackersHavePromised ==
    \A n \in Node : \A p \in backers[n] : ballot[n] <= promised[p] \/ (p = n /\ role[n] = "Candidate")
LeadersAreBacked == \A n \in Node : role[n] = "Leader" => Rules!IsQuorum(backers[n])

NothingIsAhead ==
    /\ \A n \in Node : \A p \in accepted[n] : p.ballot <= ballot[n]
    /\ \A m \in promises : m.ballot <= ballot[m.by]
LogsHaveTheLatest ==
    \A n \in Node : \A h \in log[n] : h \in accepted[n] /\ \A p \in accepted[n] : p.slot = h.slot => p.ballot <= h.ballot
ReportsAreProposals ==
    /\ \A t \in told : t.proposal \in proposals /\ t.proposal.ballot <= t.promise.ballot
    /\ \A n \in Node : \A p \in adopted[n] : p \in proposals /\ p.ballot <= ballot[n]
SnapshotsAreApplied == \A n \in Node : compacted[n] <= Len(applied[n])

\* Step 2. What a node has accepted reaches the leader, unless an earlier leader has passed it over.
IsPassedOver(p) == \E l \in leaders : p.ballot < l.ballot /\ p.slot > l.floor
Succeeds(h, p) == h.slot = p.slot /\ h.ballot >= p.ballot

LogsHideNothing ==
    \A n \in Node : \A p \in accepted[n] :
        Holds(n, p.slot) \/ IsPassedOver(p) \/ (role[n] = "Recovering" /\ p.ballot < ballot[n])
PromisesHideNothing ==
    \A m \in promises : \A p \in accepted[m.by] :
        p.ballot < m.ballot /\ p.slot > m.after => IsPassedOver(p) \/ \E t \in told : t.promise = m /\ Succeeds(t.proposal, p)
BackersHideNothing ==
    \A n \in Node : \A q \in backers[n] : \A p \in accepted[q] :
        p.ballot < ballot[n] /\ p.slot > Len(applied[n]) => IsPassedOver(p) \/ \E h \in adopted[n] : Succeeds(h, p)
PassedOverIsAbandoned == \A p \in Rules!Proposal : IsPassedOver(p) => Rules!Abandoned(p)

\* Step 3. What a node knows to be chosen was chosen in its ballot, or a lower one.
IsDecided(i, b) == \E p \in proposals : p.slot = i /\ p.ballot <= b /\ Rules!Chosen(p)
IsCommitted(i, command) == [slot |-> i, command |-> command] \in commits

KnownIsDecided ==
    /\ \A n \in Node : \A i \in DOMAIN applied[n] : IsDecided(i, ballot[n])
    /\ \A m \in snapshots : \A i \in DOMAIN m.state : IsDecided(i, m.ballot)
    /\ \A m \in heartbeats : \A i \in 1..m.commitIndex : IsDecided(i, m.ballot)
KnownIsCommitted ==
    /\ AppliedIsCommitted
    /\ \A m \in snapshots : \A i \in DOMAIN m.state : IsCommitted(i, m.state[i])
    /\ \A m \in heartbeats : \A i \in 1..m.commitIndex : \E c \in commits : c.slot = i

Inductive ==
    /\ TypeOK /\ BallotsSurvive /\ OwnersLead /\ LeadersAreKnown /\ LeadersKnowTheirOwn /\ BackersHavePromised
    /\ LeadersAreBacked /\ NothingIsAhead /\ LogsHaveTheLatest /\ ReportsAreProposals /\ SnapshotsAreApplied
    /\ LogsHideNothing /\ PromisesHideNothing /\ BackersHideNothing /\ PassedOverIsAbandoned
    /\ KnownIsDecided /\ KnownIsCommitted

-----------------------------------------------------------------------------
TwoAreMore == \A n, p \in Node : n # p => Cardinality({n}) < Cardinality(Node)
NobodyIsAQuorum == \A n, p \in Node : n # p => ~Rules!IsQuorum({n})
OthersKnowBallots == \A n, p \in Node : \A q \in accepted[n] : n # p => \E o \in Node \ {n} : q.ballot <= ballot[o]

ChosenIsCommitted == \A c \in commits, p \in proposals : p.slot = c.slot /\ Rules!Chosen(p) => p.command = c.command
DecidedStays == \A c \in commits, p \in proposals : p.slot = c.slot /\ IsDecided(p.slot, p.ballot) => p.command = c.command
OthersAreAbandoned == \A c \in commits, p \in proposals : p.slot = c.slot => p.command = c.command \/ Rules!Abandoned(p)
HeartbeatsAreTrue ==
    \A m \in heartbeats, p \in proposals : p.ballot = m.ballot /\ p.slot <= m.commitIndex => IsCommitted(p.slot, p.command)

IsUnknown(n, p) == p.ballot < ballot[n] /\ p.slot > Len(applied[n]) /\ ~\E h \in adopted[n] : Succeeds(h, p)
UnknownIsUnaccepted ==
    \A n \in Node, p \in Rules!Proposal : IsUnknown(n, p) => Rules!Abandoned(p) \/ \A q \in backers[n] : p \notin accepted[q]
UnknownIsAbandoned == \A n \in Node, p \in proposals : role[n] = "Leader" /\ IsUnknown(n, p) => Rules!Abandoned(p)

MayPropose(p) == \E n \in Node : Leads(n, p.ballot) /\ TakesHighest(n, p)
KeepsOneCommand == \A p \in Rules!Proposal : MayPropose(p) => Rules!OneCommand(p)
KeepsPrepared == \A p \in Rules!Proposal : MayPropose(p) => Rules!Prepared(p.ballot)
KeepsEarlier == \A p \in Rules!Proposal : MayPropose(p) => Rules!RespectsEarlier(p)

Lemmas ==
    /\ TwoAreMore /\ NobodyIsAQuorum /\ OthersKnowBallots /\ ChosenIsCommitted /\ DecidedStays /\ OthersAreAbandoned
    /\ HeartbeatsAreTrue /\ UnknownIsUnaccepted /\ UnknownIsAbandoned /\ KeepsOneCommand /\ KeepsPrepared /\ KeepsEarlier

Safety == AppliedIsCommitted /\ Agreement /\ Consistency

-----------------------------------------------------------------------------
\* Hints for the solver: what each claim needs besides itself. They are not trusted.
BaseSpecBy == BallotsSurvive /\ KeepsOneCommand /\ KeepsPrepared /\ KeepsEarlier
BallotsSurviveBy == NothingIsAhead /\ BackersHavePromised /\ NobodyIsAQuorum
OwnersLeadBy == BallotsSurvive
LeadersAreKnownBy == TypeOK
LeadersKnowTheirOwnBy == OwnersLead /\ LeadersAreKnown
BackersHavePromisedBy == TypeOK
LeadersAreBackedBy == TypeOK
NothingIsAheadBy == OthersKnowBallots
LogsHaveTheLatestBy == NothingIsAhead
ReportsAreProposalsBy == NothingIsAhead /\ LogsHaveTheLatest /\ Base!OnlyProposalsAreAccepted
SnapshotsAreAppliedBy == TypeOK
LogsHideNothingBy == OthersKnowBallots
PromisesHideNothingBy == NothingIsAhead /\ LogsHaveTheLatest /\ LogsHideNothing
BackersHideNothingBy ==
    BallotsSurvive /\ BackersHavePromised /\ LogsHaveTheLatest /\ SnapshotsAreApplied /\ LogsHideNothing /\ PromisesHideNothing
PassedOverIsAbandonedBy == BallotsSurvive /\ BackersHavePromised /\ UnknownIsUnaccepted
KnownIsDecidedBy == NothingIsAhead /\ LogsHaveTheLatest
KnownIsCommittedBy == HeartbeatsAreTrue /\ LogsHaveTheLatest /\ Base!OnlyProposalsAreAccepted
TwoAreMoreBy == TypeOK
NobodyIsAQuorumBy == TwoAreMore
OthersKnowBallotsBy == BallotsSurvive /\ OwnersLead /\ LeadersAreKnown /\ Base!OnlyProposalsAreAccepted
ChosenIsCommittedBy == Base!CommitsAreChosen /\ Base!ChosenStays
DecidedStaysBy == ChosenIsCommitted /\ Base!ChosenStays
OthersAreAbandonedBy == Base!CommitsAreChosen /\ Base!ChosenStays /\ Base!ProposalsRespectEarlier
HeartbeatsAreTrueBy == KnownIsDecided /\ KnownIsCommitted /\ DecidedStays
UnknownIsUnacceptedBy == BackersHideNothing /\ PassedOverIsAbandoned
UnknownIsAbandonedBy == BackersHavePromised /\ LeadersAreBacked /\ UnknownIsUnaccepted
KeepsOneCommandBy ==
    LeadersKnowTheirOwn /\ ReportsAreProposals /\ KnownIsDecided /\ KnownIsCommitted /\ DecidedStays /\ Base!ProposalsAreUnique
KeepsPreparedBy == BackersHavePromised /\ LeadersAreBacked
KeepsEarlierBy ==
    /\ KnownIsCommitted /\ OthersAreAbandoned /\ UnknownIsAbandoned /\ ReportsAreProposals
    /\ Base!ProposalsAreUnique /\ Base!ProposalsRespectEarlier
AppliedIsCommittedBy == KnownIsCommitted
AgreementBy == Base!Agreement
ConsistencyBy == AppliedIsCommitted /\ Agreement
=============================================================================
