------------------------- MODULE MultiPaxosLogRules -------------------------
(***************************************************************************)
(* How nodes keep MultiPaxosRules.tla with what they really have: one      *)
(* ballot, one proposal for each slot, and messages that may arrive late.  *)
(* They forget in two ways: a snapshot replaces their first slots, and a   *)
(* disk can be lost.                                                       *)
(*                                                                         *)
(* No guard reads the state of another node, except that of Replace. The   *)
(* sets `proposals` and `accepted` serve as the messages of phase 2. A     *)
(* leader accepts its own proposal like any other node, so it may send it  *)
(* before its own fsync.                                                   *)
(***************************************************************************)
EXTENDS Naturals, Sequences

CONSTANTS
    Node, Command, Ballot, Slot,
    Owner       \* Owner[b]: the node that may lead ballot b

VARIABLES
    promised, proposals, accepted, commits,
    ballot,     \* ballot[n]: the highest ballot on n's present disk
    role,       \* role[n]: see TypeOK
    backers,    \* backers[n]: the nodes whose promises candidate n has counted
    adopted,    \* adopted[n]: the proposals in these promises, and those that n has made as their leader
    log,        \* log[n]: the proposals on n's disk
    applied,    \* applied[n]: the commands that n knows to be chosen
    compacted,  \* compacted[n]: how many of these are in its snapshot
    promises,   \* messages of phase 1b, each for the slots after `after`
    told,       \* the proposals that these messages carry
    heartbeats, \* messages: a leader's commit index
    leaders,    \* messages: the last slot that a leader took over, called its floor
    snapshots   \* messages: the commands of the first slots

Rules == INSTANCE MultiPaxosRules

Idle == UNCHANGED <<promised, proposals, accepted, commits>>
SameRoles == UNCHANGED <<role, backers, adopted>>
SameData == UNCHANGED <<log, applied, compacted>>
Silent == UNCHANGED <<promises, told, heartbeats, leaders, snapshots>>
vars == <<Rules!vars, ballot, role, backers, adopted, log, applied, compacted, promises, told, heartbeats, leaders, snapshots>>

Index == Slot \cup {0}

TypeOK ==
    /\ ballot \in [Node -> Ballot \cup {0}] /\ role \in [Node -> {"Follower", "Candidate", "Leader", "Recovering"}]
    /\ backers \in [Node -> SUBSET Node] /\ adopted \in [Node -> SUBSET Rules!Proposal]
    /\ log \in [Node -> SUBSET Rules!Proposal] /\ applied \in [Node -> Seq(Command)] /\ compacted \in [Node -> Nat]
    /\ promises \subseteq [by : Node, ballot : Ballot, after : Nat]
    /\ told \subseteq [promise : [by : Node, ballot : Ballot, after : Nat], proposal : Rules!Proposal]
    /\ heartbeats \subseteq [ballot : Ballot, commitIndex : Nat] /\ leaders \subseteq [ballot : Ballot, floor : Nat]
    /\ snapshots \subseteq [ballot : Ballot, state : Seq(Command)]

Init ==
    /\ Rules!Init
    /\ ballot = [n \in Node |-> 0] /\ role = [n \in Node |-> "Follower"]
    /\ backers = [n \in Node |-> {}] /\ adopted = [n \in Node |-> {}]
    /\ log = [n \in Node |-> {}] /\ applied = [n \in Node |-> <<>>] /\ compacted = [n \in Node |-> 0]
    /\ promises = {} /\ told = {} /\ heartbeats = {} /\ leaders = {} /\ snapshots = {}

Become(n, next, nodes, known) ==
    role' = [role EXCEPT ![n] = next] /\ backers' = [backers EXCEPT ![n] = nodes] /\ adopted' = [adopted EXCEPT ![n] = known]

StepDown(n) == Become(n, IF role[n] = "Recovering" THEN "Recovering" ELSE "Follower", {}, {})
Leads(n, b) == role[n] = "Leader" /\ ballot[n] = b
Apply(n, p) == p.slot = Len(applied[n]) + 1 /\ applied' = [applied EXCEPT ![n] = Append(@, p.command)]

-----------------------------------------------------------------------------
\* Phase 1. Node n hears of a higher ballot, or begins one of its own. It must remember what it has
\* accepted to be a candidate, or to promise.
IsHigher(n, b) == b > ballot[n]
Owns(n, b) == Owner[b] = n
Remembers(n) == role[n] # "Recovering"

Adopt(n, b) == IsHigher(n, b) /\ ballot' = [ballot EXCEPT ![n] = b] /\ StepDown(n) /\ Idle /\ SameData /\ Silent

