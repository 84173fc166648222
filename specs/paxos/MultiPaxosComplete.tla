------------------------- MODULE MultiPaxosComplete -------------------------
(***************************************************************************)
(* Multi-Paxos: a replicated log in which each slot is an instance of      *)
(* Paxos. A leader runs phase 1 once for all open slots. After that, each  *)
(* command needs only phase 2.                                             *)
(*                                                                         *)
(* Read MultiPaxos.tla first. It is the textbook version, without the      *)
(* features that only production needs.                                    *)
(*                                                                         *)
(* Sources: L. Lamport, "Paxos Made Simple" (2001; PMS), section 3, and    *)
(* "The Part-Time Parliament" (TOCS 16(2), 1998; PTP), section 3; T.       *)
(* Chandra, R. Griesemer, J. Redstone, "Paxos Made Live" (PODC 2007; PML); *)
(* R. van Renesse, D. Altinbuken, "Paxos Made Moderately Complex" (ACM     *)
(* Computing Surveys 47(3), 2015; PMMC). The Java class is                 *)
(* dev.quorate.paxos.multi.complete.MultiPaxosComplete. It has one method  *)
(* for each action, with the same name and in the same order.              *)
(*                                                                         *)
(* Differences from the papers, and the reasons:                           *)
(*  - Every node is proposer, acceptor and learner at once. It does        *)
(*    not send messages to itself, but does in the same step what they     *)
(*    would ask for: a candidate promises itself, and a leader accepts     *)
(*    its own proposals.                                                   *)
(*  - A timeout, the node's promise to itself and the broadcast of         *)
(*    Prepare are one step. A crash between them looks like a step         *)
(*    whose messages are lost.                                             *)
(*  - A leader reports the chosen slots by a single number: all slots      *)
(*    up to it are chosen. A follower believes this for the slots in       *)
(*    which it has accepted that leader's proposal, and asks for the       *)
(*    others (CatchUp; PML, section 4.2). The leader sends them as         *)
(*    proposals of its own ballot, so there is only one way to fill a      *)
(*    slot. It answers with at most Window slots, and may send more        *)
(*    without waiting for the next request (SendChosen).                   *)
(*  - A log has at most Window slots that its node does not know to be     *)
(*    chosen. PMS uses this limit for membership changes. Here it          *)
(*    keeps messages short, and tells a restarted node how much is         *)
(*    chosen, because commitIndex is not on disk. PTP writes every         *)
(*    decree into a ledger in indelible ink; this spec saves that          *)
(*    write. A large command has a smaller window (WindowOf).              *)
(*  - An acceptor promises only to candidates to which it has at most      *)
(*    Window slots to report. The node with the highest commitIndex        *)
(*    always qualifies, so some node can lead. The others catch up         *)
(*    afterwards.                                                          *)
(*  - A node may lose its disk, and start again with an empty one          *)
(*    (Replace). The papers assume that this does not happen. PML,         *)
(*    section 5.1, describes a similar cure.                               *)
(*  - A snapshot (PML, section 5.5) replaces the first slots of a log.     *)
(*    Its state is the sequence of their commands. This is the most        *)
(*    detailed state that a state machine can have; any other is a         *)
(*    function of it. An acceptor that is asked about compacted slots      *)
(*    sends its snapshot instead of a promise, and the candidate           *)
(*    starts again. In PMMC, section 4.2, the acceptor promises and        *)
(*    says which slots it has forgotten. Its leader then leads without     *)
(*    knowing them; here, a leader knows them before it leads.             *)
(*  - A read takes no slot (PMMC, section 4.5). The leader answers it      *)
(*    from its own copy, after a quorum has confirmed that it has          *)
(*    promised no higher ballot since the read began. Heartbeats carry     *)
(*    this question, and reads are counted in rounds. This is the          *)
(*    ReadIndex of D. Ongaro, "Consensus: Bridging Theory and              *)
(*    Practice" (2014), section 6.4. A new leader does not know which      *)
(*    of the slots that it took over are chosen, so reads wait until       *)
(*    all of them are.                                                     *)
(*  - The papers leave open how a leader is chosen. Here a node asks for   *)
(*    pre-votes before it begins a ballot, and a leader without a quorum   *)
(*    steps down (Ongaro, sections 9.6 and 6.2). Safety needs neither.     *)
(*  - Left out: membership changes and leases.                             *)
(*                                                                         *)
(* The network is the set of messages that may still arrive. A received    *)
(* message stays in it, so it may arrive again, at any later time and in   *)
(* any order. Lose removes a message. This covers loss, duplication and    *)
(* reordering, and assumes nothing about delays.                           *)
(***************************************************************************)
EXTENDS Naturals, Sequences, FiniteSets, Ballots

CONSTANTS
    Node,       \* the set of nodes
    Order,      \* the same nodes as a sequence, in the order in which they own ballots
    Command,    \* the set of commands that clients may send
    NoOp,       \* a command that changes nothing; clients never send it
    None,       \* no command, in an empty slot
    Window      \* a log has at most this many slots that its node does not know to be chosen

ASSUME
    /\ Window \in Nat \ {0}
    /\ Node = {Order[i] : i \in DOMAIN Order}
    /\ Cardinality(Node) = Len(Order)
    /\ NoOp \notin Command
    /\ None \notin Command \cup {NoOp}

VARIABLES
    nodes,      \* nodes[n]: the local state of node n, a record (see TypeOK)
    network,    \* the set of messages that may still arrive
    committed,  \* ghost: every command ever committed, in the order of the slots
    reads       \* ghost: for each node and each of its unconfirmed rounds, how many commands were
                \* committed when the round began

vars == <<nodes, network, committed, reads>>

-----------------------------------------------------------------------------
\* Messages.

\* Phase 1a, for firstOpenSlot and all slots after it.
Prepare(from, to, ballot, firstOpenSlot) ==
    [type |-> "Prepare", from |-> from, to |-> to, ballot |-> ballot, firstOpenSlot |-> firstOpenSlot]

\* Phase 1b. accepted: the sender's log from firstOpenSlot on, the slot that the Prepare has
\* named.
Promise(from, to, ballot, firstOpenSlot, accepted) ==
    [type |-> "Promise", from |-> from, to |-> to, ballot |-> ballot, firstOpenSlot |-> firstOpenSlot,
     accepted |-> accepted]

\* Phase 2a, for one slot.
Accept(from, to, ballot, slot, command) ==
    [type |-> "Accept", from |-> from, to |-> to, ballot |-> ballot, slot |-> slot, command |-> command]

\* Phase 2b.
Accepted(from, to, ballot, slot) ==
    [type |-> "Accepted", from |-> from, to |-> to, ballot |-> ballot, slot |-> slot]

\* A leader's heartbeat: every slot up to commitIndex is chosen. floor: the last slot that the
\* leader took over from earlier leaders. round: the last round of reads that it has started, or
\* 0. The leader asks whether the receiver has promised a higher ballot.
Commit(from, to, ballot, commitIndex, floor, round) ==
    [type |-> "Commit", from |-> from, to |-> to, ballot |-> ballot, commitIndex |-> commitIndex, floor |-> floor,
     round |-> round]

\* The sender had promised no higher ballot when it received the question of this round.
CommitReply(from, to, ballot, round) ==
    [type |-> "CommitReply", from |-> from, to |-> to, ballot |-> ballot, round |-> round]

\* The sender is missing the command of firstOpenSlot, and perhaps later ones.
CatchUp(from, to, ballot, firstOpenSlot) ==
    [type |-> "CatchUp", from |-> from, to |-> to, ballot |-> ballot, firstOpenSlot |-> firstOpenSlot]

\* The snapshot that replaces the first slots of the sender's log, for a node that has asked for
\* them.
InstallSnapshot(from, to, ballot, snapshot) ==
    [type |-> "InstallSnapshot", from |-> from, to |-> to, ballot |-> ballot, snapshot |-> snapshot]

\* The sender has promised this ballot, and ignores a request of a lower one.
Refusal(from, to, ballot) ==
    [type |-> "Refusal", from |-> from, to |-> to, ballot |-> ballot]

\* The sender has no leader in this ballot, and asks whether it should begin a higher one.
PreVote(from, to, ballot, firstOpenSlot) ==
    [type |-> "PreVote", from |-> from, to |-> to, ballot |-> ballot, firstOpenSlot |-> firstOpenSlot]

\* Yes. ballot: the same as in the question.
PreVoteReply(from, to, ballot) ==
    [type |-> "PreVoteReply", from |-> from, to |-> to, ballot |-> ballot]

-----------------------------------------------------------------------------
\* Helpers.  Those marked "replaceable" are where a model plants a known fault.

Max(a, b) == IF a > b THEN a ELSE b
Min(a, b) == IF a < b THEN a ELSE b
Last(S) == CHOOSE i \in S : \A j \in S : j <= i

\* Any two quorums share a node.  Replaceable.
IsQuorum(S) == 2 * Cardinality(S) > Cardinality(Node)

Peers(n) == Node \ {n}

\* An empty slot.
Hole == [ballot |-> 0, command |-> None]

\* The i-th of these proposals. After the end of the sequence there are only holes.
ElementAt(proposals, i) == IF i <= Len(proposals) THEN proposals[i] ELSE Hole

\* The last slot for which s knows a proposal. The log begins after the snapshot.
LastSlot(s) == s.snapshot.lastIndex + Len(s.log)

\* The proposal that s has in a slot. Compacted slots have none.
ProposalAt(s, slot) ==
    IF slot > s.snapshot.lastIndex THEN ElementAt(s.log, slot - s.snapshot.lastIndex) ELSE Hole

\* The commands up to a slot: those of the snapshot and those that follow it. There must be no
\* hole among them.
Commands(s, index) ==
    s.snapshot.state \o [i \in 1..index - s.snapshot.lastIndex |-> s.log[i].command]

\* The proposals of s after a slot. The slots after it must not be compacted.
LogAfter(s, index) == SubSeq(s.log, index - s.snapshot.lastIndex + 1, Len(s.log))

\* Stores a proposal in a slot, in place of any earlier one. Slots may be skipped. A compacted
\* slot does not change: its command is chosen, so the proposal has the same command.
Put(s, slot, proposal) ==
    LET k == slot - s.snapshot.lastIndex
    IN  IF k < 1
        THEN s
        ELSE [s EXCEPT !.log = [i \in 1..Max(Len(@), k) |-> IF i = k THEN proposal ELSE ElementAt(@, i)]]

\* The state of a snapshot. The implementation may keep fewer commands that lead to the same
\* state. Replaceable.
Condensed(state) == state

\* s after it has replaced all slots up to index by a snapshot.
Compacted(s, index) ==
    [s EXCEPT !.snapshot = [lastIndex |-> index, state |-> Condensed(Commands(s, index))],
              !.log = LogAfter(s, index)]

\* No read has begun.
NoReading == [round |-> 0, acked |-> <<>>, confirmed |-> 0]

\* s as a follower, without the fields that only a candidate or a leader uses.
Follower(s) ==
    [s EXCEPT !.role = "Follower", !.promises = {}, !.adopted = <<>>, !.acks = <<>>, !.floor = 0,
              !.reading = NoReading]

\* Moves to a ballot if it is higher. From then on, the node takes part in no lower ballot, so it
\* no longer leads in one (PMS, section 2.2, P1a).
Adopt(s, ballot) ==
    IF ballot > s.ballot THEN [Follower(s) EXCEPT !.ballot = ballot] ELSE s

\* Has s promised a higher ballot than this one? Replaceable.
Outdated(s, ballot) == ballot < s.ballot

\* Does a snapshot cover slots that s does not yet know to be chosen? Replaceable.
IsNews(s, snapshot) == snapshot.lastIndex > s.commitIndex

\* s after it has installed another node's snapshot. Later slots stay, because others may rely on
\* what s has accepted there. Replaceable.
Installed(s, snapshot) ==
    [Follower(s) EXCEPT !.snapshot = snapshot,
                        !.log = LogAfter(s, snapshot.lastIndex),
                        !.commitIndex = snapshot.lastIndex]

\* A model may name some commands, which then have a third of the window.
Large == {}

\* How many slots after the commit index a command may be: from 1 to Window, and the fewer the
\* larger it is. So a promise has few bytes, too. Replaced to check a log.
WindowOf(command) == IF command \in Large THEN (Window + 2) \div 3 ELSE Window

\* May a node with this commit index have this command in this slot?
Fits(commitIndex, slot, command) == slot <= commitIndex + WindowOf(command)

\* The lowest commit index with which s could have accepted all that is in its log.
LeastCommitIndex(s) ==
    Last({0, LastSlot(s) - Window}
         \cup {slot - WindowOf(ProposalAt(s, slot).command) :
                  slot \in {i \in Max(LastSlot(s) - Window, 0) + 1..LastSlot(s) : ProposalAt(s, i) # Hole}})

\* The state after a restart (PMS, section 2.5). commitIndex is not on disk, but the log shows how
\* high it was at least. Replaceable.
Durable(s) ==
    [Follower(s) EXCEPT !.commitIndex = Max(s.snapshot.lastIndex, LeastCommitIndex(s))]

\* Does s still have its proposals from this slot on, so that it can report them? Replaceable.
CanTell(s, firstOpenSlot) == firstOpenSlot > s.snapshot.lastIndex

\* May s promise to a candidate whose first open slot this is? Replaceable.
MayPromise(s, firstOpenSlot) == ~s.recovering /\ LeastCommitIndex(s) < firstOpenSlot

\* Does s say yes to a pre-vote? It must have lost its leader, too. Replaceable.
GrantsPreVote(s, m) == s.role = "PreCandidate" /\ MayPromise(s, m.firstOpenSlot)

\* s after a heartbeat of its leader.
Reassured(s) == IF s.role = "PreCandidate" THEN Follower(s) ELSE s

\* The proposals that a promise reports: all from the candidate's first open slot on. Replaceable.
Told(s, firstOpenSlot) == LogAfter(s, firstOpenSlot - 1)

\* Does promise m report the slots that candidate s has asked for? If the candidate's disk was
\* replaced, it may have used this ballot before and asked for others. Replaceable.
Answers(s, m) == m.firstOpenSlot = s.commitIndex + 1

\* The proposal with the higher ballot. A new leader must respect it, because it may be chosen
\* (PMS, section 2.2, P2c). Replaceable.
Higher(p, q) == IF q.ballot > p.ballot THEN q ELSE p

\* The proposals that a candidate knows after one more promise, slot by slot. Replaceable.
Merge(adopted, accepted) ==
    [i \in 1..Max(Len(adopted), Len(accepted)) |-> Higher(ElementAt(adopted, i), ElementAt(accepted, i))]

\* A new leader's proposal for a slot in which it knows proposal p: the same command or, for a
\* hole, a no-op, so that later slots can be applied (PMS, section 3). Replaceable.
Proposed(ballot, p) ==
    [ballot |-> ballot, command |-> IF p = Hole THEN NoOp ELSE p.command]

\* A slot is chosen once a quorum has accepted the leader's proposal. The leader commits slots in
\* order.
AdvanceCommitIndex(s) ==
    LET chosen == Last({k \in 0..Len(s.acks) : \A i \in 1..k : IsQuorum(s.acks[i])})
    IN  [s EXCEPT !.commitIndex = @ + chosen,
                  !.acks = [i \in 1..Len(s.acks) - chosen |-> s.acks[chosen + i]]]

\* The last slot in which an earlier leader may have had a command chosen, if s has just become
\* leader. Replaceable.
TakenOver(s) == LastSlot(s)

\* A candidate leads once a quorum has promised its ballot. It makes a new proposal for every open
\* slot, up to the last one for which it knows a proposal (PMS, section 3).
Lead(n, s) ==
    LET leader == [s EXCEPT !.role = "Leader",
                            !.log = SubSeq(@, 1, s.commitIndex - s.snapshot.lastIndex)
                                       \o [i \in DOMAIN s.adopted |-> Proposed(s.ballot, s.adopted[i])],
                            !.promises = {},
                            !.adopted = <<>>,
                            !.acks = [i \in DOMAIN s.adopted |-> {n}]]
    IN  IF IsQuorum(s.promises) THEN AdvanceCommitIndex([leader EXCEPT !.floor = TakenOver(leader)]) ELSE s

\* A follower's commit index after a heartbeat of this ballot. The leader proposes one command per
\* slot, so a proposal that the follower has accepted in this ballot is the one that the leader
\* knows to be chosen. Replaceable.
Learned(s, ballot, commitIndex) ==
    Last({k \in s.commitIndex..Max(s.commitIndex, commitIndex) :
             \A i \in s.commitIndex + 1..k : ProposalAt(s, i).ballot = ballot})

\* Leader n asks p to accept the command that n has in a slot, as a proposal of n's own ballot. n
\* may have learned in another ballot that it is chosen.
AskToAccept(n, s, p, slot) == Accept(n, p, s.ballot, slot, ProposalAt(s, slot).command)

\* The state s of leader n after one more round of reads has started.
Begun(n, s) ==
    [s EXCEPT !.reading = IF @.round = 0
                          THEN [@ EXCEPT !.round = 1, !.acked = [p \in Peers(n) |-> 0]]
                          ELSE [@ EXCEPT !.round = @ + 1]]

\* The round that an answer belongs to. Replaceable.
Answered(s, m) == m.round

\* The nodes that have confirmed leader n in this round or a later one. Replaceable.
Heard(n, s, round) == {n} \cup {p \in Peers(n) : s.reading.acked[p] >= round}

\* The state s of leader n after it has confirmed the rounds that a quorum has answered. Before
\* that, it must have committed everything that earlier leaders may have.
Confirm(n, s) ==
    IF s.commitIndex < s.floor
    THEN s
    ELSE [s EXCEPT !.reading.confirmed = Last({@} \cup {r \in 1..s.reading.round : IsQuorum(Heard(n, s, r))})]

\* For the ghost variable: how many commands were committed when each unconfirmed round of n
\* began, including one that begins as n moves to state s.
Floors(n, s) ==
    IF s.reading.round > nodes[n].reading.round THEN Append(reads[n], Len(committed)) ELSE reads[n]

\* Node n moves to the local state s and sends messages. The ghost variables record the newly
\* committed commands and the waiting reads.
Step(n, s, sent) ==
    /\ nodes' = [nodes EXCEPT ![n] = s]
    /\ network' = network \cup sent
    /\ committed' = committed \o
          [i \in 1..Max(s.commitIndex - Len(committed), 0) |-> Commands(s, s.commitIndex)[Len(committed) + i]]
    /\ reads' = [reads EXCEPT ![n] =
          IF s.reading.round = 0
          THEN <<>>
          ELSE SubSeq(Floors(n, s), s.reading.confirmed - nodes[n].reading.confirmed + 1, Len(Floors(n, s)))]

-----------------------------------------------------------------------------
\* The initial state.

NoSnapshot == [lastIndex |-> 0, state |-> <<>>]

InitialNode ==
    [ballot      |-> 0,             \* the highest ballot promised; durable
     recovering  |-> FALSE,         \* its disk was replaced, and it may be missing chosen commands; durable
     snapshot    |-> NoSnapshot,    \* the state after the slots up to lastIndex; durable
     log         |-> <<>>,          \* the last accepted proposal of each later slot, [ballot, command]; durable
     role        |-> "Follower",
     promises    |-> {},            \* candidate: the nodes that have promised its ballot;
                                    \* pre-candidate: those that have said yes
     adopted     |-> <<>>,          \* candidate: the proposals in these promises, from slot commitIndex + 1 on
     acks        |-> <<>>,          \* leader: the nodes that have accepted its proposals, from slot commitIndex + 1 on
     commitIndex |-> 0,             \* the node knows that every slot up to this one is chosen
     floor       |-> 0,             \* leader: the last slot that it took over from earlier leaders
     reading     |-> NoReading]     \* leader: [round, acked, confirmed], the last round of reads that has started,
                                    \* the last that each peer has answered, and the last that is confirmed

\* A node whose disk was replaced. All other nodes have seen only lower ballots. Replaceable.
Blank(ballot) == [InitialNode EXCEPT !.ballot = ballot, !.recovering = TRUE]

Init ==
    /\ nodes = [n \in Node |-> InitialNode]
    /\ network = {}
    /\ committed = <<>>
    /\ reads = [n \in Node |-> <<>>]

-----------------------------------------------------------------------------
\* The actions: what can happen at a node.

\* Node n has not heard from a leader, and becomes a candidate in a new ballot of its own: phase 1a
\* for all open slots (PMS, section 3). Safe because no other node uses this ballot, and n has never
\* led in it. It is safe at any time, but it deposes the leader, so the election timer first causes
\* Suspect. See OneProposalPerBallot.
Timeout(n) ==
    LET s == nodes[n]
        candidate == [Follower(s) EXCEPT !.ballot = NextBallot(Order, n, s.ballot),
                                         !.role = "Candidate",
                                         !.promises = {n},
                                         !.adopted = LogAfter(s, s.commitIndex)]
    IN  /\ s.role # "Leader" /\ ~s.recovering
        /\ Step(n, Lead(n, candidate), {Prepare(n, p, candidate.ballot, s.commitIndex + 1) : p \in Peers(n)})

\* Node n has not heard from a leader, and asks whether the others have lost theirs, too. Safe
\* because n keeps its ballot, and at most gives up being a candidate. See BallotMonotonic.
Suspect(n) ==
    LET s == nodes[n]
    IN  /\ s.role # "Leader" /\ ~s.recovering
        /\ Step(n, [Follower(s) EXCEPT !.role = "PreCandidate", !.promises = {n}],
                {PreVote(n, p, s.ballot, s.commitIndex + 1) : p \in Peers(n)})

\* Leader n began this round of reads an election timeout ago, and no quorum has accepted anything
\* since. It steps down unless a quorum has answered. Safe because n never leads in this ballot
\* again. See OneProposalPerBallot.
CheckQuorum(n, round) ==
    LET s == nodes[n]
    IN  /\ round \in 1..s.reading.round
        /\ Step(n, IF IsQuorum(Heard(n, s, round)) THEN s ELSE Follower(s), {})

\* A client sends a command to node n, which leads or still believes that it does. Safe because no
\* node of the quorum that promised its ballot had accepted a proposal in the next slot. So no
\* command was or can be chosen there in a lower ballot. See ChosenStays.
ClientRequest(n, c) ==
    LET s == nodes[n]
    IN  /\ s.role = "Leader"
        /\ Fits(s.commitIndex, LastSlot(s) + 1, c)
        /\ Step(n, AdvanceCommitIndex([s EXCEPT !.log = Append(@, [ballot |-> s.ballot, command |-> c]),
                                                !.acks = Append(@, {n})]), {})

\* Leader n asks p to accept its proposal in a slot, for the first time or again: phase 2a.
\* Safe because n proposes one command per slot. If a quorum's promises have reported proposals
\* there, it is the command of the highest ballot. See OneProposalPerBallot and ChosenStays.
SendAccept(n, p, slot) ==
    LET s == nodes[n]
    IN  /\ s.role = "Leader"
        /\ slot \in s.commitIndex + 1..LastSlot(s)
        /\ p \notin s.acks[slot - s.commitIndex]
        /\ Step(n, s, {AskToAccept(n, s, p, slot)})

\* Leader n sends a chosen slot to p, which lags behind, before p asks for it. Safe because every
\* proposal in a higher ballot than the one in which a command was chosen has the same command. See
\* ChosenStays.
SendChosen(n, p, slot) ==
    LET s == nodes[n]
    IN  /\ s.role = "Leader"
        /\ p # n
        /\ slot \in s.snapshot.lastIndex + 1..s.commitIndex
        /\ Step(n, s, {AskToAccept(n, s, p, slot)})

\* A client asks leader n for a read, which starts a round. Safe because n answers only after it has
\* committed the slots that it took over, and a quorum has confirmed that it has promised no higher
\* ballot. So n knows everything that was committed when the read began. See ReadsLinearizable.
ReadIndex(n) ==
    LET s == nodes[n]
    IN  /\ s.role = "Leader"
        /\ Step(n, Confirm(n, Begun(n, s)), {})

\* Leader n tells p up to which slot the log is chosen. This is also the heartbeat. Safe because a
\* chosen command stays chosen. See Consistency.
SendCommit(n, p) ==
    LET s == nodes[n]
    IN  /\ s.role = "Leader"
        /\ p # n
        /\ Step(n, s, {Commit(n, p, s.ballot, s.commitIndex, s.floor, s.reading.round)})

\* Node n has applied the slots up to index, and replaces them by a snapshot (PML, section 5.5).
\* Safe because they are chosen, and the snapshot contains their commands. See Consistency and
\* CompactedStays.
Compact(n, index) ==
    LET s == nodes[n]
    IN  /\ index \in s.snapshot.lastIndex + 1..s.commitIndex
        /\ Step(n, Compacted(s, index), {})

\* Node n restarts with the state that it has on disk. Safe because other nodes rely only on its
\* promises and accepted proposals, and both are on disk. See BallotMonotonic and AcceptedMonotonic.
Restart(n) ==
    Step(n, Durable(nodes[n]), {})

\* A leader proposes new commands while it writes them to its own disk. It waits for the disk before
\* it commits one, steps down, or changes anything else that is durable. Replaceable.
MayBeUnsynced(s, index) == s.role = "Leader" /\ index >= Max(s.commitIndex, s.floor)

\* Leader n restarts, and its proposals after index have not reached its disk. Safe because n has
\* told nobody that it has accepted them, and never uses this ballot again. See OneProposalPerBallot
\* and Consistency.
LoseTail(n, index) ==
    LET s == nodes[n]
    IN  /\ index < LastSlot(s) /\ MayBeUnsynced(s, index)
        /\ Step(n, Durable([s EXCEPT !.log = SubSeq(@, 1, index - s.snapshot.lastIndex)]), {})

\* Node n has lost its disk, and starts again with an empty one. The operator who replaces the
\* disk must first ask all other nodes for their ballots (KnowsBallots); n cannot know them by
\* itself. Messages that n has sent before may still arrive, except for promises of a ballot that
\* no other node has. Such a promise exists only if the candidate has lost its disk, too.
\*
\* n accepts proposals at once. But it makes no promises and does not become a candidate before it
\* has learned all slots that a leader of this ballot or a higher one took over (HandleCommit).
\* Safe because any quorum Q of promises for a ballot b still shares a node with any quorum A that
\* accepts a proposal in a lower ballot, and this node reports the proposal:
\*  - If n is not in Q, they share another node.
\*  - If n is in Q, it has learned the slots that some leader l took over. All promises to l were
\*    made after the loss, because no node had seen its ballot before, and none of them is from n,
\*    which made no promises. So l took over everything that was chosen below its ballot, and n
\*    reports it. In l's ballot and above, n has forgotten nothing that it accepted.
\* See ChosenStays and Consistency.
Replace(n, ballot) ==
    Step(n, Blank(ballot), {})

\* Replaceable.
KnowsBallots(n, ballot) ==
    /\ \A p \in Peers(n) : nodes[p].ballot < ballot
    /\ \A m \in network : m.type = "Promise" /\ m.from = n => m.ballot < ballot

-----------------------------------------------------------------------------
\* Message handlers.  A node handles every message, if only by a refusal that tells the sender that
\* its ballot is outdated.

\* An acceptor promises to take part in no lower ballot, and reports its accepted proposals: phase
\* 1b. Safe because the promise is on disk before it is sent, and covers every slot in which the
\* candidate will propose. If the node has compacted one of these slots, it sends its snapshot
\* instead of a promise. If the candidate is missing too many slots, it gets no answer, and another
\* node will lead. See BallotMonotonic and PromisesAreTrue.
HandlePrepare(m) ==
    LET n == m.to
        s == Adopt(nodes[n], m.ballot)
    IN  IF Outdated(s, m.ballot)
        THEN Step(n, s, {Refusal(n, m.from, s.ballot)})
        ELSE IF ~CanTell(s, m.firstOpenSlot)
        THEN Step(n, s, {InstallSnapshot(n, m.from, m.ballot, s.snapshot)})
        ELSE IF MayPromise(s, m.firstOpenSlot)
        THEN Step(n, s, {Promise(n, m.from, m.ballot, m.firstOpenSlot, Told(s, m.firstOpenSlot))})
        ELSE Step(n, s, {})

\* A candidate counts a promise of its own ballot. Safe because it leads only with the promises of a
\* quorum, and takes the command of the highest reported ballot in each slot. If a command was or
\* can be chosen in a lower ballot, one of this quorum has accepted it, and all later proposals have
\* the same command. See ChosenStays and CommandsKeepTheirSlots.
HandlePromise(m) ==
    LET n == m.to
        s == nodes[n]
        counts == m.ballot = s.ballot /\ s.role = "Candidate" /\ Answers(s, m)
    IN  Step(n, IF counts
                THEN Lead(n, [s EXCEPT !.promises = @ \cup {m.from}, !.adopted = Merge(@, m.accepted)])
                ELSE s, {})

\* An acceptor accepts a proposal, unless it has promised a higher ballot, or must first learn which
\* commands are chosen in earlier slots: phase 2b. Safe because this breaks no promise, and no other
\* command was or can be chosen in a lower ballot. If the slot is compacted, its command was chosen
\* in this ballot or a lower one, so the proposal has the same command. See ChosenStays and
\* CompactedStays.
HandleAccept(m) ==
    LET n == m.to
        s == Adopt(nodes[n], m.ballot)
    IN  IF Outdated(s, m.ballot)
        THEN Step(n, s, {Refusal(n, m.from, s.ballot)})
        ELSE IF ~Fits(s.commitIndex, m.slot, m.command)
        THEN Step(n, s, {})
        ELSE Step(n, Put(s, m.slot, [ballot |-> m.ballot, command |-> m.command]),
                  {Accepted(n, m.from, m.ballot, m.slot)})

\* A leader counts the nodes that have accepted its proposal. Safe because it counts only answers of
\* its own ballot, and each node once. A command that a quorum has accepted in one ballot is chosen.
\* See CommitsAreAccepted and Consistency.
HandleAccepted(m) ==
    LET n == m.to
        s == nodes[n]
        counts == m.ballot = s.ballot /\ s.role = "Leader" /\ m.slot > s.commitIndex
    IN  Step(n, IF counts
                THEN Confirm(n, AdvanceCommitIndex([s EXCEPT !.acks[m.slot - s.commitIndex] = @ \cup {m.from}]))
                ELSE s, {})

\* A follower learns up to which slot the log is chosen, and asks for the slots that it is missing
\* (PML, section 4.2). Safe because it considers only this leader's proposals as chosen. If reads
\* are waiting, it always answers. If its disk was replaced, it may promise again once it has
\* everything that this leader took over; see Replace. See OneProposalPerBallot and Consistency.
HandleCommit(m) ==
    LET n == m.to
        s == Adopt(nodes[n], m.ballot)
        learned == Learned(s, m.ballot, m.commitIndex)
    IN  IF Outdated(s, m.ballot)
        THEN Step(n, s, {Refusal(n, m.from, s.ballot)})
        ELSE Step(n, [Reassured(s) EXCEPT !.commitIndex = learned, !.recovering = @ /\ learned < m.floor],
                  (IF learned < m.commitIndex THEN {CatchUp(n, m.from, m.ballot, learned + 1)} ELSE {})
                      \cup (IF m.round > 0 THEN {CommitReply(n, m.from, m.ballot, m.round)} ELSE {}))

\* A leader counts the answers to a round of reads. An answer also counts for all earlier rounds.
\* Safe because the sender had promised no higher ballot when the round had begun. See
\* RoundsHaveBegun and ReadsLinearizable.
HandleCommitReply(m) ==
    LET n == m.to
        s == nodes[n]
        counts == m.ballot = s.ballot /\ s.role = "Leader"
    IN  Step(n, IF counts
                THEN Confirm(n, [s EXCEPT !.reading.acked[m.from] = Max(@, Answered(s, m))])
                ELSE s, {})

\* A leader sends chosen slots to a follower that is missing them: its snapshot if necessary, or
\* else the first slots as proposals of its own ballot. Safe because every proposal in a higher
\* ballot than the one in which a command was chosen has the same command. See ChosenStays.
HandleCatchUp(m) ==
    LET n == m.to
        s == nodes[n]
        counts == m.ballot = s.ballot /\ s.role = "Leader"
        first == m.firstOpenSlot
        usable == {i \in first..Min(s.commitIndex, first + Window - 1) : Fits(first - 1, i, ProposalAt(s, i).command)}
        answer == IF first <= s.snapshot.lastIndex THEN {InstallSnapshot(n, m.from, s.ballot, s.snapshot)}
                  ELSE {AskToAccept(n, s, m.from, i) : i \in usable}
    IN  Step(n, s, IF counts THEN answer ELSE {})

\* A node that needs compacted slots installs a snapshot. A candidate then gives up its ballot,
\* because it has asked for slots that no longer exist. Safe because a snapshot covers only chosen
\* slots, and an outdated one is ignored. See Consistency.
HandleInstallSnapshot(m) ==
    LET n == m.to
        s == Adopt(nodes[n], m.ballot)
    IN  IF Outdated(s, m.ballot)
        THEN Step(n, s, {Refusal(n, m.from, s.ballot)})
        ELSE Step(n, IF s.role # "Leader" /\ IsNews(s, m.snapshot) THEN Installed(s, m.snapshot) ELSE s, {})

\* The node learns of a higher ballot, and no longer leads. Its next ballot will be higher still
\* (PMS, section 2.5). Safe because this is like a promise: it only rules out proposals of lower
\* ballots. See BallotMonotonic.
HandleRefusal(m) ==
    Step(m.to, Adopt(nodes[m.to], m.ballot), {})

\* A node answers a pre-vote. Safe because it changes nothing, and the answer is no promise. See
\* PromisesAreTrue.
HandlePreVote(m) ==
    LET n == m.to
        s == nodes[n]
    IN  IF Outdated(s, m.ballot)
        THEN Step(n, s, {Refusal(n, m.from, s.ballot)})
        ELSE Step(n, s, IF GrantsPreVote(s, m) THEN {PreVoteReply(n, m.from, m.ballot)} ELSE {})

\* A pre-candidate begins a ballot once a quorum has said yes. Safe because it may do so at any time,
\* and then counts promises from the start. See OneProposalPerBallot and ChosenStays.
HandlePreVoteReply(m) ==
    LET n == m.to
        s == nodes[n]
        counts == m.ballot = s.ballot /\ s.role = "PreCandidate"
    IN  IF counts /\ IsQuorum(s.promises \cup {m.from})
        THEN Timeout(n)
        ELSE Step(n, IF counts THEN [s EXCEPT !.promises = @ \cup {m.from}] ELSE s, {})

Receive(m) ==
    CASE m.type = "Prepare"         -> HandlePrepare(m)
      [] m.type = "Promise"         -> HandlePromise(m)
      [] m.type = "Accept"          -> HandleAccept(m)
      [] m.type = "Accepted"        -> HandleAccepted(m)
      [] m.type = "Commit"          -> HandleCommit(m)
      [] m.type = "CommitReply"     -> HandleCommitReply(m)
      [] m.type = "CatchUp"         -> HandleCatchUp(m)
      [] m.type = "InstallSnapshot" -> HandleInstallSnapshot(m)
      [] m.type = "Refusal"         -> HandleRefusal(m)
      [] m.type = "PreVote"         -> HandlePreVote(m)
      [] m.type = "PreVoteReply"    -> HandlePreVoteReply(m)

-----------------------------------------------------------------------------
\* The network.

\* A message is lost. Safe because this changes no node. It is as if the message were delayed
\* forever. See Consistency.
Lose(m) ==
    /\ network' = network \ {m}
    /\ UNCHANGED <<nodes, committed, reads>>

-----------------------------------------------------------------------------
Next ==
    \/ \E n \in Node : Timeout(n) \/ Suspect(n) \/ ReadIndex(n) \/ Restart(n)
    \/ \E n \in Node : \E round \in 1..nodes[n].reading.round : CheckQuorum(n, round)
    \/ \E n \in Node, c \in Command : ClientRequest(n, c)
    \/ \E n, p \in Node : SendCommit(n, p) \/ \E slot \in 1..LastSlot(nodes[n]) : SendAccept(n, p, slot)
    \/ \E n, p \in Node : \E slot \in 1..LastSlot(nodes[n]) : SendChosen(n, p, slot)
    \/ \E n \in Node : \E index \in 1..LastSlot(nodes[n]) : Compact(n, index)
    \/ \E n \in Node : \E index \in 0..LastSlot(nodes[n]) : LoseTail(n, index)
    \/ \E n \in Node, ballot \in Nat \ {0} : KnowsBallots(n, ballot) /\ Replace(n, ballot)
    \/ \E m \in network : Receive(m) \/ Lose(m)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
\* Types.

Ballot == Nat \ {0}
Slot == Nat \ {0}
AnyCommand == Command \cup {NoOp}
Proposal == [ballot : Ballot, command : AnyCommand]

\* A log does not end with a hole.
IsLog(log) ==
    /\ log \in Seq(Proposal \cup {Hole})
    /\ log # <<>> => log[Len(log)] # Hole

SnapshotOK(snapshot) ==
    /\ snapshot \in [lastIndex : Nat, state : Seq(AnyCommand)]
    /\ Len(snapshot.state) = snapshot.lastIndex

NodeOK(n, s) ==
    /\ DOMAIN s = DOMAIN InitialNode
    /\ s.ballot \in Nat
    /\ s.recovering \in BOOLEAN
    /\ SnapshotOK(s.snapshot)
    /\ IsLog(s.log)
    /\ \A i \in DOMAIN s.log : s.log[i].ballot <= s.ballot
    /\ s.role \in {"Follower", "PreCandidate", "Candidate", "Leader"}
    /\ s.role # "Follower" => ~s.recovering
    /\ s.role \in {"Candidate", "Leader"} => BallotOwner(Order, s.ballot) = n
    /\ s.promises \in SUBSET Node
    /\ IsLog(s.adopted)
    /\ s.role \in {"Follower", "Leader"} => s.promises = {}
    /\ s.role # "Candidate" => s.adopted = <<>>
    /\ s.acks \in Seq(SUBSET Node)
    /\ Len(s.acks) = IF s.role = "Leader" THEN LastSlot(s) - s.commitIndex ELSE 0
    /\ s.commitIndex \in s.snapshot.lastIndex..LastSlot(s)
    /\ LastSlot(s) <= s.commitIndex + Window
    /\ \A i \in s.commitIndex + 1..LastSlot(s) : ProposalAt(s, i) # Hole => Fits(s.commitIndex, i, ProposalAt(s, i).command)
    /\ \A i \in s.snapshot.lastIndex + 1..s.commitIndex : ProposalAt(s, i) # Hole
    /\ s.floor \in IF s.role = "Leader" THEN 0..LastSlot(s) ELSE {0}
    /\ IF s.reading.round = 0
       THEN s.reading = NoReading
       ELSE /\ s.role = "Leader"
            /\ s.reading.acked \in [Peers(n) -> 0..s.reading.round]
            /\ s.reading \in [round : Nat, acked : {s.reading.acked}, confirmed : 0..s.reading.round]

MessageOK(m) ==
    /\ m.from \in Node
    /\ m.to \in Peers(m.from)
    /\ CASE m.type = "Prepare" ->
              m \in [type : {m.type}, from : Node, to : Node, ballot : Ballot, firstOpenSlot : Slot]
         [] m.type = "Promise" ->
              /\ m \in [type : {m.type}, from : Node, to : Node, ballot : Ballot, firstOpenSlot : Slot,
                        accepted : Seq(Proposal \cup {Hole})]
              /\ IsLog(m.accepted)
              /\ Len(m.accepted) <= Window
         [] m.type = "Accept" ->
              m \in [type : {m.type}, from : Node, to : Node, ballot : Ballot, slot : Slot,
                     command : AnyCommand]
         [] m.type = "Accepted" ->
              m \in [type : {m.type}, from : Node, to : Node, ballot : Ballot, slot : Slot]
         [] m.type = "Commit" ->
              m \in [type : {m.type}, from : Node, to : Node, ballot : Ballot, commitIndex : Nat, floor : Nat,
                     round : Nat]
         [] m.type = "CommitReply" ->
              m \in [type : {m.type}, from : Node, to : Node, ballot : Ballot, round : Nat \ {0}]
         [] m.type = "CatchUp" ->
              m \in [type : {m.type}, from : Node, to : Node, ballot : Ballot, firstOpenSlot : Slot]
         [] m.type = "InstallSnapshot" ->
              /\ DOMAIN m = {"type", "from", "to", "ballot", "snapshot"}
              /\ m.ballot \in Ballot
              /\ SnapshotOK(m.snapshot)
         [] m.type = "Refusal" ->
              m \in [type : {m.type}, from : Node, to : Node, ballot : Ballot]
         [] m.type = "PreVote" ->
              m \in [type : {m.type}, from : Node, to : Node, ballot : Nat, firstOpenSlot : Slot]
         [] m.type = "PreVoteReply" ->
              m \in [type : {m.type}, from : Node, to : Node, ballot : Nat]

TypeOK ==
    /\ DOMAIN nodes = Node
    /\ \A n \in Node : NodeOK(n, nodes[n])
    /\ \A m \in network : MessageOK(m)
    /\ committed \in Seq(AnyCommand)
    /\ \A n \in Node :
          /\ reads[n] \in Seq(0..Len(committed))
          /\ Len(reads[n]) = nodes[n].reading.round - nodes[n].reading.confirmed

-----------------------------------------------------------------------------
\* Safety.

Leaders == {n \in Node : nodes[n].role = "Leader"}

\* All slots for which some node or message has a proposal, and possibly more.
Slots == (UNION {1..LastSlot(nodes[n]) : n \in Node}) \cup {m.slot : m \in {k \in network : k.type = "Accept"}}

\* The proposals for a slot that a node has accepted or that are on their way.
Visible(slot) ==
    ({ProposalAt(nodes[n], slot) : n \in Node} \ {Hole})
        \cup {[ballot |-> m.ballot, command |-> m.command] :
                 m \in {k \in network : k.type = "Accept" /\ k.slot = slot}}

\* Has a quorum accepted this proposal?
IsChosen(slot, p) == IsQuorum({n \in Node : ProposalAt(nodes[n], slot) = p})

\* Each ballot has at most one proposal per slot.
OneProposalPerBallot ==
    \A slot \in Slots : \A p, q \in Visible(slot) : p.ballot = q.ballot => p = q

\* If a proposal is chosen, all proposals with higher ballots have the same command (PMS, section
\* 2.2, P2b). So no other command is ever chosen in this slot, unless the quorum has needed a copy
\* that its leader then loses (LoseTail). Nobody has learned of such a choice.
ChosenStays ==
    \A n \in Node : \A slot \in 1..LastSlot(nodes[n]) :
        LET p == ProposalAt(nodes[n], slot)
        IN  p # Hole /\ IsChosen(slot, p) => \A q \in Visible(slot) : q.ballot >= p.ballot => q.command = p.command

\* The same for compacted slots. Their commands were chosen in a ballot no higher than the node's.
\* So the node may answer that it has accepted a new proposal there.
CompactedStays ==
    \A n \in Node : \A slot \in 1..nodes[n].snapshot.lastIndex : \A q \in Visible(slot) :
        q.ballot >= nodes[n].ballot => q.command = nodes[n].snapshot.state[slot]

\* The committed part of each node's log, including its snapshot, is a prefix of the committed
\* commands (the consistency of ledgers: PTP, section 1.2).
Consistency ==
    \A n \in Node : Commands(nodes[n], nodes[n].commitIndex) = SubSeq(committed, 1, nodes[n].commitIndex)

\* The next three invariants say that answers are true. If a number of one ballot or one disk is used
\* for the next, they fail at once, and not only when a command is lost or a read is stale.

\* Nobody has answered a round of reads that has not begun.
RoundsHaveBegun ==
    /\ \A n \in Node : \A p \in DOMAIN nodes[n].reading.acked : nodes[n].reading.acked[p] <= nodes[n].reading.round
    /\ \A m \in network :
          m.type = "CommitReply" /\ m.ballot = nodes[m.to].ballot /\ nodes[m.to].role = "Leader"
              => m.round <= nodes[m.to].reading.round

\* A leader counts only the rounds that an answer names, and confirms one only if a quorum has answered it.
ReadsAskAQuorum ==
    [][\A n \in Node :
          LET s == nodes[n].reading
              t == nodes'[n].reading
          IN  /\ \A p \in DOMAIN t.acked :
                    t.acked[p] > (IF p \in DOMAIN s.acked THEN s.acked[p] ELSE 0) =>
                       \E m \in network : /\ m.type = "CommitReply" /\ m.from = p /\ m.to = n
                                          /\ m.ballot = nodes[n].ballot /\ m.round = t.acked[p]
              /\ t.confirmed > s.confirmed => IsQuorum({n} \cup {p \in DOMAIN t.acked : t.acked[p] >= t.confirmed})]_vars

\* A promise that may still arrive reports every proposal of a lower ballot that its sender has.
\* A candidate counts only nodes that have promised its ballot.
PromisesAreTrue ==
    /\ \A m \in network : m.type = "Promise" =>
          \A slot \in m.firstOpenSlot..LastSlot(nodes[m.from]) :
              LET p == ProposalAt(nodes[m.from], slot)
              IN  p # Hole /\ p.ballot < m.ballot => p = ElementAt(m.accepted, slot - m.firstOpenSlot + 1)
    /\ \A n \in Node : nodes[n].role = "Candidate" => \A q \in nodes[n].promises : nodes[q].ballot >= nodes[n].ballot

\* A leader commits a proposal of its ballot only if a quorum has accepted it. Since then, these
\* nodes may have compacted it, moved to a higher ballot, or lost their disks.
CommitsAreAccepted ==
    \A n \in Leaders : \A slot \in 1..nodes[n].commitIndex :
        LET p == ProposalAt(nodes[n], slot)
            MayHave(s) == ProposalAt(s, slot) = p \/ slot <= s.snapshot.lastIndex \/ s.ballot > p.ballot \/ s.recovering
        IN  p.ballot = nodes[n].ballot => IsQuorum({q \in Node : MayHave(nodes[q])})

\* The command in a slot, among proposals that begin at slot first. A hole counts as a no-op.
CommandAt(proposals, first, slot) ==
    LET p == IF slot < first THEN Hole ELSE ElementAt(proposals, slot - first + 1)
    IN  IF p = Hole THEN NoOp ELSE p.command

\* The command that a candidate would propose in an open slot, or that a leader has proposed.
Planned(s, slot) ==
    IF s.role = "Candidate"
    THEN CommandAt(s.adopted, s.commitIndex + 1, slot)
    ELSE CommandAt(s.log, s.snapshot.lastIndex + 1, slot)

\* A candidate takes over a command only in the slot for which a promise reports it.
CommandsKeepTheirSlots ==
    [][\A n \in Node :
          LET s == nodes[n]
              t == nodes'[n]
          IN  s.role = "Candidate" /\ t.role \in {"Candidate", "Leader"} /\ t.ballot = s.ballot =>
                 \A slot \in s.commitIndex + 1..Max(LastSlot(t), t.commitIndex + Len(t.adopted)) :
                    \/ Planned(t, slot) = Planned(s, slot)
                    \/ \E m \in network : /\ m.type = "Promise" /\ m.to = n /\ m.ballot = s.ballot
                                          /\ Planned(t, slot) = CommandAt(m.accepted, m.firstOpenSlot, slot)]_vars

\* Is a command in a log or a snapshot, known to a candidate, or on its way?
IsKnown(c) ==
    \/ \E n \in Node :
          \/ \E i \in DOMAIN nodes[n].log : nodes[n].log[i].command = c
          \/ \E i \in DOMAIN nodes[n].adopted : nodes[n].adopted[i].command = c
          \/ \E i \in DOMAIN nodes[n].snapshot.state : nodes[n].snapshot.state[i] = c
    \/ \E m \in network :
          \/ m.type = "Accept" /\ m.command = c
          \/ m.type = "Promise" /\ \E i \in DOMAIN m.accepted : m.accepted[i].command = c
          \/ m.type = "InstallSnapshot" /\ \E i \in DOMAIN m.snapshot.state : m.snapshot.state[i] = c

\* Every command comes from a client, except for no-ops (PMS, section 2.1: only a proposed value
\* may be chosen).
Nontriviality ==
    [][\A c \in Command : ~IsKnown(c) /\ IsKnown(c)' => \E n \in Node : ClientRequest(n, c)]_vars

\* The nodes that have just received a new disk, and a ballot above those of all others.
Replaced == {n \in Node : KnowsBallots(n, nodes'[n].ballot) /\ Replace(n, nodes'[n].ballot)}

\* A node with a new disk votes again only when it has learned all that a leader took over.
RecoveryIsComplete ==
    [][\A n \in Node : nodes[n].recovering /\ ~nodes'[n].recovering =>
          \E m \in network : m.type = "Commit" /\ m.ballot = nodes'[n].ballot /\ m.floor <= nodes'[n].commitIndex]_vars

\* A node never takes back a promise, not even by a restart.
BallotMonotonic ==
    [][\A n \in Node : nodes'[n].ballot >= nodes[n].ballot \/ n \in Replaced]_vars

\* A proposal on disk is only replaced by one with a higher ballot, or by a snapshot.
AcceptedMonotonic ==
    [][\A n \in Node : \A slot \in nodes'[n].snapshot.lastIndex + 1..LastSlot(nodes[n]) :
          \/ ProposalAt(nodes'[n], slot).ballot >= ProposalAt(nodes[n], slot).ballot
          \/ LoseTail(n, LastSlot(nodes'[n])) /\ n \in Leaders /\ slot > Max(nodes[n].commitIndex, nodes[n].floor)
          \/ n \in Replaced]_vars

\* A commit index only decreases when the node restarts.
CommitIndexMonotonic ==
    [][\A n \in Node :
          \/ nodes'[n].commitIndex >= nodes[n].commitIndex
          \/ Restart(n) \/ LoseTail(n, LastSlot(nodes'[n])) \/ n \in Replaced]_vars

\* A confirmed read sees everything that was committed before it began, by any leader.
ReadsLinearizable ==
    [][\A n \in Node :
          \A i \in 1..nodes'[n].reading.confirmed - nodes[n].reading.confirmed :
              nodes'[n].commitIndex >= Floors(n, nodes'[n])[i]]_vars

-----------------------------------------------------------------------------
\* Refinement: the abstract log is the sequence of committed commands, including no-ops.  A node has
\* applied the committed part of its log.

ReplicatedLog == INSTANCE ReplicatedLog WITH
    Replica <- Node,
    Command <- AnyCommand,
    log     <- committed,
    applied <- [n \in Node |-> Commands(nodes[n], nodes[n].commitIndex)]

RefinesReplicatedLog == ReplicatedLog!Spec
=============================================================================
