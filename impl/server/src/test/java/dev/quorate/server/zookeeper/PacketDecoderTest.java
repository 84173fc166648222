package dev.quorate.server.zookeeper;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PacketDecoderTest {
    @ParameterizedTest
    @ValueSource(ints = {333, 16_384, 65_536})
    void packetsArriveWhole(int readBytes) {
        List<Integer> lengths = List.of(40, 530_000, 8, PacketDecoder.MAX_BYTES, 41_000, 0, 200_000);
        ByteBuf input = Unpooled.buffer();
        for (int length : lengths) {
            input.writeInt(length).writeBytes(packet(length));
        }
        EmbeddedChannel channel =
                new EmbeddedChannel(new PacketDecoder(length -> assertTrue(lengths.contains(length))));
        while (input.isReadable()) {
            channel.writeInbound(input.readBytes(Math.min(readBytes, input.readableBytes())));
        }
        for (int length : lengths) {
            ByteBuf packet = channel.readInbound();
            assertEquals(packet(length), packet);

            packet.release();
        }
        assertFalse(channel.finish());
    }

    private static ByteBuf packet(int length) {
        byte[] bytes = new byte[length];
        new Random(length).nextBytes(bytes);
        return Unpooled.wrappedBuffer(bytes);
    }
}
