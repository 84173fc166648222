------------------------------- MODULE ZabLink ------------------------------
(***************************************************************************)
(* Zab.tla and ZabComplete.tla keep all layers of the proved rules.        *)
(* Links.tla explains how this is checked.                                 *)
(***************************************************************************)
EXTENDS ZabReadRules, Links, TLC

\* A server of Zab.tla, as one of ZabComplete.tla that has no snapshot and no reads.
Completed(s) ==
    IF "replaced" \in DOMAIN s THEN s
    ELSE [history |-> [snapshot |-> [lastIndex |-> 0], transactions |-> s.history], replaced |-> FALSE,
          learners |-> <<>>, round |-> 0, acked |-> <<>>, confirmed |-> 0] @@ s

Covered(s) == s.history.snapshot.lastIndex
LastIndex(s) == Covered(s) + Len(s.history.transactions)
ZxidAt(s, i) == IF i = Covered(s) THEN s.history.snapshot.lastZxid ELSE s.history.transactions[i - Covered(s)].zxid
IsLeading(n, s) == s.leader = n /\ s.phase \in {"Synchronization", "Broadcast"}
IsBroadcasting(n, s) == s.leader = n /\ s.phase = "Broadcast"

\* The rules have no counters. Within an epoch, a zxid is as good as an index.
IndexOf(zxid) == initial[zxid.epoch] + zxid.counter

