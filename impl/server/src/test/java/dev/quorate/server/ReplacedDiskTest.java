package dev.quorate.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.core.NodeId;
import dev.quorate.server.admin.AdminClient;
import dev.quorate.server.admin.MemberChanges;
import dev.quorate.server.admin.Request.MemberStep;
import dev.quorate.server.admin.Response.Condition;
import dev.quorate.server.etcd.EtcdClient;
import dev.quorate.server.grpc.CallException;
import dev.quorate.server.replica.ReplicaOptions;
import dev.quorate.server.turns.Configuration.Role;
import dev.quorate.testing.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Disks are emptied, and each server is started again as always. */
@Timeout(120)
@Execution(ExecutionMode.CONCURRENT) // These tests mostly wait for timeouts.
@Tag("long")
class ReplacedDiskTest {
    private static final NodeId ONE = new NodeId("1");
    private static final NodeId TWO = new NodeId("2");
    private static final NodeId THREE = new NodeId("3");
    private static final String EMPTIED = "was known with other data: its disk was emptied or is not mounted.";

    @TempDir
    private Path folder;

    private TestCluster cluster(String protocol) throws IOException {
        return new TestCluster(3, folder, ReplicaOptions.DEFAULT, protocol);
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "multi-paxos", "zab"})
    void aServerWithAnEmptiedDiskStaysSilentAndSaysWhatToDo(String protocol) throws IOException {
        try (TestCluster cluster = cluster(protocol);
                EtcdClient client = cluster.client()) {
            put(client, "k", "v");
            NodeId emptied = cluster.other(cluster.leader());
            cluster.stop(emptied);
            cluster.empty(emptied);
            cluster.start(emptied);
            Await.until("it says why", () -> trouble(cluster, emptied).contains(EMPTIED));
            assertTrue(trouble(cluster, emptied).contains("run `quorate admin replace " + emptied + "`"));
            assertEquals(0, cluster.server(emptied).status().lastIndex(), "it receives nothing");
            put(client, "k", "w");
        }
    }

    /** The second failure in the list of what was found: two disks, one after the other. */
    @ParameterizedTest
    @ValueSource(strings = {"raft", "multi-paxos", "zab"})
    void theLastServerKeepsItsDataWhenTheDisksOfBothOthersWereEmptied(String protocol) throws IOException {
        try (TestCluster cluster = cluster(protocol);
                EtcdClient client = cluster.client()) {
            put(client, "k", "v");
            NodeId leader = cluster.leader();
            for (NodeId emptied : List.of(ONE, TWO, THREE)) {
                if (!emptied.equals(leader)) {
                    cluster.stop(emptied);
                    cluster.empty(emptied);
                    cluster.start(emptied);
                    Await.until("it says why", () -> trouble(cluster, emptied).contains(EMPTIED));
                }
            }
            cluster.stop(leader);
            cluster.start(leader);
            for (NodeId emptied : List.of(ONE, TWO, THREE)) {
                if (!emptied.equals(leader)) {
                    Await.until("still silent", () -> trouble(cluster, emptied).contains(EMPTIED));
                }
            }
            assertTrue(cluster.server(leader).status().lastIndex() > 0, "the log is still there");
            assertFalse(cluster.server(leader).status().leads(), "one of three is no quorum");
        }
    }

    /** The fourth failure: a write that two servers have acknowledged, and one of them loses its disk. */
    @ParameterizedTest
    @ValueSource(strings = {"raft", "multi-paxos", "zab"})
    void anAcknowledgedWriteSurvivesTheLossOfOneOfTheTwoDisksThatHaveIt(String protocol) throws IOException {
        try (TestCluster cluster = cluster(protocol)) {
            try (EtcdClient client = cluster.client()) {
                put(client, "before", "v");
                Await.until(
                        "server 3 takes part",
                        () -> cluster.server(THREE).status().applied() > 0);
                cluster.stop(THREE);
                put(client, "k", "v");
            }
            cluster.stop(ONE);
            cluster.stop(TWO);
            cluster.empty(TWO);
            cluster.start(TWO);
            cluster.start(THREE);
            Await.until("server 2 is refused", () -> trouble(cluster, TWO).contains(EMPTIED));
            assertTrue(cluster.leaders().isEmpty(), "server 3 alone, and an emptied one, are no quorum");
            cluster.start(ONE);
            try (EtcdClient client = cluster.client()) {
                assertEquals(Optional.of("v"), EtcdClient.await(client.get("k")));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "multi-paxos", "zab"})
    void aNewClusterIsFoundedWhenAllItsServersHaveAnswered(String protocol) throws IOException {
        try (TestCluster cluster = TestCluster.silent(3, folder, protocol)) {
            cluster.start(ONE);
            cluster.start(TWO);
            Await.until(
                    "both wait for the third",
                    () -> trouble(cluster, ONE).startsWith("waiting for server 3:")
                            && trouble(cluster, TWO).startsWith("waiting for server 3:"));
            cluster.start(THREE);
            assertEquals(0, cluster.member("found", code(cluster, TWO)));
            cluster.leader();
            try (EtcdClient client = cluster.client()) {
                put(client, "k", "v");
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"raft, 1", "raft, 3", "multi-paxos, 1", "zab, 1"})
    void theSameCommandsFoundNoSecondCluster(String protocol, int size) throws IOException {
        try (TestCluster cluster = TestCluster.silent(size, folder, protocol)) {
            Set<NodeId> all = cluster.proxies().keySet();
            all.forEach(cluster::start);
            String first = code(cluster, ONE);
            assertEquals(0, cluster.member("found", first));
            assertEquals(0, cluster.member("found", first), "the answer may have been lost");
            for (NodeId id : all) {
                cluster.stop(id);
                cluster.empty(id);
            }
            all.forEach(cluster::start);
            assertNotEquals(first, code(cluster, ONE));
            assertEquals(2, cluster.member("found", first));
            assertEquals(List.of(), cluster.leaders());
        }
    }

    /** Waits until a server asks an operator to found the cluster, and returns the code. */
    private static String code(TestCluster cluster, NodeId id) {
        Matcher command = Pattern.compile("`quorate admin found (\\w+)`").matcher("");
        Await.until("it shows a code", () -> command.reset(trouble(cluster, id)).find());
        return command.group(1);
    }

    /** The second failure again, and now somebody does what the servers say. */
    @ParameterizedTest
    @ValueSource(strings = {"raft", "multi-paxos", "zab"})
    void twoDisksAreReplacedOneAfterTheOtherAndNothingIsLost(String protocol) throws IOException {
        try (TestCluster cluster = cluster(protocol);
                EtcdClient client = cluster.client()) {
            put(client, "k", "v");
            NodeId kept = cluster.leader();
            for (NodeId emptied : List.of(ONE, TWO, THREE)) {
                if (!emptied.equals(kept)) {
                    cluster.stop(emptied);
                    cluster.empty(emptied);
                    cluster.start(emptied);
                    Await.until("it says why", () -> trouble(cluster, emptied).contains(EMPTIED));
                    assertEquals(0, cluster.member("replace", emptied.name()));
                    put(client, "k" + emptied, "v");
                }
            }
            cluster.stop(kept);
            assertEquals(Optional.of("v"), EtcdClient.await(client.get("k")), "the two new disks have it");
            cluster.start(kept);
            NodeId other = cluster.other(kept);
            cluster.stop(other);
            assertEquals(Optional.of("v"), EtcdClient.await(client.get("k" + other)));
        }
    }

    @Tag("full")
    @ParameterizedTest
    @ValueSource(strings = {"raft", "multi-paxos", "zab"})
    void aReplacementNamesTheOneOfFiveThatItWaitsFor(String protocol) throws IOException {
        try (TestCluster cluster = new TestCluster(5, folder, ReplicaOptions.DEFAULT, protocol);
                EtcdClient client = cluster.client(ONE);
                AdminClient admin =
                        AdminClient.open(cluster.addresses(), "quorate", Optional.empty(), Duration.ofMinutes(1))) {
            put(client, "k", "v");
            cluster.proxies()
                    .keySet()
                    .forEach(id -> Await.until(
                            "it takes part", () -> cluster.server(id).status().applied() > 0));
            cluster.stop(TWO);
            cluster.stop(THREE);
            cluster.empty(THREE);
            cluster.start(THREE);
            Await.until("it has applied", () -> admin.members().members().get(2).condition() == Condition.NEW);

            Consumer<String> operator = doing -> {
                if (doing.startsWith("waiting for server 2,") && cluster.server(TWO) == null) {
                    put(client, "k", "meanwhile");
                    cluster.start(TWO);
                }
            };
            new MemberChanges(admin, operator, Duration.ofMinutes(1)).replace(THREE);

            try (EtcdClient replaced = cluster.client(THREE)) {
                assertEquals(Optional.of("meanwhile"), EtcdClient.await(replaced.get("k")));
            }
        }
    }

    @Tag("full")
    @ParameterizedTest
    @ValueSource(strings = {"multi-paxos", "zab"})
    void twoOfFiveDisksAreReplacedTogether(String protocol) throws IOException {
        try (TestCluster cluster = new TestCluster(5, folder, ReplicaOptions.DEFAULT, protocol);
                EtcdClient client = cluster.client(ONE);
                AdminClient admin =
                        AdminClient.open(cluster.addresses(), "quorate", Optional.empty(), Duration.ofMinutes(1))) {
            put(client, "k", "v");
            cluster.proxies()
                    .keySet()
                    .forEach(id -> Await.until(
                            "it takes part", () -> cluster.server(id).status().applied() > 0));
            for (NodeId lost : List.of(TWO, THREE)) {
                cluster.stop(lost);
                cluster.empty(lost);
                cluster.start(lost);
            }
            Await.until(
                    "both have applied",
                    () -> admin.members().members().stream()
                                    .filter(one -> one.condition() == Condition.NEW)
                                    .count()
                            == 2);
            MemberChanges changes = new MemberChanges(admin, doing -> {}, Duration.ofMinutes(1));
            String why = assertThrows(IllegalArgumentException.class, () -> changes.replace(TWO))
                    .getMessage();
            assertTrue(why.contains("`quorate admin replace 3`"), why);
            changes.replace(THREE);
            changes.replace(TWO);
            try (EtcdClient replaced = cluster.client(TWO)) {
                assertEquals(Optional.of("v"), EtcdClient.await(replaced.get("k")));
            }
        }
    }

    /** The first configuration makes server 1 a quorum. Under its old name, the empty server would elect itself. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theOnlyFounderOfAGrownClusterIsReplacedAndNothingIsLost(boolean withItsFirstCommand) throws IOException {
        try (TestCluster cluster = TestCluster.of(1, folder);
                EtcdClient client = cluster.client(ONE)) {
            put(client, "k", "v");
            ServerConfig first = cluster.config(ONE);
            for (NodeId added : List.of(TWO, THREE)) {
                cluster.move(added);
                cluster.start(added);
                Await.until("it is added", () -> cluster.member("add", added.name()) == 0);
            }
            cluster.stop(ONE);
            cluster.empty(ONE);
            cluster.start(withItsFirstCommand ? first : cluster.config(ONE));
            Await.until("it says why", () -> trouble(cluster, ONE).contains(EMPTIED));
            try (AdminClient admin =
                    AdminClient.open(cluster.addresses(), "quorate", Optional.empty(), Duration.ofMinutes(1))) {
                Await.until(
                        "the new voters have met",
                        () -> admin.members().members().stream()
                                .skip(1)
                                .allMatch(one -> one.condition() == Condition.CONNECTED));
                Await.until("it is admitted, but not added yet", () -> {
                    admin.change(ONE, MemberStep.LEAVE);
                    admin.change(ONE, MemberStep.ADMIT);
                    return admin.members().members().get(0).condition() == Condition.CONNECTED;
                });
                assertEquals(0, cluster.server(ONE).status().term(), "it has not stood for election");
                assertEquals(0, cluster.member("replace", "1"));
                Await.until("the new node leads", () -> {
                    cluster.member("transfer", "1", "--timeout", "1s");
                    return cluster.leaders().contains(ONE);
                });
            }
            put(client, "later", "v");
            assertEquals(Optional.of("v"), EtcdClient.await(client.get("k")));
        }
    }

    @Test
    @Tag("full")
    void aLearnerThatIsAwayIsNotPromoted() throws IOException {
        try (TestCluster cluster = TestCluster.of(1, folder);
                AdminClient admin =
                        AdminClient.open(cluster.addresses(), "quorate", Optional.empty(), Duration.ofMinutes(1))) {
            cluster.move(TWO);
            cluster.start(TWO);
            Await.until("it has applied", () -> admin.members().members().size() == 2);
            MemberChanges changes = new MemberChanges(admin, doing -> {}, Duration.ofMinutes(1));
            changes.add(TWO, Role.LEARNER);
            cluster.stop(TWO);
            Await.until("it is missed", () -> admin.members().members().get(1).condition() == Condition.AWAY);
            String why = assertThrows(IllegalArgumentException.class, () -> changes.promote(TWO))
                    .getMessage();
            assertTrue(why.contains("in sync with leader"), why);
        }
    }

    private static String trouble(TestCluster cluster, NodeId id) {
        return cluster.server(id).trouble();
    }

    /** Writes a value, again if an election interrupts the request. */
    private static void put(EtcdClient client, String key, String value) {
        Await.until("a write", () -> {
            try {
                EtcdClient.await(client.put(key, value));
                return true;
            } catch (CallException interrupted) {
                return false;
            }
        });
    }
}
