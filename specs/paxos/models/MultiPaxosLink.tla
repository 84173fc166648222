--------------------------- MODULE MultiPaxosLink ---------------------------
(***************************************************************************)
(* MultiPaxos.tla and MultiPaxosComplete.tla keep all layers of the proved *)
(* rules. Links.tla explains how this is checked.                          *)
(***************************************************************************)
EXTENDS MultiPaxosReadRules, Links, TLC

Last(S) == CHOOSE i \in S : \A j \in S : j <= i
Proposal(b, i, command) == [ballot |-> b, slot |-> i, command |-> command]

\* The proposals of a log that begins after slot k.
Listed(entries, k) == {p \in {entries[i] @@ [slot |-> k + i] : i \in DOMAIN entries} : p.ballot > 0}

\* A node of either spec. Its proposals after `synced` may not be on its disk yet.
Seen(s) ==
    IF "snapshot" \in DOMAIN s THEN
        LET k == s.snapshot.lastIndex
        IN  [role    |-> IF s.role \in {"Candidate", "Leader"} THEN s.role ELSE IF s.recovering THEN "Recovering" ELSE "Follower",
             log     |-> Listed(s.log, k), compacted |-> k,
             applied |-> s.snapshot.state \o [i \in (1..s.commitIndex - k) \cap DOMAIN s.log |-> s.log[i].command],
             synced  |-> IF s.role = "Leader" THEN Last({s.commitIndex, s.floor}) ELSE k + Len(s.log)] @@ s
    ELSE [log |-> Listed(s.accepted, 0), compacted |-> 0, applied |-> s.log, commitIndex |-> Len(s.log),
          synced |-> Last({0} \cup DOMAIN s.accepted), floor |-> Last({Len(s.log)} \cup DOMAIN s.acks),
          reading |-> [round |-> 0, confirmed |-> 0, acked |-> <<>>]] @@ s

OnDisk(s) == {p \in s.log : p.slot <= s.synced}

\* Messages of either spec. The textbook's Commit carries the whole log, like a snapshot.
PromiseOf(m) == [by |-> m.from, ballot |-> m.ballot, after |-> Field(m, "firstOpenSlot", 1) - 1]
IsSnapshot(m) == DOMAIN m \cap {"snapshot", "log"} # {}
SnapshotOf(m) == [ballot |-> m.ballot, state |-> Field(m, "log", m.snapshot.state)]
RoundOf(b, r) == [ballot |-> b, round |-> r]

