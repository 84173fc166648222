-------------------- MODULE MCMultiPaxosCompleteLiveness --------------------
(***************************************************************************)
(* Progress of Multi-Paxos.  It needs assumptions about time (PMS, section *)
(* 2.4: one distinguished proposer), and TLA+ has no clocks.  So this      *)
(* module makes them.  At some time, the cluster becomes stable: no        *)
(* message is lost, and no node restarts.  Every message arrives once,     *)
(* before the next timeout. The timeouts are random enough, so one node's  *)
(* timeout ends well before another's.  Before that:                       *)
(*                                                                         *)
(*  - StableSpec: every node has just restarted.  Its disk may be in any   *)
(*    state that a bounded past can leave.                                 *)
(*  - CrashSpec: the first node has led.  Some nodes have accepted some of *)
(*    its proposals.  Then it has stopped forever.                         *)
(*                                                                         *)
(* In models with snapshots, nodes may compact their logs at any time.     *)
(*                                                                         *)
(* There is no CONSTRAINT, because TLC's liveness checking is unsound with *)
(* one.  The actions have bounds instead.                                  *)
(***************************************************************************)
EXTENDS MCMultiPaxosComplete

VARIABLES
    timeoutsLeft,  \* timeoutsLeft[n]: the number of timeouts that n can still have
    alive       \* the nodes that have not stopped forever

livenessVars == <<nodes, network, committed, reads, timeoutsLeft, alive, event>>

\* All messages have arrived.
Settled == \A m \in network : m.to \notin alive

\* Does n lead in the latest ballot of all nodes?
IsCurrentLeader(n) ==
    nodes[n].role = "Leader" /\ \A p \in Node : nodes[p].ballot <= nodes[n].ballot

\* For Step: a message does not arrive again, unless it is sent again.
StableStep(n, s, sent) ==
    /\ nodes' = [nodes EXCEPT ![n] = s]
    /\ network' = (IF event'.type = "Receive" THEN network \ {event'.message} ELSE network) \cup sent
    /\ committed' = committed \o
          [i \in 1..Max(s.commitIndex - Len(committed), 0) |-> Commands(s, s.commitIndex)[Len(committed) + i]]
    /\ UNCHANGED reads

\* Two attempts are enough for every node. In the first one, it learns the ballots of the others.
\* With snapshots, it may need a third.
Attempts == IF "Compact" \in Without THEN 2 ELSE 3

-----------------------------------------------------------------------------
\* The possible states of a disk: a ballot, and proposals of this ballot or older ones, with holes
\* between them.
OnDisk ==
    {s \in [ballot : 0..MaxBallot,
            log : UNION {[1..k -> [ballot : 1..MaxBallot, command : Command] \cup {Hole}] : k \in 0..MaxSlot}] :
        /\ IsLog(s.log)
        /\ \A i \in DOMAIN s.log : s.log[i].ballot <= s.ballot}

\* A node whose ballot was promised knows of this ballot.
StableInit ==
    /\ \E disk \in [Node -> OnDisk] :
          nodes = [n \in Node |-> [InitialNode EXCEPT !.ballot = disk[n].ballot, !.log = disk[n].log]]
    /\ \A n \in Node : nodes[n].ballot > 0 =>
          nodes[BallotOwner(Order, nodes[n].ballot)].ballot >= nodes[n].ballot
    /\ network = {}
    /\ OneProposalPerBallot
    /\ ChosenStays
    /\ committed = <<>>
    /\ reads = [n \in Node |-> <<>>]
    /\ event = [type |-> "Init"]
    /\ timeoutsLeft = [n \in Node |-> Attempts]
    /\ alive = Node

StableTimeout(n) ==
    /\ Settled
    /\ \A p \in alive : ~IsCurrentLeader(p)
    /\ timeoutsLeft[n] > 0
    /\ timeoutsLeft' = [timeoutsLeft EXCEPT ![n] = @ - 1]
    /\ event' = [type |-> "Timeout", node |-> n] /\ Timeout(n)
    /\ UNCHANGED alive

StableClientRequest ==
    /\ Settled
    /\ \E n \in alive, c \in Command :
          /\ IsCurrentLeader(n) /\ LastSlot(nodes[n]) <= MaxSlot
          /\ event' = [type |-> "ClientRequest", node |-> n, command |-> c] /\ ClientRequest(n, c)
    /\ UNCHANGED <<timeoutsLeft, alive>>

\* A leader sends the next messages when all earlier ones have arrived.  Messages without news are
\* left out, and so are proposals that p would not accept yet.  A leader does not propose its holes.
StableSend ==
    /\ Settled
    /\ \E n, p \in alive :
          \/ /\ nodes[p].ballot # nodes[n].ballot \/ nodes[p].commitIndex < nodes[n].commitIndex
             /\ event' = [type |-> "SendCommit", node |-> n, peer |-> p] /\ SendCommit(n, p)
          \/ \E slot \in 1..LastSlot(nodes[n]) :
                /\ ProposalAt(nodes[n], slot) # Hole
                /\ Fits(nodes[p].commitIndex, slot, ProposalAt(nodes[n], slot).command)
                /\ event' = [type |-> "SendAccept", node |-> n, peer |-> p, slot |-> slot]
                /\ SendAccept(n, p, slot)
    /\ UNCHANGED <<timeoutsLeft, alive>>

StableCompact ==
    /\ "Compact" \notin Without
    /\ \E n \in alive : \E index \in 1..nodes[n].commitIndex :
          event' = [type |-> "Compact", node |-> n, index |-> index] /\ Compact(n, index)
    /\ UNCHANGED <<timeoutsLeft, alive>>

StableReceive ==
    /\ \E m \in network :
          /\ m.to \in alive
          /\ event' = [type |-> "Receive", node |-> m.to, message |-> m] /\ Receive(m)
    /\ UNCHANGED <<timeoutsLeft, alive>>

Stable == (\E n \in alive : StableTimeout(n)) \/ StableClientRequest \/ StableSend \/ StableReceive
          \/ StableCompact

\* Fairness: a step that can still change something happens eventually.  One condition for all
\* actions is enough.  There are only finitely many timeouts and requests, and between them only
\* finitely many steps change anything.
unhidden == <<nodes, network, committed, reads, timeoutsLeft, alive>>
StableSpec ==
    /\ StableInit
    /\ [][Stable]_livenessVars
    /\ WF_unhidden(Stable)

-----------------------------------------------------------------------------
\* A leader crashes.
First == Order[1]

\* Each of the leader's messages may be sent, and arrive, or not.
Before ==
    /\ First \in alive
    /\ \/ /\ nodes[First].ballot = 0
          /\ event' = [type |-> "Timeout", node |-> First] /\ Timeout(First)
       \/ \E c \in Command :
             /\ LastSlot(nodes[First]) < MaxSlot
             /\ event' = [type |-> "ClientRequest", node |-> First, command |-> c] /\ ClientRequest(First, c)
       \/ \E p \in Node, slot \in 1..LastSlot(nodes[First]) :
             /\ Settled
             /\ event' = [type |-> "SendAccept", node |-> First, peer |-> p, slot |-> slot]
             /\ SendAccept(First, p, slot)
       \/ /\ "Compact" \notin Without \/ Window < MaxSlot \/ Large # {}
          /\ \E p \in Node :
                /\ Settled
                /\ event' = [type |-> "SendCommit", node |-> First, peer |-> p] /\ SendCommit(First, p)
       \/ /\ "Compact" \notin Without
          /\ \E n \in Node : \E index \in 1..nodes[n].commitIndex :
                event' = [type |-> "Compact", node |-> n, index |-> index] /\ Compact(n, index)
       \/ \E m \in network :
             event' = [type |-> "Receive", node |-> m.to, message |-> m] /\ Receive(m)
    /\ UNCHANGED <<timeoutsLeft, alive>>

Crash ==
    /\ First \in alive
    /\ alive' = alive \ {First}
    /\ network' = {}
    /\ event' = [type |-> "Crash"]
    /\ UNCHANGED <<nodes, committed, reads, timeoutsLeft>>

After == First \notin alive /\ Stable

CrashSpec ==
    /\ MCInit /\ timeoutsLeft = [n \in Node |-> Attempts] /\ alive = Node
    /\ [][Before \/ Crash \/ After]_livenessVars
    /\ WF_unhidden(After)

-----------------------------------------------------------------------------
\* A leader is eventually established.
LeaderElected == <>(\E n \in Node : IsCurrentLeader(n))

\* The proposals of a stable leader are eventually committed, and all slots before them.  In a
\* stable cluster, the current leader stays, so both sides of the formula are about the same node.
RequestCommitted ==
    (\E n \in Node : IsCurrentLeader(n) /\ LastSlot(nodes[n]) > 0)
    ~> (\E n \in Node : IsCurrentLeader(n) /\ nodes[n].commitIndex = LastSlot(nodes[n]))

\* Eventually, every node knows all chosen commands.
AllCatchUp ==
    <>[](\E n \in Node : IsCurrentLeader(n) /\ \A p \in Node : nodes[p].commitIndex = LastSlot(nodes[n]))

\* The same for the nodes that survive a crash.
SurvivorsCommit ==
    (First \notin alive /\ \E n \in alive : IsCurrentLeader(n) /\ LastSlot(nodes[n]) > 0)
    ~> (\E n \in alive : IsCurrentLeader(n) /\ nodes[n].commitIndex = LastSlot(nodes[n]))

\* The survivors elect a leader, even if one of them is missing too many slots to lead.
SurvivorsLead ==
    First \notin alive ~> \E n \in alive : IsCurrentLeader(n)

\* Planted fault for MayPromise: an acceptor promises only if it has nothing to report.
NothingToReport(s, firstOpenSlot) == LastSlot(s) < firstOpenSlot

\* Planted faults. For IsQuorum: no set is a quorum. For HandleCatchUp: a leader ignores nodes that
\* lag behind.
NoQuorum(S) == FALSE
Deaf(m) == Step(m.to, nodes[m.to], {})

\* For HandleCatchUp: a leader sends the slots that it still has, and no snapshot.
NoSnapshots(m) ==
    LET s == nodes[m.to]
    IN  Step(m.to, s, {AskToAccept(m.to, s, m.from, i) : i \in Max(m.firstOpenSlot, s.snapshot.lastIndex + 1)..s.commitIndex})
=============================================================================
