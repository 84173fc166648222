---------------------------- MODULE MCForwarding ----------------------------
(***************************************************************************)
(* Forwarding as a bounded model: bounds, and each step with all that the  *)
(* Java code gets and must compute; the faults that some models plant, and *)
(* the situations that some must reach. The models are in this folder.     *)
(***************************************************************************)
EXTENDS Forwarding

CONSTANTS
    First,          \* the leader of the first term
    Served,         \* the nodes that have clients
    Candidates,     \* the nodes that may lead in later terms
    Options,        \* the optional events that happen in this model; see MCNext
    MaxTerm, MaxLog, MaxTime, MaxQuestion, MaxLife,
    MaxMessages     \* at most this many messages are sent

VARIABLE event      \* the last step; View hides it from the fingerprint, so it costs no states

mcVars == <<vars, event>>

View == <<log, applied, term, leader, now, nodes, network, submitted, answered, abandoned, waiting, released>>

Bounds ==
    /\ Len(log) <= MaxLog
    /\ Cardinality(network) <= MaxMessages

MCInit == Init /\ event = [type |-> "Init"]

\* Most models skip the start: First leads and has taken over, the session is open, and all nodes serve.
Established ==
    LET Entry(e, before, i) == [entry |-> e, at |-> 0, effective |-> TRUE, state |-> After(before, e, i)]
        one == Entry(TakeOver(1, 1), InitialState, 1)
    IN  /\ log = IF Session = {} THEN <<one>> ELSE <<one, Entry(Open(CHOOSE x \in Session : TRUE), one.state, 2)>>
        /\ applied = [n \in Node |-> Len(log)]
        /\ term = 1 /\ leader = First /\ now = 0
        /\ nodes = [n \in Node |-> [InitialNode EXCEPT !.leader = First, !.term = 1, !.serving = TRUE]]
        /\ network = {} /\ sent = {} /\ submitted = {} /\ answered = {} /\ abandoned = {} /\ released = {}
        /\ waiting = [n \in Node |-> {}]
        /\ event = [type |-> "Init"]

Has(option) == option \in Options

\* The step of node n, for the Java code: e is its event.
Is(n, e) == event' = [type |-> e.type, event |-> e, before |-> nodes[n], after |-> nodes'[n], sent |-> sent']

IsOfLog(type) == UNCHANGED nodeVars /\ event' = [type |-> type]

\* The events that leave the log as it is.
AtNode(n) ==
    \/ \E c \in Submittable :
          /\ n \in Served
          /\ Submit(n, <<c>>) /\ Is(n, [type |-> "Submit", node |-> n, commands |-> <<c>>])
    \/ Has("Resend") /\ Resend(n) /\ Is(n, [type |-> "Resend", node |-> n])
    \/ \E signs \in SUBSET Session, wanted \in {IF Has("Remaining") THEN Session ELSE {}} :
          /\ n \in Served /\ nodes[n].reads.question < MaxQuestion
          /\ Has("AskLate") => now = MaxTime /\ term = MaxTerm
          /\ Has("NoSign") \/ signs = Session
          /\ Ask(n, signs, wanted) /\ Is(n, [type |-> "Ask", node |-> n, now |-> now, signs |-> signs, wanted |-> wanted])
    \/ n \in Served /\ Advance(n) /\ Is(n, [type |-> "Advance", node |-> n, now |-> now, applied |-> applied[n]])
    \/ \E l \in {leader, IF Has("NoLeader") THEN None ELSE leader} :
          /\ <<l, term>> # <<nodes[n].leader, nodes[n].term>>
          /\ Learn(n, l, term) /\ Is(n, [type |-> "Learn", node |-> n, leader |-> l, term |-> term])
    \/ /\ n \in Served /\ n # leader /\ nodes[n].life < MaxLife
       /\ Restart(n, nodes[n].life + 1) /\ Is(n, [type |-> "Restart", node |-> n, life |-> nodes[n].life + 1])
    \/ nodes[n].duties.held # {} /\ Hear(n) /\ Is(n, [type |-> "Hear", node |-> n, now |-> now, view |-> Seen(n)])
    \/ \E pause \in {0, IF Has("Pause") THEN 1 ELSE 0}, chores \in {<<>>} \cup {<<c>> : c \in Chores} :
          /\ Has("Look") /\ Look(n, pause, chores)
          /\ Is(n, [type |-> "Look", node |-> n, now |-> now, view |-> Seen(n), pause |-> pause, chores |-> chores])
    \/ Has("Checkpoint") /\ RecordSilence(n) /\ Is(n, [type |-> "RecordSilence", node |-> n, now |-> now, view |-> Seen(n)])

