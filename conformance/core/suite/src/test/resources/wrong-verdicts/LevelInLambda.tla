---- MODULE LevelInLambda ----
EXTENDS Naturals, TLC
VARIABLE x
OfThree(P(_)) == P(3)
Next == x < 4 /\ x' = x + 1
Spec == x = 0 /\ [][Next]_x /\ WF_x(Next)
Live == <>[]OfThree(LAMBDA n : TLCGet("level") < n)
====
