--------------------------- MODULE MCRaftReadRules --------------------------
(***************************************************************************)
(* RaftReadRules.tla and its proof as a bounded model.                     *)
(***************************************************************************)
EXTENDS RaftReadRulesProof

CONSTANTS MaxLog, Candidates

INSTANCE RaftLayerBounds

RefinesBase == Base!Spec

FewReads == \A t \in Term : round[t] <= 1

\* A stale read needs up to three terms. So only the voter makes promises, and it stands only in the
\* last term. Nobody restarts or compacts, and each leader makes one entry.
Straight ==
    /\ UNCHANGED compacted /\ \A v \in votes' : v.by \in InitialConfig
    /\ \A r \in requests' : r.for \in InitialConfig <=> r.term + 1 \notin Term
    /\ \A t \in Term : Len(led'[t]) <= t
    /\ \A n \in Node :
          /\ n \notin InitialConfig => UNCHANGED <<acked[n], answered[n]>>
          /\ commitIndex'[n] >= commitIndex[n] /\ Len(log'[n]) >= Len(log[n])
          /\ n \in (standing \cup leading) \ (standing \cup leading)' => term'[n] > term[n]
          /\ term'[n] > term[n] => term'[n] = term[n] + 1 /\ (term[n] = 0 \/ announced[term[n]] > 0)
=============================================================================
