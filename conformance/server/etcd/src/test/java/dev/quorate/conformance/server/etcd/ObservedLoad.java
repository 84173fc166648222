package dev.quorate.conformance.server.etcd;

import dev.quorate.conformance.server.processes.Load;
import dev.quorate.conformance.server.watches.etcd.HistoryChecker;
import dev.quorate.conformance.server.watches.etcd.Observation;
import dev.quorate.conformance.server.watches.etcd.Observation.Replied;
import dev.quorate.conformance.server.watches.etcd.SilentWatches;
import dev.quorate.etcd.Answer;
import dev.quorate.etcd.Answer.Executed;
import dev.quorate.etcd.Answer.Found;
import dev.quorate.etcd.Bounds;
import dev.quorate.etcd.Compare;
import dev.quorate.etcd.KeyRange;
import dev.quorate.etcd.Request.DeleteRange;
import dev.quorate.etcd.Request.Operation;
import dev.quorate.etcd.Request.Put;
import dev.quorate.etcd.Request.Range;
import dev.quorate.etcd.Request.Txn;
import dev.quorate.etcd.Sorting;
import dev.quorate.testing.Await;
import io.grpc.ManagedChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Clients that read, write and watch a few keys, and the history of what they see. Each transaction also writes a new value
 * to the client's own key. So if its reply is lost, the watches tell whether it has taken effect.
 */
final class ObservedLoad implements AutoCloseable {
    private static final List<String> KEYS = List.of("shared/a", "shared/b", "shared/c");
    private static final KeyRange SHARED = new KeyRange("shared/", "shared0");
    private static final KeyRange ALL = new KeyRange("\0", "\0");

    /** The first revision that changes something. */
    private static final long FIRST = 2;

    private static final int PAUSE_MILLIS = 20;
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private final List<Observation> history = Collections.synchronizedList(new ArrayList<>());
    private final AtomicLong answered;
    private final AtomicLong values = new AtomicLong();
    private final List<ManagedChannel> servers;
    private final List<ObservingWatch> watches = new CopyOnWriteArrayList<>();
    private final boolean asksForProgress;
    private Optional<Load> load = Optional.empty();

    /**
     * Connects clients.
     *
     * @param asksForProgress whether clients often ask how far a watch has come
     * @param answered counts the replies
     */
    ObservedLoad(List<String> addresses, boolean asksForProgress, AtomicLong answered) {
        this.asksForProgress = asksForProgress;
        this.answered = answered;
        servers = addresses.stream().map(Cluster::connect).toList();
    }

    private void add(Observation observation) {
        history.add(observation);
        if (observation instanceof Replied) {
            answered.incrementAndGet();
        }
    }

    /** Begins the load as soon as the cluster answers. */
    void begin(long seed, int clients) {
        awaitAnswer(() -> Range.of(ALL));
        SplittableRandom random = new SplittableRandom(seed);
        for (int i = 0; i < clients; i++) {
            watches.add(new ObservingWatch(servers, i, i % 2 == 0 ? ALL : SHARED, FIRST, this::add));
        }
        load = Optional.of(Load.start(
                IntStream.range(0, clients)
                        .mapToObj(i -> client(i, random.split()))
                        .toList(),
                Load.Rate.UNLIMITED));
    }

    /** Tries one server after the other. */
    private Answer awaitAnswer(Supplier<Operation> request) {
        ObservingClient client = new ObservingClient(servers, 0, this::add);
        List<Answer> answers = new ArrayList<>();
        Await.until(
                "the cluster answers",
                TIMEOUT,
                () -> client.send(request.get(), false).map(answers::add).isPresent());
        return answers.get(0);
    }

    /** Cuts a server off from the others while a watch runs there, and then begins another watch there. */
    void watchThroughCut(int server, Runnable cut) {
        ObservingWatch running = new ObservingWatch(servers, server, ALL, FIRST, this::add);
        watches.add(running);
        Await.until("the watch has reported something", TIMEOUT, () -> running.next() > FIRST);
        cut.run();
        watches.add(new ObservingWatch(servers, server, SHARED, FIRST, this::add));
    }

    private Load.Client client(int number, SplittableRandom random) {
        ObservingClient client = new ObservingClient(servers, number, this::add);
        AtomicLong seen = new AtomicLong();
        return Load.Client.blocking(() -> {
            boolean reads = random.nextInt(2) == 0;
            Operation request = reads ? read(seen.get(), random) : write(number, seen.get(), random);
            client.send(request, reads && random.nextInt(4) == 0)
                    .ifPresent(answer -> seen.set(lastChange(answer).orElse(answer.revision())));
            if (asksForProgress && random.nextInt(10) == 0) {
                watches.get(number).askForProgress();
            }
            Await.sleep(random.nextInt(2 * PAUSE_MILLIS));
        });
    }

    /** When a key was changed last that the answer shows. */
    private static Optional<Long> lastChange(Answer answer) {
        if (answer instanceof Found found) {
            return found.keys().stream().map(kv -> kv.modRevision()).findFirst();
        }
        return answer instanceof Executed executed && !executed.succeeded()
                ? lastChange(executed.answers().get(0))
                : Optional.empty();
    }

    /** Reads one or all of the shared keys, sometimes at a revision that the client has seen. */
    private static Operation read(long seen, SplittableRandom random) {
        return new Range(
                random.nextBoolean() ? SHARED : KeyRange.of(any(random)),
                random.nextInt(4) == 0 ? seen : 0,
                random.nextInt(3),
                Sorting.NONE,
                false,
                false,
                Bounds.NONE,
                Bounds.NONE);
    }

    private static String any(SplittableRandom random) {
        return KEYS.get(random.nextInt(KEYS.size()));
    }

    private Operation write(int client, long seen, SplittableRandom random) {
        String key = any(random);
        Operation change = random.nextInt(3) == 0
                ? new DeleteRange(random.nextInt(3) == 0 ? SHARED : KeyRange.of(key), false)
                : newValue(key);
        List<Compare> conditions = random.nextBoolean()
                ? List.of()
                : List.of(
                        new Compare.Metadata(KeyRange.of(key), Compare.Result.EQUAL, Compare.Field.MOD_REVISION, seen));
        return new Txn(conditions, List.of(change, newValue("client" + client)), List.of(Range.of(KeyRange.of(key))));
    }

    private Operation newValue(String key) {
        return Put.of(key, "value " + values.incrementAndGet());
    }

    /** Ends the load with a write that all watches must report. All servers must run. Returns the history. */
    List<Observation> finish() {
        load.orElseThrow().stop(TIMEOUT).failure().ifPresent(why -> {
            throw new AssertionError("a client has failed", why);
        });
        long last = awaitAnswer(() -> new Txn(List.of(), List.of(newValue(KEYS.get(0))), List.of()))
                .revision();
        Await.until(
                "each watch has reported revision " + last,
                TIMEOUT,
                () -> Await.within(
                                SilentWatches.PATIENCE, () -> watches.stream().allMatch(watch -> watch.next() > last))
                        || hasProblems());
        return List.copyOf(history);
    }

    private boolean hasProblems() {
        // This reply shows the checker how much time has passed.
        awaitAnswer(() -> Range.of(ALL));
        return !HistoryChecker.check(List.copyOf(history)).isEmpty();
    }

    @Override
    public void close() {
        load.ifPresent(Load::close);
        watches.forEach(ObservingWatch::close);
        servers.forEach(ManagedChannel::shutdownNow);
    }
}