Stand(n, b) ==
    /\ IsHigher(n, b) /\ Owns(n, b) /\ Remembers(n)
    /\ ballot' = [ballot EXCEPT ![n] = b] /\ Become(n, "Candidate", {n}, log[n])
    /\ Idle /\ SameData /\ Silent

\* Node n reports its log after slot i. Compacted slots would look empty.
IsCurrent(n, b) == ballot[n] = b
CanTell(n, i) == compacted[n] <= i

Report(n, b, i) ==
    LET m == [by |-> n, ballot |-> b, after |-> i]
    IN  /\ IsCurrent(n, b) /\ Remembers(n) /\ CanTell(n, i)
        /\ promises' = promises \cup {m}
        /\ told' = told \cup {[promise |-> m, proposal |-> p] : p \in {p \in log[n] : p.slot > i}}
        /\ Idle /\ SameRoles /\ SameData /\ UNCHANGED <<ballot, heartbeats, leaders, snapshots>>

\* Candidate n counts a promise that covers all its open slots. Only now does the ghost `promised`
\* record it. Until a second node has the ballot, that could vanish with one disk.
IsOther(n, m) == m.by # n
Covers(n, m) == m.after <= Len(applied[n])

Count(n, m) ==
    /\ role[n] = "Candidate" /\ IsOther(n, m) /\ IsCurrent(n, m.ballot) /\ Covers(n, m)
    /\ Become(n, "Candidate", backers[n] \cup {m.by}, adopted[n] \cup {t.proposal : t \in {t \in told : t.promise = m}})
    /\ Rules!Promise(m.by, m.ballot) /\ SameData /\ Silent /\ UNCHANGED ballot

\* With a quorum, n leads. Nothing after its floor i was or can be chosen in a lower ballot.
IsBacked(n) == Rules!IsQuorum(backers[n])
IsFloor(n, i) == Len(applied[n]) <= i /\ \A p \in adopted[n] : p.slot <= i

Lead(n, b, i) ==
    /\ role[n] = "Candidate" /\ ballot[n] = b /\ IsBacked(n) /\ IsFloor(n, i)
    /\ role' = [role EXCEPT ![n] = "Leader"]
    /\ leaders' = leaders \cup {[ballot |-> b, floor |-> i]}
    /\ heartbeats' = heartbeats \cup {[ballot |-> b, commitIndex |-> Len(applied[n])]}
    /\ Rules!Promise(n, b) /\ SameData /\ UNCHANGED <<ballot, backers, adopted, promises, told, snapshots>>

-----------------------------------------------------------------------------
\* Phase 2. A leader proposes the chosen command if it knows it, and else that of the highest ballot.
TakesHighest(n, p) ==
    LET known == {q \in adopted[n] : q.slot = p.slot}
    IN  IF p.slot \in DOMAIN applied[n] THEN p.command = applied[n][p.slot]
        ELSE known = {} \/ \E h \in known : h.command = p.command /\ Rules!IsHighest(h, known)

Propose(n, p) ==
    /\ Leads(n, p.ballot) /\ TakesHighest(n, p)
    /\ proposals' = proposals \cup {p} /\ adopted' = [adopted EXCEPT ![n] = @ \cup {p}]
    /\ SameData /\ Silent /\ UNCHANGED <<promised, accepted, commits, ballot, role, backers>>

\* The proposal replaces an earlier one. In a compacted slot, n answers without storing it.
Accept(n, p) ==
    /\ IsCurrent(n, p.ballot)
    /\ accepted' = [accepted EXCEPT ![n] = @ \cup {p}]
    /\ log' = [log EXCEPT ![n] = {q \in @ \cup {p} : q.slot > compacted[n] /\ (q.slot = p.slot => q = p)}]
    /\ SameRoles /\ Silent /\ UNCHANGED <<promised, proposals, commits, ballot, applied, compacted>>

Commit(n, p) ==
    /\ Leads(n, p.ballot) /\ Apply(n, p) /\ Rules!Commit(p)
    /\ heartbeats' = heartbeats \cup {[ballot |-> p.ballot, commitIndex |-> p.slot]}
    /\ SameRoles /\ UNCHANGED <<ballot, log, compacted, promises, told, leaders, snapshots>>

\* A heartbeat has only a number. So a follower believes it only for that leader's own proposal.
IsAnnounced(p) == \E m \in heartbeats : m.ballot = p.ballot /\ p.slot <= m.commitIndex

Learn(n, p) ==
    /\ IsAnnounced(p) /\ Apply(n, p)
    /\ Idle /\ SameRoles /\ Silent /\ UNCHANGED <<ballot, log, compacted>>

