------------------------- MODULE MultiPaxosReadRules ------------------------
(***************************************************************************)
(* MultiPaxosLogRules.tla with reads that take no slot. A leader counts    *)
(* its reads in rounds, and asks a quorum whether it still leads. This is  *)
(* the ReadIndex of Ongaro's thesis, section 6.4.                          *)
(***************************************************************************)
EXTENDS Naturals, Sequences

CONSTANTS Node, Command, Ballot, Slot, Owner, Round

VARIABLES
    promised, proposals, accepted, commits, ballot, role, backers, adopted, log, applied, compacted,
    promises, told, heartbeats, leaders, snapshots,
    rounds,     \* every round that a leader has begun
    answers,    \* messages: a node was still in the ballot of a round
    confirmed,  \* the leader may serve the reads of these rounds, and of its earlier ones
    reads       \* ghost: each round, with each slot that was committed before it began

Rules == INSTANCE MultiPaxosRules
Logs == INSTANCE MultiPaxosLogRules

vars == <<Logs!vars, rounds, answers, confirmed, reads>>
OnlyReads == Logs!Idle /\ Logs!SameRoles /\ Logs!SameData /\ Logs!Silent /\ UNCHANGED ballot
NoRead == UNCHANGED <<rounds, answers, confirmed, reads>>

TypeOK ==
    /\ rounds \subseteq [ballot : Ballot, round : Round] /\ confirmed \subseteq [ballot : Ballot, round : Round]
    /\ answers \subseteq [by : Node, ballot : Ballot, round : Round]
    /\ reads \subseteq [ballot : Ballot, round : Round, slot : Slot]

Init == Logs!Init /\ rounds = {} /\ answers = {} /\ confirmed = {} /\ reads = {}

\* Is a about round r, or about a later one of the same leader?
Reaches(a, r) == a.ballot = r.ballot /\ a.round >= r.round

-----------------------------------------------------------------------------
\* Leader n begins a read. It must not join a round that may have been answered already.
IsNew(r) == \A a \in rounds : ~Reaches(a, r)

BeginRead(n, r) ==
    /\ Logs!Leads(n, r.ballot) /\ IsNew(r)
    /\ rounds' = rounds \cup {r}
    /\ reads' = reads \cup {[ballot |-> r.ballot, round |-> r.round, slot |-> c.slot] : c \in commits}
    /\ OnlyReads /\ UNCHANGED <<answers, confirmed>>

\* Node n has no higher ballot. It may be the leader itself, or still recover.
IsCurrent(n, r) == ballot[n] = r.ballot

Answer(n, r) ==
    /\ IsCurrent(n, r)
    /\ answers' = answers \cup {[by |-> n, ballot |-> r.ballot, round |-> r.round]}
    /\ OnlyReads /\ UNCHANGED <<rounds, confirmed, reads>>

\* A quorum has answered, and the leader has committed all the slots that it took over.
HasAnswered(n, r) == \E a \in answers : a.by = n /\ Reaches(a, r)
IsAnswered(r) == Rules!IsQuorum({n \in Node : HasAnswered(n, r)})
Established(n) == \A l \in leaders : l.ballot = ballot[n] => l.floor <= Len(applied[n])

Confirm(n, r) ==
    /\ Logs!Leads(n, r.ballot) /\ IsAnswered(r) /\ Established(n)
    /\ confirmed' = confirmed \cup {r}
    /\ OnlyReads /\ UNCHANGED <<rounds, answers, reads>>

Next ==
    \/ Logs!Next /\ NoRead
    \/ \E n \in Node, r \in [ballot : Ballot, round : Round] : BeginRead(n, r)
    \/ \E n \in Node, r \in rounds : Answer(n, r) \/ Confirm(n, r)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
\* A leader serves a read from its applied commands. They include all that any leader had committed
\* when the read began. By AppliedIsCommitted, they are a prefix of the committed log.
ReadsLinearizable ==
    \A n \in Node, read \in reads, r \in confirmed :
        Logs!Leads(n, read.ballot) /\ Reaches(r, read) => read.slot <= Len(applied[n])
=============================================================================
