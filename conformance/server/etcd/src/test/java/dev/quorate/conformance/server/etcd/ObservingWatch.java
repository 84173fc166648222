package dev.quorate.conformance.server.etcd;

import dev.quorate.conformance.server.watches.etcd.Observation;
import dev.quorate.conformance.server.watches.etcd.Observation.Ended;
import dev.quorate.conformance.server.watches.etcd.Observation.Reported;
import dev.quorate.conformance.server.watches.etcd.Observation.Watching;
import dev.quorate.etcd.Event;
import dev.quorate.etcd.KeyRange;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchGrpc;
import io.etcd.jetcd.api.WatchGrpc.WatchStub;
import io.etcd.jetcd.api.WatchProgressRequest;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.grpc.Channel;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * Watches keys, and records what the watch reports. It requires a leader, as Kubernetes does. When it ends, it continues at
 * the next server with the first revision that it has not heard of.
 */
final class ObservingWatch implements AutoCloseable {
    private static final AtomicInteger WATCHES = new AtomicInteger();
    private static final int PAUSE_MILLIS = 50;

    private final List<? extends Channel> servers;
    private final KeyRange keys;
    private final Consumer<Observation> history;
    private int server;
    private long next;
    private StreamObserver<WatchRequest> stream;
    private boolean closed;

    /**
     * Begins to watch.
     *
     * @param revision the first revision to report
     * @param history receives the observations, from several threads
     */
    ObservingWatch(
            List<? extends Channel> servers, int first, KeyRange keys, long revision, Consumer<Observation> history) {
        this.servers = servers;
        this.keys = keys;
        this.history = history;
        server = first;
        next = revision;
        open();
    }

    private synchronized void open() {
        int watch = WATCHES.incrementAndGet();
        history.accept(new Watching(watch, System.nanoTime(), keys, next, true));
        Metadata headers = new Metadata();
        headers.put(Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER), "true");
        WatchStub stub = WatchGrpc.newStub(servers.get(server % servers.size()))
                .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers));
        stream = stub.watch(new StreamObserver<>() {
            @Override
            public void onNext(WatchResponse response) {
                report(watch, response);
            }

            @Override
            public void onError(Throwable error) {
                reopen(watch);
            }

            @Override
            public void onCompleted() {
                reopen(watch);
            }
        });
        stream.onNext(WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder()
                        .setKey(Conversion.bytes(keys.key()))
                        .setRangeEnd(Conversion.bytes(keys.end()))
                        .setStartRevision(next)
                        .setPrevKv(true))
                .build());
    }

    private synchronized void report(int watch, WatchResponse response) {
        if (response.getCanceled()) {
            stream.onCompleted();
        } else if (!response.getCreated()) {
            List<Event> events =
                    response.getEventsList().stream().map(Conversion::event).toList();
            long revision = response.getHeader().getRevision();
            history.accept(new Reported(watch, System.nanoTime(), revision, events));
            next = 1 + (events.isEmpty() ? revision : events.getLast().revision());
        }
    }

    private void reopen(int ended) {
        history.accept(new Ended(ended));
        try {
            Thread.sleep(PAUSE_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        synchronized (this) {
            if (!closed) {
                server++;
                open();
            }
        }
    }

    /** Asks the server to tell how far it has reported everything. */
    synchronized void askForProgress() {
        stream.onNext(WatchRequest.newBuilder()
                .setProgressRequest(WatchProgressRequest.getDefaultInstance())
                .build());
    }

    /** The first revision that it has not reported. */
    synchronized long next() {
        return next;
    }

    @Override
    public synchronized void close() {
        closed = true;
        stream.onCompleted();
    }
}
