package dev.quorate.server.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.quorate.server.etcd.EtcdClient;
import dev.quorate.server.etcd.EtcdMethod;
import dev.quorate.server.grpc.CallException;
import dev.quorate.testing.Await;
import io.etcd.jetcd.api.DeleteRangeRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A server that has reached its quota. */
@Timeout(600)
class FullServerTest {

    @TempDir
    private Path folder;

    private static boolean takes(EtcdClient client, String key, int bytes) {
        try {
            EtcdClient.await(client.put(key, "v".repeat(bytes)));
            return true;
        } catch (CallException e) {
            assertTrue(e.getMessage().contains("space exceeded"), e.getMessage());
            return false;
        }
    }

    /** A compaction keeps the last change, with the deleted values. And only a write can be the next change. */
    @Test
    void itTakesWritesAgainAfterAllKeysAreDeletedAtOnce() throws IOException {
        try (Site site = new Site(folder, "old", "raft", 1).withQuota(100_000).start();
                EtcdClient client = site.client(1)) {
            assertTrue(takes(client, "a", 60_000));
            assertTrue(takes(client, "b", 60_000));
            assertFalse(takes(client, "c", 1));
            ByteString all = ByteString.copyFromUtf8("\0");
            client.await(
                    EtcdMethod.DELETE,
                    DeleteRangeRequest.newBuilder().setKey(all).setRangeEnd(all).build());
            Await.until("it takes a write", Duration.ofSeconds(8), () -> takes(client, "c", 1));
            Await.until("it takes another", Site.PATIENCE, () -> takes(client, "d", 1));
            assertEquals(Optional.of("v"), EtcdClient.await(client.get("c")));
        }
    }
}
