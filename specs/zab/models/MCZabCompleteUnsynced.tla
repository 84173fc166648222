------------------------ MODULE MCZabCompleteUnsynced -----------------------
(***************************************************************************)
(* MCZabComplete with leaders that crash before their last commands are on *)
(* their own disks.                                                        *)
(***************************************************************************)
EXTENDS MCZabComplete

UnsyncedNext ==
    \/ MCNext
    \/ \E n \in Node, index \in 0..MaxHistory :
          LoseTail(n, index) /\ event' = [type |-> "LoseTail", node |-> n, index |-> index]

UnsyncedSpec == MCInit /\ [][UnsyncedNext]_mcVars

\* All messages arrive before anything else happens, but a leader may crash at any time.
CalmButForLosses == Calm \/ event'.type = "LoseTail"

\* Planted fault, for MayBeUnsynced: a leader counts its own copy before that is on disk.
CommitsUnsynced(n, s, index) == s.leader = n /\ s.phase = "Broadcast"
=============================================================================
