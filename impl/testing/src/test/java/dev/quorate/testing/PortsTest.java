package dev.quorate.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import org.junit.jupiter.api.Test;

class PortsTest {
    @Test
    void aPortIsGivenOnce() throws IOException {
        List<Integer> first = Ports.free(3);
        List<Integer> second = Ports.free(2);
        assertEquals(List.of(first.get(0), first.get(0) + 1, first.get(0) + 2), first);
        assertTrue(second.stream().noneMatch(first::contains), () -> first + " and " + second);
    }

    /** Another JVM finds the first port of the block taken, and so leaves the others alone. */
    @Test
    void theBlockIsClaimed() throws IOException {
        int port = Ports.free(1).get(0);
        assertThrows(
                BindException.class,
                () -> new ServerSocket(port / 100 * 100, 1, InetAddress.getLoopbackAddress()).close());
    }

    @Test
    void aPortThatAnotherProgramUsesIsLeftOut() throws IOException {
        int last = Ports.free(1).get(0);
        try (ServerSocket other = new ServerSocket(last + 1, 1, InetAddress.getLoopbackAddress())) {
            assertTrue(Ports.free(1).get(0) != other.getLocalPort());
        }
    }
}
