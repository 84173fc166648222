------------------------------ MODULE ZooKeeper -----------------------------
(***************************************************************************)
(* A ZooKeeper server: Zab, with Fast Leader Election in place of the      *)
(* oracle.  When a server has no leader in Zab, it starts an election with *)
(* the current epoch and the last zxid on its disk.  When the election is  *)
(* over, it continues with discovery.                                      *)
(*                                                                         *)
(* Each step is a step of Zab, of the election, or of both at one server.  *)
(* So this spec refines Zab, and has all safety properties of Zab.  The    *)
(* two protocols have separate networks.  ZooKeeperServer.tla adds the     *)
(* connections, and is compared with the Java code.                        *)
(***************************************************************************)
EXTENDS ZabComplete

CONSTANT
    Servers         \* the servers, in the order of their ids

VARIABLES
    elections,      \* elections[n]: the state of server n's election
    notifications,  \* the election's messages that may still arrive
    allVotes,       \* ghost: see FastLeaderElection
    allLeaders      \* ghost: see FastLeaderElection

electionVars == <<elections, notifications, allVotes, allLeaders>>

allVars == <<vars, electionVars>>

Election == INSTANCE FastLeaderElection WITH nodes <- elections, network <- notifications

-----------------------------------------------------------------------------
\* If this step leaves server n without a leader in Zab, it starts a new election, with the epoch
\* and the zxid on its disk.  Otherwise, the election does not change.
LookAgain(n) ==
    IF nodes'[n].phase = "Election" /\ nodes[n].phase # "Election"
    THEN Election!LookForLeader(n, nodes'[n].currentEpoch, LastZxid(nodes'[n].history))
    ELSE UNCHANGED electionVars

\* Server n continues with discovery when its election is over.
Decided(n) ==
    IF elections'[n].state # "Looking" /\ elections[n].state = "Looking"
    THEN Elect(n, elections'[n].vote.leader)
    ELSE UNCHANGED vars

AllInit ==
    /\ Init
    /\ Election!Init

\* Server n has started.
Start(n) ==
    /\ elections[n].vote = None
    /\ Election!LookForLeader(n, nodes[n].currentEpoch, LastZxid(nodes[n].history))
    /\ UNCHANGED vars

\* Server n restarts, in both protocols.
Stop(n) == Restart(n) /\ Election!Restart(n)

\* Server n has lost its disk, and starts again with an empty one.
ReplaceServer(n, epoch) == Replace(n, epoch) /\ Election!Restart(n)

\* The steps of Zab.
GiveUp(n) == Timeout(n) /\ LookAgain(n)
SubmitCommand(n, c) == ClientRequest(n, c) /\ UNCHANGED electionVars
ReceiveMessage(m) == Receive(m) /\ LookAgain(m.to)
BreakConnection(n, p) == Disconnect(n, p) /\ UNCHANGED electionVars
CompactHistory(n, index) == Compact(n, index) /\ UNCHANGED electionVars
BeginRead(n) == ReadIndex(n) /\ UNCHANGED electionVars

\* The steps of the election.
SendNotifications(n) == Election!SendNotification(n) /\ UNCHANGED vars
Decide(n) == Election!Decide(n) /\ Decided(n)
Join(n, leader) == Election!Join(n, leader) /\ Decided(n)
ReceiveNotification(n, m) == Election!Receive(n, m) /\ Decided(n)
LoseNotification(m) == Election!Lose(m) /\ UNCHANGED vars

AllNext ==
    \/ \E n \in Node : Start(n) \/ Stop(n) \/ GiveUp(n) \/ SendNotifications(n) \/ Decide(n)
    \/ \E n \in Node, epoch \in {nodes[p].acceptedEpoch : p \in Node} : KnowsEpochs(n, epoch) /\ ReplaceServer(n, epoch)
    \/ \E n \in Node, c \in Command : SubmitCommand(n, c)
    \/ \E n, p \in Node : Join(n, p) \/ BreakConnection(n, p)
    \/ \E n \in Node : BeginRead(n) \/ \E index \in 1..Length(nodes[n].history) : CompactHistory(n, index)
    \/ \E m \in Arriving : ReceiveMessage(m)
    \/ \E m \in notifications : LoseNotification(m) \/ \E n \in m.to : ReceiveNotification(n, m)

AllSpec == AllInit /\ [][AllNext]_allVars

-----------------------------------------------------------------------------
\* A server that leads in Zab leads in the election, or has led there.
LeadersWereElected ==
    \A n \in Node : nodes[n].leader = n => \E l \in allLeaders : l.server = n

\* A server looks for a leader in both protocols, or in neither.
BothLook ==
    \A n \in Node : elections[n].state = "Looking" <=> nodes[n].phase = "Election"

\* Every behaviour is a behaviour of Zab.
RefinesZab == Spec
=============================================================================
