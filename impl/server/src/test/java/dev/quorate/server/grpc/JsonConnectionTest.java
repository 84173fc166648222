package dev.quorate.server.grpc;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.HttpObject;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JsonConnectionTest {
    @ParameterizedTest
    @CsvSource({"59, 0, true", "1000, 0, false", "0, 1000, false"})
    void eachRequestMayHaveFewHeaders(int headers, int trailers, boolean isTaken) {
        String request = "POST / HTTP/1.1\r\nTransfer-Encoding: chunked\r\n" + "a:\r\n".repeat(headers) + "\r\n0\r\n"
                + "a:\r\n".repeat(trailers) + "\r\n";
        EmbeddedChannel channel = new EmbeddedChannel(JsonConnection.codec());
        channel.writeInbound(Unpooled.copiedBuffer(request.repeat(2), US_ASCII));
        assertEquals(
                isTaken,
                channel.inboundMessages().stream()
                        .allMatch(part -> ((HttpObject) part).decoderResult().isSuccess()));
        channel.finishAndReleaseAll();
    }
}
