package dev.quorate.torture.simulation;

import dev.quorate.conformance.binding.Code;
import dev.quorate.conformance.simulation.Agenda;
import dev.quorate.conformance.simulation.Profile;
import dev.quorate.conformance.simulation.Profile.Setting;
import dev.quorate.conformance.simulation.Statistics;
import dev.quorate.conformance.value.Failure;
import dev.quorate.core.NodeId;
import dev.quorate.history.Checker;
import dev.quorate.history.Consistency;
import dev.quorate.history.History;
import dev.quorate.history.Models;
import dev.quorate.server.replica.Input;
import dev.quorate.server.replica.Replica;
import dev.quorate.torture.tracing.TracedProtocol;
import dev.quorate.torture.workload.ClientHistory;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * Simulates a cluster of complete replicas, in one thread and in virtual time. The replicas run the same code as a real
 * server. Their disks lose data that was not forced, fail, fill up and are replaced; their clocks jump; their processes pause while
 * messages wait; and the network loses messages and falls apart. Everything follows from the seed.
 *
 * <p>The simulation checks four properties. Replicas that have applied the same number of commands are in the same
 * state. Clients see a linearizable store. A read sees all that was applied before it. After the last fault, every
 * request is answered and all replicas reach the same state.
 */
public final class ClusterSimulation {
    private static final long MAX_SETTLING = 60_000_000;

    /** Even a cluster with many faults answers a request in this time, unless it is stuck. */
    private static final long MAX_SILENCE = 600_000_000;

    /** Longer than every timer of a replica. */
    private static final long MAX_JUMP = 10_000_000;

    /** Limits so low that short runs reach them. */
    private static final Replica.Options LIMITS = new Replica.Options(64, 1 << 16, 1000, 40, 10, 200);

    /**
     * The settings of a simulation.
     *
     * @param operations about how many requests to answer before the faults stop
     * @param powerLoss whether machines lose power; otherwise only processes are killed
     */
    public record Options(TracedProtocol protocol, long seed, long operations, Profile profile, boolean powerLoss) {}

    /**
     * The result of a simulation.
     *
     * @param failure the violated property, and how it was violated
     * @param commands the number of commands that were applied
     */
    public record Result(Optional<Failure> failure, Statistics statistics, History history, long commands) {
        /** The failure as text. */
        public Optional<String> violation() {
            return failure.map(Failure::toString);
        }
    }

    private final Options options;
    private final Profile profile;
    private final SplittableRandom random;
    private final Agenda agenda = new Agenda();
    private final Statistics statistics = new Statistics();
    private final Agreement agreement = new Agreement();
    private final ClientHistory history = new ClientHistory();
    private final Map<NodeId, SimulatedReplica> replicas = new LinkedHashMap<>();
    private final List<SimulatedClient> clients = new ArrayList<>();
    private final SimulatedNetwork network;
    private final SimulatedOperator operator = new SimulatedOperator(replicas, agenda);
    private boolean calm;

    /** The number of answered requests, and when it has last grown. */
    private long answered;

    private long answeredAt;

    private ClusterSimulation(Options options) {
        this.options = options;
        profile = options.profile();
        random = new SplittableRandom(options.seed());
        List<NodeId> nodes = options.protocol().nodes();
        int applied = (int) profile.get(Setting.APPLIED);
        network = new SimulatedNetwork(
                nodes.size(),
                agenda,
                random.split(),
                statistics,
                profile,
                (from, to, payload) -> deliver(nodes.get(to), new Input.Received(nodes.get(from), payload)));
        for (int i = 0; i < nodes.size(); i++) {
            int from = i;
            replicas.put(
                    nodes.get(i),
                    new SimulatedReplica(
                            nodes.get(i),
                            options.protocol(),
                            agenda,
                            random.split(),
                            statistics,
                            agreement.of(
                                    nodes.get(i),
                                    () -> replicas.get(nodes.get(from))
                                            .machine()
                                            .applied()),
                            (to, payload) -> network.send(from, nodes.indexOf(to), payload),
                            applied == 0 ? LIMITS : LIMITS.withApplied(applied)));
        }
        for (int i = 0; i < profile.get(Setting.CLIENTS); i++) {
            clients.add(new SimulatedClient(
                    i,
                    nodes,
                    agenda,
                    random.split(),
                    statistics,
                    profile,
                    history.new Recorder(),
                    (node, input) -> replicas.get(node).give(agreement.watch(node, input))));
        }
    }

    /** Keeps the replicas from logging every fault. This has no effect on loggers that exist already. */
    public static void silence() {
        System.setProperty("org.slf4j.simpleLogger.log.dev.quorate.server", "off");
    }

    /** Runs a simulation. */
    public static Result run(Options options) {
        ClusterSimulation simulation = new ClusterSimulation(options);
        Optional<Failure> failure;
        try {
            simulation.run();
            failure = simulation.failure();
        } catch (RuntimeException e) {
            failure = Optional.of(Failure.of(Code.thrown(e, simulation)));
        }
        String when = "after %,d requests and %.3f s of virtual time"
                .formatted(simulation.statistics.of("operations"), simulation.agenda.now() / 1e6);
        return new Result(
                failure.map(found -> found.when(when)),
                simulation.statistics,
                simulation.history.build(),
                simulation.agreement.commands());
    }

