-------------------------- MODULE ZabReadRulesProof -------------------------
(***************************************************************************)
(* Why reads are linearizable, also while disks are replaced.              *)
(*                                                                         *)
(* A read can only miss the commit of a later leader. A quorum had         *)
(* accepted that leader's epoch when the read began, so none of them       *)
(* answers that round.                                                     *)
(***************************************************************************)
EXTENDS ZabReadRules, FiniteSets

Base == INSTANCE ZabLogRulesProof

ASSUME Node \subseteq Server /\ IsFiniteSet(Node) /\ Epoch \subseteq Nat /\ 0 \in Epoch

RoundsHaveBegun ==
    /\ \A e \in Epoch : confirmed[e] <= round[e] /\ \A n \in Node : answered[n][e] <= round[e]
    /\ \A read \in reads : Rules!HasLeader(read.epoch)
LeadersKnowTheirCommits ==
    \A n \in Node, e \in Epoch : Logs!Leads(n, e) =>
        /\ role[n] = "Primary" => initial[e] <= delivered[n]
        /\ \A c \in commits : c.epoch = e => Len(c.history) <= delivered[n]

HasLeft(n, e) == \E a \in accepts : a.by = n /\ a.epoch > e

StaleReadsAreBlocked ==
    \A n \in Node, read \in reads :
        Logs!Leads(n, read.epoch) /\ read.floor > delivered[n] =>
            /\ confirmed[read.epoch] < read.round
            /\ Rules!IsQuorum({p \in Node : HasLeft(p, read.epoch) /\ answered[p][read.epoch] < read.round})

Inductive == TypeOK /\ RoundsHaveBegun /\ LeadersKnowTheirCommits /\ StaleReadsAreBlocked

StaleIsOvertaken ==
    \A n \in Node, c \in commits :
        role[n] = "Primary" /\ Len(c.history) > delivered[n] => Rules!IsQuorum({p \in Node : HasLeft(p, acceptedEpoch[n])})

Lemmas == StaleIsOvertaken

Safety == ReadsLinearizable

-----------------------------------------------------------------------------
\* Hints for the solver: what each claim needs besides itself. They are not trusted.
BaseSpecBy == TypeOK
RoundsHaveBegunBy == Base!LeadersHoldAll
LeadersKnowTheirCommitsBy ==
    Base!LeadersHoldAll /\ Base!EpochIsVacant /\ Base!Base!OneLeaderPerEpoch /\ Base!Base!CommitsAreReplicated
StaleReadsAreBlockedBy ==
    RoundsHaveBegun /\ StaleIsOvertaken /\ Base!LeadersHoldAll /\ Base!EpochIsVacant /\ Base!EpochsSurvive /\ Base!Base!OneLeaderPerEpoch
StaleIsOvertakenBy ==
    /\ LeadersKnowTheirCommits /\ Base!LeadersHoldAll /\ Base!CommitsAreInitial /\ Base!Base!CommitsAreReplicated
    /\ Base!Base!LeadersAreElected
ReadsLinearizableBy == StaleReadsAreBlocked
=============================================================================
