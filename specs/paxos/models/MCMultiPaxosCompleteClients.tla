--------------------- MODULE MCMultiPaxosCompleteClients --------------------
(***************************************************************************)
(* Multi-Paxos with a client that sends one command and may time out.      *)
(* After that, the client cannot know whether its command will be          *)
(* committed. These models show that both can happen.                      *)
(***************************************************************************)
EXTENDS MCMultiPaxosComplete

CONSTANT TheCommand     \* the client's command; all other commands belong to other clients

VARIABLE client         \* "idle", "waiting" or "timedOut"

clientVars == <<nodes, network, committed, reads, client, event>>

ClientView == <<nodes, network, committed, reads, client>>

ClientInit ==
    /\ MCInit
    /\ client = "idle"

\* The client sends its command once, and may give up at any time after that.
ClientNext ==
    \/ /\ MCNext
       /\ CASE event'.type # "ClientRequest" -> client' = client
            [] event'.command # TheCommand   -> client' = client
            [] OTHER                         -> client = "idle" /\ client' = "waiting"
    \/ /\ client = "waiting"
       /\ client' = "timedOut"
       /\ event' = [type |-> "ClientTimeout", command |-> TheCommand]
       /\ UNCHANGED vars

ClientSpec == ClientInit /\ [][ClientNext]_clientVars

-----------------------------------------------------------------------------
IsCommitted == \E i \in DOMAIN committed : committed[i] = TheCommand

\* The client has timed out before its command was committed, and now the command is committed.
NeverCommittedAfterTimeout ==
    [][~(client = "timedOut" /\ ~IsCommitted /\ IsCommitted')]_clientVars

\* The client has timed out. Its command is in no log and in no message any more, because another
\* command took its place.
NeverLostAfterTimeout ==
    ~(client = "timedOut" /\ ~IsKnown(TheCommand) /\ committed # <<>>)
=============================================================================
