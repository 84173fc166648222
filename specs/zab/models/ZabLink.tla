------------------------------- MODULE ZabLink -------------------------------
(***************************************************************************)
(* What a step of a server means in terms of ZabRules.tla. Models use this *)
(* to check that Zab.tla and ZabComplete.tla keep the rules.               *)
(*                                                                         *)
(* The variables of the rules are history variables. One step of a server  *)
(* may be several steps of the rules, so it only lists them in `owed`.     *)
(* Then the servers wait while CatchUp takes these steps, one at a time.   *)
(* CatchUp has no guards, so it cannot get stuck. KeepsRules checks that   *)
(* the rules allow each of its steps.                                      *)
(*                                                                         *)
(* Below, a server is a record of its epochs, phase and leader, its whole  *)
(* history, what it has delivered, and whether its disk was replaced.      *)
(***************************************************************************)
EXTENDS Integers, Sequences

CONSTANTS Voter, Command, Epoch

VARIABLES accepts, leaders, led, initial, acked, commits, owed

Rules == INSTANCE ZabRules WITH Node <- Voter

Entries(history) == [i \in DOMAIN history |-> [epoch |-> history[i].zxid.epoch, command |-> history[i].command]]

\* The steps of the rules that server n takes when its state changes from s to t.
Steps(n, s, t) ==
    LET If(condition, step) == IF condition THEN <<step>> ELSE <<>>
        Leads(state) == state.leader = n /\ state.phase \in {"Synchronization", "Broadcast"}
        Last(state) == Rules!At(state.currentEpoch, Len(state.history))
        begins == Leads(t) /\ ~Leads(s)
        e == t.currentEpoch
    IN  \* A candidate tells nobody that it accepts its own epoch. So this counts only when it begins
        \* to lead; until then, it may even forget the epoch with its disk.
        If(~s.replaced /\ (begins \/ (t.leader \in Voter \ {n} /\ t.acceptedEpoch > s.acceptedEpoch)),
           [rule |-> "Accept", accept |-> [by |-> n, for |-> t.leader, epoch |-> t.acceptedEpoch, last |-> Last(s)]])
        \o If(begins, [rule |-> "Lead", node |-> n, epoch |-> e, history |-> Entries(t.history)])
        \o If(Leads(s) /\ Leads(t) /\ t.history # s.history,
              [rule |-> "Broadcast", epoch |-> e, history |-> Entries(t.history)])
        \o If(e > 0 /\ Last(t) # Last(s), [rule |-> "Acknowledge", node |-> n, epoch |-> e, index |-> Len(t.history)])
        \o If(Leads(t) /\ t.phase = "Broadcast" /\ (s.phase # "Broadcast" \/ t.delivered # s.delivered),
              [rule |-> "Commit", epoch |-> e, history |-> Entries(t.delivered)])

Init == Rules!Init /\ owed = <<>>

\* Goes with each step of server n. The rules do not know of observers.
Owe(n, s, t) ==
    /\ owed' = IF n \in Voter THEN Steps(n, s, t) ELSE <<>>
    /\ UNCHANGED <<accepts, leaders, led, initial, acked, commits>>

Take(step) ==
    CASE step.rule = "Accept" ->
            accepts' = accepts \cup {step.accept} /\ UNCHANGED <<leaders, led, initial, acked, commits>>
      [] step.rule = "Lead" ->
            /\ leaders' = leaders \cup {[node |-> step.node, epoch |-> step.epoch]}
            /\ led' = [led EXCEPT ![step.epoch] = step.history]
            /\ initial' = [initial EXCEPT ![step.epoch] = Len(step.history)]
            /\ UNCHANGED <<accepts, acked, commits>>
      [] step.rule = "Broadcast" ->
            led' = [led EXCEPT ![step.epoch] = step.history] /\ UNCHANGED <<accepts, leaders, initial, acked, commits>>
      [] step.rule = "Acknowledge" ->
            /\ acked' = [acked EXCEPT ![step.node][step.epoch] = step.index]
            /\ UNCHANGED <<accepts, leaders, led, initial, commits>>
      [] step.rule = "Commit" ->
            /\ commits' = commits \cup {[epoch |-> step.epoch, history |-> step.history]}
            /\ UNCHANGED <<accepts, leaders, led, initial, acked>>

CatchUp == owed # <<>> /\ Take(Head(owed)) /\ owed' = Tail(owed)

-----------------------------------------------------------------------------
KeepsRules == Rules!Spec

\* A server, even an observer, holds the history that its currentEpoch names, and has delivered a
\* prefix of a commit. So what is proved about commits is true of deliveries.
Matches(s) ==
    owed = <<>> =>
        /\ Rules!IsPrefix(Entries(s.history), led[s.currentEpoch])
        /\ s.delivered # <<>> => \E c \in commits : Rules!IsPrefix(Entries(s.delivered), c.history)

\* Witness: two different leaders have delivered the same transaction.
NeverSecondLeader ==
    ~\E k, l \in leaders, c, d \in commits :
        k.node # l.node /\ c.epoch = k.epoch /\ d.epoch = l.epoch /\ c.history # <<>> /\ d.history # <<>>
=============================================================================
