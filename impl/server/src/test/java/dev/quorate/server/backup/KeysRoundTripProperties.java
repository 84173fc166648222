package dev.quorate.server.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.quorate.server.etcd.EtcdClient;
import dev.quorate.server.etcd.EtcdMethod;
import dev.quorate.server.grpc.CallException;
import io.etcd.jetcd.api.CompactionRequest;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseGrantResponse;
import io.etcd.jetcd.api.LeaseRevokeRequest;
import io.etcd.jetcd.api.LeaseRevokeResponse;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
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
import net.jqwik.api.Tuple;

/** Any keys come back from a backup that was saved while a client wrote and the quota was nearly full. */
class KeysRoundTripProperties {

    private static final int LEASES = 2;

    /** The busy client writes to these keys in turn. */
    private static final int BUSY_KEYS = 3;

    /** A write. It deletes the key if the size is negative. */
    record Write(int key, int size, int lease) {}

    record Trip(List<Write> writes, String from, String to, boolean byEtcdctl) {}

    @Provide
    Arbitrary<Trip> trips() {
        Arbitrary<Integer> sizes = Arbitraries.frequencyOf(
                Tuple.of(8, Arbitraries.integers().between(-1, 2_000)),
                Tuple.of(1, Arbitraries.of(-1, 800_000, 1_500_000)));
        Arbitrary<Write> write = Combinators.combine(
                        Arbitraries.integers().between(0, 20),
                        sizes,
                        Arbitraries.integers().between(0, LEASES))
                .as(Write::new);
        Arbitrary<String> protocols = Arbitraries.of("raft", "multi-paxos", "zab");
        return Combinators.combine(
                        write.list().ofMaxSize(30), protocols, protocols, Arbitraries.of(false, Site.hasEtcdctl()))
                .as(Trip::new);
    }

    @Tag("long")
    @Property(tries = 2, shrinking = ShrinkingMode.OFF)
    void theKeysComeBack(@ForAll("trips") Trip trip) throws Exception {
        travel(trip);
    }

    @Tag("soak")
    @Property(tries = 30, shrinking = ShrinkingMode.OFF)
    void theKeysAlwaysComeBack(@ForAll("trips") Trip trip) throws Exception {
        travel(trip);
    }

    @Tag("full")
    @Example
    void aHundredMegabytesComeBack() throws Exception {
        List<Write> writes = IntStream.range(0, 1_000)
                .mapToObj(key -> new Write(key, 110_000, key % 3))
                .toList();
        travel(new Trip(writes, "raft", "zab", false));
        travel(new Trip(writes, "multi-paxos", "raft", Site.hasEtcdctl()));
    }

    @Tag("long")
    @Example
    void twoLargeValuesComeBackFromEtcdctl() throws Exception {
        travel(new Trip(
                List.of(new Write(1, 800_000, 0), new Write(2, 800_000, 1)), "raft", "raft", Site.hasEtcdctl()));
    }

    private static void travel(Trip trip) throws Exception {
        Path folder = Files.createTempDirectory("backup");
        Path file = folder.resolve("backup");
        try (Site old = new Site(folder, "old", trip.from(), 1);
                Site young = new Site(folder, "young", trip.to(), 1)) {
            long quota = fill(old, trip.writes()) * 100 / 85;
            List<KeyValue> expected;
            int acknowledged;
            long lastRevision;
            try (EtcdClient client = old.withQuota(quota).start().client(1)) {
                expected = read(client, "k");
                String padding = " ".repeat((int) Math.min(quota / 500, 100_000));
                Writer writer = number -> EtcdClient.await(client.put("w" + number % BUSY_KEYS, number + padding));
                acknowledged = writer.during(50, () -> {
                    if (trip.byEtcdctl()) {
                        old.saveByEtcdctl(0, 1, file);
                    } else {
                        old.save(file);
                    }
                });
                lastRevision = revision(client);
            }
            old.stop(1);
            young.restore(0, file);
            try (EtcdClient client = young.withQuota(quota).start().client(1)) {
                assertTrue(expected.equals(read(client, "k")), "the keys differ");
                checkOneMoment(read(client, "w"), acknowledged);
                checkRevisions(client, lastRevision);
                client.await(
                        new EtcdMethod<>("Lease/LeaseRevoke", false, LeaseRevokeResponse.parser()),
                        LeaseRevokeRequest.newBuilder().setID(1).build());
                assertTrue(
                        expected.stream()
                                .filter(kv -> kv.getLease() != 1)
                                .toList()
                                .equals(read(client, "k")),
                        "a lease has other keys");
            }
        } finally {
            Site.delete(folder);
        }
    }

