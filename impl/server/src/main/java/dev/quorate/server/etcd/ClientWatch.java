package dev.quorate.server.etcd;

import dev.quorate.etcd.Event;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchCreateRequest.FilterType;
import java.util.List;
import java.util.Set;

/** A watch, and what its client wants to hear. Watches are compared by identity, so this is not a record. */
final class ClientWatch {
    /** A field that jetcd's classes lack: whether large answers may be sent in parts. */
    private static final int FRAGMENT = 8;

    /** The memory of a watch, besides its keys. */
    private static final int WATCH_BYTES = 768;

    final long memory;
    final WatchStream stream;
    final long id;
    final boolean wantsPrevious;
    final boolean wantsProgress;
    final boolean takesFragments;
    private final Set<FilterType> filters;

    /** Whether the client has been sent something since the last notification of its progress. */
    boolean isBusy;

    ClientWatch(WatchStream stream, long id, WatchCreateRequest request) {
        this.stream = stream;
        this.id = id;
        wantsPrevious = request.getPrevKv();
        wantsProgress = request.getProgressNotify();
        takesFragments = Messages.number(request.getUnknownFields(), FRAGMENT) != 0;
        filters = Set.copyOf(request.getFiltersList());
        memory = (long) WATCH_BYTES
                + request.getKey().size()
                + request.getRangeEnd().size();
    }

    /** The events that the client wants. */
    List<Event> select(List<Event> events) {
        return filters.isEmpty() ? events : events.stream().filter(this::wants).toList();
    }

    /** The memory that these events take as messages. */
    long bytes(List<Event> events) {
        long bytes = 0;
        for (Event event : events) {
            bytes += AnswerBudget.bytes(event.now()) + (wantsPrevious ? AnswerBudget.bytes(event.before()) : 0);
        }
        return bytes;
    }

    private boolean wants(Event event) {
        return !filters.contains(event.now().exists() ? FilterType.NOPUT : FilterType.NODELETE);
    }
}
