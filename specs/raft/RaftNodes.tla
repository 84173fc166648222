----------------------------- MODULE RaftNodes ------------------------------
(***************************************************************************)
(* The nodes of RaftComplete and their messages, shared by its modules.    *)
(* Read Raft.tla first: its explanations are not repeated here.            *)
(***************************************************************************)
EXTENDS CompactedLog, Configurations

CONSTANTS
    Node,           \* the set of nodes that are or may become members
    InitialVoters,  \* the initial members
    Command,        \* the set of commands that clients may send
    MaxBatch,       \* maximum number of entries in a message
    Window,         \* maximum number of entries in flight to a follower
    None            \* no node

VARIABLES
    nodes,      \* nodes[n]: the local state of node n, a record (see InitialNode)
    network,    \* the set of messages that may still arrive
    committed,  \* ghost: every entry ever committed, in order; `by` is the term of the leader that did it
    reading     \* ghost: the waiting reads, and how much was committed when they began

vars == <<nodes, network, committed, reading>>

-----------------------------------------------------------------------------
\* Messages.  `term` is the sender's current term.

\* Asks whether the receiver would vote for the sender in the next term.
PreVote(from, to, term, lastLogIndex, lastLogTerm) ==
    [type |-> "PreVote", from |-> from, to |-> to, term |-> term,
     lastLogIndex |-> lastLogIndex, lastLogTerm |-> lastLogTerm]

\* The term is that of the question if granted, and the sender's own if not.
PreVoteReply(from, to, term, granted) ==
    [type |-> "PreVoteReply", from |-> from, to |-> to, term |-> term, granted |-> granted]

\* transfer: the leader has asked the candidate to take over.
RequestVote(from, to, term, lastLogIndex, lastLogTerm, transfer) ==
    [type |-> "RequestVote", from |-> from, to |-> to, term |-> term,
     lastLogIndex |-> lastLogIndex, lastLogTerm |-> lastLogTerm, transfer |-> transfer]

RequestVoteReply(from, to, term, granted) ==
    [type |-> "RequestVoteReply", from |-> from, to |-> to, term |-> term, granted |-> granted]

\* round: the leader's latest round of reads when it sent this.
AppendEntries(from, to, term, prevLogIndex, prevLogTerm, entries, leaderCommit, round) ==
    [type |-> "AppendEntries", from |-> from, to |-> to, term |-> term,
     prevLogIndex |-> prevLogIndex, prevLogTerm |-> prevLogTerm,
     entries |-> entries, leaderCommit |-> leaderCommit, round |-> round]

\* matchIndex: if successful, the logs agree up to this index; if not, they agree at most up to
\* it. matchTerm: in a refusal, the term of the sender's entry at matchIndex; otherwise 0.
\* round: the round in the message that this answers; 0 if that is of an earlier term.
AppendEntriesReply(from, to, term, success, matchIndex, matchTerm, round) ==
    [type |-> "AppendEntriesReply", from |-> from, to |-> to, term |-> term,
     success |-> success, matchIndex |-> matchIndex, matchTerm |-> matchTerm, round |-> round]

\* Replaces compacted entries. The receiver answers with AppendEntriesReply.
InstallSnapshot(from, to, term, snapshot, round) ==
    [type |-> "InstallSnapshot", from |-> from, to |-> to, term |-> term,
     snapshot |-> snapshot, round |-> round]

\* The leader asks the receiver to take over.
TimeoutNow(from, to, term) ==
    [type |-> "TimeoutNow", from |-> from, to |-> to, term |-> term]

-----------------------------------------------------------------------------
\* The local state of a node.

InitialSnapshot ==
    [lastIndex |-> 0, lastTerm |-> 0, state |-> <<>>, configuration |-> [voters |-> InitialVoters, learners |-> {}]]

LOCAL InitialLog == [snapshot |-> InitialSnapshot, entries |-> <<>>]

\* The value for a node that does not lead.
NotLeading ==
    [nextIndex   |-> <<>>,      \* for each member, the next entry to send to it
     matchIndex  |-> <<>>,      \* for each member, the index up to which its log is known to agree
     active      |-> {},        \* the members that have answered since the last quorum check
     transferee  |-> None,      \* during a leadership transfer: the node that should take over
     transferred |-> FALSE,     \* has the leader started a transfer in this term?
     round       |-> 0,         \* the number of reads that have started, each with its own round
     acked       |-> <<>>,      \* for each member, the last round that it has answered
     confirmed   |-> 0,         \* the last round that a quorum has answered
     expired     |-> 0]         \* the last round that is too old to support a lease

