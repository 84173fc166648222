--------------------------- MODULE MCRaftClients ----------------------------
(***************************************************************************)
(* Raft with a client that sends one command, and may stop waiting.  The   *)
(* client does not know what happens to the command after that.  These     *)
(* models show that it may still be committed later, or never.             *)
(***************************************************************************)
EXTENDS MCRaft

CONSTANT TheCommand     \* the client's command; other commands are other clients'

VARIABLE client         \* "idle", "waiting", "timedOut" or "retried"

clientVars == <<nodes, network, committed, client, event>>

ClientView == <<nodes, network, committed, client>>

ClientInit ==
    /\ MCInit
    /\ client = "idle"

\* The client sends its command once, and may give up at any time.
ClientNext ==
    \/ /\ MCNext
       /\ CASE event'.type # "ClientRequest" -> client' = client
            [] event'.command # TheCommand   -> client' = client
            [] OTHER                         -> client = "idle" /\ client' = "waiting"
    \/ /\ client = "waiting"
       /\ client' = "timedOut"
       /\ event' = [type |-> "ClientTimeout", command |-> TheCommand]
       /\ UNCHANGED vars

\* The same, but after giving up, the client sends its command once more, because it does not know
\* the outcome.
RetryNext ==
    \/ ClientNext
    \/ /\ client = "timedOut"
       /\ client' = "retried"
       /\ \E n \in Node :
             ClientRequest(n, TheCommand) /\ event' = [type |-> "ClientRequest", node |-> n, command |-> TheCommand]

RetrySpec == ClientInit /\ [][RetryNext]_clientVars

ClientSpec == ClientInit /\ [][ClientNext]_clientVars

-----------------------------------------------------------------------------
InSomeLog == \E n \in Node : \E i \in DOMAIN nodes[n].log : nodes[n].log[i].command = TheCommand

IsCommitted == \E i \in DOMAIN committed : committed[i].command = TheCommand

\* The client gave up before anything was committed, and now its command is committed.
NeverCommittedAfterTimeout ==
    [][~(client = "timedOut" /\ ~IsCommitted /\ IsCommitted')]_clientVars

\* The client gave up, and its command is gone from every log, because another entry took its place.
NeverOverwrittenAfterTimeout ==
    ~(client = "timedOut" /\ ~InSomeLog /\ committed # <<>>)

\* The indices at which the client's command is committed.
Places == {i \in DOMAIN committed : committed[i].command = TheCommand}

\* A repeated command is applied only once.
NeverAppliedTwice == Cardinality(Places) <= 1
=============================================================================
