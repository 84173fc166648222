package dev.quorate.conformance.server.processes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.io.Closer;
import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import com.google.common.primitives.Ints;
import com.google.common.util.concurrent.Uninterruptibles;
import dev.quorate.conformance.server.processes.RawProtocol.Operation;
import dev.quorate.conformance.server.processes.RawProtocol.Request;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tag;

/**
 * Many well-behaved clients send their requests at the same moment, to a server that is nearly full. It may refuse or
 * disconnect them, but must serve some, leave nobody waiting, and survive. This finds limits that hold for each connection, but
 * not for all together. It needs 6,000 file descriptors.
 */
class HerdProperties {
    private static final int STATE_BYTES = 190_000_000;
    private static final int FILLER_BYTES = 200_000;

    /** For each connection. That fits into gRPC's window of flow control. */
    private static final int BURST_BYTES = 900_000;

    /** For all connections. More would only take longer. */
    private static final int MAX_REQUESTS = 500_000;

    private static final List<Operation> BOTH = List.of(Operation.WRITE, Operation.READ);
    private static final Request READ_SHORT = new Request(Operation.READ, "short", 0);

    /** @param operations the connections have these in turn */
    record Herd(RawProtocol protocol, List<Operation> operations, int valueBytes, int connections) {}

    @Tag("full")
    @Example
    void refusalsAreBounded() throws Exception {
        aServerSurvives(new Herd(RawProtocol.GRPC, List.of(Operation.WRITE), 10, 500));
    }

    @Tag("full")
    @Example
    void longRequestsAndRepliesAreBoundedTogether() throws Exception {
        aServerSurvives(new Herd(RawProtocol.ZOOKEEPER, BOTH, 530_000, 1_400));
    }

    @Tag("full")
    @Example
    void bodiesAreBounded() throws Exception {
        aServerSurvives(new Herd(RawProtocol.JSON, List.of(Operation.WRITE), 300_000, 1_400));
    }

    @Tag("full")
    @Example
    void shortRepliesAreBounded() throws Exception {
        aServerSurvives(new Herd(RawProtocol.ZOOKEEPER, List.of(Operation.READ), 2_100, 1_400));
    }

    @Tag("soak")
    @Property(tries = 12, shrinking = ShrinkingMode.OFF, edgeCases = EdgeCasesMode.NONE)
    void aServerSurvives(@ForAll("herds") Herd herd) throws Exception {
        Path folder = Files.createTempDirectory("herd");
        RawProtocol protocol = herd.protocol();
        QuorateProgram program = QuorateProgram.of("raft", protocol.option)
                .withOptions(server ->
                        protocol == RawProtocol.ZOOKEEPER ? List.of("--zookeeper-connections", "10000") : List.of())
                .withJvm(server -> QuorateProgram.COLLECTOR)
                .withJvm(server -> List.of("-Xmx768m", "-XX:TieredStopAtLevel=1", "-XX:+ExitOnOutOfMemoryError"));
        try (Processes servers = Processes.start(program, 1, folder)) {
            servers.await("the port answers", () -> answers(protocol, servers));
            try (Client filler = new Client(protocol, servers)) {
                for (int i = 0; i < STATE_BYTES / FILLER_BYTES; i++) {
                    filler.call(new Request(Operation.CREATE, "k" + i, FILLER_BYTES));
                }
                filler.call(new Request(Operation.CREATE, "short", 1));
                filler.call(new Request(Operation.CREATE, "herd", herd.valueBytes()));
            }
            int served = burst(herd, servers);
            // The JVM does not exit if only its memory for sockets runs out.
            assertFalse(String.join("\n", servers.process(0).printed()).contains("MemoryError"), "out of memory");
            assertEquals(List.of(), servers.failures());
            assertTrue(served > 0, "all requests were refused");
            try (Client next = new Client(protocol, servers)) {
                next.call(READ_SHORT);
            }
        } finally {
            MoreFiles.deleteRecursively(folder, RecursiveDeleteOption.ALLOW_INSECURE);
        }
    }

