------------------------------ MODULE RaftRules ------------------------------
(***************************************************************************)
(* The rules that every Raft must keep, and nothing else. There are no     *)
(* roles, timers, messages or retries here, only what nodes have promised: *)
(* their votes, and their acknowledgements of a leader's entries.          *)
(*                                                                         *)
(* Each action has a few named guards. Together they make Raft safe, for   *)
(* any number of nodes: RaftRulesProof.tla says why. Each of them is       *)
(* needed: a model without it violates a property.                         *)
(*                                                                         *)
(* The members are fixed, and no node loses its disk. The proof says       *)
(* nothing about a cluster whose members change.                           *)
(*                                                                         *)
(* After D. Ongaro and J. Ousterhout, "In Search of an Understandable      *)
(* Consensus Algorithm" (USENIX ATC 2014), whose sections are cited as §.  *)
(***************************************************************************)
EXTENDS Naturals, Sequences, FiniteSets

CONSTANTS Node, Command, Term, Index
ASSUME IsFiniteSet(Node) /\ Term \subseteq Nat \ {0} /\ Index \subseteq Nat

VARIABLES
    votes,      \* every vote ever granted; `last` is the end of the log that the candidate claimed
    leaders,    \* who has ever led which term
    led,        \* led[t]: the log of the leader of term t
    acked,      \* acked[n][t]: n has confirmed that it holds this many entries of led[t]
    commits     \* every log that a leader has ever declared committed, with the leader's term

vars == <<votes, leaders, led, acked, commits>>

Log == Seq([term : Term, command : Command])
Position == [term : Term \cup {0}, index : Index]

TypeOK ==
    /\ votes \subseteq [by : Node, for : Node, term : Term, last : Position]
    /\ leaders \subseteq [node : Node, term : Term]
    /\ led \in [Term -> Log]
    /\ acked \in [Node -> [Term -> Nat]]
    /\ commits \subseteq [term : Term, log : Log]

IsQuorum(S) == 2 * Cardinality(S) > Cardinality(Node)
IsPrefix(a, b) == Len(a) <= Len(b) /\ \A i \in DOMAIN a : a[i] = b[i]
End(log) == [term |-> IF Len(log) = 0 THEN 0 ELSE log[Len(log)].term, index |-> Len(log)]

\* Does the leader of term t have the entry that the leader of term u made at index i?
Has(t, u, i) == i \in DOMAIN led[t] /\ led[t][i].term = u

\* Node n must still hold an entry that it has acknowledged in term u, unless a later leader, up
\* to term t, lacks it. Only such a leader can have told n to drop it.
MustHold(n, u, i, t) ==
    /\ u < t /\ i <= acked[n][u] /\ Has(u, u, i)
    /\ \A l \in leaders : u < l.term /\ l.term <= t => Has(l.term, u, i)

Init ==
    /\ votes = {} /\ leaders = {} /\ commits = {}
    /\ led = [t \in Term |-> <<>>]
    /\ acked = [n \in Node |-> [t \in Term |-> 0]]

-----------------------------------------------------------------------------
\* Node n votes for candidate c in term t. It supports only one candidate in a term (§5.2), and
\* only one whose log is at least as up to date as what n must hold (§5.4.1).
OneVote(n, c, t) == \A v \in votes : v.by = n /\ v.term = t => v.for = c
UpToDate(last, n, t) ==
    \A u \in Term : \A i \in DOMAIN led[u] :
        MustHold(n, u, i, t) => last.term > u \/ (last.term = u /\ last.index >= i)

Vote(n, c, t, last) ==
    /\ OneVote(n, c, t) /\ UpToDate(last, n, t)
    /\ votes' = votes \cup {[by |-> n, for |-> c, term |-> t, last |-> last]}
    /\ UNCHANGED <<leaders, led, acked, commits>>

\* Candidate c begins to lead term t, with a log that it got from an earlier leader. A quorum has
\* voted for c with this very log (§5.2). After a restart, it cannot lead the same term again.
LeadsOnce(c, t) == [node |-> c, term |-> t] \notin leaders
OlderEntries(log, t) == End(log).term < t
Elected(c, t, log) == IsQuorum({v.by : v \in {v \in votes : v.term = t /\ v.for = c /\ v.last = End(log)}})

Lead(c, t, log) ==
    /\ LeadsOnce(c, t) /\ OlderEntries(log, t) /\ Elected(c, t, log)
    /\ leaders' = leaders \cup {[node |-> c, term |-> t]}
    /\ led' = [led EXCEPT ![t] = log]
    /\ UNCHANGED <<votes, acked, commits>>

\* Only a leader makes entries, and it only appends them (§5.3).
HasLeader(t) == \E l \in leaders : l.term = t

Extend(t, command) ==
    /\ HasLeader(t)
    /\ led' = [led EXCEPT ![t] = Append(@, [term |-> t, command |-> command])]
    /\ UNCHANGED <<votes, leaders, acked, commits>>

\* Node n, which may be the leader itself, confirms that it holds the first i entries of the
\* leader of term t. Once it has voted in a later term, it must not (§5.1).
NoLaterVote(n, t) == \A v \in votes : v.by = n => v.term <= t

Acknowledge(n, t, i) ==
    /\ NoLaterVote(n, t)
    /\ acked' = [acked EXCEPT ![n][t] = IF i > @ THEN i ELSE @]
    /\ UNCHANGED <<votes, leaders, led, commits>>

\* The leader of term t commits its log up to index i. A quorum holds it (§5.3), and its last
\* entry is the leader's own (§5.4.2, Figure 8).
OwnTerm(t, i) == Has(t, t, i)
Replicated(t, i) == IsQuorum({n \in Node : acked[n][t] >= i})

Commit(t, i) ==
    /\ OwnTerm(t, i) /\ Replicated(t, i)
    /\ commits' = commits \cup {[term |-> t, log |-> SubSeq(led[t], 1, i)]}
    /\ UNCHANGED <<votes, leaders, led, acked>>

Next == \E t \in Term :
    \/ \E n, c \in Node, last \in Position : Vote(n, c, t, last)
    \/ \E c \in Node, u \in Term : \E i \in 0..Len(led[u]) : Lead(c, t, SubSeq(led[u], 1, i))
    \/ \E command \in Command : Extend(t, command)
    \/ \E i \in DOMAIN led[t] : Commit(t, i) \/ \E n \in Node : Acknowledge(n, t, i)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
\* Safety, by the names of the paper's Figure 3. Agreement is its State Machine Safety.
ElectionSafety == \A k, l \in leaders : k.term = l.term => k.node = l.node

LogMatching ==
    \A t, u \in Term : \A i \in DOMAIN led[t] \cap DOMAIN led[u] :
        led[t][i].term = led[u][i].term => \A j \in 1..i : led[t][j] = led[u][j]

LeaderCompleteness == \A c \in commits, l \in leaders : c.term < l.term => IsPrefix(c.log, led[l.term])

Agreement == \A a, b \in commits : IsPrefix(a.log, b.log) \/ IsPrefix(b.log, a.log)

\* Not in Figure 3, but the comparison of logs in §5.4.1 relies on it.
TermsGrow ==
    \A t \in Term : \A i, j \in DOMAIN led[t] : led[t][i].term <= t /\ (i <= j => led[t][i].term <= led[t][j].term)
=============================================================================
