package dev.quorate.conformance.server.replicas;

import dev.quorate.kv.Operation;
import dev.quorate.kv.Operation.CompareAndSet;
import dev.quorate.kv.Operation.Delete;
import dev.quorate.kv.Operation.Get;
import dev.quorate.kv.Operation.Put;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Random operations of one client on a key-value store. Every value is written only once, so a read shows which write it
 * saw.
 */
public final class RandomOperations {
    private static final long VALUES_PER_CLIENT = 1_000_000_000L;

    private final int client;
    private final RandomGenerator random;
    private final Supplier<List<String>> keys;
    private long written;

    /**
     * Operations of a client.
     *
     * @param client the client's number, which makes its values unique
     * @param keys the keys to choose from, asked before each operation
     */
    public RandomOperations(int client, RandomGenerator random, Supplier<List<String>> keys) {
        this.client = client;
        this.random = random;
        this.keys = keys;
    }

    /** The next operation: half are reads, a third are writes, and the rest are deletions and compare-and-sets. */
    public Operation next() {
        List<String> choice = keys.get();
        String key = choice.get(random.nextInt(choice.size()));
        int dice = random.nextInt(10);
        if (dice < 5) {
            return new Get(key);
        } else if (dice < 8) {
            return new Put(key, newValue());
        } else if (dice < 9) {
            Optional<String> expected =
                    random.nextBoolean() ? Optional.empty() : Optional.of(value(1 + random.nextLong(1 + written)));
            return new CompareAndSet(key, expected, newValue());
        }
        return new Delete(key);
    }

    private String newValue() {
        written++;
        return value(written);
    }

    private String value(long number) {
        return Long.toString(client * VALUES_PER_CLIENT + number);
    }
}
