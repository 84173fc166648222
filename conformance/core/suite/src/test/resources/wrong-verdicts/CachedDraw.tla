---- MODULE CachedDraw ----
EXTENDS Naturals, TLC, TLCExt
VARIABLE x
Hash(k) == TLCCache(RandomElement(1..100), k)
Spec == x = Hash(1) /\ [][x' = x]_x
Inv == x = Hash(1)
====
