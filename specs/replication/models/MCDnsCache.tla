----------------------------- MODULE MCDnsCache -----------------------------
(***************************************************************************)
(* Caches with a time to live as a bounded model: bounds, the name of each *)
(* step; the faults that some models plant, and the situations that some   *)
(* must reach. The bounds and the expected result of each model are in     *)
(* this folder.                                                            *)
(***************************************************************************)
EXTENDS DnsCache, TLC

CONSTANTS
    MaxClock,       \* the maximum time on a clock
    MaxWrites,      \* the maximum number of writes, for models with FewWrites
    MaxInFlight     \* at most this many messages are in the network at once

VARIABLE event      \* the last step; View hides it from the fingerprint, so it costs no states

mcVars == <<nodes, network, held, event>>

View == <<nodes, network, held>>

\* TLC generates states beyond the bounds, but does not continue from them.
Bounds ==
    /\ \A n \in Node : nodes[n].clock <= MaxClock
    /\ Cardinality(network) <= MaxInFlight

\* For models with more than one value. The value could change forever.
FewWrites == Len(held) <= MaxWrites + 1

MCInit ==
    /\ Init
    /\ event = [type |-> "Init"]

\* Next, each step with its name.  Events of the network alone have no `node`.
MCNext ==
    \/ \E n \in Node, v \in Value :
          Write(n, v) /\ event' = [type |-> "Write", node |-> n, value |-> v]
    \/ \E n \in Node :
          \/ Read(n) /\ event' = [type |-> "Read", node |-> n]
          \/ AnswerFromCache(n) /\ event' = [type |-> "AnswerFromCache", node |-> n]
          \/ SendQuery(n) /\ event' = [type |-> "SendQuery", node |-> n]
          \/ Tick(n) /\ event' = [type |-> "Tick", node |-> n]
          \/ Restart(n) /\ event' = [type |-> "Restart", node |-> n]
    \/ \E m \in network :
          \/ Receive(m) /\ event' = [type |-> "Receive", node |-> m.to, message |-> m]
          \/ Lose(m) /\ event' = [type |-> "Lose", message |-> m]

MCSpec == MCInit /\ [][MCNext]_mcVars

-----------------------------------------------------------------------------
\* Planted faults: each replaces an operator of DnsCache in a model that must then
\* violate a property.  A property that no fault can break says nothing.

\* For CountedFrom: the time to live starts when the response arrives.
FromArrival(at, now) == now

\* For Expire: a cached value never expires.
NeverExpire(s) == s

\* For Durable: the clock is set to 0.
ForgetTime(s) == [s EXCEPT !.clock = 0, !.cache = None, !.reading = FALSE]

\* For Durable: the authority's value is not on disk.
ForgetValue(s) == [s EXCEPT !.value = None, !.cache = None, !.reading = FALSE]

\* For Remember: the resolver caches a value that nobody has sent.
Invent(s, value, at) == [s EXCEPT !.cache = [value |-> CHOOSE v \in Value : v # value, since |-> at]]

\* For Remember: the resolver caches the value without its time.
RememberNoTime(s, value, at) == [s EXCEPT !.cache = [value |-> value]]

-----------------------------------------------------------------------------
\* Witnesses: each denies a situation that must be reachable.  A model that checks one must
\* violate it.

\* A resolver answers with a value that the authority has replaced.
NeverStale == \A v \in Cached : v = Last.value

\* The maximum age is reached: a resolver could answer with a value that was replaced TTL ticks ago.
NeverSoStale == Together => \A v \in Cached : Age(v) < TTL

\* Two resolvers give different answers at the same time.
NeverDisagree ==
    \A n, p \in Resolver :
        nodes[n].cache # None /\ nodes[p].cache # None => nodes[n].cache.value = nodes[p].cache.value
=============================================================================
