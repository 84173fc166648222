--------------------------- MODULE MCRaftFounders ----------------------------
(***************************************************************************)
(* RaftComplete with three founders, and without a script.                 *)
(***************************************************************************)
EXTENDS MCRaftComplete

\* An election begins with three messages in flight: the answer to a pre-vote, and two requests for
\* votes. At all other times, there are at most two.
FewInFlight ==
    \/ Cardinality(network) <= 2
    \/ \E answer \in network :
          /\ answer.type = "PreVoteReply" /\ answer.granted
          /\ \A m \in network \ {answer} : m.type = "RequestVote" /\ m.from = answer.to /\ m.term = answer.term + 1
=============================================================================
