-------------------- MODULE MCFastLeaderElectionLiveness --------------------
(***************************************************************************)
(* Progress of Fast Leader Election.  It needs assumptions about time, and *)
(* TLA+ has no clocks.  So this module makes them: no message is lost, no  *)
(* server restarts, and every message arrives once, before the next        *)
(* timeout.  Only the wait for a better vote may be too short: a server    *)
(* may decide as soon as a quorum agrees.  A follower gives up a server    *)
(* that does not lead, and a leader gives up without a quorum of           *)
(* followers.  In ZooKeeper, Zab notices this.                             *)
(*                                                                         *)
(*  - StableSpec: all servers start.                                       *)
(*  - DesertedSpec: all servers have voted for the last one, which has     *)
(*    stopped.                                                             *)
(*  - LateSpec: the first server has restarted.  The others follow the     *)
(*    last one, which they elected in an earlier round than its own.       *)
(*  - UnheardSpec: the same, but the first server cannot reach the second. *)
(*                                                                         *)
(* There is no CONSTRAINT, because TLC's liveness checking is unsound with *)
(* one.  The actions have bounds instead.                                  *)
(***************************************************************************)
EXTENDS MCFastLeaderElection

VARIABLES
    arrived,    \* the messages that each server has received, <<server, message>>
    alive       \* the servers that have not stopped forever

livenessVars == <<nodes, network, allVotes, allLeaders, arrived, alive, event>>
unhidden == <<nodes, network, allVotes, allLeaders, arrived, alive>>

\* The messages that have not arrived yet, with their receivers.
Pending == {pair \in alive \X network : pair[1] \in pair[2].to} \ arrived

\* The messages that may arrive next.  Large models use OneOrder instead.
Arriving == Pending
OneOrder == IF Pending = {} THEN {} ELSE {CHOOSE pair \in Pending : TRUE}

\* For Step: a message does not arrive again, unless it is sent again.  The ghosts do not change.
StableStep(n, s, sent) ==
    LET got == arrived \cup (IF event'.type = "Receive" THEN {<<n, event'.message>>} ELSE {})
        left == {m \in network : \E p \in m.to \cap alive : <<p, m>> \notin got}
    IN  /\ nodes' = [nodes EXCEPT ![n] = s]
        /\ network' = left \cup sent
        /\ arrived' = {pair \in got : pair[2] \in left \ sent}
        /\ UNCHANGED <<allVotes, allLeaders>>

\* Does a quorum, including n, follow leader n?  (In a fairness condition, TLC 1.7.3 cannot evaluate
\* IsMajority of a set that depends on `alive`.)
IsFollowed(n) ==
    n \in alive /\ Leads(n) /\ 2 * Cardinality({n} \cup (FollowersOf(n) \cap alive)) > Cardinality(Node)

\* What Zab would notice: a server follows one that does not lead, or leads without a quorum.
IsAlone(n) ==
    LET leader == nodes[n].vote.leader
    IN  IF leader = n THEN ~IsFollowed(n) ELSE ~(leader \in alive /\ Leads(leader) /\ n \in FollowersOf(leader))

\* For large models: all servers wait for the first one, as if it had the shortest timeouts.
IsFirst(n, S) == TRUE
InTurn(n, S) == \A p \in S : Id(n) <= Id(p)

CanDecide(n) ==
    nodes[n].vote # None /\ nodes[n].state = "Looking" /\ IsQuorum(nodes[n].supporters \cup {n})

\* Zab takes longer to notice a missing leader than a server waits before it decides.
CanLook(n) ==
    \/ nodes[n].vote = None
    \/ /\ nodes[n].state # "Looking" /\ IsAlone(n) /\ nodes[n].round < MaxRound
       /\ Pending = {} /\ \A p \in alive : ~CanDecide(p)

StableLook(n) ==
    /\ n \in alive /\ CanLook(n) /\ IsFirst(n, {p \in alive : CanLook(p)})
    /\ event' = [type |-> "LookForLeader", node |-> n, epoch |-> Disk(n).epoch, zxid |-> Disk(n).zxid]
    /\ LookForLeader(n, Disk(n).epoch, Disk(n).zxid)
    /\ UNCHANGED alive

\* How long does a server wait for a better vote?  Any time.  In large models, it waits until all
\* messages have arrived, and it is its turn.
MayDecide(n) == TRUE
AllHeard(n) == Pending = {} /\ InTurn(n, {p \in alive : CanDecide(p)})

StableDecide(n) ==
    /\ n \in alive /\ MayDecide(n)
    /\ event' = [type |-> "Decide", node |-> n]
    /\ Decide(n)
    /\ UNCHANGED alive

