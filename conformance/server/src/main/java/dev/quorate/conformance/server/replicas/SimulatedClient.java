package dev.quorate.conformance.server.replicas;

import static dev.quorate.harness.simulation.Environment.SECOND;

import dev.quorate.core.NodeId;
import dev.quorate.harness.simulation.Environment;
import dev.quorate.harness.simulation.Profile.Setting;
import dev.quorate.harness.simulation.Violation;
import dev.quorate.kv.Operation;
import dev.quorate.kv.Operation.CompareAndSet;
import dev.quorate.kv.Operation.Get;
import dev.quorate.kv.Operation.Put;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.ObjLongConsumer;
import java.util.stream.Stream;

/**
 * A client of a {@link ClusterSimulation}. It sends one request after the other, and keeps a lease or session alive. If a
 * server fails it, it tries another one. It checks what it can see alone: its reads, and the end of its lease or session.
 */
final class SimulatedClient {
    private static final List<String> KEYS = List.of("x", "y", "z");

    /** Opening a session is a write. A client that gave it up too soon would never get to its requests. */
    private static final long CONNECT_TIMEOUT = 2 * SECOND;

    /** How many writes of {@link #load} may be unanswered. */
    private static final int MAX_LOAD = 64;

    /** The same for long values. With more, each would wait in a slow leader's queue until its client gives up. */
    private static final int MAX_LARGE_LOAD = 2;

    private final int number;
    private final Function<SplittableRandom, SimulatedServer> servers;
    private final ClientSession session;
    private final SimulatedCluster cluster;
    private final Environment environment;
    private final SplittableRandom random;
    private final RandomOperations operations;
    private final ClientHistory.Recorder history;

    /** The leases or sessions that this client has had, until they end. */
    private final Map<Long, Tenure> tenures = new LinkedHashMap<>();

    private Optional<ClientLink> link = Optional.empty();
    private Optional<Operation> open = Optional.empty();
    private boolean isReady;
    private final Workload workload;
    private boolean isDraining;
    private boolean isDead;

    /** The writes of {@link #load} on this connection: how many were sent, and how many answered. */
    private long loadSent;

    private long loadAnswered;

    /** Counts what the client has waited for, so that a timeout knows whether it is still needed. */
    private long waits;

    private long writes;
    private long loadDone;
    private ObjLongConsumer<Operation> onAnswer = (operation, micros) -> {};

    /** Which requests a client sends. */
    enum Workload {
        ALL,
        READS,
        /** It begins with a write that cannot be refused. So the time until its first write is the cluster's alone. */
        WRITE_FIRST
    }

    /** A lease or session: until when it was promised, and when it ended. */
    private static final class Tenure {
        long promisedUntil;
        long endedAt = Long.MAX_VALUE;
    }

    /** @param servers chooses the server for each connection */
    SimulatedClient(
            int number,
            Workload workload,
            SimulatedCluster cluster,
            Function<SplittableRandom, SimulatedServer> servers,
            ClientHistory.Recorder history,
            SplittableRandom random) {
        this.number = number;
        this.servers = servers;
        this.cluster = cluster;
        this.history = history;
        this.random = random;
        environment = cluster.environment;
        session = cluster.servesZooKeeper ? new ZooKeeperSession() : new EtcdSession();
        operations = new RandomOperations(number, random, () -> KEYS);
        this.workload = workload;
        cluster.agreement.observe(this::observe);
        connect();
    }

    /** Tells a listener how many microseconds each request has taken. */
    void onAnswer(ObjLongConsumer<Operation> listener) {
        onAnswer = listener;
    }

    /** Finishes the current request, and sends no more. */
    void drain() {
        isDraining = true;
    }

    /** Whether the last request has ended, and so has every lease or session that the client has abandoned. */
    boolean isDone() {
        return open.isEmpty() && tenures.keySet().stream().allMatch(id -> id == session.id());
    }

    /** How many of its writes have succeeded. */
    long writes() {
        return writes;
    }

    /** Sends many writes at once, and does not wait for them. They go to a key that nobody reads. */
    void flood(int count) {
        for (int i = 0; i < count && isReady; i++) {
            session.request(new Put("backlog", "0"), reply -> {});
        }
    }

    /** Sends one more write beside its other requests. The first one creates a key that nobody reads. */
    void load() {
        sendLoad(loadSent == 0 ? new CompareAndSet("load", Optional.empty(), "0") : new Put("load", "0"), MAX_LOAD);
    }

    /** Tries to create a key with a long value. If the key exists, the log grows, and the state does not. */
    void loadLong(String key, int bytes) {
        sendLoad(new CompareAndSet(key, Optional.empty(), "x".repeat(bytes)), MAX_LARGE_LOAD);
    }

    private void sendLoad(Operation write, int maxUnanswered) {
        if (isReady && loadSent - loadAnswered < maxUnanswered) {
            loadSent++;
            session.request(write, reply -> {
                loadAnswered++;
                if (reply instanceof ClientSession.Done) {
                    loadDone++;
                    environment.statistics.count("writes as load");
                }
            });
        }
    }

    /** How many writes of {@link #load} have succeeded. */
    long loadDone() {
        return loadDone;
    }

    boolean hasSession() {
        return tenures.containsKey(session.id());
    }

