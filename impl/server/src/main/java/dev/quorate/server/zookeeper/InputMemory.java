package dev.quorate.server.zookeeper;

import static java.util.Objects.requireNonNull;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The memory for packets that are arriving, or wait to be handled. A long one is read only when there is room for all of it.
 * Otherwise, a herd would fill the memory with halves of packets. Only for the port's thread.
 *
 * @param <C> a connection, which has one reservation at a time
 */
final class InputMemory<C> {
    private final Consumer<C> admitted;
    private final Map<C, Integer> holders = new HashMap<>();
    private final Map<C, Integer> waiting = new LinkedHashMap<>();
    private long free;

    /** @param admitted hears of a connection that has waited, and now has its room */
    InputMemory(long bytes, Consumer<C> admitted) {
        free = bytes;
        this.admitted = admitted;
    }

    /** Reserves memory for a connection. If none is free, returns false and queues the connection. */
    boolean admits(C connection, int bytes) {
        if (holders.containsKey(connection)) {
            return true;
        } else if (free <= 0) {
            waiting.put(connection, bytes);
            return false;
        }
        holders.put(connection, bytes);
        free -= bytes;
        return true;
    }

    /** Whether others wait while this connection has room. */
    boolean isHeldUpBy(C connection) {
        return !waiting.isEmpty() && holders.containsKey(connection);
    }

    /** A connection needs its room no more, or waits no more. */
    void release(C connection) {
        waiting.remove(connection);
        free += holders.getOrDefault(connection, 0);
        holders.remove(connection);
        while (free > 0 && !waiting.isEmpty()) {
            C first = waiting.keySet().iterator().next();
            admits(first, requireNonNull(waiting.remove(first)));
            admitted.accept(first);
        }
    }
}
