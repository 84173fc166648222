----------------------- MODULE WalkMultiPaxosComplete -----------------------
(***************************************************************************)
(* MultiPaxosComplete without bounds. With Take, TLC follows a free walk   *)
(* of the Java code, and checks the spec's own properties. With WalkNext,  *)
(* TLC's simulation mode takes random walks of its own.                    *)
(***************************************************************************)
EXTENDS MultiPaxosComplete, Ranking, Weights

\* For Order.
NodesInOrder == Ranked(Node)

VARIABLE event      \* the last step

WalkInit == Init /\ event = [type |-> "Init"]

\* The step of Next for an event.
Take(e) ==
    /\ event' = e
    /\ CASE e.type = "Timeout"       -> Timeout(e.node)
         [] e.type = "Suspect"       -> Suspect(e.node)
         [] e.type = "CheckQuorum"   -> CheckQuorum(e.node, e.round)
         [] e.type = "ReadIndex"     -> ReadIndex(e.node)
         [] e.type = "Restart"       -> Restart(e.node)
         [] e.type = "LoseTail"      -> LoseTail(e.node, e.index)
         [] e.type = "ClientRequest" -> ClientRequest(e.node, e.command)
         [] e.type = "SendCommit"    -> SendCommit(e.node, e.peer)
         [] e.type = "SendAccept"    -> SendAccept(e.node, e.peer, e.slot)
         [] e.type = "SendChosen"    -> SendChosen(e.node, e.peer, e.slot)
         [] e.type = "Compact"       -> Compact(e.node, e.index)
         [] e.type = "Replace"       -> KnowsBallots(e.node, e.ballot) /\ Replace(e.node, e.ballot)
         [] e.type = "Receive"       -> e.message \in network /\ Receive(e.message)
         [] e.type = "Lose"          -> e.message \in network /\ Lose(e.message)

\* Only one disk is lost at a time, or else the cluster would soon have no quorum.
Spare == IF \E n \in Node : nodes[n].recovering THEN {} ELSE Node

Options ==
    << <<2, [type : {"Timeout"}, node : Node]>>,
       <<4, [type : {"Suspect"}, node : Node]>>,
       <<2, [type : {"CheckQuorum"}, node : Leaders, round : {nodes[n].reading.round : n \in Leaders}]>>,
       <<1, [type : {"Restart"}, node : Node]>>,
       <<6, [type : {"ReadIndex"}, node : Leaders]>>,
       <<20, [type : {"ClientRequest"}, node : Leaders, command : Command]>>,
       <<30, [type : {"SendCommit"}, node : Leaders, peer : Node]>>,
       <<200, [type : {"SendAccept"}, node : Leaders, peer : Node, slot : Slots]>>,
       <<6, [type : {"SendChosen"}, node : Leaders, peer : Node, slot : Slots]>>,
       <<2, [type : {"LoseTail"}, node : Leaders, index : Len(committed)..Len(committed) + 2]>>,
       <<6, [type : {"Compact"}, node : Node, index : DOMAIN committed]>>,
       <<1, [type : {"Replace"}, node : Spare, ballot : {nodes[p].ballot + 1 : p \in Node}]>> >>
        \o NetworkOptions(network, event)

WalkNext == \E attempt \in Attempts : \E e \in Draw(Options) : Take(e)
=============================================================================
