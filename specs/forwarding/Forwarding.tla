----------------------------- MODULE Forwarding -----------------------------
(***************************************************************************)
(* What a server does between its clients and the replicated log. Clients  *)
(* talk to any server.                                                     *)
(*                                                                         *)
(*  - Writes. A server forwards commands to the leader until it has        *)
(*    applied them.                                                        *)
(*  - Reads. A server asks the leader a question. The leader has a quorum  *)
(*    confirm that it still leads, and answers with its index. The server  *)
(*    releases the read when it has applied that index.                    *)
(*  - Sessions. Questions also carry the clients' signs of life. The       *)
(*    leader times the sessions, and ends a silent one by an entry in the  *)
(*    log. A server whose questions get no answer sends its clients away.  *)
(*                                                                         *)
(* Sources: D. Ongaro, "Consensus: Bridging Theory and Practice" (2014),   *)
(* §6.2 to §6.4; P. Hunt et al., "ZooKeeper" (2010), §4.4. The Java class  *)
(* is dev.quorate.forwarding.Forwarding. It has one method for each        *)
(* action, with the same name and in the same order.                       *)
(*                                                                         *)
(* Differences from the sources, and the reasons:                          *)
(*  - A leader takes over by an entry in the log before it ends a session  *)
(*    or accepts a sign of life. With Multi-Paxos, the proposal of a       *)
(*    deposed leader can be committed at any later time.                   *)
(*  - A sign of life is confirmed like a read. So a client of etcd knows   *)
(*    that its lease continues.                                            *)
(*  - The log records for how long sessions have been silent, as etcd's    *)
(*    lease checkpoints do (etcd-io/etcd#9924). Here, one entry does that  *)
(*    for all sessions.                                                    *)
(*                                                                         *)
(* The network is the set of messages that were sent. Each may arrive at   *)
(* any later time, any number of times, or never. So a question also       *)
(* reaches the next process of a server, and so does an answer.            *)
(***************************************************************************)
EXTENDS ForwardingLog

CONSTANTS
    Chores,         \* the set of commands with which a leader may tidy up
    ContactTimeout  \* a server without contact to a leader serves its clients for this many ticks

VARIABLES
    nodes,      \* nodes[n]: the local state of node n, a record (see InitialNode)
    network,    \* the messages to other nodes and to the log
    sent,       \* ghost: the messages of the last step of a node
    submitted,  \* ghost: the commands that were submitted
    answered,   \* ghost: the answers to them: [command, index at which it was given]
    abandoned,  \* ghost: the commands that were given up
    waiting,    \* ghost: waiting[n] has the reads that wait at n: [number, at, signs, committed]
    released    \* ghost: the reads that were released: [at, signs, committed, index]

logVars == <<log, applied, term, leader, now>>
nodeVars == <<nodes, network, sent, submitted, answered, abandoned, waiting, released>>
vars == <<logVars, nodeVars>>

-----------------------------------------------------------------------------
\* Messages to other nodes.

Forward(from, to, commands) ==
    [type |-> "Forward", from |-> from, to |-> to, commands |-> commands]

\* signs: the sessions whose clients were heard. wanted: those whose remaining time a client wants to know.
Question(from, to, life, number, signs, wanted) ==
    [type |-> "Question", from |-> from, to |-> to, life |-> life, number |-> number, signs |-> signs, wanted |-> wanted]

\* life, number: those of the question. index: at least what was committed when it was asked.
Confirmation(from, to, life, number, index, remaining) ==
    [type |-> "Confirmation", from |-> from, to |-> to, life |-> life, number |-> number, index |-> index,
     remaining |-> remaining]

\* Messages to the log.

Propose(commands) ==
    [type |-> "Propose", commands |-> commands]

Decide(decision) ==
    [type |-> "Decide", decision |-> decision]

\* Asks for a linearizable read. keeper: the number of the keeper when the question was heard.
Confirm(question, keeper, remaining) ==
    [type |-> "Confirm", question |-> question, keeper |-> keeper, remaining |-> remaining]

\* Messages to the node's own clients.

Answer(command) ==
    [type |-> "Answer", command |-> command]

\* The command will get no answer.
Abandon(command) ==
    [type |-> "Abandon", command |-> command]

\* Releases the reads of all questions up to this number.
Release(number) ==
    [type |-> "Release", number |-> number]

Remaining(remaining) ==
    [type |-> "Remaining", remaining |-> remaining]

\* The node begins or ceases to serve. If it ceases, nothing that waits gets an answer.
Serving(serving) ==
    [type |-> "Serving", serving |-> serving]

-----------------------------------------------------------------------------
\* The initial state.  Nothing of it is on disk.

NoWrites ==
    [open     |-> <<>>,     \* the submitted commands, from the first one without an answer
     early    |-> {}]       \* those of them that have an answer

NoReads ==
    [question |-> 0,        \* the number of the last question
     asked    |-> <<>>,     \* the questions without an answer: [number, at, signs, wanted]
     goals    |-> <<>>,     \* the answers that wait until their index is applied: [number, index]
     contact  |-> 0]        \* when the last answered question was asked

NoDuties ==
    [held     |-> {},       \* the questions that have arrived, and are not heard yet
     heard    |-> {},       \* the signs of life since the last Look
     renewing |-> {},       \* the sessions in the renewal that may be on its way
     timers   |-> <<>>]     \* for each session: [stamp, since when it is silent, ending, excused by a pause]

InitialNode ==
    [life     |-> 0,        \* distinguishes this process from earlier ones
     leader   |-> None,     \* the leader, as far as the node knows
     term     |-> 0,
     serving  |-> FALSE,
     writes   |-> NoWrites,
     reads    |-> NoReads,
     duties   |-> NoDuties]

Init ==
    /\ LogInit
    /\ nodes = [n \in Node |-> InitialNode]
    /\ network = {}
    /\ sent = {}
    /\ submitted = {}
    /\ answered = {}
    /\ abandoned = {}
    /\ waiting = [n \in Node |-> {}]
    /\ released = {}

-----------------------------------------------------------------------------
\* Helpers.  Those marked "replaceable" are where a model plants a known fault.

Range(f) == {f[i] : i \in DOMAIN f}

\* The commands without an answer, in order.
Pending(s) == SelectSeq(s.writes.open, LAMBDA c : c \notin s.writes.early)

ToLeader(n, s, commands) == IF s.leader = None \/ commands = <<>> THEN {} ELSE {Forward(n, s.leader, commands)}

\* Replaceable.
ForwardAgain(n, s) == ToLeader(n, s, Pending(s))

\* Whether an entry answers its command. Replaceable.
IsAnswer(premature) == ~premature

\* Whether a premature command waits for one that the node will never send. A client can submit it
\* before it learns that an interruption has dropped the one before. Replaceable.
IsOrphan(s, c) == s.writes.open[1] = c

\* The signs of life in a question: all that are not confirmed. So it can stand for the earlier
\* questions, which may be lost. Replaceable.
Signs(asked) == UNION {q.signs : q \in Range(asked)}

\* Whether an answer is for this process. Replaceable.
IsForThisLife(s, m) == m.life = s.life

\* The contact counts from the question, because the answer may be old. Replaceable.
ContactBy(q) == q.at

IsOverdue(at) == now - at > ContactTimeout

\* Others may know sooner than node n that it leads.
MayLead(n, s) == s.leader \in {n, None}

\* Whether a leader has applied its own takeover, and no later one. Replaceable.
IsKeeper(s, v) == v.keeper.term = s.term

\* The timer of session x, unless it is one of an earlier session with that id.
TimerOf(s, v, x) ==
    IF x \in DOMAIN s.duties.timers /\ HasStamp(v, x, s.duties.timers[x].stamp) THEN s.duties.timers[x] ELSE None

\* Whether the leader has decided to end session x, and the decision may still take effect. Replaceable.
IsEnding(s, v, x) == TimerOf(s, v, x) # None /\ TimerOf(s, v, x).ending

\* Whether the next keeper would count the time before a sign of life of x as silence. Replaceable.
NeedsRenewal(v, x) == x \in Silent(v)

\* The Java code takes at most 50,000 of these at a time.
ToRenew(v, held) == {x \in UNION {q.signs : q \in held} : NeedsRenewal(v, x)}

\* A sign of life waits while a decision against it can take effect: a predecessor's, the leader's own,
\* or a successor's.
CanHear(s, v, q) == \A x \in q.signs : IsKeeper(s, v) /\ ~IsEnding(s, v, x) /\ ~NeedsRenewal(v, x)

\* Whether the keeper that has heard a question is still the keeper. Replaceable.
IsStillHeard(c, v) == c.question.signs = {} \/ c.keeper = v.keeper.number

\* Where a timer starts without a sign of life. Replaceable.
Inherited(v, x) == Silence(v, x)

\* The timer of session x now. It starts again after a sign of life. After a takeover or a pause of the
\* leader, it goes on from the silence that the log has recorded. Only one pause excuses a silence in this
\* way. During later ones, the timer stands still.
Timed(s, v, x, pause) ==
    LET timer == TimerOf(s, v, x)
        Started(at) == [stamp |-> v.sessions[x].stamp, since |-> at, ending |-> FALSE, excused |-> FALSE]
        recorded == now - Inherited(v, x)
    IN  IF IsEnding(s, v, x) THEN timer
        ELSE IF x \in s.duties.heard THEN Started(now)
        ELSE IF timer = None THEN Started(recorded)
        ELSE IF pause = 0 THEN [timer EXCEPT !.ending = now - timer.since > v.sessions[x].timeout]
        ELSE [timer EXCEPT !.since = IF timer.excused /\ @ + pause < recorded THEN @ + pause ELSE recorded,
                           !.excused = TRUE]

\* The duties when the node learns of a leader. Timers are valid for one term.
DutiesIn(n, s, l, t) ==
    [(IF t = s.term THEN s.duties ELSE NoDuties) EXCEPT !.held = IF l \in {n, None} THEN s.duties.held ELSE {}]

\* Replaceable.
Interrupted(s) == [s EXCEPT !.serving = FALSE, !.writes = NoWrites, !.reads.asked = <<>>, !.reads.goals = <<>>]

\* What node n knows of the state.
Seen(n) == ViewAt(applied[n])

\* Node n moves to the local state s and sends messages. The ghosts record what its clients see.
Step(n, s, messages) ==
    LET Of(type) == {m \in messages : m.type = type}
        freed == {r \in waiting[n] : \E m \in Of("Release") : r.number <= m.number}
        new == {[number |-> q.number, at |-> now, signs |-> s.reads.asked[Len(s.reads.asked)].signs,
                 committed |-> Len(log)] : q \in Of("Question")}
    IN  /\ nodes' = [nodes EXCEPT ![n] = s]
        /\ network' = network \cup {m \in messages : m.type \notin {"Answer", "Abandon", "Release", "Remaining", "Serving"}}
        /\ sent' = messages
        /\ submitted' = submitted \cup Range(s.writes.open)
        /\ answered' = answered \cup {[command |-> m.command, index |-> applied[n] + 1] : m \in Of("Answer")}
        /\ abandoned' = abandoned \cup {m.command : m \in Of("Abandon")}
        /\ waiting' = [waiting EXCEPT ![n] = IF s.serving THEN (@ \ freed) \cup new ELSE {}]
        /\ released' = released \cup
              {[at |-> r.at, signs |-> r.signs, committed |-> r.committed, index |-> applied[n]] : r \in freed}

-----------------------------------------------------------------------------
\* The actions: one for each event at a node.  First those of every server.

\* Clients submit commands. Safe because a command takes effect once, however often it is in the
\* log. See ExactlyOnce.
Submit(n, commands) ==
    LET s == nodes[n]
    IN  IF s.serving THEN Step(n, [s EXCEPT !.writes.open = @ \o commands], ToLeader(n, s, commands))
        ELSE Step(n, s, {})

\* Commands seem to be lost, so the node forwards them again. Safe because a command takes effect
\* once, however often it is in the log. See ExactlyOnce.
Resend(n) ==
    Step(n, nodes[n], ForwardAgain(n, nodes[n]))

\* The node applies a pending command. It is premature if it had no effect, because the one before
\* it is missing. Safe because the first entry that is not premature is the one that took effect.
\* See ExactlyOnce and OnlyOrphansAreAbandoned.
Apply(n, c, premature) ==
    LET s == nodes[n]
        open == s.writes.open
        early == s.writes.early \cup {c}
        rest == SubSeq(open, 1 + Cardinality({i \in DOMAIN open : \A j \in 1..i : open[j] \in early}), Len(open))
    IN  IF IsAnswer(premature) \/ IsOrphan(s, c)
        THEN Step(n, [s EXCEPT !.writes = [open |-> rest, early |-> early \cap Range(rest)]],
                  {IF IsAnswer(premature) THEN Answer(c) ELSE Abandon(c)})
        ELSE Step(n, s, {})

\* The node asks the leader a question, for the reads and signs of life that have arrived. A node
\* that serves nobody forgets old questions. Safe because only an answer releases a read. See
\* ReadsLinearizable.
Ask(n, signs, wanted) ==
    LET s == nodes[n]
        number == s.reads.question + 1
        asked == Append(SelectSeq(s.reads.asked, LAMBDA q : s.serving \/ ~IsOverdue(q.at)),
                        [number |-> number, at |-> now, signs |-> signs, wanted |-> wanted])
    IN  IF s.leader = None THEN Step(n, s, {})
        ELSE Step(n, [s EXCEPT !.reads.question = number, !.reads.asked = asked],
                  {Question(n, s.leader, s.life, number, Signs(asked), UNION {q.wanted : q \in Range(asked)})})

\* The node sends its clients away, because a snapshot replaces its state. Safe because it answers
\* no waiting command and releases no read. Such a command may still take effect, but only once. See
\* ExactlyOnce.
Interrupt(n) ==
    Step(n, Interrupted(nodes[n]), IF nodes[n].serving THEN {Serving(FALSE)} ELSE {})

\* The node looks at its clock and its state. Without contact, it sends its clients away. Otherwise
\* it releases reads, or begins to serve. Safe because it has applied the index of the answer. See
\* ReadsLinearizable.
Advance(n) ==
    LET s == nodes[n]
        goals == s.reads.goals
        reached == Cardinality({i \in DOMAIN goals : \A j \in 1..i : goals[j].index <= applied[n]})
        t == [s EXCEPT !.reads.goals = SubSeq(goals, reached + 1, Len(goals))]
    IN  IF IsOverdue(s.reads.contact) THEN (IF s.serving THEN Interrupt(n) ELSE Step(n, t, {}))
        ELSE IF reached = 0 THEN Step(n, s, {})
        ELSE Step(n, [t EXCEPT !.serving = TRUE], {IF s.serving THEN Release(goals[reached].number) ELSE Serving(TRUE)})

\* The node learns that l leads in term t, or that it knows no leader. Safe because it keeps no
\* timer of an earlier term. See SessionsLast.
Learn(n, l, t) ==
    LET s == [nodes[n] EXCEPT !.leader = l, !.term = t, !.duties = DutiesIn(n, nodes[n], l, t)]
    IN  Step(n, s, ForwardAgain(n, s))

\* Node n restarts. Safe because the new process has another number, and leads only in a new term.
\* See AnswersAreCurrent and OnlyTheKeeperDecides.
Restart(n, life) ==
    Step(n, [InitialNode EXCEPT !.life = life], {})

\* The actions of a leader.

\* The leader takes the signs of life in the questions, and asks the log whether it still leads.
\* Sessions that the log has as silent are renewed first, by one entry at a time. Safe because no
\* decision against the others can take effect, and their timers start again. See
\* NoDecisionAgainstAPromise.
Hear(n) ==
    LET s == nodes[n]
        v == Seen(n)
        ready == {q \in s.duties.held : s.leader = n /\ CanHear(s, v, q)}
        mayRenew == s.leader = n /\ IsKeeper(s, v) /\ ~IsAnySilent(v, s.duties.renewing)
        renew == IF mayRenew THEN ToRenew(v, s.duties.held) ELSE {}
        t == [s EXCEPT !.duties.held = @ \ ready, !.duties.heard = @ \cup UNION {q.signs : q \in ready},
                       !.duties.renewing = IF mayRenew THEN renew ELSE @]
        Left(x) == Timed(t, v, x, 0).since + v.sessions[x].timeout - now
    IN  Step(n, t, {Confirm(q, v.keeper.number, [x \in q.wanted \cap DOMAIN v.sessions |-> Left(x)]) : q \in ready}
                      \cup (IF renew = {} THEN {} ELSE {Decide(Renew(v.keeper.number, renew))}))

\* The log has confirmed the read c, so the leader answers. Safe because the node has applied all
\* that was committed before, and any later keeper starts its timers after the signs of life. See
\* ReadsLinearizable and SessionsLast.
Confirmed(n, c) ==
    LET q == c.question
    IN  Step(n, nodes[n], IF IsStillHeard(c, Seen(n))
                          THEN {Confirmation(n, q.from, q.life, q.number, applied[n], c.remaining)} ELSE {})

\* The leader takes over, or as the keeper ends the silent sessions and tidies up. `pause` says for how
\* long it believes that it did not run, or is 0. Safe because a timer counts no time before the last
\* confirmed sign of life. See SessionsLast and OnlyTheKeeperDecides.
Look(n, pause, chores) ==
    LET s == nodes[n]
        v == Seen(n)
        timers == [x \in DOMAIN v.sessions |-> Timed(s, v, x, pause)]
        silent == {x \in DOMAIN timers : timers[x].ending /\ ~IsEnding(s, v, x)}
    IN  IF s.leader # n THEN Step(n, s, {})
        ELSE IF ~IsKeeper(s, v)
        THEN Step(n, [s EXCEPT !.duties = [NoDuties EXCEPT !.held = s.duties.held]], {Decide(TakeOver(v.keeper.number + 1, s.term))})
        ELSE Step(n, [s EXCEPT !.duties.heard = {}, !.duties.timers = timers],
                  {Decide(Expire(v.keeper.number, x, timers[x].stamp)) : x \in silent}
                      \cup {Decide(Chore(v.keeper.number, c)) : c \in Range(chores)})

\* The keeper tells the log how far the timers of the silent sessions have come. Safe because each of
\* them began after the takeover, at no more than the clock showed then. See SilenceIsNotOverstated.
RecordSilence(n) ==
    LET s == nodes[n]
        v == Seen(n)
        clocks == {v.silences.since[x] + now - TimerOf(s, v, x).since : x \in {y \in Silent(v) : TimerOf(s, v, y) # None}}
        furthest == {c \in clocks : c > v.silences.clock /\ \A d \in clocks : d <= c}
    IN  Step(n, s, IF s.leader = n /\ IsKeeper(s, v) THEN {Decide(Checkpoint(v.keeper.number, c)) : c \in furthest} ELSE {})

-----------------------------------------------------------------------------
\* Message handlers.

\* The leader proposes the commands. Safe because a command takes effect once. See ExactlyOnce.
HandleForward(n, m) ==
    Step(n, nodes[n], IF MayLead(n, nodes[n]) THEN {Propose(m.commands)} ELSE {})

\* The leader holds the question until it can hear it. Its signs of life count at once, so that one
\* session that is ending cannot end the others. Safe because this answers nothing, and only delays
\* timers. See SessionsLast.
HandleQuestion(n, m) ==
    Step(n, IF MayLead(n, nodes[n]) THEN [nodes[n] EXCEPT !.duties.held = @ \cup {m}, !.duties.heard = @ \cup m.signs]
            ELSE nodes[n], {})

\* An answer also stands for the earlier questions. Safe because the process has asked them before,
\* and has repeated their signs of life. See AnswersAreCurrent and SessionsLast.
HandleConfirmation(n, m) ==
    LET s == nodes[n]
        asked == s.reads.asked
        count == Cardinality({i \in DOMAIN asked : asked[i].number <= m.number})
    IN  IF ~IsForThisLife(s, m) \/ count = 0 THEN Step(n, s, {})
        ELSE Step(n, [s EXCEPT !.reads.asked = SubSeq(asked, count + 1, Len(asked)),
                               !.reads.goals = Append(@, [number |-> asked[count].number, index |-> m.index]),
                               !.reads.contact = ContactBy(asked[count])],
                  IF DOMAIN m.remaining = {} THEN {} ELSE {Remaining(m.remaining)})

Receive(m) ==
    CASE m.type = "Forward"      -> HandleForward(m.to, m)
      [] m.type = "Question"     -> HandleQuestion(m.to, m)
      [] m.type = "Confirmation" -> HandleConfirmation(m.to, m)

-----------------------------------------------------------------------------
\* When the events can happen.

IsToNode(m) == m.type \in {"Forward", "Question", "Confirmation"}

\* The commands of a connection are submitted once and in order. Some may be left out.
Submittable == {c \in Command \ submitted : \A pair \in Follows : pair[2] = c => pair[1] \notin submitted}

\* Whether the next entry that node n applies is one of its pending commands.
IsOwnNext(n) ==
    /\ applied[n] < Len(log)
    /\ log[applied[n] + 1].entry \in {Request(c) : c \in Range(Pending(nodes[n]))}

\* The log confirms a read of the newest leader, when that has applied everything.
CanConfirm(m) == m.type = "Confirm" /\ m.question.to = leader /\ applied[leader] = Len(log)

Next ==
    \/ /\ UNCHANGED logVars
       /\ \/ \E n \in Node :
                \/ \E c \in Submittable : Submit(n, <<c>>)
                \/ \E signs \in SUBSET Session, wanted \in SUBSET Session : Ask(n, signs, wanted)
                \/ \E l \in {leader, None} : Learn(n, l, term)
                \/ \E pause \in 0..now + 1, chores \in {<<>>} \cup {<<c>> : c \in Chores} : Look(n, pause, chores)
                \/ Resend(n) \/ Advance(n) \/ Hear(n) \/ RecordSilence(n)
                \/ n # leader /\ Restart(n, nodes[n].life + 1)
          \/ \E m \in network :
                \/ IsToNode(m) /\ Receive(m)
                \/ CanConfirm(m) /\ Confirmed(leader, m)
    \/ \E n \in Node :
          \/ /\ Reach(n, applied[n] + 1)
             /\ IF IsOwnNext(n) THEN Apply(n, log[applied[n] + 1].entry.command, ~log[applied[n] + 1].effective)
                ELSE UNCHANGED nodeVars
          \/ Reach(n, Len(log)) /\ Interrupt(n)
    \/ /\ UNCHANGED nodeVars
       /\ \/ \E m \in network :
                \/ m.type = "Propose" /\ \E c \in Range(m.commands) : CommitCommand(c)
                \/ m.type = "Decide" /\ CommitDecision(m.decision)
          \/ \E x \in Session : Commit(Open(x), TRUE) \/ Commit(Close(x), TRUE)
          \/ \E n \in Node : Elect(n)
          \/ Tick

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
\* What clients are promised.

Effects(type) == {i \in DOMAIN log : log[i].effective /\ log[i].entry.type = type}

\* A command that is answered has taken effect with that entry, and no command takes effect twice.
ExactlyOnce ==
    /\ \A a \in answered : a.index \in Effects("Request") /\ log[a.index].entry.command = a.command
    /\ \A i, j \in Effects("Request") : log[i].entry = log[j].entry => i = j

\* A read sees all that was committed before it began.
ReadsLinearizable == \A r \in released : r.index >= r.committed

\* Session x is safe until `until`, in the log after `index`: a timeout after it was opened, and a
\* timeout after each sign of life that was released while the session existed.
Promises ==
    {[session |-> log[i].entry.session, index |-> i, until |-> log[i].at + Timeout] : i \in Effects("Open")}
        \cup UNION {{[session |-> x, index |-> r.index, until |-> r.at + Timeout] :
                        x \in r.signs \cap DOMAIN StateAt(r.index).sessions} : r \in released}

\* A session expires only if no sign of life was confirmed within its timeout.
SessionsLast ==
    \A i \in Effects("Expire") : \A p \in Promises :
        p.session = log[i].entry.session /\ p.index < i => log[i].at > p.until

\* A change of the keeper gives no recorded time back to a session without any sign of life.
SilenceAddsUp ==
    \A n \in Node : \A x \in DOMAIN nodes[n].duties.timers \cap Silent(Seen(n)) :
        /\ IsKeeper(nodes[n], Seen(n))
        /\ \A m \in network : m.type = "Question" => x \notin m.signs
        => \A i \in Effects("TakeOver") :
              i <= applied[n] /\ HasStamp(ViewAt(i), x, nodes[n].duties.timers[x].stamp) =>
                  now - nodes[n].duties.timers[x].since >= Silence(ViewAt(i - 1), x)

\* A server that has checked its contact has no sign of life that is unconfirmed for longer than
\* ContactTimeout. So a client that pings is sent away before its session can expire. After
\* a stall of its own, a server puts that check off. It then refuses each ping that comes too late
\* for that client's session.
ContactIsNotOverstated == \A n \in Node : \A q \in Range(nodes[n].reads.asked) : nodes[n].reads.contact <= q.at

-----------------------------------------------------------------------------
\* The reasons.  These fail at the cause, before a client is harmed.

\* A decision takes effect only if no other leader has taken over since its own.
OnlyTheKeeperDecides ==
    \A i \in Effects("TakeOver") \cup Effects("Expire") \cup Effects("Checkpoint") \cup Effects("Renew") \cup Effects("Chore") :
        log[i].entry.keeper = Cardinality({j \in Effects("TakeOver") : j <= i})

\* No decision that could take effect now breaks a promise.
NoDecisionAgainstAPromise ==
    \A m \in network :
        m.type = "Decide" /\ m.decision.type = "Expire" /\ IsValid(m.decision, Last) =>
            \A p \in Promises : p.session = m.decision.session => now > p.until

\* The silence in the log began after the session was opened, and after each confirmed sign of life.
SilenceIsNotOverstated == \A p \in Promises : now - Silence(Last, p.session) + Timeout >= p.until

\* A node takes only answers that were given after its question.
AnswersAreCurrent ==
    \A n \in Node : \A g \in Range(nodes[n].reads.goals) : \A r \in waiting[n] :
        r.number <= g.number => \E h \in Range(nodes[n].reads.goals) : h.number <= g.number /\ h.index >= r.committed

\* A command is given up only if the one before it has no answer, and will get none.
OnlyOrphansAreAbandoned ==
    \A c \in abandoned : \E pair \in Follows :
        /\ pair[1] = c
        /\ \A a \in answered : a.command # pair[2]
        /\ \A n \in Node : pair[2] \notin Range(Pending(nodes[n]))

\* A pending command can still be answered: the node has not passed its entry, and its leader was sent it.
NoCommandIsStranded ==
    \A n \in Node : \A c \in Range(Pending(nodes[n])) :
        /\ c \notin StateAt(applied[n]).done
        /\ nodes[n].leader # None =>
              \E m \in network : m.type = "Forward" /\ m.to = nodes[n].leader /\ c \in Range(m.commands)
=============================================================================
