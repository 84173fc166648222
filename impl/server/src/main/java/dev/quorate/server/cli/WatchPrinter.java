package dev.quorate.server.cli;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.quorate.server.etcd.EtcdClient;
import dev.quorate.server.etcd.EtcdMethod;
import dev.quorate.server.grpc.CallException;
import io.etcd.jetcd.api.Event;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Prints the changes of some keys. If the server is lost, it goes on at the next one, with the change after the last. */
final class WatchPrinter {
    private static final long PAUSE_MILLIS = 100;

    private final ClientKeys keys;
    private final boolean previous;
    private final CompletableFuture<Void> enough = new CompletableFuture<>();

    private volatile long next;
    private long left;

    /**
     * @param next the revision to begin with; 0 for changes from now on
     * @param left the number of changes to print
     */
    WatchPrinter(ClientKeys keys, boolean previous, long next, long left) {
        this.keys = keys;
        this.previous = previous;
        this.next = next;
        this.left = left;
    }

    void run(EtcdClient client) {
        while (!enough.isDone()) {
            WatchCreateRequest watch = WatchCreateRequest.newBuilder()
                    .setKey(keys.first())
                    .setRangeEnd(keys.end())
                    .setPrevKv(previous)
                    .setProgressNotify(true)
                    .setStartRevision(next)
                    .build();
            CompletableFuture<Void> lost = client.stream(
                    EtcdMethod.WATCH,
                    WatchRequest.newBuilder().setCreateRequest(watch).build(),
                    this::take);
            CompletableFuture.anyOf(enough, lost).exceptionally(why -> null).join();
            Uninterruptibles.sleepUninterruptibly(PAUSE_MILLIS, TimeUnit.MILLISECONDS);
        }
        EtcdClient.await(enough);
    }

    private void take(WatchResponse response) {
        if (response.getCanceled()) {
            enough.completeExceptionally(new CallException(
                    CallException.Outcome.REFUSED,
                    response.getCompactRevision() > 0
                            ? "the changes before revision " + response.getCompactRevision() + " are forgotten"
                            : response.getCancelReason()));
        }
        for (Event event : response.getEventsList()) {
            if (left > 0) {
                ClientOutput.print(event);
                left--;
            }
            next = event.getKv().getModRevision() + 1;
        }
        // The header has the server's revision. A watch from the past may not have got there yet.
        if (response.getCreated() ? next == 0 : response.getEventsCount() == 0) {
            next = Math.max(next, response.getHeader().getRevision() + 1);
        }
        if (left == 0 || System.out.checkError()) {
            enough.complete(null);
        }
    }
}
