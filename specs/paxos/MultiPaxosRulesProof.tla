------------------------ MODULE MultiPaxosRulesProof ------------------------
(***************************************************************************)
(* Why the rules of Multi-Paxos are safe for any number of nodes, ballots  *)
(* and slots: an invariant that holds at the start, that no step can       *)
(* break, and that implies the properties. `./quorate prove                *)
(* multi-paxos-rules` shows all three.                                     *)
(***************************************************************************)
EXTENDS MultiPaxosRules

OnlyProposalsAreAccepted == \A n \in Node : accepted[n] \subseteq proposals

\* What the guards have checked stays true.
ProposalsAreUnique == \A p \in proposals : OneCommand(p)
ProposalsArePrepared == \A p \in proposals : Prepared(p.ballot)
CommitsAreChosen == \A c \in commits : \E p \in proposals : p.slot = c.slot /\ p.command = c.command /\ Chosen(p)

\* The heart of the proof. An abandoned proposal stays abandoned, because nodes keep their promises.
\* And if an old leader makes a proposal after p, it is abandoned from the start: the quorum that
\* has prepared p's ballot has moved on.
ProposalsRespectEarlier == \A p \in proposals : RespectsEarlier(p)

Inductive ==
    /\ TypeOK /\ OnlyProposalsAreAccepted /\ ProposalsAreUnique /\ ProposalsArePrepared
    /\ CommitsAreChosen /\ ProposalsRespectEarlier

\* Two quorums share a node.
ChosenIsNotAbandoned == \A p \in proposals : ~(Chosen(p) /\ Abandoned(p))

Lemmas == ChosenIsNotAbandoned

Safety == ChosenStays /\ Agreement /\ HighestSuffices

-----------------------------------------------------------------------------
\* Hints for the solver: what each claim needs besides itself. They are not trusted.
ProposalsRespectEarlierBy == OnlyProposalsAreAccepted /\ ProposalsArePrepared
ChosenStaysBy == ProposalsAreUnique /\ ProposalsRespectEarlier /\ ChosenIsNotAbandoned
AgreementBy == CommitsAreChosen /\ ChosenStays
HighestSufficesBy == ProposalsAreUnique /\ ProposalsRespectEarlier
=============================================================================
