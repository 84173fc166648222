------------------------------- MODULE TLCExt -------------------------------
(* The operators of a newer TLC's module TLCExt.                             *)
LOCAL INSTANCE TLC

AssertEq(left, right) == IF left = right THEN TRUE ELSE Print(<<left, "differs from", right>>, FALSE)

(* The tuple keeps a guard from being split into actions.                    *)
TLCNoOp(value) == <<value>>[1]

(* Only a hint that the value may be cached.                                 *)
TLCCache(value, key) == <<value>>[1]

(* The compiler gives these their meaning, or refuses them. The bundled TLC  *)
(* cannot evaluate them.                                                     *)
Trace == CHOOSE states : TRUE
TLCGetOrDefault(register, default) == CHOOSE value : TRUE
AssertError(message, expression) == CHOOSE value : TRUE
CounterExample == CHOOSE value : TRUE
PickSuccessor(condition) == CHOOSE value : TRUE
TLCDefer(expression) == CHOOSE value : TRUE
TLCEvalDefinition(name) == CHOOSE value : TRUE
TLCFP(expression) == CHOOSE value : TRUE
TLCModelValue(name) == CHOOSE value : TRUE
ToTrace(counterexample) == CHOOSE value : TRUE

(* Updates a register, and equals the value that it had before.              *)
TLCGetAndSet(register, Combine(_, _), operand, default) ==
    CHOOSE old \in {TLCGetOrDefault(register, default)} : TLCSet(register, Combine(old, operand))
=============================================================================
