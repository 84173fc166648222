package dev.quorate.conformance.server.bench;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * A connection to a replicated key-value store, as the clients of a {@link Workload} use it. Clients have numbers from 0.
 * Thread-safe.
 */
public interface Target extends AutoCloseable {
    /** Writes a value. Completes when the store has acknowledged it, or exceptionally if it has not. */
    CompletableFuture<?> put(int client, String key, String value);

    /** Reads the latest value of a key. */
    CompletableFuture<?> get(int client, String key);

    @Override
    void close();

    /** Connects to one kind of store. Found by {@link java.util.ServiceLoader}. */
    interface Provider {
        /** The store's name, such as zookeeper. */
        String name();

        /**
         * Connects to a store, whose servers may still be starting.
         *
         * @param servers the servers' addresses, as HOST:PORT
         * @param clients the number of clients
         */
        Target open(List<String> servers, int clients) throws Exception;
    }
}
