---------------------------- MODULE ForwardingLog ---------------------------
(***************************************************************************)
(* The replicated log under Forwarding.tla, and the state that it drives.  *)
(*                                                                         *)
(* The log promises so little that Raft, Multi-Paxos and Zab all fit. An   *)
(* entry that was ever proposed may be committed at any later time, in any *)
(* order, and any number of times. A node may go on believing that it      *)
(* leads. The only promises: all nodes apply the same entries in the same  *)
(* order, and a term has one leader, which does not restart in it.         *)
(*                                                                         *)
(* The state has what etcd's keys and ZooKeeper's tree have in common:     *)
(* sessions (etcd calls them leases), commands that take effect once and   *)
(* in order, and the keeper. The keeper is the last leader that has taken  *)
(* over. Only its decisions take effect.                                   *)
(*                                                                         *)
(* The state also has a clock, which keepers advance by at most the time   *)
(* that has passed. It measures for how long a session has been silent     *)
(* since a takeover, however many keepers there were meanwhile.            *)
(***************************************************************************)
EXTENDS Integers, Sequences, FiniteSets

CONSTANTS
    Node,       \* the set of servers
    Command,    \* the set of commands that clients may submit
    Follows,    \* pairs <<c, d>> of commands of one connection: c takes effect only after d
    Session,    \* the set of session ids; numbers
    Timeout,    \* the timeout of a session, in ticks
    None

VARIABLES
    log,        \* the committed entries: [entry, at, effective, state after it]
    applied,    \* applied[n]: the number of entries that node n has applied
    term,       \* the newest term
    leader,     \* its leader, or None
    now         \* the time. Nodes only subtract readings of their own clock, so clocks may differ by a constant

-----------------------------------------------------------------------------
\* Entries.  The first three are clients' commands, the others are decisions of a leader.

Request(command) == [type |-> "Request", command |-> command]

\* Opens a session. If it exists, this moves it to another connection.
Open(session) == [type |-> "Open", session |-> session]

Close(session) == [type |-> "Close", session |-> session]

\* The leader of term t wants to be the keeper with this number.
TakeOver(keeper, t) == [type |-> "TakeOver", keeper |-> keeper, term |-> t]

\* The keeper with this number ends a silent session.
Expire(keeper, session, stamp) == [type |-> "Expire", keeper |-> keeper, session |-> session, stamp |-> stamp]

\* The keeper with this number advances the clock of the state.
Checkpoint(keeper, clock) == [type |-> "Checkpoint", keeper |-> keeper, clock |-> clock]

\* The keeper with this number has received its first sign of life of these sessions.
Renew(keeper, sessions) == [type |-> "Renew", keeper |-> keeper, sessions |-> sessions]

\* The keeper with this number tidies up: it deletes an unused znode, or compacts etcd's history.
Chore(keeper, command) == [type |-> "Chore", keeper |-> keeper, command |-> command]

-----------------------------------------------------------------------------
\* The state machine.

\* sessions[x].stamp changes each time that x is opened or moved. done: the commands that took effect.
\* silences.since[x]: what the clock showed at the first takeover after x was last opened or renewed.
InitialState ==
    [keeper |-> [number |-> 0, term |-> 0], sessions |-> <<>>, silences |-> [clock |-> 0, since |-> <<>>], done |-> {}]

StateAt(i) == IF i = 0 THEN InitialState ELSE log[i].state

\* What a node that has applied i entries knows of the state.
ViewAt(i) == [applied |-> i, keeper |-> StateAt(i).keeper, sessions |-> StateAt(i).sessions, silences |-> StateAt(i).silences]

\* The sessions that were neither opened nor renewed since the last takeover.
Silent(v) == DOMAIN v.silences.since

\* Session x has been silent for at least this long.
Silence(v, x) == IF x \in Silent(v) THEN v.silences.clock - v.silences.since[x] ELSE 0

