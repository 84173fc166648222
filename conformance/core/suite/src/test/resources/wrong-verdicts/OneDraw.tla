---- MODULE OneDraw ----
EXTENDS Naturals, TLC
VARIABLES time, x
Large(n) == time' = (time + 1) % 50 /\ n > 2 /\ x' = n
Small(n) == time' = (time + 2) % 50 /\ n <= 2 /\ x' = n
Step(n) == Large(n) \/ Small(n)
Spec == time \in 0..49 /\ x = 0 /\ [][Step(RandomElement((1..5) \ {x}))]_<<time, x>>
====
