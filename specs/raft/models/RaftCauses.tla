----------------------------- MODULE RaftCauses ------------------------------
(***************************************************************************)
(* Properties of RaftComplete that fail at the cause of a fault. The harm, *)
(* such as a stale read, often needs two more elections, which no model    *)
(* has room for.                                                           *)
(***************************************************************************)
EXTENDS RaftComplete

\* No member has answered a round that has not begun.
AnswersFollowRounds ==
    \A n \in Node : \A p \in DOMAIN nodes[n].leading.acked : nodes[n].leading.acked[p] <= nodes[n].leading.round

\* If some nodes are a quorum of every configuration in any log, one of them can be elected without
\* the other nodes.
SomebodyCanWin ==
    LET all == UNION {{ConfigurationAt(nodes[n].log, i) : i \in nodes[n].log.snapshot.lastIndex..LastIndex(nodes[n].log)} : n \in Node}
        Supporters(log) == {p \in Node : UpToDate(nodes[p].log, LastIndex(log), TermAt(log, LastIndex(log)))}
    IN  \A up \in SUBSET Node :
            (\A configuration \in all : IsQuorum(configuration, up)) =>
                \E n \in up : MayStand(n, nodes[n]) /\ IsQuorum(Configuration(nodes[n]), up \cap Supporters(nodes[n].log))

\* An answer only repeats a round of its own term.
RoundsStayInTerm ==
    [][\A m \in network' \ network :
          m.type = "AppendEntriesReply" /\ m.round > 0 =>
             \E asked \in network :
                /\ asked.type \in {"AppendEntries", "InstallSnapshot"}
                /\ asked.to = m.from /\ asked.term = m.term /\ asked.round = m.round]_vars

\* A follower only leaves its leader for a later term if a leader wants this. Leases rely on it.
ContactIsKept ==
    [][\A n \in Node :
          LET s == nodes[n]
              t == nodes'[n]
          IN  s.role = "Follower" /\ s.leader # None /\ t.role = "Follower" /\ t.leader = None /\ t.currentTerm > s.currentTerm =>
                 \E m \in network :
                    /\ m.to = n /\ m.term = t.currentTerm
                    /\ m.type = "TimeoutNow" \/ (m.type = "RequestVote" /\ m.transfer)]_vars

\* A node remembers its vote for as long as the vote can count.
VotesAreRemembered ==
    \A m \in network :
        /\ m.type = "RequestVoteReply" /\ m.granted /\ nodes[m.from].currentTerm = m.term => nodes[m.from].votedFor = m.to
        /\ m.type = "RequestVote" /\ nodes[m.from].currentTerm = m.term => nodes[m.from].votedFor = m.from

\* The last entry that a leader counts at a follower is the leader's own, and not another one.
MatchedAgrees ==
    \A n, p \in Node :
        p \in DOMAIN nodes[n].leading.matchIndex /\ nodes[p].currentTerm = nodes[n].currentTerm =>
            LET i == nodes[n].leading.matchIndex[p]
                own == nodes[n].log
                other == nodes[p].log
            IN  i \in Max(own.snapshot.lastIndex, other.snapshot.lastIndex)..LastIndex(other) => TermAt(other, i) = TermAt(own, i)

\* LogMatching for the term that a snapshot keeps: equal entries have predecessors of equal terms.
LogsHaveOneHistory ==
    \A n, p \in Node :
        LET one == nodes[n].log
            other == nodes[p].log
            i == Max(one.snapshot.lastIndex, other.snapshot.lastIndex)
        IN  i < Min(LastIndex(one), LastIndex(other)) =>
               /\ TermAt(one, i) <= TermAt(one, i + 1)
               /\ TermAt(one, i + 1) = TermAt(other, i + 1) => TermAt(one, i) = TermAt(other, i)

\* A change only exists once the change before it, and an entry of its own term, are committed.
OneChangeAtATime ==
    \A n \in Node :
        LET log == nodes[n].log
            change == LastChange(log, LastIndex(log))
        IN  change > 0 =>
               /\ LastChange(log, change - 1) <= Len(committed)
               /\ \E i \in DOMAIN committed : committed[i].entry.term = EntryAt(log, change).term

\* A leader counts only the rounds that an answer names, and confirms one only if a quorum has answered it.
ReadsAskAQuorum ==
    [][\A n \in Node :
          LET s == nodes[n].leading
              t == nodes'[n].leading
          IN  /\ \A p \in DOMAIN t.acked :
                    t.acked[p] > (IF p \in DOMAIN s.acked THEN s.acked[p] ELSE 0) =>
                       \E m \in network : /\ m.type = "AppendEntriesReply" /\ m.from = p /\ m.to = n
                                          /\ m.term = nodes[n].currentTerm /\ m.round = t.acked[p]
              /\ t.confirmed > s.confirmed =>
                    IsQuorum(Configuration(nodes'[n]), {n} \cup {p \in DOMAIN t.acked : t.acked[p] >= t.confirmed})]_vars

\* A leader commits only what a quorum of its latest configuration has acknowledged.
CommitsAskAQuorum ==
    [][\A n \in Node :
          LET t == nodes'[n]
          IN  t.role = "Leader" /\ t.commitIndex > nodes[n].commitIndex =>
                 IsQuorum(Configuration(t),
                          {n} \cup {p \in DOMAIN t.leading.matchIndex : t.leading.matchIndex[p] >= t.commitIndex})]_vars

\* A follower acknowledges only what it was sent. Its later entries may be those of another leader.
OnlySentIsMatched ==
    [][\A m \in network' \ network :
          m.type = "AppendEntriesReply" /\ m.success =>
             \E sent \in network :
                /\ sent.to = m.from /\ sent.term = m.term
                /\ \/ sent.type = "AppendEntries" /\ m.matchIndex <= sent.prevLogIndex + Len(sent.entries)
                   \/ sent.type = "InstallSnapshot" /\ m.matchIndex <= sent.snapshot.lastIndex]_vars

\* What is on disk only gets shorter if it has differed from the leader's log. Entries that agree may be
\* counted already.
OnlyConflictsTruncate ==
    [][\A n \in Node :
          LET last == LastIndex(nodes'[n].log)
          IN  last \in nodes[n].log.snapshot.lastIndex..LastIndex(nodes[n].log) - 1 =>
                 \/ TermAt(nodes'[n].log, last) # TermAt(nodes[n].log, last)
                 \/ LoseTail(n, last) /\ n \in Leaders /\ last >= nodes[n].commitIndex]_vars

\* A new leader has the votes of a quorum of its latest configuration.
LeadersAreElected ==
    [][\A n \in Node :
          nodes[n].role # "Leader" /\ nodes'[n].role = "Leader" =>
             LET votes == {m \in network : m.type = "RequestVoteReply" /\ m.to = n /\ m.granted /\ m.term = nodes'[n].currentTerm}
             IN  IsQuorum(Configuration(nodes[n]), {n} \cup nodes[n].votesGranted \cup {m.from : m \in votes})]_vars

\* Only the leader of the term before can let a candidate override leases.
TransfersStayInTerm ==
    [][\A m \in network' \ network :
          m.type = "RequestVote" /\ m.transfer =>
             \E asked \in network : asked.type = "TimeoutNow" /\ asked.to = m.from /\ asked.term = m.term - 1]_vars
=============================================================================
