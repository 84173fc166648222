------------------------- MODULE TraceRaftComplete --------------------------
(***************************************************************************)
(* Definitions for checking a log of RaftComplete.  The rest of the trace  *)
(* spec is generated from Next, in the form of TraceRaft.tla.              *)
(***************************************************************************)
EXTENDS RaftComplete, TraceLog

\* For MaxBatch and Window: the value in the log's header, or else that of the Java code.
LogMaxBatch == LogConstant("MaxBatch", 8)
LogWindow == LogConstant("Window", 32)

\* For RaftByteLimits: the limits of a server.  In a log, a command is a string.
LogSize(command) == Len(command)
LogBatchBytes == 1048576
LogWindowBytes == 8388608
=============================================================================
