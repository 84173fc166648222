-------------------------------- MODULE Lock --------------------------------
(* A lock that clients get in the order in which they ask for it. *)
EXTENDS Sequences

CONSTANT Client

VARIABLE queue  \* the clients that asked for the lock, in order; the first one has it

Init == queue = <<>>

Request(c) ==
    /\ \A i \in DOMAIN queue : queue[i] # c
    /\ queue' = Append(queue, c)

Release(c) ==
    /\ queue # <<>>
    /\ c = Head(queue)
    /\ queue' = Tail(queue)

Next == \E c \in Client : Request(c) \/ Release(c)

Spec == Init /\ [][Next]_queue
=============================================================================
