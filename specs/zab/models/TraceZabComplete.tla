-------------------------- MODULE TraceZabComplete --------------------------
(***************************************************************************)
(* Definitions for checking a log of ZabComplete.  The rest of the trace   *)
(* spec is generated from Next, in the form of TraceRaft.tla.  The log has *)
(* the decisions of the election's oracle.                                 *)
(***************************************************************************)
EXTENDS ZabComplete, TraceLog

CONSTANT Large      \* the commands that a scenario calls large

\* For MaxBatch: the value in the log's header, or else that of the Java code.
LogMaxBatch == LogConstant("MaxBatch", 10)

\* For Window and SizeOf, likewise.
LogWindow == LogConstant("Window", 1)
LogSize(command) == Len(command)

\* For IsLarge: the limit of the Java code.  In a log, a command is a string.
IsLong(command) == Len(command) >= 65536 \/ command \in Large

\* Replaces this action of Next.  The epochs that the other servers have accepted are not checked,
\* because a log may have their lines in another order.
LogNext == \E n \in Node, epoch \in Nat : nodes[n].currentEpoch <= epoch /\ Replace(n, epoch)
=============================================================================
