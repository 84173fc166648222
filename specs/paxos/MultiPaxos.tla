----------------------------- MODULE MultiPaxos -----------------------------
(***************************************************************************)
(* Multi-Paxos as in the textbook: a replicated log.  Paxos chooses the    *)
(* command of each slot.  A leader runs phase 1 once, for all slots, and   *)
(* after that needs only phase 2 for each command.                         *)
(*                                                                         *)
(* After L. Lamport, "Paxos Made Simple" (2001), whose sections are cited  *)
(* as §, and "The Part-Time Parliament" (ACM TOCS 16(2), 1998), section 3. *)
(* The Java class is dev.quorate.paxos.multi.MultiPaxos: one method per    *)
(* action, same names, same order.                                         *)
(*                                                                         *)
(* Where it departs from the papers, and why:                              *)
(*  - Every node is proposer, acceptor and learner.  Instead of sending    *)
(*    messages to itself, it does in one step what they ask for.           *)
(*  - No message is sent twice.  If one is lost, a later ballot proposes   *)
(*    again what is still open, and a later Commit carries the whole log.  *)
(*  - A node that restarts has forgotten its log, and learns it again.     *)
(*                                                                         *)
(* MultiPaxosComplete.tla adds what production needs: it sends a node only *)
(* what it lacks, and it has heartbeats, snapshots and reads.  Read it     *)
(* next.                                                                   *)
(*                                                                         *)
(* The network is the set of messages that may still arrive: at each of    *)
(* their receivers, at any time, and more than once.                       *)
(***************************************************************************)
EXTENDS Ballots, FiniteSets

CONSTANTS
    Node,       \* the set of nodes: two at least
    Order,      \* the same nodes as a sequence: the order in which they take turns at ballots
    Command,    \* the set of commands that clients may send
    NoOp        \* a command that changes nothing; no client sends it

VARIABLES
    nodes,      \* nodes[n]: the local state of node n, a record (see InitialNode)
    network,    \* the set of messages that may still arrive
    committed   \* ghost: every command ever committed, in the order of the slots

vars == <<nodes, network, committed>>

-----------------------------------------------------------------------------
\* Messages: phases 1a, 1b, 2a and 2b (§2.2), and what is chosen (§2.3).  `to` is a set of nodes.

Prepare(from, to, ballot) == [type |-> "Prepare", from |-> from, to |-> to, ballot |-> ballot]
Promise(from, to, ballot, accepted) ==
    [type |-> "Promise", from |-> from, to |-> to, ballot |-> ballot, accepted |-> accepted]
Accept(from, to, ballot, slot, command) ==
    [type |-> "Accept", from |-> from, to |-> to, ballot |-> ballot, slot |-> slot, command |-> command]
Accepted(from, to, ballot, slot) ==
    [type |-> "Accepted", from |-> from, to |-> to, ballot |-> ballot, slot |-> slot]
Commit(from, to, ballot, log) ==
    [type |-> "Commit", from |-> from, to |-> to, ballot |-> ballot, log |-> log]

-----------------------------------------------------------------------------
\* Helpers.  Those marked "replaceable" are where a model plants a known fault.

Last(S) == CHOOSE i \in S : \A j \in S : j <= i

\* The function f, but with the values of g wherever g has one.
With(f, g) == [i \in DOMAIN f \cup DOMAIN g |-> IF i \in DOMAIN g THEN g[i] ELSE f[i]]

\* Any two quorums share a node.  Replaceable.
IsQuorum(S) == 2 * Cardinality(S) > Cardinality(Node)

Peers(n) == Node \ {n}

\* s as a follower, without what only a candidate or a leader has.
Follower(s) == [s EXCEPT !.role = "Follower", !.promises = <<>>, !.acks = <<>>]

\* A node that learns of a higher ballot takes part in no lower one from then on (§2.2, P1a).
Adopt(s, ballot) == IF ballot > s.ballot THEN [Follower(s) EXCEPT !.ballot = ballot] ELSE s

