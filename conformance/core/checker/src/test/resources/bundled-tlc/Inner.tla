---- MODULE Inner ----
\* Is instantiated with p <- r and r <- t, so that a wrong lookup of p' finds the value of r'.
EXTENDS Naturals, Sequences, TLC
VARIABLES p, r
Both == r' = 9 /\ p' = 5
Set(v, n) == v' = n
Constant == [i \in 1..2 |-> p]
InLambda == ENABLED (Both /\ SelectSeq(<<4, 5>>, LAMBDA e : e # p') = <<4>>)
InPrimedLambda == ENABLED (Both /\ SelectSeq(<<4, 5>>, LAMBDA e : e # p)' = <<4>>)
InSort == ENABLED (Both /\ SortSeq(<<1, 2>>, LAMBDA a, b : IF p' = 5 THEN a > b ELSE a < b) = <<2, 1>>)
InPrimedFunction == ENABLED (Both /\ Constant'[1] + 0 = 5)
InArgument == ENABLED (r' = 9 /\ Set(p, 5))
====
