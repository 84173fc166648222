------------------------------ MODULE Ranking -------------------------------
(***************************************************************************)
(* An order of model values, for models that need one.                     *)
(***************************************************************************)
EXTENDS Sequences

\* A set of model values, in the order in which the cfg file names them.
RECURSIVE Ranked(_)
Ranked(S) ==
    IF S = {} THEN <<>> ELSE LET first == CHOOSE p \in S : TRUE IN <<first>> \o Ranked(S \ {first})
=============================================================================
