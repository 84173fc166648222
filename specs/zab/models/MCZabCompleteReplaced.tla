------------------------ MODULE MCZabCompleteReplaced -----------------------
(***************************************************************************)
(* Zab when servers lose their disks, with planted faults.                 *)
(***************************************************************************)
EXTENDS MCZabComplete

\* Whoever replaces a disk names the highest epoch that another server has accepted.  No server can check
\* this, so it is a condition of the model, not of the action.
Informed ==
    event'.type = "Replace" =>
        /\ KnowsEpochs(event'.node, event'.epoch)
        /\ \E p \in Node \ {event'.node} : nodes[p].acceptedEpoch = event'.epoch

\* One disk is lost at a time, and only by a server that had data.  The server has given up its leader before,
\* which makes no difference for the others.
OneAtATime ==
    event'.type = "Replace" =>
        /\ \A n \in Node : ~nodes[n].replaced
        /\ nodes[event'.node].phase = "Election"
        /\ nodes[event'.node].acceptedEpoch > 0

\* An epoch only goes back with the disk.  A server with an empty disk begins with an epoch at least as late
\* as that of any other server.  It forgets what it has delivered only with the disk, or by a restart.
\* EpochsMonotonic and LastCommittedMonotonic say the same, but they are also false in the steps that Informed
\* excludes.
GoesBackWithDisk ==
    [][\A n \in Node :
          \/ /\ nodes'[n].acceptedEpoch >= nodes[n].acceptedEpoch
             /\ nodes'[n].currentEpoch >= nodes[n].currentEpoch
             /\ nodes'[n].lastCommitted >= nodes[n].lastCommitted \/ Restart(n)
          \/ IsReplaced(n)
          \/ ~Informed]_mcVars

-----------------------------------------------------------------------------
\* Planted faults.

\* For Blank: a server with an empty disk takes part as if it were new (ZOOKEEPER-261).
Wiped(epoch) == InitialNode

\* For Blank: it begins with epoch 0, whatever the others have accepted.
WithoutEpoch(epoch) == [InitialNode EXCEPT !.replaced = TRUE]

\* For Accepts: it counts before it has a history again.
AcceptBlank(s, epoch) == epoch > s.acceptedEpoch

\* For Accepting: it counts itself when it leads.
LeadBlank(n, s) == {n} \cup At(s, "Accepted")
=============================================================================
