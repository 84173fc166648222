package dev.quorate.conformance.server.replicas;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.checker.Repository;
import dev.quorate.checker.model.TextFile;
import dev.quorate.checker.tlc.TlcOptions;
import dev.quorate.checker.verdict.Status;
import dev.quorate.conformance.server.replicas.ClusterSimulation.Options;
import dev.quorate.conformance.server.replicas.ClusterSimulation.Result;
import dev.quorate.conformance.server.tracing.TracedProtocol;
import dev.quorate.core.NodeId;
import dev.quorate.harness.simulation.Environment;
import dev.quorate.harness.simulation.Profile;
import dev.quorate.harness.simulation.Profile.Setting;
import dev.quorate.harness.simulation.Statistics;
import dev.quorate.harness.simulation.Violation;
import dev.quorate.harness.validation.Validation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Whole servers over a faulty disk and network. {@code PlantedBugsTest} shows that these checks can fail. */
class ClusterSimulationTest {
    private static final List<NodeId> NODES = List.of(new NodeId("n1"), new NodeId("n2"), new NodeId("n3"));

    static Result run(String protocol, Profile profile, long seed) {
        // A leader can depend on a slow follower only if two servers may be sick.
        boolean hasFive = seed % (profile.equals(ServerProfiles.SLOW) ? 2 : 5) == 0;
        return run(protocol, hasFive ? 5 : 3, seed, profile);
    }

