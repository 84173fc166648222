------------------------------ MODULE Rosters -------------------------------
(***************************************************************************)
(* How the servers of a Raft cluster agree on which data folder of a       *)
(* server may connect.  Each keeps a roster in a file beside its log, and  *)
(* tells the others what is in it.  It cannot be in the log, because it    *)
(* decides who may send and receive the log.                               *)
(*                                                                         *)
(* Only leaders decide.  But a decision may wait in a hanging write, or on *)
(* a server that is down, until later leaders have decided the opposite.   *)
(* So it carries its leader's term, as a proposal of Paxos its ballot, and *)
(* nobody relies on it before a majority has saved it.                     *)
(*                                                                         *)
(* The spec follows the entry of one server, the guest.  Of Raft, only the *)
(* committed roles are left.                                               *)
(*                                                                         *)
(* The Java class is dev.quorate.server.members.Membership.  It is not     *)
(* checked against this spec; the simulation of whole servers tests it for *)
(* the same two properties.                                                *)
(***************************************************************************)
EXTENDS FiniteSets, Naturals

CONSTANTS
    Node,           \* the other servers
    LastFolder      \* the guest's data folders are 1..LastFolder

VARIABLES
    nodes,          \* nodes[n]: see Init
    told,           \* all entries that were ever saved.  A notice with any of them may still arrive
    term,           \* the term of the latest leader
    voters,         \* the other servers that vote
    guest,          \* the guest's role, and the folder that has this role
    removedIn       \* ghost: the term in which the operator was told of a removal that nobody has taken back; or 0

vars == <<nodes, told, term, voters, guest, removedIn>>

Removed == 0        \* in place of a folder
Out == [role |-> "Out", folder |-> Removed]
Founder == [folder |-> 1, generation |-> 1, decidedIn |-> 0]

\* Replaceable.
IsNewer(a, b) == a.decidedIn > b.decidedIn \/ (a.decidedIn = b.decidedIn /\ a.generation > b.generation)

\* The majorities if S and a guest in this role vote.  The guest is left out: those who refuse it cannot hear it.
Quorums(S, role) ==
    LET one == IF role = "Voter" THEN 1 ELSE 0
    IN  {Q \in (SUBSET S) \ {{}} : 2 * (Cardinality(Q) + one) > Cardinality(S) + one}

IsIdle(n) == nodes[n].saving = nodes[n].saved

IsLatest(n) == nodes[n].leadsIn > 0 /\ nodes[n].leadsIn = term

\* The guest's role, as far as leader n knows.
Believed(n) == IF IsLatest(n) THEN guest ELSE nodes[n].stale

\* Will each of these majorities hear of what n has saved?  Replaceable.
IsSpread(n, quorums) == \A Q \in quorums : \E m \in Q : nodes[m].saved = nodes[n].saved

\* Is the entry that leader n has saved its own last decision?  Replaceable.
IsOwn(n) == nodes[n].saved.decidedIn = nodes[n].leadsIn

Lasts(n, S, role) == IsLatest(n) /\ IsIdle(n) /\ IsOwn(n) /\ IsSpread(n, Quorums(S, role))

\* May leader n make S the other voters?  Replaceable.
MayResize(n, S) == guest.role = "Voter" => guest.folder = nodes[n].saved.folder /\ Lasts(n, S, "Voter")

\* Leader n begins to save another entry.  The same folder keeps its generation.
Decide(n, folder) ==
    LET s == nodes[n]
        generation == s.saved.generation + IF folder = s.saved.folder THEN 0 ELSE 1
    IN  /\ s.leadsIn > 0 /\ IsIdle(n) /\ s.saved.decidedIn <= s.leadsIn
        /\ nodes' = [nodes EXCEPT ![n].saving = [folder |-> folder, generation |-> generation, decidedIn |-> s.leadsIn]]
        /\ removedIn' = IF folder # Removed /\ s.leadsIn >= removedIn THEN 0 ELSE removedIn
        /\ UNCHANGED <<told, term, voters, guest>>

-----------------------------------------------------------------------------
Init ==
    /\ nodes = [n \in Node |->
                  [saved   |-> Founder,     \* the guest's entry in its file
                   saving  |-> Founder,     \* the entry that it is writing; the same if none
                   leadsIn |-> 0,           \* the term in which it believes that it leads; or 0
                   stale   |-> Out]]        \* the guest's role when it was deposed
    /\ told = {Founder}
    /\ term = 0
    /\ voters = Node
    /\ guest = [role |-> "Voter", folder |-> Founder.folder]
    /\ removedIn = 0

\* Node n leads.  Earlier leaders may not notice, but their decisions lose to its own.  See VotersAreAccepted.
Elect(n) ==
    /\ term' = term + 1
    /\ nodes' = [m \in Node |-> IF m = n THEN [nodes[m] EXCEPT !.leadsIn = term', !.stale = Out]
                                ELSE IF IsLatest(m) THEN [nodes[m] EXCEPT !.stale = guest]
                                ELSE nodes[m]]
    /\ UNCHANGED <<told, voters, guest, removedIn>>

