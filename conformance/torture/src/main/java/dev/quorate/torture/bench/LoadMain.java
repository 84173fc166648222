package dev.quorate.torture.bench;

import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The process of the clients. It writes all keys, warms up the servers, and then prints a line for each
 * workload. {@link Bench} starts it with arguments of the form NAME=VALUE.
 */
public final class LoadMain {
    private static final Duration START_TIMEOUT = Duration.ofSeconds(60);
    private static final int FILLERS = 64;

    private LoadMain() {}

    /** Exits with status 0 after all measurements, or with 1 and a message if a store does not answer. */
    public static void main(String[] arguments) {
        int status = 0;
        try {
            run(parsed(arguments));
        } catch (Exception e) {
            System.err.println(e);
            status = 1;
        }
        // The libraries of some systems leave threads behind that would keep the JVM running.
        System.exit(status);
    }

    private static Map<String, String> parsed(String[] arguments) {
        Map<String, String> options = new HashMap<>();
        for (String argument : arguments) {
            int equals = argument.indexOf('=');
            options.put(argument.substring(0, equals), argument.substring(equals + 1));
        }
        return options;
    }

    private static void run(Map<String, String> options) throws Exception {
        Target.Provider provider = provider(options.get("target"));
        List<String> servers = list(options.get("servers"));
        LoadOptions load = new LoadOptions(
                Duration.parse(options.get("runin")),
                Duration.parse(options.get("warmup")),
                Duration.parse(options.get("window")),
                Integer.parseInt(options.get("keys")),
                Integer.parseInt(options.get("value")));
        List<Workload> workloads = list(options.get("reads")).stream()
                .flatMap(reads -> list(options.get("clients")).stream()
                        .map(clients -> new Workload(Integer.parseInt(reads), Integer.parseInt(clients))))
                .toList();
        Meters meters = new Meters(
                list(options.get("pids")).stream().map(Long::valueOf).toList(),
                list(options.get("counters")).stream().map(URI::create).toList());
        try (Target target = provider.open(servers, FILLERS)) {
            fill(target, load);
            runIn(target, load, workloads);
        }
        for (Workload workload : workloads) {
            try (Target target = provider.open(servers, workload.clients())) {
                awaitAnswers(target, workload.clients());
                System.out.println(Load.measure(target, load, workload, meters).line());
            }
        }
    }

    private static Target.Provider provider(String name) {
        return ServiceLoader.load(Target.Provider.class).stream()
                .map(ServiceLoader.Provider::get)
                .filter(one -> one.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no client for the system " + name));
    }

    private static List<String> list(String text) {
        return text.isEmpty() ? List.of() : Arrays.asList(text.split(","));
    }

    /**
     * Writes every key once, because some systems treat new keys differently. A write that fails is repeated: a lost
     * connection must not discard all measurements of a system.
     */
    static void fill(Target target, LoadOptions load) throws InterruptedException {
        awaitAnswers(target, 1);
        String value = "v".repeat(load.valueBytes());
        for (int first = 0; first < load.keys(); first += FILLERS) {
            List<CompletableFuture<?>> answers = new ArrayList<>();
            for (int i = first; i < Math.min(load.keys(), first + FILLERS); i++) {
                answers.add(target.put(i - first, Load.key(i), value));
            }
            for (int i = 0; i < answers.size(); i++) {
                if (answers.get(i)
                        .orTimeout(1, TimeUnit.MINUTES)
                        .handle((answer, error) -> error != null)
                        .join()) {
                    put(target, i, Load.key(first + i), value);
                }
            }
        }
    }

    /** Runs all kinds of requests that will be measured. */
    private static void runIn(Target target, LoadOptions load, List<Workload> workloads) throws InterruptedException {
        if (!load.runIn().isZero()) {
            LoadOptions all =
                    new LoadOptions(Duration.ZERO, Duration.ZERO, load.runIn(), load.keys(), load.valueBytes());
            double reads =
                    workloads.stream().mapToInt(Workload::readPercent).average().orElseThrow();
            Level unused = Load.measure(target, all, new Workload((int) reads, FILLERS), Meters.NONE);
        }
    }

    /** Waits until every client has received an answer. The servers may be starting, or electing a leader. */
    static void awaitAnswers(Target target, int clients) throws InterruptedException {
        for (int client = 0; client < clients; client++) {
            put(target, client, Load.key(0), "v");
        }
    }

    /** Writes a key, as often as it takes. */
    private static void put(Target target, int client, String key, String value) throws InterruptedException {
        long deadline = System.nanoTime() + START_TIMEOUT.toNanos();
        while (true) {
            try {
                target.put(client, key, value).get(5, TimeUnit.SECONDS);
                return;
            } catch (ExecutionException | TimeoutException | RuntimeException e) {
                if (System.nanoTime() > deadline) {
                    throw new IllegalStateException("no answer within " + START_TIMEOUT.toSeconds() + " s: " + e, e);
                }
                Thread.sleep(200);
            }
        }
    }
}
