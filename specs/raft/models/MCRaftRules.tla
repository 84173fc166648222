----------------------------- MODULE MCRaftRules -----------------------------
(***************************************************************************)
(* Raft's rules as a bounded model, and the operators that drop a guard.   *)
(***************************************************************************)
EXTENDS RaftRulesProof, TLC

CONSTANTS MaxTerm, MaxLog

Terms == 1..MaxTerm
Indexes == 0..MaxLog

Symmetry == Permutations(Node)

\* The rules allow votes for any candidate with any log, far too many for a search. So the model
\* holds one election at a time, without interruption, and its candidate has a log that exists.
Open == {v \in votes : [node |-> v.for, term |-> v.term] \notin leaders}

Election(c, t, log) ==
    /\ \A v \in Open : v.for = c /\ v.term = t /\ v.last = End(log)
    /\ \/ Lead(c, t, log)
       \/ [node |-> c, term |-> t] \notin leaders /\ \E n \in Node : Vote(n, c, t, End(log))

Replication(t) ==
    \/ \E i \in DOMAIN led[t] : Commit(t, i) \/ \E n \in Node : Acknowledge(n, t, i)
    \/ Len(led[t]) < MaxLog /\ \E command \in Command : Extend(t, command)

MCNext == \E t \in Term :
    \/ \E c \in Node, log \in UNION {{SubSeq(led[u], 1, i) : i \in 0..Len(led[u])} : u \in Term} : Election(c, t, log)
    \/ Open = {} /\ Replication(t)

MCSpec == Init /\ [][MCNext]_vars

Dropped1(a) == TRUE
Dropped2(a, b) == TRUE
Dropped3(a, b, c) == TRUE

\* Witness: the leaders of two terms commit.
NeverTwoCommitters == \A c, d \in commits : c.term = d.term
=============================================================================
