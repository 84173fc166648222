---------------------- MODULE MultiPaxosReadRulesProof ----------------------
(***************************************************************************)
(* Why reads are linearizable, also while disks are replaced.              *)
(*                                                                         *)
(* An earlier leader's commit is within the reader's floor. A later leader *)
(* has a quorum that had left the reader's ballot when the read began, so  *)
(* none of them answers that round.                                        *)
(***************************************************************************)
EXTENDS MultiPaxosReadRules, FiniteSets

Base == INSTANCE MultiPaxosLogRulesProof

ASSUME IsFiniteSet(Node) /\ Ballot \subseteq Nat \ {0} /\ Slot \subseteq Nat \ {0} /\ Round \subseteq Nat
ASSUME Owner \in [Ballot -> Node]

RoundsHaveBegun ==
    /\ confirmed \subseteq rounds /\ \A a \in answers : [ballot |-> a.ballot, round |-> a.round] \in rounds
    /\ \A read \in reads : \E l \in leaders : l.ballot = read.ballot
CommitsAreAnnounced ==
    \A c \in commits : \E p \in proposals :
        p.slot = c.slot /\ Rules!Chosen(p) /\ [ballot |-> p.ballot, commitIndex |-> p.slot] \in heartbeats
LeadersKnowTheirCommits ==
    \A m \in heartbeats :
        /\ \E l \in leaders : l.ballot = m.ballot
        /\ \A n \in Node : Logs!Leads(n, m.ballot) => m.commitIndex <= Len(applied[n])

IsWithinFloor(i, b) == \E l \in leaders : l.ballot = b /\ i <= l.floor

StaleReadsAreBlocked ==
    \A n \in Node, read \in reads :
        Logs!Leads(n, read.ballot) /\ read.slot > Len(applied[n]) =>
            \/ IsWithinFloor(read.slot, read.ballot)
            \/ Rules!IsQuorum({p \in Node : promised[p] > read.ballot /\ ~HasAnswered(p, read)})

Inductive ==
    /\ TypeOK /\ RoundsHaveBegun /\ CommitsAreAnnounced /\ LeadersKnowTheirCommits /\ StaleReadsAreBlocked
    /\ ReadsLinearizable

ChosenIsWithinFloor == \A p \in proposals, l \in leaders : Rules!Chosen(p) /\ p.ballot < l.ballot => p.slot <= l.floor
StaleIsOvertaken ==
    \A n \in Node, c \in commits :
        role[n] = "Leader" /\ c.slot > Len(applied[n]) =>
            IsWithinFloor(c.slot, ballot[n]) \/ \E p \in proposals : p.ballot > ballot[n]

Lemmas == ChosenIsWithinFloor /\ StaleIsOvertaken

Safety == ReadsLinearizable

-----------------------------------------------------------------------------
\* Hints for the solver: what each claim needs besides itself. They are not trusted.
BaseSpecBy == TypeOK
RoundsHaveBegunBy == Base!LeadersAreKnown
CommitsAreAnnouncedBy == TypeOK
LeadersKnowTheirCommitsBy == Base!LeadersAreKnown /\ Base!OwnersLead
StaleReadsAreBlockedBy ==
    RoundsHaveBegun /\ StaleIsOvertaken /\ Base!OwnersLead /\ Base!BallotsSurvive /\ Base!Base!ProposalsArePrepared
ReadsLinearizableBy == RoundsHaveBegun /\ StaleReadsAreBlocked /\ Base!OwnersLead
ChosenIsWithinFloorBy == Base!PassedOverIsAbandoned /\ Base!Base!ChosenIsNotAbandoned
StaleIsOvertakenBy == CommitsAreAnnounced /\ LeadersKnowTheirCommits /\ ChosenIsWithinFloor /\ Base!LeadersAreKnown
=============================================================================
