------------------------------- MODULE TLCExt -------------------------------
(* The operators of a newer TLC's module TLCExt, for the bundled TLC.        *)
LOCAL INSTANCE TLC

AssertEq(left, right) == IF left = right THEN TRUE ELSE Print(<<left, "differs from", right>>, FALSE)

(* The tuple keeps TLC from splitting a guard into actions.                *)
TLCNoOp(value) == <<value>>[1]

(* Only a hint that the value may be cached.                                 *)
TLCCache(value, key) == <<value>>[1]

(* The class tlc2.additions.SearchOperators gives these two their meaning.   *)
Trace == CHOOSE states : TRUE
TLCGetOrDefault(register, default) == CHOOSE value : TRUE

(* Updates a register, and equals the value that it had before.              *)
TLCGetAndSet(register, Combine(_, _), operand, default) ==
    CHOOSE old \in {TLCGetOrDefault(register, default)} : TLCSet(register, Combine(old, operand))

(* A spec may mention the others. Evaluating one is an error.                *)
AssertError(message, expression) == CHOOSE value : TRUE
CounterExample == CHOOSE value : TRUE
PickSuccessor(condition) == CHOOSE value : TRUE
TLCDefer(expression) == CHOOSE value : TRUE
TLCEvalDefinition(name) == CHOOSE value : TRUE
TLCFP(expression) == CHOOSE value : TRUE
TLCModelValue(name) == CHOOSE value : TRUE
ToTrace(counterexample) == CHOOSE value : TRUE
=============================================================================