    private static Result run(String protocol, int servers, long seed, Profile profile) {
        List<NodeId> nodes = IntStream.rangeClosed(1, servers)
                .mapToObj(i -> new NodeId("n" + i))
                .toList();
        Result result = ClusterSimulation.run(
                new Options(new TracedProtocol(protocol, nodes, Optional.empty()), seed, profile));
        String run = "%s, %d servers, %s, seed %d".formatted(protocol, servers, profile.name(), seed);
        assertEquals(Optional.empty(), result.violation(), run);
        assertTrue(result.isDecided(), run);
        return result;
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource({"raft, 0", "multi-paxos, 1", "zab, 1"})
    void aSeedRepeatsARun(String protocol, int zookeeper) {
        Profile profile = ServerProfiles.CHAOS.with(ServerSettings.ZOOKEEPER, zookeeper);
        Result first = run(protocol, 3, 1, profile);
        assertEquals(
                first.statistics().all(),
                run(protocol, 3, 1, profile).statistics().all());
    }

    @Tag("full")
    @ParameterizedTest
    @ValueSource(strings = {"raft", "multi-paxos", "zab"})
    void aSwarmOfClustersKeepsEveryProperty(String protocol) {
        search(
                protocol,
                ServerProfiles.SWARM,
                List.of(
                        "runs with clients of etcd",
                        "runs with clients of ZooKeeper",
                        "reads",
                        "writes",
                        "sessions ended",
                        "messages held for a second",
                        "pauses",
                        "slow fsyncs",
                        "power losses",
                        "requests timed",
                        "damaged snapshots",
                        "disks lost"));
    }

    /** Slow tasks have threads of their own. */
    @Tag("full")
    @Test
    void aSeedRepeatsARunWithSlowDisks() {
        assertEquals(
                run("raft", 3, 1, ServerProfiles.SLOW).statistics().all(),
                run("raft", 3, 1, ServerProfiles.SLOW).statistics().all());
    }

    /** Takes runs until each of these things has happened. */
    private static List<Result> search(String protocol, Profile profile, List<String> wanted) {
        Set<String> missing = new HashSet<>(wanted);
        List<Result> results = new ArrayList<>();
        for (int seed = 1; !missing.isEmpty(); seed++) {
            assertTrue(seed <= 30, () -> "these never happen: " + missing);
            Result result = run(protocol, profile, seed);
            missing.removeAll(result.statistics().all().keySet());
            results.add(result);
        }
        return results;
    }

    @Tag("full")
    @ParameterizedTest
    @ValueSource(strings = {"raft", "multi-paxos", "zab"})
    void aHealthyMajorityMakesProgressWhileTheOthersStaySick(String protocol) {
        List<Result> results = search(
                protocol,
                ServerProfiles.SICK,
                List.of(
                        "disks out of space",
                        "snapshots that hung",
                        "links cut",
                        "leaders restarted",
                        "runs with small disks"));
        results.forEach(result -> assertEquals(1, result.statistics().of("recoveries")));
    }

    @Tag("full")
    @ParameterizedTest
    @ValueSource(strings = {"raft", "multi-paxos", "zab"})
    void aHealthyMajorityMakesProgressBesideSlowSnapshots(String protocol) {
        search(protocol, ServerProfiles.SLOW, List.of("messages about a stall"));
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource({"raft, 0", "multi-paxos, 0", "zab, 0", "raft, 1"})
    void whatReplicasWriteDownIsABehaviourOfTheSpec(String protocol, int zooKeeper, @TempDir Path folder)
            throws IOException {
        String newDisk = protocol.equals("raft") ? "ChangeMembership" : "Replace";
        List<String> wanted = List.of("Restart", "LoseTail", newDisk, "Compact", "ReadIndex");
        TracedProtocol held = firstRunWith(wanted, protocol, zooKeeper, folder);
        Map<String, Long> events = new HashMap<>();
        held.logs().forEach((spec, files) -> {
            Validation validation =
                    Validation.of(spec, files, Repository.CATALOG.library(), TlcOptions.DEFAULT, line -> {});
            assertEquals(Status.OK, validation.status(), () -> String.join("\n", validation.story()));
            events.putAll(validation.events());
        });
        assertTrue(events.keySet().containsAll(wanted), events::toString);
    }

    private static TracedProtocol firstRunWith(List<String> events, String protocol, int zooKeeper, Path folder)
            throws IOException {
        Profile profile = ServerProfiles.CHAOS
                .with(Setting.LOST_DISKS, 0.2)
                .with(ServerSettings.ZOOKEEPER, zooKeeper)
                .with(ServerSettings.AT_LEADER, 0.5)
                .with(ServerSettings.FSYNC, 100);
        for (int seed = 1; seed <= 30; seed++) {
            Path own = Files.createDirectory(folder.resolve("run" + seed));
            TracedProtocol held = new TracedProtocol(protocol, NODES, Optional.of(own));
            assertEquals(
                    Optional.empty(),
                    ClusterSimulation.run(new Options(held, seed, 20, profile)).violation());
            String text = held.logs().values().stream()
                    .flatMap(List::stream)
                    .map(TextFile::read)
                    .collect(Collectors.joining());
            if (events.stream().allMatch(event -> text.contains('"' + event + '"'))) {
                return held;
            }
        }
        throw new AssertionError("no run has all of " + events);
    }

    @Tag("full")
    @Tag("sized")
    @Test
    void anOperatorMayInterruptAnyCommand() {
        Profile profile = ServerProfiles.CALM.with(ServerSettings.RESIZE, 2).with(Setting.CLIENTS, 1);
        for (int seed = 1; seed <= (Boolean.getBoolean("quorate.full") ? 100 : 10); seed++) {
            assertTrue(run("raft", profile, seed).statistics().of("commands interrupted") > 0, "seed " + seed);
        }
    }

    /** If a new disk kept the name of the old one, about one run in seven would lose committed entries. */
    @Tag("long")
    @Tag("sized")
    @Test
    void clustersOfRaftAreFoundedAndGrowAndShrink() {
        for (int seed = 1; seed <= (Boolean.getBoolean("quorate.full") ? 100 : 15); seed++) {
            Result result = run("raft", ServerProfiles.SWARM.with(ServerSettings.RESIZE, 1), seed);
            assertTrue(result.statistics().of("servers removed") > 0, "seed " + seed);
        }
    }

    @Test
    void anOperatorDoesNotTakeTheExceptionOfAServerForARefusal() {
        Environment environment = new Environment(ServerProfiles.CALM, new Statistics());
        SimulatedCluster cluster = new SimulatedCluster(
                new TracedProtocol("raft", NODES, Optional.empty()), environment, new SplittableRandom(1));
        // By then, the operator is in the middle of its command.
        environment.agenda.in(Environment.SECOND, () -> {
            throw new IllegalArgumentException("planted");
        });
        SimulatedOperator operator = new SimulatedOperator(cluster, 2 * Environment.SECOND);
        Violation found = assertThrows(Violation.class, () -> operator.replace(cluster.servers.get(0)));
        assertTrue(found.getMessage().contains("planted"), found.getMessage());
    }
}
