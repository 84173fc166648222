----------------------------- MODULE MCRaftLease -----------------------------
(***************************************************************************)
(* RaftComplete with an assumption about clocks.  Leases need it, and the  *)
(* protocol cannot check it.                                               *)
(*                                                                         *)
(* A leader counts a lease from the start of the round that a quorum has   *)
(* answered.  A node counts its election timeout from the moment when it   *)
(* heard from the leader, which is later.  The lease is shorter than the   *)
(* timeout.  So if all clocks run at about the same rate, the leader's     *)
(* LeaseExpires for this round comes before the node's Timeout.  A         *)
(* restarted node has forgotten its leader, so a restart must take as long *)
(* as a timeout.                                                           *)
(***************************************************************************)
EXTENDS MCRaftCompleteFaults

VARIABLE heard      \* heard[p]: the last leader that p has heard from, its term, and its latest round; or None

leaseVars == <<nodes, network, committed, reading, heard, event>>

LeaseView == <<nodes, network, committed, reading, heard>>

LeaseInit ==
    /\ MCInit
    /\ heard = [p \in Node |-> None]

\* Does p hear from its leader in this step?
Hears(p) ==
    /\ event'.type = "Receive"
    /\ event'.message.to = p
    /\ event'.message.type \in {"AppendEntries", "InstallSnapshot"}
    /\ event'.message.term = nodes'[p].currentTerm

\* Does the message that p has heard still support a lease, by the clock of its leader?
SupportsLease(p) ==
    /\ heard[p] # None
    /\ LET s == nodes[heard[p].leader]
       IN  /\ s.role = "Leader" /\ s.currentTerm = heard[p].term
           /\ heard[p].round > s.leading.expired

\* Why leases hold: a quorum waits for the leader, and it has asked nobody to take over. This fails
\* before another leader is elected and commits something.
LeasesAreBacked ==
    \A n \in Node : HoldsLease(nodes[n]) =>
        /\ IsQuorum(Configuration(nodes[n]), {n} \cup {p \in Node : SupportsLease(p) /\ heard[p].leader = n})
        /\ \A m \in network : m.type = "TimeoutNow" => m.term # nodes[n].currentTerm

\* The assumption about clocks.  Replaceable.
ClocksAgree == event'.type \in {"Timeout", "Restart", "LoseTail"} => ~SupportsLease(event'.node)

\* Planted fault, for ClocksAgree: a clock may run at any rate, and a restart may be short.
AnyClock == TRUE

\* The effect of a step on `heard`. A late message of an earlier round does not make a timeout come sooner.
Clocks ==
    /\ ClocksAgree
    /\ heard' = [p \in Node |->
          IF Hears(p)
          THEN [leader |-> event'.message.from, term |-> event'.message.term,
                round |-> Max(event'.message.round,
                              IF heard[p] # None /\ heard[p].term = event'.message.term THEN heard[p].round ELSE 0)]
          ELSE heard[p]]
=============================================================================
