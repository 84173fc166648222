------------------------------ MODULE RaftLink -------------------------------
(***************************************************************************)
(* How to read the promises of RaftRules.tla from the nodes and messages   *)
(* of Raft.tla or RaftComplete.tla.                                        *)
(*                                                                         *)
(* The variables of the rules are history variables. One step of a node    *)
(* can be several steps of the rules: a single voter votes, leads and      *)
(* commits at once. So after each step the protocol waits, and the history *)
(* catches up, one promise at a time. CatchUp has no guards. It records    *)
(* whatever has happened, and KeepsRules judges it.                        *)
(*                                                                         *)
(* Catching up always ends, because each step records a promise that was   *)
(* missing. The bounds of a model cannot cut it short, because they only   *)
(* mention the variables of the protocol.                                  *)
(***************************************************************************)
EXTENDS RaftRules

VARIABLES
    nodes, network, \* as in both specs
    logs            \* logs[n]: the whole log of node n, in the form of the rules

Now(n) == nodes[n].currentTerm
Leading == {n \in Node : nodes[n].role = "Leader"}
Inherited(n) == SelectSeq(logs[n], LAMBDA entry : entry.term < Now(n))
Committed(n) == SubSeq(logs[n], 1, nodes[n].commitIndex)

\* What has happened and is not recorded yet.
NewVotes ==
    LET own == {[by |-> n, for |-> n, term |-> Now(n), last |-> End(Inherited(n))] :
                   n \in {n \in Node : nodes[n].role \in {"Candidate", "Leader"}}}
        IsGranted(m) ==
            \E r \in network :
                r.type = "RequestVoteReply" /\ r.granted /\ r.from = m.to /\ r.to = m.from /\ r.term = m.term
        granted == {[by |-> m.to, for |-> m.from, term |-> m.term, last |-> [term |-> m.lastLogTerm, index |-> m.lastLogIndex]] :
                       m \in {m \in network : m.type = "RequestVote" /\ IsGranted(m)}}
    IN  (own \cup granted) \ votes

NewLeaders == {n \in Leading : \A l \in leaders : l.term = Now(n) => l.node # n}
NewEntries == {n \in Leading : led[Now(n)] # logs[n]}

NewAcks ==
    LET own == {[from |-> n, term |-> Now(n), matchIndex |-> Len(logs[n])] : n \in Leading}
        sent == {[from |-> m.from, term |-> m.term, matchIndex |-> m.matchIndex] :
                    m \in {m \in network : m.type = "AppendEntriesReply" /\ m.success}}
    IN  {a \in own \cup sent : a.matchIndex > acked[a.from][a.term]}

\* This includes followers. So whatever a node treats as committed is part of a commit of the rules,
\* and their Agreement is that of the protocol.
NewCommits ==
    {n \in Node : nodes[n].commitIndex > 0 /\ \A c \in commits : c.term <= Now(n) => ~IsPrefix(Committed(n), c.log)}

IsRecorded == NewVotes = {} /\ NewLeaders = {} /\ NewEntries = {} /\ NewAcks = {} /\ NewCommits = {}

CatchUp ==
    IF NewVotes # {} THEN
        /\ \E v \in NewVotes : votes' = votes \cup {v}
        /\ UNCHANGED <<leaders, led, acked, commits>>
    ELSE IF NewLeaders # {} THEN \E n \in NewLeaders :
        /\ leaders' = leaders \cup
              {[node |-> n, term |-> Now(n), length |-> Len(Inherited(n)), voters |-> Voters(n, Now(n), Inherited(n))]}
        /\ led' = [led EXCEPT ![Now(n)] = Inherited(n)]
        /\ UNCHANGED <<votes, acked, commits>>
    ELSE IF NewEntries # {} THEN
        /\ \E n \in NewEntries : led' = [led EXCEPT ![Now(n)] = logs[n]]
        /\ UNCHANGED <<votes, leaders, acked, commits>>
    ELSE IF NewAcks # {} THEN
        /\ \E a \in NewAcks : acked' = [acked EXCEPT ![a.from][a.term] = a.matchIndex]
        /\ UNCHANGED <<votes, leaders, led, commits>>
    ELSE \E n \in NewCommits :
        /\ commits' = commits \cup {[term |-> Now(n), log |-> Committed(n), length |-> Len(logs[n])]}
        /\ UNCHANGED <<votes, leaders, led, acked>>

\* The same as Spec, but TLC need not search Next for the many steps that record nothing.
KeepsRules == Init /\ [][UNCHANGED vars \/ Next]_vars

\* Witness: a leader commits an entry, and then the leader of a later term, another node, commits more.
NeverSecondCommitter ==
    ~ \E c, d \in commits, k, l \in leaders :
        c.term = k.term /\ d.term = l.term /\ k.term < l.term /\ k.node # l.node /\ Len(c.log) < Len(d.log)
=============================================================================
