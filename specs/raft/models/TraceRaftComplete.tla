------------------------- MODULE TraceRaftComplete --------------------------
(***************************************************************************)
(* Definitions for checking a log of RaftComplete.  The rest of the trace  *)
(* spec is generated from Next, in the form of TraceRaft.tla.              *)
(***************************************************************************)
EXTENDS RaftComplete, TraceLog

\* For MaxBatch and Window: the value in the log's header, or else that of the Java code.
LogMaxBatch == LogConstant("MaxBatch", 8)
LogWindow == LogConstant("Window", 32)

\* For RaftByteLimits: the limits of a server.  In a log, a command is a string.  A scenario may
\* call some commands large instead.
LogSize(command) == IF Large = {} THEN Len(command) ELSE IF command \in Large THEN 1 ELSE 0
LogBatchBytes == IF Large = {} THEN 1048576 ELSE 1
LogWindowBytes == IF Large = {} THEN 8388608 ELSE 2
=============================================================================
