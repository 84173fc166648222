package dev.quorate.testing;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A network connection that can be cut: a proxy that listens on a port of its own and forwards bytes to a server, in both
 * directions.
 */
public final class Proxy implements AutoCloseable {
    /** Each socket takes a thread. Further connections are closed at once. */
    private static final int MAX_SOCKETS = 4096;

    private static final int CHUNK = 64 * 1024;
    private static final int CONNECT_MILLIS = 2000;

    /** What happens to the bytes. */
    public enum Condition {
        WORKING,
        /** Nothing is forwarded, not even the end of a connection. Bytes sent meanwhile arrive later, as after a short network failure. */
        STALLED,
        /** All connections are closed, and new ones are closed at once. */
        DOWN
    }

    private final ServerSocket entry;
    private final Thread acceptor;
    private volatile InetSocketAddress target;
    private final Set<Socket> open = ConcurrentHashMap.newKeySet();
    private Condition condition = Condition.WORKING;

    /** Starts a working proxy on a free port. */
    public Proxy(InetSocketAddress target) throws IOException {
        this(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), target);
    }

    /** Starts a working proxy that listens on the given address. */
    public Proxy(InetSocketAddress address, InetSocketAddress target) throws IOException {
        this.target = target;
        try {
            entry = new ServerSocket(address.getPort(), MAX_SOCKETS, address.getAddress());
        } catch (IOException e) {
            throw new IOException(
                    "cannot listen on " + address.getHostString() + ":" + address.getPort() + ": " + e.getMessage(), e);
        }
        acceptor = start(this::accept);
    }

    private static Thread start(Runnable task) {
        Thread thread = new Thread(task, "link");
        thread.setDaemon(true);
        thread.start();
        return thread;
    }

    /** The address to connect to instead of the server. */
    public InetSocketAddress address() {
        return new InetSocketAddress(entry.getInetAddress(), entry.getLocalPort());
    }

    /** Forwards new connections to another address. */
    public void forwardTo(InetSocketAddress other) {
        target = other;
    }

    /** Changes the condition of the connection. */
    public void set(Condition other) {
        synchronized (this) {
            condition = other;
            notifyAll();
        }
        if (other == Condition.DOWN) {
            open.forEach(this::end);
        }
    }

    private void accept() {
        while (!entry.isClosed()) {
            try {
                Socket from = entry.accept();
                open.add(from);
                if (open.size() > MAX_SOCKETS) {
                    end(from);
                } else {
                    start(() -> connect(from));
                }
            } catch (IOException e) {
                // The proxy was closed, or the caller has gone.
            }
        }
    }

    private void connect(Socket from) {
        Socket to = new Socket();
        open.add(to);
        try {
            if (!passes()) {
                throw new IOException("the link is down");
            }
            to.connect(target, CONNECT_MILLIS);
            from.setTcpNoDelay(true);
            to.setTcpNoDelay(true);
            Thread answers = start(() -> pump(to, from));
            pump(from, to);
            join(answers);
        } catch (IOException e) {
            // A stalled link holds back a refusal, too.
            passes();
        }
        end(from);
        end(to);
    }

    /** Forwards one direction. The other one may go on after its end. */
    private void pump(Socket from, Socket to) {
        byte[] buffer = new byte[CHUNK];
        try {
            InputStream in = from.getInputStream();
            OutputStream out = to.getOutputStream();
            for (int n = in.read(buffer); passes(); n = in.read(buffer)) {
                if (n < 0) {
                    to.shutdownOutput();
                    return;
                }
                out.write(buffer, 0, n);
            }
        } catch (IOException e) {
            // A stalled link holds back a reset, too.
            passes();
        }
        end(from);
        end(to);
    }

    private static void join(Thread thread) {
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Waits while the link is stalled. Returns whether it works afterwards. */
    private synchronized boolean passes() {
        while (condition == Condition.STALLED) {
            try {
                wait();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return false;
            }
        }
        return condition == Condition.WORKING;
    }

    private void end(Socket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            // It is not used any more.
        }
        open.remove(socket);
    }

    @Override
    public void close() {
        try {
            entry.close();
        } catch (IOException e) {
            // Nobody connects to it any more.
        }
        // The port is free only when no thread waits for a connection on it.
        join(acceptor);
        set(Condition.DOWN);
    }
}
