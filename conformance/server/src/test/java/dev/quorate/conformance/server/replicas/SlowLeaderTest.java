package dev.quorate.conformance.server.replicas;

import static dev.quorate.harness.simulation.Environment.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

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
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Three whole servers, each with a client that keeps writing. */
@Tag("full")
class SlowLeaderTest {
    private final SplittableRandom random = new SplittableRandom(1);
    private final Environment environment =
            new Environment(ServerProfiles.CALM.with(Setting.CLIENT_TIMEOUT, 5000), new Statistics());
    private final List<SimulatedClient> clients = new ArrayList<>();
    private SimulatedCluster cluster;

    @ParameterizedTest
    @CsvSource({"raft, 400", "raft, 900", "multi-paxos, 450", "multi-paxos, 700", "zab, 400", "zab, 700"})
    void aDistantLeaderServesInTimeOrIsReplacedOnce(String protocol, long millis) {
        SimulatedServer distant = start(protocol);
        moveAway(distant, millis);
        write(12);
        assertSteadyWritesBeside(distant);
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

    /** The pauses are about as long as the followers' shortest timeout, so they seldom give up at the same time. */
    @ParameterizedTest
    @MethodSource("pauses")
    void aLeaderThatIsPausedAgainAndAgainIsReplacedOnce(String protocol, long pausedMillis, long runningMillis) {
        environment.change(Setting.DELAY, 20);
        SimulatedServer paused = start(protocol);
        keepPausing(paused, pausedMillis, runningMillis);
        write(10);
        assertNotEquals(paused, cluster.leader().orElseThrow());
        assertSteadyWritesBeside(paused);
    }

    @ParameterizedTest
    @MethodSource({"pauses", "shortPauses"})
    void pausesOfAllServersDeposeNobody(String protocol, long pausedMillis, long runningMillis) {
        start(protocol);
        long term = term();
        cluster.servers.forEach(server -> keepPausing(server, pausedMillis, runningMillis));
        write(20);
        assertEquals(term, term());
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "multi-paxos", "zab"})
    void serversThatRunOnlyInShortBurstsStillElectALeader(String protocol) {
        SimulatedServer leader = start(protocol);
        cluster.servers.forEach(server -> keepPausing(server, 260, 30));
        leader.switchOff(true);
        assertTrue(environment.await(() -> cluster.leader().isPresent(), 60 * SECOND));
    }

    static Stream<Arguments> pauses() {
        return Stream.of("raft", "multi-paxos", "zab")
                .flatMap(protocol -> Stream.of(
                        arguments(protocol, 450, 30),
                        arguments(protocol, 550, 2),
                        arguments(protocol, 570, 160),
                        arguments(protocol, 630, 20)));
    }

    /** The leader only just notices these. */
    static Stream<Arguments> shortPauses() {
        return Stream.of("raft", "multi-paxos", "zab")
                .flatMap(protocol -> Stream.of(arguments(protocol, 260, 30), arguments(protocol, 330, 200)));
    }

    private void keepPausing(SimulatedServer server, long pausedMillis, long runningMillis) {
        server.life().ifPresent(life -> environment.agenda.in(1000 * pausedMillis, life.process.stop()));
        environment.agenda.in(
                1000 * (pausedMillis + runningMillis), () -> keepPausing(server, pausedMillis, runningMillis));
    }

    private void assertSteadyWritesBeside(SimulatedServer sick) {
        long term = term();
        List<Long> before = clients.stream().map(SimulatedClient::loadDone).toList();
        write(10);
        assertEquals(term, term());
        for (int i = 0; i < clients.size(); i++) {
            assertTrue(i == sick.number || clients.get(i).loadDone() >= before.get(i) + 9, "writes at server " + i);
        }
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

    /** The links become slow so gradually that no timer notices. */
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
