--------------------------- MODULE RaftMemberRules --------------------------
(***************************************************************************)
(* RaftReadRules.tla with the quorums that our servers use. A              *)
(* configuration is a set of voters, a quorum is a majority of them, and   *)
(* one voter joins or leaves at a time (Ongaro's thesis, section 4.1).     *)
(*                                                                         *)
(* A node is one disk. If that is lost, the node takes no more steps, and  *)
(* a new disk joins as another node. So this covers replaced disks, but    *)
(* not one that loses acknowledged entries and stays in use.               *)
(***************************************************************************)
EXTENDS Naturals, Sequences, FiniteSets

CONSTANTS Node, Command, Term, Index, InitialConfig

VARIABLES
    votes, leaders, led, acked, commits, term, log, commitIndex, standing, leading, requests, announced, compacted,
    round, answered, confirmed, reads

Config == SUBSET Node
Quorums == [voters \in Config |-> {Q \in SUBSET voters : 2 * Cardinality(Q) > Cardinality(voters)}]

Rules == INSTANCE RaftRules
Logs == INSTANCE RaftLogRules
Reads == INSTANCE RaftReadRules

DifferByOne(old, new) == \E n \in Node : old \ {n} = new \ {n}
OneVoter(n, config) == DifferByOne(Rules!Latest(log[n]), config)

Reconfigure(n, t, command, config) ==
    /\ OneVoter(n, config) /\ Logs!OneAtATime(n) /\ Logs!Established(n)
    /\ Logs!Extend(n, t, command, config, Len(log[n]) + 1)
    /\ UNCHANGED compacted /\ Reads!NoRead

Init == Reads!Init

Next == \E n \in Node, t \in Term :
    Reads!Act(n, t) \/ \E command \in Command, config \in Config : Reconfigure(n, t, command, config)

Spec == Init /\ [][Next]_(Reads!vars)
=============================================================================
