------------------------ MODULE MCBasicPaxosLiveness ------------------------
(***************************************************************************)
(* Progress of Basic Paxos ("Paxos Made Simple", section 2.4).             *)
(*                                                                         *)
(*  - StableSpec: the acceptors' disks may be in any state that a bounded  *)
(*    past can leave.  From now on, only one proposer acts, no message is  *)
(*    lost, and no node restarts.  The proposer waits for all answers      *)
(*    before it tries again.  Then a value is learned.                     *)
(*  - DuelSpec: there are two proposers.  Again, no message is lost, and   *)
(*    no node restarts.  Still, a value may never be learned: each         *)
(*    proposer raises the promises of the acceptors above the ballot of    *)
(*    the other one, before that one can ask for votes.                    *)
(*                                                                         *)
(* There is no symmetry and no CONSTRAINT, because TLC's liveness checking *)
(* is unsound with either.  The actions have bounds instead.               *)
(***************************************************************************)
EXTENDS MCBasicPaxos

VARIABLE arrived    \* the messages that each node has received, <<node, message>>

livenessVars == <<nodes, network, asked, allVotes, arrived, event>>
unhidden == <<nodes, network, asked, allVotes, arrived>>

\* The messages that have not arrived yet, with their receivers.
Pending == {pair \in Node \X network : pair[1] \in pair[2].to} \ arrived

ReceiveOne(pairs) ==
    \E pair \in pairs :
        /\ Receive(pair[1], pair[2])
        /\ event' = [type |-> "Receive", node |-> pair[1], message |-> pair[2]]
        /\ arrived' = arrived \cup {pair}

\* The distance between two ballots of the same proposer.
Turns == Len(Proposers)

LearnedBy(p) == nodes[p].learner.learned # None

-----------------------------------------------------------------------------
\* One stable proposer.

Stable1 == CHOOSE p \in Proposer : TRUE

\* The possible states of an acceptor's disk.
OnDisk ==
    {[promised |-> promised, ballot |-> vote.ballot, value |-> vote.value] :
        promised \in 0..MaxBallot,
        vote \in [ballot : 1..MaxBallot, value : Value] \cup {[ballot |-> 0, value |-> None]}}

StableInit ==
    /\ \E disk \in [Acceptor -> {d \in OnDisk : d.ballot <= d.promised}], b \in 0..MaxBallot :
          /\ nodes = [n \in Node |->
                [InitialNode EXCEPT !.acceptor = IF n \in Acceptor THEN disk[n] ELSE @,
                                    !.proposer.ballot = IF n = Stable1 THEN b ELSE @]]
          /\ allVotes = {[acceptor |-> a, ballot |-> disk[a].ballot, value |-> disk[a].value] :
                        a \in {c \in Acceptor : disk[c].ballot > 0}}
    /\ OneValuePerBallot
    /\ network = {}
    /\ asked = Value
    /\ event = [type |-> "Init"]
    /\ arrived = {}

StableRequest ==
    \E v \in Value :
        /\ ClientRequest(Stable1, v)
        /\ event' = [type |-> "ClientRequest", node |-> Stable1, value |-> v]
        /\ UNCHANGED arrived

\* The proposer waits for all answers before it tries again. Two attempts are enough: in the first
\* one, it learns of all earlier promises.
StableStart ==
    /\ Pending = {}
    /\ NextOwn(Stable1, nodes[Stable1].proposer.ballot) <= MaxBallot + 2 * Turns
    /\ StartBallot(Stable1)
    /\ event' = [type |-> "StartBallot", node |-> Stable1]
    /\ UNCHANGED arrived

Stable == StableRequest \/ StableStart \/ ReceiveOne(Pending)

\* Fairness: a step that stays possible happens eventually.
StableSpec ==
    /\ StableInit
    /\ [][Stable]_livenessVars
    /\ WF_unhidden(Stable)

\* A value is eventually learned.
ValueLearned == <>(\E p \in Proposer : LearnedBy(p))

\* Planted fault: for IsQuorum, no set is a quorum.
NoQuorum(S) == FALSE

-----------------------------------------------------------------------------
\* Two proposers.

\* An acceptor is asked for its vote just after it has promised the other proposer's ballot. The
\* network may behave in this way forever.
Deliverable ==
    {pair \in Pending : pair[2].type = "Accept" => pair[2].ballot < nodes[pair[1]].acceptor.promised}

\* Ballots only grow, so an infinite behaviour has infinitely many states. But as long as nobody has
\* voted, only the order of the ballots matters, and who owns them. When all smaller ballots are
\* gone, the remaining ones are counted from the start again. `rewrites` marks a step of the model,
\* which belongs to no node.
Lowered(m) == [m EXCEPT !.ballot = @ - Turns]
ShiftBallots ==
    LET left == {pair[2] : pair \in Pending}
    IN  /\ Deliverable = {}
        /\ allVotes = {}
        /\ \A p \in Proposer : nodes[p].proposer.ballot > Turns
        /\ \A a \in Acceptor : nodes[a].acceptor.promised > Turns
        /\ \A m \in left : m.ballot > Turns
        /\ nodes' = [n \in Node |->
              [nodes[n] EXCEPT !.proposer.ballot = IF n \in Proposer THEN @ - Turns ELSE @,
                               !.acceptor.promised = IF n \in Acceptor THEN @ - Turns ELSE @]]
        /\ network' = {Lowered(m) : m \in left}
        /\ arrived' = {<<pair[1], Lowered(pair[2])>> : pair \in {q \in arrived : q[2] \in left}}
        /\ event' = [type |-> "ShiftBallots", rewrites |-> TRUE]
        /\ UNCHANGED <<asked, allVotes>>

DuelInit == MCInit /\ arrived = {}

\* At first, each proposer receives a request for a value of its own.
DuelRequest(p) ==
    /\ \E v \in Value \ asked :
          /\ ClientRequest(p, v)
          /\ event' = [type |-> "ClientRequest", node |-> p, value |-> v]
    /\ UNCHANGED arrived

\* One order of the messages is enough.
DuelReceive ==
    /\ Deliverable # {}
    /\ ReceiveOne({CHOOSE pair \in Deliverable : TRUE})

\* A proposer starts a ballot at first, and again when it learns of a higher one.
DuelStart(p) ==
    /\ Deliverable = {}
    /\ \A q \in Proposer : nodes[q].proposer.request # None
    /\ \/ nodes[p].proposer.ballot = 0
       \/ Owner(nodes[p].proposer.ballot) # p /\ ~ENABLED ShiftBallots
    /\ StartBallot(p)
    /\ event' = [type |-> "StartBallot", node |-> p]
    /\ UNCHANGED arrived

DuelNext == ShiftBallots \/ DuelReceive \/ \E p \in Proposer : DuelRequest(p) \/ DuelStart(p)

DuelSpec ==
    /\ DuelInit
    /\ [][DuelNext]_livenessVars
    /\ \A p \in Proposer : WF_unhidden(DuelRequest(p)) /\ WF_unhidden(DuelStart(p))
    /\ WF_unhidden(DuelReceive)
    /\ WF_unhidden(ShiftBallots)
=============================================================================
