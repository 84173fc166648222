package dev.quorate.conformance.server.bench;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.conformance.server.processes.Metrics;
import dev.quorate.conformance.server.processes.Processes;
import dev.quorate.conformance.server.processes.QuorateProgram;
import dev.quorate.conformance.server.processes.ServerProgram.Role;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
class QuorateTargetTest {
    /** As jraft's client does. A write at a follower needs nine messages, not four. */
    @Test
    void writesGoToTheLeader(@TempDir Path folder) throws Exception {
        try (Processes servers =
                Processes.start(QuorateProgram.of("raft", "--etcd").withHttp(), 3, folder)) {
            int leader;
            double puts;
            // On a busy machine, another server may take over meanwhile.
            do {
                leader = servers.awaitServer(Role.LEADER);
                List<String> leaderLast = new ArrayList<>(servers.addresses());
                Collections.swap(leaderLast, leader, 2);
                try (Target target = new QuorateTarget.Opener().open(leaderLast, 1)) {
                    target.put(0, "key", "value").join();
                }
                puts = Metrics.sum(
                        servers.server(leader), "quorate_requests_seconds_count{method=\"etcdserverpb.KV/Put");
            } while (!servers.find(Role.LEADER).equals(Optional.of(leader)));
            assertTrue(puts >= 1, "writes at the leader: " + puts);
        }
    }
}
