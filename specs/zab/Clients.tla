------------------------------- MODULE Clients ------------------------------
(***************************************************************************)
(* ZooKeeper's clients, and the consistency of their reads.  A client is   *)
(* connected to one server.  The server forwards writes to the leader, and *)
(* answers when it has delivered them.  It answers reads from its own      *)
(* copy, which may be out of date.                                         *)
(*                                                                         *)
(* After P. Hunt, M. Konar, F. P. Junqueira, B. Reed, "ZooKeeper:          *)
(* Wait-free coordination for Internet-scale systems" (USENIX ATC 2010,    *)
(* sections 2.3 and 4.4).  There is no Java class, because clients are not *)
(* part of the protocol.  In Java, the simulator has them                  *)
(* (dev.quorate.harness.simulation.LogFrontend).                           *)
(*                                                                         *)
(* Where it departs from ZooKeeper, and why:                               *)
(*  - A client that has lost its server may continue at any server that    *)
(*    has delivered what the client has seen.  So a client is only         *)
(*    connected to a server while it waits for an answer.                  *)
(*  - Requests and answers take no time.  An operation that takes longer   *)
(*    has weaker guarantees, so this is the strictest case.                *)
(*  - ZooKeeper's sync follows the proposals and commits that the leader   *)
(*    has sent before.  Here, the leader returns its last zxid, and the    *)
(*    follower waits until it has delivered it.                            *)
(*  - A read returns all delivered transactions.                           *)
(***************************************************************************)
EXTENDS ZabCompleteProperties

CONSTANTS
    Writer,         \* the set of clients that write
    Reader,         \* the set of clients that read; some may do both
    Kinds           \* the kinds of reads: "Read", "SyncedRead" or "ReadBehindWrite"

VARIABLES
    clients,        \* clients[c]: the operation that client c waits for, and its last answer, a record (see ClientsOK)
    written,        \* ghost: the commands that clients have written, each at most once
    shown           \* ghost: the largest number of transactions that any answer has shown so far

clientVars == <<clients, written, shown>>

allVars == <<vars, clientVars>>

-----------------------------------------------------------------------------
Client == Writer \cup Reader

Nothing == [kind |-> "Nothing"]

InitialClient ==
    [waits  |-> Nothing,    \* the operation that it waits for: a write, or a read that needs a write or a zxid
     zxid   |-> NoZxid,     \* the last zxid that it has seen
     answer |-> Nothing]    \* its last answer: the kind, the number of transactions that it shows, and
                            \* the number that any answer had shown when the client asked

ClientsInit ==
    /\ Init
    /\ clients = [c \in Client |-> InitialClient]
    /\ written = {}
    /\ shown = 0

\* Does server n serve clients?  It must lead, or follow an established leader.
Serves(n) == nodes[n].phase = "Broadcast"

\* The server to which n forwards requests; itself, if it leads.
Leader(n) == nodes[n].leader

\* The zxid of the last transaction that server n has delivered.
DeliveredZxid(n) == ZxidAt(nodes[n].history, nodes[n].lastCommitted)

\* Has server n delivered everything that client c has seen?  Only then may it serve the client.  Replaceable.
Knows(n, c) == ~Precedes(DeliveredZxid(n), clients[c].zxid)

IsIdle(c) == clients[c].waits = Nothing

\* Client c sends an operation to server n, and waits.
Wait(c, n, kind, zxid) ==
    clients' = [clients EXCEPT ![c].waits = [kind |-> kind, server |-> n, zxid |-> zxid, floor |-> shown]]

\* Client c receives an answer of this kind, which shows this number of transactions.
Answered(c, kind, count, zxid, floor) ==
    /\ clients' = [clients EXCEPT ![c] = [waits |-> Nothing, zxid |-> zxid,
                                          answer |-> [kind |-> kind, count |-> count, floor |-> floor]]]
    /\ shown' = Max(shown, count)
    /\ UNCHANGED <<vars, written>>

\* Client c receives the transactions that server n has delivered.
Read(c, n, kind, floor) ==
    Answered(c, kind, nodes[n].lastCommitted, DeliveredZxid(n), floor)

-----------------------------------------------------------------------------
\* The steps of clients.

\* Client c writes a command through server n, which forwards it to the leader.  With the kind
\* ReadBehindWrite, a read follows.
Write(c, n, command, kind) ==
    /\ IsIdle(c) /\ Serves(n) /\ Knows(n, c)
    /\ command \notin written
    /\ ClientRequest(Leader(n), command)
    /\ Wait(c, n, kind, LastZxid(nodes'[Leader(n)].history))
    /\ written' = written \cup {command}
    /\ UNCHANGED shown

\* The kinds of writes of a client.
WriteKinds(c) ==
    (IF c \in Writer THEN {"Write"} ELSE {}) \cup (IF c \in Reader THEN Kinds \cap {"ReadBehindWrite"} ELSE {})

\* Can server n answer a write?  It must have delivered it.  Replaceable.
IsWritten(n, zxid) == \E t \in Range(Delivered(nodes[n])) : t.zxid = zxid

\* Client c learns that its command is written.
WriteAnswered(c) ==
    LET w == clients[c].waits
    IN  /\ w.kind = "Write"
        /\ IsWritten(w.server, w.zxid)
        /\ Answered(c, "Write", CountUpTo(nodes[w.server].history, w.zxid), w.zxid, w.floor)

\* Client c reads from server n's copy (section 4.4).
ReadLocally(c, n) ==
    /\ IsIdle(c) /\ Serves(n) /\ Knows(n, c)
    /\ Read(c, n, "Read", shown)

\* For client c, server n asks its leader for the last zxid that it has proposed (section 4.4, sync).  The
\* leader does not check whether it still leads.
Sync(c, n) ==
    LET p == Leader(n)
    IN  /\ IsIdle(c) /\ Serves(n) /\ Knows(n, c)
        /\ p = n \/ {<<n, p>>, <<p, n>>} \subseteq DOMAIN network
        /\ p = nodes[p].leader /\ Serves(p)
        /\ Wait(c, n, "SyncedRead", LastZxid(nodes[p].history))
        /\ UNCHANGED <<vars, written, shown>>

\* Can a server answer a waiting read?  It must have delivered everything up to the leader's zxid, or the
\* client's write.  For a write, the zxid alone is not enough, because the write may be lost.  Replaceable.
HasCaughtUp(w) ==
    CASE w.kind = "SyncedRead"      -> ~Precedes(DeliveredZxid(w.server), w.zxid)
      [] w.kind = "ReadBehindWrite" -> IsWritten(w.server, w.zxid)

\* Client c receives the answer of its read, when its server is ready.
ReadAnswered(c) ==
    LET w == clients[c].waits
    IN  /\ w.kind \in {"SyncedRead", "ReadBehindWrite"}
        /\ Serves(w.server) /\ Knows(w.server, c)
        /\ HasCaughtUp(w)
        /\ Read(c, w.server, w.kind, w.floor)

\* Client c stops waiting.  It does not know whether its write will be delivered.
GiveUp(c) ==
    /\ ~IsIdle(c)
    /\ clients' = [clients EXCEPT ![c].waits = Nothing]
    /\ UNCHANGED <<vars, written, shown>>

\* The steps of Zab without clients.  Only clients send commands.
ZabNext ==
    /\ \/ \E n \in Node : Timeout(n) \/ Restart(n)
       \/ \E n, p \in Node : Elect(n, p)
       \/ \E m \in Arriving : Receive(m)
       \/ \E n, p \in Node : Disconnect(n, p)
       \/ \E n \in Node : ReadIndex(n) \/ \E index \in 1..Length(nodes[n].history) : Compact(n, index)
    /\ UNCHANGED clientVars

ClientsNext ==
    \/ ZabNext
    \/ \E c \in Client : \E n \in Node, command \in Command, kind \in WriteKinds(c) : Write(c, n, command, kind)
    \/ \E c \in Client : WriteAnswered(c) \/ ReadAnswered(c) \/ GiveUp(c)
    \/ "Read" \in Kinds /\ \E c \in Reader, n \in Node : ReadLocally(c, n)
    \/ "SyncedRead" \in Kinds /\ \E c \in Reader, n \in Node : Sync(c, n)

ClientsSpec == ClientsInit /\ [][ClientsNext]_allVars

-----------------------------------------------------------------------------
\* The guarantees for clients.

ClientsOK ==
    /\ DOMAIN clients = Client
    /\ written \subseteq Command
    /\ shown \in 0..Len(committed)
    /\ \A c \in Client :
          /\ clients[c].zxid \in Zxid
          /\ clients[c].waits = Nothing \/ clients[c].waits \in
                [kind : {"Write", "SyncedRead", "ReadBehindWrite"}, server : Node, zxid : Zxid, floor : Nat]
          /\ clients[c].answer = Nothing \/ clients[c].answer \in
                [kind : {"Write", "Read", "SyncedRead", "ReadBehindWrite"}, count : Nat, floor : Nat]

\* Sequential consistency.  Transactions are delivered in one order.  A write has its place in this order, and
\* a read comes after the last transaction that it shows.  This respects the order of each client's operations
\* if no answer shows less than the client's previous answer, and if the answer to a write shows more.
SequentiallyConsistent ==
    [][\A c \in Client : LET before == clients[c].answer  after == clients'[c].answer IN
          after # before /\ before # Nothing =>
              IF after.kind = "Write" THEN after.count > before.count ELSE after.count >= before.count]_allVars

\* Linearizability of the answers of one kind.  In addition, an operation comes after all operations that were
\* answered before it began.  So no answer may show less than one of those, and the answer to a write must
\* show more.
Linearizable(kind) ==
    \A c \in Client : clients[c].answer.kind = kind =>
        IF kind = "Write" THEN clients[c].answer.count > clients[c].answer.floor
                          ELSE clients[c].answer.count >= clients[c].answer.floor

WritesLinearizable == Linearizable("Write")
LocalReadsLinearizable == Linearizable("Read")
SyncedReadsLinearizable == Linearizable("SyncedRead")
ReadsBehindWritesLinearizable == Linearizable("ReadBehindWrite")
=============================================================================
