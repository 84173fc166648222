package dev.quorate.server.peers;

import dev.quorate.core.NodeId;
import dev.quorate.testing.Await;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** A handler that records everything. */
class Recorder implements Transport.Handler {
    final LinkedBlockingQueue<String> received = new LinkedBlockingQueue<>();
    final List<String> events = new CopyOnWriteArrayList<>();

    @Override
    public void received(NodeId from, byte[] payload) {
        received.add(from + ":" + new String(payload, StandardCharsets.UTF_8));
    }

    @Override
    public void connected(NodeId peer) {
        events.add("connected " + peer);
    }

    @Override
    public void disconnected(NodeId peer) {
        events.add("disconnected " + peer);
    }

    @Override
    public void streamOpened(NodeId from) {
        events.add("opened " + from);
    }

    @Override
    public void streamClosed(NodeId from) {
        events.add("closed " + from);
    }

    void awaitEvent(String event, int times) {
        Await.until(
                times + " x " + event,
                () -> events.stream().filter(event::equals).count() >= times,
                () -> "Events: " + events);
    }

    /** The next payload, as {@code SENDER:TEXT}; "nothing" if none arrives. */
    String next() {
        try {
            String next = received.poll(10, TimeUnit.SECONDS);
            return next == null ? "nothing" : next;
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