\* What a node finds on disk when it restarts (§2.5).  Replaceable.
Durable(s) == [Follower(s) EXCEPT !.log = <<>>]

\* What a new leader proposes in a slot: the command of the highest ballot that promises
\* report (§2.2, P2c).  If they report none, the slot is a gap and gets a no-op (§3).  Replaceable.
Pick(promises, slot) ==
    LET reported == {promises[p][slot] : p \in {q \in DOMAIN promises : slot \in DOMAIN promises[q]}}
    IN  IF reported = {} THEN NoOp ELSE (CHOOSE p \in reported : \A q \in reported : q.ballot <= p.ballot).command

\* Leader s learns the commands that a quorum has accepted, in the order of the slots.
Learn(s) ==
    LET known == Last({k \in Len(s.log)..Last({Len(s.log)} \cup DOMAIN s.acks) :
                          \A i \in Len(s.log) + 1..k : IsQuorum(s.acks[i])})
    IN  [s EXCEPT !.log = @ \o [i \in 1..known - Len(@) |-> s.accepted[Len(@) + i].command],
                  !.acks = [i \in {j \in DOMAIN @ : j > known} |-> @[i]]]

\* The longer of two logs; one is always the beginning of the other.  Replaceable.
Longer(log, told) == IF Len(told) > Len(log) THEN told ELSE log

\* Node n takes a step to the local state s and sends messages.
Step(n, s, sent) ==
    /\ nodes' = [nodes EXCEPT ![n] = s]
    /\ network' = network \cup sent
    /\ committed' = committed \o SubSeq(s.log, Len(committed) + 1, Len(s.log))

-----------------------------------------------------------------------------
InitialNode ==
    [ballot   |-> 0,            \* the highest ballot promised; durable
     accepted |-> <<>>,         \* per slot, the proposal last accepted: [ballot, command]; durable
     role     |-> "Follower",
     promises |-> <<>>,         \* a candidate's: per node that has promised, what it has accepted
     acks     |-> <<>>,         \* a leader's: per open slot, who has accepted its proposal
     log      |-> <<>>]         \* the commands known to be chosen, from slot 1 on

Init == nodes = [n \in Node |-> InitialNode] /\ network = {} /\ committed = <<>>

-----------------------------------------------------------------------------
\* The actions: what can happen at a node.

\* Node n has not heard of a leader and wants to lead: phase 1a, for all slots at once (§3).
\* Safe because nobody else uses this ballot, and n has not used it before. See BallotMonotonic and
\* OneProposalPerBallot.
Timeout(n) ==
    LET s == nodes[n]
        b == NextBallot(Order, n, s.ballot)
    IN  /\ s.role # "Leader"
        /\ Step(n, [s EXCEPT !.ballot = b, !.role = "Candidate", !.promises = [p \in {n} |-> s.accepted]],
                {Prepare(n, Peers(n), b)})

\* Leader n proposes commands, a function from slots: it accepts them and asks its peers to do the
\* same, phase 2a. Safe because it makes only one proposal in a slot. If a quorum's promises have
\* reported proposals there, it takes the command of the highest ballot. See OneProposalPerBallot
\* and ChosenStays.
Propose(n, s, commands) ==
    Step(n, [s EXCEPT !.accepted = With(@, [i \in DOMAIN commands |-> [ballot |-> s.ballot, command |-> commands[i]]]),
                      !.acks = With(@, [i \in DOMAIN commands |-> {n}])],
         {Accept(n, Peers(n), s.ballot, i, commands[i]) : i \in DOMAIN commands})

\* A client sends a command to leader n, which proposes it in the next slot (§3). Safe because no
\* node of the quorum that promised its ballot had accepted a proposal in this slot. So no command
\* was or can be chosen there in a lower ballot. See ChosenStays.
ClientRequest(n, c) ==
    LET s == nodes[n]
    IN  /\ s.role = "Leader"
        /\ Propose(n, s, [i \in {Last({Len(s.log)} \cup DOMAIN s.acks) + 1} |-> c])

