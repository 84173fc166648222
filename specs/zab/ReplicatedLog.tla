--------------------------- MODULE ReplicatedLog ---------------------------
(***************************************************************************)
(* A replicated state machine, and nothing else: a log that only grows,    *)
(* and replicas that apply prefixes of it.  There is one log, so all       *)
(* replicas apply the same commands in the same order.                     *)
(*                                                                         *)
(* After F. B. Schneider, "Implementing Fault-Tolerant Services Using the  *)
(* State Machine Approach" (ACM Computing Surveys 22(4), 1990), section 3. *)
(*                                                                         *)
(* A protocol refines this module if two of its expressions only change as *)
(* Next allows: its committed commands, which are `log`, and the committed *)
(* commands that each node knows, which are `applied`.  This module does   *)
(* not say how the replicas agree on the next command.                     *)
(***************************************************************************)
EXTENDS Naturals, Sequences

CONSTANTS
    Replica,    \* the set of replicas
    Command     \* the set of commands

VARIABLES
    log,        \* the sequence of commands that have been chosen
    applied     \* applied[r]: the sequence of commands that replica r has applied

vars == <<log, applied>>

TypeOK ==
    /\ log \in Seq(Command)
    /\ applied \in [Replica -> Seq(Command)]

Init ==
    /\ log = <<>>
    /\ applied = [r \in Replica |-> <<>>]

\* Replica r applies more of the log. The log may grow in the same step, because a leader often
\* chooses a command and learns of this at once. Safe because chosen commands keep their places, and
\* r only applies the log. See Agreement.
Apply(r) ==
    /\ Len(log') >= Len(log)
    /\ SubSeq(log', 1, Len(log)) = log
    /\ \A i \in DOMAIN log' : log'[i] \in Command
    /\ \E i \in Len(applied[r])..Len(log') :
          applied' = [applied EXCEPT ![r] = SubSeq(log', 1, i)]

\* Replica r forgets the commands that it has applied, except those in a snapshot, and will apply
\* them again. Safe because this does not change the log. See Agreement.
Restart(r) ==
    /\ \E i \in 0..Len(applied[r]) : applied' = [applied EXCEPT ![r] = SubSeq(@, 1, i)]
    /\ UNCHANGED log

Next == \E r \in Replica : Apply(r) \/ Restart(r)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
IsPrefix(s, t) == Len(s) <= Len(t) /\ s = SubSeq(t, 1, Len(s))

\* The guarantee for users: of any two replicas, one has applied a prefix of the commands
\* of the other.
Agreement ==
    \A r, s \in Replica :
        IsPrefix(applied[r], applied[s]) \/ IsPrefix(applied[s], applied[r])
=============================================================================
