package dev.quorate.server.replica;

import static dev.quorate.server.replica.Replicas.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.core.NodeId;
import dev.quorate.server.replica.Replicas.Running;
import dev.quorate.server.turns.Reply;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Clusters whose indexes, terms and rounds pass the end of a signed and of an unsigned 32-bit number. */
class LargeNumbersTest {
    static Stream<Arguments> ends() {
        return Stream.of(TestAdapters.values())
                .flatMap(engine -> Stream.of(Arguments.of(engine, 1L << 31), Arguments.of(engine, 1L << 32)));
    }

    private static Replicas justBelow(long end, TestAdapters engine) {
        return new Replicas(engine, new ReplicaOptions(64, 1 << 20, 100, 20, 2, 1 << 10).withHeadStart(end - 4), 1);
    }

    @ParameterizedTest
    @MethodSource("ends")
    void writesSnapshotsAndRestartsGoOnAfterTheLastIndexAndTerm(TestAdapters engine, long end) {
        try (Replicas cluster = justBelow(end, engine)) {
            for (int reign = 0; reign < 5; reign++) {
                NodeId away = cluster.id(cluster.leader());
                cluster.stop(away);
                for (int i = 0; i < 30; i++) {
                    cluster.apply(cluster.put("x", reign + "." + i));
                }
                cluster.start(away);
                Optional<String> last = Optional.of(reign + ".29");
                assertTrue(cluster.until(() -> cluster.at(away).value("x").equals(last), 20 * SECOND), "it catches up");
            }
            ReplicaStatus status = cluster.leader().replica.status();
            assertTrue(status.snapshotIndex() > end && status.term() > end, status::toString);
        }
    }

    @ParameterizedTest
    @MethodSource("ends")
    void aLeaderStillNeedsAQuorumToReadAfterTheLastRound(TestAdapters engine, long end) {
        try (Replicas cluster = justBelow(end, engine)) {
            cluster.apply(cluster.put("x", "old"));
            Running leader = cluster.leader();
            for (int i = 0; i < 8; i++) {
                assertInstanceOf(
                        Reply.Current.class, cluster.read(leader, SECOND).orElseThrow());
            }
            long term = leader.replica.status().term();
            cluster.pass(5 * SECOND);
            assertEquals(term, cluster.leader().replica.status().term(), "the followers still hear their leader");

            cluster.isolate(cluster.id(leader));
            assertFalse(cluster.read(leader, SECOND / 10)
                    .filter(Reply.Current.class::isInstance)
                    .isPresent());
        }
    }
}
