-------------------------- MODULE ZooKeeperServer ---------------------------
(***************************************************************************)
(* ZooKeeper.tla as a server runs it: with connections that the server     *)
(* builds itself, and with a leader that checks its quorum. The Java class *)
(* is dev.quorate.zab.zookeeper.ZooKeeper.                                 *)
(*                                                                         *)
(* Zab takes connections for granted, and closes both ends at once. Here,  *)
(* messages are numbered. An end closes when it misses a message or is     *)
(* told to close, and accepts nothing after that. The other end may not    *)
(* notice for a long time. So this spec does not refine Zab step by step,  *)
(* and its models check Zab's properties again.                            *)
(*                                                                         *)
(* A server handles each event in a turn of three steps. Begin decides     *)
(* what the event means for the connections, and which task is left. Work  *)
(* does this task with an action of ZooKeeper.tla. Post sends the messages *)
(* of that action. Nothing else happens during a turn. So the variables    *)
(* network and notifications only hold the messages of one action, and the *)
(* real network is the variable wire.                                      *)
(*                                                                         *)
(* The wire may lose, reorder and repeat messages. There is one exception: *)
(* a call, the first message of a connection, arrives at most once. A      *)
(* server does not remember closed connections, so a second copy would     *)
(* open one again.                                                         *)
(***************************************************************************)
EXTENDS ZooKeeper

VARIABLES
    links,  \* links[n]: the number of server n's run, how often it has called, and its open connections
    wire,   \* the set of messages that may still arrive
    turn    \* what a server is in the middle of

serverVars == <<allVars, links, wire, turn>>

-----------------------------------------------------------------------------
\* Messages.

ElectionMessage(m) == [type |-> "ElectionMessage", message |-> m]

\* number: its place among the messages that the sender has sent on this connection, from 1.
ZabMessage(connection, number, m) ==
    [type |-> "ZabMessage", connection |-> connection, number |-> number, message |-> m]

\* sent: the number of the sender's last message on this connection.
Heartbeat(from, peer, connection, sent) ==
    [type |-> "Heartbeat", from |-> from, peer |-> peer, connection |-> connection, sent |-> sent]

\* The connection has ended at the sender, or never existed there.
HangUp(from, peer, connection) == [type |-> "HangUp", from |-> from, peer |-> peer, connection |-> connection]

\* heard: the servers whose reports have reached the sender lately.  failures: how often it has failed
\* as a candidate or leader since it last followed an established leader.
Connectivity(from, to, heard, failures) ==
    [type |-> "Connectivity", from |-> from, to |-> to, heard |-> heard, failures |-> failures]

IsCall(m) == m.type = "ZabMessage" /\ m.message.type = "CEpoch"

Sender(m) == IF "message" \in DOMAIN m THEN m.message.from ELSE m.from

Receivers(m) ==
    CASE m.type = "ElectionMessage" -> m.message.to
      [] m.type = "ZabMessage"      -> {m.message.to}
      [] m.type = "Connectivity"    -> m.to
      [] OTHER                      -> {m.peer}

-----------------------------------------------------------------------------
\* Connections.  Helpers marked "replaceable" are where a model plants a known fault.

\* A server that has just started.  No two runs, of any servers, have the same number.
NoLinks(boot) == [boot |-> boot, calls |-> 0, open |-> <<>>]

\* One end of a connection.  heard: something has arrived since the last CheckQuorum.  waiting: the call, until
\* the server knows whether it leads.
End(connection, received, waiting) ==
    [connection |-> connection, sent |-> 0, received |-> received, heard |-> received > 0, waiting |-> waiting]

Linked(l, p, end) == [l EXCEPT !.open = [q \in DOMAIN @ \cup {p} |-> IF q = p THEN end ELSE @[q]]]
Unlinked(l, peers) == [l EXCEPT !.open = [q \in DOMAIN @ \ peers |-> @[q]]]

\* Does a message belong to the open connection with p?  Replaceable.
IsOpen(l, p, connection) == p \in DOMAIN l.open /\ l.open[p].connection = connection

\* Is this the message that an end expects?  Replaceable.
IsNext(end, m) == m.number = end.received + 1 /\ end.waiting = None

\* The peers whose calls wait.
Callers(l) == {p \in DOMAIN l.open : l.open[p].waiting # None}

-----------------------------------------------------------------------------
\* What an event means for the connections: their new state, the replies, and the task that is left.

Outcome(l, replies, task) == [links |-> l, replies |-> replies, task |-> task]

NoTask == [type |-> "Nothing"]
Handle(m) == [type |-> "Handle", message |-> m]

Refused(n, p, connection) == Outcome(links[n], {HangUp(n, p, connection)}, NoTask)

\* The connection with p ends.  A follower that loses its leader gives up.  A leader waits for CheckQuorum.
\* Replaceable.
Ended(n, p, replies) ==
    Outcome(Unlinked(links[n], {p}), replies, IF nodes[n].leader = p THEN [type |-> "GiveUp"] ELSE NoTask)

Broken(n, p) == Ended(n, p, {HangUp(n, p, links[n].open[p].connection)})

\* A call replaces the connection with its sender, unless the same run has opened a later one. A
\* follower refuses calls. During an election, they wait. Safe because Zab starts again with a
\* follower that calls. See HandledInPlace and LinksFit.
ReceiveCall(n, p, m) ==
    LET l == links[n]
        isOutdated == /\ p \in DOMAIN l.open
                      /\ m.connection.boot = l.open[p].connection.boot
                      /\ m.connection.call < l.open[p].connection.call
    IN  IF IsOpen(l, p, m.connection) THEN Outcome(l, {}, NoTask)
        ELSE IF isOutdated \/ nodes[n].leader \notin {None, n} THEN Refused(n, p, m.connection)
        ELSE IF nodes[n].leader = n THEN Outcome(Linked(l, p, End(m.connection, 1, None)), {}, Handle(m.message))
        ELSE Outcome(Linked(l, p, End(m.connection, 1, m.message)), {}, NoTask)

\* Safe because Zab gets the messages of a connection once, in order, and without a gap. See
\* HandledInPlace.
ReceiveNumbered(n, p, m) ==
    LET l == links[n]
    IN  IF ~IsOpen(l, p, m.connection) THEN Refused(n, p, m.connection)
        ELSE IF IsNext(l.open[p], m)
        THEN Outcome([l EXCEPT !.open[p].received = m.number, !.open[p].heard = TRUE], {}, Handle(m.message))
        ELSE IF m.number > l.open[p].received THEN Broken(n, p)
        ELSE Outcome(l, {}, NoTask)

\* A heartbeat shows whether the last message was lost. Safe because it can only end the connection,
\* and Zab tolerates that at any time. See HandledInPlace.
ReceiveHeartbeat(n, p, m) ==
    IF ~IsOpen(links[n], p, m.connection) THEN Refused(n, p, m.connection)
    ELSE IF m.sent > links[n].open[p].received THEN Broken(n, p)
    ELSE Outcome([links[n] EXCEPT !.open[p].heard = TRUE], {}, NoTask)

ReceiveOnWire(n, p, m) ==
    CASE m.type = "ElectionMessage" -> Outcome(links[n], {}, m)
      [] m.type = "ZabMessage"      -> IF IsCall(m) THEN ReceiveCall(n, p, m) ELSE ReceiveNumbered(n, p, m)
      [] m.type = "Heartbeat"       -> ReceiveHeartbeat(n, p, m)
      [] m.type = "Connectivity"    -> Outcome(links[n], {}, NoTask)
      [] m.type = "HangUp"          -> IF IsOpen(links[n], p, m.connection) THEN Ended(n, p, {})
                                       ELSE Outcome(links[n], {}, NoTask)

\* Safe because heartbeats mean nothing to Zab. See HandledInPlace.
KeepAlive(n) ==
    LET l == links[n]
    IN  Outcome(l, {Heartbeat(n, p, l.open[p].connection, l.open[p].sent) : p \in DOMAIN l.open \ Callers(l)}, NoTask)

\* A leader gives up if no quorum has accepted its epoch by now, or if it has not heard from one
\* since the last check. Safe because a leader that gives up keeps its epochs and its history. See
\* DeliveredSurvives.
CheckQuorum(n) ==
    LET l == links[n]
    IN  IF nodes[n].leader # n THEN Outcome(l, {}, NoTask)
        ELSE IF nodes[n].phase # "Discovery" /\ IsQuorum({n} \cup {p \in DOMAIN l.open : l.open[p].heard})
        THEN Outcome([l EXCEPT !.open = [p \in DOMAIN @ |-> [@[p] EXCEPT !.heard = FALSE]]], {}, NoTask)
        ELSE Outcome(l, {}, [type |-> "GiveUp"])

\* A server without an established leader reports whom it hears. From these reports, the timers choose a
\* quorum in which all hear each other, and ignore the votes of the others; see SurvivingClique.java.
\* Safe because a report changes no state, and any vote may get lost. See HandledInPlace.
ReportConnectivity(n, heard, failures) == Outcome(links[n], {Connectivity(n, Node \ {n}, heard, failures)}, NoTask)

\* A server that stops tells nobody.  All other events are tasks for ZooKeeper.tla.
Meaning(n, e) ==
    CASE e.type = "ReceiveMessage"            -> ReceiveOnWire(n, Sender(e.message), e.message)
      [] e.type = "KeepAlive"                 -> KeepAlive(n)
      [] e.type = "CheckQuorum"               -> CheckQuorum(n)
      [] e.type = "ReportConnectivity"        -> ReportConnectivity(n, e.heard, e.failures)
      [] e.type \in {"Stop", "ReplaceServer"} -> Outcome(NoLinks(e.boot), {}, e)
      [] OTHER                                -> Outcome(links[n], {}, e)

-----------------------------------------------------------------------------
\* A turn.

Server(n) == [zab |-> nodes[n], election |-> elections[n], links |-> links[n]]

\* before: the server at the start of the turn.  sent: what it has sent since.
Turn(stage, e, before, task, sent) == [stage |-> stage, event |-> e, before |-> before, task |-> task, sent |-> sent]

NoTurn == Turn("Begin", NoTask, NoTask, NoTask, {})

\* Zab's network for a task: all channels are open, and hold at most the message to handle.
ChannelsFor(task) ==
    [c \in Node \X Node |->
        IF task.type = "Handle" /\ c = <<task.message.from, task.message.to>> THEN <<task.message>> ELSE <<>>]

ServerInit ==
    /\ AllInit
    /\ links = [n \in Node |-> NoLinks(0)]
    /\ wire = {}
    /\ turn = NoTurn

Begin(e) ==
    LET outcome == Meaning(e.node, e)
    IN  /\ turn.stage = "Begin"
        /\ turn' = Turn(IF outcome.task.type = "Nothing" THEN "Post" ELSE "Work", e, Server(e.node), outcome.task,
                        outcome.replies)
        /\ links' = [links EXCEPT ![e.node] = outcome.links]
        /\ network' = ChannelsFor(outcome.task)
        /\ wire' = IF e.type = "ReceiveMessage" /\ IsCall(e.message) THEN wire \ {e.message} ELSE wire
        /\ UNCHANGED <<nodes, committed, primaries, reads, electionVars>>

Action(n, task) ==
    CASE task.type = "Handle"            -> ReceiveMessage(task.message)
      [] task.type = "ElectionMessage"   -> ReceiveNotification(n, task.message)
      [] task.type = "Start"             -> Start(n)
      [] task.type = "Stop"              -> Stop(n)
      [] task.type = "ReplaceServer"     -> ReplaceServer(n, task.epoch)
      [] task.type = "GiveUp"            -> GiveUp(n)
      [] task.type = "SubmitCommand"     -> SubmitCommand(n, task.command)
      [] task.type = "BeginRead"         -> BeginRead(n)
      [] task.type = "CompactHistory"    -> CompactHistory(n, task.index)
      [] task.type = "SendNotifications" -> SendNotifications(n)
      [] task.type = "Decide"            -> Decide(n)
      [] task.type = "Join"              -> Join(n, task.leader)

\* Timers and clients do not know which actions are enabled.  A disabled one changes nothing.
Work ==
    /\ turn.stage = "Work"
    /\ \/ Action(turn.event.node, turn.task)
       \/ "message" \notin DOMAIN turn.task /\ ~ENABLED Action(turn.event.node, turn.task) /\ UNCHANGED allVars
    /\ turn' = [turn EXCEPT !.stage = "Post"]
    /\ UNCHANGED <<links, wire>>

\* The connections of the server after Work, and all messages of its turn.  A server that has given up, or has
\* chosen another leader, closes all connections.  A CEpoch opens one.  Other messages are lost without one.
Posted ==
    LET n == turn.event.node
        leader == nodes[n].leader
        closed == IF leader \notin {turn.before.zab.leader, n} THEN DOMAIN links[n].open ELSE {}
        kept == Unlinked(links[n], closed)
        l == IF leader \in {turn.before.zab.leader, n, None} THEN kept
             ELSE Linked([kept EXCEPT !.calls = @ + 1], leader,
                         End([boot |-> kept.boot, call |-> kept.calls + 1], 0, None))
        To(p) == IF <<n, p>> \in DOMAIN network THEN network[<<n, p>>] ELSE <<>>
    IN  [links |-> [l EXCEPT !.open = [p \in DOMAIN @ |-> [@[p] EXCEPT !.sent = l.open[p].sent + Len(To(p))]]],
         sent  |-> turn.sent
                   \cup {HangUp(n, p, links[n].open[p].connection) : p \in closed}
                   \cup {ElectionMessage(m) : m \in notifications}
                   \cup UNION {{ZabMessage(l.open[p].connection, l.open[p].sent + i, To(p)[i]) : i \in DOMAIN To(p)}
                                  : p \in DOMAIN l.open}]

\* A new leader handles the calls that have waited in the same turn, in the order of the servers.
Post ==
    /\ turn.stage = "Post"
    /\ LET n == turn.event.node
           posted == Posted
           callers == SelectSeq(Servers, LAMBDA p : nodes[n].leader = n /\ p \in Callers(posted.links))
           task == Handle(posted.links.open[callers[1]].waiting)
       IN  IF callers = <<>>
           THEN /\ turn' = NoTurn
                /\ links' = [links EXCEPT ![n] = posted.links]
                /\ network' = <<>>
                /\ wire' = wire \cup posted.sent
           ELSE /\ turn' = Turn("Work", turn.event, turn.before, task, posted.sent)
                /\ links' = [links EXCEPT ![n] = [posted.links EXCEPT !.open[callers[1]].waiting = None]]
                /\ network' = ChannelsFor(task)
                /\ wire' = wire
    /\ notifications' = {}
    /\ UNCHANGED <<nodes, committed, primaries, reads, elections, allVotes, allLeaders>>

\* The events at server n, except for messages.
OwnEvents(n, boots, epochs, indexes, groups, counts) ==
    [type : {"Start", "GiveUp", "BeginRead", "SendNotifications", "Decide", "KeepAlive", "CheckQuorum"}, node : {n}]
        \cup [type : {"Join"}, node : {n}, leader : Node \ {n}]
        \cup [type : {"Stop"}, node : {n}, boot : boots]
        \cup [type : {"ReplaceServer"}, node : {n}, boot : boots, epoch : epochs]
        \cup [type : {"SubmitCommand"}, node : {n}, command : Command]
        \cup [type : {"CompactHistory"}, node : {n}, index : indexes]
        \cup [type : {"ReportConnectivity"}, node : {n}, heard : groups, failures : counts]

Receipt(n, m) == [type |-> "ReceiveMessage", node |-> n, message |-> m]

\* No step loses a message, because no message has to arrive.
ServerNext ==
    \/ \E n \in Node : \E e \in OwnEvents(n, {boot \in Nat : \A p \in Node : boot > links[p].boot},
                                          {epoch \in Nat : KnowsEpochs(n, epoch)}, Nat, SUBSET Node, Nat) : Begin(e)
    \/ \E m \in wire : \E n \in Receivers(m) : Begin(Receipt(n, m))
    \/ Work \/ Post

ServerSpec == ServerInit /\ [][ServerNext]_serverVars

-----------------------------------------------------------------------------
\* A server has connections only with its leader, with followers if it leads, or with callers that wait.
LinksFit ==
    turn.stage = "Begin" => \A n \in Node :
        CASE nodes[n].leader = n    -> Callers(links[n]) = {}
          [] nodes[n].leader = None -> Callers(links[n]) = DOMAIN links[n].open
          [] OTHER                  -> DOMAIN links[n].open = {nodes[n].leader}
=============================================================================