    private static boolean answers(RawProtocol protocol, Processes servers) {
        try (Client client = new Client(protocol, servers)) {
            return client.exchange(client.encode(READ_SHORT), 1, new AtomicInteger(), () -> {});
        } catch (IOException e) {
            return false;
        }
    }

    /** Returns how many requests have succeeded. */
    private static int burst(Herd herd, Processes servers) throws Exception {
        int count =
                Ints.min(herd.protocol().maxOpen, MAX_REQUESTS / herd.connections(), BURST_BYTES / herd.valueBytes());
        List<byte[]> bursts = new ArrayList<>();
        for (Operation operation : herd.operations()) {
            ByteBuf written = Unpooled.buffer();
            for (int number = 1; number <= count; number++) {
                herd.protocol().write(written, number, new Request(operation, "herd", herd.valueBytes()));
            }
            bursts.add(ByteBufUtil.getBytes(written));
        }
        AtomicInteger served = new AtomicInteger();
        ExecutorService threads = Executors.newCachedThreadPool();
        try (Closer sockets = Closer.create()) {
            List<Client> clients = new ArrayList<>();
            while (clients.size() < herd.connections()) {
                Client client = sockets.register(new Client(herd.protocol(), servers));
                client.call(READ_SHORT);
                clients.add(client);
            }
            // So the server finds all requests at once, however slow this machine is.
            assertTrue(servers.process(0).suspend());
            List<Future<?>> ends = new ArrayList<>();
            CountDownLatch sent = new CountDownLatch(clients.size());
            CountDownLatch mayRead = new CountDownLatch(1);
            for (Client client : clients) {
                byte[] requests = bursts.get(ends.size() % bursts.size());
                ends.add(threads.submit(() -> client.exchange(requests, count, served, () -> {
                    sent.countDown();
                    var unusedInTime = Uninterruptibles.awaitUninterruptibly(mayRead, 1, TimeUnit.MINUTES);
                })));
            }
            // Long requests do not fit into the sockets.
            var _ = sent.await(5, TimeUnit.SECONDS);
            servers.process(0).resume();
            // A real network is slower than the server. So the herd reads only after the server has made a round.
            answers(herd.protocol(), servers);
            mayRead.countDown();
            for (Future<?> end : ends) {
                end.get(15, TimeUnit.MINUTES);
            }
        } finally {
            threads.shutdownNow();
        }
        return served.get();
    }

    private static final class Client implements Closeable {
        private final RawProtocol protocol;
        private final Socket socket = new Socket();
        private final DataInputStream in;
        private int calls;

        Client(RawProtocol protocol, Processes servers) throws IOException {
            this.protocol = protocol;
            socket.connect(servers.endpoints().get(0));
            socket.setTcpNoDelay(true);
            socket.setSoTimeout((int) TimeUnit.MINUTES.toMillis(5));
            in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
        }

        byte[] encode(Request request) throws IOException {
            ByteBuf out = Unpooled.buffer();
            if (calls == 0) {
                protocol.greet(out);
            }
            protocol.write(out, calls++, request);
            return ByteBufUtil.getBytes(out);
        }

        /** Sends one request, which must succeed. */
        void call(Request request) throws IOException {
            AtomicInteger served = new AtomicInteger();
            assertTrue(exchange(encode(request), 1, served, () -> {}), "disconnected");
            assertEquals(1, served.get(), request::toString);
        }

        /** Returns false if the server has closed the connection. */
        boolean exchange(byte[] requests, int count, AtomicInteger served, Runnable beforeReading) throws IOException {
            try {
                socket.getOutputStream().write(requests);
                beforeReading.run();
                protocol.read(in, count, served::incrementAndGet);
                return true;
            } catch (SocketException | EOFException closed) {
                return false;
            }
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }

    @Provide
    Arbitrary<Herd> herds() {
        return Combinators.combine(
                        Arbitraries.of(RawProtocol.class),
                        Arbitraries.of(BOTH).list().ofSize(2),
                        Arbitraries.of(10, 900, 2_100, 20_000, 200_000, BURST_BYTES),
                        Arbitraries.of(100, 500, 1_400))
                .as(Herd::new);
    }
}