\* Whether a takeover is valid. Each number is given once, so a former keeper never returns. Replaceable.
IsNextKeeper(d, v) == d.keeper = v.keeper.number + 1

\* Whether no other leader has taken over since a decision was made. Replaceable.
IsOfKeeper(d, v) == d.keeper = v.keeper.number

\* Whether session x is still the one with this stamp. Replaceable.
HasStamp(v, x, stamp) == x \in DOMAIN v.sessions /\ v.sessions[x].stamp = stamp

IsAnySilent(v, sessions) == sessions \cap Silent(v) # {}

\* Whether decision d takes effect.
IsValid(d, v) ==
    CASE d.type = "TakeOver"   -> IsNextKeeper(d, v)
      [] d.type = "Expire"     -> IsOfKeeper(d, v) /\ HasStamp(v, d.session, d.stamp)
      [] d.type = "Checkpoint" -> IsOfKeeper(d, v) /\ d.clock > v.silences.clock
      [] d.type = "Renew"      -> IsOfKeeper(d, v) /\ IsAnySilent(v, d.sessions)
      [] d.type = "Chore"      -> IsOfKeeper(d, v)

\* Whether a command takes effect: not twice, and not before the one that it follows. Replaceable.
IsDue(c, state) == c \notin state.done /\ \A pair \in Follows : pair[1] = c => pair[2] \in state.done

\* The state after entry e has taken effect at index i.
After(state, e, i) ==
    LET ids == DOMAIN state.sessions
        Renewed(xs) == [state EXCEPT !.silences.since = [x \in Silent(state) \ xs |-> @[x]]]
    IN  CASE e.type = "Request"    -> [state EXCEPT !.done = @ \cup {e.command}]
          [] e.type = "Open"       -> [Renewed({e.session}) EXCEPT !.sessions = [x \in ids \cup {e.session} |->
                                          IF x = e.session THEN [stamp |-> i, timeout |-> Timeout] ELSE @[x]]]
          [] e.type \in {"Close", "Expire"} -> [Renewed({e.session}) EXCEPT !.sessions = [x \in ids \ {e.session} |-> @[x]]]
          [] e.type = "TakeOver"   -> [state EXCEPT !.keeper = [number |-> e.keeper, term |-> e.term],
                                                    !.silences.since = [x \in ids |-> state.silences.clock - Silence(state, x)]]
          [] e.type = "Checkpoint" -> [state EXCEPT !.silences.clock = e.clock]
          [] e.type = "Renew"      -> Renewed(e.sessions)
          [] e.type = "Chore"      -> state

-----------------------------------------------------------------------------
\* The log.

LogInit ==
    /\ log = <<>>
    /\ applied = [n \in Node |-> 0]
    /\ term = 0
    /\ leader = None
    /\ now = 0

Last == ViewAt(Len(log))

Commit(e, effective) ==
    LET before == StateAt(Len(log))
    IN  /\ log' = Append(log, [entry |-> e, at |-> now, effective |-> effective,
                               state |-> IF effective THEN After(before, e, Len(log) + 1) ELSE before])
        /\ UNCHANGED <<applied, term, leader, now>>

CommitCommand(c) == Commit(Request(c), IsDue(c, StateAt(Len(log))))

\* No node notices a decision without an effect, so the model leaves it out of the log.
CommitDecision(d) == IF IsValid(d, Last) THEN Commit(d, TRUE) ELSE UNCHANGED <<log, applied, term, leader, now>>

Elect(n) ==
    /\ term' = term + 1
    /\ leader' = n
    /\ UNCHANGED <<log, applied, now>>

Tick ==
    /\ now' = now + 1
    /\ UNCHANGED <<log, applied, term, leader>>

\* Node n applies the log up to index i: the next entry, or a snapshot.
Reach(n, i) ==
    /\ i \in applied[n] + 1..Len(log)
    /\ applied' = [applied EXCEPT ![n] = i]
    /\ UNCHANGED <<log, term, leader, now>>
=============================================================================