    /** Stops for ever, without closing its lease or session. */
    void die() {
        isDead = true;
        link.ifPresent(used -> leave());
        session.abandon();
    }

    private void connect() {
        if (isDead) {
            return;
        }
        loadSent = 0;
        loadAnswered = 0;
        SimulatedServer server = servers.apply(random);
        if (server.life().isEmpty()) {
            environment.agenda.in(environment.about(Setting.THINK, random) + 10_000, this::connect);
            return;
        }
        ClientLink opened = new ClientLink(server, environment, random, this::leave);
        link = Optional.of(opened);
        await(CONNECT_TIMEOUT);
        session.connect(opened, () -> {
            isReady = true;
            keepAlive(opened, session.id(), tenures.computeIfAbsent(session.id(), id -> new Tenure()));
            next(opened);
        });
    }

    /** Leaves the server if nothing else happens in time. */
    private void await(long requestTimeout) {
        long wait = ++waits;
        environment.agenda.in(requestTimeout, () -> {
            if (waits == wait) {
                leave();
            }
        });
    }

    private void leave() {
        waits++;
        isReady = false;
        link.orElseThrow().close();
        link = Optional.empty();
        if (open.isPresent()) {
            end(new ClientSession.Unknown());
        }
        if (environment.chance(Setting.GIVE_UP, random)) {
            session.abandon();
        }
        environment.agenda.in(environment.about(Setting.THINK, random) + 10_000, this::connect);
    }

    private void next(ClientLink used) {
        waits++;
        environment.agenda.in(environment.about(Setting.THINK, random), () -> {
            if (link.equals(Optional.of(used)) && !isDraining) {
                send(used);
            }
        });
    }

    private void send(ClientLink used) {
        Operation operation = Stream.generate(operations::next)
                .filter(one -> session.supports(one) && wants(one))
                .findFirst()
                .orElseThrow();
        open = Optional.of(operation);
        history.sends(operation);
        long sent = environment.now();
        long revision = cluster.agreement.revision();
        await(environment.profile().micros(Setting.CLIENT_TIMEOUT) + environment.about(Setting.CLIENT_TIMEOUT, random));
        session.request(operation, reply -> {
            if (operation instanceof Get && reply instanceof ClientSession.Done done) {
                checkRead(used.server, sent, revision, done.revision());
            }
            onAnswer.accept(operation, environment.now() - sent);
            end(reply);
            next(used);
        });
    }

    /** ZooKeeper refuses to set a znode that does not exist. */
    private boolean wants(Operation operation) {
        return switch (workload) {
            case ALL -> true;
            case READS -> operation instanceof Get;
            case WRITE_FIRST ->
                writes > 0 || !(operation instanceof Get || (cluster.servesZooKeeper && operation instanceof Put));
        };
    }

    /** The first rule fires at the cause of a stale read, even if no other leader has written anything. */
    private void checkRead(SimulatedServer server, long sent, long applied, long seen) {
        List<NodeId> heard = cluster.network.heardSince(server.number, sent);
        if (!cluster.isQuorum(heard, sent)) {
            throw new Violation(
                    "ReadsAskAQuorum",
                    "a read is answered without a quorum",
                    "since the read began, %s has heard only from %s".formatted(server.id, heard));
        } else if (seen < applied) {
            throw new Violation(
                    "ReadsLinearizable",
                    "a read misses a committed change",
                    "%s answers a read at revision %,d; revision %,d was applied before the read began"
                            .formatted(server.id, seen, applied));
        }
    }

    private void end(ClientSession.Reply reply) {
        boolean isRead = open.orElseThrow() instanceof Get;
        open = Optional.empty();
        if (reply instanceof ClientSession.Done done) {
            environment.statistics.count(isRead ? "reads" : "writes");
            writes += isRead ? 0 : 1;
            history.answered(done.outcome());
        } else if (isRead || reply instanceof ClientSession.NotDone) {
            history.notDone();
        } else {
            environment.statistics.count("writes given up");
            history.unknown();
        }
    }

    private void keepAlive(ClientLink used, long id, Tenure tenure) {
        if (link.equals(Optional.of(used))) {
            session.keepAlive(until -> {
                tenure.promisedUntil = Math.max(tenure.promisedUntil, until);
                check(id, tenure);
            });
            environment.agenda.in(ClientSession.KEEP_ALIVE, () -> keepAlive(used, id, tenure));
        }
    }

    private void observe(Object state) {
        tenures.entrySet().removeIf(tenure -> {
            if (session.exists(tenure.getKey(), state)) {
                return false;
            }
            environment.statistics.count("sessions ended");
            tenure.getValue().endedAt = environment.now();
            check(tenure.getKey(), tenure.getValue());
            return true;
        });
    }

    /** No promise about time survives a clock that jumps. */
    private void check(long id, Tenure tenure) {
        if (tenure.endedAt < tenure.promisedUntil && cluster.jumpedAt < tenure.endedAt - 2 * ClientSession.TIMEOUT) {
            throw new Violation(
                    "SessionsLast",
                    "a lease or session ends while its client may rely on it",
                    "number %d of client %d ends at %.3f s, and was promised until %.3f s"
                            .formatted(id, number, tenure.endedAt / 1e6, tenure.promisedUntil / 1e6));
        }
    }
}
