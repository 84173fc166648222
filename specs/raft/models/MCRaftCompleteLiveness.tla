----------------------- MODULE MCRaftCompleteLiveness ------------------------
(***************************************************************************)
(* Progress of RaftComplete after a given past.  Every message arrives     *)
(* once, before anything else happens, except for messages from or to a    *)
(* node that is cut off.                                                   *)
(***************************************************************************)
EXTENDS MCRaftCompleteFaults, RaftCauses

CONSTANTS One, Two, Three       \* the nodes

VARIABLE arrived                \* the messages that have been received; each is received once

liveVars == <<nodes, network, committed, reading, arrived, event>>
unhidden == <<nodes, network, committed, reading, arrived>>

LiveInit == MCInit /\ arrived = {}

NoOpOf(term) == [type |-> "NoOp", term |-> term]

\* Node One leads in term 1, and has committed its first entry.  Its log has these further entries.
LedBy(n, entries) ==
    LET s == [InitialNode EXCEPT !.currentTerm = 1, !.votedFor = One, !.log.entries = entries, !.commitIndex = 1]
        others == Members(Configuration(s)) \ {One}
    IN  IF n = One
        THEN [s EXCEPT !.role = "Leader", !.leader = One,
                       !.leading.nextIndex = [p \in others |-> 2],
                       !.leading.matchIndex = [p \in others |-> 1],
                       !.leading.acked = [p \in others |-> 0]]
        ELSE [s EXCEPT !.leader = One]

Past(after) ==
    /\ nodes = [n \in Node |-> InitialNode]
    /\ network = {}
    /\ nodes' = after
    /\ committed' = <<[entry |-> NoOpOf(1), by |-> 1]>>
    /\ event' = [type |-> "Past", rewrites |-> TRUE]
    /\ UNCHANGED <<network, reading, arrived>>

HasPast == committed # <<>>

ReceiveOnce(some) ==
    \E m \in network \ arrived :
        /\ {m.from, m.to} \subseteq some
        /\ Receive(m) /\ event' = [type |-> "Receive", node |-> m.to, message |-> m]
        /\ arrived' = arrived \cup {m}

Settled(some) == \A m \in network \ arrived : ~({m.from, m.to} \subseteq some)

Times(n) ==
    /\ nodes[n].currentTerm < MaxTerm
    /\ Timeout(n) /\ event' = [type |-> "Timeout", node |-> n]
    /\ UNCHANGED arrived

-----------------------------------------------------------------------------
\* Node One has made Three a voter, and has stopped.  Two knows of the change, but Three does not.
\* Three was in contact with One.  Its election timeout is the first to end.
Joined ==
    [type |-> "Change", term |-> 1, configuration |-> With([voters |-> InitialVoters, learners |-> {}], Three, "Voter")]

Widowed ==
    \/ Past([n \in Node |-> LedBy(n, IF n = Three THEN <<NoOpOf(1)>> ELSE <<NoOpOf(1), Joined>>)])
    \/ HasPast /\ Settled({Two, Three}) /\ nodes[Three].leader # None /\ Times(Three)
    \/ HasPast /\ Settled({Two, Three}) /\ nodes[Three].leader = None /\ nodes[Two].role # "Leader" /\ Times(Two)
    \/ ReceiveOnce({Two, Three})

LearnerSpec == LiveInit /\ [][Widowed]_liveVars /\ WF_unhidden(Widowed)

AnotherLeads == <>(nodes[Two].role = "Leader")

\* Planted fault, for GrantsPreVote: a node refuses if it believes that it is not a voter.
OnlyVotersVote(s, m) ==
    /\ m.term >= s.currentTerm
    /\ s.leader = None
    /\ UpToDate(s.log, m.lastLogIndex, m.lastLogTerm)
    /\ m.to \in Configuration(s).voters

\* Planted fault, for Timeout: a node that may not start an election stays in contact with a leader
\* that has stopped.
StayInContact(n) ==
    LET s == nodes[n]
    IN  /\ s.role # "Leader"
        /\ MayStand(n, s)
        /\ Ask(n, [Follower(s) EXCEPT !.role = "PreCandidate", !.votesGranted = {n}])

