--------------------------- MODULE WalkZabComplete --------------------------
(***************************************************************************)
(* ZabComplete without bounds. With Take, TLC follows a free walk of the   *)
(* Java code, and checks the spec's own properties. With WalkNext, TLC's   *)
(* simulation mode takes random walks of its own.                          *)
(***************************************************************************)
EXTENDS ZabCompleteProperties, Weights, TLC

CONSTANT Large      \* the commands that take long to send

\* For IsLarge.
IsInLarge(command) == command \in Large

\* For SizeOf, as in the Java code.
NameLength(command) == Len(ToString(command))

VARIABLE event      \* the last step

WalkInit == Init /\ event = [type |-> "Init"]

\* The step of Next for an event.
Take(e) ==
    /\ event' = e
    /\ CASE e.type = "Timeout"       -> Timeout(e.node)
         [] e.type = "Restart"       -> Restart(e.node)
         [] e.type = "LoseTail"      -> LoseTail(e.node, e.index)
         [] e.type = "ReadIndex"     -> ReadIndex(e.node)
         [] e.type = "Elect"         -> Elect(e.node, e.leader)
         [] e.type = "ClientRequest" -> ClientRequest(e.node, e.command)
         [] e.type = "Compact"       -> Compact(e.node, e.index)
         [] e.type = "Replace"       -> KnowsEpochs(e.node, e.epoch) /\ Replace(e.node, e.epoch)
         [] e.type = "Receive"       -> e.message \in Arriving /\ Receive(e.message)
         [] e.type = "Disconnect"    -> \E n, p \in e.between : Disconnect(n, p)

Leading == {n \in Node : nodes[n].leader = n}

\* TLC needs much time for the properties of long histories.
WithRoom == {n \in Leading : Length(nodes[n].history) < 16}

\* The servers that have no connection with a leader or a follower.
Stranded == Node \ UNION {{c[1], c[2]} : c \in {c \in DOMAIN network : c[2] \in Leading}}

\* Only one disk is lost at a time, or else the cluster would soon have no quorum.
Spare == IF \E n \in Node : nodes[n].replaced THEN {} ELSE Node

Options ==
    << <<8, {[type |-> "Elect", node |-> n, leader |-> n] : n \in Node}>>,
       <<50, [type : {"Elect"}, node : Node, leader : Leading]>>,
       <<1, [type : {"Elect"}, node : Node, leader : Node]>>,
       <<15, [type : {"Timeout"}, node : Stranded]>>,
       <<4, [type : {"Timeout", "Restart"}, node : Node]>>,
       <<6, [type : {"ReadIndex"}, node : Leading]>>,
       <<15, [type : {"ClientRequest"}, node : WithRoom, command : Command]>>,
       <<2, [type : {"LoseTail"}, node : Leading, index : Len(committed)..Len(committed) + 2]>>,
       <<6, [type : {"Compact"}, node : Node, index : DOMAIN committed]>>,
       <<1, [type : {"Replace"}, node : Spare, epoch : {nodes[p].acceptedEpoch : p \in Node}]>>,
       <<3, [type : {"Disconnect"}, between : {{c[1], c[2]} : c \in DOMAIN network}]>>,
       <<300, {[type |-> "Receive", node |-> m.to, message |-> m] : m \in Arriving}>> >>

WalkNext == \E attempt \in Attempts : \E e \in Draw(Options) : Take(e)
=============================================================================
