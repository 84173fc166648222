package dev.quorate.conformance.server.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.quorate.junit.QuorateCluster;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KV;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The example of {@code docs/cluster-in-junit.md}. */
@Tag("long")
class FailoverTest {
    @RegisterExtension
    final QuorateCluster cluster = QuorateCluster.etcd(3);

    @Test
    void aValueSurvivesTheLeader() throws Exception {
        ByteSequence key = ByteSequence.from("greeting", UTF_8);
        ByteSequence value = ByteSequence.from("hello", UTF_8);
        try (Client client = Client.builder().endpoints(cluster.endpoints()).build()) {
            KV store = client.getKVClient();
            store.put(key, value).get();

            cluster.killLeader();
            cluster.leader(); // Waits for the next one.

            assertEquals(value, store.get(key).get().getKvs().get(0).getValue());
        }
    }
}
