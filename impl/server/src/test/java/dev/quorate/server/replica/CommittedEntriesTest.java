package dev.quorate.server.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.core.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A server starts from an old copy of its disk, and elects a leader that lacks acknowledged writes. */
class CommittedEntriesTest {
    @ParameterizedTest
    @EnumSource
    void theServerThatHasTheWritesStopsBeforeItServesWithoutThem(TestAdapters protocol) {
        for (boolean restarts : List.of(true, false)) {
            try (Replicas cluster = new Replicas(protocol, ReplicaOptions.DEFAULT, 1)) {
                cluster.apply(cluster.put("before", "x"));
                cluster.pass(Replicas.SECOND);
                NodeId witness = cluster.id(cluster.leader());
                List<NodeId> others = TestAdapters.NODES.stream()
                        .filter(id -> !id.equals(witness))
                        .toList();
                MemoryDisk copy = cluster.disk(others.getFirst());
                cluster.stop(others.getLast());
                IntStream.range(0, 5).forEach(i -> cluster.apply(cluster.put("paid" + i, "x")));
                cluster.at(witness).saveBookmark();
                cluster.isolate(witness);
                cluster.restart(others.getFirst(), copy);
                cluster.start(others.getLast());
                cluster.pass(10 * Replicas.SECOND);
                IntStream.range(0, 8).forEach(i -> cluster.apply(cluster.put("after" + i, "x")));
                if (restarts) {
                    cluster.restart(witness, cluster.disk(witness));
                }
                cluster.heal();

                String why = assertThrows(CannotContinueException.class, () -> cluster.pass(20 * Replicas.SECOND))
                        .getMessage();

                assertTrue(
                        why.contains("which was committed") || (!restarts && why.contains("its state is wrong")), why);
                assertEquals(Optional.empty(), cluster.at(witness).value("after0"));
            }
        }
    }
}
