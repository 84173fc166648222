--------------------------- MODULE RaftMembership ---------------------------
(***************************************************************************)
(* Membership changes, one node at a time.                                 *)
(*                                                                         *)
(* Source: D. Ongaro's thesis, chapter 4, with the fix from "bug in        *)
(* single-server membership changes" (raft-dev, 10 July 2015). Without the *)
(* fix, a new leader may change a configuration that its predecessor has   *)
(* changed in another way, and quorums of the two new configurations need  *)
(* not intersect.                                                          *)
(*                                                                         *)
(* Joint consensus (section 4.3), which allows arbitrary changes, is left  *)
(* out. It would need two quorums wherever one is needed now, and a        *)
(* sequence of single changes leads to the same result.                    *)
(*                                                                         *)
(* A node is one disk. If the disk is lost, the node takes no more steps,  *)
(* and the cluster removes it. A new disk is another element of Node, as   *)
(* in etcd and in Kafka (KIP-853). No configuration names it before it is  *)
(* added, so until then it does not stand for election (MayStand).         *)
(***************************************************************************)
EXTENDS RaftByteLimits

\* Has a leader committed an entry of its own term? A change that an earlier leader started is
\* then either committed or will never be. Replaceable.
IsEstablished(s) == HasCommittedInTerm(s)

\* May a leader start a change? The previous change must be committed (thesis, section 4.1).
MayChange(s) ==
    /\ s.role = "Leader"
    /\ s.leading.transferee = None
    /\ LastChange(s.log, LastIndex(s.log)) <= s.commitIndex
    /\ IsEstablished(s)

\* May node p become a voter? As long as it lacks much of the log, the leader might need its vote
\* for a quorum, and commit nothing for a long time (thesis, section 4.2.1). If the log is short,
\* and has few bytes and no snapshot, even an empty node may. Replaceable.
HasCaughtUp(s, p) ==
    LET matched == IF p \in DOMAIN s.leading.matchIndex THEN s.leading.matchIndex[p] ELSE 0
    IN  /\ LastIndex(s.log) - matched <= Window
        /\ LacksFewBytes(s.log, matched, s.commitIndex)

\* The values that a leader keeps for each member, after the members have changed.
ForMembers(n, s, function, default) ==
    [p \in Members(Configuration(s)) \ {n} |-> IF p \in DOMAIN function THEN function[p] ELSE default]

\* An administrator asks leader n to make p a voter or a learner, or to remove it. Safe because any
\* quorum of the old configuration shares a node with any quorum of the new one, and no rival change
\* can take effect: n has committed the previous change, and an entry of its own term. The change
\* ends all leases, because other nodes may now form a quorum. See OneChangeAtATime, ElectionSafety
\* and LeaderCompleteness.
ChangeMembership(n, p, as) ==
    LET old == nodes[n]
        configuration == With(Configuration(old), p, as)
        s == [old EXCEPT !.log.entries = Append(@, [type          |-> "Change",
                                                    term          |-> old.currentTerm,
                                                    configuration |-> configuration])]
    IN  /\ MayChange(old)
        /\ configuration # Configuration(old)
        /\ configuration.voters # {}
        /\ as = "Voter" => HasCaughtUp(old, p)
        /\ Step(n, AdvanceCommitIndex(n,
                      [s EXCEPT !.leading.nextIndex = ForMembers(n, s, @, LastIndex(old.log) + 1),
                                !.leading.matchIndex = ForMembers(n, s, @, 0),
                                !.leading.acked = ForMembers(n, s, @, 0),
                                !.leading.active = @ \cap Members(configuration),
                                !.leading.expired = s.leading.round]), {})
=============================================================================
