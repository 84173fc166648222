------------------------- MODULE MCDnsCacheLiveness -------------------------
(***************************************************************************)
(* Progress of resolvers when the authority stops changing its value.      *)
(* StableSpec: the authority has just changed its value for the last time. *)
(* Resolvers may still have an older value, of any age.  No message is     *)
(* lost, and no node restarts.  Clocks stay close to each other, and time  *)
(* goes on for longer than TTL.  Then every client is answered, and        *)
(* eventually all answers have the last value.                             *)
(*                                                                         *)
(* There is no symmetry and no CONSTRAINT, because TLC's liveness checking *)
(* is unsound with either.  The actions have bounds instead.               *)
(***************************************************************************)
EXTENDS MCDnsCache

\* The possible caches at time TTL, when the value has just changed.
OldCaches == {None} \cup {[value |-> None, since |-> t] : t \in 1..TTL}

\* The authority has written a value. `rewrites` marks a step of the model, which belongs to no
\* node.
Past ==
    /\ Last.value = None
    /\ \E v \in Value, old \in [Resolver -> OldCaches] :
          /\ nodes' = [n \in Node |->
                [InitialNode EXCEPT !.clock = TTL,
                                    !.value = IF n = Authority THEN v ELSE None,
                                    !.cache = IF n = Authority THEN None ELSE old[n]]]
          /\ held' = Append(held, [value |-> v, since |-> TTL])
    /\ event' = [type |-> "Past", rewrites |-> TRUE]
    /\ UNCHANGED network

Written == Last.value # None

StableRead(n) ==
    /\ Written
    /\ Read(n) /\ event' = [type |-> "Read", node |-> n]

StableTick(n) ==
    /\ Written
    /\ nodes[n].clock < MaxClock
    /\ IF n = Authority THEN \A r \in Resolver : nodes[r].clock = Now ELSE nodes[n].clock < Now
    /\ Tick(n) /\ event' = [type |-> "Tick", node |-> n]

StableWork(n) ==
    /\ Written
    /\ \/ AnswerFromCache(n) /\ event' = [type |-> "AnswerFromCache", node |-> n]
       \/ SendQuery(n) /\ event' = [type |-> "SendQuery", node |-> n]
       \/ \E m \in network :
             m.to = n /\ Receive(m) /\ event' = [type |-> "Receive", node |-> n, message |-> m]

\* Fairness: time goes on, and a step of a node that can still change something happens eventually.
\* But clients need not ask.
StableSpec ==
    /\ MCInit
    /\ [][Past \/ \E n \in Node : StableTick(n) \/ StableWork(n) \/ StableRead(n)]_mcVars
    /\ WF_View(Past)
    /\ \A n \in Node : WF_View(StableTick(n)) /\ WF_View(StableWork(n))

\* Every client is eventually answered.
Answered == \A n \in Resolver : nodes[n].reading ~> ~nodes[n].reading

\* Eventually, no resolver answers with an older value.
Converges == <>[](Cached \subseteq {Last.value})

\* Planted fault: for HandleQuery, the authority does not answer.
Silent(n, m) == Step(n, nodes[n], {})
=============================================================================
