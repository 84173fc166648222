------------------------- MODULE MCZooKeeperServer --------------------------
(***************************************************************************)
(* Three ZooKeeper servers that follow scripts; see Scripts.tla. No        *)
(* message is ever lost, so every message also arrives late or too early.  *)
(* The event at the end of a turn holds all of the turn, for the           *)
(* comparison with the Java code.                                          *)
(***************************************************************************)
EXTENDS ZooKeeperServer, ZabCompleteProperties, Ranking, TLC

CONSTANTS
    Played,         \* see Scripts
    MaxDetours      \* see Scripts

VARIABLES
    progress,       \* see Scripts
    event           \* the last step

mcVars == <<serverVars, progress, event>>

\* For Servers.  Of servers with the same history, the last one wins an election.
MCServers == Ranked(Node)

A == Servers[1]
B == Servers[2]
C == Servers[3]

-----------------------------------------------------------------------------
\* Cues.

\* What the cues know of a turn.  isNext: the message is a call, or the next one of an open connection.
Summary(e, before) ==
    IF e.type # "ReceiveMessage" THEN e
    ELSE LET m == e.message
             p == Sender(m)
             open == before.links.open
         IN  [node |-> e.node, from |-> p] @@
             CASE m.type = "ElectionMessage" ->
                     [type |-> m.message.state, round |-> m.message.round, leader |-> m.message.vote.leader]
               [] m.type = "ZabMessage" ->
                     [type |-> m.message.type, call |-> m.connection.call,
                      isNext |-> IsCall(m) \/ (p \in DOMAIN open /\ open[p].connection = m.connection
                                                                 /\ m.number = open[p].received + 1)]
               [] OTHER -> [type |-> m.type]

Does(type, n) == <<[type |-> type, node |-> n]>>
Starts(n) == Does("Stop", n) \o Does("Start", n)
Hears(n, p, state, round, leader) == <<[type |-> state, node |-> n, from |-> p, round |-> round, leader |-> leader]>>
Chooses(n, p, round, leader) == Hears(n, p, "Looking", round, leader) \o Does("Decide", n)
Called(n, p, call) == <<[type |-> "CEpoch", node |-> n, from |-> p, call |-> call]>>
Gets(n, p, type) == <<[type |-> type, node |-> n, from |-> p, isNext |-> TRUE]>>
Notices(n, p, type) == <<[type |-> type, node |-> n, from |-> p]>>
Accepted(p, n) == Gets(p, n, "NewEpoch") \o Gets(n, p, "AckEpoch")
Adopts(p, n) == Gets(p, n, "NewLeader") \o Gets(n, p, "AckLeader") \o Gets(p, n, "CommitLeader")

\* B chooses C, and calls it before C knows that it leads.
Begins == Starts(B) \o Starts(C) \o Chooses(B, C, 1, C) \o Called(C, B, 1)

\* A chooses B, which chooses C.
Mistaken == Starts(B) \o Starts(C) \o Starts(A) \o Chooses(A, B, 1, B)

Script(name) ==
    CASE name = "two epochs" ->
            Begins \o Chooses(C, B, 1, C) \o Accepted(B, C) \o Adopts(B, C)
                \o Does("SubmitCommand", C) \o Gets(B, C, "Propose") \o Gets(C, B, "Ack") \o Does("CompactHistory", C)
                \o Does("CheckQuorum", C) \o Does("BeginRead", C) \o Does("KeepAlive", C) \o Notices(B, C, "Heartbeat")
                \o Does("CheckQuorum", C) \o Chooses(B, C, 2, C) \o Chooses(C, B, 2, C) \o Called(C, B, 2)
                \o Accepted(B, C) \o Does("KeepAlive", C)
      [] name = "two calls" ->
            Begins \o Starts(A) \o Chooses(A, C, 1, C) \o Called(C, A, 1) \o Chooses(C, B, 1, C) \o Accepted(A, C)
                \o Does("CheckQuorum", C) \o Does("KeepAlive", A) \o Notices(C, A, "Heartbeat")
      [] name = "late call" ->
            Starts(B) \o Starts(C) \o Chooses(B, C, 1, C) \o Does("GiveUp", B) \o Hears(C, B, "Looking", 2, B)
                \o Chooses(B, C, 2, C) \o Called(C, B, 2) \o Called(C, B, 1) \o Does("SendNotifications", C)
                \o Does("ReplaceServer", B)
      [] name = "caller ahead" ->
            Begins \o Does("ReplaceServer", A) \o Does("Start", A) \o Chooses(A, C, 1, C) \o Chooses(C, B, 1, C)
                \o Accepted(B, C) \o Adopts(B, C) \o Called(C, A, 1)
      [] name = "late join" ->
            Begins \o Chooses(C, B, 1, C) \o Starts(A) \o Hears(C, A, "Looking", 1, A) \o Hears(A, C, "Leading", 1, C)
                \o <<[type |-> "Join", node |-> A, leader |-> C]>> \o Called(C, A, 1)
      [] name = "refused call" ->
            Mistaken \o Chooses(B, C, 1, C) \o Called(B, A, 1) \o Notices(A, B, "HangUp")
                \o Does("ReportConnectivity", A) \o Notices(C, A, "Connectivity")
      [] name = "dropped call" -> Mistaken \o Called(B, A, 1) \o Chooses(B, C, 1, C) \o Notices(A, B, "HangUp")

