-------------------- MODULE MCMultiPaxosCompleteUnsynced --------------------
(***************************************************************************)
(* MCMultiPaxosComplete with leaders that crash before their last commands *)
(* are on their own disks.                                                 *)
(***************************************************************************)
EXTENDS MCMultiPaxosComplete

UnsyncedNext ==
    \/ MCNext
    \/ \E n \in Node, index \in 0..MaxSlot :
          LoseTail(n, index) /\ event' = [type |-> "LoseTail", node |-> n, index |-> index]

UnsyncedSpec == MCInit /\ [][UnsyncedNext]_mcVars

\* Planted fault, for MayBeUnsynced: a leader counts its own copy before that is on disk.
CommitsUnsynced(s, index) == s.role = "Leader" /\ index >= s.floor
=============================================================================
