----------------------------- MODULE MCRaftFocus -----------------------------
(***************************************************************************)
(* RaftComplete for counterexamples that need more nodes, elections and    *)
(* messages than other models can have.  Only the steps that a             *)
(* counterexample needs are possible.  So a violation that is found here   *)
(* is real.  If there is none, this only says something in comparison with *)
(* a violation that the same restrictions allow.                           *)
(*                                                                         *)
(*  - Only some messages may take long.  Each of the others is received or *)
(*    lost before anything else happens.                                   *)
(*  - Nodes take turns in starting elections, and only a leader restarts.  *)
(*  - Some messages never arrive, so they are not sent.                    *)
(***************************************************************************)
EXTENDS MCRaftLease

CONSTANTS
    First, Second, Third, Fourth, Fifth     \* the nodes, or None

\* The messages that may arrive.  Replaceable.
Arrives(m) == TRUE

\* The messages that may take long.  Replaceable.
IsSlow(m) == FALSE

Quick == {m \in network : ~IsSlow(m) \/ ~Arrives(m)}

TheNext == CHOOSE m \in Quick : TRUE

\* The nodes that may start an election.  Replaceable.
Turn(n) == n = IF nodes[n].currentTerm % 2 = 0 THEN First ELSE Second

\* The changes of the members that are possible.  Replaceable.
MayBecome(n, member, as) == TRUE


FocusNext ==
    /\ IF Quick = {}
       THEN MCNext
       ELSE \E m \in (network \ Quick) \cup {TheNext} : MessageNext(m)
    /\ event'.type = "Timeout" => Turn(event'.node) /\ nodes[event'.node].role = "Follower"
    /\ event'.type = "Restart" => event'.node \in Leaders
    /\ event'.type = "SendAppendEntries" => \E m \in network' : Arrives(m)
    /\ event'.type = "ChangeMembership" => MayBecome(event'.node, event'.member, event'.as)
    /\ event'.type = "Receive" => Arrives(event'.message)
    /\ Clocks

FocusSpec == LeaseInit /\ [][FocusNext]_leaseVars

Between(m, some, others) ==
    (m.from \in some /\ m.to \in others) \/ (m.from \in others /\ m.to \in some)

-----------------------------------------------------------------------------
Elects(m) == m.type \in {"PreVote", "PreVoteReply", "RequestVote", "RequestVoteReply"}

\* For Arrives: First leads with Second.  Then Second leads with Third, which may not have heard from First.
FirstThenSecond(m) ==
    \/ m.term <= 1 /\ Between(m, {First}, {Second})
    \/ m.term <= 1 /\ Elects(m) /\ Between(m, {Second}, {Third})
    \/ m.term >= 2 /\ Between(m, {Second}, {Third})

\* For Turn: the other nodes may also lose contact to a leader, not only the one that has led.
AllButFirst(n) == (n = First) <=> (nodes[First].currentTerm = 0)

\* The same, but First leads with Third.
FirstWithThird(m) ==
    \/ m.term <= 1 /\ Between(m, {First}, {Third})
    \/ m.term <= 1 /\ Elects(m) /\ Between(m, {Second}, {Third})
    \/ m.term >= 2 /\ Between(m, {Second}, {Third})

\* The same, but First commits nothing, and hears from Second later.
FirstInVain(m) ==
    \/ m.term <= 1 /\ Elects(m) /\ (Between(m, {First}, {Second}) \/ Between(m, {Second}, {Third}))
    \/ m.term >= 2 /\ Elects(m) /\ Between(m, {Second}, {Third})
    \/ m.term >= 2 /\ ~Elects(m) /\ Between(m, {Second}, {First})

\* For IsSlow: answers to First.
SlowAnswers(m) == m.type = "AppendEntriesReply" /\ m.to = First

\* For Arrives and IsSlow: First leads with Second, and sends its whole log to Third at once.  This message
\* takes long.
ThirdLags(m) ==
    \/ Between(m, {First}, {Second})
    \/ ~Elects(m) /\ Between(m, {First}, {Third})
WholeLog(m) == m.type = "AppendEntries" /\ m.to = Third /\ Len(m.entries) = 2

\* Two leaders each change the members at once, and the first one comes back.  In term 1, Second and Third
\* elect First. It adds Fifth, but no other node hears of this.  In term 2, Third and Fourth elect Second.  It
\* removes First, and tells Third.  In term 3, Fourth and Fifth elect First.
TwoLeaders(n) == n = First \/ (n = Second /\ nodes[First].currentTerm = 1)

OneAddsOneRemoves(n, member, as) ==
    \/ n = First /\ member = Fifth /\ as = "Voter"
    \/ n = Second /\ member = First /\ as = "Removed"

InThreeTerms(m) ==
    \/ m.term <= 1 /\ Elects(m) /\ Between(m, {First}, {Second, Third})
    \/ m.term \in 1..2 /\ Elects(m) /\ Between(m, {Second}, {Third, Fourth})
    \/ m.term = 2 /\ ~Elects(m) /\ Between(m, {Second}, {Third})
    \/ m.term >= 1 /\ Elects(m) /\ nodes[Second].role = "Leader" /\ Between(m, {First}, {Fourth, Fifth})
    \/ m.term = 3 /\ ~Elects(m) /\ Between(m, {First}, {Fourth, Fifth})

\* First leads with Second, and makes Fourth a learner.  Only Fourth hears of this.  Then Second leads with
\* Third.
FirstAddsLearner(n, member, as) == n = First /\ as = "Learner" /\ member = Fourth

ToLearner(m) ==
    \/ FirstThenSecond(m) /\ (m.type = "AppendEntries" => Len(m.entries) + m.prevLogIndex <= 1 \/ m.term = 2)
    \/ m.term = 1 /\ Between(m, {First}, {Fourth})
=============================================================================
