package dev.quorate.server.backup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.server.etcd.EtcdClient;
import dev.quorate.server.etcd.EtcdMachine;
import dev.quorate.server.storage.FileDisk;
import dev.quorate.server.storage.FolderIdentity;
import dev.quorate.server.storage.Storage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class UndecodableCommandTest {
    /** A key after its length. */
    private static final String INTACT = "\fsecond";

    /** The same key after a length that exceeds the command. */
    private static final String UNDECODABLE = "~second";

    @TempDir
    Path folder;

    @Test
    void anUndecodableCommandStopsTheServerAndStaysInTheLog() throws IOException {
        try (Site site = new Site(folder, "old", "raft", 1);
                Site young = new Site(folder, "young", "raft", 1)) {
            try (EtcdClient client = site.start().client(1)) {
                List.of("first", "second", "third").forEach(key -> EtcdClient.await(client.put(key, "v")));
            }
            site.stop(1);
            replaceInLog(site.data(1), INTACT, UNDECODABLE);

            site.start(1);
            String message = site.server(1).failure().join().getMessage();
            assertTrue(
                    message.matches("entry \\d+ of its log cannot be decoded .* Start the release that .*"), message);
            site.stop(1);

            for (String output :
                    List.of(Site.run(1, "snapshot", "verify", site.data(1)), young.restore(1, site.data(1)))) {
                assertTrue(output.matches("(?s).*DAMAGED: entry \\d+ cannot be decoded.*LOST.* 1 key,.*"), output);
            }

            replaceInLog(site.data(1), UNDECODABLE, INTACT);
            try (EtcdClient client = site.start().client(1)) {
                assertEquals(Optional.of("v"), EtcdClient.await(client.get("second")));
                assertEquals(Optional.of("v"), EtcdClient.await(client.get("third")));
            }
        }
    }

    /** The checksums stay valid. */
    private static void replaceInLog(Path data, String from, String to) {
        FolderIdentity owner = new FolderIdentity("old", "1", new ClusterKind("raft", new EtcdMachine()).name());
        try (Storage storage = Storage.open(new FileDisk(), data, owner)) {
            List<ByteBuffer> records = new ArrayList<>();
            storage.replay(record -> records.add(
                    ISO_8859_1.encode(ISO_8859_1.decode(record).toString().replace(from, to))));
            storage.saveCheckpoint(storage.roll(), records.iterator());
        }
    }
}
