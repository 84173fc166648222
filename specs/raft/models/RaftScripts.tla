----------------------------- MODULE RaftScripts -----------------------------
(***************************************************************************)
(* Scripts for MCRaftScript.tla: one for each pair of features, and some   *)
(* for other situations that no full search reaches.                       *)
(*                                                                         *)
(* A script is a sequence of steps. A step is an event at a node, and the  *)
(* arrival of all messages that follow from it. The last step is Expect.   *)
(***************************************************************************)
EXTENDS RaftNodes

CONSTANTS A, B, C   \* the nodes

All == {A, B, C}

Pause == [type |-> "Plan"]

\* lost: the links that lose their messages in this step. slow: the types of the messages that wait
\* for a later step.
\* The parameter must not have the name of a variable, or TLC computes the scripts again in each state.
Do(e) == <<[event |-> e, lost |-> {}, slow |-> {}]>>

Stand(n)         == Do([type |-> "Timeout", node |-> n])
Check(n)         == Do([type |-> "CheckQuorum", node |-> n])
Transfer(n, p)   == Do([type |-> "TransferLeadership", node |-> n, peer |-> p])
Abort(n)         == Do([type |-> "AbortTransfer", node |-> n])
Read(n)          == Do([type |-> "ReadIndex", node |-> n])
Expire(n)        == Do([type |-> "LeaseExpires", node |-> n])
Write(n)         == Do([type |-> "ClientRequest", node |-> n, command |-> CHOOSE c \in Command : TRUE])
Send(n, p)       == Do([type |-> "SendAppendEntries", node |-> n, peer |-> p])
Snap(n, index)   == Do([type |-> "Compact", node |-> n, index |-> index])
Make(n, p, as)   == Do([type |-> "ChangeMembership", node |-> n, member |-> p, as |-> as])
Reboot(n)        == Do([type |-> "Restart", node |-> n])
Expect(n, facts) == Do([type |-> "Expect", of |-> n, facts |-> facts])
Arrive           == Do(Pause)

\* The steps, while some nodes hear nothing, or while they are cut off in both directions.
Deaf(some, steps) == [i \in DOMAIN steps |-> [steps[i] EXCEPT !.lost = @ \cup (All \X some)]]
Cut(some, steps) == [i \in DOMAIN steps |-> [steps[i] EXCEPT !.lost = @ \cup (All \X some) \cup (some \X All)]]

\* The steps, while messages of some types wait.
Slow(types, steps) == [i \in DOMAIN steps |-> [steps[i] EXCEPT !.slow = @ \cup types]]

\* A follower loses contact with its leader, so it can vote again.
Forget(n) == Cut({n}, Stand(n))

StepDown(n) == Check(n) \o Check(n)

Leads(n, term, commit) == Expect(n, [role |-> "Leader", term |-> term, commit |-> commit])

-----------------------------------------------------------------------------
\* Every script begins after these steps. They include a read, so that the messages of term 1 have
\* a round. Scripts respect the assumption about clocks: a lease expires before a node that supports
\* it times out or restarts.
Start == Stand(A) \o Send(A, B) \o Read(A) \o Send(A, C) \o Expire(A) \o Leads(A, 1, 1)

\* A is cut off and goes on leading. B leads in term 2, and commits its first entry with C.
Usurp == Forget(C) \o Cut({A}, Stand(B) \o Send(B, C))

