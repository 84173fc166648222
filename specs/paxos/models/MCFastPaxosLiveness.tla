------------------------ MODULE MCFastPaxosLiveness -------------------------
(***************************************************************************)
(* Progress of Fast Paxos ("Fast Paxos", 2006, sections 2.3 and 3.3). The  *)
(* acceptors' disks may be in any state that a bounded past can leave.     *)
(* From now on, only one coordinator acts, no message is lost, and no node *)
(* restarts.  The coordinator first tries a fast ballot.  If it has        *)
(* learned no value when all messages have arrived, it tries a classic     *)
(* one.  Clients may write to acceptors at any time, or never; one client  *)
(* writes to the coordinator.  Then a value is learned, even if clients    *)
(* collide.                                                                *)
(*                                                                         *)
(* There is no symmetry and no CONSTRAINT, because TLC's liveness checking *)
(* is unsound with either.  The actions have bounds instead.               *)
(***************************************************************************)
EXTENDS MCFastPaxos

VARIABLE arrived    \* the messages that each node has received, <<node, message>>

livenessVars == <<nodes, network, asked, allVotes, arrived, event>>
unhidden == <<nodes, network, asked, allVotes, arrived>>

\* The messages that have not arrived yet, with their receivers.
Pending == {pair \in Node \X network : pair[1] \in pair[2].to} \ arrived

\* The stable coordinator.
Stable1 == CHOOSE p \in Coordinator : TRUE

\* The possible states of an acceptor's disk.
OnDisk ==
    {[promised |-> promised, ballot |-> vote.ballot, value |-> vote.value, any |-> FALSE] :
        promised \in 0..MaxBallot,
        vote \in [ballot : 1..MaxBallot, value : Value] \cup {[ballot |-> 0, value |-> None]}}

StableInit ==
    /\ \E disk \in [Acceptor -> {d \in OnDisk : d.ballot <= d.promised}] :
          /\ nodes = [n \in Node |->
                [InitialNode EXCEPT !.acceptor = IF n \in Acceptor THEN disk[n] ELSE @,
                                    !.coordinator.ballot = IF n = Stable1 THEN MaxBallot ELSE @]]
          /\ allVotes = {CastVote(a, disk[a].ballot, disk[a].value) : a \in {c \in Acceptor : disk[c].ballot > 0}}
    /\ OneValuePerClassicBallot
    /\ network = {}
    /\ asked = Value
    /\ event = [type |-> "Init"]
    /\ arrived = {}

StableRequest(n) ==
    \E v \in Value :
        /\ ClientRequest(n, v)
        /\ event' = [type |-> "ClientRequest", node |-> n, value |-> v]
        /\ UNCHANGED arrived

StableReceive ==
    \E pair \in Pending :
        /\ Receive(pair[1], pair[2])
        /\ event' = [type |-> "Receive", node |-> pair[1], message |-> pair[2]]
        /\ arrived' = arrived \cup {pair}

\* The coordinator knows of all old ballots, so acceptors accept its first one.
StableFast ==
    /\ nodes[Stable1].coordinator.ballot = MaxBallot
    /\ StartFast(Stable1)
    /\ event' = [type |-> "StartFast", node |-> Stable1]
    /\ UNCHANGED arrived

\* It waits for all answers before it tries again.
StableClassic ==
    /\ Pending = {}
    /\ nodes[Stable1].coordinator.ballot = NextFast(Stable1, MaxBallot)
    /\ StartClassic(Stable1)
    /\ event' = [type |-> "StartClassic", node |-> Stable1]
    /\ UNCHANGED arrived

Stable == StableFast \/ StableClassic \/ StableReceive \/ \E n \in Node : StableRequest(n)

\* Fairness: a step of the coordinator, its client or the network that stays possible happens
\* eventually.
StableSpec ==
    /\ StableInit
    /\ [][Stable]_livenessVars
    /\ WF_unhidden(StableFast \/ StableClassic)
    /\ WF_unhidden(StableReceive)
    /\ WF_unhidden(StableRequest(Stable1))

\* A value is eventually learned.
ValueLearned == <>(nodes[Stable1].learner.learned # None)

\* Planted fault: for IsClassicQuorum, no set is a quorum.
NoQuorum(S) == FALSE
=============================================================================