\* Node n restarts, or only steps down. It still knows its first i commands.
Restart(n, i) ==
    /\ applied' = [applied EXCEPT ![n] = SubSeq(@, 1, i)] /\ StepDown(n)
    /\ Idle /\ Silent /\ UNCHANGED <<ballot, log, compacted>>

-----------------------------------------------------------------------------
\* Snapshots. The slots after a snapshot stay, because others may rely on them.
IsApplied(n, i) == i <= Len(applied[n])

Compact(n, i) ==
    /\ i > compacted[n] /\ IsApplied(n, i)
    /\ compacted' = [compacted EXCEPT ![n] = i] /\ log' = [log EXCEPT ![n] = {p \in @ : p.slot > i}]
    /\ Idle /\ SameRoles /\ Silent /\ UNCHANGED <<ballot, applied>>

Send(n, b, i) ==
    /\ ballot[n] = b
    /\ snapshots' = snapshots \cup {[ballot |-> b, state |-> SubSeq(applied[n], 1, i)]}
    /\ Idle /\ SameRoles /\ SameData /\ UNCHANGED <<ballot, promises, told, heartbeats, leaders>>

\* An old leader must first adopt the sender's ballot. Otherwise it would announce slots as chosen
\* in which its own proposals have lost.
IsNews(n, m) == m.ballot <= ballot[n] /\ Len(m.state) > Len(applied[n])

Install(n, m) ==
    /\ IsNews(n, m) /\ applied' = [applied EXCEPT ![n] = m.state]
    /\ Idle /\ SameRoles /\ Silent /\ UNCHANGED <<ballot, log, compacted>>

-----------------------------------------------------------------------------
\* A lost disk. Node n starts again above the ballots that all others have at one instant. Its old
\* messages may still arrive, except for promises that it could now make a second time. The rules
\* assume both. A server asks the others after they have closed its old connections.
IsAboveOthers(n, b) == \A p \in Node \ {n} : ballot[p] < b
MayArrive(m, n, b) == m.by = n => m.ballot < b

Replace(n, b) ==
    /\ Node # {n} /\ IsAboveOthers(n, b)
    /\ ballot' = [ballot EXCEPT ![n] = b] /\ Become(n, "Recovering", {}, {})
    /\ log' = [log EXCEPT ![n] = {}] /\ applied' = [applied EXCEPT ![n] = <<>>] /\ compacted' = [compacted EXCEPT ![n] = 0]
    /\ promises' = {m \in promises : MayArrive(m, n, b)} /\ told' = {t \in told : MayArrive(t.promise, n, b)}
    /\ Idle /\ UNCHANGED <<heartbeats, leaders, snapshots>>

\* It accepts proposals at once. It promises again when it holds all that a later leader took over.
Holds(n, i) == i <= compacted[n] \/ \E p \in log[n] : p.slot = i
HasCaughtUp(n, l) == \A i \in 1..l.floor : Holds(n, i)

Recover(n, l) ==
    /\ role[n] = "Recovering" /\ IsCurrent(n, l.ballot) /\ HasCaughtUp(n, l)
    /\ Become(n, "Follower", {}, {}) /\ Idle /\ SameData /\ Silent /\ UNCHANGED ballot

Next == \E n \in Node :
    \/ \E b \in Ballot :
          \/ Adopt(n, b) \/ Stand(n, b) \/ Replace(n, b)
          \/ \E i \in Index : Report(n, b, i) \/ Lead(n, b, i)
          \/ \E i \in DOMAIN applied[n] : Send(n, b, i)
    \/ \E m \in promises : Count(n, m)
    \/ \E p \in Rules!Proposal : Propose(n, p)
    \/ \E p \in proposals : Accept(n, p) \/ Commit(n, p)
    \/ \E p \in log[n] : Learn(n, p)
    \/ \E i \in compacted[n]..Len(applied[n]) : Restart(n, i)
    \/ \E i \in Slot : Compact(n, i)
    \/ \E m \in snapshots : Install(n, m)
    \/ \E l \in leaders : Recover(n, l)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
\* A node applies the one command that was ever committed in a slot. This holds even if most disks
\* are lost, each replaced before the next; then the cluster may stop for good.
AppliedIsCommitted == \A n \in Node : \A i \in DOMAIN applied[n] : [slot |-> i, command |-> applied[n][i]] \in commits
Agreement == Rules!Agreement

\* So the logs and snapshots of any two nodes agree.
Consistency == \A n, p \in Node : \A i \in DOMAIN applied[n] \cap DOMAIN applied[p] : applied[n][i] = applied[p][i]
=============================================================================
