--------------------------- MODULE MCAbdLiveness ----------------------------
(***************************************************************************)
(* Progress of ABD: every operation ends as long as a majority of the      *)
(* nodes is running, whatever other clients do (Attiya, Bar-Noy, Dolev     *)
(* 1995: it is wait-free).  Unlike consensus, it needs no stable leader,   *)
(* and operations cannot block each other.                                 *)
(*                                                                         *)
(* No message to a running node is lost, and no node restarts.  There is   *)
(* no CONSTRAINT.  The actions have bounds instead.                        *)
(***************************************************************************)
EXTENDS MCAbd

CONSTANT Alive      \* the nodes that are running; the others do nothing

VARIABLE arrived    \* the messages that each node has received, <<node, message>>

livenessVars == <<nodes, network, ended, began, arrived, event>>
unhidden == <<nodes, network, ended, began, arrived>>

\* The messages that have not arrived yet, with their receivers.
Pending == {pair \in Alive \X network : pair[1] \in pair[2].to} \ arrived

LivenessInit == MCInit /\ arrived = {}

\* Each node with a client handles one operation: a write if there is a value for it, and a read
\* otherwise.
Ask(n) ==
    /\ nodes[n].operation = 0
    /\ \/ \E v \in Command :
             ClientWrite(n, v) /\ event' = [type |-> "ClientWrite", node |-> n, value |-> v]
       \/ ClientRead(n) /\ event' = [type |-> "ClientRead", node |-> n]
    /\ UNCHANGED arrived

Arrive ==
    \E pair \in Pending :
        /\ Receive(pair[1], pair[2])
        /\ event' = [type |-> "Receive", node |-> pair[1], message |-> pair[2]]
        /\ arrived' = arrived \cup {pair}

\* Fairness: a step that stays possible happens eventually.
LivenessSpec ==
    /\ LivenessInit
    /\ [][Arrive \/ \E n \in Asked : Ask(n)]_livenessVars
    /\ WF_unhidden(Arrive)
    /\ \A n \in Asked : WF_unhidden(Ask(n))

\* Every operation ends.
OperationsEnd == \A n \in Asked : <>(nodes[n].phase = "Done")
=============================================================================
