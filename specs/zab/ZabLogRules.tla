----------------------------- MODULE ZabLogRules ----------------------------
(***************************************************************************)
(* How servers keep ZabRules.tla with what they really have: two epochs    *)
(* and one history, which a new leader truncates and extends. They take    *)
(* snapshots, and may lose their disks. Observers are servers that promise *)
(* nothing.                                                                *)
(*                                                                         *)
(* Like the paper, the rules assume that connections keep their order, and *)
(* that a server hangs up when it leaves its leader. So a connection is    *)
(* just one pending offer of the initial history, and then the proposals   *)
(* in `led`. A leader acknowledges like any other server, so it may        *)
(* broadcast before its own fsync.                                         *)
(***************************************************************************)
EXTENDS Integers, Sequences

CONSTANTS
    Node, Command, Epoch,
    Server          \* the voters in Node, and the observers

VARIABLES
    accepts, leaders, led, initial, acked, commits,
    acceptedEpoch,  \* acceptedEpoch[n]: n helps no earlier leader
    currentEpoch,   \* currentEpoch[n]: the leader whose history n holds
    history,        \* history[n]: its transactions. Those in its snapshot are ghosts
    delivered,      \* delivered[n]: how many of them it has delivered
    compacted,      \* compacted[n]: how many of them its snapshot replaces
    role,           \* role[n]: see TypeOK
    replaced,       \* the servers whose new disk has no initial history yet
    invitations,    \* messages: a candidate's epoch
    offered,        \* offered[n]: the initial history on its way to n
    announced       \* announced[e]: how much the leader of e has delivered

Rules == INSTANCE ZabRules

Idle == UNCHANGED <<accepts, leaders, led, initial, acked, commits>>
SameRoles == UNCHANGED <<acceptedEpoch, role>>
SameHistories == UNCHANGED <<currentEpoch, history, replaced>>
SameStates == UNCHANGED <<delivered, compacted>>
Silent == UNCHANGED <<invitations, offered, announced>>
vars ==
    <<Rules!vars, acceptedEpoch, currentEpoch, history, delivered, compacted, role, replaced, invitations, offered, announced>>

TypeOK ==
    /\ acceptedEpoch \in [Server -> Epoch] /\ currentEpoch \in [Server -> Epoch] /\ history \in [Server -> Rules!History]
    /\ delivered \in [Server -> Nat] /\ compacted \in [Server -> Nat] /\ replaced \subseteq Server
    /\ role \in [Server -> {"Follower", "Candidate", "Elected", "Leader", "Primary"}]
    /\ invitations \subseteq [from : Node, epoch : Epoch]
    /\ offered \in [Server -> Rules!Position] /\ announced \in [Epoch -> Nat]

NoOffer == Rules!At(0, 0)

Init ==
    /\ Rules!Init
    /\ acceptedEpoch = [n \in Server |-> 0] /\ currentEpoch = [n \in Server |-> 0] /\ history = [n \in Server |-> <<>>]
    /\ delivered = [n \in Server |-> 0] /\ compacted = [n \in Server |-> 0] /\ replaced = {}
    /\ role = [n \in Server |-> "Follower"]
    /\ invitations = {} /\ offered = [n \in Server |-> NoOffer] /\ announced = [e \in Epoch |-> 0]

Last(n) == Rules!At(currentEpoch[n], Len(history[n]))
Leads(n, e) == role[n] \in {"Leader", "Primary"} /\ acceptedEpoch[n] = e
Become(n, next, e) == role' = [role EXCEPT ![n] = next] /\ acceptedEpoch' = [acceptedEpoch EXCEPT ![n] = e]
NoOfferTo(n) == offered' = [offered EXCEPT ![n] = NoOffer]

Report(n, c, e) ==
    /\ accepts' = accepts \cup {[by |-> n, for |-> c, epoch |-> e, last |-> Last(n)]}
    /\ SameHistories /\ SameStates /\ Silent /\ UNCHANGED <<leaders, led, initial, acked, commits>>

Hold(n, e, transactions) ==
    /\ currentEpoch' = [currentEpoch EXCEPT ![n] = e] /\ history' = [history EXCEPT ![n] = transactions]
    /\ replaced' = replaced \ {n}

-----------------------------------------------------------------------------
\* Discovery. Any server may move to a later epoch. That counts for a candidate only if the server
\* remembers its history.
IsLater(n, e) == e > acceptedEpoch[n]
Remembers(n) == n \notin replaced

Adopt(n, e) == IsLater(n, e) /\ Become(n, "Follower", e) /\ Idle /\ SameHistories /\ SameStates /\ Silent

