-------------------------- MODULE ZabLogRulesProof --------------------------
(***************************************************************************)
(* Why servers that forget still keep the rules of Zab.                    *)
(*                                                                         *)
(* Two voters know each epoch that counts, so a new disk does not start    *)
(* before it. A server's history is a prefix of its leader's. It has all   *)
(* that the server has acknowledged, and so has any history that is        *)
(* offered to it.                                                          *)
(***************************************************************************)
EXTENDS ZabLogRules, FiniteSets

Base == INSTANCE ZabRulesProof

ASSUME Node \subseteq Server /\ IsFiniteSet(Node) /\ Epoch \subseteq Nat /\ 0 \in Epoch

\* Step 1. Epochs outlive disks, so nobody accepts or leads one twice.
EpochsSurvive ==
    \A a \in accepts :
        /\ a.epoch <= acceptedEpoch[a.by] /\ a.epoch <= acceptedEpoch[a.for]
        /\ \A p \in Node \ {a.by} : \E q \in Node \ {a.by} : a.epoch <= acceptedEpoch[q]
NothingIsAhead ==
    /\ \A m \in invitations : m.epoch <= acceptedEpoch[m.from]
    /\ \A n \in Server : currentEpoch[n] <= acceptedEpoch[n]
    /\ \A n \in Node, e \in Epoch : acked[n][e] >= 0 => e <= acceptedEpoch[n]
CandidatesAreNew ==
    \A n \in Server :
        /\ role[n] # "Follower" => n \in Node /\ offered[n] = NoOffer
        /\ role[n] \in {"Candidate", "Elected"} => currentEpoch[n] < acceptedEpoch[n] /\ Rules!LeadsOnce(n, acceptedEpoch[n])
        /\ role[n] = "Candidate" => Rules!NewEpoch(n, acceptedEpoch[n])
LeadersHoldAll ==
    \A n \in Server, e \in Epoch : role[n] \in {"Leader", "Primary"} /\ acceptedEpoch[n] = e =>
        /\ [node |-> n, epoch |-> e] \in leaders /\ currentEpoch[n] = e /\ Len(history[n]) = Len(led[e])
        /\ role[n] = "Primary" => Rules!Established(e)

\* Step 2. Histories and offers.
IsAdopted(p) ==
    LET e == p.currentEpoch IN (e = 0 \/ Rules!HasLeader(e)) /\ initial[e] <= p.index /\ p.index <= Len(led[e])

PositionsExist == \A n \in Server : IsAdopted(Last(n)) /\ IsAdopted(offered[n]) /\ (n \in replaced => currentEpoch[n] = 0)
HistoriesAreLed == \A n \in Server : Rules!IsPrefix(history[n], led[currentEpoch[n]])
HistoriesHideNothing == \A n \in Node \ replaced : Rules!HidesNothing(n, Last(n))
OffersHideNothing ==
    \A n \in Server :
        LET e == offered[n].currentEpoch
        IN  /\ e = currentEpoch[n] => Len(history[n]) <= offered[n].index
            /\ n \in Node => acked[n][e] <= offered[n].index

\* Step 3. A server delivers only the commits of its current epoch, or of earlier ones.
IsCommitted(e, i) == i = 0 \/ \E c \in commits : c.epoch <= e /\ i <= Len(c.history)

AnnouncedIsCommitted == \A e \in Epoch : IsCommitted(e, announced[e])
DeliveriesAreBacked ==
    \A n \in Server :
        /\ compacted[n] <= delivered[n] /\ IsCommitted(currentEpoch[n], delivered[n])
        /\ delivered[n] <= Len(history[n]) \/ IsCommitted(currentEpoch[n] - 1, delivered[n])

Inductive ==
    /\ TypeOK /\ EpochsSurvive /\ NothingIsAhead /\ CandidatesAreNew /\ LeadersHoldAll /\ PositionsExist
    /\ HistoriesAreLed /\ HistoriesHideNothing /\ OffersHideNothing /\ AnnouncedIsCommitted /\ DeliveriesAreBacked

-----------------------------------------------------------------------------
LeadersWereAccepted == \A l \in leaders : l.epoch > 0 /\ \E a \in accepts : a.for = l.node /\ a.epoch = l.epoch
FirstEpochIsEmpty == Len(led[0]) = 0 /\ initial[0] = 0 /\ \A n \in Node : acked[n][0] = -1
EpochIsVacant ==
    \A a \in accepts :
        role[a.for] \in {"Candidate", "Elected"} /\ acceptedEpoch[a.for] = a.epoch /\ Base!Wins(a) =>
            /\ a.epoch > 0 /\ ~Rules!HasLeader(a.epoch) /\ Len(led[a.epoch]) = 0
            /\ a.last.index <= Len(led[a.last.currentEpoch])
