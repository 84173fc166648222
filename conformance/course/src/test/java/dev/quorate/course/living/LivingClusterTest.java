package dev.quorate.course.living;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.quorate.checker.value.Value;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LivingClusterTest {
    private static final List<String> MOVES = List.of(
            "write",
            "write",
            "crash leader",
            "isolate leader",
            "crash n2",
            "restart n2",
            "cut n1 n5",
            "heal n1 n5",
            "repair");

    private static String latestNews(LivingCluster<?, ?, ?> cluster) {
        Map<Value, Value> news = cluster.view().field("news").orElseThrow().asMappings();
        return ((Value.Str) news.get(Value.of(news.size())).field("what").orElseThrow()).value();
    }

    /** Waits for an election, and returns what becomes of a write. */
    private static String write(LivingCluster<?, ?, ?> cluster) {
        cluster.runUntil(cluster.now() + 10_000);
        cluster.move("write");
        cluster.runUntil(cluster.now() + 200);
        return latestNews(cluster);
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "multi-paxos", "zab"})
    void writesNeedThreeOfFive(String protocol) {
        LivingCluster<?, ?, ?> cluster = LivingCluster.of(protocol);
        for (String fault : List.of("crash leader", "isolate leader", "crash leader")) {
            assertEquals("committed", write(cluster));
            cluster.move(cluster.recorded(fault));
        }
        assertEquals("leaderless", write(cluster));
    }

    @Test
    void aReplayedMissDoesNotDenyALeader() {
        LivingCluster<?, ?, ?> cluster = LivingCluster.of("raft");
        assertEquals("committed", write(cluster));
        cluster.move(LivingCluster.of("zab").recorded("crash leader"));
        assertEquals("committed", latestNews(cluster));
    }

    @ParameterizedTest
    @ValueSource(strings = {"multi-paxos", "zab"})
    void aReplayOfRaftsFaultsHitsTheLeadersAndStopsEachProtocol(String protocol) {
        for (String fault : List.of("crash leader", "isolate leader")) {
            for (String node : List.of("n1", "n2", "n3", "n4")) {
                LivingCluster<?, ?, ?> raft = LivingCluster.of("raft");
                LivingCluster<?, ?, ?> other = LivingCluster.of(protocol);
                for (String line : List.of("crash leader", fault, "crash " + node)) {
                    assertEquals(write(raft), write(other));
                    String move = raft.recorded(line);
                    raft.move(move);
                    other.move(move);
                    if (line.equals("crash leader")) {
                        assertEquals("miss", other.recorded(line), "its own leader is down");
                    }
                }
                assertEquals(write(raft), write(other), fault + ", crash " + node);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "multi-paxos", "zab"})
    void equalMovesGiveEqualRunsAtAnySpeedAndARepairedClusterWorks(String protocol) {
        LivingCluster<?, ?, ?> slow = LivingCluster.of(protocol);
        LivingCluster<?, ?, ?> fast = LivingCluster.of(protocol);
        SplittableRandom random = new SplittableRandom(1);
        for (int count = 0; count < 60; count++) {
            fast.runUntil(fast.now() + random.nextInt(600));
            while (slow.now() < fast.now()) {
                slow.runUntil(slow.now() + 1);
            }
            String move = fast.recorded(MOVES.get(random.nextInt(MOVES.size())));
            fast.move(move);
            slow.move(move);
            assertEquals(fast.view(), slow.view());
        }
        fast.move("repair");
        assertEquals("committed", write(fast));
    }
}
