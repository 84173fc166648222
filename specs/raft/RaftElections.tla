---------------------------- MODULE RaftElections ----------------------------
(***************************************************************************)
(* Elections: PreVote, check-quorum and leadership transfer.               *)
(*                                                                         *)
(* Source: D. Ongaro's thesis, sections 3.10 (transfer), 4.2.3 and 6.2 (a  *)
(* leader steps down if it hears from no quorum; a node that hears from a  *)
(* leader ignores candidates) and 9.6 (PreVote).                           *)
(*                                                                         *)
(* Two events stand for the passing of time. Timeout: a node has not heard *)
(* from its leader for an election timeout. CheckQuorum: once in an        *)
(* election timeout, a leader checks which members have answered.          *)
(***************************************************************************)
EXTENDS RaftNodes

-----------------------------------------------------------------------------
\* Is a candidate's log at least as up to date as this one (§5.4.1)?
UpToDate(log, lastLogIndex, lastLogTerm) ==
    LET own == TermAt(log, LastIndex(log))
    IN  \/ lastLogTerm > own
        \/ lastLogTerm = own /\ lastLogIndex >= LastIndex(log)

\* Does a node ignore a vote request because it has a leader? It does not if the leader itself
\* wants the election. Replaceable.
Disregards(s, m) == s.leader # None /\ m.term > s.currentTerm /\ ~m.transfer

\* Does a node say yes to a pre-vote? Replaceable.
GrantsPreVote(s, m) ==
    /\ m.term >= s.currentTerm
    /\ s.leader = None
    /\ UpToDate(s.log, m.lastLogIndex, m.lastLogTerm)

\* May node n start an election? It may if it votes in any configuration that may be in force. The
\* last configuration in its log is not enough: n may be the only node that has the entry which
\* removes it, and the others may need its vote (thesis, section 4.2.2). The last committed
\* configuration is not enough either, because a restarted node knows little of what is committed.
\* Replaceable.
MayStand(n, s) ==
    \E i \in s.commitIndex..LastIndex(s.log) : n \in ConfigurationAt(s.log, i).voters

\* A candidate leads once a quorum has voted for it. It first appends an empty entry, so that it
\* can commit earlier entries (thesis, section 6.4).
Tally(n, s) ==
    IF IsQuorum(Configuration(s), s.votesGranted)
    THEN LET members == Members(Configuration(s)) \ {n}
         IN  AdvanceCommitIndex(n,
                [s EXCEPT !.role = "Leader",
                          !.leader = n,
                          !.votesGranted = {},
                          !.log.entries = Append(@, [type |-> "NoOp", term |-> s.currentTerm]),
                          !.leading.nextIndex = [p \in members |-> LastIndex(s.log) + 1],
                          !.leading.matchIndex = [p \in members |-> 0],
                          !.leading.acked = [p \in members |-> 0]])
    ELSE s

\* Node n starts an election in the next term.
Campaign(n, s, transfer) ==
    LET candidate == [Follower(s) EXCEPT !.currentTerm = s.currentTerm + 1,
                                         !.votedFor = n,
                                         !.role = "Candidate",
                                         !.votesGranted = {n}]
        index == LastIndex(s.log)
    IN  Step(n, Tally(n, candidate),
             {RequestVote(n, p, candidate.currentTerm, index, TermAt(s.log, index), transfer) : p \in OtherVoters(n, s)})

\* Node n asks for pre-votes. If its own is already a quorum, it starts an election. Safe because a
\* pre-vote binds no node. See GrantsBindNobody.
Ask(n, s) ==
    LET index == LastIndex(s.log)
    IN  IF IsQuorum(Configuration(s), s.votesGranted)
        THEN Campaign(n, s, FALSE)
        ELSE Step(n, s, {PreVote(n, p, s.currentTerm, index, TermAt(s.log, index)) : p \in OtherVoters(n, s)})

\* Tells the node that should take over to start an election, once it has the whole log (thesis,
\* section 3.10).
TimeoutNowIfCaughtUp(n, s) ==
    IF s.role = "Leader" /\ s.leading.transferee # None /\ s.leading.matchIndex[s.leading.transferee] = LastIndex(s.log)
    THEN {TimeoutNow(n, s.leading.transferee, s.currentTerm)}
    ELSE {}

-----------------------------------------------------------------------------
\* What can happen at a node.

\* Node n has not heard from a leader. It asks for pre-votes first, so that its term does not change
\* while the others have a leader (thesis, section 9.6). A node that may not start an election
\* forgets its leader, because the others may need its vote, whatever its log says. Safe because a
\* pre-vote binds no node. See GrantsBindNobody. Replaceable.
Timeout(n) ==
    LET s == nodes[n]
    IN  /\ s.role # "Leader"
        /\ IF MayStand(n, s)
           THEN Ask(n, [Follower(s) EXCEPT !.role = "PreCandidate", !.votesGranted = {n}])
           ELSE s.leader # None /\ Step(n, Follower(s), {})