\* Node n restarts with what it has on disk. Safe because its promise and its accepted proposals are
\* on disk, and others rely on nothing else. See BallotMonotonic and ChosenStays.
Restart(n) == Step(n, Durable(nodes[n]), {})

\* An acceptor promises to take part in no lower ballot, and reports what it has accepted: phase 1b.
\* Safe because a promise only rules out proposals, and the report stays true: the acceptor accepts
\* nothing more in lower ballots. See BallotMonotonic and ChosenStays.
HandlePrepare(n, m) ==
    LET s == Adopt(nodes[n], m.ballot)
    IN  Step(n, s, IF m.ballot = s.ballot THEN {Promise(n, {m.from}, m.ballot, s.accepted)} ELSE {})

\* A candidate with the promises of a quorum leads, and proposes in every open slot up to the last
\* that they report (§3). Safe because in each slot, it takes the command of the highest reported
\* ballot. If a command was or can be chosen in a lower ballot, one of this quorum has accepted it,
\* and all later proposals have the same command. See ChosenStays.
HandlePromise(n, m) ==
    LET s == [nodes[n] EXCEPT !.promises = With(@, [p \in {m.from} |-> m.accepted])]
        last == Last({0} \cup UNION {DOMAIN s.promises[p] : p \in DOMAIN s.promises})
    IN  IF m.ballot # s.ballot \/ s.role # "Candidate" THEN
            Step(n, nodes[n], {})
        ELSE IF ~IsQuorum(DOMAIN s.promises) THEN
            Step(n, s, {})
        ELSE
            Propose(n, [s EXCEPT !.role = "Leader", !.promises = <<>>],
                    [i \in Len(s.log) + 1..last |-> Pick(s.promises, i)])

\* An acceptor accepts a proposal, unless it has promised a higher ballot: phase 2b. Safe because
\* this breaks no promise, a ballot has only one proposal in a slot, and no other command was or can
\* be chosen there in a lower ballot. See OneProposalPerBallot and ChosenStays.
HandleAccept(n, m) ==
    LET s == Adopt(nodes[n], m.ballot)
        proposal == [ballot |-> m.ballot, command |-> m.command]
    IN  IF m.ballot < s.ballot
        THEN Step(n, s, {})
        ELSE Step(n, [s EXCEPT !.accepted = With(@, [i \in {m.slot} |-> proposal])],
                  {Accepted(n, {m.from}, m.ballot, m.slot)})

\* A leader counts who has accepted its proposal, and tells its peers when it learns more of the
\* log. Safe because it counts only answers of its own ballot. A command that a quorum has accepted
\* in one ballot is chosen, and stays chosen. See ChosenStays and Consistency.
HandleAccepted(n, m) ==
    LET s == nodes[n]
        learned == Learn([s EXCEPT !.acks[m.slot] = @ \cup {m.from}])
    IN  IF m.ballot # s.ballot \/ m.slot \notin DOMAIN s.acks
        THEN Step(n, s, {})
        ELSE Step(n, learned, IF learned.log = s.log THEN {} ELSE {Commit(n, Peers(n), s.ballot, learned.log)})

\* A learner is told what is chosen (§2.3). Safe because a chosen command stays chosen, however late
\* the message arrives. See Consistency.
HandleCommit(n, m) ==
    LET s == Adopt(nodes[n], m.ballot)
    IN  Step(n, [s EXCEPT !.log = Longer(@, m.log)], {})

Receive(n, m) ==
    CASE m.type = "Prepare"  -> HandlePrepare(n, m)
      [] m.type = "Promise"  -> HandlePromise(n, m)
      [] m.type = "Accept"   -> HandleAccept(n, m)
      [] m.type = "Accepted" -> HandleAccepted(n, m)
      [] m.type = "Commit"   -> HandleCommit(n, m)

\* A message is lost. Safe because this changes no node. It is as if the message were delayed
\* forever. See Consistency.
Lose(m) == network' = network \ {m} /\ UNCHANGED <<nodes, committed>>

