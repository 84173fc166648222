---------------------------- MODULE MCAbdAtomic -----------------------------
(***************************************************************************)
(* ABD with its clients: the calls and answers that they see are compared  *)
(* with those that an atomic register allows. So ABD refines               *)
(* AtomicRegister.                                                         *)
(*                                                                         *)
(* The two variables in this module are history variables. They only       *)
(* record, and disable no step. So the result holds for ABD itself.        *)
(***************************************************************************)
EXTENDS MCAbd

VARIABLES
    calls,      \* calls[n]: the open call of a client at node n
    possible    \* the states in which the register may be, given the answers so far

atomicVars == <<nodes, network, ended, began, event, calls, possible>>

AtomicView == <<nodes, network, ended, began, calls, possible>>

AtomicRegister == INSTANCE AtomicRegister WITH Client <- Node, Value <- Command

\* The effect of a step on the clients: a node receives a call, answers one, or stops while a client
\* waits.
Watch ==
    LET n == event'.node
    IN  IF event'.type = "ClientWrite" THEN
            /\ calls' = [calls EXCEPT ![n] = AtomicRegister!Write(event'.value)]
            /\ UNCHANGED possible
        ELSE IF event'.type = "ClientRead" THEN
            /\ calls' = [calls EXCEPT ![n] = AtomicRegister!Read]
            /\ UNCHANGED possible
        ELSE IF event'.type # "Lose" /\ calls[n] # AtomicRegister!NoCall /\ nodes'[n].phase = "Done" THEN
            /\ calls' = [calls EXCEPT ![n] = AtomicRegister!NoCall]
            /\ possible' = AtomicRegister!Answered(n, nodes'[n].latest.value)
        ELSE IF event'.type = "Restart" /\ calls[n] # AtomicRegister!NoCall THEN
            /\ calls' = [calls EXCEPT ![n] = AtomicRegister!NoCall]
            /\ possible' = AtomicRegister!Gone(n)
        ELSE
            UNCHANGED <<calls, possible>>

AtomicSpec == MCInit /\ AtomicRegister!Init /\ [][MCNext /\ Watch]_atomicVars

\* An atomic register allows all calls and answers.
RefinesAtomicRegister == AtomicRegister!Spec
=============================================================================
