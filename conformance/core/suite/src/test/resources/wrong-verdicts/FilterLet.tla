---- MODULE FilterLet ----
\* Each definition has all earlier ones in its context.
EXTENDS Naturals
VARIABLE jobs
Init == jobs = {1}
Next == jobs' = jobs \cup {2}
Inv == LET d0 == 0
           d1 == d0 + 1  d2 == d1 + 1  d3 == d2 + 1  d4 == d3 + 1  d5 == d4 + 1
           d6 == d5 + 1  d7 == d6 + 1  d8 == d7 + 1  d9 == d8 + 1  d10 == d9 + 1
           d11 == d10 + 1  d12 == d11 + 1  d13 == d12 + 1  d14 == d13 + 1  d15 == d14 + 1
           d16 == d15 + 1  d17 == d16 + 1  d18 == d17 + 1  d19 == d18 + 1  d20 == d19 + 1
           d21 == d20 + 1  d22 == d21 + 1  d23 == d22 + 1  d24 == d23 + 1  d25 == d24 + 1
           d26 == d25 + 1  d27 == d26 + 1  d28 == d27 + 1  d29 == d28 + 1  d30 == d29 + 1
           d31 == d30 + 1  d32 == d31 + 1  d33 == d32 + 1  d34 == d33 + 1  d35 == d34 + 1
           d36 == d35 + 1  d37 == d36 + 1  d38 == d37 + 1  d39 == d38 + 1  d40 == d39 + 1
       IN ~\E j \in jobs : j = d40
====
