package dev.quorate.server.peers;

import static dev.quorate.server.peers.Nodes.N1;
import static dev.quorate.server.peers.Nodes.N2;
import static dev.quorate.server.peers.Nodes.anyPort;
import static dev.quorate.server.peers.Nodes.config;
import static dev.quorate.server.peers.Nodes.nowhere;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.testing.Await;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Sends many messages on the loopback interface, and all must arrive. */
@Tag("sized")
class TransportLoadTest {
    private static final int PAYLOAD_BYTES = 200;
    private static final int MESSAGES = Boolean.getBoolean("quorate.full") ? 1_000_000 : 30_000;

    private final Recorder one = new Recorder();

    @Test
    void allMessagesArriveInBatchesOfAnySize() {
        EchoHandler two = new EchoHandler();
        try (Transport n2 = Nodes.open(config(N2, anyPort(), Map.of(N1, nowhere())), two);
                Transport n1 = Nodes.open(config(N1, anyPort(), Map.of(N2, n2.address())), one)) {
            one.awaitEvent("connected 2", 1);
            for (int batch : new int[] {1, 32, 256}) {
                send(n1, n2, batch);
            }
        }
    }

    /** Sends in batches, but never gets far ahead of the receiver. */
    private static void send(Transport n1, Transport n2, int batch) {
        byte[] payload = new byte[PAYLOAD_BYTES];
        long before = n2.statistics().received.sum();
        long sent = 0;
        while (sent < MESSAGES) {
            for (int i = 0; i < batch; i++) {
                assertTrue(n1.send(N2, payload), "the queue is full");
            }
            n1.flush();
            sent += batch;
            while (n1.queuedBytes(N2) > 4 << 20) {
                LockSupport.parkNanos(20_000);
            }
        }
        long all = before + sent;
        Await.until("everything has arrived", () -> n2.statistics().received.sum() == all);
    }
}
