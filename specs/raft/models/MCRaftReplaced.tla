--------------------------- MODULE MCRaftReplaced ---------------------------
(***************************************************************************)
(* RaftComplete with servers that lose their disk.                         *)
(***************************************************************************)
EXTENDS MCRaftCompleteFaults

\* A server begins with an empty disk.
Replaces ==
    \E n \in Node, term \in 0..MaxTerm :
        Replace(n, term) /\ event' = [type |-> "Replace", node |-> n, term |-> term]

\* No node can know when it may be replaced.  So this is a condition of the model, not of the action.
Careful == event'.type = "Replace" => MayReplace(event'.node, event'.term)

ReplacedSpec == MCInit /\ [][MCNext \/ Replaces]_mcVars

\* A follower has the entries that a leader learns about.  MatchedIsHeld says more, but it is also false in
\* the states that Careful excludes.
AnswersAreTrue ==
    [][\A n \in Leaders :
          LET before == nodes[n].leading.matchIndex
              after == nodes'[n].leading.matchIndex
          IN  \A p \in DOMAIN before \cap DOMAIN after :
                 after[p] > before[p] /\ nodes[p].currentTerm = nodes[n].currentTerm => LastIndex(nodes[p].log) >= after[p]]_vars

\* A term only goes back with the disk.  A server with an empty disk begins in a term that permits this.
\* TermMonotonic says the same, but it is also false in the steps that Careful excludes.
TermGoesWithDisk ==
    [][\A n \in Node :
          LET term == nodes'[n].currentTerm
          IN  term >= nodes[n].currentTerm \/ (MayReplace(n, term) /\ Replace(n, term)) \/ ~Careful]_mcVars

-----------------------------------------------------------------------------
\* Planted faults, for MayReplace.

\* The server comes back at once, while it is still a member.
StillMember(n, term) == ~HasMessages(n)

\* It comes back when a leader has begun to remove it.
BeforeCommitted(n, term) ==
    /\ \E p \in Leaders : nodes[p].currentTerm <= term /\ n \notin Members(Configuration(nodes[p]))
    /\ ~HasMessages(n)

\* Messages of the old server still arrive.
OldMessagesCount(n, term) == IsRemoved(n, term)

\* Planted fault, for IsAddedAgain or CouldElectStale: the logs of the other nodes are not checked.
NobodyLooks(n, term) == FALSE

\* Planted fault, for Blank: the server begins in term 0.
InNoTerm(term) == InitialNode

\* Planted fault, for HasCaughtUp: an empty node becomes a voter.
AnyNode(s, p) == TRUE
=============================================================================
