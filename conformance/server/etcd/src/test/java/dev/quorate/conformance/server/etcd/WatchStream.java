package dev.quorate.conformance.server.etcd;

import com.google.protobuf.ByteString;
import dev.quorate.etcd.KeyRange;
import io.etcd.jetcd.api.Event;
import io.etcd.jetcd.api.WatchCancelRequest;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchCreateRequest.FilterType;
import io.etcd.jetcd.api.WatchGrpc;
import io.etcd.jetcd.api.WatchProgressRequest;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** Watches on one stream, and what they have reported. */
final class WatchStream implements AutoCloseable {
    /** The end of the range with all keys. */
    static final ByteString ALL = ByteString.copyFrom(new byte[1]);

    private static final int SECONDS = 60;
    private static final long ALL_WATCHES = -1;

    private final BlockingQueue<Object> received = new LinkedBlockingQueue<>();
    private final StreamObserver<WatchRequest> stream;
    private final Map<Long, Watch> watches = new TreeMap<>();

    /** A watch, the events that it has reported, and its last message if the server has cancelled it. */
    record Watch(WatchCreateRequest request, List<Event> events, Optional<WatchResponse> end) {}

    WatchStream(Channel channel) {
        stream = WatchGrpc.newStub(channel).watch(new StreamObserver<>() {
            @Override
            public void onNext(WatchResponse response) {
                received.add(response);
            }

            @Override
            public void onError(Throwable error) {
                received.add(error);
            }

            @Override
            public void onCompleted() {
                received.add("the server has ended the stream");
            }
        });
    }

    /** Adds a watch. Returns the server's answer. */
    WatchResponse create(WatchCreateRequest request) throws InterruptedException {
        stream.onNext(WatchRequest.newBuilder().setCreateRequest(request).build());
        WatchResponse response = next();
        while (!response.getCreated()) {
            add(response);
            response = next();
        }
        if (!response.getCanceled()) {
            watches.put(response.getWatchId(), new Watch(request, new ArrayList<>(), Optional.empty()));
        }
        return response;
    }

    /** Cancels a watch, unless it has ended. */
    void cancel(long id) throws InterruptedException {
        stream.onNext(WatchRequest.newBuilder()
                .setCancelRequest(WatchCancelRequest.newBuilder().setWatchId(id))
                .build());
        while (isOpen(id)) {
            add(next());
        }
    }

    private boolean isOpen(long id) {
        return watches.containsKey(id) && watches.get(id).end().isEmpty();
    }

    /** Waits until each watch has ended, or has reported the last of these changes that it sees. */
    void await(long lastPut, long lastDelete) throws InterruptedException {
        await(watch -> true, lastPut, lastDelete);
    }

    /** Waits only for some of the watches. */
    void await(Predicate<Watch> which, long lastPut, long lastDelete) throws InterruptedException {
        while (watches.values().stream().filter(which).anyMatch(watch -> !hasSeen(watch, lastPut, lastDelete))) {
            add(next());
        }
    }

    private static boolean hasSeen(Watch watch, long lastPut, long lastDelete) {
        long expected = watch.request().getFiltersList().contains(FilterType.NOPUT) ? lastDelete : lastPut;
        List<Event> events = watch.events();
        return watch.end().isPresent()
                || watch.request().getStartRevision() > expected
                || (!events.isEmpty() && events.getLast().getKv().getModRevision() >= expected);
    }

    /** Asks up to which revision the watches have reported everything. */
    WatchResponse progress() throws InterruptedException {
        stream.onNext(WatchRequest.newBuilder()
                .setProgressRequest(WatchProgressRequest.getDefaultInstance())
                .build());
        WatchResponse response = next();
        while (response.getWatchId() != ALL_WATCHES) {
            add(response);
            response = next();
        }
        return response;
    }

    private WatchResponse next() throws InterruptedException {
        Object next = received.poll(SECONDS, TimeUnit.SECONDS);
        if (next instanceof WatchResponse response) {
            return response;
        }
        throw new AssertionError((next == null ? "no event within " + SECONDS + " s" : next) + "; so far: " + watches);
    }

    private void add(WatchResponse response) {
        Watch watch = watches.get(response.getWatchId());
        if (watch != null && watch.end().isPresent() && response.getCanceled() && response.getEventsCount() == 0) {
            // If a client cancels a watch that a compaction has ended, etcd says so a second time.
            return;
        }
        if (watch == null || watch.end().isPresent()) {
            throw new AssertionError("there is no such watch: " + Messages.text(response));
        }
        watch.events().addAll(response.getEventsList());
        if (response.getCanceled()) {
            watches.put(
                    response.getWatchId(),
                    new Watch(
                            watch.request(),
                            watch.events(),
                            Optional.of(response.toBuilder()
                                    .clearHeader()
                                    .clearEvents()
                                    .build())));
        }
    }

    /** All watches by their number. */
    Map<Long, Watch> watches() {
        return watches;
    }

    @Override
    public void close() {
        // After onCompleted, the server would go on with the watches, and their events would pile up here.
        stream.onError(Status.CANCELLED.asException());
    }

    /** Whether a watch reports changes of the usual keys. If not, nothing shows that it has reported everything. */
    static boolean canBeAwaited(Watch watch) {
        WatchCreateRequest request = watch.request();
        KeyRange keys = new KeyRange(Conversion.text(request.getKey()), Conversion.text(request.getRangeEnd()));
        return RandomRequests.KEYS.stream().anyMatch(keys::contains)
                && !request.getFiltersList().containsAll(List.of(FilterType.NOPUT, FilterType.NODELETE));
    }
}
