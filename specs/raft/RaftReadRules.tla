---------------------------- MODULE RaftReadRules ---------------------------
(***************************************************************************)
(* RaftSnapshotRules.tla with reads by ReadIndex (Ongaro's thesis, section *)
(* 6.4). A leader counts its reads in rounds. Each of its messages carries *)
(* its latest round, and the answer repeats it.                            *)
(*                                                                         *)
(* Like RaftReads.tla, it serves from its present commit index; the thesis *)
(* saves the one at the read's start. Reads by a lease, which rest on      *)
(* clocks, and reads at followers are not here.                            *)
(***************************************************************************)
EXTENDS Naturals, Sequences

CONSTANTS Node, Command, Term, Index, Config, InitialConfig, Quorums

VARIABLES
    votes, leaders, led, acked, commits, term, log, commitIndex, standing, leading, requests, announced, compacted,
    round,      \* round[t]: how many reads the leader of term t has begun
    answered,   \* answered[n][t]: the highest round in an answer that n has sent in term t
    confirmed,  \* confirmed[t]: the leader of term t may serve its reads up to this round
    reads       \* ghost: each read, with the length of each commit that was made before it began

Rules == INSTANCE RaftRules
Logs == INSTANCE RaftLogRules
Snapshots == INSTANCE RaftSnapshotRules

vars == <<Snapshots!vars, round, answered, confirmed, reads>>
NoRead == UNCHANGED <<round, answered, confirmed, reads>>

TypeOK ==
    /\ round \in [Term -> Nat] /\ answered \in [Node -> [Term -> Nat]] /\ confirmed \in [Term -> Nat]
    /\ reads \subseteq [term : Term, round : Nat, floor : Nat]

Init ==
    /\ Snapshots!Init /\ reads = {}
    /\ round = [t \in Term |-> 0] /\ answered = [n \in Node |-> round] /\ confirmed = round

-----------------------------------------------------------------------------
\* Leader n begins a read. It has committed an entry of its own, so it knows all earlier commits.
Established(n) == Logs!Established(n)

BeginRead(n, t) ==
    /\ Logs!Leads(n, t) /\ Established(n)
    /\ round' = [round EXCEPT ![t] = @ + 1]
    /\ reads' = reads \cup {[term |-> t, round |-> round'[t], floor |-> Len(c.log)] : c \in commits}
    /\ Snapshots!Idle /\ UNCHANGED <<answered, confirmed>>

\* Node n, which may be the leader itself, answers a message of term u. The answer has its own term t,
\* and repeats the round r only if that is the same term. Otherwise a sender that leads again would
\* count the old round for a new read.
IsCurrent(n, t) == Logs!IsCurrent(n, t)
SameTerm(t, u) == t = u

Answer(n, t, u, r) ==
    /\ IsCurrent(n, t) /\ SameTerm(t, u)
    /\ answered' = [answered EXCEPT ![n][t] = Logs!Max(@, r)]
    /\ Snapshots!Idle /\ UNCHANGED <<round, confirmed, reads>>

\* A quorum of the leader's latest configuration has answered round r.
IsAnswered(t, r) == \E Q \in Quorums[Rules!Latest(led[t])] : \A n \in Q : answered[n][t] >= r

Confirm(t, r) ==
    /\ IsAnswered(t, r)
    /\ confirmed' = [confirmed EXCEPT ![t] = r]
    /\ Snapshots!Idle /\ UNCHANGED <<round, answered, reads>>

\* All steps but a change of the members.
Act(n, t) ==
    \/ Snapshots!Act(n, t) /\ NoRead
    \/ BeginRead(n, t)
    \/ \E u \in Term : \E r \in 1..round[u] : Answer(n, t, u, r)
    \/ \E r \in confirmed[t] + 1..round[t] : Confirm(t, r)

Next == \E n \in Node, t \in Term :
    \/ Act(n, t)
    \/ \E command \in Command, config \in Config :
          Logs!Reconfigure(n, t, command, config) /\ UNCHANGED compacted /\ NoRead

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
\* A leader serves a read from its committed entries. They include all that any leader had committed
\* when the read began. By StateMachineSafety, they are a prefix of the committed log.
ReadsLinearizable ==
    \A n \in leading, read \in reads :
        read.term = term[n] /\ read.round <= confirmed[read.term] => read.floor <= commitIndex[n]
=============================================================================