\* Next within the bounds, each step with its name.
MCNext ==
    \/ \E n \in Node :
          \/ AtNode(n) /\ UNCHANGED logVars
          \/ /\ IsOwnNext(n) /\ Reach(n, applied[n] + 1)
             /\ LET e == log[applied[n] + 1]
                IN  /\ Apply(n, e.entry.command, ~e.effective)
                    /\ Is(n, [type |-> "Apply", node |-> n, command |-> e.entry.command, premature |-> ~e.effective])
          \/ ~IsOwnNext(n) /\ (n \in Served \/ MaxQuestion > 0 \/ Has("Look")) /\ Reach(n, applied[n] + 1) /\ IsOfLog("Reach")
          \/ /\ Has("Snapshot") /\ n \in Served /\ Reach(n, Len(log))
             /\ Interrupt(n) /\ Is(n, [type |-> "Interrupt", node |-> n])
    \/ \E m \in network :
          \/ /\ IsToNode(m) /\ Receive(m) /\ UNCHANGED logVars
             /\ Is(m.to, [type |-> "Receive", node |-> m.to, message |-> m])
          \/ /\ CanConfirm(m) /\ Confirmed(leader, m) /\ UNCHANGED logVars
             /\ Is(leader, [type |-> "Confirmed", node |-> leader, confirm |-> m, view |-> Seen(leader)])
          \/ m.type = "Propose" /\ \E c \in Range(m.commands) : CommitCommand(c) /\ IsOfLog("Commit")
          \/ /\ m.type = "Decide" /\ CommitDecision(m.decision) /\ UNCHANGED nodeVars
             /\ event' = [type |-> "Decide", decision |-> m.decision, view |-> Last, valid |-> IsValid(m.decision, Last)]
    \/ \E x \in Session :
          \/ Has("Open") /\ Commit(Open(x), TRUE) /\ IsOfLog("Commit")
          \/ Has("Move") /\ log[Len(log)].entry = TakeOver(2, 2) /\ Commit(Open(x), TRUE) /\ IsOfLog("Commit")
          \/ Has("Close") /\ x \in DOMAIN Last.sessions /\ Commit(Close(x), TRUE) /\ IsOfLog("Commit")
    \/ Has("Write") /\ CommitCommand(None) /\ IsOfLog("Commit")
    \/ \E n \in Candidates : term < MaxTerm /\ Elect(n) /\ IsOfLog("Elect")
    \/ now < MaxTime /\ Tick /\ IsOfLog("Tick")

MCSpec == Established /\ [][MCNext]_mcVars

FromTheStart == MCInit /\ [][MCNext]_mcVars

\* For Follows: the commands a and b have one connection.
CONSTANTS a, b
BAfterA == {<<b, a>>}

-----------------------------------------------------------------------------
\* Planted faults: each replaces an operator in a model that must then violate a property.

\* For IsOfKeeper, IsNextKeeper, IsOrphan, IsForThisLife, IsKeeper and IsStillHeard: the check is missing.
Always(x, y) == TRUE

\* For HasStamp: a decision ends whatever session has that id now.
HasId(v, x, stamp) == x \in DOMAIN v.sessions

\* For IsEnding: the leader confirms a sign of life while its own decision is on the way.
NeverEnding(s, v, x) == FALSE

\* For NeedsRenewal: the leader confirms a sign of life, and the log goes on counting silence.
NoRenewal(v, x) == FALSE

\* For Inherited: each keeper starts all timers again.
Nothing(v, x) == 0

\* For Signs: a sign of life is sent once, and a later answer confirms it although it was lost.
OnlyNewSigns(asked) == asked[Len(asked)].signs

\* For ContactBy: the contact counts from the arrival of the answer.
OnArrival(q) == now

\* For IsAnswer: any entry answers its command.
EvenIfPremature(premature) == TRUE

\* For IsDue: the state machine does not recognize a command that is in the log twice.
AlwaysDue(c, state) == TRUE

\* For ForwardAgain: a new leader is not sent the pending commands.
Never(n, s) == {}

\* For Interrupted: commands continue to wait, although a snapshot may have skipped their entries.
StillWaiting(s) == s

-----------------------------------------------------------------------------
\* Witnesses: each denies a situation that must be reachable.

\* A session expires, although a sign of life was confirmed before.
NeverExpiresAfterASign == Effects("Expire") = {} \/ \A r \in released : r.signs \cap DOMAIN StateAt(r.index).sessions = {}
=============================================================================
