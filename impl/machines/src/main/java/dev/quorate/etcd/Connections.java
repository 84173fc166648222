package dev.quorate.etcd;

import static java.util.Objects.requireNonNull;

import dev.quorate.summary.Hash;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * The servers that submit requests, so that a request takes effect once even if it is in the log twice.
 *
 * @param opened the number of connections ever opened
 * @param numbers the number of the last request of each connection
 * @param digest the sum of the hashes of {@code numbers}
 */
public record Connections(long opened, PSortedMap<Long, Long> numbers, long digest) {
    static final Connections NONE = new Connections(0, TreePMap.empty(), 0);

    /** Distinguishes the hash of a connection from others in the state. */
    private static final long CONNECTION = 3;

    /** Only this many are remembered. A server opens a new one when it starts or has lost the leader for long. */
    private static final int LIMIT = 1000;

    /** Creates connections from their numbers. */
    public static Connections of(long opened, PSortedMap<Long, Long> numbers) {
        long digest = 0;
        for (var connection : numbers.entrySet()) {
            digest += digest(connection.getKey(), connection.getValue());
        }
        return new Connections(opened, numbers, digest);
    }

    /** Opens a connection, with the number {@link #opened}. */
    Connections open() {
        Connections room = numbers.size() < LIMIT ? this : without(numbers.firstKey());
        return new Connections(opened + 1, room.numbers, room.digest).with(opened + 1, 0);
    }

    boolean isOpen(long connection) {
        return numbers.containsKey(connection);
    }

    boolean isNext(long connection, long number) {
        return last(connection) + 1 == number;
    }

    private long last(long connection) {
        return requireNonNull(numbers.get(connection));
    }

    Connections submitted(long connection, long number) {
        return without(connection).with(connection, number);
    }

    private Connections with(long connection, long number) {
        return new Connections(opened, numbers.plus(connection, number), digest + digest(connection, number));
    }

    private Connections without(long connection) {
        return new Connections(opened, numbers.minus(connection), digest - digest(connection, last(connection)));
    }

    private static long digest(long connection, long number) {
        return new Hash(CONNECTION).add(connection).add(number).end();
    }
}