-----------------------------------------------------------------------------
\* Node n goes from the state `old` to s. It receives m, or has an event of its own.
Steps(n, old, s, m, sent) ==
    LET b == s.ballot
        Sent(type) == {r \in sent : r.type = type}
        IsActive(state) == state.role \in {"Candidate", "Leader"}
        written == OnDisk(s) \ log[n]
        proposed == {Proposal(r.ballot, r.slot, r.command) : r \in Sent("Accept")} \cup s.log
        known == Len(old.applied)
        restarts == m.type \in {"Restart", "LoseTail"}
    IN  IF m.type = "Replace" THEN << <<"Replace">> >> ELSE
        Each("Accept", {p \in written : p.ballot < b})
        \o If(b # old.ballot, <<IF IsActive(s) THEN "Stand" ELSE "Adopt">>)
        \o Each("Report", {PromiseOf(r) : r \in Sent("Promise")})
        \o If(m.type = "Promise" /\ s # old, <<"Count", PromiseOf(m)>>)
        \o If(s.role = "Leader" /\ old.role # "Leader", <<"Lead", s.floor>>)
        \o Each("Propose", proposed \ proposals)
        \o Each("Accept", {p \in written : p.ballot >= b} \cup {Proposal(r.ballot, r.slot, m.command) : r \in Sent("Accepted")})
        \o (IF IsSnapshot(m) THEN If(Len(s.applied) > known, <<"Install", SnapshotOf(m)>>)
            ELSE [i \in 1..Len(s.applied) - known |->
                     <<IF s.role = "Leader" THEN "Commit" ELSE "Learn", Proposal(b, known + i, s.applied[known + i])>>])
        \o If(s.compacted # old.compacted, <<"Compact", s.compacted>>)
        \o Each("Send", {Len(SnapshotOf(r).state) : r \in {r \in sent : IsSnapshot(r)}})
        \o If(old.role = "Recovering" /\ s.role # old.role, <<"Recover">>)
        \o If(restarts \/ (b = old.ballot /\ IsActive(old) /\ ~IsActive(s)), <<"Restart", Len(s.applied)>>)
        \o If(m.type = "ReadIndex", <<"BeginRead", RoundOf(b, s.reading.round)>>)
        \o If(m.type = "ReadIndex", <<"Answer", RoundOf(b, s.reading.round)>>)
        \o Each("Answer", {RoundOf(r.ballot, r.round) : r \in Sent("CommitReply")})
        \o If(s.reading.confirmed > old.reading.confirmed, <<"Confirm", RoundOf(b, s.reading.confirmed)>>)

\* The rules end where the only voter loses its disk. If it ever voted again, KeepsRules would fail.
IsOver(states) == \E n \in Node : Node = {n} /\ Field(states[n], "recovering", FALSE)

\* To be conjoined to each step of the protocol.
Observe ==
    /\ IF IsOver(nodes') THEN todo' = <<>>
       ELSE List(LAMBDA n : Steps(n, Seen(nodes[n]), Seen(nodes'[n]), Field(event', "message", event'), network' \ network))
    /\ OnlyReads /\ NoRead

-----------------------------------------------------------------------------
\* Each case is a part of Next, for large enough constants. A model checks that with TakesOnlyRules.
Take(n, b, name, a) ==
    CASE name = "Adopt"   -> Logs!Adopt(n, b) /\ NoRead
      [] name = "Stand"   -> Logs!Stand(n, b) /\ NoRead
      [] name = "Report"  -> Logs!Report(n, a[1].ballot, a[1].after) /\ NoRead
      [] name = "Count"   -> a[1] \in promises /\ Logs!Count(n, a[1]) /\ NoRead
      [] name = "Lead"    -> Logs!Lead(n, b, a[1]) /\ NoRead
      [] name = "Propose" -> Logs!Propose(n, a[1]) /\ NoRead
      [] name = "Accept"  -> a[1] \in proposals /\ Logs!Accept(n, a[1]) /\ NoRead
      [] name = "Commit"  -> a[1] \in proposals /\ Logs!Commit(n, a[1]) /\ NoRead
      [] name = "Learn"   -> a[1] \in log[n] /\ Logs!Learn(n, a[1]) /\ NoRead
      [] name = "Restart" -> a[1] \in compacted[n]..Len(applied[n]) /\ Logs!Restart(n, a[1]) /\ NoRead
      [] name = "Compact" -> Logs!Compact(n, a[1]) /\ NoRead
      [] name = "Send"    -> a[1] \in DOMAIN applied[n] /\ Logs!Send(n, b, a[1]) /\ NoRead
      [] name = "Install" -> a[1] \in snapshots /\ Logs!Install(n, a[1]) /\ NoRead
      [] name = "Replace" -> b \in Ballot /\ Logs!Replace(n, b) /\ NoRead
      [] name = "Recover" -> \E l \in leaders : Logs!Recover(n, l) /\ NoRead
      [] name = "BeginRead" -> BeginRead(n, a[1])
      [] name = "Answer"    -> a[1] \in rounds /\ Answer(n, a[1])
      [] name = "Confirm"   -> a[1] \in rounds /\ Confirm(n, a[1])

LinkInit == Init /\ todo = <<>>

CatchUp ==
    /\ todo # <<>> /\ todo' = Tail(todo)
    /\ \E step \in {Head(todo)} : \E b \in {nodes[step.node].ballot} : Take(step.node, b, step.name, step.with)

-----------------------------------------------------------------------------
IsSame(n, s) ==
    /\ s.ballot = ballot[n] /\ s.role = role[n] /\ OnDisk(s) = log[n]
    /\ s.applied = applied[n] /\ s.commitIndex = Len(applied[n]) /\ s.compacted = compacted[n]
    /\ s.reading.confirmed > 0 => RoundOf(s.ballot, s.reading.confirmed) \in confirmed
    /\ \A p \in DOMAIN s.reading.acked : s.reading.acked[p] > 0 => HasAnswered(p, RoundOf(s.ballot, s.reading.acked[p]))

\* The theorems need only IsSame. This finds a false promise before it does harm. A node that answers
\* again may have accepted that very ballot's proposal in between.
IsBacked(m) ==
    /\ PromiseOf(m) \in promises
    /\ \A t \in {t \in told : t.promise = PromiseOf(m) /\ t.proposal.ballot < m.ballot} :
          \E p \in Listed(m.accepted, t.promise.after) : p = t.proposal \/ (p.slot = t.proposal.slot /\ p.ballot = m.ballot)

KeepsRules ==
    IF todo # <<>> THEN ENABLED CatchUp
    ELSE IF IsOver(nodes) THEN \A n \in Node : nodes[n].role = "Follower"
    ELSE /\ \A n \in Node : \E s \in {Seen(nodes[n])} : IsSame(n, s)
         /\ \A m \in network : m.type = "Promise" => IsBacked(m)

\* Witness of a change of leader: a command is committed, and chosen in two ballots.
NeverChosenTwice ==
    ~\E c \in commits : \E p, q \in {p \in proposals : p.slot = c.slot /\ Rules!Chosen(p)} : p.ballot < q.ballot
=============================================================================
