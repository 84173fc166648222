--------------------- MODULE MCMajorityRegisterAtomic ----------------------
(***************************************************************************)
(* The majority register with its clients: the calls and answers that they *)
(* see are compared with those that an atomic register allows, as in       *)
(* MCAbdAtomic. A majority register refines AtomicRegister only if it has  *)
(* a single node.                                                          *)
(***************************************************************************)
EXTENDS MCMajorityRegister

VARIABLES
    open,       \* open[n]: the open call of a client at node n
    possible    \* the states in which the register may be, given the answers so far

atomicVars == <<nodes, network, settled, calls, event, open, possible>>

AtomicView == <<nodes, network, settled, calls, open, possible>>

AtomicRegister == INSTANCE AtomicRegister WITH Client <- Node, Value <- Command, calls <- open

\* The effect of a step on the clients: a node receives a call, answers one, or stops while a client
\* waits.
Watch ==
    LET n == event'.node
    IN  IF event'.type = "ClientWrite" THEN
            /\ open' = [open EXCEPT ![n] = AtomicRegister!Write(event'.value)]
            /\ UNCHANGED possible
        ELSE IF event'.type = "ClientRead" THEN
            /\ open' = [open EXCEPT ![n] = AtomicRegister!Read]
            /\ UNCHANGED possible
        ELSE IF event'.type # "Lose" /\ open[n] # AtomicRegister!NoCall /\ nodes'[n].phase = "Done" THEN
            /\ open' = [open EXCEPT ![n] = AtomicRegister!NoCall]
            /\ possible' = AtomicRegister!Answered(n,
                  IF open[n] = AtomicRegister!Read THEN Guess(nodes'[n].heard) ELSE open[n].value)
        ELSE IF event'.type = "Restart" /\ open[n] # AtomicRegister!NoCall THEN
            /\ open' = [open EXCEPT ![n] = AtomicRegister!NoCall]
            /\ possible' = AtomicRegister!Gone(n)
        ELSE
            UNCHANGED <<open, possible>>

AtomicSpec == MCInit /\ AtomicRegister!Init /\ [][MCNext /\ Watch]_atomicVars

\* An atomic register allows all calls and answers.
RefinesAtomicRegister == AtomicRegister!Spec
=============================================================================