    /** Servers close their connections to one that is silent. Its clients still reach it. */
    private void deliver(NodeId to, Input.Received message) {
        long patience = profile.micros(Setting.HANG_UP);
        if (patience > 0 && replicas.get(to).pausedFor() > patience) {
            statistics.count("messages cut off");
        } else {
            replicas.get(to).give(message);
        }
    }

    private void run() {
        replicas.values().forEach(SimulatedReplica::start);
        clients.forEach(SimulatedClient::start);
        faults();
        while (answered < options.operations()
                && agenda.now() - answeredAt < MAX_SILENCE
                && agreement.broken().isEmpty()
                && agenda.next()) {
            if (statistics.of("operations") > answered) {
                answered = statistics.of("operations");
                answeredAt = agenda.now();
            }
        }
        if (agreement.broken().isEmpty()) {
            settle();
        }
    }

    private void settle() {
        calm = true;
        Profile calmed = profile.calmed();
        network.calm(calmed);
        clients.forEach(client -> client.drain(calmed));
        replicas.values().forEach(replica -> replica.limitDisk(Long.MAX_VALUE));
        long end = agenda.now() + MAX_SETTLING;
        while (!isSettled() && agenda.now() < end && agreement.broken().isEmpty()) {
            replicas.values().forEach(SimulatedReplica::start);
            agenda.next();
        }
    }

    private boolean isSettled() {
        return !operator.isBusy()
                && clients.stream().allMatch(SimulatedClient::isDone)
                && replicas.values().stream().allMatch(SimulatedReplica::isUp)
                && replicas.values().stream()
                                .map(replica -> replica.machine().state().summary())
                                .distinct()
                                .count()
                        == 1;
    }

    private Optional<Failure> failure() {
        if (agreement.broken().isPresent()) {
            return agreement.broken();
        } else if (!isSettled()) {
            Failure failure = Failure.of(
                    "Liveness: one minute after the last fault, some requests are not answered or the replicas differ");
            replicas.forEach((name, replica) ->
                    failure.node(name + " " + (replica.isUp() ? replica.status().toString() : "is down")));
            return Optional.of(failure);
        }
        return Checker.of(Models.named("key-value").orElseThrow()).check(history.build()).wrong().stream()
                .findFirst()
                .map(object -> Failure.of(object, Consistency.LINEARIZABLE))
                .or(agreement::staleRead);
    }

    private void faults() {
        List<SimulatedReplica> all = List.copyOf(replicas.values());
        recurring(profile.micros(Setting.PARTITION_EVERY), () -> {
            network.part();
            agenda.in(exponential(profile.micros(Setting.PARTITION_FOR)), network::heal);
        });
        recurring(profile.micros(Setting.PARTITION_EVERY), () -> {
            SimulatedReplica replica = all.get(random.nextInt(all.size()));
            replica.pause();
            agenda.in(exponential(profile.micros(Setting.PARTITION_FOR)), replica::resume);
        });
        recurring(profile.micros(Setting.CRASH_EVERY), () -> {
            int node = random.nextInt(all.size());
            SimulatedReplica replica = all.get(node);
            // Two replicas need each other to replace one of them.
            if (all.size() > 2
                    && profile.get(Setting.LOST_DISKS) > 0
                    && !operator.isBusy()
                    && random.nextDouble() < profile.get(Setting.LOST_DISKS)) {
                network.reset(node);
                operator.loseDisk(options.protocol().nodes().get(node));
                return;
            }
            boolean inStep = random.nextDouble() < profile.get(Setting.CRASH_IN_STEP);
            replica.crash(
                    options.powerLoss() && random.nextBoolean() ? DiskFault.POWER_LOSS : DiskFault.KILL,
                    inStep ? 1 + random.nextInt(8) : 0);
            backSoon(replica);
        });
        recurring(4 * profile.micros(Setting.CRASH_EVERY), () -> {
            SimulatedReplica replica = all.get(random.nextInt(all.size()));
            int which = random.nextInt(3);
            if (which == 0) {
                replica.crash(DiskFault.FAILURE, 1 + random.nextInt(8));
                backSoon(replica);
            } else if (which == 1) {
                replica.jump(random.nextLong(1, MAX_JUMP));
            } else {
                statistics.count("full disks");
                replica.limitDisk(random.nextLong(2_000));
                agenda.in(exponential(profile.micros(Setting.CRASH_FOR)), () -> replica.limitDisk(Long.MAX_VALUE));
            }
        });
    }

    /**
     * Restarts a replica. Half of the restarts come before the others have noticed. A disk fault may strike only later.
     */
    private void backSoon(SimulatedReplica replica) {
        long mean = random.nextBoolean() ? profile.micros(Setting.DELAY) : profile.micros(Setting.CRASH_FOR);
        agenda.in(exponential(mean), () -> {
            replica.start();
            if (!replica.isUp() || !calm) {
                agenda.in(exponential(profile.micros(Setting.CRASH_FOR)), replica::start);
            }
        });
    }

    private void recurring(long mean, Runnable fault) {
        if (mean > 0) {
            agenda.in(exponential(mean), () -> {
                if (!calm) {
                    fault.run();
                    recurring(mean, fault);
                }
            });
        }
    }

    private long exponential(long mean) {
        return Math.max(1, Math.round(-mean * Math.log1p(-random.nextDouble())));
    }
}
