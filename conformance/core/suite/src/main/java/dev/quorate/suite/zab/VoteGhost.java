package dev.quorate.suite.zab;

import dev.quorate.core.NodeId;
import dev.quorate.zab.election.Node;
import dev.quorate.zab.election.Stand;
import dev.quorate.zab.election.State;
import dev.quorate.zab.election.Vote;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.pcollections.HashTreePSet;
import org.pcollections.PSet;

/**
 * The ghost variables of {@code FastLeaderElection.tla}.
 *
 * @param allVotes all votes ever cast
 * @param allLeaders all servers that ever led
 */
record VoteGhost(PSet<Stand> allVotes, PSet<Stand> allLeaders) {
    /** Nobody has voted or led. */
    static final VoteGhost INITIAL = new VoteGhost(HashTreePSet.empty(), HashTreePSet.empty());

    /** The spec's Step: records the vote of server n, and whether it leads. */
    @SuppressWarnings("ReferenceEquality")
    VoteGhost after(NodeId n, Node s) {
        if (s.vote().isEmpty() || s.state() == State.FOLLOWING) {
            return this;
        }
        Stand stand = new Stand(n, s.round(), s.vote().get());
        PSet<Stand> votes = s.state() == State.LOOKING ? allVotes.plus(stand) : allVotes;
        PSet<Stand> leaders = s.state() == State.LEADING ? allLeaders.plus(stand) : allLeaders;
        return votes == allVotes && leaders == allLeaders ? this : new VoteGhost(votes, leaders);
    }

    /** The servers that have cast a vote in a round. */
    Set<NodeId> voters(List<NodeId> servers, long round, Vote vote) {
        return servers.stream()
                .filter(server -> allVotes.contains(new Stand(server, round, vote)))
                .collect(Collectors.toSet());
    }

    /** Whether a vote's leader has cast it, in any round. */
    boolean isFromItsLeader(Vote vote) {
        return allVotes.stream()
                .anyMatch(stand ->
                        stand.server().equals(vote.leader()) && stand.vote().equals(vote));
    }
}
