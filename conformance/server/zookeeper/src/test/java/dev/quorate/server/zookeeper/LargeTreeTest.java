package dev.quorate.server.zookeeper;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.quorate.conformance.server.processes.Processes;
import dev.quorate.conformance.server.processes.QuorateProgram;
import dev.quorate.conformance.server.processes.ServerProgram.Role;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.jute.Record;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.GetAllChildrenNumberRequest;
import org.apache.zookeeper.proto.GetAllChildrenNumberResponse;
import org.apache.zookeeper.proto.MultiHeader;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three server processes with a large tree. Their logs are compacted, a follower that was away receives a snapshot, and all
 * of them restart.
 */
class LargeTreeTest {
    private static final int CHILDREN = 1000;
    private static final int DATA = 500;

    /** ZooKeeper's own znodes below the root. */
    private static final int OWN = 3;

    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    @TempDir
    private Path folder;

    @Tag("full")
    @Test
    @Timeout(600)
    void aFollowerThatWasAwayGetsTheWholeTree() throws Exception {
        run(50, 340, 85);
    }

    @Tag("full")
    @Test
    @Timeout(3600)
    void aClusterHoldsAMillionZnodes() throws Exception {
        run(1000, 1856, 840);
    }

    /**
     * @param parents the number of znodes with 1000 children each
     * @param heap the maximum heap of each server, in megabytes: about twice the state, and 256
     * @param quota in megabytes. Small znodes leave no gaps in the heap, so it may exceed the default
     */
    private void run(int parents, int heap, int quota) throws Exception {
        QuorateProgram program = QuorateProgram.of("zab", "--zookeeper")
                .withJvm(server -> QuorateProgram.COLLECTOR)
                .withJvm(server ->
                        List.of("-Xmx" + heap + "m", "-XX:TieredStopAtLevel=1", "-XX:+ExitOnOutOfMemoryError"))
                .withOptions(server -> List.of("--compact-every", "20000", "--quota", quota + "m"));
        try (Processes servers = Processes.start(program, 3, folder)) {
            List<InetSocketAddress> endpoints = servers.endpoints();
            servers.await(
                    "clients are served",
                    TIMEOUT,
                    () -> endpoints.stream().allMatch(endpoint -> count(endpoint) == OWN));
            int away = servers.awaitServer(Role.FOLLOWER);
            servers.process(away).kill();
            int here = servers.awaitServer(Role.FOLLOWER);
            write(endpoints.get(here), parents);
            int all = OWN + parents * (1 + CHILDREN);
            // A busy server may disconnect the client, but its first answer must show all writes.
            AtomicInteger first = new AtomicInteger();
            servers.await("the follower answers", TIMEOUT, () -> {
                first.set(count(endpoints.get(here)));
                return first.get() >= 0;
            });
            assertEquals(all, first.get());

            servers.process(away).start();
            servers.await("the follower has caught up", TIMEOUT, () -> count(endpoints.get(away)) == all);

            servers.killAll();
            servers.startAll();
            for (InetSocketAddress endpoint : endpoints) {
                servers.await("the tree is back", TIMEOUT, () -> count(endpoint) == all);
            }
            assertEquals(List.of(), servers.failures());
        }
    }

    /** Creates all znodes, although a busy cluster may disconnect its clients. */
    private static void write(InetSocketAddress endpoint, int parents) {
        for (int parent = 0; parent < parents; ) {
            try (RawClient client = RawClient.connected(endpoint)) {
                for (; parent < parents; parent++) {
                    create(client, "/" + parent);
                }
            } catch (IOException disconnected) {
                // The same transaction again. It fails if it has taken effect.
            }
        }
    }

    /** Creates a znode and its children in one transaction, because a million requests would take minutes. */
    private static void create(RawClient client, String parent) throws IOException {
        List<Record> transaction = Stream.concat(
                        Stream.of(parent), IntStream.range(0, CHILDREN).mapToObj(i -> parent + "/" + i))
                .<Record>flatMap(path -> Stream.of(
                        new MultiHeader(OpCode.CREATE.number, false, -1),
                        new CreateRequest(path, new byte[DATA], List.of(new ACL(31, new Id("world", "anyone"))), 0)))
                .collect(Collectors.toList());
        transaction.add(Multi.END);
        client.send(1, OpCode.MULTI, transaction.toArray(Record[]::new));
        client.skip();
    }

    /** The number of znodes below the root, as a server sees it. Returns -1 while it serves no clients. */
    private static int count(InetSocketAddress endpoint) {
        try (RawClient client = RawClient.connected(endpoint)) {
            client.send(1, OpCode.GET_ALL_CHILDREN_NUMBER, new GetAllChildrenNumberRequest("/"));
            client.header();
            return client.read(new GetAllChildrenNumberResponse()).getTotalNumber();
        } catch (IOException unavailable) {
            return -1;
        }
    }
}