-----------------------------------------------------------------------------
\* Server n goes from the state `old` to s. It receives m, or has an event of its own.
Offers(n, s) ==
    LET IsOffered(c) == /\ c[1] = n /\ network'[c] \notin {<<>>, Field(network, c, <<>>)}
                        /\ network'[c][Len(network'[c])].type = "NewLeader"
    IN  Each("Offer", {<<c[2], LastIndex(s)>> : c \in {c \in DOMAIN network' : IsOffered(c)}})

AsLeader(n, old, s, m) ==
    LET delivers == s.phase = "Broadcast" /\ (old.phase # "Broadcast" \/ s.lastCommitted # old.lastCommitted)
    IN  If(~IsLeading(n, old) /\ ~old.replaced, <<"AcceptOwn">>)
        \o If(~IsLeading(n, old), <<"Lead", LastIndex(s), IF LastIndex(s) = 0 THEN 0 ELSE ZxidAt(s, LastIndex(s)).epoch>>)
        \o If(m.type = "ClientRequest", <<"Broadcast", m.command>>)
        \o If(delivers, <<"Acknowledge", s.lastCommitted>>) \o If(delivers, <<"Commit", s.lastCommitted>>)
        \o Offers(n, s)
        \o If(m.type = "ReadIndex", <<"BeginRead">>) \o If(m.type = "ReadIndex", <<"Answer", s.round>>)
        \o If(s.confirmed > old.confirmed, <<"Confirm", s.confirmed>>)

AsFollower(n, old, s, m) ==
    If(m.type = "NewLeader", <<"Synchronize">>) \o If(m.type = "Propose", <<"Receive">>)
    \o If(n \in Node /\ m.type \in {"NewLeader", "Propose"}, <<"Acknowledge", LastIndex(s)>>)
    \o If(s.lastCommitted > old.lastCommitted, <<"Deliver", s.lastCommitted>>)
    \o If(n \in Node /\ m.type = "Ping", <<"Answer", m.round>>)

Steps(n, old, s, m) ==
    IF m.type = "Replace" THEN << <<"Replace">> >> ELSE
    If(s.acceptedEpoch # old.acceptedEpoch,
       CASE s.leader = n -> <<"Stand">>
         [] s.leader # n /\ m.type = "NewEpoch" /\ n \in Node /\ ~old.replaced -> <<"Accept", m.from>>
         [] OTHER -> <<"Adopt">>)
    \o (IF IsLeading(n, s) THEN AsLeader(n, old, s, m)
        ELSE IF s.phase # "Election" THEN AsFollower(n, old, s, m)
        ELSE If(role[n] # "Follower" \/ m.type = "Restart", <<"Restart", LastIndex(s), s.lastCommitted>>))
    \o If(Covered(s) # Covered(old), <<"Compact", Covered(s)>>)

\* The rules end where the only voter loses its disk. If it ever voted again, KeepsRules would fail.
IsOver(states) == \E n \in Node : Node = {n} /\ Field(states[n], "replaced", FALSE)

\* To be conjoined to each step of the protocol.
Observe ==
    /\ IF IsOver(nodes') THEN todo' = <<>>
       ELSE List(LAMBDA n : Steps(n, Completed(nodes[n]), Completed(nodes'[n]), Field(event', "message", event')))
    /\ OnlyReads /\ NoRead

-----------------------------------------------------------------------------
\* Each case is a part of Next. A model checks that with TakesOnlyRules.
TakeAsVoter(n, e, name, a) ==
    CASE name = "Stand"       -> Logs!Stand(n, e) /\ NoRead
      [] name = "Accept"      -> Logs!Accept(n, a[1], e) /\ NoRead
      [] name = "AcceptOwn"   -> Logs!AcceptOwn(n, e) /\ NoRead
      [] name = "Lead"        -> \E last \in {r.last : r \in {r \in accepts : r.for = n /\ r.epoch = e}} :
                                    /\ last.index = a[1] /\ (a[1] > 0 => led[last.currentEpoch][a[1]].epoch = a[2])
                                    /\ Logs!Lead(n, e, last) /\ NoRead
      [] name = "Offer"       -> Logs!Offer(n, a[1][1], e, a[1][2]) /\ NoRead
      [] name = "Broadcast"   -> Logs!Broadcast(n, e, a[1]) /\ NoRead
      [] name = "Acknowledge" -> a[1] <= Len(history[n]) /\ Logs!Acknowledge(n, e, a[1]) /\ NoRead
      [] name = "Commit"      -> a[1] <= Len(history[n]) /\ Logs!Commit(n, e, a[1]) /\ NoRead
      [] name = "BeginRead"   -> BeginRead(n, e)
      [] name = "Answer"      -> a[1] \in 1..round[e] /\ Answer(n, e, a[1])
      [] name = "Confirm"     -> a[1] \in confirmed[e] + 1..round[e] /\ Confirm(e, a[1])

\* Each k that Synchronize allows gives the same history, and IsSame compares that.
Take(n, e, name, a) ==
    CASE name = "Adopt"       -> Logs!Adopt(n, e) /\ NoRead
      [] name = "Synchronize" -> Logs!Synchronize(n, e, 0) /\ NoRead
      [] name = "Receive"     -> Logs!Receive(n, e) /\ NoRead
      [] name = "Deliver"     -> a[1] <= Len(history[n]) /\ Logs!Deliver(n, a[1]) /\ NoRead
      [] name = "Compact"     -> Logs!Compact(n, a[1]) /\ NoRead
      [] name = "Restart"     -> /\ a[1] <= Len(history[n]) /\ a[2] \in compacted[n]..delivered[n]
                                 /\ Logs!Restart(n, a[1], a[2]) /\ NoRead
      [] name = "Replace"     -> Logs!Replace(n, e) /\ NoRead
      [] OTHER                -> n \in Node /\ TakeAsVoter(n, e, name, a)

LinkInit == Init /\ todo = <<>>

CatchUp ==
    /\ todo # <<>> /\ todo' = Tail(todo)
    /\ \E step \in {Head(todo)} : \E e \in {nodes[step.node].acceptedEpoch} : Take(step.node, e, step.name, step.with)

-----------------------------------------------------------------------------
IsSame(n, s) ==
    /\ s.acceptedEpoch = acceptedEpoch[n] /\ s.currentEpoch = currentEpoch[n] /\ s.replaced = (n \in replaced)
    /\ IsLeading(n, s) = Logs!Leads(n, acceptedEpoch[n]) /\ IsBroadcasting(n, s) = IsPrimary(n)
    /\ s.lastCommitted = delivered[n] /\ Covered(s) = compacted[n] /\ LastIndex(s) = Len(history[n])
    /\ Covered(s) > 0 => s.history.snapshot.state = [i \in 1..Covered(s) |-> history[n][i].command]
    /\ \A i \in (Covered(s)..LastIndex(s)) \ {0} : ZxidAt(s, i).epoch = history[n][i].epoch /\ IndexOf(ZxidAt(s, i)) = i
    /\ \A i \in DOMAIN s.history.transactions : s.history.transactions[i].command = history[n][Covered(s) + i].command
    /\ IF IsLeading(n, s) THEN s.round = round[s.acceptedEpoch] /\ s.confirmed = confirmed[s.acceptedEpoch] ELSE s.confirmed = 0

\* The theorems need only IsSame. This finds a false acknowledgement before it does harm.
IsBacked(s) ==
    /\ \A p \in Node \cap DOMAIN s.acked : s.acked[p] <= answered[p][s.acceptedEpoch] /\ s.acked[p] <= s.round
    /\ \A p \in Node \cap DOMAIN s.learners :
          s.learners[p].stage = "Active" => IndexOf(s.learners[p].zxid) <= acked[p][s.newEpoch]

KeepsRules ==
    IF todo # <<>> THEN ENABLED CatchUp
    ELSE IF IsOver(nodes) THEN \A n \in Node : ~IsLeading(n, nodes[n])
    ELSE \A n \in Server : \E s \in {Completed(nodes[n])} : IsSame(n, s) /\ IsBacked(s)

\* Witness: two different leaders have delivered the same transaction.
NeverSecondLeader ==
    ~\E k, l \in leaders, c, d \in commits :
        k.node # l.node /\ c.epoch = k.epoch /\ d.epoch = l.epoch /\ c.history # <<>> /\ d.history # <<>>
=============================================================================
