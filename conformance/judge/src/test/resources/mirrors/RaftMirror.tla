----------------------------- MODULE RaftMirror ------------------------------
(* What RaftMirror.java needs to compare RaftRules.java with the spec.       *)
EXTENDS RaftRules, FiniteSets

Configs == [voters : (SUBSET Node) \ {{}}, outgoing : SUBSET Node]
FirstThree == [voters |-> 1..3, outgoing |-> {}]
IsMajority(Q, S) == 2 * Cardinality(Q \cap S) > Cardinality(S)
JointMajorities ==
    [c \in Config |-> {Q \in SUBSET Node : IsMajority(Q, c.voters) /\ (c.outgoing = {} \/ IsMajority(Q, c.outgoing))}]

\* The state, without two fields that only the proof reads.
Mirrored ==
    [votes |-> votes, led |-> led, acked |-> acked,
     leaders |-> {[node |-> l.node, term |-> l.term, length |-> l.length] : l \in leaders},
     commits |-> {[term |-> c.term, log |-> c.log] : c \in commits}]

\* The actions, with the conditions that Next puts on their arguments.
DoVote(n, c, t, last) == Vote(n, c, t, last)
DoLead(c, t, log) == IF \E u \in Term : IsPrefix(log, led[u]) THEN Lead(c, t, log) ELSE FALSE
DoExtend(t, command) == Extend(t, command, Latest(led[t]), Since(led[t], Len(led[t])))
DoAcknowledge(n, t, i) == i \in DOMAIN led[t] /\ Acknowledge(n, t, i)
DoCommit(t, i) == i \in DOMAIN led[t] /\ Commit(t, i)
DoReconfigure(t, command, config) == Reconfigure(t, command, config)

\* In Java, an entry that repeats the configuration is an ordinary one.
Omitted == \E t \in Term, command \in Command : Reconfigure(t, command, Latest(led[t]))

\* Situations that the walks must reach.
ThreeLeaders == Cardinality(leaders) >= 3
Truncated == \E k, l \in leaders, n \in Node : k.term < l.term /\ acked[n][k.term] > l.length
JointCommitted == \E c \in commits : Latest(c.log).outgoing # {}
ElectedByOthers == \E l \in leaders : ConfigAt(led[l.term], l.length) # InitialConfig
=============================================================================