Next ==
    \/ \E n \in Node : Timeout(n) \/ Restart(n) \/ \E c \in Command : ClientRequest(n, c)
    \/ \E m \in network : Lose(m) \/ \E n \in m.to : Receive(n, m)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
\* Safety.

Proposal == [ballot : Nat \ {0}, command : Command \cup {NoOp}]
IsAccepted(f) == DOMAIN f \subseteq Nat \ {0} /\ \A i \in DOMAIN f : f[i] \in Proposal

TypeOK ==
    /\ \A n \in Node : LET s == nodes[n] IN
          /\ DOMAIN s = DOMAIN InitialNode
          /\ IsAccepted(s.accepted) /\ \A i \in DOMAIN s.accepted : s.accepted[i].ballot <= s.ballot
          /\ s.role \in {"Follower", "Candidate", "Leader"}
          /\ s.role # "Follower" => BallotOwner(Order, s.ballot) = n
          /\ DOMAIN s.promises \subseteq Node /\ \A p \in DOMAIN s.promises : IsAccepted(s.promises[p])
          /\ \A i \in DOMAIN s.acks : s.acks[i] \subseteq Node /\ s.accepted[i].ballot = s.ballot
    /\ \A m \in network : m.from \in Node /\ m.to \subseteq Peers(m.from) /\ m.ballot \in Nat \ {0}
    /\ committed \in Seq(Command \cup {NoOp})

\* The proposals that can be seen, as functions from slots: accepted, reported by promises, or on their way.
Proposals ==
    {nodes[n].accepted : n \in Node}
        \cup (UNION {{nodes[n].promises[p] : p \in DOMAIN nodes[n].promises} : n \in Node})
        \cup {m.accepted : m \in {k \in network : k.type = "Promise"}}
        \cup {[i \in {m.slot} |-> [ballot |-> m.ballot, command |-> m.command]] :
                 m \in {k \in network : k.type = "Accept"}}

IsChosen(slot, p) == IsQuorum({n \in Node : slot \in DOMAIN nodes[n].accepted /\ nodes[n].accepted[slot] = p})

\* A ballot has one proposal in a slot.
OneProposalPerBallot ==
    \A f, g \in Proposals : \A i \in DOMAIN f \cap DOMAIN g : f[i].ballot = g[i].ballot => f[i] = g[i]

\* Where a proposal is chosen, those of higher ballots have the same command (§2.2, P2b).
ChosenStays ==
    \A f, g \in Proposals : \A i \in DOMAIN f \cap DOMAIN g :
        f[i].ballot < g[i].ballot /\ IsChosen(i, f[i]) => f[i].command = g[i].command

\* The logs of all nodes agree (The Part-Time Parliament, section 1.2: consistency of ledgers).
Consistency == \A n \in Node : nodes[n].log = SubSeq(committed, 1, Len(nodes[n].log))

\* Only no-ops and commands that a client has sent are proposed (§2.1).
Proposed == UNION {{f[i].command : i \in DOMAIN f} : f \in Proposals}
Nontriviality == [][\A c \in Proposed' \ Proposed : c = NoOp \/ \E n \in Node : ClientRequest(n, c)]_vars

\* What a node has promised it never takes back, not even by a restart.
BallotMonotonic == [][\A n \in Node : nodes'[n].ballot >= nodes[n].ballot]_vars

\* A node forgets what it knows of the log by a restart only.
LogMonotonic == [][\A n \in Node : Len(nodes'[n].log) >= Len(nodes[n].log) \/ Restart(n)]_vars

\* Refinement: the log is what is committed, and each node has applied what it knows of it.
ReplicatedLog == INSTANCE ReplicatedLog WITH
    Replica <- Node,
    Command <- Command \cup {NoOp},
    log     <- committed,
    applied <- [n \in Node |-> nodes[n].log]

RefinesReplicatedLog == ReplicatedLog!Spec
=============================================================================
