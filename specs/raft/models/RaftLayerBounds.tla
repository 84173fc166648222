--------------------------- MODULE RaftLayerBounds --------------------------
(***************************************************************************)
(* What the models of the layers of Raft's rules share.                    *)
(***************************************************************************)
EXTENDS Naturals, Sequences, FiniteSets

CONSTANTS Node, Config, MaxLog, Candidates
VARIABLES standing, log

Indexes == 0..MaxLog
Majorities == [voters \in Config |-> {Q \in SUBSET voters : 2 * Cardinality(Q) > Cardinality(voters)}]

Bounds == standing \subseteq Candidates /\ \A n \in Node : Len(log[n]) <= MaxLog

Dropped1(a) == TRUE
Dropped2(a, b) == TRUE
Dropped3(a, b, c) == TRUE
=============================================================================
