-------------------------- MODULE MCRaftPartition ---------------------------
(***************************************************************************)
(* Progress of Raft while a leader is cut off from all other nodes.  The   *)
(* CAP theorem says that a system must choose (S. Gilbert, N. Lynch,       *)
(* "Brewer's conjecture and the feasibility of consistent, available,      *)
(* partition-tolerant web services", SIGACT News 33(2), 2002).  Raft       *)
(* chooses consistency, so the minority side does not answer.  Otherwise,  *)
(* the assumptions are those of MCRaftLiveness.                            *)
(***************************************************************************)
EXTENDS MCRaftLiveness

TheLeader == CHOOSE n \in Node : TRUE
Others == Node \ {TheLeader}

PartitionedInit ==
    /\ MCInit
    /\ arrived = {}
    /\ timeoutsLeft = [n \in Node |-> IF n = TheLeader THEN 0 ELSE 1]

\* Before the partition, all nodes have elected the leader.  It has not received any request.
Past ==
    /\ nodes[TheLeader] = InitialNode
    /\ nodes' = [n \in Node |->
          IF n = TheLeader
          THEN [InitialNode EXCEPT !.currentTerm = 1, !.votedFor = n, !.role = "Leader",
                                   !.nextIndex = [p \in Others |-> 1], !.matchIndex = [p \in Others |-> 0]]
          ELSE [InitialNode EXCEPT !.currentTerm = 1, !.votedFor = TheLeader]]
    /\ event' = [type |-> "Past", rewrites |-> TRUE]
    /\ UNCHANGED <<network, committed, arrived, timeoutsLeft>>

\* Does a message cross the partition?  It never arrives.
Crosses(m) == (m.from = TheLeader) # (m.to = TheLeader)

SidesSettled == \A m \in network \ arrived : Crosses(m)

LeadsItsSide(n) ==
    /\ nodes[n].role = "Leader"
    /\ n # TheLeader => \A p \in Others : nodes[p].currentTerm <= nodes[n].currentTerm

PartitionedTimeout(n) ==
    /\ LeadsItsSide(TheLeader) /\ SidesSettled
    /\ \A p \in Others : ~LeadsItsSide(p)
    /\ timeoutsLeft[n] > 0
    /\ timeoutsLeft' = [timeoutsLeft EXCEPT ![n] = @ - 1]
    /\ Timeout(n) /\ event' = [type |-> "Timeout", node |-> n]
    /\ UNCHANGED arrived

\* There are clients on both sides.  Each of them sends one request.
PartitionedRequest ==
    /\ SidesSettled
    /\ \E n \in Node, c \in Command :
          /\ LeadsItsSide(n) /\ nodes[n].log = <<>>
          /\ ClientRequest(n, c) /\ event' = [type |-> "ClientRequest", node |-> n, command |-> c]
    /\ UNCHANGED <<arrived, timeoutsLeft>>

PartitionedSend ==
    /\ SidesSettled
    /\ \E n, p \in Node :
          SendAppendEntries(n, p) /\ event' = [type |-> "SendAppendEntries", node |-> n, peer |-> p]
    /\ UNCHANGED <<arrived, timeoutsLeft>>

PartitionedReceive == ReceiveOnce /\ ~Crosses(event'.message)

Partitioned ==
    Past \/ (\E n \in Node : PartitionedTimeout(n)) \/ PartitionedRequest \/ PartitionedSend \/ PartitionedReceive

PartitionedSpec ==
    /\ PartitionedInit
    /\ [][Partitioned]_livenessVars
    /\ WF_unhidden(Partitioned)

\* Eventually, one of these nodes answers its client.
Answered(some) == <>(\E n \in some : nodes[n].role = "Leader" /\ nodes[n].commitIndex > 0)
MajorityAnswered == Answered(Others)
MinorityAnswered == Answered({TheLeader})

\* For PartitionedTimeout: no other node starts an election.  This makes the model smaller.
NoTimeout(n) == FALSE

\* No client gets a wrong answer.
SidesAgree ==
    \A n, p \in Node : \A i \in 1..nodes[n].commitIndex :
        i <= nodes[p].commitIndex => nodes[n].log[i] = nodes[p].log[i]
=============================================================================
