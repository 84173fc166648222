-------------------------- MODULE MCDnsCacheReader --------------------------
(***************************************************************************)
(* A client that reads from several resolvers, and the values that it      *)
(* sees.                                                                   *)
(***************************************************************************)
EXTENDS MCDnsCache

VARIABLE seen       \* the position in `held` of the newest value that the client has seen; 0 for none

readerVars == <<nodes, network, held, seen, event>>
ReaderView == <<nodes, network, held, seen>>

\* The position of a value in `held`.
PlaceOf(v) == CHOOSE i \in DOMAIN held : held[i].value = v

\* The resolvers that answer in this step.
Answering ==
    {n \in Resolver : nodes[n].reading /\ ~nodes'[n].reading /\ event'.type # "Restart"}

Max(a, b) == IF a > b THEN a ELSE b

ReaderSpec ==
    /\ MCInit
    /\ seen = 0
    /\ [][/\ MCNext
          /\ Cardinality({n \in Resolver : nodes'[n].reading}) <= 1
          /\ seen' = IF Answering = {} THEN seen
                     ELSE LET n == CHOOSE r \in Answering : TRUE IN Max(seen, PlaceOf(nodes'[n].cache.value))]_readerVars

\* The client never gets an older value than before.
MonotonicReads ==
    [][\A n \in Answering : PlaceOf(nodes'[n].cache.value) >= seen]_readerVars
=============================================================================
