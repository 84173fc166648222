package org.apache.zookeeper.test;

import dev.quorate.junit.QuorateCluster;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.zookeeper.TestableZooKeeper;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZKTestCase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The base class of ZooKeeper's own tests, with Quorate in place of ZooKeeper's server. It replaces the class of the same
 * name in ZooKeeper's jar, so its members have the names that the tests use.
 */
public abstract class ClientBase extends ZKTestCase {
    protected static final Logger LOG = LoggerFactory.getLogger(ClientBase.class);

    public static int CONNECTION_TIMEOUT = 30_000;

    /** Some tests set this property before they start the server. */
    private static final String SUPERUSER = "zookeeper.DigestAuthenticationProvider.superDigest";

    /** The user "super" with the password "test", which other tests expect. */
    private static final String DEFAULT_SUPERUSER = "super:D/InIHSb7yEEbrWz8b9l71RjZJU=";

    /** As in ZooKeeper's own class. */
    private static final Duration TICK = Duration.ofSeconds(3);

    /** Not registered, because some tests change its settings before they call {@link #setUp()}. */
    private final QuorateCluster cluster = QuorateCluster.zooKeeper(1).tickTime(TICK);

    /** Some tests append a path to it before they call {@link #setUp()}. */
    protected String hostPort = cluster.connectString();

    protected int maxCnxns = 0;
    protected boolean exceptionOnFailedConnect = false;

    /** Waits until a client is connected, or no longer is. */
    public static class CountdownWatcher implements Watcher {
        private boolean connected;

        @Override
        public synchronized void process(WatchedEvent event) {
            connected = event.getState() == Event.KeeperState.SyncConnected
                    || event.getState() == Event.KeeperState.ConnectedReadOnly;
            notifyAll();
        }

        public synchronized void reset() {
            connected = false;
        }

        public synchronized boolean isConnected() {
            return connected;
        }

        public void waitForConnected(long millis) throws InterruptedException, TimeoutException {
            await(true, millis);
        }

        public void waitForDisconnected(long millis) throws InterruptedException, TimeoutException {
            await(false, millis);
        }

        private synchronized void await(boolean expected, long millis) throws InterruptedException, TimeoutException {
            long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
            while (connected != expected) {
                long left = TimeUnit.NANOSECONDS.toMillis(end - System.nanoTime());
                if (left <= 0) {
                    throw new TimeoutException(expected ? "not connected" : "still connected");
                }
                wait(left);
            }
        }
    }

    /** The address of a server. */
    public static class HostPort {
        final String host;
        final int port;

        public HostPort(String host, int port) {
            this.host = host;
            this.port = port;
        }
    }

    public static List<HostPort> parseHostPortList(String servers) {
        return Arrays.stream(servers.replaceFirst("/.*", "").split(","))
                .map(server -> server.split(":"))
                .map(parts -> new HostPort(parts[0], Integer.parseInt(parts[1])))
                .toList();
    }

    protected static String getHexSessionId(long session) {
        return "0x" + Long.toHexString(session);
    }

    /** Waits until a thread has ended. */
    protected static void verifyThreadTerminated(Thread thread, long millis) throws InterruptedException {
        thread.join(millis);
        if (thread.isAlive()) {
            throw new AssertionError(thread + " still runs");
        }
    }

    protected TestableZooKeeper createClient() throws IOException, InterruptedException {
        return createClient(hostPort);
    }

    protected TestableZooKeeper createClient(String servers) throws IOException, InterruptedException {
        return createClient(new CountdownWatcher(), servers);
    }

    protected TestableZooKeeper createClient(CountdownWatcher watcher) throws IOException, InterruptedException {
        return createClient(watcher, hostPort);
    }

    protected TestableZooKeeper createClient(String servers, int timeout) throws IOException, InterruptedException {
        return createClient(new CountdownWatcher(), servers, timeout);
    }

    protected TestableZooKeeper createClient(CountdownWatcher watcher, String servers)
            throws IOException, InterruptedException {
        return createClient(watcher, servers, CONNECTION_TIMEOUT);
    }

    protected TestableZooKeeper createClient(CountdownWatcher watcher, String servers, int timeout)
            throws IOException, InterruptedException {
        watcher.reset();
        TestableZooKeeper client = new TestableZooKeeper(servers, timeout, watcher);
        try {
            watcher.waitForConnected(timeout);
        } catch (TimeoutException e) {
            client.close();
            if (exceptionOnFailedConnect) {
                throw new java.net.ProtocolException("cannot connect to " + servers);
            }
            throw new AssertionError("cannot connect to " + servers, e);
        }
        return client;
    }

    private QuorateCluster configured() {
        return cluster.maxClientConnections(maxCnxns).superDigest(System.getProperty(SUPERUSER, DEFAULT_SUPERUSER));
    }

    @BeforeEach
    public void setUp() throws Exception {
        configured().start();
    }

    /** Starts the server, with the data that it had before. */
    protected void startServer() throws Exception {
        configured().restart(1);
        cluster.leader();
    }

    protected void stopServer() throws Exception {
        cluster.kill(1);
    }

    @AfterEach
    public void tearDown() throws Exception {
        cluster.close();
    }
}
