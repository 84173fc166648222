------------------------ MODULE MCFastLeaderElection ------------------------
(***************************************************************************)
(* Fast Leader Election for the model checker: bounds, the name of each    *)
(* step, planted faults, and situations that must be reachable.  None of   *)
(* this is part of the protocol.  The models are                           *)
(* in this folder.                                                         *)
(***************************************************************************)
EXTENDS FastLeaderElection, Ranking, TLC

CONSTANTS
    ServerSet,      \* the set of servers
    NewEpoch,       \* the servers in epoch 2; the others are in epoch 1
    Longer,         \* the servers with two transactions, both of epoch 1; the others have one
    Ahead,          \* the servers that may be the first in round 2 and later rounds
    Restarting,     \* the servers that may restart
    MaxRound,       \* rounds go from 1 to this
    MaxRounds,      \* the sum of the rounds of all servers is at most this
    MaxInFlight     \* at most this many messages are in the network at once

VARIABLE event      \* the last step; View hides it from the fingerprint, so it costs no states

mcVars == <<nodes, network, allVotes, allLeaders, event>>

View == <<nodes, network, allVotes, allLeaders>>

\* For Servers: the servers in the order in which the cfg names them.  This must be the order of
\* their names in Java, or the code would not conform.
MCServers == Ranked(ServerSet)

\* The epoch and the last zxid on the disk of a server.  They do not change, because an election
\* does not change histories.  Within the bounds, a server only brings its own.
Disk(n) ==
    [epoch |-> IF n \in NewEpoch THEN 2 ELSE 1,
     zxid  |-> [epoch |-> 1, counter |-> IF n \in Longer THEN 2 ELSE 1]]
Disks == {[epoch |-> Disk(n).epoch, zxid |-> Disk(p).zxid] : n, p \in ServerSet}

RECURSIVE Sum(_)
Sum(servers) == IF servers = <<>> THEN 0 ELSE nodes[Head(servers)].round + Sum(Tail(servers))

\* TLC generates states beyond the bounds, but does not continue from them.
Bounds ==
    /\ \A n \in Node :
          /\ nodes[n].vote = None \/ [epoch |-> nodes[n].epoch, zxid |-> nodes[n].zxid] = Disk(n)
          /\ nodes[n].round <= MaxRound
          /\ nodes[n].round > 1 => \E p \in Ahead : nodes[p].round >= nodes[n].round
    /\ Sum(Servers) <= MaxRounds
    /\ Cardinality(network) <= MaxInFlight

MCInit ==
    /\ Init
    /\ event = [type |-> "Init"]

\* Next, with the epochs and zxids on the disks, and the name of each step.  Steps that only change
\* the network have no `node`.
Look(n, disk) ==
    /\ LookForLeader(n, disk.epoch, disk.zxid)
    /\ event' = [type |-> "LookForLeader", node |-> n, epoch |-> disk.epoch, zxid |-> disk.zxid]

MCNext ==
    \/ \E n \in Node :
          \/ \E disk \in Disks : Look(n, disk)
          \/ SendNotification(n) /\ event' = [type |-> "SendNotification", node |-> n]
          \/ Decide(n) /\ event' = [type |-> "Decide", node |-> n]
          \/ \E p \in Node : Join(n, p) /\ event' = [type |-> "Join", node |-> n, leader |-> p]
    \/ \E n \in Restarting : Restart(n) /\ event' = [type |-> "Restart", node |-> n]
    \/ \E m \in network :
          \/ \E n \in m.to : Receive(n, m) /\ event' = [type |-> "Receive", node |-> n, message |-> m]
          \/ Lose(m) /\ event' = [type |-> "Lose", message |-> m]

MCSpec == MCInit /\ [][MCNext]_mcVars

-----------------------------------------------------------------------------
\* Planted faults: each replaces an operator of FastLeaderElection in a model that must then violate
\* a property.

\* For IsQuorum: half of the servers is enough.
HalfIsQuorum(S) == 2 * Cardinality(S) >= Cardinality(Node)

\* For Better: of two votes with the same zxid, the higher id wins, even if its epoch is earlier
\* (ZOOKEEPER-1419).
EpochOrZxidOrId(a, b) ==
    \/ a.epoch > b.epoch
    \/ a.epoch = b.epoch /\ Precedes(b.zxid, a.zxid)
    \/ a.zxid = b.zxid /\ Id(a.leader) > Id(b.leader)

\* For Better: the highest id wins, whatever its history is.
HigherId(a, b) == Id(a.leader) > Id(b.leader)

\* For BetterOf: a server adopts every vote that arrives.
TakeAny(arrived, own) == arrived

\* For BetterOf: a server adopts the leader of a better vote, but keeps its own zxid and epoch.
TakeLeaderOnly(arrived, own) ==
    IF Better(arrived, own) THEN [own EXCEPT !.leader = arrived.leader] ELSE own

\* For IsAhead: a server moves to any other round, even an earlier one.
IsOther(s, m) == m.round # s.round

\* For IsStale: a vote of an earlier round counts in this one.
NeverStale(s, m) == FALSE

\* For Latest: a new record does not replace the earlier record of the same server.
AddTo(records, new) == records \cup {new}

\* For WithLeaderOf: servers only agree if they have elected their leader in the same round
\* (ZOOKEEPER-1732).
WithVoteOf(m, records) == {r \in records : r.round = m.round /\ r.vote = m.vote}

\* For LeaderSays: a server joins a leader because others say that they follow it.
OthersSay(s, m) == {Stand(m.from, m.round, m.vote)}

\* For Elected: every server leads when it finds that a quorum agrees.
AllLead(n, s, round, vote) ==
    [s EXCEPT !.state = "Leading", !.round = round, !.vote = vote, !.supporters = {}, !.outOfElection = {}]

-----------------------------------------------------------------------------
\* Witnesses: each denies a situation that must be reachable.  A model that checks one must violate
\* it.

\* No server restarts, gives up its leader, loses a message, or waits in vain for one.
NoFault == event'.type \notin {"Lose", "Restart", "Join"} /\ \A n \in Node : nodes'[n].round <= 1

Leads(n) == nodes[n].state = "Leading"

\* Zab does not ask in which round a follower has elected its leader.
FollowersOf(n) == {p \in Node : nodes[p].state = "Following" /\ nodes[p].vote.leader = n}

\* The usual case: one server leads, and all others follow it.
NeverElected == ~ \E n \in Node : Leads(n) /\ FollowersOf(n) = Node \ {n}

\* Two servers lead in one round.  A quorum has elected each of them.
NeverTwoLeaders == \A n, p \in Node : Leads(n) /\ Leads(p) /\ nodes[n].round = nodes[p].round => n = p

\* A server follows a leader that has given up since then, and has won again in a later round.
NeverWonAgain ==
    \A n \in Node :
        nodes[n].state = "Following" /\ Leads(nodes[n].vote.leader) => nodes[nodes[n].vote.leader].round = nodes[n].round

\* A late server hears from a quorum, and joins a leader whose history is earlier than its own.
NeverJoined ==
    \A n \in Node :
        nodes[n].state = "Following" /\ nodes[nodes[n].vote.leader].state = "Leading" /\ event.type # "Join"
        => ~LaterHistory(nodes[n], nodes[n].vote)

=============================================================================
