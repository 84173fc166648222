------------------------ MODULE MCMultiPaxosComplete ------------------------
(***************************************************************************)
(* Multi-Paxos as a bounded model: bounds, the name of each step; the      *)
(* faults that some models plant, and the situations that some must reach. *)
(* The bounds and the expected result of each model are in                 *)
(* this folder.  No symmetry: ballots belong to nodes.                     *)
(***************************************************************************)
EXTENDS MultiPaxosComplete, TLC

CONSTANTS
    MaxBallot,      \* the maximum ballot
    MaxSlot,        \* the maximum number of slots in a log, including compacted ones
    MaxSlots,       \* the maximum number of slots in all logs together
    MaxInFlight,    \* at most this many messages are in the network at once
    MaxRound,       \* the maximum number of rounds of reads that a leader starts
    Without         \* the types of events that the model leaves out

VARIABLE event      \* the last step; View hides it from the fingerprint, so it costs no states

mcVars == <<nodes, network, committed, reads, event>>

View == <<nodes, network, committed, reads>>

\* For Order.
NodesInOrder == Ranked(Node)

RECURSIVE SumOfSlots(_)
SumOfSlots(S) ==
    IF S = {} THEN 0 ELSE LET n == CHOOSE n \in S : TRUE IN LastSlot(nodes[n]) + SumOfSlots(S \ {n})

\* TLC generates states beyond the bounds, but does not continue from them.
Bounds ==
    /\ \A n \in Node : nodes[n].ballot <= MaxBallot /\ LastSlot(nodes[n]) <= MaxSlot
                      /\ nodes[n].reading.round <= MaxRound
    /\ SumOfSlots(Node) <= MaxSlots
    /\ Cardinality(network) <= MaxInFlight

MCInit ==
    /\ Init
    /\ event = [type |-> "Init"]

\* MultiPaxosComplete's Next, each step with its name.  Events of the network alone have no `node`.
MCNext ==
    \/ \E n \in Node :
          \/ Timeout(n) /\ event' = [type |-> "Timeout", node |-> n]
          \* A node with a new disk must refuse this event. So to offer it there costs no states.
          \/ /\ "Suspect" \notin Without \/ nodes[n].recovering
             /\ Suspect(n) /\ event' = [type |-> "Suspect", node |-> n]
          \/ /\ "CheckQuorum" \notin Without
             /\ \E round \in 1..nodes[n].reading.round :
                   CheckQuorum(n, round) /\ event' = [type |-> "CheckQuorum", node |-> n, round |-> round]
          \/ "ReadIndex" \notin Without /\ ReadIndex(n) /\ event' = [type |-> "ReadIndex", node |-> n]
          \/ "Restart" \notin Without /\ Restart(n) /\ event' = [type |-> "Restart", node |-> n]
    \/ \E n \in Node, c \in Command :
          ClientRequest(n, c) /\ event' = [type |-> "ClientRequest", node |-> n, command |-> c]
    \/ \E n, p \in Node :
          \/ SendCommit(n, p) /\ event' = [type |-> "SendCommit", node |-> n, peer |-> p]
          \/ \E slot \in 1..LastSlot(nodes[n]) :
                SendAccept(n, p, slot) /\ event' = [type |-> "SendAccept", node |-> n, peer |-> p, slot |-> slot]
          \/ /\ "SendChosen" \notin Without
             /\ \E slot \in 1..LastSlot(nodes[n]) :
                   SendChosen(n, p, slot) /\ event' = [type |-> "SendChosen", node |-> n, peer |-> p, slot |-> slot]
    \/ /\ "Compact" \notin Without
       /\ \E n \in Node : \E index \in 1..LastSlot(nodes[n]) :
             Compact(n, index) /\ event' = [type |-> "Compact", node |-> n, index |-> index]
    \/ /\ "Replace" \notin Without
       /\ \E n \in Node, ballot \in 1..MaxBallot :
             Replace(n, ballot) /\ event' = [type |-> "Replace", node |-> n, ballot |-> ballot]
    \/ \E m \in network :
          \/ Receive(m) /\ event' = [type |-> "Receive", node |-> m.to, message |-> m]
          \/ Lose(m) /\ event' = [type |-> "Lose", message |-> m]

\* Somebody who replaces a disk knows the ballots of the other nodes. No node can check this by
\* itself, so it is a condition of the model and not of the action.
Informed == event'.type = "Replace" => KnowsBallots(event'.node, event'.ballot)

MCSpec == MCInit /\ [][MCNext]_mcVars

