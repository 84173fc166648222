package dev.quorate.conformance.server.bench;

import dev.quorate.conformance.server.processes.Load;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What the clients of one measurement do.
 *
 * @param readPercent the percentage of reads; the other requests are writes
 * @param clients the number of clients
 * @param rate the requests per second; 0 if each client sends its next request when the last one is answered
 * @param at the servers that the clients are given
 */
public record Workload(int readPercent, int clients, int rate, Place at) {
    private static final int VALUES = 64;

    /** Where clients connect. For a single one, this makes a difference of about a half. */
    public enum Place {
        ALL,
        LEADER,
        FOLLOWER;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Clients that choose their servers as their library does. */
    public Workload(int readPercent, int clients, int rate) {
        this(readPercent, clients, rate, Place.ALL);
    }

    /** This workload; or, for a single client, one at the leader and one at a follower. */
    public Stream<Workload> atEachPlace() {
        return clients > 1
                ? Stream.of(this)
                : Stream.of(Place.LEADER, Place.FOLLOWER).map(place -> new Workload(readPercent, clients, rate, place));
    }

    /** The name of a key. */
    static String key(int number) {
        return "key" + number;
    }

    /** Starts clients that read and write random keys. */
    Load start(Target target, int keys, int valueBytes) {
        SplittableRandom letters = new SplittableRandom(clients);
        List<String> values = Stream.generate(() -> letters.ints(valueBytes, 'a', 'z' + 1)
                        .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                        .toString())
                .limit(VALUES)
                .toList();
        return Load.start(
                IntStream.range(0, clients)
                        .mapToObj(number -> client(target, number, keys, values))
                        .toList(),
                rate == 0 ? Load.Rate.UNLIMITED : Load.Rate.steady(rate));
    }

    private Load.Client client(Target target, int number, int keys, List<String> values) {
        SplittableRandom random = new SplittableRandom(number);
        return () -> {
            String key = key(random.nextInt(keys));
            return random.nextInt(100) < readPercent
                    ? target.get(number, key)
                    : target.put(number, key, values.get(random.nextInt(values.size())));
        };
    }

    @Override
    public String toString() {
        String requests = switch (readPercent) {
            case 0 -> "writes";
            case 100 -> "reads";
            default -> readPercent + " % reads";
        };
        return requests + " of " + (clients == 1 ? "1 client" : clients + " clients")
                + (at == Place.ALL ? "" : " at the " + at);
    }
}
