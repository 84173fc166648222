------------------------ MODULE MCZabCompleteLiveness -----------------------
(***************************************************************************)
(* Progress of Zab.  It needs assumptions about time (DSN 2011, section    *)
(* VI-D: a quorum follows one server after the election, and messages      *)
(* between them arrive in time).  TLA+ has no clocks, so this module makes *)
(* the assumptions.  Every server has just restarted.  Its disk may be in  *)
(* any state that a bounded past can leave.  From now on, the cluster is   *)
(* stable: running servers do not stop, connections do not break, and the  *)
(* oracle tells all servers to follow the same one, as soon as it leads.   *)
(* No server has a later history, because the election ensures this        *)
(* (LatestHistory in FastLeaderElection).                                  *)
(*                                                                         *)
(* A server only times out when it waits in vain, as a follower whose      *)
(* leader has given up.                                                    *)
(*                                                                         *)
(* There is no symmetry and no CONSTRAINT, because TLC's liveness checking *)
(* is unsound with either.  The actions have bounds instead.               *)
(***************************************************************************)
EXTENDS MCZabComplete

VARIABLE up     \* the running servers

livenessVars == <<nodes, network, committed, primaries, reads, up, event>>

\* The server that the oracle names.  All servers are alike, so it may be any of them.
First == CHOOSE n \in Node : TRUE

Leads == nodes[First].leader = First
Established == Leads /\ nodes[First].phase = "Broadcast"

\* There are no messages between two servers.
Silent(n, p) == \A c \in {<<n, p>>, <<p, n>>} \cap DOMAIN network : network[c] = <<>>

Settled == \A n, p \in up : Silent(n, p)

-----------------------------------------------------------------------------
\* The possible states of a disk: epochs, and a history of at most one transaction.  Replaceable.
OnDisk ==
    {s \in [acceptedEpoch : 0..MaxEpoch, currentEpoch : 0..MaxEpoch,
            history : {EmptyHistory} \cup
                {Extended(EmptyHistory, <<[zxid |-> [epoch |-> e, counter |-> 1], command |-> c]>>) : e \in 1..MaxEpoch, c \in Command}] :
        /\ s.currentEpoch <= s.acceptedEpoch
        /\ LastZxid(s.history).epoch <= s.currentEpoch}

\* Some servers have accepted an epoch, but their leader has stopped before it knew.
OnlyAccepted ==
    [acceptedEpoch : 0..MaxEpoch, currentEpoch : {0}, history : {EmptyHistory}]

Majority(S) == 2 * Cardinality(S) > Cardinality(Node)

\* No running server has a later history than the one that the oracle names.  Replaceable.
IsBest(servers, disks) ==
    \A n \in servers :
        ~IsLater(disks[n].currentEpoch, LastZxid(disks[n].history), disks[First].currentEpoch, LastZxid(disks[First].history))

\* First, no server is running, and nothing has happened.
StableInit ==
    /\ MCInit
    /\ up = {}

\* Then the disks are in a state after some past, and some servers start.  A quorum has accepted each current
\* epoch.  The transactions are those of a server that a quorum has followed.  `rewrites` marks a step of the
\* model, not of a server.
Past ==
    /\ up = {}
    /\ \E disk \in [Node -> OnDisk] :
          /\ \A n \in Node : disk[n].currentEpoch > 0 =>
                Majority({p \in Node : disk[p].acceptedEpoch >= disk[n].currentEpoch})
          /\ \A n \in Node : disk[n].history # EmptyHistory =>
                Majority({p \in Node : disk[p].currentEpoch >= LastZxid(disk[n].history).epoch})
          /\ nodes' = [n \in Node |-> [InitialNode EXCEPT !.acceptedEpoch = disk[n].acceptedEpoch,
                                                          !.currentEpoch = disk[n].currentEpoch,
                                                          !.history = disk[n].history]]
    /\ up' \in {S \in SUBSET Node : First \in S /\ Majority(S) /\ IsBest(S, nodes')}
    /\ event' = [type |-> "Past", rewrites |-> TRUE]
    /\ UNCHANGED <<network, committed, primaries, reads>>

\* The same, but fewer servers than a quorum are running.
LonelyInit ==
    /\ MCInit
    /\ up = {First}

