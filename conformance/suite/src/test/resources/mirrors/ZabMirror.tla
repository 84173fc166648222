------------------------------ MODULE ZabMirror ------------------------------
(* What ZabMirror.java needs to compare ZabRules.java with the spec.         *)
EXTENDS ZabRules

Mirrored ==
    [accepts |-> accepts, leaders |-> leaders, led |-> led, initial |-> initial, acked |-> acked, commits |-> commits]

\* The actions, with the conditions that Next puts on their arguments.
DoAccept(n, c, e, last) == last.index \in 0..Len(led[last.currentEpoch]) /\ Accept(n, c, e, last)
DoLead(c, e, last) == {a \in accepts : a.for = c /\ a.epoch = e /\ a.last = last} # {} /\ Lead(c, e, last)
DoAcknowledge(n, e, i) == HasLeader(e) /\ i \in 0..Len(led[e]) /\ Acknowledge(n, e, i)
DoCommit(e, i) == HasLeader(e) /\ i \in 0..Len(led[e]) /\ Commit(e, i)
DoBroadcast(e, command) == HasLeader(e) /\ Broadcast(e, command)

Omitted == FALSE

\* Situations that the walks must reach.
ThreeLeaders == Cardinality(leaders) >= 3
Truncated == \E k, l \in leaders, n \in Node : k.epoch < l.epoch /\ acked[n][k.epoch] > initial[l.epoch]
Inherited == \E c \in commits : Len(c.history) > 0 /\ c.history[Len(c.history)].epoch < c.epoch
=============================================================================
