-------------------------- MODULE RaftSnapshotRules -------------------------
(***************************************************************************)
(* RaftLogRules.tla with snapshots (Ongaro's thesis, chapter 5).           *)
(*                                                                         *)
(* A snapshot stands for the first entries of a log. They stay in `log`,   *)
(* because the snapshot's state is a function of them. But a node need not *)
(* compare them with a leader's any more, and cannot take them for         *)
(* uncommitted.                                                            *)
(***************************************************************************)
EXTENDS Naturals, Sequences

CONSTANTS Node, Command, Term, Index, Config, InitialConfig, Quorums

VARIABLES
    votes, leaders, led, acked, commits, term, log, commitIndex, standing, leading, requests, announced,
    compacted   \* compacted[n]: how many entries the snapshot of n covers

Rules == INSTANCE RaftRules
Logs == INSTANCE RaftLogRules

vars == <<Logs!vars, compacted>>
Idle == Logs!Idle /\ UNCHANGED compacted

TypeOK == compacted \in [Node -> Nat]

Init == Logs!Init /\ compacted = [n \in Node |-> 0]

-----------------------------------------------------------------------------
\* Node n replaces its first i entries by a snapshot.
IsApplied(n, i) == i <= commitIndex[n]

Compact(n, i) == IsApplied(n, i) /\ compacted' = [compacted EXCEPT ![n] = i] /\ Logs!Idle

\* AppendEntries that begins inside the snapshot of n. It skips those entries, without any check.
IsCurrent(n, t) == Logs!IsCurrent(n, t)
IsInside(n, p) == p < compacted[n]

ReceiveInside(n, t, p, k, commit) ==
    /\ IsCurrent(n, t) /\ IsInside(n, p)
    /\ LET kept == Logs!Max(p, compacted[n])
       IN  IF Logs!HasAll(n, t, kept, k) THEN UNCHANGED log
           ELSE log' = [log EXCEPT ![n] = [i \in 1..k |-> IF i <= kept THEN @[i] ELSE led[t][i]]]
    /\ Logs!Acknowledge(n, t, k, commit) /\ UNCHANGED compacted

\* InstallSnapshot (figure 5.3): n gets a snapshot of k entries, which the leader of t has committed.
\* It keeps its later entries only if it has the last of these. It only acknowledges a late one.
IsAnnounced(t, k) == k <= announced[t]
IsLate(n, k) == k <= commitIndex[n]
KeepsRest(n, t, k) == Logs!Agrees(n, t, k)

Install(n, t, k) ==
    /\ IsCurrent(n, t) /\ IsAnnounced(t, k)
    /\ IF IsLate(n, k) THEN UNCHANGED <<log, compacted>>
       ELSE /\ compacted' = [compacted EXCEPT ![n] = k]
            /\ IF KeepsRest(n, t, k)
               THEN log' = [log EXCEPT ![n] = [i \in DOMAIN @ |-> IF i <= k THEN led[t][i] ELSE @[i]]]
               ELSE log' = [log EXCEPT ![n] = SubSeq(led[t], 1, k)]
    /\ Logs!Acknowledge(n, t, k, k)

\* All steps but a change of the members. After a restart, a node knows that its snapshot is committed.
Act(n, t) ==
    \/ Logs!Act(n, t) /\ UNCHANGED compacted
    \/ \E i \in compacted[n] + 1..Len(log[n]) : Compact(n, i)
    \/ \E k \in DOMAIN led[t] : Install(n, t, k)
    \/ \E k \in 0..Len(led[t]) : \E p \in 0..k, commit \in 0..announced[t] :
          ReceiveInside(n, t, p, k, commit) \/ (Logs!Receive(n, t, p, k, commit) /\ UNCHANGED compacted)
    \/ \E commit \in compacted[n]..commitIndex[n] : \E k \in commit..Len(log[n]) :
          Logs!Restart(n, k, commit) /\ UNCHANGED compacted

Next == \E n \in Node, t \in Term :
    \/ Act(n, t)
    \/ \E command \in Command, config \in Config : Logs!Reconfigure(n, t, command, config) /\ UNCHANGED compacted

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
SnapshotsAreCommitted == \A n \in Node : compacted[n] <= commitIndex[n]

\* No step takes back or changes an entry in a snapshot.
SnapshotsOnlyGrow ==
    [][\A n \in Node : Rules!IsPrefix(SubSeq(log[n], 1, compacted[n]), SubSeq(log[n], 1, compacted[n])')]_vars
=============================================================================
