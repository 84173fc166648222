------------------------- MODULE FastLeaderElection -------------------------
(***************************************************************************)
(* Fast Leader Election: how ZooKeeper's servers agree on a leader, before *)
(* Zab brings the other servers up to date.  It is phase 0 of Zab, and     *)
(* takes the place of the oracle in ZabComplete.tla.                       *)
(*                                                                         *)
(* After A. Medeiros, "ZooKeeper's atomic broadcast protocol: theory and   *)
(* practice" (2012) [M]. It calls the election phase 0; F. Junqueira, B.   *)
(* Reed, M. Serafini, "Zab: High-performance broadcast for primary-backup  *)
(* systems" (DSN 2011), call it the leader oracle. Where both leave a      *)
(* choice, the spec follows ZooKeeper 3.5 and later [ZK]. The Java class   *)
(* is dev.quorate.zab.election.FastLeaderElection: one method per action,  *)
(* same names, same order.                                                 *)
(*                                                                         *)
(* Every server that looks for a leader first votes for itself, and tells  *)
(* the others.  When it hears of a better vote, it adopts that vote.  When *)
(* a quorum has the same vote, and no better one arrives for a while, the  *)
(* server leads or follows.  Servers that already lead or follow tell a    *)
(* server that looks for a leader, and it joins them:                      *)
(*                                                                         *)
(*     looking  --Notification(Looking, round, vote)-->  all others        *)
(*     looking  <--Notification(Leading or Following, round, vote)-- them  *)
(*                                                                         *)
(* What an election guarantees: the leader's history is at least as late   *)
(* as that of each server in a quorum.  It does NOT guarantee that there   *)
(* is one leader.  Two servers may lead at once, even in the same round.   *)
(* Zab needs no more, because at most one of them can get a quorum to      *)
(* accept any one epoch.                                                   *)
(*                                                                         *)
(* Where it departs from the sources, and why:                             *)
(*  - A server counts its own vote directly, and sends itself nothing.     *)
(*  - The end of the wait for a better vote is an event, Decide.  It may   *)
(*    happen at any time once a quorum agrees, so nothing depends on the   *)
(*    length of the wait.  [M]'s shortcut when all servers agree is also   *)
(*    Decide.                                                              *)
(*  - A server only remembers who has the same vote in its round.  [M] and *)
(*    [ZK] keep all votes, but only count the equal ones.                  *)
(*  - A server joins others when a quorum of them lead or follow, and the  *)
(*    leader itself says that it leads.  [M] and [ZK] have another rule    *)
(*    for servers in the same round.  In [M], the leader alone is enough.  *)
(*    In [ZK], some of the quorum may still be looking.  If the vote is    *)
(*    the server's own, that is Decide.  Otherwise, the rule is left out.  *)
(*  - Of that quorum, only the leader's id is compared, because it may     *)
(*    have been elected in several rounds.  [ZK] also compares its epoch,  *)
(*    which Zab tells it after the election.                               *)
(*  - A server never leads because others follow it already.  In [ZK], it  *)
(*    does if they elected it in its round.  Here, it has to Decide.       *)
(*  - A server that hears no such quorum may Join a leader on that         *)
(*    leader's own word, as a follower does in Raft.  In [ZK], one broken  *)
(*    link can keep it out for as long as this leader stays.               *)
(*  - There are no observers, no weights, and no changes of the members.   *)
(*                                                                         *)
(* The network is the set of messages that may still arrive.  A message    *)
(* may be for several servers.  Each of them may receive it at any time,   *)
(* or never.  A received message stays in the set, so it may arrive again, *)
(* in any order.  Lose removes it.  This is weaker than ZooKeeper's        *)
(* connections, which keep the order, and do not deliver old messages      *)
(* after a restart.                                                        *)
(***************************************************************************)
EXTENDS Zxids, FiniteSets, Sequences

CONSTANTS
    Servers,    \* the servers, in the order of their ids
    None        \* no vote

VARIABLES
    nodes,      \* nodes[n]: the local state of server n, a record (see TypeOK)
    network,    \* the set of messages that may still arrive
    allVotes,   \* ghost: the set of all votes ever cast: [server, round, vote]
    allLeaders  \* ghost: the set of all servers that ever led: [server, round, vote]

vars == <<nodes, network, allVotes, allLeaders>>

-----------------------------------------------------------------------------
\* Messages.  `to` is the set of servers that a message is for.

\* state, round, vote: those of the sender.
Notification(from, to, state, round, vote) ==
    [type |-> "Notification", from |-> from, to |-> to, state |-> state, round |-> round, vote |-> vote]

-----------------------------------------------------------------------------
\* Helpers.  Those marked "replaceable" are where a model plants a known fault.

Node == {Servers[i] : i \in DOMAIN Servers}

IsMajority(S) == 2 * Cardinality(S) > Cardinality(Node)

\* Any two quorums share a server.  Replaceable.
IsQuorum(S) == IsMajority(S)

\* A server's id: its place among all servers.
Id(n) == CHOOSE i \in DOMAIN Servers : Servers[i] = n

\* A vote for a leader with this epoch, whose history ends with this zxid.
Vote(leader, epoch, zxid) == [leader |-> leader, epoch |-> epoch, zxid |-> zxid]

\* Is history a later than b?  It has a later epoch, or the same epoch and a later zxid.
LaterHistory(a, b) ==
    \/ a.epoch > b.epoch
    \/ a.epoch = b.epoch /\ Precedes(b.zxid, a.zxid)

\* The order of votes: by epoch, then zxid, then the leader's id.  LatestHistory needs later
\* histories to come first.  Elections end because the order is total.  Replaceable.
Better(a, b) ==
    \/ LaterHistory(a, b)
    \/ a.epoch = b.epoch /\ a.zxid = b.zxid /\ Id(a.leader) > Id(b.leader)

\* The better one of the vote that has arrived and the own vote.  Replaceable.
BetterOf(arrived, own) == IF Better(arrived, own) THEN arrived ELSE own

\* Is a vote from a later round than the round of this server, or from an earlier one?  Replaceable.
IsAhead(s, m) == m.round > s.round
IsStale(s, m) == m.round < s.round

\* The servers that have the same vote, after a message from p.  Other votes do not matter: a
\* server's vote only gets better, and it adopts a better vote as soon as it hears of it.
Support(supporters, p, agrees) == IF agrees THEN supporters \cup {p} ELSE supporters \ {p}

\* Where a server stands: its round and vote.
Stand(server, round, vote) == [server |-> server, round |-> round, vote |-> vote]

\* A new record replaces the earlier record of the same server.  Replaceable.
Latest(records, new) == {r \in records : r.server # new.server} \cup {new}

\* The records of servers that have the same leader as the sender of a message.  In which round they
\* elected it does not matter.  Replaceable.
WithLeaderOf(m, records) == {r \in records : r.vote.leader = m.vote.leader}

\* What a server has said of itself as a leader: nothing, or in which round and with which vote it leads.
OwnWord(s, leader) == {r \in s.outOfElection : r.server = leader /\ r.vote.leader = leader}

\* What the leader that a message names has said itself.  Without this check, a server that has noticed
\* that its leader is gone would join it again, because others have not noticed yet ([ZK], checkLeader).
\* Replaceable.
LeaderSays(s, m) == OwnWord(s, m.vote.leader)

\* The message from a server to all others.
Announcement(n, s) == Notification(n, Node \ {n}, s.state, s.round, s.vote)

\* The answer of a server to a message.
Answer(n, s, m) == Notification(n, {m.from}, s.state, s.round, s.vote)

\* Server n stops looking, and leads or follows.  Replaceable.
Elected(n, s, round, vote) ==
    [s EXCEPT !.state = IF vote.leader = n THEN "Leading" ELSE "Following",
              !.round = round, !.vote = vote, !.supporters = {}, !.outOfElection = {}]

\* Server n takes a step to the local state s and sends messages.  The ghosts record its vote, and
\* whether it leads.  Replaceable.
Step(n, s, sent) ==
    /\ nodes' = [nodes EXCEPT ![n] = s]
    /\ network' = network \cup sent
    /\ allVotes' = allVotes \cup
          (IF s.state = "Looking" /\ s.vote # None
           THEN {Stand(n, s.round, s.vote)} ELSE {})
    /\ allLeaders' = allLeaders \cup
          (IF s.state = "Leading" THEN {Stand(n, s.round, s.vote)} ELSE {})

-----------------------------------------------------------------------------
\* The initial state.  An election has nothing on disk.  Rounds begin from 0 after a restart, and
\* LookForLeader brings the epoch and the last zxid of the history.

InitialNode ==
    [state         |-> "Looking",
     epoch         |-> 0,           \* the current epoch that it brought to this election
     zxid          |-> NoZxid,      \* the last zxid of the history that it brought
     round         |-> 0,           \* the round of its election, or of its leader's; 0 before its first election
     vote          |-> None,        \* the server that it votes for, follows, or is
     supporters    |-> {},          \* while it looks: the other servers that have its vote, in its round
     outOfElection |-> {}]          \* while it looks: the last message of each server that leads or follows

Init ==
    /\ nodes = [n \in Node |-> InitialNode]
    /\ network = {}
    /\ allVotes = {}
    /\ allLeaders = {}

-----------------------------------------------------------------------------
\* The actions: what can happen at a server.

\* Server n has started, or has given up its leader or its followers. It looks for a leader, with
\* the epoch and the zxid on its disk. Safe because it votes for itself, and so for no earlier
\* history than its own. See Validity and LatestHistory.
LookForLeader(n, epoch, zxid) ==
    LET s == nodes[n]
        looking == [InitialNode EXCEPT !.epoch = epoch, !.zxid = zxid, !.round = s.round + 1,
                                       !.vote = Vote(n, epoch, zxid)]
    IN  /\ s.vote = None \/ s.state # "Looking"
        /\ Step(n, looking, {Announcement(n, looking)})

\* Server n has not received enough answers for a while, and repeats its vote. Safe because it has
\* already cast this vote in this round, and others count it once. See QuorumSupport.
SendNotification(n) ==
    LET s == nodes[n]
    IN  /\ s.vote # None /\ s.state = "Looking"
        /\ Step(n, s, {Announcement(n, s)})

\* A quorum has the vote of server n, and its wait for a better vote is over ([ZK]'s finalizeWait).
\* Safe because no server of this quorum had a later history, when it voted, than the server that it
\* voted for. See QuorumSupport and LatestHistory.
Decide(n) ==
    LET s == nodes[n]
    IN  /\ s.vote # None /\ s.state = "Looking"
        /\ IsQuorum(s.supporters \cup {n})
        /\ Step(n, Elected(n, s, s.round, s.vote), {})

\* Server n has heard from a leader, and has waited in vain to hear from a quorum of its followers.
\* Safe because a quorum has elected the leader in that round. See QuorumSupport and JoinsALeader.
Join(n, leader) ==
    \E r \in OwnWord(nodes[n], leader) : Step(n, Elected(n, nodes[n], r.round, r.vote), {})

\* Server n restarts, and has forgotten everything. Safe because others only rely on the fact that
\* it once had this vote. See QuorumSupport.
Restart(n) ==
    Step(n, InitialNode, {})

-----------------------------------------------------------------------------
\* How a server handles a message.  Every message has an outcome, even if the server ignores it.

\* A server that leads or follows answers servers that are looking.  It ignores other messages.
HandleWhenElected(n, m) ==
    LET s == nodes[n]
    IN  IF m.state = "Looking"
        THEN Step(n, s, {Answer(n, s, m)})
        ELSE Step(n, s, {})

\* Both servers are looking. If n is in an earlier round, it moves to the later round, and forgets
\* the votes of its own. If it is in a later round, it says so. In the same round, it adopts the
\* better vote. Safe because its vote is never worse than its own history. See LatestHistory and
\* VoteMonotonic.
HandleLooking(n, m) ==
    LET s == nodes[n]
        ahead == IsAhead(s, m)
        vote == BetterOf(m.vote, IF ahead THEN Vote(n, s.epoch, s.zxid) ELSE s.vote)
        next == [s EXCEPT !.round = IF ahead THEN m.round ELSE @,
                          !.vote = vote,
                          !.supporters = Support(IF ahead \/ vote # s.vote THEN {} ELSE @, m.from, m.vote = vote)]
    IN  IF IsStale(s, m) THEN
            Step(n, s, {Answer(n, s, m)})
        ELSE IF ahead \/ vote # s.vote THEN
            Step(n, next, {Announcement(n, next)})
        ELSE
            Step(n, next, {})

\* Server n is looking, and hears from a server that leads or follows. If a quorum has the same
\* leader, and the leader agrees, n joins them at once, in the leader's round. Safe because a quorum
\* has elected the leader in this round. The history of n does not matter any more. See
\* QuorumSupport and JoinsALeader.
HandleElected(n, m) ==
    LET s == nodes[n]
        next == [s EXCEPT !.supporters = IF m.round = s.round THEN Support(@, m.from, m.vote = s.vote) ELSE @,
                          !.outOfElection = Latest(@, Stand(m.from, m.round, m.vote))]
        led == LeaderSays(next, m)
    IN  IF IsQuorum({r.server : r \in WithLeaderOf(m, next.outOfElection)}) /\ led # {}
        THEN LET r == CHOOSE r \in led : TRUE IN Step(n, Elected(n, next, r.round, r.vote), {})
        ELSE Step(n, next, {})

\* What a server does with a notification depends on whether it and the sender are looking.
\* Safe because a server never votes for an earlier history than its own, and only joins a leader
\* that a quorum has voted for. See LatestHistory and QuorumSupport.
Receive(n, m) ==
    CASE nodes[n].vote = None -> Step(n, nodes[n], {})
      [] nodes[n].vote # None /\ nodes[n].state # "Looking" -> HandleWhenElected(n, m)
      [] nodes[n].vote # None /\ nodes[n].state = "Looking" /\ m.state = "Looking" -> HandleLooking(n, m)
      [] OTHER -> HandleElected(n, m)

-----------------------------------------------------------------------------
\* What can happen in the network.

\* A message is lost. Safe because this changes no node. It is as if the message were delayed
\* forever. See QuorumSupport.
Lose(m) ==
    /\ network' = network \ {m}
    /\ UNCHANGED <<nodes, allVotes, allLeaders>>

-----------------------------------------------------------------------------
Next ==
    \/ \E n \in Node, epoch \in Nat, zxid \in Zxid : LookForLeader(n, epoch, zxid)
    \/ \E n \in Node : SendNotification(n) \/ Decide(n) \/ Restart(n)
    \/ \E n, leader \in Node : Join(n, leader)
    \/ \E m \in network : Lose(m) \/ \E n \in m.to : Receive(n, m)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
\* Types.

State == {"Looking", "Following", "Leading"}

ZxidOK(zxid) == DOMAIN zxid = DOMAIN NoZxid /\ zxid.epoch \in Nat /\ zxid.counter \in Nat

VoteOK(vote) ==
    /\ vote = Vote(vote.leader, vote.epoch, vote.zxid)
    /\ vote.leader \in Node /\ vote.epoch \in Nat /\ ZxidOK(vote.zxid)

NodeOK(n, s) ==
    /\ DOMAIN s = DOMAIN InitialNode
    /\ s.state \in State
    /\ s.epoch \in Nat /\ ZxidOK(s.zxid)
    /\ s.round \in Nat
    /\ IF s.vote = None THEN s = InitialNode ELSE s.round > 0 /\ VoteOK(s.vote)
    /\ s.supporters \subseteq Node \ {n}
    /\ \A r \in s.outOfElection :
          /\ r = Stand(r.server, r.round, r.vote)
          /\ r.server \in Node \ {n} /\ r.round > 0 /\ VoteOK(r.vote)
          /\ \A q \in s.outOfElection : q.server = r.server => q = r
    /\ s.state # "Looking" => s.supporters = {} /\ s.outOfElection = {}

MessageOK(m) ==
    /\ m = Notification(m.from, m.to, m.state, m.round, m.vote)
    /\ m.from \in Node /\ m.to \subseteq Node \ {m.from}
    /\ m.state \in State /\ m.round > 0 /\ VoteOK(m.vote)

TypeOK ==
    /\ DOMAIN nodes = Node
    /\ \A n \in Node : NodeOK(n, nodes[n])
    /\ \A m \in network : MessageOK(m)

-----------------------------------------------------------------------------
\* Safety.

\* Of any two different votes, exactly one is better.
VoteOrderIsTotal ==
    LET votes == {nodes[n].vote : n \in Node} \ {None}
    IN  \A a, b \in votes : Better(a, b) <=> a # b /\ ~Better(b, a)

\* A vote has the epoch and the zxid that its leader brought to an election, and first voted for
\* itself with.
Validity ==
    \A n \in Node : nodes[n].vote # None =>
        \E w \in allVotes : w.server = nodes[n].vote.leader /\ w.vote = nodes[n].vote

\* A leader has voted for itself, and a follower has not.
LeadersLead ==
    \A n \in Node : nodes[n].state # "Looking" =>
        (nodes[n].state = "Leading" <=> nodes[n].vote.leader = n)

\* A server that leads or follows has the votes of a quorum, cast in its round.
QuorumSupport ==
    \A n \in Node : nodes[n].state # "Looking" =>
        IsMajority({p \in Node : Stand(p, nodes[n].round, nodes[n].vote) \in allVotes})

\* No server votes for an earlier history than its own.  With QuorumSupport, this is the purpose of
\* phase 0: the leader's history is at least as late as that of each server in the quorum behind it.
LatestHistory ==
    \A n \in Node : nodes[n].state = "Looking" /\ nodes[n].vote # None => ~LaterHistory(nodes[n], nodes[n].vote)

\* Within a round, a vote never gets worse.
VoteMonotonic ==
    [][\A n \in Node :
          nodes[n].state = "Looking" /\ nodes'[n].state = "Looking" /\ nodes'[n].round = nodes[n].round
          => nodes'[n].vote \in {nodes[n].vote} \/ Better(nodes'[n].vote, nodes[n].vote)]_vars

\* While a server is looking, its round only goes back after a restart.  (A server that joins a
\* leader adopts the leader's round.)
RoundMonotonic ==
    [][\A n \in Node :
          nodes'[n].state = "Looking" => nodes'[n].round >= nodes[n].round \/ Restart(n)]_vars

\* A server only follows a leader if a quorum in its own round has the same vote, or if the leader
\* has led with this vote.
JoinsALeader ==
    [][\A n \in Node :
          nodes[n].state = "Looking" /\ nodes'[n].state = "Following"
          => LET vote == nodes'[n].vote
             IN  \/ nodes[n].vote = vote /\ IsMajority(nodes[n].supporters \cup {n})
                 \/ Stand(vote.leader, nodes'[n].round, vote) \in allLeaders]_vars
=============================================================================