InitialNode ==
    [currentTerm  |-> 0,            \* the latest term seen; durable
     votedFor     |-> None,         \* the node that got its vote in this term; durable
     log          |-> InitialLog,   \* durable
     role         |-> "Follower",   \* or "PreCandidate", "Candidate", "Leader"
     leader       |-> None,         \* the leader of this term, as long as the node is in contact with it
     votesGranted |-> {},           \* candidate or pre-candidate: the nodes that have said yes
     leading      |-> NotLeading,   \* leader: see NotLeading
     commitIndex  |-> 0]            \* the last entry known to be committed

\* s as a follower out of contact with any leader, without the fields that only a candidate or a
\* leader uses.
Follower(s) ==
    [s EXCEPT !.role = "Follower", !.leader = None, !.votesGranted = {}, !.leading = NotLeading]

Adopt(s, term) ==
    IF term > s.currentTerm
    THEN [Follower(s) EXCEPT !.currentTerm = term, !.votedFor = None]
    ELSE s

\* A node learns of a term from an answer. A follower that is in contact with a leader ignores it:
\* it asked in an earlier role, and its leader's lease may now rely on it. Replaceable.
Informed(s, term) == IF s.role = "Follower" /\ s.leader # None THEN s ELSE Adopt(s, term)

\* The state after a restart. Compacted entries are committed. Replaceable.
Durable(s) ==
    [Follower(s) EXCEPT !.commitIndex = s.log.snapshot.lastIndex]

\* The configuration that a node uses: the last one in its log, committed or not (thesis, section
\* 4.1).
Configuration(s) == ConfigurationAt(s.log, LastIndex(s.log))

\* The voters other than node n.
OtherVoters(n, s) == Configuration(s).voters \ {n}

\* Has a leader committed an entry of its own term, and with it everything that earlier leaders
\* did (§5.4.2)?
HasCommittedInTerm(s) == TermAt(s.log, s.commitIndex) = s.currentTerm

\* A leader commits its log up to the last entry of its own term that a quorum has. It steps down
\* once it has committed a configuration in which it is not a voter (thesis, section 4.2.2).
AdvanceCommitIndex(n, s) ==
    LET configuration == Configuration(s)  \* TLC then reads the log once, and not for each index
        Holders(i) == {n} \cup {p \in DOMAIN s.leading.matchIndex : s.leading.matchIndex[p] >= i}
        Agreed == {i \in s.commitIndex + 1..LastIndex(s.log) :
                      TermAt(s.log, i) = s.currentTerm /\ IsQuorum(configuration, Holders(i))}
        advanced == [s EXCEPT !.commitIndex = IF Agreed = {} THEN @ ELSE Last(Agreed)]
    IN  IF n \notin configuration.voters /\ LastChange(s.log, LastIndex(s.log)) <= advanced.commitIndex
        THEN Follower(advanced)
        ELSE advanced

\* Is a read of node n that began with this round still waiting?
LOCAL Pending(n, before, s, round) ==
    s.role = "Leader" /\ s.currentTerm = before.currentTerm /\ round > s.leading.confirmed

\* Node n moves to the local state s and sends messages. The ghost variables record the newly
\* committed entries and the waiting reads. Replaceable.
Step(n, s, sent) ==
    /\ nodes' = [nodes EXCEPT ![n] = s]
    /\ network' = network \cup sent
    /\ committed' = committed \o
          [i \in 1..Max(s.commitIndex - Len(committed), 0) |->
              [entry |-> EntryAt(s.log, Len(committed) + i), by |-> s.currentTerm]]
    /\ LET begun == IF s.leading.round > nodes[n].leading.round
                    THEN {[node |-> n, round |-> s.leading.round, floor |-> Len(committed)]}
                    ELSE {}
       IN  reading' = {r \in reading \cup begun : r.node # n \/ Pending(n, nodes[n], s, r.round)}
=============================================================================
