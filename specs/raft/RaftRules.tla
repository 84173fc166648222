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
(* On a first reading, assume that the members never change. Then there is *)
(* one configuration, its quorums are the majorities, and Reconfigure      *)
(* changes nothing. In any case, no node may lose its disk.                *)
(*                                                                         *)
(* After D. Ongaro and J. Ousterhout, "In Search of an Understandable      *)
(* Consensus Algorithm" (USENIX ATC 2014), whose sections are cited as §,  *)
(* and chapter 4 of Ongaro's thesis (Stanford 2014).                       *)
(***************************************************************************)
EXTENDS Naturals, Sequences

CONSTANTS
    Node, Command, Term, Index,
    Config, InitialConfig,  \* the configurations, such as sets of voters
    Quorums                 \* Quorums[config]: the sets of nodes that may decide, such as majorities

Overlap(old, new) == \A P \in Quorums[old], Q \in Quorums[new] : P \cap Q # {}

ASSUME Term \subseteq Nat \ {0} /\ Index \subseteq Nat /\ InitialConfig \in Config
ASSUME Quorums \in [Config -> SUBSET SUBSET Node]
ASSUME \A config \in Config : Overlap(config, config)

VARIABLES
    votes,      \* every vote ever granted; `last` is the end of the log that the candidate claimed
    leaders,    \* who has ever led which term, by whose votes, and how long its log was at first
    led,        \* led[t]: the log of the leader of term t
    acked,      \* acked[n][t]: n has confirmed that it holds this many entries of led[t]
    commits     \* every log ever declared committed, with the leader's term and its log's length

vars == <<votes, leaders, led, acked, commits>>

\* Each entry names the configuration in force, and the index of the entry that brought it in. A log
\* uses its latest configuration, committed or not.
Log == Seq([term : Term, command : Command, config : Config, since : Nat])
Position == [term : Term \cup {0}, index : Index]

TypeOK ==
    /\ votes \subseteq [by : Node, for : Node, term : Term, last : Position]
    /\ leaders \subseteq [node : Node, term : Term, length : Nat, voters : SUBSET Node]
    /\ led \in [Term -> Log]
    /\ acked \in [Node -> [Term -> Nat]]
    /\ commits \subseteq [term : Term, log : Log, length : Nat]

IsPrefix(a, b) == Len(a) <= Len(b) /\ \A i \in DOMAIN a : a[i] = b[i]
End(log) == [term |-> IF Len(log) = 0 THEN 0 ELSE log[Len(log)].term, index |-> Len(log)]
ConfigAt(log, i) == IF i = 0 THEN InitialConfig ELSE log[i].config
Latest(log) == ConfigAt(log, Len(log))
Since(log, i) == IF i = 0 THEN 0 ELSE log[i].since

\* Does the leader of term t have the entry that the leader of term u made at index i?
Has(t, u, i) == i \in DOMAIN led[t] /\ led[t][i].term = u

Init ==
    /\ votes = {} /\ leaders = {} /\ commits = {}
    /\ led = [t \in Term |-> <<>>]
    /\ acked = [n \in Node |-> [t \in Term |-> 0]]

-----------------------------------------------------------------------------
\* In term t, node n must still hold an entry that it has acknowledged in an earlier term u, unless
\* a leader since then lacks it. Only such a leader can have told n to drop it.
MustHold(n, u, i, t) ==
    /\ u < t /\ i <= acked[n][u] /\ Has(u, u, i)
    /\ \A l \in leaders : u < l.term /\ l.term <= t => Has(l.term, u, i)

\* Node n votes for candidate c in term t. It supports only one candidate in a term (§5.2), and
\* only one whose log is at least as up to date as what n must hold (§5.4.1).
OneVote(n, c, t) == \A v \in votes : v.by = n /\ v.term = t => v.for = c
Reaches(last, u, i) == last.term > u \/ (last.term = u /\ last.index >= i)
UpToDate(last, n, t) == \A u \in Term : \A i \in DOMAIN led[u] : MustHold(n, u, i, t) => Reaches(last, u, i)

Vote(n, c, t, last) ==
    /\ OneVote(n, c, t) /\ UpToDate(last, n, t)
    /\ votes' = votes \cup {[by |-> n, for |-> c, term |-> t, last |-> last]}
    /\ UNCHANGED <<leaders, led, acked, commits>>

\* Candidate c begins to lead term t, with a log that it got from an earlier leader. A quorum has
\* voted for c with this very log (§5.2). After a restart, it cannot lead the same term again.
LeadsOnce(c, t) == \A l \in leaders : l.term = t => l.node # c
OlderEntries(log, t) == End(log).term < t
Voters(c, t, log) == {n \in Node : [by |-> n, for |-> c, term |-> t, last |-> End(log)] \in votes}
Elected(c, t, log) == \E Q \in Quorums[Latest(log)] : Q \subseteq Voters(c, t, log)

Lead(c, t, log) ==
    /\ LeadsOnce(c, t) /\ OlderEntries(log, t) /\ Elected(c, t, log)
    /\ leaders' = leaders \cup {[node |-> c, term |-> t, length |-> Len(log), voters |-> Voters(c, t, log)]}
    /\ led' = [led EXCEPT ![t] = log]
    /\ UNCHANGED <<votes, acked, commits>>

\* Only a leader makes entries, and it only appends them (§5.3).
HasLeader(t) == \E l \in leaders : l.term = t

Extend(t, command, config, since) ==
    /\ HasLeader(t)
    /\ led' = [led EXCEPT ![t] = Append(@, [term |-> t, command |-> command, config |-> config, since |-> since])]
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
Replicated(t, i, config) == \E Q \in Quorums[config] : \A n \in Q : acked[n][t] >= i

Commit(t, i) ==
    /\ OwnTerm(t, i) /\ Replicated(t, i, Latest(led[t]))
    /\ commits' = commits \cup {[term |-> t, log |-> SubSeq(led[t], 1, i), length |-> Len(led[t])]}
    /\ UNCHANGED <<votes, leaders, led, acked>>

\* The leader of term t changes the members. Each old quorum meets each new one, as it does if one
\* server joins or leaves. The previous change is committed (thesis, section 4.1). And the leader
\* has committed an entry of its own, which the thesis forgot (Ongaro, raft-dev, 10 July 2015).
SmallChange(t, config) == Overlap(Latest(led[t]), config)
OneAtATime(t) ==
    LET since == Since(led[t], Len(led[t]))
    IN  since = 0 \/ \E c \in commits : IsPrefix(c.log, led[t]) /\ since <= Len(c.log)
Established(t) == \E c \in commits : c.term = t

Reconfigure(t, command, config) ==
    /\ SmallChange(t, config) /\ OneAtATime(t) /\ Established(t)
    /\ Extend(t, command, config, Len(led[t]) + 1)

Next == \E t \in Term :
    \/ \E n, c \in Node, last \in Position : Vote(n, c, t, last)
    \/ \E c \in Node, u \in Term : \E i \in 0..Len(led[u]) : Lead(c, t, SubSeq(led[u], 1, i))
    \/ \E command \in Command : Extend(t, command, Latest(led[t]), Since(led[t], Len(led[t])))
    \/ \E i \in DOMAIN led[t] : Commit(t, i) \/ \E n \in Node : Acknowledge(n, t, i)
    \/ \E command \in Command, config \in Config : Reconfigure(t, command, config)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
\* Safety, by the names of the paper's Figure 3. Agreement is its State Machine Safety.
ElectionSafety == \A k, l \in leaders : k.term = l.term => k.node = l.node

LogMatching ==
    \A t, u \in Term : \A i \in DOMAIN led[t] \cap DOMAIN led[u] :
        led[t][i].term = led[u][i].term => \A j \in 1..i : led[t][j] = led[u][j]

LeaderCompleteness == \A c \in commits, l \in leaders : c.term < l.term => IsPrefix(c.log, led[l.term])

Agreement == \A a, b \in commits : IsPrefix(a.log, b.log) \/ IsPrefix(b.log, a.log)
=============================================================================
