package dev.quorate.server.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.core.LinearizableReads.Rounds;
import dev.quorate.core.NodeId;
import dev.quorate.server.turns.Service;
import dev.quorate.server.wire.Decoder;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** The first of five servers leads. It reaches only the second, and the third is dead. */
class StalledLeaderCheckTest {
    private static final NodeId LEADER = new NodeId("1");
    private static final NodeId FOLLOWER = new NodeId("2");
    private static final NodeId FOURTH = new NodeId("4");
    private static final NodeId FIFTH = new NodeId("5");

    private final Set<NodeId> voters = new HashSet<>(Set.of(LEADER, FOLLOWER, new NodeId("3"), FOURTH, FIFTH));
    private final Map<NodeId, StalledLeaderCheck> servers = new HashMap<>();
    private boolean fifthCanHelp = true;
    private boolean fifthCommits;
    private boolean leaderCommits;
    private boolean clientsWrite = true;
    private long millis;

    /** A round is always open, and each is confirmed. */
    private Supplier<Rounds> reads = () -> new Rounds(1, millis + 1, millis);

    StalledLeaderCheckTest() {
        for (NodeId id : List.of(LEADER, FOLLOWER, FOURTH, FIFTH)) {
            servers.put(id, new StalledLeaderCheck(id, () -> voters, (to, payload) -> {
                Decoder message = new Decoder(ByteBuffer.wrap(payload));
                Service.Kind.read(message);
                Set<NodeId> link = Set.of(id, to);
                if (servers.containsKey(to) && (!link.contains(LEADER) || link.contains(FOLLOWER))) {
                    servers.get(to).receive(id, message);
                }
            }));
        }
    }

    /** The times at which the leader resigns, in milliseconds. It is elected again at once. */
    private List<Long> runUntil(long end) {
        List<Long> times = new ArrayList<>();
        for (; millis < end; millis += 100) {
            servers.get(FOLLOWER).lookAsFollower(millis * 1000, 0, true);
            servers.get(FOURTH).lookAsFollower(millis * 1000, 0, true);
            servers.get(FIFTH).lookAsFollower(millis * 1000, fifthCommits ? millis : 0, fifthCanHelp);
            servers.get(LEADER).lookAsLeader(millis * 1000, leaderCommits ? millis : 0, clientsWrite, reads.get());
            if (servers.get(LEADER).mustResign()) {
                servers.get(LEADER).resigned();
                times.add(millis);
            }
        }
        return times;
    }

    @Test
    void eachAttemptThatDoesNotHelpDoublesThePatience() {
        assertEquals(List.of(2_500L, 7_500L, 17_500L), runUntil(20_000));
    }

    @Test
    void theLeaderAbstainsForAWhile() {
        runUntil(3_000);
        assertTrue(servers.get(LEADER).abstains());
        runUntil(15_000);
        assertFalse(servers.get(LEADER).abstains());
    }

    @Test
    void aLeaderWithoutAStateAbstainsOnlyUntilItHasOne() {
        StalledLeaderCheck leader = servers.get(LEADER);
        assertFalse(leader.leadsTooLongWithoutState(0, true, true));
        assertTrue(leader.leadsTooLongWithoutState(600_000, true, true));
        leader.resigned();
        assertTrue(leader.abstains());
        assertFalse(leader.leadsTooLongWithoutState(700_000, false, false));
        assertFalse(leader.abstains());
    }

    @Test
    void theLeaderStaysIfEveryMajorityMustWait() {
        fifthCanHelp = false;
        assertEquals(List.of(), runUntil(20_000));
    }

    @Test
    void theLeaderStaysIfItsCommitsAreOnlyLate() {
        leaderCommits = true;
        assertEquals(List.of(), runUntil(20_000));
    }

    @Test
    void aServerThatCatchesUpCompletesNoMajority() {
        fifthCommits = true;
        assertEquals(List.of(), runUntil(20_000));
    }

    @Test
    void withoutWritesOnlyReadsThatStallCount() {
        clientsWrite = false;
        assertEquals(List.of(), runUntil(20_000));
        reads = () -> new Rounds(1, millis + 1, 20_000);
        assertEquals(List.of(22_500L), runUntil(25_000));
    }

    @Test
    void aLearnerCompletesNoMajority() {
        voters.remove(FIFTH);
        assertEquals(List.of(), runUntil(20_000));
    }

    @Test
    void aPauseOfAllServersIsNoStall() {
        runUntil(500);
        millis = 60_000;
        assertEquals(List.of(), runUntil(60_500));
    }
}
