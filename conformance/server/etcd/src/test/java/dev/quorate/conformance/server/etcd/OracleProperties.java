package dev.quorate.conformance.server.etcd;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.Message;
import dev.quorate.conformance.server.etcd.Cluster.Product;
import io.grpc.Channel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Function;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import net.jqwik.api.lifecycle.AfterContainer;
import net.jqwik.api.lifecycle.BeforeContainer;

/**
 * Sends the same random requests to etcd and to Quorate. Replies, revisions, errors and watch events must be equal. If they
 * are not, jqwik looks for a short list of requests that shows the difference.
 */
@Tag("long")
class OracleProperties {
    private static final int REQUESTS = 60;
    private static final Set<Long> COMPACTED_AT_ETCD = new HashSet<>();
    private static final Set<Long> COMPACTED_AT_QUORATE = new HashSet<>();

    private static Cluster etcd;
    private static Cluster quorate;

    @BeforeContainer
    static void start() throws IOException, InterruptedException {
        Path folder = Files.createTempDirectory("etcd-oracle");
        etcd = Cluster.start(Product.ETCD, 1, folder);
        quorate = Cluster.start(Product.QUORATE, 1, folder);
    }

    @AfterContainer
    static void stop() {
        etcd.close();
        quorate.close();
    }

    /** The seed gives CI the same lists each time. Remove it to look for more differences. */
    @Property(seed = "2", tries = 100, edgeCases = EdgeCasesMode.NONE)
    void clientsSeeWhatTheyWouldSeeOfEtcd(@ForAll("requests") List<Message> requests)
            throws InterruptedException, ExecutionException {
        compare(requests, Cluster::channel);
    }

    @Tag("full")
    @Property(seed = "3", tries = 15, edgeCases = EdgeCasesMode.NONE)
    void soDoClientsThatSpeakJson(@ForAll("requests") List<Message> requests)
            throws InterruptedException, ExecutionException {
        compare(requests, JsonChannel::new);
    }

    /** What no generated message can say: newer, unknown and malformed fields, and several messages in one body. */
    @Example
    void handWrittenJsonGetsTheSameAnswers() {
        String ifLease = "kv/txn {'compare':[{'key':'%s','target':'%s','result':'EQUAL','lease':7}]}";
        for (String line : List.of(
                "lease/grant {'ID':7,'TTL':3600,'unknown':{'ID':8}}",
                "kv/put {'key':'anNvbg==','lease':'7','prevKv':true}",
                ifLease.formatted("anNvbg==", "LEASE"),
                ifLease.formatted("bm9uZQ==", "LEASE"),
                "kv/range {'key':'anNvbg==','limit':'many'}",
                "kv/range {'key':",
                "kv/range []",
                "watch {'create_request':{'key':'anNvbg==','watch_id':42,'fragment':true}}",
                "lease/keepalive {'ID':7}{'ID':9}",
                "lease/leases {}",
                "kv/lease/leases {}",
                "lease/revoke {'ID':7}")) {
            String[] request = line.replace('\'', '"').split(" ", 2);
            assertEquals(
                    new JsonChannel(etcd).describe(request[0], request[1]),
                    new JsonChannel(quorate).describe(request[0], request[1]),
                    line);
        }
    }

    /** So does etcd 3.4. Version 3.5 carries such a request out. */
    @Example
    void aMisspeltConstantIsRefused() {
        JsonChannel json = new JsonChannel(quorate);
        String txn = "{\"compare\":[{\"key\":\"YQ==\",\"target\":\"LAESE\"}]}";
        assertEquals("[400, {\"code\":3}]", json.describe("kv/txn", txn).toString());
        String range = "{\"key\":\"YQ==\",\"sort_order\":\"UPWARDS\"}";
        assertEquals("[400, {\"code\":3}]", json.describe("kv/range", range).toString());
    }

    private static void compare(List<Message> requests, Function<Cluster, Channel> way)
            throws InterruptedException, ExecutionException {
        FutureTask<List<String>> reference =
                new FutureTask<>(() -> new Deployment(way.apply(etcd), COMPACTED_AT_ETCD).run(requests));
        new Thread(reference).start();
        List<String> actual = new Deployment(way.apply(quorate), COMPACTED_AT_QUORATE).run(requests);
        List<String> expected = reference.get();
        for (int i = 0; i < Math.min(expected.size(), actual.size()); i++) {
            int line = i;
            assertEquals(
                    expected.get(i),
                    actual.get(i),
                    () -> line < requests.size()
                            ? "the reply to " + Messages.text(requests.get(line))
                            : "what a watch reported");
        }
        assertEquals(expected, actual);
    }

    @Provide
    Arbitrary<List<Message>> requests() {
        return RandomRequests.lists(REQUESTS);
    }
}
