----------------------- MODULE MCRaftCompleteUnsynced -----------------------
(***************************************************************************)
(* MCRaftComplete with leaders that crash before their last commands are   *)
(* on their own disks.                                                     *)
(***************************************************************************)
EXTENDS MCRaftComplete

UnsyncedNext ==
    \/ MCNext
    \/ \E n \in Node, index \in 0..MaxLog :
          LoseTail(n, index) /\ event' = [type |-> "LoseTail", node |-> n, index |-> index]

UnsyncedSpec == MCInit /\ [][UnsyncedNext]_mcVars

\* For three nodes: a message arrives or is lost before anything else happens, but a leader may crash
\* at any time.
CalmButForLosses == event'.type \notin {"Receive", "Lose", "LoseTail"} => network = {}

\* For models in which all nodes vote.
MajorityHoldsCommits ==
    \A i \in DOMAIN committed : 2 * Cardinality({n \in Node : Holds(nodes[n], i)}) > Cardinality(Node)

\* Planted fault, for MayBeUnsynced: a leader counts its own copy before that is on disk.
CommitsUnsynced(s, index) ==
    s.role = "Leader" /\ \A i \in index + 1..LastIndex(s.log) : EntryAt(s.log, i).type = "Client"
=============================================================================
