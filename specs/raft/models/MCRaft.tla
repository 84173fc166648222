------------------------------- MODULE MCRaft -------------------------------
(***************************************************************************)
(* Raft as a bounded model: bounds, symmetry, and the name of each step.   *)
(* Some models plant a fault, and some check that a situation can be       *)
(* reached.  The models are in this folder, with their bounds and expected *)
(* results.                                                                *)
(***************************************************************************)
EXTENDS Raft, TLC

CONSTANTS
    MaxTerm,        \* terms go from 0 to this
    MaxLog,         \* a log has at most this many entries
    MaxEntries,     \* all logs together have at most this many
    MaxInFlight     \* at most this many messages are in the network at once

VARIABLE event      \* the last step; View hides it from the fingerprint, so it costs no states

mcVars == <<nodes, network, committed, event>>

View == <<nodes, network, committed>>

Symmetry == Permutations(Node)

RECURSIVE Entries(_)
Entries(S) == IF S = {} THEN 0 ELSE LET n == CHOOSE n \in S : TRUE IN Len(nodes[n].log) + Entries(S \ {n})

\* TLC generates states beyond the bounds, but does not continue from them.
Bounds ==
    /\ \A n \in Node : nodes[n].currentTerm <= MaxTerm /\ Len(nodes[n].log) <= MaxLog
    /\ Entries(Node) <= MaxEntries
    /\ Cardinality(network) <= MaxInFlight

MCInit ==
    /\ Init
    /\ event = [type |-> "Init"]

\* Raft's Next, with the name of each step.  Steps that only change the network have no `node`.
MCNext ==
    \/ \E n \in Node :
          \/ Timeout(n) /\ event' = [type |-> "Timeout", node |-> n]
          \/ Restart(n) /\ event' = [type |-> "Restart", node |-> n]
    \/ \E n \in Node, c \in Command :
          ClientRequest(n, c) /\ event' = [type |-> "ClientRequest", node |-> n, command |-> c]
    \/ \E n, p \in Node :
          SendAppendEntries(n, p) /\ event' = [type |-> "SendAppendEntries", node |-> n, peer |-> p]
    \/ \E m \in network :
          \/ Receive(m) /\ event' = [type |-> "Receive", node |-> m.to, message |-> m]
          \/ Lose(m) /\ event' = [type |-> "Lose", message |-> m]

MCSpec == MCInit /\ [][MCNext]_mcVars

-----------------------------------------------------------------------------
\* Planted faults: each replaces an operator of Raft in a model that must then violate a
\* property.

\* For IsQuorum: half of the nodes is enough.
HalfIsQuorum(S) == 2 * Cardinality(S) >= Cardinality(Node)

\* For MayCommit: an entry of an older term is committed by counting its copies (Figure 8).
CommitByCounting(s, i) == TRUE

\* For Durable: the vote is not written to disk.
ForgetVote(s) == [Follower(s) EXCEPT !.commitIndex = 0, !.votedFor = None]

\* For Durable: the term is not written to disk.
ForgetTerm(s) == [Follower(s) EXCEPT !.commitIndex = 0, !.currentTerm = 0, !.votedFor = None]

\* For Merge: entries after the new ones are dropped, even if the message is an old one.
TruncateAlways(log, prevLogIndex, entries) == SubSeq(log, 1, prevLogIndex) \o entries

\* For Merge: existing entries stay, and only missing ones are appended.
NeverTruncate(log, prevLogIndex, entries) ==
    IF Len(log) >= prevLogIndex + Len(entries) THEN log ELSE SubSeq(log, 1, prevLogIndex) \o entries

\* For UpToDate: the first candidate that asks gets the vote.
AnyLog(log, lastLogIndex, lastLogTerm) == TRUE

\* For Agrees: any entry at this index is accepted.
AnyEntry(log, prevLogIndex, prevLogTerm) == prevLogIndex <= Len(log)

\* For Follower: a leader that learns of a later term continues to lead.
LeadOn(s) == s

\* For Max: the last message counts, even if it is an old one.
LastWord(a, b) == b

\* For models that would be too large otherwise: two nodes take turns in starting elections.
OneOfTwo == CHOOSE n \in Node : TRUE
OtherOfTwo == CHOOSE n \in Node : n # OneOfTwo
InTurns ==
    \A n \in Node : nodes[n].role # "Follower" =>
        n = IF nodes[n].currentTerm % 2 = 1 THEN OneOfTwo ELSE OtherOfTwo

\* For the same: no node restarts.
NoRestart == event'.type # "Restart"

\* For models of elections alone: no leader does anything.
OnlyElections == event'.type \in {"Timeout", "Receive", "Lose"}

\* For the same: only one node ever starts an election.
OneStands == \A n \in Node : nodes[n].role # "Follower" => n = OneOfTwo

-----------------------------------------------------------------------------
\* Witnesses: each denies a situation that must be reachable.  A model that checks one must
\* violate it.

\* Election and first commit: every node learns that an entry is committed.
NeverCommittedEverywhere ==
    ~ \A n \in Node : nodes[n].commitIndex > 0

\* Split vote: every node starts an election in the same term, and all have refused each other.
NeverSplitVote ==
    ~ /\ \A n, p \in Node : nodes[n].role = "Candidate" /\ nodes[n].currentTerm = nodes[p].currentTerm
      /\ \A n \in Node : \E m \in network : m.type = "RequestVoteReply" /\ m.to = n /\ ~m.granted

\* Leader crash with an uncommitted suffix: a node that led a term has restarted, and a leader
\* of a later term has committed another entry in the place of its entry.
NeverLostSuffix ==
    ~ \E n, p \in Node :
        /\ nodes[n].role = "Follower" /\ nodes[n].votedFor = n
        /\ nodes[n].log # <<>> /\ TermAt(nodes[n].log, Len(nodes[n].log)) = nodes[n].currentTerm
        /\ nodes[p].role = "Leader"
        /\ Len(nodes[n].log) <= nodes[p].commitIndex
        /\ TermAt(nodes[p].log, Len(nodes[n].log)) > nodes[n].currentTerm

\* Two leaders at once, in different terms: the earlier one does not know of the later one yet.
NeverTwoLeaders == Cardinality(Leaders) <= 1

\* A guarantee of Zab that Raft does not give (PrimaryIntegrity in ZabCompleteProperties.tla): before a
\* leader accepts a command, it has committed every entry of earlier terms that is ever
\* committed.  In Raft, such an entry may be committed later, together with one of the leader.
PrimaryIntegrity ==
    \A i \in DOMAIN committed : committed[i].by = committed[i].term

\* Leader Completeness as it is often written: by the term of an entry, and not by the term in
\* which it was committed. A leader that was deposed, and does not know it yet, can lack an entry
\* of a term before its own that was committed since.
CompletenessByEntryTerm ==
    \A n \in Leaders : \A i \in DOMAIN committed :
        nodes[n].currentTerm > committed[i].term => Holds(nodes[n], i)

\* A follower's conflicting suffix is overwritten: the entry at an index gets another term.
NeverOverwritten ==
    [][\A n \in Node :
          \A i \in 1..Min(Len(nodes[n].log), Len(nodes'[n].log)) :
              nodes'[n].log[i].term = nodes[n].log[i].term]_mcVars
=============================================================================
