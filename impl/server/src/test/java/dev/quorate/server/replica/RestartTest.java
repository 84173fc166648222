package dev.quorate.server.replica;

import static dev.quorate.server.replica.Replicas.SECOND;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.core.NodeId;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** In a restart, a node of Multi-Paxos forgets that its last window of slots is chosen. The others must still have them. */
@Tag("long")
class RestartTest {

    private static final ReplicaOptions USUAL = ReplicaOptions.DEFAULT;

    @Tag("full")
    @Test
    void aRestartedLeaderNeedsNoSnapshot() {
        assertFalse(needsSnapshot(USUAL.kept(), 8000));
    }

    @Tag("full")
    @ParameterizedTest
    @ValueSource(ints = {1000, 100_000, 1_000_000})
    void norWithOtherValues(int valueBytes) {
        assertFalse(needsSnapshot(USUAL.kept(), valueBytes));
    }

    @Tag("full")
    @Test
    void itNeedsOneIfTheOthersKeepLessThanAWindow() {
        assertTrue(needsSnapshot(USUAL.kept() / 10, 8000));
    }

    /** Restarts the leader at the worst moment: the others have just compacted their logs, and it has not. */
    private static boolean needsSnapshot(int kept, int valueBytes) {
        ReplicaOptions options = new ReplicaOptions(
                USUAL.turn(), USUAL.turnBytes(), USUAL.waiting(), 3 * kept, kept, USUAL.pieceBytes());
        try (Replicas cluster = new Replicas(TestAdapters.MULTI_PAXOS, options, 1)) {
            Replicas.Running leader = cluster.leader();
            List<Replicas.Running> others =
                    cluster.all().stream().filter(one -> one != leader).toList();
            leader.background = task -> {};
            while (others.stream().anyMatch(one -> one.replica.status().snapshotIndex() == 0)) {
                cluster.apply(cluster.put("key", "x".repeat(valueBytes)));
            }
            NodeId id = cluster.id(leader);
            cluster.stop(id);
            cluster.apply(cluster.put("last", "write"));
            cluster.start(id);

            assertTrue(cluster.until(() -> cluster.at(id).value("last").isPresent(), 10 * SECOND));
            return cluster.at(id).restored > 0;
        }
    }

    @Tag("full")
    @ParameterizedTest
    @EnumSource
    void aShortLogThatIsSlowToApplyIsCompacted(TestAdapters protocol) {
        try (Replicas cluster = new Replicas(protocol, ReplicaOptions.DEFAULT, 1)) {
            cluster.leader();
            cluster.microsPerEntry = 10_000;
            for (int i = 0; i < 4500; i++) {
                cluster.apply(cluster.put("k", "v"));
            }
            cluster.all().forEach(one -> assertTrue(one.replica.status().snapshotIndex() > 0));
        }
    }
}