-----------------------------------------------------------------------------
MayElect(n) == n \in up /\ nodes[n].phase = "Election" /\ (n # First => Leads)

StableElect(n) ==
    /\ MayElect(n)
    /\ Elect(n, First) /\ event' = [type |-> "Elect", node |-> n, leader |-> First]
    /\ UNCHANGED up

\* Does a follower wait in vain?
InVain(n) == {<<n, First>>, <<First, n>>} \cap DOMAIN network = {}

MayTimeout(n) == n \in up \ {First} /\ nodes[n].leader = First /\ InVain(n)

StableTimeout(n) ==
    /\ MayTimeout(n)
    /\ Timeout(n) /\ event' = [type |-> "Timeout", node |-> n]
    /\ UNCHANGED up

\* A client sends a command when its last one was answered.  Replaceable.
MayAsk == Settled /\ Established /\ Length(nodes[First].history) <= MaxHistory

\* For MayAsk: a client may write in each round trip of a server that is joining.
UnderLoad ==
    /\ Established /\ Length(nodes[First].history) < MaxHistory
    /\ event.type = "Receive" /\ event.message.type \in {"NewEpoch", "Diff"}

StableClientRequest ==
    /\ MayAsk
    /\ \E c \in Command :
          ClientRequest(First, c) /\ event' = [type |-> "ClientRequest", node |-> First, command |-> c]
    /\ UNCHANGED up

MayReceive(n, p) == p \in up /\ <<n, p>> \in DOMAIN network /\ network[<<n, p>>] # <<>>

StableReceive(n, p) ==
    /\ MayReceive(n, p)
    /\ LET m == Head(network[<<n, p>>])
       IN  Receive(m) /\ event' = [type |-> "Receive", node |-> m.to, message |-> m]
    /\ UNCHANGED up

Stable ==
    \/ Past
    \/ \E n \in Node : StableElect(n) \/ StableTimeout(n)
    \/ StableClientRequest
    \/ \E n, p \in Node : StableReceive(n, p)

\* Fairness: every server acts eventually, and every message arrives.  One condition for all of them is not
\* enough, because a server that is always refused never stops acting.  This is WF, written out, because TLC
\* needs seconds to find out whether some of these actions are enabled.
Fair ==
    /\ <>(up # {})
    /\ \A n \in Node :
          /\ []<>~MayElect(n) \/ []<><<event'.type = "Elect" /\ event'.node = n>>_livenessVars
          /\ []<>~MayTimeout(n) \/ []<><<event'.type = "Timeout" /\ event'.node = n>>_livenessVars
    /\ []<>~MayAsk \/ []<><<event'.type = "ClientRequest">>_livenessVars
    /\ \A c \in Node \X Node :
          First \in {c[1], c[2]} /\ c[1] # c[2] =>
              []<>~MayReceive(c[1], c[2])
              \/ []<><<event'.type = "Receive" /\ <<event'.message.from, event'.message.to>> = c>>_livenessVars

StableSpec == StableInit /\ [][Stable]_livenessVars /\ Fair
LonelySpec == LonelyInit /\ [][Stable]_livenessVars /\ Fair

\* One fairness condition for all actions.
Idle ==
    /\ \A n \in Node : ~MayElect(n) /\ ~MayTimeout(n)
    /\ ~MayAsk
    /\ \A n, p \in Node : ~MayReceive(n, p)
UnfairSpec == StableInit /\ [][Stable]_livenessVars /\ <>(up # {}) /\ ([]<>Idle \/ []<><<TRUE>>_livenessVars)

-----------------------------------------------------------------------------
\* Eventually, a leader is established, and stays.
LeaderEstablished == <>[]Established

\* All running servers deliver every command, and every transaction that was not delivered before.
RequestDelivered ==
    (Established /\ nodes[First].history # EmptyHistory)
    ~> (Established /\ \A n \in up : UpTo(nodes[n].history, nodes[n].lastCommitted) = nodes[First].history)

\* Eventually, all running servers follow, and have the same history.
AllFollow ==
    <>[](\A n \in up : nodes[n].phase = "Broadcast" /\ nodes[n].history = nodes[First].history)

\* With UnderLoad: the bound on the history never stops the client.  So AllFollow holds without it, too.
LoadIsNotBounded == Length(nodes[First].history) < MaxHistory

-----------------------------------------------------------------------------
\* Planted faults.

\* For IsQuorum: no set of servers is enough.
NoQuorum(S) == FALSE

\* For HandleCommit: a follower ignores commits.
Deaf(m) == Step(m.to, nodes[m.to], Taken(m), <<>>)

\* For IsAhead: a leader ignores servers that cannot follow.
Careless(s, m) == FALSE

\* For Waiting: a new leader only sends its history to servers that count.
OnlyCounted(s) == At(s, "Accepted")

\* For Completes: NewLeader waits for a round trip in which no client writes.
NeverCompletes(s, diff) == FALSE

\* For IsBest: the oracle may name any server.
AnyServerIsBest(servers, disks) == TRUE
=============================================================================
