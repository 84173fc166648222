-------------------------------- MODULE Links -------------------------------
(***************************************************************************)
(* What the links from Raft, Multi-Paxos and Zab to their proved rules     *)
(* share.                                                                  *)
(*                                                                         *)
(* The rules run beside the protocol. One step of a node can be several of *)
(* theirs: a single voter votes, leads and commits at once. So a link's    *)
(* Observe lists these steps, and the protocol waits while CatchUp takes   *)
(* them. KeepsRules says that the rules allow each, and that both sides    *)
(* then have the same state.                                               *)
(*                                                                         *)
(* The list is not trusted. With a wrong one, KeepsRules fails.            *)
(***************************************************************************)
EXTENDS Sequences

VARIABLES
    nodes, network, event,  \* as in the models of the protocol
    todo                    \* the steps that the rules still have to take

Field(record, name, otherwise) == IF name \in DOMAIN record THEN record[name] ELSE otherwise

\* A step is a sequence: a rule's name, and its arguments.
If(condition, step) == IF condition THEN <<step>> ELSE <<>>

RECURSIVE Each(_, _)
Each(name, S) == IF S = {} THEN <<>> ELSE LET x == CHOOSE x \in S : TRUE IN << <<name, x>> >> \o Each(name, S \ {x})

\* Lists the steps for the node of this event. A read counts even if it leaves no trace.
List(StepsOf(_)) ==
    IF "node" \notin DOMAIN event' \/ (event'.type # "ReadIndex" /\ UNCHANGED <<nodes, network>>) THEN todo' = <<>>
    ELSE \E steps \in {StepsOf(event'.node)} :
            todo' = [i \in DOMAIN steps |-> [node |-> event'.node, name |-> Head(steps[i]), with |-> Tail(steps[i])]]
=============================================================================