Cues == [name \in Played |-> Script(name)]

INSTANCE Scripts

\* What each script must end with.
Situation(name) ==
    CASE name = "two epochs" -> nodes[C].currentEpoch = 2 /\ Len(committed) = 1
      [] name = "two calls"  -> DOMAIN nodes[C].learners = {A, B} /\ links[C].open[A].heard /\ ~links[C].open[B].heard
      [] name = "late call"  -> links[C].open[B].connection.call = 2
      [] name = "caller ahead" -> nodes[C].currentEpoch = 1 /\ nodes[C].leader = None
      [] name = "late join"  -> DOMAIN nodes[C].learners = {A, B}
      [] name \in {"refused call", "dropped call"} -> nodes[B].leader = C /\ elections[A].round = 2

-----------------------------------------------------------------------------
\* A new disk starts in an epoch that no script exceeds.
Events(n) == OwnEvents(n, {IF links[n].boot = 0 THEN Election!Id(n) ELSE links[n].boot + 10}, {3}, {1}, {{B}}, {1})

MCInit == ServerInit /\ ScriptInit /\ event = [type |-> "Init", node |-> A, after |-> Server(A)]

Within == event' = [type |-> "Within"] /\ UNCHANGED progress

MCNext ==
    \/ \E n \in Node : \E e \in Events(n) : Begin(e) /\ Within
    \/ \E m \in wire : \E n \in Receivers(m) : Begin(Receipt(n, m)) /\ Within
    \/ Work /\ Within
    \/ /\ Post
       /\ IF turn'.stage = "Work" THEN Within
          ELSE /\ \E n \in {turn.event.node} :
                     event' = [type |-> "Turn", event |-> turn.event, before |-> turn.before, after |-> Server(n)',
                               sent |-> Posted.sent]
               /\ UNCHANGED progress
    \/ /\ event.type = "Turn"
       /\ Count(Summary(event.event, event.before))
       /\ event' = [type |-> "Count"]
       /\ UNCHANGED serverVars

MCSpec == MCInit /\ [][MCNext]_mcVars

\* A turn off the script is completed, so that the code is compared with it.  If no detour is left, the turns of
\* a server are tried only when the next cue is its own: it is still in the same state then.
OnScript ==
    CASE event'.type = "Turn" -> progress.detours < MaxDetours \/ IsCued(Summary(event'.event, event'.before))
      [] event.type = "Turn"  -> event'.type = "Count"
      [] IsCounted(event) /\ turn' # NoTurn
                              -> progress.detours < MaxDetours \/ (~IsOver /\ turn'.event.node = NextCue.node)
      [] OTHER                -> TRUE

ReachesSituation ==
    Reaches(event,
            LET n == NextCue.node
            IN  \E e \in Events(n) \cup {Receipt(n, m) : m \in {k \in wire : n \in Receivers(k)}} :
                   IsCued(Summary(e, Server(n))),
            Situation(progress.script))

\* Zab's handlers rely on InPlace.  Here, the connections must provide it.
HandledInPlace == turn.stage = "Work" => InPlace /\ RoundsHaveBegun

-----------------------------------------------------------------------------
\* Planted faults.

\* For IsOpen: any connection with the same server will do, even an earlier one.
AnyConnection(l, p, connection) == p \in DOMAIN l.open

\* For IsNext: a message that arrives again is handled again.
AnyNumber(end, m) == end.waiting = None

\* For Ended: a follower does not give up when its connection ends.
Stays(n, p, replies) == Outcome(Unlinked(links[n], {p}), replies, NoTask)
=============================================================================