Stand(n, e) ==
    /\ IsLater(n, e) /\ Become(n, "Candidate", e) /\ NoOfferTo(n)
    /\ invitations' = invitations \cup {[from |-> n, epoch |-> e]}
    /\ Idle /\ SameHistories /\ SameStates /\ UNCHANGED announced

Accept(n, c, e) ==
    /\ [from |-> c, epoch |-> e] \in invitations /\ IsLater(n, e) /\ Remembers(n)
    /\ Become(n, "Follower", e) /\ Report(n, c, e)

\* A candidate counts itself last. Until a second server has its epoch, that could vanish with one disk.
IsShared(n, e) == Node = {n} \/ \E a \in accepts : a.epoch = e

AcceptOwn(n, e) ==
    /\ role[n] = "Candidate" /\ acceptedEpoch[n] = e /\ Remembers(n) /\ IsShared(n, e)
    /\ Become(n, "Elected", e) /\ Report(n, n, e)

Lead(c, e, last) ==
    /\ role[c] \in {"Candidate", "Elected"} /\ acceptedEpoch[c] = e /\ Rules!LatestOfQuorum(c, e, last)
    /\ leaders' = leaders \cup {[node |-> c, epoch |-> e]} /\ initial' = [initial EXCEPT ![e] = last.index]
    /\ led' = [led EXCEPT ![e] = SubSeq(led[last.currentEpoch], 1, last.index)]
    /\ Become(c, "Leader", e) /\ Hold(c, e, led'[e]) /\ announced' = [announced EXCEPT ![e] = delivered[c]]
    /\ SameStates /\ UNCHANGED <<accepts, acked, commits, invitations, offered>>

-----------------------------------------------------------------------------
\* Synchronization. Leader c offers n all i transactions that it has now. Only then has a server
\* that comes back, perhaps with a new disk, all that it has ever acknowledged.
IsWhole(c, i) == i = Len(history[c])

Offer(c, n, e, i) ==
    /\ Leads(c, e) /\ role[n] = "Follower" /\ IsWhole(c, i)
    /\ offered' = [offered EXCEPT ![n] = Rules!At(e, i)]
    /\ Idle /\ SameRoles /\ SameHistories /\ SameStates /\ UNCHANGED <<invitations, announced>>

\* Server n keeps k transactions (Trunc), if the last has the same zxid as the leader's, and takes the
\* rest from the leader (Diff). With a snapshot (Snap), it keeps none, and then delivers and compacts.
IsCurrent(n, e) == acceptedEpoch[n] = e
Matches(n, e, k) == k > 0 => history[n][k].epoch = led[e][k].epoch

Synchronize(n, e, k) ==
    /\ e > 0 /\ e = offered[n].currentEpoch /\ k <= offered[n].index /\ IsCurrent(n, e) /\ Matches(n, e, k)
    /\ Hold(n, e, SubSeq(history[n], 1, k) \o SubSeq(led[e], k + 1, offered[n].index)) /\ NoOfferTo(n)
    /\ Idle /\ SameRoles /\ SameStates /\ UNCHANGED <<invitations, announced>>

-----------------------------------------------------------------------------
\* Broadcast. A leader becomes the primary when it delivers its initial history.
IsPrimary(n) == role[n] = "Primary"

Broadcast(n, e, command) ==
    /\ Leads(n, e) /\ IsPrimary(n)
    /\ led' = [led EXCEPT ![e] = Append(@, [epoch |-> e, command |-> command])]
    /\ Hold(n, e, Append(history[n], [epoch |-> e, command |-> command]))
    /\ SameRoles /\ SameStates /\ Silent /\ UNCHANGED <<accepts, leaders, initial, acked, commits>>

\* A follower appends the next proposal. None overtakes an offer, which would truncate it again.
InOrder(n) == offered[n] = NoOffer

Receive(n, e) ==
    /\ currentEpoch[n] = e /\ InOrder(n) /\ Len(history[n]) < Len(led[e])
    /\ Hold(n, e, Append(history[n], led[e][Len(history[n]) + 1]))
    /\ Idle /\ SameRoles /\ SameStates /\ Silent

Acknowledge(n, e, i) ==
    /\ e > 0 /\ currentEpoch[n] = e /\ IsCurrent(n, e)
    /\ acked' = [acked EXCEPT ![n][e] = IF i > @ THEN i ELSE @]
    /\ SameRoles /\ SameHistories /\ SameStates /\ Silent /\ UNCHANGED <<accepts, leaders, led, initial, commits>>

Commit(n, e, i) ==
    /\ Leads(n, e) /\ i >= initial[e] /\ i >= delivered[n] /\ Rules!Commit(e, i)
    /\ Become(n, "Primary", e) /\ delivered' = [delivered EXCEPT ![n] = i] /\ announced' = [announced EXCEPT ![e] = i]
    /\ SameHistories /\ UNCHANGED <<compacted, invitations, offered>>

IsAnnounced(n, i) == i <= announced[currentEpoch[n]]

Deliver(n, i) ==
    /\ i > delivered[n] /\ IsAnnounced(n, i) /\ delivered' = [delivered EXCEPT ![n] = i]
    /\ Idle /\ SameRoles /\ SameHistories /\ Silent /\ UNCHANGED compacted

IsDelivered(n, i) == i <= delivered[n]

Compact(n, i) ==
    /\ i > compacted[n] /\ IsDelivered(n, i) /\ compacted' = [compacted EXCEPT ![n] = i]
    /\ Idle /\ SameRoles /\ SameHistories /\ Silent /\ UNCHANGED delivered

-----------------------------------------------------------------------------
\* Server n restarts, or only gives up. It keeps k transactions, and i of them stay delivered.
IsSynced(n, k) == k >= initial[currentEpoch[n]] /\ (n \in Node => k >= acked[n][currentEpoch[n]])

Restart(n, k, i) ==
    /\ i <= k /\ IsSynced(n, k) /\ Become(n, "Follower", acceptedEpoch[n])
    /\ history' = [history EXCEPT ![n] = SubSeq(@, 1, k)] /\ delivered' = [delivered EXCEPT ![n] = i]
    /\ Idle /\ Silent /\ UNCHANGED <<currentEpoch, replaced, compacted>>

\* A lost disk. Server n starts again in the latest epoch that any other voter has at this instant.
\* Its old connections are closed.
KnowsEpochs(n, e) == \A p \in Node \ {n} : acceptedEpoch[p] <= e

Replace(n, e) ==
    /\ Node # {n} /\ KnowsEpochs(n, e) /\ Become(n, "Follower", e) /\ replaced' = replaced \cup {n}
    /\ currentEpoch' = [currentEpoch EXCEPT ![n] = 0] /\ history' = [history EXCEPT ![n] = <<>>]
    /\ delivered' = [delivered EXCEPT ![n] = 0] /\ compacted' = [compacted EXCEPT ![n] = 0]
    /\ invitations' = {m \in invitations : m.from # n} /\ NoOfferTo(n)
    /\ Idle /\ UNCHANGED announced

Next ==
    \/ \E a \in accepts : Lead(a.for, a.epoch, a.last)
    \/ \E n \in Node, e \in Epoch :
          \/ Stand(n, e) \/ AcceptOwn(n, e)
          \/ \E c \in Node : Accept(n, c, e)
          \/ \E command \in Command : Broadcast(n, e, command)
          \/ \E i \in 0..Len(history[n]) : Acknowledge(n, e, i) \/ Commit(n, e, i) \/ \E p \in Server : Offer(n, p, e, i)
    \/ \E n \in Server :
          \/ \E e \in Epoch : Adopt(n, e) \/ Receive(n, e) \/ Replace(n, e) \/ \E k \in 0..Len(history[n]) : Synchronize(n, e, k)
          \/ \E i \in DOMAIN history[n] : Deliver(n, i) \/ Compact(n, i)
          \/ \E k \in 0..Len(history[n]), i \in compacted[n]..delivered[n] : Restart(n, k, i)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
\* What a server has delivered is a prefix of a commit. So all that ZabRules.tla says about commits is
\* true of deliveries. This holds even if most disks are lost, each replaced before the next;
\* then the cluster may stop for good.
DeliveredIsCommitted ==
    \A n \in Server : \A i \in 1..delivered[n] :
        i <= Len(history[n]) /\ \E c \in commits : i <= Len(c.history) /\ history[n][i] = c.history[i]
Agreement == Rules!Agreement
PrimaryIntegrity == Rules!PrimaryIntegrity

\* No leader needs to truncate a snapshot. So the transactions in it are not missed.
SnapshotsKept ==
    \A n \in Server :
        LET e == offered[n].currentEpoch
        IN  /\ compacted[n] <= delivered[n]
            /\ e > 0 /\ acceptedEpoch[n] = e => \A i \in 1..compacted[n] : i <= offered[n].index /\ history[n][i] = led[e][i]
=============================================================================
