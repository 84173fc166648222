package dev.quorate.server.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.server.peers.NettyChannels;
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
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class FrameSplitterTest {
    private final AtomicLong now = new AtomicLong();
    private final EmbeddedChannel channel = new EmbeddedChannel(new FrameSplitter(
            new Crowd(), ConnectionTurns.TURN_NANOS, () -> now.addAndGet(ConnectionTurns.TURN_NANOS / 2)));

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
    void manyConnectionsShareARound() {
        Crowd crowd = new Crowd();
        List<EmbeddedChannel> herd = Stream.generate(() -> new EmbeddedChannel(new FrameSplitter(crowd, 1, () -> 0)))
                .limit(100)
                .toList();
        for (EmbeddedChannel one : herd) {
            ByteBuf input = frames();
            for (int call = 0; call < 1_500; call++) {
                input.writeMedium(100).writeByte(Http2FrameTypes.HEADERS).writeZero(105);
            }
            one.pipeline().fireChannelRead(input);
            one.inboundMessages().stream().skip(1).forEach(call -> crowd.count(one.eventLoop()));
        }
        EmbeddedChannel last = herd.get(99);
        assertEquals(1 + Crowd.CALLS_PER_TURN, herd.get(0).inboundMessages().size());
        assertEquals(Crowd.FEW_CALLS, last.inboundMessages().size());
        assertFalse(last.config().isAutoRead());

        List<Integer> afterTurns = new ArrayList<>();
        last.pipeline().addLast(new ChannelDuplexHandler() {
            @Override
            public void flush(ChannelHandlerContext context) {
                afterTurns.add(last.inboundMessages().size());
            }
        });
        last.runPendingTasks();
        assertEquals(Crowd.FEW_CALLS + Crowd.CALLS_PER_ROUND / 100, afterTurns.get(0));

        for (int round = 0; round < 1_500 / Crowd.FEW_CALLS; round++) {
            herd.forEach(EmbeddedChannel::runPendingTasks);
        }
        assertEquals(1 + 1_500, last.inboundMessages().size());
        assertTrue(last.config().isAutoRead());
        assertEquals(Crowd.CALLS_PER_TURN, crowd.maxCalls(false));
        assertEquals(Crowd.READ_AHEAD_BYTES, crowd.maxReadAhead());
        herd.forEach(EmbeddedChannel::finishAndReleaseAll);
    }

    @Test
    void aBufferDoesNotGrowByWhatIsDecoded() {
        ByteBuf old = frames(16_384).skipBytes(16_000);
        ByteBuf input = frames();
        int length = old.readableBytes() + input.readableBytes();
        ByteBuf both = NettyChannels.cumulate(channel.alloc(), old, input);
        assertEquals(
                List.of(length, length, 0, 0),
                List.of(both.readableBytes(), both.capacity(), old.refCnt(), input.refCnt()));
        both.release();
    }

    @Test
    void waitingFramesAreLimited() {
        channel.pipeline()
                .fireChannelRead(frames(IntStream.generate(() -> 16_384)
                        .limit(Crowd.READ_AHEAD_BYTES / 16_384 + 1)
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