Scripts == [
    \* The answer to a snapshot confirms a read. Then its receiver confirms a read of the next leader.
    ReadsSnapshots |->
        Write(A) \o Send(A, B) \o Snap(A, 2) \o Read(A) \o Send(A, C) \o Expect(C, [snapshot |-> 2])
        \o Expect(A, [confirmed |-> 2]) \o Expire(A) \o Usurp \o Read(B) \o Send(B, C) \o Expect(B, [confirmed |-> 1]),

    \* Reads wait while the quorum changes. Neither a learner nor a leader that leaves confirms one.
    ReadsMembership |->
        Read(A) \o Make(A, C, "Learner") \o Send(A, C) \o Expect(A, [confirmed |-> 1])
        \o Send(A, B) \o Expect(A, [confirmed |-> 2, lease |-> FALSE])
        \o Make(A, A, "Removed") \o Read(A) \o Send(A, C) \o Expect(A, [round |-> 3, confirmed |-> 2])
        \o Send(A, B) \o Stand(B) \o Read(B) \o Expect(B, [term |-> 2, confirmed |-> 1]),

    \* A leader with a lease hands over, does not hear of its successor, and is asked for a read.
    ReadsTransfer |->
        Read(A) \o Send(A, C) \o Expect(A, [lease |-> TRUE]) \o Deaf({A}, Transfer(A, B)) \o Send(B, C) \o Leads(B, 2, 2)
        \o Read(A) \o Expect(A, [round |-> 3, confirmed |-> 2, lease |-> FALSE])
        \o Send(A, C) \o Read(B) \o Send(B, A) \o Expect(B, [confirmed |-> 1]),

    \* A follower restarts during a read, and the leader during the next one.
    ReadsRestarts |->
        Read(A) \o Reboot(B) \o Send(A, B) \o Expect(A, [confirmed |-> 2]) \o Read(A) \o Reboot(A)
        \o Forget(C) \o Stand(A) \o Send(A, C) \o Read(A) \o Send(A, B) \o Expect(A, [term |-> 2, confirmed |-> 1]),

    \* A node leads twice, with reads in both terms. Then another one leads, and a third read waits.
    ReadsReelection |->
        Read(A) \o Send(A, B) \o Send(A, C) \o StepDown(A) \o Forget(C) \o Stand(A) \o Send(A, C) \o Send(A, B)
        \o Read(A) \o Send(A, C) \o Expire(A) \o Usurp \o Leads(B, 3, 3)
        \o Read(A) \o Expect(A, [term |-> 2, round |-> 2, confirmed |-> 1]),

    \* A demoted node leads, and reaches nobody. Until the next leader has committed an entry, it gets
    \* none, and ignores that its demotion is committed.
    DemotedLeader |->
        Make(A, C, "Learner") \o Send(A, C) \o Send(A, B) \o StepDown(A) \o Forget(B) \o Stand(C) \o Leads(C, 2, 1)
        \o Stand(A) \o Send(A, C) \o Expect(C, [term |-> 3, commit |-> 1])
        \o Send(A, B) \o Send(A, C) \o Expect(C, [commit |-> 3]),

    \* A change stays in the log after a compaction. Then a snapshot tells a node that it is a learner.
    SnapshotsMembership |->
        Write(A) \o Send(A, B) \o Make(A, C, "Learner") \o Snap(A, 2) \o Expect(A, [snapshot |-> 2, last |-> 3])
        \o Send(A, C) \o Send(A, B) \o Snap(A, 3) \o Send(A, C) \o Expect(C, [snapshot |-> 3, learners |-> {C}])
        \o Make(A, C, "Voter") \o Send(A, C) \o Leads(A, 1, 4),

    \* The successor catches up by a snapshot, and is elected without any entry.
    SnapshotsTransfer |->
        Write(A) \o Send(A, B) \o Snap(A, 2) \o Transfer(A, C) \o Send(A, C)
        \o Expect(C, [role |-> "Leader", snapshot |-> 2]) \o Send(C, B) \o Send(C, A) \o Leads(C, 2, 3),

    \* Sender and receiver of a snapshot restart.
    SnapshotsRestarts |->
        Write(A) \o Send(A, B) \o Write(A) \o Snap(A, 2) \o Send(A, C) \o Reboot(C) \o Expect(C, [commit |-> 2])
        \o Reboot(A) \o Stand(A) \o Send(A, C) \o Send(A, C) \o Send(A, C) \o Leads(A, 2, 4),

    \* A node sends a snapshot in each of its two terms.
    SnapshotsReelection |->
        Write(A) \o Send(A, B) \o Snap(A, 2) \o Send(A, C) \o StepDown(A) \o Forget(B) \o Stand(A)
        \o Send(A, B) \o Snap(A, 3) \o Send(A, C) \o Expect(C, [term |-> 2, snapshot |-> 3]),

    \* The request to take over reaches a node that has become a learner. As a voter again, it takes over.
    MembershipTransfer |->
        Slow({"TimeoutNow"}, Transfer(A, B) \o Abort(A) \o Make(A, B, "Learner") \o Send(A, B)) \o Arrive
        \o Expect(B, [term |-> 1, learners |-> {B}])
        \o Send(A, C) \o Make(A, B, "Voter") \o Transfer(A, B) \o Send(A, B) \o Expect(B, [role |-> "Leader"]),

    \* The leader restarts with a change that only it has, commits it, and starts a second change.
    MembershipRestarts |->
        Make(A, C, "Removed") \o Reboot(A) \o Expect(A, [voters |-> {A, B}]) \o Forget(B) \o Stand(A)
        \o Send(A, B) \o Send(A, B) \o Reboot(B)
        \o Make(A, C, "Voter") \o Send(A, C) \o Send(A, C) \o Send(A, C) \o Leads(A, 2, 4),

    \* A leader's change is overwritten. It leads again, and makes another one.
    MembershipReelection |->
        Make(A, C, "Removed") \o Usurp \o Expect(A, [voters |-> {A, B}]) \o Send(B, A) \o Expect(A, [voters |-> {A, B, C}])
        \o StepDown(B) \o Stand(A) \o Send(A, C) \o Make(A, B, "Learner") \o Send(A, C) \o Leads(A, 3, 4),

    \* Both nodes restart during a transfer. In the next one, the candidate restarts.
    TransferRestarts |->
        Slow({"TimeoutNow"}, Transfer(A, B) \o Reboot(B) \o Reboot(A)) \o Arrive \o Send(B, C) \o Leads(B, 2, 2)
        \o Slow({"RequestVote"}, Transfer(B, C) \o Reboot(C)) \o Arrive \o Expect(C, [role |-> "Follower", term |-> 3])
        \o Stand(C) \o Send(C, B) \o Leads(C, 4, 3),

    \* A leader hands over, and gets the leadership back.
    TransferReelection |->
        Transfer(A, B) \o Send(B, A) \o Transfer(B, A) \o Write(A) \o Send(A, C) \o Send(A, C) \o Send(A, C) \o Leads(A, 3, 4),

    \* A node leads three times. A quorum has its earlier entries, which does not commit them.
    RestartsReelection |->
        Write(A) \o Send(A, C) \o Reboot(A) \o Reboot(C) \o Stand(A) \o Reboot(A) \o Stand(A)
        \o Send(A, B) \o Send(A, B) \o Expect(B, [last |-> 3]) \o Leads(A, 3, 0) \o Send(A, B) \o Leads(A, 3, 4),

    \* A leader that removes itself does not count in its own quorum check. It leads again to commit this.
    LeaderLeaves |->
        Make(A, A, "Removed") \o Check(A) \o Send(A, B) \o Leads(A, 1, 1) \o Check(A) \o Expect(A, [role |-> "Follower"])
        \o Forget(B) \o Forget(C) \o Stand(A) \o Send(A, B) \o Send(A, C) \o Leads(A, 2, 1)
        \o Send(A, C) \o Expect(A, [role |-> "Follower", commit |-> 3]),

    \* A snapshot replaces several entries that conflict with it, among them a change.
    SnapshotOverConflict |->
        Write(A) \o Make(A, C, "Removed") \o Write(A) \o Usurp \o Write(B) \o Send(B, C) \o Snap(B, 2)
        \o Reboot(B) \o Forget(C) \o Cut({A}, Stand(B)) \o Send(B, A) \o Send(B, A)
        \o Expect(A, [snapshot |-> 2, last |-> 2, voters |-> {A, B, C}]),

    \* A longer log of an earlier term wins no vote. Its node learns of the later term when it no longer leads.
    LongerLog |->
        Write(A) \o Write(A) \o Write(A) \o Usurp \o Slow({"AppendEntriesReply"}, Send(A, C) \o StepDown(A))
        \o Arrive \o Expect(A, [term |-> 2]) \o Forget(C) \o Stand(A) \o Expect(A, [role |-> "PreCandidate", term |-> 2]),

    \* After one refusal, the leader has skipped all its entries of term 2.
    LeaderSkips |->
        Write(A) \o Write(A) \o Write(A) \o Usurp \o Write(B) \o Write(B) \o Reboot(B) \o Forget(C) \o Cut({A}, Stand(B))
        \o Send(B, A) \o Expect(B, [next |-> [p \in {A, C} |-> IF p = A THEN 2 ELSE 5]])
        \o Send(B, A) \o Send(B, A) \o Leads(B, 3, 5),

    \* In its first refusal, the follower skips all its entries of term 2.
    FollowerSkips |->
        Write(A) \o Write(A) \o Write(A) \o Forget(C) \o Cut({A}, Stand(B)) \o Write(B) \o Write(B)
        \o Send(A, C) \o Cut({B}, Stand(A))
        \o Send(A, B) \o Expect(A, [next |-> [p \in {B, C} |-> IF p = B THEN 2 ELSE 5]])
        \o Send(A, B) \o Send(A, B) \o Leads(A, 3, 5),

    \* A follower that supports a lease gets a refusal and a request for its vote, both of a later term.
    LeaseAndCandidate |->
        Slow({"RequestVote"}, Forget(B) \o Cut({A}, Stand(C)))
        \o Slow({"RequestVote", "PreVoteReply"}, Cut({A}, Stand(B)) \o Read(A) \o Send(A, B))
        \o Cut({A}, Arrive \o Stand(C)) \o Expect(A, [lease |-> TRUE]) \o Expect(B, [leader |-> A])]

AllScripts == DOMAIN Scripts
=============================================================================