-----------------------------------------------------------------------------
\* Node One has joined, and leads.  It makes itself a learner, but no other node hears of this, and
\* all restart.  Two's log is shorter than One's.  No node remembers that the change that made One a
\* voter is committed.
Voting == With([voters |-> InitialVoters, learners |-> {}], One, "Voter")

Changed(configuration) == [type |-> "Change", term |-> 1, configuration |-> configuration]

Divided ==
    LET before == <<NoOpOf(1), Changed(Voting)>>
        after == Append(before, Changed(With(Voting, One, "Learner")))
    IN  \/ Past([n \in Node |-> Durable(LedBy(n, IF n = One THEN after ELSE before))])
        \/ /\ HasPast /\ Settled(Node) /\ \A n \in Node : nodes[n].role # "Leader"
           /\ \E n \in Node : nodes[n].role = "Follower" /\ Times(n)
        \/ ReceiveOnce(Node)

DividedSpec == LiveInit /\ [][Divided]_liveVars /\ WF_unhidden(Divided)

SomebodyLeads == <>(\E n \in Node : nodes[n].role = "Leader")

\* Planted fault, for MayStand: only the voters of the last configuration in the log start
\* elections.
OnlyVotersStand(n, s) == n \in Configuration(s).voters

\* Planted fault, for MayStand: the voters of the last committed configuration also start elections.
ByCommitted(n, s) == n \in Configuration(s).voters \cup ConfigurationAt(s.log, s.commitIndex).voters

-----------------------------------------------------------------------------
\* Node One promotes the learner Three, but no other node hears of this, and all lose contact.  Three
\* may have been a voter at first.  Some nodes may then be elected, and send in any order.
Promoting(MayTry(_)) ==
    LET learning == [voters |-> Node \ {Three}, learners |-> {Three}]
        before == <<NoOpOf(1), Changed(learning)>>
        after == Append(before, Changed(With(learning, Three, "Voter")))
    IN  \/ Past([n \in Node |-> [Follower(LedBy(n, IF n = One THEN after ELSE before))
                                    EXCEPT !.commitIndex = IF n = Three THEN 1 ELSE 2]])
        \/ /\ HasPast /\ Settled(Node)
           /\ \E n \in Node :
                  \/ MayTry(n) /\ Times(n)
                  \/ \E p \in Node :
                         /\ SendAppendEntries(n, p) /\ event' = [type |-> "SendAppendEntries", node |-> n, peer |-> p]
                         /\ UNCHANGED arrived
        \/ ReceiveOnce(Node)

PromotingSpec == LiveInit /\ [][Promoting(LAMBDA n : \A other \in Node : nodes[other].role # "Leader")]_liveVars

\* Three leads first, because it does not know that its demotion is committed.  Two comes next.
ReturningSpec == LiveInit /\ [][Promoting(LAMBDA n : <<n, nodes[n].currentTerm>> \in {<<Three, 1>>, <<Two, 2>>})]_liveVars

\* Planted fault, for AfterCommit: every follower takes note of a commit, as in the thesis.
AlwaysAware(n, unaware, aware) == aware

\* Planted fault, for MayGetEntries: a learner gets entries like a voter, as in the thesis.
AllGetEntries(s, p) == TRUE

-----------------------------------------------------------------------------
\* Node Three has acknowledged the first entry, and then lost it, because the end of its log was
\* damaged.  One sends it heartbeats.
Shortened ==
    \/ Past([n \in Node |-> IF n = Three THEN [LedBy(n, <<>>) EXCEPT !.commitIndex = 0] ELSE LedBy(n, <<NoOpOf(1)>>)])
    \/ /\ HasPast /\ Settled(Node)
       /\ SendAppendEntries(One, Three) /\ event' = [type |-> "SendAppendEntries", node |-> One, peer |-> Three]
       /\ UNCHANGED arrived
    \/ ReceiveOnce(Node)

ShortenedSpec == LiveInit /\ [][Shortened]_liveVars /\ WF_unhidden(Shortened)

CatchesUp == <>(HasPast /\ nodes[Three].log = nodes[One].log)

\* Planted fault, for NextAfterRefusal: a leader never goes back to entries that a follower has
\* acknowledged.
NeverFurtherBack(s, m) ==
    Max(s.leading.matchIndex[m.from] + 1, Min(s.leading.nextIndex[m.from], m.matchIndex + 1))
=============================================================================
