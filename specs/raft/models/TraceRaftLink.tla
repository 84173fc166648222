---------------------------- MODULE TraceRaftLink ---------------------------
(***************************************************************************)
(* RaftLink.tla along given states of either spec: a free walk of the Java *)
(* code, or the trace of a planted fault. No step reads Command; to the    *)
(* rules, None is a command, too.                                          *)
(***************************************************************************)
EXTENDS RaftLink

CONSTANTS InitialVoters, Length

Terms == 1..Length
Indexes == 0..Length
AllNodes == Node
Founders == InitialVoters

TraceInit == LinkInit /\ nodes = None /\ network = None /\ event = None

See(state, e) == nodes' = state.nodes /\ network' = state.network /\ event' = e /\ Observe
Settle == CatchUp /\ UNCHANGED <<nodes, network, event>>
=============================================================================
