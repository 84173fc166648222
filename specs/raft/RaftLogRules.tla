---------------------------- MODULE RaftLogRules ----------------------------
(***************************************************************************)
(* How a node keeps the rules of RaftRules.tla with what it knows itself:  *)
(* its term, its role, its vote, its log and its commit index. Read those  *)
(* rules first. RaftLogRulesProof.tla proves the five properties of the    *)
(* paper's Figure 3, about any two nodes.                                  *)
(*                                                                         *)
(* There is no network. Instead, all that was ever sent can arrive at any  *)
(* time, and again: any request or vote, any acknowledgement, and any part *)
(* of a leader's log with any commit index that this leader has had.       *)
(*                                                                         *)
(* Sections of Ongaro and Ousterhout (2014) are cited as §.                *)
(***************************************************************************)
EXTENDS Naturals, Sequences

CONSTANTS Node, Command, Term, Index, Config, InitialConfig, Quorums

VARIABLES
    votes, leaders, led, acked, commits,    \* the promises, as in RaftRules.tla
    term, log, commitIndex,                 \* of each node
    standing, leading,                      \* the nodes that are candidates, and leaders
    requests,                               \* every request for votes
    announced                               \* announced[t]: the commit index of the leader of term t

Rules == INSTANCE RaftRules

promises == <<votes, leaders, led, acked, commits>>
vars == <<promises, term, log, commitIndex, standing, leading, requests, announced>>

TypeOK ==
    /\ term \in [Node -> Term \cup {0}] /\ log \in [Node -> Rules!Log] /\ commitIndex \in [Node -> Nat]
    /\ standing \subseteq Node /\ leading \subseteq Node /\ announced \in [Term -> Nat]
    /\ requests \subseteq [for : Node, term : Term, last : [term : Nat, index : Nat]]

Min(a, b) == IF a < b THEN a ELSE b
Max(a, b) == IF a > b THEN a ELSE b
TermAt(entries, i) == IF i = 0 THEN 0 ELSE entries[i].term

Init ==
    /\ Rules!Init
    /\ term = [n \in Node |-> 0] /\ log = [n \in Node |-> <<>>] /\ commitIndex = [n \in Node |-> 0]
    /\ standing = {} /\ leading = {} /\ requests = {} /\ announced = [t \in Term |-> 0]

-----------------------------------------------------------------------------
\* Node n hears of a later term t (§5.1), or begins it as a candidate (§5.2).
IsLater(n, t) == t > term[n]

Enter(n, t) ==
    /\ IsLater(n, t)
    /\ term' = [term EXCEPT ![n] = t] /\ leading' = leading \ {n}
    /\ UNCHANGED <<promises, log, commitIndex, announced>>

Adopt(n, t) == Enter(n, t) /\ standing' = standing \ {n} /\ UNCHANGED requests

Stand(n, t) ==
    /\ Enter(n, t) /\ standing' = standing \cup {n}
    /\ requests' = requests \cup {[for |-> n, term |-> t, last |-> Rules!End(log[n])]}

\* Node n votes in its term, once, and for a log that is at least as up to date as its own (§5.4.1).
IsCurrent(n, t) == t = term[n]
IsRequested(c, t, last) == [for |-> c, term |-> t, last |-> last] \in requests
OneVote(n, c, t) == ~ \E v \in votes : v.by = n /\ v.term = t /\ v.for # c
UpToDate(n, last) == Rules!Reaches(last, TermAt(log[n], Len(log[n])), Len(log[n]))

Vote(n, c, t, last) ==
    /\ IsCurrent(n, t) /\ IsRequested(c, t, last) /\ OneVote(n, c, t) /\ UpToDate(n, last)
    /\ votes' = votes \cup {[by |-> n, for |-> c, term |-> t, last |-> last]}
    /\ UNCHANGED <<leaders, led, acked, commits, term, log, commitIndex, standing, leading, requests, announced>>

\* Node n wins its term. It is still a candidate, so it has the log with which it asked for votes.
Stands(n) == n \in standing
Elected(n, t) ==
    \E Q \in Quorums[Rules!Latest(log[n])] : \A m \in Q : \E v \in votes : v.by = m /\ v.for = n /\ v.term = t

Lead(n, t) ==
    /\ IsCurrent(n, t) /\ Stands(n) /\ Elected(n, t)
    /\ standing' = standing \ {n} /\ leading' = leading \cup {n}
    /\ leaders' = leaders \cup {[node |-> n, term |-> t, length |-> Len(log[n]), voters |-> Rules!Voters(n, t, log[n])]}
    /\ led' = [led EXCEPT ![t] = log[n]] /\ announced' = [announced EXCEPT ![t] = commitIndex[n]]
    /\ UNCHANGED <<votes, acked, commits, term, log, commitIndex, requests>>

\* Leader n appends an entry to its log, and so to what it may send.
Leads(n, t) == n \in leading /\ t = term[n]

Extend(n, t, command, config, since) ==
    /\ Leads(n, t)
    /\ log' = [log EXCEPT ![n] = Append(@, [term |-> t, command |-> command, config |-> config, since |-> since])]
    /\ Rules!Extend(t, command, config, since)
    /\ UNCHANGED <<term, commitIndex, standing, leading, requests, announced>>

\* AppendEntries (§5.3): node n gets the entries p + 1 to k of the leader of term t, and a commit index.
\* It must have the entry before them. If one of them is new, they replace the rest of its log. If
\* not, it keeps the rest, because the message may be late. A leader takes this step when its own
\* entries have reached its disk.
Agrees(n, t, p) == p <= Len(log[n]) /\ TermAt(log[n], p) = TermAt(led[t], p)
HasAll(n, t, p, k) == k <= Len(log[n]) /\ \A i \in p + 1..k : log[n][i].term = led[t][i].term

Acknowledge(n, t, k, commit) ==
    /\ acked' = [acked EXCEPT ![n][t] = Max(k, @)]
    /\ commitIndex' = [commitIndex EXCEPT ![n] = Max(@, Min(commit, k))]
    /\ standing' = standing \ {n}
    /\ UNCHANGED <<votes, leaders, led, commits, term, leading, requests, announced>>

Receive(n, t, p, k, commit) ==
    /\ IsCurrent(n, t) /\ Agrees(n, t, p)
    /\ IF HasAll(n, t, p, k) THEN UNCHANGED log
       ELSE log' = [log EXCEPT ![n] = [i \in 1..k |-> IF i <= p THEN @[i] ELSE led[t][i]]]
    /\ Acknowledge(n, t, k, commit)

\* Leader n commits its log up to index i.
Commit(n, t, i) ==
    /\ Leads(n, t) /\ Rules!Commit(t, i)
    /\ commitIndex' = [commitIndex EXCEPT ![n] = Max(@, i)] /\ announced' = [announced EXCEPT ![t] = Max(@, i)]
    /\ UNCHANGED <<term, log, standing, leading, requests>>

\* Leader n changes the members. By its own commit index, the last change is committed, and so is an
\* entry of its term.
SmallChange(n, config) == Rules!Overlap(Rules!Latest(log[n]), config)
OneAtATime(n) == Rules!Since(log[n], Len(log[n])) <= commitIndex[n]
Established(n) == TermAt(log[n], commitIndex[n]) = term[n]

Reconfigure(n, t, command, config) ==
    /\ SmallChange(n, config) /\ OneAtATime(n) /\ Established(n)
    /\ Extend(n, t, command, config, Len(log[n]) + 1)

\* Node n steps down or restarts. It may forget commits, and keeps k entries. It can lose only those
\* of its term that it has not acknowledged: a leader sends them while it writes them (thesis, 10.2.1).
KeepsPromises(n, k) == \A i \in k + 1..Len(log[n]) : log[n][i].term = term[n] /\ acked[n][term[n]] < i

Restart(n, k, commit) ==
    /\ KeepsPromises(n, k)
    /\ log' = [log EXCEPT ![n] = SubSeq(@, 1, k)] /\ commitIndex' = [commitIndex EXCEPT ![n] = commit]
    /\ standing' = standing \ {n} /\ leading' = leading \ {n}
    /\ UNCHANGED <<promises, term, requests, announced>>

\* The steps that the later layers take as they are.
Idle == UNCHANGED vars
Act(n, t) ==
    \/ Adopt(n, t) \/ Stand(n, t) \/ Lead(n, t)
    \/ \E c \in Node, last \in Rules!Position : Vote(n, c, t, last)
    \/ \E command \in Command : Extend(n, t, command, Rules!Latest(log[n]), Rules!Since(log[n], Len(log[n])))
    \/ \E i \in DOMAIN log[n] : Commit(n, t, i)

Next == \E n \in Node, t \in Term :
    \/ Act(n, t)
    \/ \E k \in 0..Len(led[t]) : \E p \in 0..k, commit \in 0..announced[t] : Receive(n, t, p, k, commit)
    \/ \E command \in Command, config \in Config : Reconfigure(n, t, command, config)
    \/ \E commit \in 0..commitIndex[n] : \E k \in commit..Len(log[n]) : Restart(n, k, commit)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
\* Figure 3. At most one leader is ever elected in a term.
ElectionSafety == Rules!ElectionSafety /\ \A n, m \in leading : term[n] = term[m] => n = m

LeaderAppendOnly == [][\A n \in leading \cap leading' : Rules!IsPrefix(log[n], log'[n])]_vars

LogMatching ==
    \A n, m \in Node : \A i \in DOMAIN log[n] \cap DOMAIN log[m] :
        log[n][i].term = log[m][i].term => \A j \in 1..i : log[n][j] = log[m][j]

LeaderCompleteness == \A c \in commits, n \in leading : c.term < term[n] => Rules!IsPrefix(c.log, log[n])

\* No two nodes apply different entries at an index. Nor do they at different times: what a node
\* applies is part of a commit, and all commits that were ever made agree.
StateMachineSafety ==
    /\ \A n, m \in Node : \A i \in 1..Min(commitIndex[n], commitIndex[m]) : log[n][i] = log[m][i]
    /\ \A n \in Node : commitIndex[n] = 0 \/ \E c \in commits : Rules!IsPrefix(SubSeq(log[n], 1, commitIndex[n]), c.log)
    /\ Rules!Agreement
=============================================================================
