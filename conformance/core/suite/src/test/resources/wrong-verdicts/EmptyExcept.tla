---- MODULE EmptyExcept ----
\* TLC cannot look for a record among the arguments of <<>>.
EXTENDS TLC
VARIABLE bag
Init == bag = <<>>
Next == \/ bag' = bag @@ ([id |-> 1] :> 1)
        \/ bag' = [bag EXCEPT ![[id |-> 1]] = 2]
====
