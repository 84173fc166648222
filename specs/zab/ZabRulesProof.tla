---------------------------- MODULE ZabRulesProof ---------------------------
(***************************************************************************)
(* Why Zab's rules are safe for any number of servers, epochs and          *)
(* transactions: an invariant that holds at the start, that no step can    *)
(* break, and that implies the properties. `./quorate prove zab-rules`     *)
(* shows all three.                                                        *)
(***************************************************************************)
EXTENDS ZabRules

Quorums == {Q \in SUBSET Node : IsQuorum(Q)}

\* What the guards have checked stays true.
AcceptsAreSingle == \A a, b \in accepts : a.by = b.by /\ a.epoch = b.epoch => a.for = b.for
ReportsHideNothing ==
    \A a \in accepts, u \in Epoch : u < a.epoch /\ acked[a.by][u] >= 0 => ~IsLater(At(u, acked[a.by][u]), a.last)
ReportsAreAdopted == \A a \in accepts : Adopted(a.last, a.epoch) /\ a.last.index <= Len(led[a.last.currentEpoch])
Supported(c, e) == IsQuorum({a.by : a \in {a \in accepts : a.epoch = e /\ a.for = c}})
LeadersAreElected == \A l \in leaders : l.epoch > 0 /\ Supported(l.node, l.epoch)
AcksExist == \A n \in Node, e \in Epoch : acked[n][e] # -1 => HasLeader(e) /\ acked[n][e] \in 0..Len(led[e])
CommitsAreReplicated ==
    \A c \in commits : HasLeader(c.epoch) /\ IsPrefix(c.history, led[c.epoch]) /\ Replicated(c.epoch, Len(c.history))
PrimariesAreEstablished == \A e \in Epoch : Len(led[e]) > initial[e] => Established(e)

OnlyLeadersHaveHistories == \A e \in Epoch : initial[e] <= Len(led[e]) /\ (Len(led[e]) > 0 => HasLeader(e))

\* A leader's history has transactions of earlier epochs, in order, and then its own.
EpochsGrow ==
    \A e \in Epoch : \A i, j \in DOMAIN led[e] :
        /\ IF i <= initial[e] THEN led[e][i].epoch < e ELSE led[e][i].epoch = e
        /\ i <= j => led[e][i].epoch <= led[e][j].epoch

\* Up to a transaction, a history equals that of the primary that broadcast it.
HistoriesAreCopies ==
    \A e \in Epoch : \A i \in DOMAIN led[e] :
        LET u == led[e][i].epoch IN i <= Len(led[u]) /\ \A j \in 1..i : led[e][j] = led[u][j]

\* No quorum has acknowledged the first i transactions in epoch u, and none ever will: each has a
\* member that has moved on without them.
IsDead(u, i) == \A Q \in Quorums : \E a \in accepts : a.by \in Q /\ a.epoch > u /\ acked[a.by][u] < i

\* The heart of the proof. A later leader starts with each transaction of the leader of u, unless
\* it is dead. And it has no older transaction that u left out, unless all of epoch u is dead.
Inherits(e, u, i) == i <= initial[e] /\ led[e][i] = led[u][i]
Revives(e, u, i) == i > initial[u] /\ led[e][i].epoch < u

LostIsDead ==
    \A l \in leaders, u \in Epoch : \A i \in DOMAIN led[u] : u < l.epoch /\ ~Inherits(l.epoch, u, i) => IsDead(u, i)
RevivedIsDead ==
    \A l, m \in leaders : \A i \in DOMAIN led[l.epoch] :
        m.epoch < l.epoch /\ Revives(l.epoch, m.epoch, i) => IsDead(m.epoch, 0)

Inductive ==
    /\ TypeOK /\ AcceptsAreSingle /\ ReportsHideNothing /\ ReportsAreAdopted /\ LeadersAreElected /\ AcksExist
    /\ CommitsAreReplicated /\ PrimariesAreEstablished /\ OnlyLeadersHaveHistories /\ EpochsGrow
    /\ HistoriesAreCopies /\ LostIsDead /\ RevivedIsDead

\* May this report become the initial history?
Wins(a) == LatestOfQuorum(a.for, a.epoch, a.last)

\* Two quorums that accept an epoch share a server. So only an epoch without a leader can get one.
OneWinner == \A l \in leaders, c \in Node : Supported(c, l.epoch) => c = l.node
EpochIsVacant == \A a \in accepts : Wins(a) /\ LeadsOnce(a.for, a.epoch) => ~HasLeader(a.epoch) /\ Len(led[a.epoch]) = 0

\* Each quorum has a member that has accepted the epoch, and has told all that it will ever
\* acknowledge in earlier ones. So a winning history loses or revives only what is dead.
QuorumsHaveMovedOn == \A l \in leaders, Q \in Quorums : \E a \in accepts : a.by \in Q /\ a.epoch = l.epoch
UnreportedIsDead ==
    \A a \in accepts, u \in Epoch : \A i \in 0..Len(led[u]) :
        Wins(a) /\ u < a.epoch /\ IsLater(At(u, i), a.last) => IsDead(u, i)
WinnersLoseNothing ==
    \A a \in accepts, u \in Epoch : \A i \in DOMAIN led[u] :
        Wins(a) /\ u < a.epoch /\ ~(i <= a.last.index /\ led[a.last.currentEpoch][i] = led[u][i]) => IsDead(u, i)
WinnersReviveNothing ==
    \A a \in accepts, l \in leaders : \A i \in 1..a.last.index :
        Wins(a) /\ l.epoch < a.epoch /\ Revives(a.last.currentEpoch, l.epoch, i) => IsDead(l.epoch, 0)

\* What a quorum has acknowledged is not dead.
CommitsStay ==
    \A c \in commits, l \in leaders : \A i \in DOMAIN c.history : c.epoch < l.epoch => Inherits(l.epoch, c.epoch, i)
LossesStay ==
    \A c \in commits, l \in leaders : \A i \in DOMAIN led[l.epoch] : c.epoch < l.epoch => ~Revives(l.epoch, c.epoch, i)

Lemmas ==
    /\ OneWinner /\ EpochIsVacant /\ QuorumsHaveMovedOn /\ UnreportedIsDead /\ WinnersLoseNothing
    /\ WinnersReviveNothing /\ CommitsStay /\ LossesStay

Safety == OneLeaderPerEpoch /\ Agreement /\ LocalPrimaryOrder /\ GlobalPrimaryOrder /\ PrimaryIntegrity

-----------------------------------------------------------------------------
\* Hints for the solver: what each claim needs besides itself. They are not trusted.
ReportsAreAdoptedBy == EpochIsVacant
LeadersAreElectedBy == ReportsAreAdopted
AcksExistBy == EpochIsVacant
CommitsAreReplicatedBy == EpochIsVacant
PrimariesAreEstablishedBy == ReportsAreAdopted
OnlyLeadersHaveHistoriesBy == ReportsAreAdopted
EpochsGrowBy == ReportsAreAdopted /\ OnlyLeadersHaveHistories
HistoriesAreCopiesBy == EpochIsVacant /\ ReportsAreAdopted
LostIsDeadBy == EpochIsVacant /\ QuorumsHaveMovedOn /\ WinnersLoseNothing /\ AcksExist
RevivedIsDeadBy == EpochIsVacant /\ QuorumsHaveMovedOn /\ WinnersReviveNothing /\ AcksExist
OneWinnerBy == AcceptsAreSingle /\ LeadersAreElected
EpochIsVacantBy == OneWinner /\ OnlyLeadersHaveHistories
QuorumsHaveMovedOnBy == LeadersAreElected
UnreportedIsDeadBy == ReportsHideNothing
WinnersLoseNothingBy == ReportsAreAdopted /\ UnreportedIsDead /\ LostIsDead
WinnersReviveNothingBy == ReportsAreAdopted /\ UnreportedIsDead /\ RevivedIsDead /\ EpochsGrow
CommitsStayBy == CommitsAreReplicated /\ LostIsDead /\ OnlyLeadersHaveHistories
LossesStayBy == CommitsAreReplicated /\ RevivedIsDead
OneLeaderPerEpochBy == OneWinner /\ LeadersAreElected
AgreementBy == CommitsAreReplicated /\ CommitsStay /\ OnlyLeadersHaveHistories
LocalPrimaryOrderBy == CommitsAreReplicated /\ HistoriesAreCopies /\ EpochsGrow
GlobalPrimaryOrderBy == CommitsAreReplicated /\ EpochsGrow
PrimaryIntegrityBy ==
    /\ PrimariesAreEstablished /\ CommitsAreReplicated /\ CommitsStay /\ LossesStay
    /\ OnlyLeadersHaveHistories /\ EpochsGrow
=============================================================================
