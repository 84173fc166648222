package dev.quorate.server.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.quorate.server.etcd.Schema;
import io.etcd.jetcd.api.AlarmRequest;
import io.etcd.jetcd.api.ResponseOp;
import io.etcd.jetcd.api.TxnResponse;
import java.util.List;
import org.junit.jupiter.api.Test;

class JsonMessagesTest {
    private final JsonMessages messages = new JsonMessages(Schema.method("etcdserverpb.Maintenance/Alarm"));

    private long member(String number) {
        List<AlarmRequest> requests = messages.requests("{\"memberID\":" + number + "}", AlarmRequest.parser());
        return requests.get(0).getMemberID();
    }

    @Test
    void tooManyValuesAreRefusedBeforeTheyAreParsed() {
        assertThrows(StatusException.class, () -> member("1,\"unknown\":[" + "{},".repeat(100_000) + "{}]"));
    }

    @Test
    void anErrorDoesNotRepeatALongRequest() {
        StatusException refusal = assertThrows(StatusException.class, () -> member("[" + "1,".repeat(5_000) + "1]"));
        assertEquals(1_000, refusal.getMessage().length());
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
    void numbersAreReadAsEtcdWritesThem() {
        assertEquals(-1L, member("\"18446744073709551615\""));
        assertEquals(1_000L, member("1e3"));
    }
}
