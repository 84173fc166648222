package dev.quorate.conformance.server.bench;

import dev.quorate.conformance.server.processes.Load;
import dev.quorate.testing.Await;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;

/**
 * The process of the clients, which has the libraries of one system. It writes all keys. Then it runs a workload for each
 * three lines of its input, and answers each line: a {@link Trial} says when to start, to measure, and to stop.
 */
public final class LoadMain {

    /** Tells the answers from whatever the libraries print. */
    static final String ANSWER = "answer ";

    static final int FILLERS = 64;

    /** In place of the index of the one server to connect to. */
    static final int ALL_SERVERS = -1;

    private static final Duration START_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(15);

    private LoadMain() {}

    /**
     * Arguments: the name of a {@link Target.Provider}, the number of keys, the size of a value, and the servers'
     * addresses. Exits with status 1 and a message if a store does not answer.
     */
    public static void main(String[] arguments) {
        int status = 0;
        try {
            run(
                    provider(arguments[0]),
                    Integer.parseInt(arguments[1]),
                    Integer.parseInt(arguments[2]),
                    Stream.of(arguments).skip(3).toList());
        } catch (Exception e) {
            System.err.println(e);
            status = 1;
        }
        // The libraries of some systems leave threads behind that would keep the JVM running.
        System.exit(status);
    }

    private static Target.Provider provider(String name) {
        return ServiceLoader.load(Target.Provider.class).stream()
                .map(ServiceLoader.Provider::get)
                .filter(one -> one.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no client for the system " + name));
    }

    private static void run(Target.Provider provider, int keys, int valueBytes, List<String> servers) throws Exception {
        try (Target target = provider.open(servers, FILLERS)) {
            fill(target, keys, valueBytes);
        }
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            int[] numbers =
                    Stream.of(line.split(" ", -1)).mapToInt(Integer::parseInt).toArray();
            Workload workload = new Workload(numbers[0], numbers[1], numbers[2]);
            List<String> chosen = numbers[3] == ALL_SERVERS ? servers : List.of(servers.get(numbers[3]));
            try (Target target = provider.open(chosen, workload.clients())) {
                for (int client = 0; client < workload.clients(); client++) {
                    put(target, client, Workload.key(0), "v");
                }
                Load load = workload.start(target, keys, valueBytes);
                System.out.println(ANSWER + "started");
                input.readLine();
                load.measure();
                System.out.println(ANSWER + "measuring");
                input.readLine();
                System.out.println(ANSWER + level(load.stop(STOP_TIMEOUT)).line());
            }
        }
    }

    static Level level(Load.Result result) {
        Histogram micros = result.latencies();
        return new Level(Map.of(), result.failure().map(String::valueOf).orElse(""))
                .with(Column.PER_SECOND, result.perSecond())
                .with(Column.ERRORS, (double) result.errors())
                .with(Column.P50_MILLIS, micros.getValueAtPercentile(50) / 1e3)
                .with(Column.P99_MILLIS, micros.getValueAtPercentile(99) / 1e3)
                .with(Column.P999_MILLIS, micros.getValueAtPercentile(99.9) / 1e3)
                .with(Column.MAX_MILLIS, micros.getMaxValue() / 1e3);
    }

    /**
     * Writes every key once, because some systems treat new keys differently. A write that fails is repeated: a lost
     * connection must not discard all measurements of a system.
     */
    static void fill(Target target, int keys, int valueBytes) {
        put(target, 0, Workload.key(0), "v");
        String value = "v".repeat(valueBytes);
        for (int first = 0; first < keys; first += FILLERS) {
            List<CompletableFuture<?>> answers = new ArrayList<>();
            for (int i = first; i < Math.min(keys, first + FILLERS); i++) {
                answers.add(target.put(i - first, Workload.key(i), value));
            }
            for (int i = 0; i < answers.size(); i++) {
                if (answers.get(i)
                        .orTimeout(1, TimeUnit.MINUTES)
                        .handle((answer, error) -> error != null)
                        .join()) {
                    put(target, i, Workload.key(first + i), value);
                }
            }
        }
    }

    /** Writes a key, as often as it takes. The servers may be starting, or electing a leader. */
    private static void put(Target target, int client, String key, String value) {
        AtomicReference<Exception> last = new AtomicReference<>();
        boolean isWritten = Await.within(START_TIMEOUT, () -> {
            try {
                target.put(client, key, value).orTimeout(5, TimeUnit.SECONDS).join();
                return true;
            } catch (RuntimeException e) {
                last.set(e);
                return false;
            }
        });
        if (!isWritten) {
            throw Await.failure("no answer within " + START_TIMEOUT.toSeconds() + " s: " + last.get());
        }
    }
}
