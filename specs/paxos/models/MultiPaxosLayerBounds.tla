------------------------ MODULE MultiPaxosLayerBounds -----------------------
(***************************************************************************)
(* What the models of the layers of MultiPaxosRules.tla share.             *)
(***************************************************************************)
EXTENDS Naturals, Ballots

CONSTANTS Node, Command, Ballot
VARIABLES proposals, ballot, role, applied, compacted, promises, leaders, snapshots

InTurns == [b \in Ballot |-> BallotOwner(Ranked(Node), b)]

\* These action constraints keep the search for a planted fault short.
NoSnapshot == UNCHANGED <<compacted, snapshots>>
NoReplace == \A n \in Node : role'[n] # "Recovering"

\* Nobody restarts or sends a snapshot. A ballot has its own command, and one promise, for all slots.
Straight ==
    /\ UNCHANGED snapshots /\ \A p \in proposals' : p.command = BallotOwner(Ranked(Command), p.ballot)
    /\ \A m, k \in promises' : m.after = 0 /\ m.by # InTurns[m.ballot] /\ (m.ballot = k.ballot => m = k)
    /\ \A l \in leaders' \ leaders : l.floor = 0 \/ proposals # {}
    /\ \A n \in Node : role'[n] = "Follower" /\ role[n] # "Recovering" =>
          IF UNCHANGED ballot[n] THEN role[n] = "Follower" /\ Len(applied'[n]) >= Len(applied[n])
          ELSE ballot'[n] = ballot[InTurns[ballot'[n]]]

Dropped1(a) == TRUE
Dropped2(a, b) == TRUE
Dropped3(a, b, c) == TRUE
=============================================================================
