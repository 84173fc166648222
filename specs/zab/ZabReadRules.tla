---------------------------- MODULE ZabReadRules ----------------------------
(***************************************************************************)
(* ZabLogRules.tla with linearizable reads. A primary counts its reads in  *)
(* rounds, and asks a quorum whether it still leads. This is the ReadIndex *)
(* of Ongaro's thesis, section 6.4; ZooKeeper has no such reads.           *)
(***************************************************************************)
EXTENDS Integers, Sequences

CONSTANTS Node, Command, Epoch, Server

VARIABLES
    accepts, leaders, led, initial, acked, commits, acceptedEpoch, currentEpoch, history, delivered, compacted, role,
    replaced, invitations, offered, announced,
    round,      \* round[e]: how many reads the leader of e has begun
    answered,   \* answered[n][e]: the highest of these rounds that n has answered
    confirmed,  \* confirmed[e]: the leader of e may serve its reads up to this round
    reads       \* ghost: each read, with the length of each commit that was made before it began

Rules == INSTANCE ZabRules
Logs == INSTANCE ZabLogRules

vars == <<Logs!vars, round, answered, confirmed, reads>>
OnlyReads == Logs!Idle /\ Logs!SameRoles /\ Logs!SameHistories /\ Logs!SameStates /\ Logs!Silent
NoRead == UNCHANGED <<round, answered, confirmed, reads>>

TypeOK ==
    /\ round \in [Epoch -> Nat] /\ answered \in [Node -> [Epoch -> Nat]] /\ confirmed \in [Epoch -> Nat]
    /\ reads \subseteq [epoch : Epoch, round : Nat, floor : Nat]

Init ==
    /\ Logs!Init /\ reads = {}
    /\ round = [e \in Epoch |-> 0] /\ answered = [n \in Node |-> round] /\ confirmed = round

-----------------------------------------------------------------------------
\* Leader n begins a read. It has delivered its initial history, so it knows all earlier commits.
IsPrimary(n) == Logs!IsPrimary(n)

BeginRead(n, e) ==
    /\ Logs!Leads(n, e) /\ IsPrimary(n)
    /\ round' = [round EXCEPT ![e] = @ + 1]
    /\ reads' = reads \cup {[epoch |-> e, round |-> round'[e], floor |-> Len(c.history)] : c \in commits}
    /\ OnlyReads /\ UNCHANGED <<answered, confirmed>>

\* Voter n, which may be the leader itself, has accepted no later epoch.
IsCurrent(n, e) == Logs!IsCurrent(n, e)

Answer(n, e, r) ==
    /\ IsCurrent(n, e) /\ answered' = [answered EXCEPT ![n][e] = IF r > @ THEN r ELSE @]
    /\ OnlyReads /\ UNCHANGED <<round, confirmed, reads>>

IsAnswered(e, r) == Rules!IsQuorum({n \in Node : answered[n][e] >= r})

Confirm(e, r) ==
    /\ IsAnswered(e, r) /\ confirmed' = [confirmed EXCEPT ![e] = r]
    /\ OnlyReads /\ UNCHANGED <<round, answered, reads>>

Next ==
    \/ Logs!Next /\ NoRead
    \/ \E n \in Node, e \in Epoch : BeginRead(n, e) \/ \E r \in 1..round[e] : Answer(n, e, r)
    \/ \E e \in Epoch : \E r \in confirmed[e] + 1..round[e] : Confirm(e, r)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
\* A leader serves a read from its delivered transactions. They include all that any leader had
\* committed when the read began. By DeliveredIsCommitted, they are a prefix of the committed history.
ReadsLinearizable ==
    \A n \in Node, read \in reads :
        Logs!Leads(n, read.epoch) /\ read.round <= confirmed[read.epoch] => read.floor <= delivered[n]
=============================================================================
