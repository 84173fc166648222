------------------------------ MODULE TraceLog ------------------------------
(***************************************************************************)
(* The log of an implementation, as a trace spec sees it. Lines are        *)
(* numbered from 1, without the header. A line contains an event and its   *)
(* result: the new state of the node, and the messages that the node sent. *)
(* The module works for any protocol, and all trace specs extend it.       *)
(*                                                                         *)
(* Quorate evaluates the operators in Java, in the class                   *)
(* dev.quorate.harness.validation.TraceOperators, which reads the log. The *)
(* definitions here only say what the operators mean. Most of them cannot  *)
(* be evaluated as they are written. So without a log, a check fails, and  *)
(* does not report that an empty log is a behaviour.                       *)
(***************************************************************************)
EXTENDS Naturals, Sequences

\* The nodes of the cluster, as strings: those of the header, and those that join later. The name
\* of a node that joins later contains an @.
LogCluster == CHOOSE nodes : TRUE

\* The same nodes as a sequence, in the order of their names.
LogOrder == CHOOSE nodes : TRUE

\* The nodes of the header.
LogFounders == CHOOSE nodes : TRUE

\* A constant of the cluster, if the header has one with this name.
LogConstant(name, otherwise) == otherwise

\* The commands that a snapshot keeps: all of them. If the header has the constant MaxSessions, the
\* log belongs to a store with sessions. Then the snapshot keeps one command: a reference to the
\* store's state.
LogCondensed(commands) == commands

\* The number of lines.
LogLength == CHOOSE length : TRUE

\* The event of a line, a record with a `type`. It is [type |-> "Init"] where the cluster starts.
LogEvent(line) == CHOOSE event : TRUE

\* The set of messages that the node sends in this event.
LogSent(line) == CHOOSE messages : TRUE

\* The states of all nodes after a line's event: `before`, with the changes of this line. A line
\* contains everything that differs from the previous line of its node.
LogNodes(line, before) == CHOOSE states : TRUE

\* Whether a later line of the same run receives a message.
ReceivedLater(line, m) ==
    \E later \in line + 1..LogLength :
        /\ "message" \in DOMAIN LogEvent(later)
        /\ LogEvent(later).message = m
        /\ \A i \in line + 1..later : LogEvent(i).type # "Init"

\* The messages in `network` and in `sent` that a later line of the same run receives. For a network
\* that is a set, and may lose any message.
InFlight(line, network, sent) == {m \in network \cup sent : ReceivedLater(line, m)}

\* The same for a network of FIFO channels, a function from pairs of nodes to sequences. Each
\* channel keeps its messages up to the first one that no later line of the run receives. This
\* message stays and blocks the ones behind it. So with the whole channel, no line would have
\* another explanation.
\*
\* A trace spec needs no step in which a connection breaks, although the log does not contain such
\* steps. Take a behaviour with broken connections, and leave these steps out. Every channel that
\* was open is still open, with the same messages. The reason is that a break only closes channels,
\* and messages on a closed channel are lost. A message that opens a channel replaces its contents,
\* and needs at most the opposite channel to be open. So every message that was received can still
\* be received. No other guard of a protocol looks at the network.
InFlightInOrder(line, network) ==
    [channel \in DOMAIN network |->
        LET sequence == network[channel]
            Stuck(i) == ~ReceivedLater(line, sequence[i])
        IN  IF \E i \in 1..Len(sequence) : Stuck(i)
            THEN SubSeq(sequence, 1, CHOOSE i \in 1..Len(sequence) : Stuck(i) /\ \A j \in 1..i - 1 : ~Stuck(j))
            ELSE sequence]

\* The greatest element of a set of numbers. This definition takes quadratic time, too much for a
\* long log. In Java, the operator takes constant time, because sets are kept sorted.
LogLast(S) == CHOOSE i \in S : \A j \in S : j <= i

\* Equality. The Java operator can compare any two values, so a value of another type in a log is a
\* difference, and not an error.
Same(one, other) == one = other
=============================================================================
