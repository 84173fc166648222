package dev.quorate.suite.cli;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.verdict.Status;
import dev.quorate.suite.replication.Exchange;
import dev.quorate.suite.replication.Spread;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Counts how many rounds of gossip an update needs to reach every node. */
@Command(
        name = "spread",
        mixinStandardHelpOptions = true,
        description = "Count how many rounds of gossip an update needs to reach every node.")
final class SpreadCommand implements Callable<Integer>, ClaimDecider {
    private static final int MOST_NODES = 1_000_000;

    @Option(
            names = "--nodes",
            paramLabel = "N",
            split = ",",
            defaultValue = "10,30,100,300,1000,3000,10000",
            description = "Cluster sizes. Default: ${DEFAULT-VALUE}.")
    private List<Integer> nodes;

    @Option(
            names = "--runs",
            defaultValue = "20",
            description = "Number of runs per cluster size and exchange. Default: ${DEFAULT-VALUE}.")
    private int runs;

    @Option(
            names = "--seed",
            defaultValue = "1",
            description = "Seed for all random choices. Default: ${DEFAULT-VALUE}.")
    private long seed;

    @Mixin
    private JsonReport json;

    /** One line of the measurements, as a report shows it. */
    private record Row(int nodes, String exchange, double mean, int max, double theory, List<Integer> rounds) {
        Row(Spread spread) {
            this(
                    spread.nodes(),
                    Spread.name(spread.exchange()),
                    spread.mean(),
                    spread.max(),
                    Spread.theory(spread.exchange(), spread.nodes()),
                    spread.rounds());
        }
    }

    private record Results(int runs, long seed, double seconds, List<Row> spreads) {}

    @Override
    public Integer call() {
        long start = System.nanoTime();
        check();
        Console console = new Console();
        List<Row> rows = new ArrayList<>();
        console.line("rounds until every node has the update: mean and maximum of %d runs, and theory", runs);
        StringBuilder head = new StringBuilder(String.format("%8s", "nodes"));
        for (Exchange exchange : Exchange.values()) {
            head.append(String.format("  %10s %4s  %18s", Spread.name(exchange), "max", Spread.formula(exchange)));
        }
        console.line(head.toString());
        for (int size : nodes) {
            StringBuilder row = new StringBuilder(String.format(Locale.ROOT, "%,8d", size));
            for (Exchange exchange : Exchange.values()) {
                console.progress(String.format(Locale.ROOT, "%,d nodes, %s", size, Spread.name(exchange)));
                Row found = new Row(Spread.of(size, exchange, runs, seed));
                rows.add(found);
                row.append(
                        String.format(Locale.ROOT, "  %10.2f %4d  %18.2f", found.mean(), found.max(), found.theory()));
            }
            console.line(row.toString());
        }
        double seconds = (System.nanoTime() - start) / 1e9;
        json.write("spread", Status.OK, new Results(runs, seed, seconds, rows));
        console.line("spread: %d cluster sizes, %d runs of each exchange, %.1f s", nodes.size(), runs, seconds);
        return 0;
    }

    @Override
    public Finding find(Consumer<String> progress) {
        check();
        double farthest = 0;
        for (int size : nodes) {
            for (Exchange exchange : Exchange.values()) {
                progress.accept(String.format(Locale.ROOT, "%,d nodes, %s", size, Spread.name(exchange)));
                double mean = Spread.of(size, exchange, runs, seed).mean();
                farthest = Math.max(farthest, Math.abs(mean - Spread.theory(exchange, size)));
            }
        }
        return new Finding(
                String.format(Locale.ROOT, "means within %.1f rounds of theory", Math.ceil(2 * farthest) / 2), false);
    }

    private void check() {
        nodes.forEach(size -> BadInputException.checkRange("--nodes", size, 1, MOST_NODES));
        BadInputException.checkRange("--runs", runs, 1, Long.MAX_VALUE);
        json.check();
    }
}
