-------------------------- MODULE WalkRaftComplete --------------------------
(***************************************************************************)
(* RaftComplete without bounds. With Take, TLC follows a free walk of the  *)
(* Java code, and checks the spec's own properties. With WalkNext, TLC's   *)
(* simulation mode takes random walks of its own.                          *)
(***************************************************************************)
EXTENDS MCRaftLease, RaftCauses, Weights

CONSTANT Leases     \* whether the clocks agree, so that a leader may rely on its lease

WithClocksLeaseReadsLinearizable == Leases => LeaseReadsLinearizable

WithClocksLeasesAreBacked == Leases => LeasesAreBacked

\* The step of Next for an event, under the assumption about clocks.
Take(e) ==
    /\ event' = e
    /\ CASE e.type = "Timeout"            -> Timeout(e.node)
         [] e.type = "CheckQuorum"        -> CheckQuorum(e.node)
         [] e.type = "AbortTransfer"      -> AbortTransfer(e.node)
         [] e.type = "ReadIndex"          -> ReadIndex(e.node)
         [] e.type = "LeaseExpires"       -> LeaseExpires(e.node)
         [] e.type = "Restart"            -> Restart(e.node)
         [] e.type = "LoseTail"           -> LoseTail(e.node, e.index)
         [] e.type = "ClientRequest"      -> ClientRequest(e.node, e.command)
         [] e.type = "SendAppendEntries"  -> SendAppendEntries(e.node, e.peer)
         [] e.type = "TransferLeadership" -> TransferLeadership(e.node, e.peer)
         [] e.type = "Compact"            -> Compact(e.node, e.index)
         [] e.type = "ChangeMembership"   -> ChangeMembership(e.node, e.member, e.as)
         [] e.type = "Receive"            -> e.message \in network /\ Receive(e.message)
         [] e.type = "Lose"               -> e.message \in network /\ Lose(e.message)
    /\ IF Leases THEN Clocks ELSE UNCHANGED heard

Options ==
    << <<10, [type : {"Timeout"}, node : Node]>>,
       <<2, [type : {"CheckQuorum", "Restart"}, node : Node]>>,
       <<15, [type : {"AbortTransfer", "ReadIndex", "LeaseExpires"}, node : Leaders]>>,
       <<10, [type : {"ClientRequest"}, node : Leaders, command : Command]>>,
       <<80, [type : {"SendAppendEntries"}, node : Leaders, peer : Node]>>,
       <<3, [type : {"TransferLeadership"}, node : Leaders, peer : Node]>>,
       <<2, [type : {"LoseTail"}, node : Leaders, index : Len(committed)..Len(committed) + 2]>>,
       <<6, [type : {"Compact"}, node : Node, index : DOMAIN committed]>>,
       <<8, [type : {"ChangeMembership"}, node : Leaders, member : Node, as : {"Voter"}]>>,
       <<4, [type : {"ChangeMembership"}, node : Leaders, member : Node, as : {"Learner", "Removed"}]>> >>
        \o NetworkOptions(network, event)

WalkNext == \E attempt \in Attempts : \E e \in Draw(Options) : Take(e)
=============================================================================
