------------------- MODULE MCMultiPaxosCompleteLatePromise ------------------
(***************************************************************************)
(* The reason why a promise names its first slot: a node whose disk was    *)
(* replaced may reach a ballot in which it was a candidate before. Then a  *)
(* late answer to its old request may arrive, which reports other slots.   *)
(* This takes many steps, so the model starts shortly before.              *)
(***************************************************************************)
EXTENDS MCMultiPaxosComplete

First == Order[1]
Second == Order[2]

\* The next ballot of the first node after ballot 2, in which the second node has led.
Again == NextBallot(Order, First, 2)

\* The first node has asked for promises in this ballot, for all slots, and has lost its disk before
\* anybody received the request. The second node was elected in ballot 2, and two commands were
\* chosen. The first node has learned one of them, and may vote again. One of its old requests may
\* still arrive.
Past ==
    /\ committed = <<>>
    /\ LET a == CHOOSE c \in Command : TRUE
           b == CHOOSE c \in Command \ {a} : TRUE
           log == <<[ballot |-> 2, command |-> a], [ballot |-> 2, command |-> b]>>
           follower == [InitialNode EXCEPT !.ballot = 2, !.log = log, !.commitIndex = 1]
       IN  /\ committed' = <<a, b>>
           /\ nodes' = [n \in Node |->
                 CASE n = First  -> [follower EXCEPT !.log = SubSeq(log, 1, 1)]
                   [] n = Second -> [follower EXCEPT !.role = "Leader", !.commitIndex = 2]
                   [] OTHER      -> follower]
    /\ network' = {Prepare(First, p, Again, 1) : p \in Node \ {First, Second}}
    /\ event' = [type |-> "Past", rewrites |-> TRUE]
    /\ UNCHANGED reads

Now ==
    /\ committed # <<>>
    /\ \/ nodes[First].ballot < Again /\ Timeout(First) /\ event' = [type |-> "Timeout", node |-> First]
       \/ \E m \in network : Receive(m) /\ event' = [type |-> "Receive", node |-> m.to, message |-> m]

LatePromiseSpec == MCInit /\ [][Past \/ Now]_mcVars

\* Planted fault for Answers: any promise of its ballot counts for a candidate.
AnyPromise(s, m) == TRUE
=============================================================================
