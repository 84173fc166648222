package dev.quorate.conformance.server.zookeeper;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.TestableZooKeeper;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;

/** ZooKeeper's own client, which remembers the events that it has received. */
final class RecordingClient implements AutoCloseable {
    private static final int TIMEOUT_MILLIS = 30_000;

    final TestableZooKeeper zookeeper;
    private final List<WatchedEvent> events = new ArrayList<>();

    RecordingClient(String server) throws IOException {
        zookeeper = new TestableZooKeeper(server, TIMEOUT_MILLIS, this::received);
    }

    private synchronized void received(WatchedEvent event) {
        if (event.getType() != Watcher.Event.EventType.None) {
            events.add(event);
        }
    }

    /**
     * The events since the last call. A client delivers events and answers one after the other. So the answer to a
     * request shows that all earlier events have arrived.
     */
    List<WatchedEvent> events() throws InterruptedException {
        CountDownLatch answered = new CountDownLatch(1);
        ask(answered);
        if (!answered.await(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)) {
            throw new AssertionError("no answer from the server");
        }
        synchronized (this) {
            List<WatchedEvent> received = List.copyOf(events);
            events.clear();
            return received;
        }
    }

    /** A request fails while the client connects again. Its watches are not set again until one succeeds. */
    private void ask(CountDownLatch answered) {
        zookeeper.exists(
                "/",
                false,
                (code, path, context, stat) -> {
                    if (code == Code.CONNECTIONLOSS.intValue()) {
                        ask(answered);
                    } else {
                        answered.countDown();
                    }
                },
                null);
    }

    @Override
    public void close() {
        try {
            zookeeper.close();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
