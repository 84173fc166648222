------------------------- MODULE TraceMultiPaxosLink ------------------------
(***************************************************************************)
(* MultiPaxosLink.tla along given states of either spec: a free walk of    *)
(* the Java code, or the trace of a planted fault. No step reads Command,  *)
(* Slot or Round.                                                          *)
(***************************************************************************)
EXTENDS MultiPaxosLink, Ballots

CONSTANTS Order, None, Length

NodesInOrder == Ranked(Node)
Numbers == 1..Length * Len(Order)
InTurns == [b \in Ballot |-> BallotOwner(Order, b)]

TraceInit == LinkInit /\ nodes = None /\ network = None /\ event = None

See(state, e) == nodes' = state.nodes /\ network' = state.network /\ event' = e /\ Observe
Settle == CatchUp /\ UNCHANGED <<nodes, network, event>>
=============================================================================
