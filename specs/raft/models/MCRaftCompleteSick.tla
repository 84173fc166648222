------------------------- MODULE MCRaftCompleteSick -------------------------
(***************************************************************************)
(* Progress of RaftComplete while a fault lasts. The first node is         *)
(* elected. Then any node falls sick, perhaps the leader: any of its links *)
(* fail, in either direction and for ever. It may also time out whenever   *)
(* it does not lead, as if its other links came and went. After the fault, *)
(* a client sends one command to each leader.                              *)
(*                                                                         *)
(* The assumptions about time:                                             *)
(*  - Messages and heartbeats arrive before the next timeout or quorum     *)
(*    check. So two nodes never stand at once, and votes are never split.  *)
(*  - A healthy node does not time out while a leader of its term or a     *)
(*    later one can reach it.                                              *)
(***************************************************************************)
EXTENDS MCRaftComplete

CONSTANT First      \* the first leader

VARIABLES
    sick,           \* the sick node, or None
    cut             \* the pairs <<from, to>> between which all messages are lost

unhidden == <<nodes, network, committed, reading, sick, cut>>

\* For Step: a message arrives only once. The properties do not need the ghosts.
StepOnce(n, s, sent) ==
    /\ nodes' = [nodes EXCEPT ![n] = s]
    /\ network' = (IF event'.type = "Receive" THEN network \ {event'.message} ELSE network) \cup sent
    /\ UNCHANGED <<committed, reading>>

Peers(n) == Node \ {n}
Reaches(n, p) == <<n, p>> \notin cut
HasQuorum(n) == IsQuorum(Configuration(nodes[n]), {p \in Node : Reaches(n, p) /\ Reaches(p, n)})

Times(n) == event' = [type |-> "Timeout", node |-> n] /\ Timeout(n) /\ UNCHANGED <<sick, cut>>

Elect == network = {} /\ nodes[First].currentTerm = 0 /\ Times(First)

Sicken ==
    /\ sick = None /\ network = {} /\ Leaders # {}
    /\ \E n \in Node : sick' = n /\ cut' \in SUBSET (({n} \X Peers(n)) \cup (Peers(n) \X {n}))
    /\ event' = [type |-> "Sicken"]
    /\ UNCHANGED vars

Deliver ==
    /\ \E m \in network :
          IF Reaches(m.from, m.to)
          THEN event' = [type |-> "Receive", node |-> m.to, message |-> m] /\ Receive(m)
          ELSE event' = [type |-> "Lose", message |-> m] /\ Lose(m)
    /\ UNCHANGED <<sick, cut>>

\* Would a message of leader n tell p something new, or would its answer tell n something new?
Owes(n, p) ==
    LET s == nodes[n]
    IN  /\ Reaches(n, p)
        /\ \/ nodes[p].currentTerm <= s.currentTerm /\ nodes[p].leader # n
           \/ s.leading.nextIndex[p] <= LastIndex(s.log)
           \/ Reaches(p, n) /\ p \notin s.leading.active

Heartbeat ==
    /\ network = {}
    /\ \E n \in Leaders : \E p \in Peers(n) :
          Owes(n, p) /\ event' = [type |-> "SendAppendEntries", node |-> n, peer |-> p] /\ SendAppendEntries(n, p)
    /\ UNCHANGED <<sick, cut>>

\* The fault has begun, and all messages and heartbeats have arrived.
Quiet == sick # None /\ network = {} /\ \A n \in Leaders : \A p \in Peers(n) : ~Owes(n, p)

HasCommand(n) == EntryAt(nodes[n].log, LastIndex(nodes[n].log)).type = "Client"

Write ==
    /\ Quiet
    /\ \E n \in Leaders, c \in Command :
          ~HasCommand(n) /\ event' = [type |-> "ClientRequest", node |-> n, command |-> c] /\ ClientRequest(n, c)
    /\ UNCHANGED <<sick, cut>>

Timer(n) ==
    /\ Quiet
    /\ IF n \in Leaders
       THEN event' = [type |-> "CheckQuorum", node |-> n] /\ CheckQuorum(n) /\ UNCHANGED <<sick, cut>>
       ELSE (\A l \in Leaders : Reaches(l, n) => nodes[l].currentTerm < nodes[n].currentTerm) /\ Times(n)

Flap == Quiet /\ Times(sick)

\* Timers and the client need strong fairness, because messages disable them again and again.
SickSpec ==
    /\ MCInit /\ sick = None /\ cut = {}
    /\ [][Elect \/ Sicken \/ Deliver \/ Heartbeat \/ Write \/ Flap \/ \E n \in Node : Timer(n)]_<<unhidden, event>>
    /\ WF_unhidden(Elect \/ Sicken \/ Deliver \/ Heartbeat)
    /\ SF_unhidden(Write)
    /\ \A n \in Node : SF_unhidden(Timer(n))

-----------------------------------------------------------------------------
\* In the end, one node leads for ever, and has committed a command that it got after the fault.
WriteCommitted ==
    \E n \in Node : <>[](n \in Leaders /\ HasCommand(n) /\ nodes[n].commitIndex = LastIndex(nodes[n].log))

\* A leader that has lost its quorum steps down.
StepsDown == <>[](\A n \in Leaders : HasQuorum(n))

\* A leader that still has a quorum is never deposed.
UndisturbedLeader == sick # None /\ HasQuorum(First) => First \in Leaders

\* The fault costs at most one election.
TermsBounded == \A n \in Node : nodes[n].currentTerm <= 2

-----------------------------------------------------------------------------
\* Planted fault, for Timeout: a node starts an election at once, without pre-votes.
StandAtOnce(n) == nodes[n].role # "Leader" /\ Campaign(n, nodes[n], FALSE)

\* Planted fault, for CheckQuorum: a leader never steps down.
NeverCheck(n) == Step(n, [nodes[n] EXCEPT !.leading.active = {}], {})
=============================================================================
