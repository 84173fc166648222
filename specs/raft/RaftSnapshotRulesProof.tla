----------------------- MODULE RaftSnapshotRulesProof -----------------------
(***************************************************************************)
(* Why snapshots keep all of Figure 3. They cover only committed entries,  *)
(* which the leader has, too. So the skipped check would succeed, and a    *)
(* snapshot acts like an AppendEntries with all its entries.               *)
(***************************************************************************)
EXTENDS RaftSnapshotRules

Base == INSTANCE RaftLogRulesProof

ASSUME Term \subseteq Nat \ {0} /\ Index \subseteq Nat /\ InitialConfig \in Config
ASSUME Quorums \in [Config -> SUBSET SUBSET Node]
ASSUME \A config \in Config : Rules!Overlap(config, config)

Inductive == TypeOK /\ SnapshotsAreCommitted

SendersHoldApplied ==
    \A n \in Node, t \in Term :
        /\ commitIndex[n] <= Len(log[n])
        /\ t = term[n] /\ Len(led[t]) > 0 =>
              commitIndex[n] <= Len(led[t]) /\ \A i \in 1..commitIndex[n] : log[n][i] = led[t][i]

Lemmas == SendersHoldApplied

Safety == SnapshotsAreCommitted
StepSafety == SnapshotsOnlyGrow

-----------------------------------------------------------------------------
\* Hints for the solver: what each claim needs besides itself. They are not trusted.
SendersHoldAppliedBy == Base!AppliedIsCommitted /\ Base!LeadersHoldApplied /\ Base!Base!OnlyLeadersHaveLogs
BaseSpecBy == SnapshotsAreCommitted /\ SendersHoldApplied /\ Base!OneTermTellsAll
=============================================================================
