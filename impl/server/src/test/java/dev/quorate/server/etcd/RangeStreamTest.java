package dev.quorate.server.etcd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.BytesValue;
import com.google.protobuf.MessageLite;
import dev.quorate.etcd.Reads;
import dev.quorate.etcd.Request;
import dev.quorate.etcd.State;
import dev.quorate.etcd.StateMachine;
import dev.quorate.etcd.Submission;
import dev.quorate.server.grpc.StubCall;
import dev.quorate.server.service.FrontEndHost;
import dev.quorate.server.service.OneServer;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RangeStreamTest {
    @ParameterizedTest
    @CsvSource({"0, 0, false", "0, 7, false", "12, 0, false", "12, 11, false", "0, 0, true"})
    void thePartsTogetherAreTheAnswerToRange(long revision, long limit, boolean countOnly) throws IOException {
        State state = State.INITIAL;
        for (int key = 0; key < 20; key++) {
            state = StateMachine.apply(state, new Submission(0, 0, Request.Put.of("k" + key % 15, "v".repeat(200_000))))
                    .state();
        }
        EmbeddedChannel thread = new EmbeddedChannel();
        FrontEnd frontEnd =
                new FrontEnd(new IdleService<>(), new OneServer(), FrontEndHost.of(thread.eventLoop()), Runnable::run);
        frontEnd.serving(state);
        RangeRequest request = RangeRequest.newBuilder()
                .setKey(Messages.bytes("k"))
                .setRangeEnd(Messages.bytes("l"))
                .setRevision(revision)
                .setLimit(limit)
                .setCountOnly(countOnly)
                .setSerializable(true)
                .build();
        List<ByteString> parts = new ArrayList<>();

        new RangeStream(frontEnd, new StubCall() {
                    @Override
                    public void send(MessageLite part) {
                        parts.add(((BytesValue) part).getValue());
                    }
                })
                .received(request);

        assertEquals(
                Messages.response(Reads.range(state, Messages.request(request)), frontEnd.header()),
                RangeResponse.parseFrom(ByteString.copyFrom(parts)));
        assertTrue(parts.stream().allMatch(part -> part.size() < 1 << 20));
    }
}
