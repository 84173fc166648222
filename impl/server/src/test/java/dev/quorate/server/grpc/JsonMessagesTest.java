package dev.quorate.server.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.quorate.server.etcd.Schema;
import io.etcd.jetcd.api.AlarmRequest;
import io.etcd.jetcd.api.ResponseOp;
import io.etcd.jetcd.api.TxnResponse;
import io.etcd.jetcd.api.WatchRequest;
import io.grpc.Status.Code;
import java.util.List;
import org.junit.jupiter.api.Test;

class JsonMessagesTest {
    private final JsonMessages messages = new JsonMessages(Schema.method("etcdserverpb.Maintenance/Alarm"));

    private long member(String number) {
        List<AlarmRequest> requests = messages.requests("{\"memberID\":" + number + "}", AlarmRequest.parser());
        return requests.get(0).getMemberID();
    }

    /** These are small enough that the test fails, and does not hang, if the parser sees them. */
    @Test
    void aHugeNumberIsRefusedBeforeItIsComputed() {
        for (String huge : List.of("1e5000", "\"1E+5000\"", "[[1e5000]]", "1".repeat(500))) {
            StatusException refusal = assertThrows(StatusException.class, () -> member(huge));
            assertEquals(Code.INVALID_ARGUMENT, refusal.status());
            assertEquals("malformed JSON: a number is out of range", refusal.getMessage());
        }
    }

    @Test
    void tooManyValuesAreRefusedBeforeTheyAreParsed() {
        assertThrows(StatusException.class, () -> member("1,\"unknown\":[" + "{},".repeat(100_000) + "{}]"));
    }

    @Test
    void soIsAStringThatWouldGrowSixfold() {
        assertThrows(StatusException.class, () -> member("1,\"unknown\":\"" + "\1".repeat(600_000) + "\""));
    }

    @Test
    void anErrorDoesNotRepeatALongRequest() {
        StatusException refusal = assertThrows(StatusException.class, () -> member("[" + "1,".repeat(5_000) + "1]"));
        assertEquals(1_000, refusal.getMessage().length());
    }

    @Test
    void aStreamHasALimitedNumberOfMessages() {
        JsonMessages stream = new JsonMessages(Schema.method("etcdserverpb.Watch/Watch"));
        assertEquals(
                1_000,
                stream.requests("{}".repeat(1_000), WatchRequest.parser()).size());
        assertThrows(StatusException.class, () -> stream.requests("{}".repeat(1_001), WatchRequest.parser()));
    }

    @Test
    void anAnswerMayBeDeeperThanTheDeepestRequest() {
        TxnResponse deep = TxnResponse.getDefaultInstance();
        for (int level = 0; level < 60; level++) {
            deep = TxnResponse.newBuilder()
                    .addResponses(ResponseOp.newBuilder().setResponseTxn(deep))
                    .build();
        }
        assertEquals(
                "{\"responses\":[{\"response_txn\":".repeat(60) + "{}" + "}]}".repeat(60),
                new JsonMessages(Schema.method("etcdserverpb.KV/Txn")).response(deep));
    }

    @Test
    void otherNumbersAreRead() {
        assertEquals(-1L, member("\"18446744073709551615\""));
        assertEquals(1_000L, member("1e3"));
    }
}
