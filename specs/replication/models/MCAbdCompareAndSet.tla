------------------------ MODULE MCAbdCompareAndSet -------------------------
(***************************************************************************)
(* ABD cannot do a compare-and-set. Two clients at two nodes try it with a *)
(* read and a write. Both read that the register is empty, both write, and *)
(* both believe that they have won. Meanwhile, ABD keeps all its promises. *)
(* abstract/CompareAndSet.tla explains why no other method works.          *)
(*                                                                         *)
(* One order of the messages is enough to show this.                       *)
(***************************************************************************)
EXTENDS MCAbdLiveness

\* The value that a client at node n would set.
Own(n) == Ranked(Command)[Place[n]]

Compare(n) ==
    /\ nodes[n].operation = 0
    /\ ClientRead(n)
    /\ event' = [type |-> "ClientRead", node |-> n]
    /\ UNCHANGED arrived

Set(n) ==
    /\ nodes[n].operation = 1 /\ nodes[n].phase = "Done" /\ nodes[n].latest.value = None
    /\ ClientWrite(n, Own(n))
    /\ event' = [type |-> "ClientWrite", node |-> n, value |-> Own(n)]
    /\ UNCHANGED arrived

ArriveInOrder ==
    /\ Pending # {}
    /\ LET pair == CHOOSE one \in Pending : TRUE
       IN  /\ Receive(pair[1], pair[2])
           /\ event' = [type |-> "Receive", node |-> pair[1], message |-> pair[2]]
           /\ arrived' = arrived \cup {pair}

CompareAndSetSpec ==
    LivenessInit /\ [][ArriveInOrder \/ \E n \in Asked : Compare(n) \/ Set(n)]_livenessVars

\* At most one client has set the register.
OneWinner ==
    Cardinality({n \in Asked : nodes[n].operation = 2 /\ nodes[n].phase = "Done"}) <= 1
=============================================================================
