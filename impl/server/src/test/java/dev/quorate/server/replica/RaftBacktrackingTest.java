package dev.quorate.server.replica;

import static dev.quorate.server.replica.Replicas.SECOND;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.core.NodeId;
import dev.quorate.server.protocols.SupportedProtocols;
import dev.quorate.server.replica.Replicas.Running;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A Raft leader quickly finds the prefix that it shares with a follower. All times are virtual. */
@Tag("long")
class RaftBacktrackingTest {
    private static final int UNCOMMITTED = 10_000;

    /** Two servers lead in turn, and nobody receives their entries. So their terms alternate, which is the worst case. */
    @ParameterizedTest(name = "of {0} terms")
    @ValueSource(ints = {4, 20})
    void aServerThatReturnsWithManyUncommittedEntriesHardlyDelaysWrites(int terms) {
        try (Replicas cluster = new Replicas(TestAdapters.RAFT, ReplicaOptions.DEFAULT, 1)) {
            cluster.apply(cluster.put("x", "first"));
            Running leader = cluster.leader();
            NodeId away = cluster.id(leader);
            for (int turn = 0; turn < 2 * terms; turn++) {
                away = cluster.id(leader);
                cluster.heal();
                cluster.isolate(away);
                for (int i = 0; i < UNCOMMITTED / terms; i++) {
                    leader.submit(cluster.put("x", "lost"), () -> {});
                }
                long term = leader.replica.status().term();
                assertTrue(cluster.until(() -> successor(cluster, term).isPresent(), 10 * SECOND));
                leader = successor(cluster, term).orElseThrow();
            }
            // This leader is new, so it knows nothing about the log of the server that is away.
            cluster.apply(cluster.put("x", "second"));
            ReplicaStatus returning = cluster.at(away).replica.status();
            assertTrue(returning.lastIndex() - returning.commitIndex() >= UNCOMMITTED, returning::toString);

            cluster.heal();
            for (NodeId third : TestAdapters.NODES) {
                if (!third.equals(away) && !third.equals(cluster.id(leader))) {
                    cluster.stop(third);
                }
            }
            int before = cluster.sent();
            assertTrue(cluster.ask(leader, cluster.put("x", "third"), SECOND / 4));
            int messages = cluster.sent() - before;
            assertTrue(messages < 4 * UNCOMMITTED / SupportedProtocols.MAX_BATCH, () -> messages + " messages");
        }
    }

    private static Optional<Running> successor(Replicas cluster, long term) {
        return cluster.all().stream()
                .filter(one ->
                        one.replica.status().leads() && one.replica.status().term() > term)
                .findFirst();
    }
}