\* A node loses a promise, an accepted proposal or its commit index only together with its disk.
\* Then it starts with a ballot above those of all other nodes. BallotMonotonic and similar
\* properties say the same, but they also cover the steps that Informed excludes, and are false
\* there.
GoesBackWithDisk ==
    [][\A n \in Node :
          \/ /\ nodes'[n].ballot >= nodes[n].ballot
             /\ nodes'[n].commitIndex >= nodes[n].commitIndex \/ Restart(n)
             /\ \A slot \in nodes'[n].snapshot.lastIndex + 1..LastSlot(nodes[n]) :
                   ProposalAt(nodes'[n], slot).ballot >= ProposalAt(nodes[n], slot).ballot
          \/ n \in Replaced
          \/ ~Informed]_mcVars

-----------------------------------------------------------------------------
\* Planted faults: each replaces an operator of MultiPaxosComplete in a model that must then
\* violate a property.  A property that no fault can break says nothing.

\* For IsQuorum: half of the nodes is enough.
HalfIsQuorum(S) == 2 * Cardinality(S) >= Cardinality(Node)

\* For NextBallot: the next number, even if it belongs to another node.
NextNumber(order, n, b) == b + 1

\* For Durable: the promise is not written to disk.
ForgetPromise(s) == [Follower(s) EXCEPT !.commitIndex = s.snapshot.lastIndex, !.ballot = 0]

\* For Durable: accepted proposals are not written to disk.
ForgetAccepted(s) == [Follower(s) EXCEPT !.commitIndex = s.snapshot.lastIndex, !.log = <<>>]

\* For Durable: the snapshot is not written to disk, although the log was compacted.
ForgetSnapshot(s) == [Follower(s) EXCEPT !.commitIndex = 0, !.snapshot = NoSnapshot]

\* For Replace: a node with an empty disk takes part like a new node. It uses no ballot, so one
\* value for the parameter is enough.
Rejoin(n, ballot) == ballot = MaxBallot /\ Step(n, InitialNode, {})

\* For Replace: it does not know the others' ballots.
ReplaceWithoutBallot(n, ballot) ==
    ballot = MaxBallot /\ Step(n, [InitialNode EXCEPT !.recovering = TRUE], {})

\* For Blank: a node with an empty disk does not know the ballots of the others.
WithoutBallot(ballot) == [InitialNode EXCEPT !.recovering = TRUE]

\* For Blank: the node votes before it knows which commands were chosen.
VotesEarly(ballot) == [InitialNode EXCEPT !.ballot = ballot]

\* For Outdated: an acceptor obeys requests of any ballot.
NeverOutdated(s, ballot) == FALSE

\* For Merge: a new leader ignores the proposals in promises.
OwnWay(adopted, accepted) == adopted

\* For Higher: a new leader respects the proposal with the lower ballot.
Lower(p, q) == IF p = Hole \/ (q # Hole /\ q.ballot < p.ballot) THEN q ELSE p

\* For Told: a promise reports one slot only, but the leader also proposes in the next ones.
FirstSlotOnly(s, firstOpenSlot) == IF firstOpenSlot > LastSlot(s) THEN <<>> ELSE <<ProposalAt(s, firstOpenSlot)>>

\* For CanTell and Told: an acceptor sends a promise although it has compacted some of the slots
\* that the candidate asks for. It reports these slots as empty.
AlwaysTells(s, firstOpenSlot) == TRUE
CompactedAsEmpty(s, firstOpenSlot) ==
    [i \in 1..Max(LastSlot(s) - firstOpenSlot + 1, 0) |-> ProposalAt(s, firstOpenSlot + i - 1)]

\* For IsNews: a node installs every snapshot, even an old one.
AnySnapshot(s, snapshot) == TRUE

\* For Installed: a snapshot replaces the whole log.
WholeLog(s, snapshot) ==
    [Follower(s) EXCEPT !.snapshot = snapshot, !.log = <<>>, !.commitIndex = snapshot.lastIndex]

\* For Compact: a node compacts its whole log, including slots that are not chosen.
CompactAny(n, index) ==
    LET s == nodes[n]
    IN  /\ index \in s.snapshot.lastIndex + 1..LastSlot(s)
        /\ s.role = "Follower"
        /\ \A i \in DOMAIN s.log : s.log[i] # Hole
        /\ Step(n, [Compacted(s, index) EXCEPT !.commitIndex = Max(@, index)], {})

\* For Proposed: a new leader fills a gap with a command that no client has sent.
Invented(ballot, p) ==
    [ballot |-> ballot,
     command |-> IF p # Hole THEN p.command
                 ELSE IF \E c \in Command : ~IsKnown(c) THEN CHOOSE c \in Command : ~IsKnown(c)
                 ELSE NoOp]

\* For Proposed: a new leader does not fill gaps.
LeftOpen(ballot, p) == IF p = Hole THEN Hole ELSE [ballot |-> ballot, command |-> p.command]

\* For Learned: a follower considers every accepted proposal as chosen, whatever its ballot.
AnyProposal(s, ballot, commitIndex) ==
    Last({k \in s.commitIndex..Max(s.commitIndex, commitIndex) :
             \A i \in s.commitIndex + 1..k : ProposalAt(s, i) # Hole})

\* For Learned: a follower adopts the leader's commit index without checking its own log.
Believed(s, ballot, commitIndex) == Max(s.commitIndex, commitIndex)

\* For Learned: a node adopts the commit index of the last message, even if the message is old.
LastWord(s, ballot, commitIndex) ==
    Last({k \in 0..commitIndex : \A i \in 1..k : ProposalAt(s, i).ballot = ballot})

\* For Heard: a leader answers reads without asking whether it still leads.
Everybody(n, s, round) == Node

\* For Answered: every answer counts for the latest round.
AnyAnswer(s, m) == s.reading.round

\* For TakenOver: a new leader answers reads before it knows what others have committed, and
\* tells a node with a new disk that it lacks nothing.
NothingBefore(s) == 0

\* For models that would otherwise be too large: no node restarts.
NoRestart == event'.type # "Restart"
NoHeartbeat == event'.type # "SendCommit"

\* For the same: only the first node loses its disk, after a command was chosen.
OneDisk == event'.type = "Replace" => event'.node = Order[1] /\ committed # <<>>

\* For the same: heartbeats go only to a node with a new disk.
HeartbeatToRecover == event'.type = "SendCommit" => nodes[event'.peer].recovering

\* For the same: a message arrives or is lost before anything else happens.
Calm == event'.type \notin {"Receive", "Lose"} => network = {}

\* For the same: the first two nodes lead in turns, and receive no messages from each other.
Apart == event'.type = "Receive" => {event'.message.from, event'.message.to} # {Order[1], Order[2]}

\* For the same: messages between these two nodes are lost at once. The first one receives reads,
\* the second one writes.
ReadsAndWrites ==
    /\ Apart
    /\ event'.type \in {"SendAccept", "SendCommit"} => {event'.node, event'.peer} # {Order[1], Order[2]}
    /\ (\E m \in network : {m.from, m.to} = {Order[1], Order[2]}) =>
          event'.type = "Lose" /\ {event'.message.from, event'.message.to} = {Order[1], Order[2]}
    /\ event'.type = "ReadIndex" => event'.node = Order[1]
    /\ event'.type = "ClientRequest" => event'.node = Order[2]

-----------------------------------------------------------------------------
\* Witnesses: each denies a situation that must be reachable.  A model that checks one must
\* violate it.

\* First leader and first commit: every node learns that a command is chosen.
NeverCommittedEverywhere ==
    ~ \A n \in Node : nodes[n].commitIndex > 0

\* A gap is filled: a no-op is chosen, so that a client's command after it can be applied.
NeverFilled ==
    ~ \E i \in DOMAIN committed : committed[i] = NoOp /\ i < Len(committed)

\* A leader adopts a command from a promise, and proposes it again in its own ballot.
NeverAdopted ==
    ~ \E n, p \in Leaders :
        /\ nodes[n].ballot < nodes[p].ballot
        /\ \E i \in 1..LastSlot(nodes[p]) :
              /\ ProposalAt(nodes[p], i).ballot = nodes[p].ballot
              /\ ProposalAt(nodes[p], i).command = ProposalAt(nodes[n], i).command

\* There are two leaders at the same time, in different ballots. The earlier one does not know of
\* the later one yet.
NeverTwoLeaders == Cardinality(Leaders) <= 1

\* A node that lagged behind catches up. It learns that its accepted proposals are chosen from a
\* leader that has not proposed them itself.
NeverCaughtUp ==
    ~ \E n \in Node, p \in Leaders :
        \E i \in 1..nodes[n].commitIndex : ProposalAt(nodes[n], i).ballot > ProposalAt(nodes[p], i).ballot

\* A node lags so far behind that the others have compacted the slots it needs. It receives a
\* snapshot and installs it.
NeverInstalled ==
    [][~\E n \in Node :
          /\ nodes'[n].snapshot # nodes[n].snapshot
          /\ event'.type = "Receive"]_mcVars

\* A read is confirmed although the leader's ballot is no longer the highest one. This is safe
\* because the answer was current at some time after the read began.
NeverReadInThePast ==
    [][~\E n, p \in Node :
          /\ nodes'[n].reading.confirmed > nodes[n].reading.confirmed
          /\ nodes[p].ballot > nodes[n].ballot]_mcVars
=============================================================================
