-------------------------- MODULE MCRaftInduction ---------------------------
(***************************************************************************)
(* Random states in which the inductive invariant of Raft holds. The       *)
(* models take one step from each of them.                                 *)
(*                                                                         *)
(* Few states of the right types satisfy the invariant. So votes and logs  *)
(* are chosen as the protocol would create them. Then one thing changes    *)
(* blindly. Each condition of the invariant forbids some of these changes. *)
(*                                                                         *)
(* Nodes commit nothing here. What is committed has no influence on        *)
(* elections and logs, and the invariant does not mention it.              *)
(***************************************************************************)
EXTENDS MCRaft, RaftInduction, Randomization

CONSTANT Samples        \* how many states to choose; those that violate the invariant are dropped

\* For AdvanceCommitIndex.
CommitNothing(n, s) == s

Prefix(log) == SubSeq(log, 1, RandomElement(0..Len(log)))

\* One node gets most votes of a term. Only nodes that have reached the term take part.
RandomVotes(term, terms) ==
    LET able == {n \in Node : terms[n] >= term}
        favourite == RandomElement(able)
        voters == RandomElement({S \in SUBSET able : 2 * Cardinality(S) >= Cardinality(able)})
    IN  IF able = {} THEN {}
        ELSE {[term |-> term, voter |-> n, candidate |-> favourite] : n \in voters}

Elected(cast, term) ==
    {n \in Node : IsQuorum({vote.voter : vote \in {vote \in cast : vote.term = term /\ vote.candidate = n}})}

\* The logs of the leaders of all terms up to this one. Each starts with a part of an earlier log.
RECURSIVE RandomLogs(_, _)
RandomLogs(term, cast) ==
    IF term = 0 THEN <<>>
    ELSE LET earlier == RandomLogs(term - 1, cast)
             start == IF term = 1 THEN <<>> ELSE Prefix(earlier[RandomElement(1..term - 1)])
             new == IF Elected(cast, term) = {} THEN 0 ELSE RandomElement(0..2)
         IN  Append(earlier, start \o [i \in 1..new |-> [term |-> term, command |-> RandomElement(Command)]])

RandomNode(n, term, cast, logs) ==
    LET own == {vote \in cast : vote.voter = n /\ vote.term = term}
        votedFor == IF own = {} THEN None ELSE (CHOOSE vote \in own : TRUE).candidate
        role == IF votedFor # n THEN "Follower"
                ELSE IF n \in Elected(cast, term) THEN RandomElement({"Leader", "Candidate", "Follower"})
                ELSE RandomElement({"Candidate", "Follower"})
        leads == role = "Leader"
        log == IF leads THEN logs[term] ELSE Prefix(logs[RandomElement(1..MaxTerm)])
    IN  [InitialNode EXCEPT
            !.currentTerm  = term,
            !.votedFor     = votedFor,
            !.log          = log,
            !.role         = IF leads THEN "Leader" ELSE role,
            !.votesGranted = IF role # "Candidate" THEN {}
                             ELSE RandomElement(SUBSET {vote.voter : vote \in {vote \in cast : vote.term = term /\ vote.candidate = n}}),
            !.nextIndex    = IF leads THEN [p \in Peers(n) |-> RandomElement(1..Len(log) + 1)] ELSE <<>>,
            !.matchIndex   = IF leads THEN [p \in Peers(n) |-> RandomElement(0..Len(log))] ELSE <<>>]

RandomMessage(cast, logs) ==
    LET from == RandomElement(Node)
        to == RandomElement(Peers(from))
        term == RandomElement(1..MaxTerm)
        vote == RandomElement(cast)
        log == logs[term]
        start == RandomElement(0..Len(log))
        leader == IF Elected(cast, term) = {} THEN from ELSE RandomElement(Elected(cast, term))
    IN  CASE RandomElement(1..6) = 1 -> RequestVote(from, to, term, RandomElement(0..2), RandomElement(0..term - 1))
          [] RandomElement(1..5) = 1 -> RequestVoteReply(from, to, term, RandomElement(BOOLEAN))
          [] RandomElement(1..4) = 1 /\ cast # {} /\ vote.voter # vote.candidate
                -> RequestVoteReply(vote.voter, vote.candidate, vote.term, TRUE)
          [] RandomElement(1..3) = 1 -> AppendEntriesReply(from, to, term, RandomElement(BOOLEAN), RandomElement(0..2))
          [] OTHER -> AppendEntries(leader, RandomElement(Peers(leader)), term, start, TermAt(log, start),
                                    SubSeq(log, start + 1, RandomElement(start..Len(log))), 0)

\* The local states after one blind change, or none.
Disturbed(states) ==
    LET n == RandomElement(Node)
        s == states[n]
        leader == [s EXCEPT !.role = "Leader", !.votesGranted = {},
                            !.nextIndex = [p \in Peers(n) |-> 1], !.matchIndex = [p \in Peers(n) |-> 0]]
        kind == RandomElement(1..8)
    IN  [states EXCEPT ![n] =
            CASE kind = 1 -> [s EXCEPT !.currentTerm = RandomElement(0..MaxTerm)]
              [] kind = 2 -> [s EXCEPT !.votedFor = RandomElement(Node \cup {None})]
              [] kind = 3 -> [s EXCEPT !.log = Append(Prefix(@), [term |-> RandomElement(1..MaxTerm), command |-> RandomElement(Command)])]
              [] kind = 4 -> leader
              [] kind = 5 /\ s.role = "Candidate" -> [s EXCEPT !.votesGranted = RandomElement(SUBSET Node)]
              [] kind = 6 /\ s.role = "Leader" -> [s EXCEPT !.nextIndex[RandomElement(Peers(n))] = RandomElement(0..5),
                                                           !.matchIndex[RandomElement(Peers(n))] = RandomElement(0..4)]
              [] OTHER -> s]

\* The invariant says nothing about more than one message at once. So two are enough: one that
\* arrives, and one that could become wrong.
RandomInit ==
    \E i \in 1..Samples :
    \E terms \in {RandomElement([Node -> 0..MaxTerm])} :
    \E cast \in {UNION {RandomVotes(term, terms) : term \in 1..MaxTerm}} :
    \E logs \in {RandomLogs(MaxTerm, cast)} :
    \E states \in {TLCEval(Disturbed(TLCEval([n \in Node |-> RandomNode(n, terms[n], cast, logs)])))} :
    \E change \in {RandomElement(1..8)} :
        /\ event = [type |-> "Init"]
        /\ committed = <<>>
        /\ network = TLCEval({RandomMessage(cast, logs), RandomMessage(cast, logs)})
        /\ nodes = states
        /\ votes = cast \cup Votes \cup
              IF change # 1 THEN {}
              ELSE {[term |-> RandomElement(1..MaxTerm), voter |-> RandomElement(Node), candidate |-> RandomElement(Node)]}
        /\ entries = UNION {Chain(0, 0, logs[term]) : term \in 1..MaxTerm} \cup UNION {Chain(0, 0, states[n].log) : n \in Node}
        /\ Inductive

InductionNext == MCNext /\ Remember

InductionView == <<View, votes, entries>>

\* The models take one step from each of these states.
FirstStep == event.type = "Init"

-----------------------------------------------------------------------------
\* Weaker invariants, which are not inductive.

\* For NodesRememberVotes, for example.
Unknown == TRUE
=============================================================================