\* Would one of the two servers learn something if n, which is looking, sent its vote to p?
IsNews(n, p) ==
    /\ p # n /\ nodes[p].vote # None
    /\ IF nodes[p].state # "Looking"
       THEN Stand(p, nodes[p].round, nodes[p].vote) \notin nodes[n].outOfElection
       ELSE \/ nodes[p].round < nodes[n].round
            \/ /\ nodes[p].round = nodes[n].round
               /\ \/ Better(nodes[n].vote, nodes[p].vote)
                  \/ nodes[p].vote = nodes[n].vote /\ n \notin nodes[p].supporters

HasNews(n) ==
    /\ nodes[n].vote # None /\ nodes[n].state = "Looking"
    /\ Pending = {} /\ \E p \in alive : IsNews(n, p)

\* Messages without news are left out.
StableSend(n) ==
    /\ n \in alive /\ HasNews(n) /\ IsFirst(n, {p \in alive : HasNews(p)})
    /\ event' = [type |-> "SendNotification", node |-> n]
    /\ SendNotification(n)
    /\ UNCHANGED alive

StableReceive ==
    /\ \E pair \in Arriving :
          /\ event' = [type |-> "Receive", node |-> pair[1], message |-> pair[2]]
          /\ Receive(pair[1], pair[2])
    /\ UNCHANGED alive

Stable == StableReceive \/ \E n \in Node : StableLook(n) \/ StableDecide(n) \/ StableSend(n)

\* Fairness: a step that can still change something happens eventually.  One condition for all
\* actions is enough, because without faults only finitely many steps change anything.
Fairness == WF_unhidden(Stable)

StableSpec == MCInit /\ arrived = {} /\ alive = Node /\ [][Stable]_livenessVars /\ Fairness

-----------------------------------------------------------------------------
\* All servers have voted for the last one, and know it.  The last one has stopped before it led.
\* `rewrites` marks a step of the model, not of a server.
Last == Servers[Len(Servers)]
LastsVote == Vote(Last, Disk(Last).epoch, Disk(Last).zxid)

LastIsGone ==
    /\ alive = Node
    /\ alive' = Node \ {Last}
    /\ nodes' = [n \in Node |->
          IF n = Last THEN InitialNode
          ELSE [InitialNode EXCEPT !.epoch = Disk(n).epoch, !.zxid = Disk(n).zxid, !.round = 1,
                                   !.vote = LastsVote, !.supporters = Node \ {n}]]
    /\ allVotes' = {Stand(n, 1, LastsVote) : n \in Node}
    /\ event' = [type |-> "LastIsGone", rewrites |-> TRUE]
    /\ UNCHANGED <<network, allLeaders, arrived>>

Deserted ==
    \/ LastIsGone
    \/ alive # Node /\ Stable

DesertedSpec == MCInit /\ arrived = {} /\ alive = Node /\ [][Deserted]_livenessVars /\ WF_unhidden(Deserted)

-----------------------------------------------------------------------------
\* All followed the last server.  It gave up, and won again in the next round with the vote of the
\* first one, before the others noticed.  Then the first one restarted.
OthersHaveElected ==
    /\ nodes[Last] = InitialNode
    /\ nodes' = [n \in Node |->
          IF n = Servers[1] THEN InitialNode
          ELSE [InitialNode EXCEPT !.state = IF n = Last THEN "Leading" ELSE "Following",
                                   !.epoch = Disk(n).epoch, !.zxid = Disk(n).zxid,
                                   !.round = IF n = Last THEN 2 ELSE 1, !.vote = LastsVote]]
    /\ event' = [type |-> "OthersHaveElected", rewrites |-> TRUE]
    /\ UNCHANGED <<network, allVotes, allLeaders, arrived, alive>>

Late ==
    \/ OthersHaveElected
    \/ nodes[Last] # InitialNode /\ Stable

LateSpec == MCInit /\ arrived = {} /\ alive = Node /\ [][Late]_livenessVars /\ WF_unhidden(Late)

-----------------------------------------------------------------------------
\* As in LateSpec, but the second server gets no votes.  It still keeps its leader in office.
\* The other specs of this module make progress without Join, as ZooKeeper does.

\* For IsFollowed.
IsFollowedUnheard(n) == Leads(n) /\ 2 * Cardinality({n} \cup FollowersOf(n)) > Cardinality(Node)

StableJoin ==
    \E n, p \in alive : event' = [type |-> "Join", node |-> n, leader |-> p] /\ Join(n, p) /\ UNCHANGED alive

\* Planted fault, for StableJoin.
NeverJoin == FALSE

Unheard == Late \/ StableJoin

UnheardSpec ==
    MCInit /\ arrived = {} /\ alive = Node \ {Servers[2]} /\ [][Unheard]_livenessVars /\ WF_unhidden(Unheard)

-----------------------------------------------------------------------------
\* Eventually, one server leads forever, and all other servers that have not stopped follow it.
LeaderFollowed == <>[](\E n \in alive : Leads(n) /\ alive \ {n} \subseteq FollowersOf(n))
=============================================================================
