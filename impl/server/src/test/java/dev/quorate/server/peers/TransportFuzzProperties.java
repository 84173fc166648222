package dev.quorate.server.peers;

import static dev.quorate.server.peers.Nodes.N1;
import static dev.quorate.server.peers.Nodes.N2;
import static dev.quorate.server.peers.Nodes.anyPort;
import static dev.quorate.server.peers.Nodes.bytes;
import static dev.quorate.server.peers.Nodes.config;
import static dev.quorate.server.peers.Nodes.nowhere;
import static dev.quorate.server.peers.Nodes.with;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.server.admin.Connector;
import dev.quorate.testing.Await;
import io.netty.buffer.ByteBuf;
import io.netty.util.internal.PlatformDependent;
import java.io.IOException;
import java.net.SocketException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.lifecycle.AfterContainer;
import net.jqwik.api.lifecycle.BeforeContainer;

/**
 * A node survives any input on its port. Each try opens a connection and sends 40 frames. Most start with a valid
 * hello, and about one frame of each is damaged. After every hundred tries a normal client must be served, and in the
 * end memory must not have grown.
 */
@Tag("long")
class TransportFuzzProperties {
    private static final int TRIES = 1_000;
    private static final int FRAMES = 40;
    private static final long GROWTH_BYTES = 16 << 20;
    private static final List<FrameType> TYPES = List.of(FrameType.values());

    private static Transport node;
    private static Connector connector;
    private static long heapBefore;
    private static long directBefore;
    private static int tries;
    private static int frames;

    @BeforeContainer
    static void open() throws IOException {
        TransportLimits limits = TransportLimits.DEFAULT.withFrames(64 << 10);
        node = Nodes.open(with(config(N2, anyPort(), Map.of(N1, nowhere())), limits), new EchoHandler());
        connector = new Connector(Map.of(), Optional.empty());
        serve();
        heapBefore = heap();
        directBefore = PlatformDependent.usedDirectMemory();
    }

    @Property(tries = TRIES)
    void theNodeSurvivesAnyInput(@ForAll long seed) throws IOException {
        Random random = new Random(seed);
        try (Raw dialler = new Raw(node.address())) {
            if (random.nextInt(4) > 0) {
                dialler.send(hello(random).frame());
                // A peer waits for the answer.
                if (random.nextInt(4) > 0) {
                    dialler.read();
                }
            }
            for (int i = 0; i < FRAMES; i++) {
                dialler.send(random.nextInt(FRAMES) == 0 ? spoilt(random) : encode(right(random)));
                frames++;
            }
        } catch (SocketException e) {
            // The node has closed the connection, as it should.
        }
        if (++tries % 100 == 0) {
            serve();
        }
    }

    @AfterContainer
    static void close() {
        assertTrue(frames > 20_000, "only " + frames + " frames were sent");
        assertTrue(
                node.statistics().received.sum() > 5_000,
                "too few of them were accepted: " + node.statistics().received);
        assertTrue(
                node.statistics().refused.sum() > 100,
                "too few connections were refused: " + node.statistics().refused);
        Await.until("nobody is left", () -> node.statistics().handshakes.size() == 0);
        serve();
        long heap = heap() - heapBefore;
        long direct = PlatformDependent.usedDirectMemory() - directBefore;
        System.out.println("fuzz: " + tries + " connections, " + frames + " frames, heap " + (heap >> 10)
                + " KiB more, direct memory " + (direct >> 10) + " KiB more");
        assertTrue(heap < GROWTH_BYTES, "the heap has grown by " + heap + " bytes");
        assertTrue(direct < GROWTH_BYTES, "direct memory has grown by " + direct + " bytes");
        connector.close();
        node.close();
    }

    /** Checks that a normal client is served. */
    private static void serve() {
        assertArrayEquals(bytes("are you there?"), Nodes.ask(connector, node, bytes("are you there?")));
    }

    private static Hello hello(Random random) {
        return new Hello(
                random.nextInt(10) == 0 ? "prod" : "test",
                "raft",
                random.nextInt(10) == 0 ? "9" : "1",
                "2",
                7,
                random.nextInt(),
                Introduction.NONE);
    }

    /** A damaged frame: with a changed byte, cut off, with a wrong length or type, unexpected, or random bytes. */
    private static byte[] spoilt(Random random) {
        byte[] frame = encode(random.nextInt(3) == 0 ? hello(random).frame() : right(random));
        switch (random.nextInt(6)) {
            case 0 -> frame[random.nextInt(frame.length)] ^= (byte) (1 << random.nextInt(8));
            case 1 -> frame = Arrays.copyOf(frame, 1 + random.nextInt(frame.length));
            case 2 -> frame[random.nextInt(4)] = (byte) random.nextInt();
            case 3 -> random.nextBytes(frame);
            case 4 -> frame[4] = (byte) random.nextInt();
            default -> frame[4] = TYPES.get(random.nextInt(TYPES.size())).code();
        }
        return frame;
    }

    private static Frame right(Random random) {
        byte[] payload = new byte[random.nextInt(20) == 0 ? random.nextInt(70_000) : random.nextInt(100)];
        random.nextBytes(payload);
        return new Frame(random.nextInt(10) == 0 ? FrameType.PING : FrameType.DATA, payload);
    }

    private static byte[] encode(Frame frame) {
        ByteBuf bytes = frame.encode();
        byte[] array = new byte[bytes.readableBytes()];
        bytes.readBytes(array).release();
        return array;
    }

    private static long heap() {
        Runtime runtime = Runtime.getRuntime();
        long least = Long.MAX_VALUE;
        for (int i = 0; i < 3; i++) {
            System.gc();
            least = Math.min(least, runtime.totalMemory() - runtime.freeMemory());
        }
        return least;
    }
}
