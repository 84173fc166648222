---------------------- MODULE TraceMultiPaxosComplete -----------------------
(***************************************************************************)
(* Definitions for checking a log of MultiPaxosComplete.  The rest of the  *)
(* trace spec is generated from Next, in the form of TraceRaft.tla.        *)
(***************************************************************************)
EXTENDS MultiPaxosComplete, TraceLog

\* For Window: the value in the log's header, or else that of the Java code.
LogWindow == LogConstant("Window", 1024)

\* For WindowOf: that of a server. A scenario may call some commands large instead.
LogWindowOf(command) ==
    IF command \in Large THEN (Window + 2) \div 3 ELSE Min(Window, 1 + 2097152 \div Max(Len(command), 1))

\* For Command: any text but the no-op's.
ClientText == STRING \ {"NoOp"}

\* Replaces this action of Next.  The ballots that the other nodes have seen are not checked,
\* because a log may have their lines in another order.
LogNext == \E n \in Node, ballot \in Ballot : Replace(n, ballot)
=============================================================================
