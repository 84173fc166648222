-------------------------- MODULE MCAtomicRegister --------------------------
(***************************************************************************)
(* An atomic register as in the textbooks: it holds one value, and each    *)
(* operation takes effect at one instant between its invocation and its    *)
(* response. It refines AtomicRegister. With each of the faults below, it  *)
(* no longer does.                                                         *)
(***************************************************************************)
EXTENDS AtomicRegister

CONSTANT MaxCalls       \* the number of operations

VARIABLES
    register,       \* the value in the register
    before,         \* the value before the last write, for the faults
    answers,        \* answers[c]: the answer to client c's open call, once it has taken effect
    count           \* the number of operations so far

mcVars == <<calls, possible, register, before, answers, count>>

MCInit ==
    /\ Init
    /\ register = None
    /\ before = None
    /\ answers = [c \in Client |-> NoAnswer]
    /\ count = 0

Ask(c, call) ==
    /\ count < MaxCalls
    /\ count' = count + 1
    /\ calls[c] = NoCall
    /\ calls' = [calls EXCEPT ![c] = call]
    /\ UNCHANGED <<possible, register, before, answers>>

\* The answer to a read that takes effect now. Replaceable.
Seen(c) == register

\* Client c's operation takes effect.
TakeEffect(c) ==
    /\ calls[c] # NoCall
    /\ answers[c] = NoAnswer
    /\ IF calls[c] = Read
       THEN /\ answers' = [answers EXCEPT ![c] = <<Seen(c)>>]
            /\ UNCHANGED <<register, before>>
       ELSE /\ answers' = [answers EXCEPT ![c] = <<calls[c].value>>]
            /\ register' = calls[c].value
            /\ before' = register
    /\ UNCHANGED <<calls, possible, count>>

\* Client c gets its answer. In this step and in Leave, the state of AtomicRegister follows.
Answer(c) ==
    /\ answers[c] # NoAnswer
    /\ calls' = [calls EXCEPT ![c] = NoCall]
    /\ possible' = Answered(c, answers[c][1])
    /\ answers' = [answers EXCEPT ![c] = NoAnswer]
    /\ UNCHANGED <<register, before, count>>

\* Client c goes away. (If its write takes effect later, the model treats this client as one that
\* leaves later.)
Leave(c) ==
    /\ calls[c] # NoCall
    /\ calls' = [calls EXCEPT ![c] = NoCall]
    /\ possible' = Gone(c)
    /\ answers' = [answers EXCEPT ![c] = NoAnswer]
    /\ UNCHANGED <<register, before, count>>

MCNext ==
    \E c \in Client :
        \/ \E call \in {Read} \cup {Write(v) : v \in Value} : Ask(c, call)
        \/ TakeEffect(c)
        \/ Answer(c)
        \/ Leave(c)

MCSpec == MCInit /\ [][MCNext]_mcVars

Refines == Spec

\* The register's state is one of the possible ones.
ShowsTheState ==
    [value |-> register, answers |-> answers] \in {[value |-> s.value, answers |-> s.answers] : s \in ByNow(possible)}

-----------------------------------------------------------------------------
\* Planted faults: each replaces an operator in a model that must then violate a property.

\* For Seen: a read returns the value before the last write.
SeenBefore(c) == before

\* For Seen: a regular register. During a write, one client reads the new value, and the others
\* still read the old one.
SeenWhileWritten(c) ==
    IF c # (CHOOSE d \in Client : TRUE) /\ \E d \in Client : calls[d] = Write(register) /\ answers[d] # NoAnswer
    THEN before
    ELSE register
=============================================================================