\* A leader accepts a new folder, or removes the guest.  As far as it knows, that harms no voter.  See
\* VotersAreAccepted.
Change(n, folder) == Believed(n) = Out /\ Decide(n, folder)

\* A leader decides again on the folder of a learner or voter, so that all earlier leaders are overruled.  See
\* VotersAreAccepted.
Confirm(n) == Believed(n) # Out /\ Believed(n).folder = nodes[n].saved.folder /\ Decide(n, nodes[n].saved.folder)

\* A notice arrives.  Entries only get newer, so what a majority has saved stays.  See RemovalsLast.
Hear(n, entry) ==
    /\ IsIdle(n) /\ IsNewer(entry, nodes[n].saved)
    /\ nodes' = [nodes EXCEPT ![n].saving = entry]
    /\ UNCHANGED <<told, term, voters, guest, removedIn>>

\* A write ends, however late.  Its entry has the term in which it was decided.  See VotersAreAccepted.
Save(n) ==
    /\ nodes' = [nodes EXCEPT ![n].saved = nodes[n].saving]
    /\ told' = told \cup {nodes[n].saving}
    /\ UNCHANGED <<term, voters, guest, removedIn>>

\* A write fails, because the disk is full or the process ends.  Nobody has relied on it.  See RemovalsLast.
Fail(n) ==
    /\ nodes' = [nodes EXCEPT ![n].saving = nodes[n].saved]
    /\ UNCHANGED <<told, term, voters, guest, removedIn>>

\* Raft makes any folder a learner, or takes the guest out.  No quorum needs it then.  See VotersAreAccepted.
Demote(to) ==
    /\ guest' = to
    /\ UNCHANGED <<nodes, told, term, voters, removedIn>>

\* The learner may vote.  No earlier leader can shut it out any more, and no later one will.  See VotersAreAccepted.
Promote(n) ==
    /\ guest = [role |-> "Learner", folder |-> nodes[n].saved.folder] /\ Lasts(n, voters, "Voter")
    /\ guest' = [guest EXCEPT !.role = "Voter"]
    /\ UNCHANGED <<nodes, told, term, voters, removedIn>>

\* Another server begins or ceases to vote.  The new majorities know enough to accept the guest.  See
\* VotersAreAccepted.  A removal is only promised to last while the voters stay.
Resize(n, S) ==
    /\ IsLatest(n) /\ S # {} /\ MayResize(n, S)
    /\ voters' = S /\ removedIn' = 0
    /\ UNCHANGED <<nodes, told, term, guest>>

\* The operator is told that the guest is removed.  No admission that came before can undo that.  See RemovalsLast.
\* A real leader may say so just after it was deposed.  Then its successor's unfinished admission may still win.
Acknowledge(n) ==
    /\ nodes[n].saved.folder = Removed /\ Lasts(n, voters, "Out")
    /\ removedIn' = term
    /\ UNCHANGED <<nodes, told, term, voters, guest>>

NonVoting == {Out} \cup [role : {"Learner"}, folder : 1..LastFolder]

Next ==
    \/ \E n \in Node :
          \/ Elect(n) \/ Confirm(n) \/ Save(n) \/ Fail(n) \/ Promote(n) \/ Acknowledge(n)
          \/ \E folder \in 0..LastFolder : Change(n, folder)
          \/ \E m \in Node : Resize(n, IF m \in voters THEN voters \ {m} ELSE voters \cup {m})
          \/ \E entry \in told : Hear(n, entry)
    \/ \E to \in NonVoting : Demote(to)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
\* Whichever majority is left will agree on this folder, whatever is still being written or sent.
Prevails(folder, role) ==
    LET rivals == {entry \in told \cup {nodes[n].saving : n \in Node} : entry.folder # folder}
    IN  \A Q \in Quorums(voters, role) : \E n \in Q : \A rival \in rivals : IsNewer(nodes[n].saved, rival)

VotersAreAccepted == guest.role = "Voter" => Prevails(guest.folder, "Voter")

RemovalsLast == removedIn > 0 => Prevails(Removed, "Out")

=============================================================================
