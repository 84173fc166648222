package dev.quorate.server.etcd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.quorate.etcd.Answer;
import dev.quorate.etcd.Request;
import dev.quorate.etcd.Request.Put;
import dev.quorate.etcd.State;
import dev.quorate.etcd.StateMachine;
import dev.quorate.etcd.Submission;
import dev.quorate.server.backup.Site;
import dev.quorate.server.grpc.CallException;
import io.etcd.jetcd.api.CompactionRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(600)
@Tag("long")
class PagedReadsTest {
    private static final int KEYS = 8;
    private static final int QUOTA = 400_000;
    private static final int VALUE_BYTES = 10_000;

    @TempDir
    private Path folder;

    private static RangeResponse page(EtcdClient client, int key, long revision) {
        return client.await(EtcdMethod.RANGE, request(key, revision));
    }

    private static RangeRequest request(int key, long revision) {
        return RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("k" + key))
                .setRangeEnd(ByteString.copyFromUtf8("l"))
                .setLimit(1)
                .setRevision(revision)
                .build();
    }

    /** Returns the revision after the last write. */
    private static long writeAll(EtcdClient client, String letter) {
        for (int key = 0; key < KEYS; key++) {
            EtcdClient.await(client.put("k" + key, letter.repeat(VALUE_BYTES)));
        }
        return page(client, KEYS, 0).getHeader().getRevision();
    }

    private static void assertCompacted(EtcdClient client, long revision) {
        String why = assertThrows(CallException.class, () -> page(client, 0, revision))
                .getMessage();
        assertTrue(why.contains("compacted"), why);
    }

    @Test
    void aStateIsKeptForAMinuteAfterItsLastPage() {
        PagedReads pages = new PagedReads();
        State first = apply(apply(StateMachine.initial(), Put.of("k0", "v")), Put.of("k1", "v"));
        State later = apply(apply(first, Put.of("k1", "w")), new Request.Compact(first.revision() + 1));
        Request.Range page = Messages.request(request(0, first.revision()));
        pages.range(first, page);
        for (int pause : List.of(PagedReads.SECONDS, PagedReads.SECONDS, PagedReads.SECONDS + 1)) {
            IntStream.range(0, pause).forEach(second -> pages.secondPassed());
            assertEquals(pause > PagedReads.SECONDS, pages.range(later, page) instanceof Answer.Failed);
        }
    }

    private static State apply(State state, Request request) {
        return StateMachine.apply(state, new Submission(0, 0, request)).state();
    }

    /** Between two pages, clients write more than the whole quota. */
    @Test
    void onlyTheCompactionOfAClientEndsAPagedRead() throws IOException {
        try (Site site = new Site(folder, "site", "raft", 1).withQuota(QUOTA).start();
                EtcdClient client = site.client(1)) {
            writeAll(client, "a");
            long begin = page(client, 0, 0).getHeader().getRevision();
            long now = begin;
            for (int key = 1; key < KEYS; key += 3) {
                for (int bytes = 0; bytes <= QUOTA; bytes += KEYS * VALUE_BYTES) {
                    now = writeAll(client, "b");
                }
                assertCompacted(client, begin + 1);
                RangeResponse page = page(client, key, begin);
                assertEquals("a".repeat(VALUE_BYTES), page.getKvs(0).getValue().toStringUtf8());
                assertEquals(KEYS - key, page.getCount());
                assertEquals(now, page.getHeader().getRevision());
            }
            client.await(
                    EtcdMethod.COMPACT,
                    CompactionRequest.newBuilder().setRevision(now).build());
            assertCompacted(client, begin);
        }
    }
}
