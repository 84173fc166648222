---------------------------- MODULE TraceZabLink ----------------------------
(***************************************************************************)
(* ZabLink.tla along given states of either spec: a free walk of the Java  *)
(* code, or the trace of a planted fault. No step reads Command.           *)
(***************************************************************************)
EXTENDS Naturals

CONSTANTS Node, Observer, Command, None, Length

VARIABLES
    accepts, leaders, led, initial, acked, commits, acceptedEpoch, currentEpoch, history, delivered, compacted, role,
    replaced, invitations, offered, announced, round, answered, confirmed, reads, nodes, network, event, todo

INSTANCE ZabLink WITH Server <- Node, Node <- Node \ Observer, Epoch <- 0..Length

TraceInit == LinkInit /\ nodes = None /\ network = None /\ event = None

See(state, e) == nodes' = state.nodes /\ network' = state.network /\ event' = e /\ Observe
Settle == CatchUp /\ UNCHANGED <<nodes, network, event>>
=============================================================================
