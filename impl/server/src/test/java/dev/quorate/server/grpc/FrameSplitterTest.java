package dev.quorate.server.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http2.Http2FrameTypes;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class FrameSplitterTest {
    private final AtomicLong now = new AtomicLong();
    private final EmbeddedChannel channel = new EmbeddedChannel(
            new FrameSplitter(ConnectionTurns.TURN_NANOS, () -> now.addAndGet(ConnectionTurns.TURN_NANOS / 2)));

    @AfterEach
    void close() {
        channel.finishAndReleaseAll();
    }

    private static ByteBuf frames(int... payloads) {
        ByteBuf bytes = PooledByteBufAllocator.DEFAULT.buffer().writeZero(24);
        for (int payload : payloads) {
            bytes.writeMedium(payload).writeZero(6 + payload);
        }
        return bytes;
    }

    private List<Integer> lengths() {
        return channel.inboundMessages().stream()
                .map(frame -> ((ByteBuf) frame).readableBytes())
                .toList();
    }

    @Test
    void expensiveFramesTakeTurnsAndKeepNoBufferOfTheSocket() {
        ByteBuf input = frames(1, 0, 16_384, 2);
        List<String> heard = new ArrayList<>();
        channel.pipeline().addLast(new ChannelDuplexHandler() {
            @Override
            public void flush(ChannelHandlerContext context) {
                heard.add("flush");
            }

            @Override
            public void channelReadComplete(ChannelHandlerContext context) {
                heard.add("complete");
            }
        });
        channel.pipeline().fireChannelRead(input);
        assertEquals(List.of(24, 10), lengths());
        assertTrue(channel.config().isAutoRead());

        channel.pipeline().fireChannelReadComplete();
        channel.runPendingTasks();
        channel.runPendingTasks();
        assertEquals(List.of(24, 10, 9, 16_393, 11), lengths());
        assertTrue(channel.config().isAutoRead());
        assertEquals(0, input.refCnt());
        channel.inboundMessages()
                .forEach(frame -> assertFalse(((ByteBuf) frame).alloc().isDirectBufferPooled()));
        assertEquals(List.of("flush", "flush", "complete"), heard);
    }

    @Test
    void evenAFastServerBeginsOnlyAThousandCallsInATurn() {
        channel.pipeline().replace(FrameSplitter.class, "fast", new FrameSplitter(ConnectionTurns.TURN_NANOS, () -> 0));
        ByteBuf input = frames();
        for (int call = 0; call < 1_500; call++) {
            input.writeMedium(0).writeByte(Http2FrameTypes.HEADERS).writeZero(5);
        }
        channel.pipeline().fireChannelRead(input);
        assertEquals(1 + 1_000, lengths().size());
    }

    @Test
    void waitingFramesAreLimited() {
        channel.pipeline()
                .fireChannelRead(frames(IntStream.generate(() -> 16_384)
                        .limit(FrameSplitter.READ_AHEAD_BYTES / 16_384 + 1)
                        .toArray()));
        assertFalse(channel.config().isAutoRead());
        channel.runPendingTasks();
        assertTrue(channel.config().isAutoRead());
    }

    @Test
    void aFrameThatIsTooLongIsNotGathered() {
        channel.writeInbound(frames(16_385).writerIndex(40));
        assertFalse(channel.isOpen());
    }
}
