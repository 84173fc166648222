--------------------------- MODULE ZabLayerBounds ---------------------------
(***************************************************************************)
(* What the models of the layers of ZabRules.tla share.                    *)
(***************************************************************************)
EXTENDS Integers, Sequences

CONSTANTS Node, Epoch, MaxHistory
VARIABLES accepts, led, commits, acceptedEpoch, currentEpoch, history, delivered, compacted, role, replaced, invitations, offered

Bounds == \A e \in Epoch : Len(led[e]) <= MaxHistory

\* This action constraint keeps the search for a planted fault short. Nobody restarts or forgets, and
\* only leaders deliver. One server leads the first epoch with a helper, and then the third takes over.
First == CHOOSE n \in Node : TRUE
Helper == CHOOSE n \in Node : n # First

Straight ==
    /\ UNCHANGED <<compacted, replaced>>
    /\ \A m \in invitations' : m.from # Helper /\ (m.epoch = 1 <=> m.from = First) /\ (m.epoch > 1 => commits # {})
    /\ \A n \in Node :
          /\ ~UNCHANGED acceptedEpoch[n] => ~UNCHANGED <<accepts, invitations>> /\ (acceptedEpoch'[n] = 1 => n \in {First, Helper})
          /\ role'[n] = "Follower" =>
                /\ UNCHANGED delivered[n] /\ (role[n] # "Follower" => ~UNCHANGED acceptedEpoch[n])
                /\ UNCHANGED currentEpoch[n] => Len(history'[n]) >= Len(history[n])
          /\ offered'[n].currentEpoch > 0 => offered'[n].currentEpoch = acceptedEpoch'[n] /\ currentEpoch[n] < acceptedEpoch[n]

Dropped1(a) == TRUE
Dropped2(a, b) == TRUE
Dropped3(a, b, c) == TRUE
=============================================================================
