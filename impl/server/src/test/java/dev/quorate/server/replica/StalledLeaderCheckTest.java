package dev.quorate.server.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.core.NodeId;
import dev.quorate.server.wire.Decoder;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Five servers, of which the first leads. The second waits for a commit, and the third is dead. */
class StalledLeaderCheckTest {
    private static final NodeId LEADER = new NodeId("1");
    private static final NodeId FOLLOWER = new NodeId("2");
    private static final NodeId FOURTH = new NodeId("4");
    private static final NodeId FIFTH = new NodeId("5");

    private final Set<NodeId> voters = new HashSet<>(Set.of(LEADER, FOLLOWER, new NodeId("3"), FOURTH, FIFTH));
    private final Map<NodeId, StalledLeaderCheck> servers = new HashMap<>();
    private boolean fifthCanHelp = true;
    private boolean fifthApplies;
    private long millis;

    StalledLeaderCheckTest() {
        for (NodeId id : List.of(FOLLOWER, FOURTH, FIFTH)) {
            servers.put(id, new StalledLeaderCheck(id, () -> voters, (to, payload) -> {
                Decoder message = new Decoder(ByteBuffer.wrap(payload));
                Service.Kind.read(message);
                Optional.ofNullable(servers.get(to)).ifPresent(server -> server.receive(id, message));
            }));
        }
    }

    /** The times at which the follower gives up, in milliseconds. */
    private List<Long> runUntil(long end) {
        List<Long> times = new ArrayList<>();
        for (; millis < end; millis += 100) {
            servers.get(FOURTH).givesUp(millis * 1000, 0, Optional.empty(), true);
            servers.get(FIFTH).givesUp(millis * 1000, fifthApplies ? millis : 0, Optional.empty(), fifthCanHelp);
            if (servers.get(FOLLOWER).givesUp(millis * 1000, 0, Optional.of(LEADER), true)) {
                times.add(millis);
            }
        }
        return times;
    }

    @Test
    void eachAttemptThatDoesNotHelpDoublesThePatience() {
        assertEquals(List.of(2_600L, 5_100L, 10_100L), runUntil(20_000));
    }

    @Test
    void onlyTheLeaderIsIgnoredAndOnlyForAWhile() {
        runUntil(3_000);
        assertTrue(servers.get(FOLLOWER).ignores(LEADER));
        assertFalse(servers.get(FOLLOWER).ignores(FOURTH));
        runUntil(20_000);
        assertFalse(servers.get(FOLLOWER).ignores(LEADER));
    }

    @Test
    void theLeaderStaysIfEveryMajorityMustWait() {
        fifthCanHelp = false;
        assertEquals(List.of(), runUntil(20_000));
    }

    @Test
    void theLeaderStaysIfOthersSeeItsCommits() {
        fifthApplies = true;
        assertEquals(List.of(), runUntil(20_000));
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
