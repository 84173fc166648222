--------------------------- MODULE MCZabInduction ---------------------------
(***************************************************************************)
(* Random states in which the inductive invariant of Zab holds. The models *)
(* take one step from each of them.                                        *)
(*                                                                         *)
(* Few states of the right types satisfy the invariant. So most of a state *)
(* is chosen as the protocol would create it. Then one thing changes       *)
(* blindly. Each condition of the invariant forbids some of these changes. *)
(*                                                                         *)
(* All histories are empty, because they have no influence on the epochs.  *)
(***************************************************************************)
EXTENDS MCZab, ZabInduction, Randomization

CONSTANT Samples        \* how many states to choose; those that violate the invariant are dropped

SomeOf(S) == RandomElement(SUBSET S)

\* For each epoch, one leader and the servers that have accepted it from this leader.
RandomAccepted(epoch) ==
    LET leader == RandomElement(Node)
    IN  {[server |-> n, epoch |-> epoch, leader |-> leader] : n \in {leader} \cup SomeOf(Node)}

LastOf(n, all) == Last({0} \cup {one.epoch : one \in {one \in all : one.server = n}})

RandomNode(n, all) ==
    LET epoch == LastOf(n, all)
        promised == {one.server : one \in {one \in all : one.epoch = epoch /\ one.leader = n}}
        quorum == IsQuorum(promised)
        heard == {n} \cup SomeOf(Node)
        own == [currentEpoch |-> 0, history |-> <<>>]
        s == [InitialNode EXCEPT !.acceptedEpoch = epoch, !.currentEpoch = RandomElement(0..epoch)]
        leader == [s EXCEPT !.leader = n, !.phase = "Discovery", !.promises = [p \in heard |-> IF p = n THEN epoch ELSE 0]]
        kind == RandomElement(1..5)
    IN  CASE kind = 1 -> s
          [] kind = 2 -> [s EXCEPT !.leader = RandomElement(Node \ {n}), !.phase = RandomElement({"Discovery", "Synchronization", "Broadcast"})]
          [] n \notin promised -> IF IsQuorum(heard) THEN s ELSE leader
          [] kind = 3 \/ ~quorum ->
                IF IsQuorum(heard) THEN [leader EXCEPT !.histories = [p \in {n} \cup SomeOf(promised \cap heard) |-> own]] ELSE leader
          [] OTHER -> [leader EXCEPT !.phase = RandomElement({"Synchronization", "Broadcast"}), !.currentEpoch = epoch,
                                     !.acks = [p \in {n} \cup SomeOf(heard) |-> NoZxid]]

\* The messages that a leader or a follower may have sent, whatever they have done before.
RandomMessage(from, to, states) ==
    LET epoch == RandomElement({states[from].acceptedEpoch, RandomElement(1..MaxEpoch)})
    IN  RandomElement(
            IF states[to].leader = from
            THEN {NewEpoch(from, to, epoch), NewLeader(from, to, epoch, <<>>), CommitLeader(from, to, NoZxid), Commit(from, to, NoZxid)}
            ELSE {CEpoch(from, to, epoch), AckEpoch(from, to, 0, <<>>), AckLeader(from, to, NoZxid), Ack(from, to, NoZxid)})

\* A few open channels.
RandomNetwork(states) ==
    LET pairs == {c \in Node \X Node : c[1] # c[2] /\ (states[c[1]].leader = c[2] \/ states[c[2]].leader = c[1])}
        some == {RandomElement(pairs), RandomElement(pairs), RandomElement(pairs)}
    IN  [c \in IF pairs = {} THEN {} ELSE some |->
            IF RandomElement(BOOLEAN) THEN <<>> ELSE <<RandomMessage(c[1], c[2], states)>>]

\* The local states after one blind change, or none.
Disturbed(states) ==
    LET n == RandomElement(Node)
        s == states[n]
        kind == RandomElement(1..8)
    IN  [states EXCEPT ![n] =
            CASE kind = 1 -> [s EXCEPT !.acceptedEpoch = RandomElement(@..MaxEpoch)]
              [] kind = 2 -> [s EXCEPT !.acceptedEpoch = RandomElement(s.currentEpoch..MaxEpoch)]
              [] kind = 3 /\ s.leader = n -> [s EXCEPT !.phase = RandomElement({"Discovery", "Synchronization", "Broadcast"})]
              [] kind = 4 /\ s.leader = n -> [s EXCEPT !.histories = [p \in SomeOf(DOMAIN s.promises) |-> [currentEpoch |-> 0, history |-> <<>>]]]
              [] OTHER -> s]

RandomInit ==
    \E i \in 1..Samples :
    \E all \in {TLCEval(UNION {RandomAccepted(epoch) : epoch \in 1..MaxEpoch})} :
    \E states \in {TLCEval(Disturbed(TLCEval([n \in Node |-> RandomNode(n, all)])))} :
        /\ event = [type |-> "Init"]
        /\ committed = <<>>
        /\ broadcast = {}
        /\ accepted = all
        /\ nodes = states
        /\ network = TLCEval(RandomNetwork(states))
        /\ Inductive

InductionNext == MCNext /\ Remember

InductionView == <<View, accepted>>

\* The models take one step from each of these states.
FirstStep == event.type = "Init"

-----------------------------------------------------------------------------
\* Weaker invariants, which are not inductive.

\* For MessagesAreCurrent, for example.
Unknown == TRUE
=============================================================================
