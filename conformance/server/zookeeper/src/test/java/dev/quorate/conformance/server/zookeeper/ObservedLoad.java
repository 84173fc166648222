package dev.quorate.conformance.server.zookeeper;

import dev.quorate.conformance.server.processes.Load;
import dev.quorate.conformance.server.watches.zookeeper.Observation;
import dev.quorate.conformance.server.watches.zookeeper.Observation.Replied;
import dev.quorate.conformance.server.watches.zookeeper.Request;
import dev.quorate.testing.Await;
import dev.quorate.zookeeper.Acl;
import dev.quorate.zookeeper.CreateMode;
import dev.quorate.zookeeper.Operation;
import dev.quorate.zookeeper.Operation.Create;
import dev.quorate.zookeeper.Operation.Delete;
import dev.quorate.zookeeper.Operation.Multi;
import dev.quorate.zookeeper.Operation.SetData;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/**
 * Clients that read, write and watch a few znodes, and the history of what they see.
 *
 * <p>Each client has a znode of its own. Whenever it writes to a shared znode, it writes to its own one in the same
 * transaction. So after a lost reply, its own znode tells whether the write has taken effect.
 */
final class ObservedLoad implements AutoCloseable {
    private static final String SHARED = "/shared";
    private static final List<String> NAMES = List.of("/a", "/b", "/c");
    private static final int PAUSE_MILLIS = 20;
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private final List<Observation> history = Collections.synchronizedList(new ArrayList<>());
    private final AtomicLong answered;
    private final AtomicLong values = new AtomicLong();
    private final List<ObservingClient> clients = new ArrayList<>();
    private Optional<Load> load = Optional.empty();

    /**
     * Creates the znodes, while the cluster is in good health.
     *
     * @param answered counts the replies
     */
    ObservedLoad(String servers, int size, AtomicLong answered) throws IOException {
        this.answered = answered;
        for (int i = 0; i < size; i++) {
            clients.add(new ObservingClient(servers, this::add));
        }
        prepare(0, create(SHARED));
        prepare(0, new Request.WatchTree(SHARED));
        for (int i = 0; i < size; i++) {
            prepare(i, create(own(i)));
        }
    }

    private void prepare(int client, Request request) throws IOException {
        if (clients.get(client).send(request).isEmpty()) {
            throw new IOException("the cluster has failed before any fault: no reply to " + request);
        }
    }

    private void add(Observation observation) {
        history.add(observation);
        if (observation instanceof Replied) {
            answered.incrementAndGet();
        }
    }

    private static String own(int client) {
        return "/client-" + client;
    }

    private Request create(String path) {
        return new Request.Write(new Create(path, newValue(), Acl.OPEN, CreateMode.PERSISTENT, -1));
    }

    private Optional<String> newValue() {
        return Optional.of("value " + values.incrementAndGet());
    }

    void begin(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        load = Optional.of(Load.start(
                IntStream.range(0, clients.size())
                        .mapToObj(i -> client(i, random.split()))
                        .toList(),
                Load.Rate.UNLIMITED));
    }

    private Load.Client client(int client, SplittableRandom random) {
        return Load.Client.blocking(() -> {
            Request request = random.nextInt(2) == 0 ? read(random) : write(client, random);
            boolean known = clients.get(client).send(request).isPresent() || !(request instanceof Request.Write);
            while (!known) {
                // Another server may lag behind the write.
                known = clients.get(client).send(new Request.Sync()).isPresent()
                        && clients.get(client)
                                .send(new Request.GetData(own(client), false))
                                .isPresent();
            }
            Await.sleep(random.nextInt(2 * PAUSE_MILLIS));
        });
    }

    private Request read(SplittableRandom random) {
        boolean watch = random.nextBoolean();
        return switch (random.nextInt(5)) {
            case 0 -> new Request.Sync();
            case 1 -> new Request.GetChildren(SHARED, watch);
            case 2 -> new Request.Exists(shared(random), watch);
            case 3 -> new Request.GetData(own(random.nextInt(clients.size())), watch);
            default -> new Request.GetData(shared(random), watch);
        };
    }

    private static String shared(SplittableRandom random) {
        return SHARED + NAMES.get(random.nextInt(NAMES.size()));
    }

    private Request write(int client, SplittableRandom random) {
        Operation mark = new SetData(own(client), newValue(), Operation.ANY_VERSION);
        int version = random.nextInt(3) == 0 ? random.nextInt(3) : Operation.ANY_VERSION;
        return new Request.Write(
                switch (random.nextInt(6)) {
                    case 0 -> mark;
                    case 1 -> new Multi(List.of(new Delete(shared(random), version), mark));
                    case 2, 3 -> new Multi(List.of(new SetData(shared(random), newValue(), version), mark));
                    default -> {
                        CreateMode mode = random.nextBoolean() ? CreateMode.PERSISTENT : CreateMode.EPHEMERAL;
                        yield new Multi(List.of(new Create(shared(random), newValue(), Acl.OPEN, mode, -1), mark));
                    }
                });
    }

    /** Waits until the client that watches the whole tree has a connection. Returns its server. */
    String serverOfWatch() {
        List<String> found = new ArrayList<>();
        Await.until(
                "the client has a connection",
                TIMEOUT,
                () -> clients.get(0).server().map(found::add).isPresent());
        return found.get(0);
    }

    /** Ends the load. A majority of the servers must be in good health. Returns the history, which ends with reads of all znodes. */
    List<Observation> finish() {
        load.orElseThrow().stop(TIMEOUT).failure().ifPresent(why -> {
            throw new AssertionError("a client has failed", why);
        });
        // The checker demands each event before a reply that shows its change. So no watch can stay silent after this.
        for (ObservingClient client : clients) {
            Await.until(
                    "each client is up to date",
                    TIMEOUT,
                    () -> client.send(new Request.Sync()).isPresent());
        }
        // Their ephemeral znodes must disappear.
        for (ObservingClient client : clients.subList(1, clients.size())) {
            client.close();
        }
        ObservingClient last = clients.get(0);
        last.send(new Request.Sync());
        last.send(new Request.GetChildren(SHARED, false));
        NAMES.forEach(name -> last.send(new Request.GetData(SHARED + name, false)));
        for (int i = 0; i < clients.size(); i++) {
            last.send(new Request.GetData(own(i), false));
        }
        return List.copyOf(history);
    }

    @Override
    public void close() {
        load.ifPresent(Load::close);
        clients.forEach(ObservingClient::close);
    }
}
