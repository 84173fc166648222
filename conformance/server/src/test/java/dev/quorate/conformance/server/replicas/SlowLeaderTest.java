package dev.quorate.conformance.server.replicas;

import static dev.quorate.harness.simulation.Environment.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.conformance.server.replicas.SimulatedClient.Workload;
import dev.quorate.conformance.server.tracing.TracedProtocol;
import dev.quorate.core.NodeId;
import dev.quorate.harness.simulation.Environment;
import dev.quorate.harness.simulation.Profile.Setting;
import dev.quorate.harness.simulation.Statistics;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Three whole servers, each with a client that keeps writing. Links become slow so gradually that no timer notices. */
@Tag("long")
class SlowLeaderTest {
    private final SplittableRandom random = new SplittableRandom(1);
    private final Environment environment =
            new Environment(ServerProfiles.CALM.with(Setting.CLIENT_TIMEOUT, 5000), new Statistics());
    private final List<SimulatedClient> clients = new ArrayList<>();
    private SimulatedCluster cluster;

    @ParameterizedTest
    @CsvSource({"raft, 400", "raft, 900", "multi-paxos, 450", "multi-paxos, 700", "zab, 400", "zab, 700"})
    void aDistantLeaderIsReplacedOnce(String protocol, long millis) {
        SimulatedServer distant = start(protocol);
        moveAway(distant, millis);
        write(12);
        long term = term();
        List<Long> before = clients.stream().map(SimulatedClient::loadDone).toList();
        write(10);
        assertEquals(term, term());
        for (int i = 0; i < clients.size(); i++) {
            assertTrue(i == distant.number || clients.get(i).loadDone() >= before.get(i) + 9, "writes at server " + i);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "multi-paxos", "zab"})
    void aDistantFollowerDeposesNobody(String protocol) {
        SimulatedServer leader = start(protocol);
        long term = term();
        moveAway(cluster.servers.get((leader.number + 1) % 3), 1200);
        write(20);
        assertEquals(term, term());
    }

    /** Returns the leader. */
    private SimulatedServer start(String protocol) {
        List<NodeId> nodes = Stream.of("n1", "n2", "n3").map(NodeId::new).toList();
        cluster = new SimulatedCluster(
                new TracedProtocol(protocol, nodes, Optional.empty()), environment, random.split());
        cluster.servers.forEach(SimulatedServer::start);
        ClientHistory history = new ClientHistory();
        cluster.servers.forEach(server -> clients.add(new SimulatedClient(
                server.number, Workload.ALL, cluster, any -> server, history.new Recorder(), random.split())));
        write(6);
        return cluster.leader().orElseThrow();
    }

    private void moveAway(SimulatedServer server, long millis) {
        for (long distance = 0; distance <= millis; distance += 50) {
            for (SimulatedServer other : cluster.servers) {
                cluster.network.link(server.number, other.number).distance = 1000 * distance;
                cluster.network.link(other.number, server.number).distance = 1000 * distance;
            }
            environment.await(() -> false, SECOND / 5);
        }
    }

    private void write(int seconds) {
        for (int i = 0; i < seconds; i++) {
            clients.forEach(SimulatedClient::load);
            environment.await(() -> false, SECOND);
        }
    }

    private long term() {
        return cluster.leader()
                .flatMap(SimulatedServer::life)
                .orElseThrow()
                .status()
                .term();
    }
}