\* Leader n steps down if it has not heard from a quorum since the last check. There may be another
\* leader, and clients should look for it (thesis, section 6.2). Safe because n keeps its term, its
\* vote and its log, and can only lead again in a later term. See ElectionSafety.
CheckQuorum(n) ==
    LET s == nodes[n]
    IN  /\ s.role = "Leader"
        /\ Step(n, IF IsQuorum(Configuration(s), s.leading.active \cup {n}) THEN [s EXCEPT !.leading.active = {}] ELSE Follower(s), {})

\* Leader n prepares to hand over to voter p. It accepts no commands, so that p can catch up
\* (thesis, section 3.10). Safe because p needs the votes of a quorum, like every candidate. But
\* from now on another node may lead although a quorum has just heard from n, so n has no lease for
\* the rest of this term. See ElectionSafety and LeaseReadsLinearizable.
TransferLeadership(n, p) ==
    LET s == [nodes[n] EXCEPT !.leading.transferee = p, !.leading.transferred = TRUE]
    IN  /\ nodes[n].role = "Leader"
        /\ nodes[n].leading.transferee = None
        /\ p \in OtherVoters(n, s)
        /\ Step(n, s, TimeoutNowIfCaughtUp(n, s))

\* The transfer has taken too long, so leader n continues to lead. Safe because n only leads its own
\* term. Another node may have won a later one, but that node has every entry that n can still
\* commit. See LeaderCompleteness.
AbortTransfer(n) ==
    LET s == nodes[n]
    IN  /\ s.role = "Leader"
        /\ s.leading.transferee # None
        /\ Step(n, [s EXCEPT !.leading.transferee = None], {})

-----------------------------------------------------------------------------
\* What a node does with a message.

\* Answers a pre-vote. This does not count as contact with a leader. Safe because it changes no
\* state. See GrantsBindNobody.
HandlePreVote(m) ==
    LET n == m.to
        s == nodes[n]
        granted == GrantsPreVote(s, m)
    IN  Step(n, s, {PreVoteReply(n, m.from, IF granted THEN m.term ELSE s.currentTerm, granted)})

\* A pre-candidate counts the pre-votes, and starts an election once a quorum has said yes.
\* Safe because pre-votes elect nobody: the candidate still needs the votes of a quorum. See
\* ElectionSafety.
HandlePreVoteReply(m) ==
    LET n == m.to
        s == IF m.granted THEN nodes[n] ELSE Informed(nodes[n], m.term)
        counts == m.granted /\ m.term = s.currentTerm /\ s.role = "PreCandidate"
        asked == [s EXCEPT !.votesGranted = @ \cup {m.from}]
    IN  IF counts /\ IsQuorum(Configuration(s), asked.votesGranted)
        THEN Campaign(n, s, FALSE)
        ELSE Step(n, IF counts THEN asked ELSE s, {})

\* A node votes as in Raft.tla, but ignores requests while it has a leader. It does not even adopt
\* the new term (thesis, section 4.2.3). It does not check whether it is a voter, because its log
\* may not contain the entry yet that made it one. Safe because it votes only once in a term, and
\* only for a candidate whose log is at least as up to date as its own. Ignoring a request is like
\* losing it. See ElectionSafety and LeaderCompleteness.
HandleRequestVote(m) ==
    LET n == m.to
        s == Adopt(nodes[n], m.term)
        granted == /\ m.term = s.currentTerm
                   /\ s.votedFor \in {None, m.from}
                   /\ UpToDate(s.log, m.lastLogIndex, m.lastLogTerm)
    IN  IF Disregards(nodes[n], m)
        THEN Step(n, nodes[n], {})
        ELSE Step(n, IF granted THEN [s EXCEPT !.votedFor = m.from] ELSE s,
                  {RequestVoteReply(n, m.from, s.currentTerm, granted)})

\* A candidate counts the votes of its own term (§5.2). Safe because votes of other terms are not
\* counted, and a set does not count a vote twice. See ElectionSafety.
HandleRequestVoteReply(m) ==
    LET n == m.to
        s == Informed(nodes[n], m.term)
        counts == m.granted /\ m.term = s.currentTerm /\ s.role = "Candidate"
    IN  Step(n, IF counts THEN Tally(n, [s EXCEPT !.votesGranted = @ \cup {m.from}]) ELSE s, {})

\* The leader of this term asks n to take over. n starts an election at once, without pre-votes.
\* Safe because n needs the votes of a quorum, like every candidate. See ElectionSafety.
HandleTimeoutNow(m) ==
    LET n == m.to
        s == Adopt(nodes[n], m.term)
    IN  IF m.term = s.currentTerm /\ n \in Configuration(s).voters
        THEN Campaign(n, s, TRUE)
        ELSE Step(n, s, {})
=============================================================================
