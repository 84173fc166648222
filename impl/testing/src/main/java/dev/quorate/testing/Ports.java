package dev.quorate.testing;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;

/**
 * Chooses ports on 127.0.0.1 for servers that start later.
 *
 * <p>Ports come in blocks. A JVM listens on the first port of its block until it ends, so other JVMs that choose ports take
 * another block.
 */
public final class Ports {
    /** Systems choose higher ports by themselves. A server must find its port free when it starts again. */
    private static final int FIRST = 12_000;

    private static final int BLOCK = 100;
    private static final int BLOCKS = 180;
    private static final int ATTEMPTS = 1000;

    /** The first ports of the blocks of this JVM. */
    private static final List<ServerSocket> CLAIMS = new ArrayList<>();

    /** How many ports of the newest block are used. */
    private static int used = BLOCK;

    private Ports() {}

    /**
     * Finds consecutive ports that are free now, and that no earlier call has returned.
     *
     * @param count at most 99
     */
    public static synchronized List<Integer> free(int count) throws IOException {
        for (int i = 0; i < ATTEMPTS; i++) {
            if (used + count > BLOCK) {
                claimBlock();
            }
            int first = CLAIMS.getLast().getLocalPort() + used;
            used += count;
            List<Integer> ports = IntStream.range(first, first + count).boxed().toList();
            if (ports.stream().allMatch(Ports::isFree)) {
                return ports;
            }
        }
        throw tooFew();
    }

    private static void claimBlock() throws IOException {
        for (int i = 0; i < ATTEMPTS; i++) {
            try {
                CLAIMS.add(listen(FIRST + BLOCK * ThreadLocalRandom.current().nextInt(BLOCKS)));
                used = 1;
                return;
            } catch (IOException e) {
                // Another process has this block.
            }
        }
        throw tooFew();
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = listen(port)) {
            return socket.isBound();
        } catch (IOException e) {
            return false;
        }
    }

    private static ServerSocket listen(int port) throws IOException {
        ServerSocket socket = new ServerSocket();
        try {
            socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            return socket;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    private static IOException tooFew() {
        return new IOException("too few free ports between " + FIRST + " and " + (FIRST + BLOCK * BLOCKS)
                + "; end other servers first");
    }
}
