---------------------------- MODULE ZabInduction ----------------------------
(***************************************************************************)
(* Why Zab has one primary in each epoch, with any number of servers and   *)
(* epochs: an inductive invariant. It holds in the initial state, no step  *)
(* can break it, and it implies OneLeaderPerEpoch. So this holds in every  *)
(* reachable state.                                                        *)
(*                                                                         *)
(* The models zab-induction/* choose random states in which the invariant  *)
(* holds, and check every step from there.                                 *)
(*                                                                         *)
(* A server stores only the last epoch that it has accepted. A history     *)
(* variable remembers all of them. It does not influence any step.         *)
(*                                                                         *)
(* Sources: L. Lamport, "Using TLC to Check Inductive Invariance" (2018);  *)
(* F. Junqueira, B. Reed, M. Serafini, "Zab: High-performance broadcast    *)
(* for primary-backup systems" (DSN 2011), which has a proof.              *)
(***************************************************************************)
EXTENDS Zab

VARIABLE accepted       \* all epochs ever accepted: [server, epoch, leader]

Remember ==
    accepted' = accepted \cup
        {[server |-> n, epoch |-> nodes'[n].acceptedEpoch, leader |-> nodes'[n].leader] :
            n \in {n \in Node : nodes'[n].acceptedEpoch > nodes[n].acceptedEpoch}}

HasAccepted(server, epoch, leader) == [server |-> server, epoch |-> epoch, leader |-> leader] \in accepted

\* A server accepts an epoch only if it is later than all before. Replaceable.
ServersRemember == \A one \in accepted : one.epoch <= nodes[one.server].acceptedEpoch

\* So it accepts each epoch from one leader only.
OneLeaderEach == \A one, other \in accepted : one.server = other.server /\ one.epoch = other.epoch => one = other

\* Has leader n chosen its epoch?
HasEpoch(n) ==
    /\ nodes[n].leader = n
    /\ nodes[n].phase = "Discovery" => IsQuorum(DOMAIN nodes[n].promises)

\* Is the history of leader n the initial history of its epoch?
HasHistory(n) == nodes[n].leader = n /\ nodes[n].phase \in {"Synchronization", "Broadcast"}

\* Before a leader chooses an epoch, it knows the one that it has accepted itself. Afterwards, it
\* works only with servers that have accepted its epoch. Replaceable.
LeadersAreAccepted ==
    \A n \in {n \in Node : nodes[n].leader = n} :
        LET s == nodes[n]
        IN  /\ n \in DOMAIN s.promises
            /\ IF HasEpoch(n) THEN HasAccepted(n, s.acceptedEpoch, n)
               ELSE s.promises[n] = s.acceptedEpoch /\ s.histories = <<>> /\ s.acks = <<>>
            /\ \A p \in DOMAIN s.histories : HasAccepted(p, s.acceptedEpoch, n)

\* A quorum has accepted an epoch before its leader continues.
QuorumsAccept ==
    \A n \in {n \in Node : HasHistory(n)} :
        /\ nodes[n].currentEpoch = nodes[n].acceptedEpoch
        /\ IsQuorum(DOMAIN nodes[n].promises)
        /\ IsQuorum({p \in Node : HasAccepted(p, nodes[n].currentEpoch, n)})

\* A channel is open only between a follower and its leader. A server that gives up closes it.
ChannelsEndWithLeaders == \A c \in DOMAIN network : nodes[c[1]].leader = c[2] \/ nodes[c[2]].leader = c[1]

\* Messages of a leader arrive only at its followers, and only while it leads.
LeadersMessage(m) ==
    /\ nodes[m.to].leader = m.from
    /\ m.to \in DOMAIN nodes[m.from].promises
    /\ CASE m.type = "NewEpoch"     -> HasEpoch(m.from) /\ m.epoch = nodes[m.from].acceptedEpoch
         [] m.type = "CommitLeader" -> nodes[m.from].leader = m.from /\ nodes[m.from].phase = "Broadcast"
         [] OTHER                   -> HasHistory(m.from)

\* Answers arrive only while the leader that has asked for them still leads the same epoch.
FollowersMessage(m) ==
    /\ nodes[m.from].leader = m.to
    /\ m.type # "CEpoch" => m.from \in DOMAIN nodes[m.to].promises
    /\ CASE m.type = "CEpoch"   -> TRUE
         [] m.type = "AckEpoch" -> HasEpoch(m.to) /\ HasAccepted(m.from, nodes[m.to].acceptedEpoch, m.to)
         [] OTHER               -> HasHistory(m.to)

\* Replaceable.
MessagesAreCurrent ==
    \A c \in DOMAIN network : \A i \in DOMAIN network[c] :
        LET m == network[c][i]
        IN  /\ <<m.from, m.to>> = c
            /\ m.from # m.to
            /\ IF m.type \in {"CEpoch", "AckEpoch", "AckLeader", "Ack"} THEN FollowersMessage(m) ELSE LeadersMessage(m)

Inductive ==
    /\ TypeOK
    /\ ServersRemember
    /\ OneLeaderEach
    /\ LeadersAreAccepted
    /\ QuorumsAccept
    /\ ChannelsEndWithLeaders
    /\ MessagesAreCurrent
=============================================================================