ZxidsSuffice ==
    \A n \in Server, e \in Epoch : \A k \in DOMAIN history[n] \cap DOMAIN led[e] :
        history[n][k].epoch = led[e][k].epoch => \A i \in 1..k : history[n][i] = led[e][i]
CommitsAreInitial == \A c \in commits, l \in leaders : c.epoch < l.epoch => Len(c.history) <= initial[l.epoch]
CommitsAreLed == \A c \in commits, l \in leaders : c.epoch <= l.epoch => Rules!IsPrefix(c.history, led[l.epoch])
DeliveredIsHeld == \A n \in Server : delivered[n] <= Len(history[n])
DeliveredIsOffered == \A n \in Server : offered[n].currentEpoch = acceptedEpoch[n] => delivered[n] <= offered[n].index

Lemmas ==
    /\ LeadersWereAccepted /\ FirstEpochIsEmpty /\ EpochIsVacant /\ ZxidsSuffice /\ CommitsAreInitial /\ CommitsAreLed
    /\ DeliveredIsHeld /\ DeliveredIsOffered

Safety == DeliveredIsCommitted /\ Agreement /\ PrimaryIntegrity /\ SnapshotsKept

-----------------------------------------------------------------------------
\* Hints for the solver: what each claim needs besides itself. They are not trusted.
BaseSpecBy == EpochsSurvive /\ NothingIsAhead /\ CandidatesAreNew /\ LeadersHoldAll /\ PositionsExist /\ HistoriesHideNothing
EpochsSurviveBy == NothingIsAhead /\ CandidatesAreNew
NothingIsAheadBy == EpochsSurvive /\ LeadersWereAccepted /\ Base!AcksExist
CandidatesAreNewBy == EpochsSurvive /\ NothingIsAhead /\ LeadersWereAccepted
LeadersHoldAllBy == CandidatesAreNew /\ EpochIsVacant /\ Base!OneLeaderPerEpoch
PositionsExistBy == LeadersHoldAll /\ EpochIsVacant /\ FirstEpochIsEmpty
HistoriesAreLedBy == LeadersHoldAll /\ EpochIsVacant /\ PositionsExist /\ ZxidsSuffice
HistoriesHideNothingBy ==
    NothingIsAhead /\ LeadersHoldAll /\ EpochIsVacant /\ PositionsExist /\ OffersHideNothing /\ FirstEpochIsEmpty /\ Base!AcksExist
OffersHideNothingBy ==
    CandidatesAreNew /\ LeadersHoldAll /\ PositionsExist /\ FirstEpochIsEmpty /\ LeadersWereAccepted /\ Base!AcksExist
AnnouncedIsCommittedBy == NothingIsAhead /\ DeliveriesAreBacked
DeliveriesAreBackedBy == NothingIsAhead /\ CandidatesAreNew /\ LeadersHoldAll /\ AnnouncedIsCommitted /\ DeliveredIsOffered
LeadersWereAcceptedBy == Base!LeadersAreElected
FirstEpochIsEmptyBy == LeadersWereAccepted /\ Base!OnlyLeadersHaveHistories /\ Base!AcksExist
EpochIsVacantBy == CandidatesAreNew /\ Base!EpochIsVacant /\ Base!ReportsAreAdopted
ZxidsSufficeBy == HistoriesAreLed /\ Base!HistoriesAreCopies
CommitsAreInitialBy == Base!CommitsStay
CommitsAreLedBy == CommitsAreInitial /\ Base!CommitsStay /\ Base!CommitsAreReplicated /\ Base!OnlyLeadersHaveHistories
DeliveredIsHeldBy == DeliveriesAreBacked /\ PositionsExist /\ CommitsAreInitial
DeliveredIsOfferedBy ==
    NothingIsAhead /\ DeliveriesAreBacked /\ DeliveredIsHeld /\ PositionsExist /\ OffersHideNothing /\ CommitsAreInitial
DeliveredIsCommittedBy ==
    DeliveriesAreBacked /\ DeliveredIsHeld /\ PositionsExist /\ HistoriesAreLed /\ CommitsAreLed /\ FirstEpochIsEmpty
AgreementBy == Base!Agreement
PrimaryIntegrityBy == Base!PrimaryIntegrity
SnapshotsKeptBy ==
    /\ NothingIsAhead /\ DeliveriesAreBacked /\ DeliveredIsHeld /\ DeliveredIsOffered /\ PositionsExist /\ HistoriesAreLed
    /\ CommitsAreLed /\ FirstEpochIsEmpty
=============================================================================
