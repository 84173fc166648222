package dev.quorate.suite.replication;

import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/**
 * Measures how fast an update spreads through clusters of one size, with one kind of exchange.
 *
 * @param nodes the number of nodes
 * @param exchange the kind of exchange
 * @param rounds for each run, the number of rounds until every node had the update
 */
public record Spread(int nodes, Exchange exchange, List<Integer> rounds) {
    public Spread {
        rounds = List.copyOf(rounds);
    }

    /** Runs the measurement. Equal arguments give equal results. */
    public static Spread of(int nodes, Exchange exchange, int runs, long seed) {
        return new Spread(
                nodes,
                exchange,
                IntStream.range(0, runs)
                        .mapToObj(run -> Epidemic.rounds(nodes, exchange, seed + run))
                        .toList());
    }

    /** The mean number of rounds. */
    public double mean() {
        return rounds.stream().mapToInt(Integer::intValue).average().orElse(0);
    }

    /** The maximum number of rounds. */
    public int max() {
        return rounds.stream().mapToInt(Integer::intValue).max().orElse(0);
    }

    /**
     * The mean number of rounds according to theory, up to a constant.
     *
     * <p>At first, the number of nodes that have the update doubles or triples in each round. At the end, few nodes
     * lack it. With push, their number shrinks by a constant factor in each round. With pull, their share is squared
     * (Demers et al. 1987).
     *
     * <p>Sources: for push, B. Pittel, "On Spreading a Rumor" (1987). For push-pull, R. Karp et al., "Randomized Rumor
     * Spreading" (FOCS 2000), who show log3 n + O(log log n). For all three, B. Doerr and A. Kostrygin, "Randomized
     * Rumor Spreading Revisited" (ICALP 2017).
     */
    public static double theory(Exchange exchange, double nodes) {
        if (nodes < 2) {
            return 0;
        }
        return switch (exchange) {
            case PUSH -> log(2, nodes) + Math.log(nodes);
            case PULL -> log(2, nodes) + log(2, Math.log(nodes));
            case PUSH_PULL -> log(3, nodes) + log(2, Math.log(nodes));
        };
    }

    private static double log(double base, double number) {
        return Math.log(number) / Math.log(base);
    }

    /** The formula of {@link #theory}. */
    public static String formula(Exchange exchange) {
        return switch (exchange) {
            case PUSH -> "log2 n + ln n";
            case PULL -> "log2 n + log2 ln n";
            case PUSH_PULL -> "log3 n + log2 ln n";
        };
    }

    /** The name of the exchange in the papers. */
    public static String name(Exchange exchange) {
        return exchange == Exchange.PUSH_PULL ? "push-pull" : exchange.name().toLowerCase(Locale.ROOT);
    }
}
