package dev.quorate.server.zookeeper;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.server.backup.Site;
import dev.quorate.server.backup.Writer;
import dev.quorate.testing.Await;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tag;
import org.apache.jute.Record;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.proto.ConnectRequest;
import org.apache.zookeeper.proto.ConnectResponse;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.CreateResponse;
import org.apache.zookeeper.proto.GetACLRequest;
import org.apache.zookeeper.proto.GetACLResponse;
import org.apache.zookeeper.proto.GetChildrenRequest;
import org.apache.zookeeper.proto.GetChildrenResponse;
import org.apache.zookeeper.proto.GetDataRequest;
import org.apache.zookeeper.proto.GetDataResponse;
import org.apache.zookeeper.proto.SetDataRequest;

/** Any tree comes back from a backup or a data folder, though a client wrote and the quota was nearly full. */
@Tag("long")
class TreeRoundTripProperties {

    private static final int PERSISTENT = 0;
    private static final int EPHEMERAL = 1;
    private static final int SEQUENTIAL = 2;

    private static final int TIMEOUT_MILLIS = 40_000;

    /** A new znode below one of the earlier ones. */
    record Create(int parent, int size, int flags, boolean isLocal) {}

    record Trip(List<Create> creates, String from, String to, boolean fromFolder) {}

    private record Znode(int dataHash, List<ACL> acl, Stat stat) {}

    @Provide
    Arbitrary<Trip> trips() {
        Arbitrary<Create> create = Combinators.combine(
                        Arbitraries.integers().between(0, 100),
                        Arbitraries.of(0, 1, 100, 3_000, 70_000, 900_000),
                        Arbitraries.of(PERSISTENT, SEQUENTIAL),
                        Arbitraries.of(false, true))
                .as(Create::new);
        Arbitrary<String> protocols = Arbitraries.of("raft", "multi-paxos", "zab");
        return Combinators.combine(create.list().ofMaxSize(20), protocols, protocols, Arbitraries.of(false, true))
                .as(Trip::new);
    }

    @Property(tries = 1, shrinking = ShrinkingMode.OFF)
    void theTreeComesBack(@ForAll("trips") Trip trip) throws Exception {
        travel(trip);
    }

    @Tag("soak")
    @Property(tries = 30, shrinking = ShrinkingMode.OFF)
    void theTreeAlwaysComesBack(@ForAll("trips") Trip trip) throws Exception {
        travel(trip);
    }

    @Tag("full")
    @Example
    void aHundredMegabytesComeBack() throws Exception {
        travel(new Trip(
                IntStream.range(0, 1_000)
                        .mapToObj(i -> new Create(i / 10, 110_000, SEQUENTIAL, false))
                        .toList(),
                "zab",
                "raft",
                false));
    }

    private static void travel(Trip trip) throws Exception {
        Path folder = Files.createTempDirectory("backup");
        Path file = folder.resolve("backup");
        long quota = (5_000
                        + trip.creates().stream()
                                .mapToLong(one -> one.size() + 400)
                                .sum())
                * 100
                / 85;
        try (Site old = new Site(folder, "old", trip.from(), 1)
                        .withTree()
                        .withQuota(quota)
                        .start();
                Site young = new Site(folder, "young", trip.to(), 1).withTree().withQuota(quota);
                RawClient client = new RawClient(address(old))) {
            ConnectResponse session = client.connect(new ConnectRequest(0, 0, TIMEOUT_MILLIS, 0, new byte[16], false));
            fill(client, trip.creates());
            Map<String, Znode> expected = read(client, "/tree");
            Writer writer = number -> {
                client.send(
                        1,
                        OpCode.SET_DATA,
                        new SetDataRequest("/busy", String.valueOf(number).getBytes(UTF_8), -1));
                assertEquals(0, client.skip().getErr());
            };
            int acknowledged = writer.during(50, () -> old.save(file));
            long lastZxid = data(client, "/busy").getStat().getMzxid();
            old.server(1).close();
            young.restore(0, trip.fromFolder() ? old.data(1) : file);

            InetSocketAddress address = address(young.start());
            try (RawClient returning = new RawClient(address);
                    RawClient fresh = RawClient.connected(address)) {
                ConnectRequest again = new ConnectRequest(
                        0, lastZxid, TIMEOUT_MILLIS, session.getSessionId(), session.getPasswd(), false);
                assertEquals(0, returning.connect(again).getTimeOut(), "the session has expired");
                assertEquals(List.of(), children(fresh, "/locks"));
                assertEquals(expected, read(fresh, "/tree"));
                GetDataResponse busy = data(fresh, "/busy");
                assertEquals(String.valueOf(busy.getStat().getVersion()), new String(busy.getData(), UTF_8));
                assertTrue(busy.getStat().getVersion() >= acknowledged);
                assertTrue(data(fresh, create(fresh, "/next", new Create(0, 0, PERSISTENT, false)))
                                .getStat()
                                .getCzxid()
                        > lastZxid);
            }
        } finally {
            Site.delete(folder);
        }
    }

    /** The address for clients, once it admits them. */
    private static InetSocketAddress address(Site site) {
        InetSocketAddress address = site.server(1).zooKeeperAddress().orElseThrow();
        Await.until("clients are admitted", Site.PATIENCE, () -> {
            try {
                RawClient.connected(address).close();
                return true;
            } catch (IOException notYet) {
                return false;
            }
        });
        return address;
    }

    private static void fill(RawClient client, List<Create> creates) throws IOException {
        Create plain = new Create(0, 0, PERSISTENT, false);
        create(client, "/busy", plain);
        create(client, create(client, "/locks", plain) + "/mine", new Create(0, 0, EPHEMERAL, false));
        List<String> paths = new ArrayList<>(List.of(create(client, "/tree", plain)));
        for (Create next : creates) {
            paths.add(create(client, paths.get(next.parent() % paths.size()) + "/\u00fc" + paths.size(), next));
        }
    }

    private static String create(RawClient client, String path, Create how) throws IOException {
        byte[] data = new byte[how.size()];
        new Random(path.hashCode()).nextBytes(data);
        Id who = how.isLocal() ? new Id("ip", "127.0.0.1") : new Id("world", "anyone");
        CreateRequest request = new CreateRequest(path, data, List.of(new ACL(31, who)), how.flags());
        return ask(client, OpCode.CREATE, request, new CreateResponse()).getPath();
    }

    private static Map<String, Znode> read(RawClient client, String path) throws IOException {
        GetDataResponse data = data(client, path);
        List<ACL> acl = ask(client, OpCode.GET_ACL, new GetACLRequest(path), new GetACLResponse())
                .getAcl();
        Map<String, Znode> all =
                new TreeMap<>(Map.of(path, new Znode(Arrays.hashCode(data.getData()), acl, data.getStat())));
        for (String child : children(client, path)) {
            all.putAll(read(client, path + "/" + child));
        }
        return all;
    }

    private static GetDataResponse data(RawClient client, String path) throws IOException {
        return ask(client, OpCode.GET_DATA, new GetDataRequest(path, false), new GetDataResponse());
    }

    private static List<String> children(RawClient client, String path) throws IOException {
        return ask(client, OpCode.GET_CHILDREN, new GetChildrenRequest(path, false), new GetChildrenResponse())
                .getChildren();
    }

    private static <R extends Record> R ask(RawClient client, OpCode code, Record request, R response)
            throws IOException {
        client.send(1, code, request);
        assertEquals(0, client.header().getErr(), code.name());
        return client.read(response);
    }
}
