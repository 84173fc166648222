------------------------- MODULE MCRaftReplacedFocus -------------------------
(***************************************************************************)
(* A given sequence of events in which Third loses its disk.               *)
(***************************************************************************)
EXTENDS MCRaftFocus, MCRaftReplaced

ThirdReplaced == FocusNext \/ (Quick = {} /\ Replaces /\ event'.node = Third /\ Clocks)

ReplacedFocusSpec == LeaseInit /\ [][ThirdReplaced]_leaseVars

\* First may remove Third.  Second may remove First and Third, and add Third again.
ThirdIsReplaced(n, member, as) ==
    \/ n = First /\ member = Third /\ as = "Removed"
    \/ n = Second /\ member = First /\ as = "Removed"
    \/ n = Second /\ member = Third

-----------------------------------------------------------------------------
\* First leads in term 1, removes Fifth, and adds it again as a voter.  The old server of Fifth answers, and
\* then loses its disk.  Second is the only other server that receives the command after the change.  Then
\* Third starts an election.

FifthIsAddedAgain(n, member, as) ==
    /\ n = First
    /\ member = Fifth
    /\ LastIndex(nodes[First].log) = IF as = "Removed" THEN 1 ELSE 2

\* Does First believe that Fifth has entries that it has lost?
IsDeceived ==
    /\ Fifth \in DOMAIN nodes[First].leading.matchIndex
    /\ nodes[First].leading.matchIndex[Fifth] > LastIndex(nodes[Fifth].log)

FifthIsCounted(m) ==
    LET last == LastIndex(nodes[First].log)
    IN  /\ m.type = "AppendEntries" => m.entries # <<>>
        /\ \/ Elects(m) /\ last = 0 /\ Between(m, {First}, {Second, Third})
           \/ Elects(m) /\ last = 4 /\ Between(m, {Third}, {Fourth, Fifth})
           \/ ~Elects(m) /\ Between(m, {First}, {Second}) /\ (last <= 2 \/ IsDeceived)
           \/ ~Elects(m) /\ Between(m, {First}, {Third}) /\ last <= 3 /\ (m.from = Third => m.matchIndex <= 2)
           \/ ~Elects(m) /\ Between(m, {First}, {Fifth}) /\ last = 4 /\ ~IsDeceived

FifthReplaced == FocusNext \/ (Quick = {} /\ Replaces /\ event'.node = Fifth /\ Clocks)

FifthReplacedSpec == LeaseInit /\ [][FifthReplaced]_leaseVars

\* First starts the first election.  Third starts one when First has committed the command.
FirstThenThird(n) ==
    \/ n = First /\ nodes[First].currentTerm = 0
    \/ n = Third /\ nodes[First].commitIndex = 4
=============================================================================