    /** Returns the size of the state without its history. */
    private static long fill(Site site, List<Write> writes) throws Exception {
        try (site;
                EtcdClient client = site.start().client(1)) {
            for (int lease = 1; lease <= LEASES; lease++) {
                client.await(
                        new EtcdMethod<>("Lease/LeaseGrant", false, LeaseGrantResponse.parser()),
                        LeaseGrantRequest.newBuilder()
                                .setID(lease)
                                .setTTL(3_600)
                                .build());
            }
            for (Write write : writes) {
                ByteString key = ByteString.copyFromUtf8("k").concat(noise(write.key(), 1 + write.key() % 9));
                if (write.size() < 0) {
                    client.await(
                            EtcdMethod.DELETE,
                            DeleteRangeRequest.newBuilder().setKey(key).build());
                } else {
                    client.await(
                            EtcdMethod.PUT,
                            PutRequest.newBuilder()
                                    .setKey(key)
                                    .setValue(noise(write.hashCode(), write.size()))
                                    .setLease(write.lease())
                                    .build());
                }
            }
            EtcdClient.await(client.put("kept", "so that the quota has room for a write".repeat(10_000)));
            client.await(
                    EtcdMethod.COMPACT,
                    CompactionRequest.newBuilder().setRevision(revision(client)).build());
            // The status follows the answer, so ask once more.
            revision(client);
            return site.server(1).status().stateBytes();
        }
    }

    private static ByteString noise(long seed, int size) {
        byte[] bytes = new byte[size];
        new Random(seed).nextBytes(bytes);
        return ByteString.copyFrom(bytes);
    }

    /** The busy keys must have consecutive numbers, and none that was acknowledged may be missing. */
    private static void checkOneMoment(List<KeyValue> busy, int acknowledged) {
        List<Integer> numbers = busy.stream()
                .map(kv -> Integer.valueOf(kv.getValue().toStringUtf8().strip()))
                .sorted()
                .toList();
        int last = numbers.get(BUSY_KEYS - 1);
        assertEquals(List.of(last - 2, last - 1, last), numbers);
        assertTrue(last >= acknowledged, last + " is before " + acknowledged);
    }

    private static void checkRevisions(EtcdClient client, long lastOfOldCluster) {
        long first = revision(client);
        assertTrue(first > lastOfOldCluster, first + " is not after " + lastOfOldCluster);
        assertEquals(
                first + 1, EtcdClient.await(client.put("next", "")).getHeader().getRevision());
        RangeRequest stale = range("k").setRevision(lastOfOldCluster).build();
        String why = assertThrows(CallException.class, () -> client.await(EtcdMethod.RANGE, stale))
                .getMessage();
        assertTrue(why.contains("compacted"), why);
    }

    private static RangeRequest.Builder range(String prefix) {
        return RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(prefix))
                .setRangeEnd(ByteString.copyFrom(new byte[] {(byte) (prefix.charAt(0) + 1)}));
    }

    static long revision(EtcdClient client) {
        return client.await(EtcdMethod.RANGE, range("x").build()).getHeader().getRevision();
    }

    /** The keys that begin with a letter. */
    static List<KeyValue> read(EtcdClient client, String letter) {
        List<KeyValue> all = new ArrayList<>();
        RangeRequest.Builder next = range(letter).setLimit(2);
        while (true) {
            RangeResponse page = client.await(EtcdMethod.RANGE, next.build());
            all.addAll(page.getKvsList());
            if (!page.getMore()) {
                return all;
            }
            next.setKey(all.getLast().getKey().concat(ByteString.copyFrom(new byte[1])));
        }
    }
}
