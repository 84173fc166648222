----------------------------- MODULE MCRaftRules -----------------------------
(***************************************************************************)
(* Raft's rules as a bounded model, and the operators that drop a guard.   *)
(* A configuration is a set of voters, and its quorums are the majorities. *)
(***************************************************************************)
EXTENDS RaftRulesProof, FiniteSets

CONSTANTS MaxTerm, MaxLog, Candidates

Terms == 1..MaxTerm
Indexes == 0..MaxLog
Majorities == [voters \in Config |-> {Q \in SUBSET voters : 2 * Cardinality(Q) > Cardinality(voters)}]

\* The rules allow votes for any candidate with any log, far too many for a search. So the model
\* holds one election at a time, without interruption, and only asks the voters of a log that exists.
Open == {v \in votes : \A l \in leaders : l.term = v.term => l.node # v.for}

Election(c, t, log) ==
    /\ \A v \in Open : v.for = c /\ v.term = t /\ v.last = End(log)
    /\ \/ Lead(c, t, log)
       \/ (\A l \in leaders : l.term = t => l.node # c) /\ \E n \in Latest(log) : Vote(n, c, t, End(log))

Replication(t) ==
    \/ \E i \in DOMAIN led[t] : Commit(t, i) \/ \E n \in Latest(led[t]) : Acknowledge(n, t, i)
    \/ /\ Len(led[t]) < MaxLog
       /\ \E command \in Command :
             Extend(t, command, Latest(led[t]), Since(led[t], Len(led[t]))) \/ \E config \in Config : Reconfigure(t, command, config)

MCNext == \E t \in Term :
    \/ \E c \in Candidates, log \in UNION {{Prefix(u, i) : i \in 0..Len(led[u])} : u \in Term} : Election(c, t, log)
    \/ Open = {} /\ Replication(t)

MCSpec == Init /\ [][MCNext]_vars

Dropped1(a) == TRUE
Dropped2(a, b) == TRUE
Dropped3(a, b, c) == TRUE

\* Witness: entries are committed before and after a change of the voters.
NeverCommittedByOthers ==
    ~ \E c, d \in commits : Latest(c.log) # Latest(d.log)
=============================================================================
