----------------------------- MODULE RaftCauses ------------------------------
(***************************************************************************)
(* Properties of RaftComplete that fail at the cause of a fault. The harm, *)
(* such as a stale read, often needs two more elections, which no model    *)
(* has room for.                                                           *)
(***************************************************************************)
EXTENDS RaftComplete

\* No member has answered a round that has not begun.
AnswersFollowRounds ==
    \A n \in Node : \A p \in DOMAIN nodes[n].leading.acked : nodes[n].leading.acked[p] <= nodes[n].leading.round

\* An answer only repeats a round of its own term.
RoundsStayInTerm ==
    [][\A m \in network' \ network :
          m.type = "AppendEntriesReply" /\ m.round > 0 =>
             \E asked \in network :
                /\ asked.type \in {"AppendEntries", "InstallSnapshot"}
                /\ asked.to = m.from /\ asked.term = m.term /\ asked.round = m.round]_vars
=============================================================================
