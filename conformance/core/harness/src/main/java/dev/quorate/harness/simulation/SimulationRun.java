package dev.quorate.harness.simulation;

import static dev.quorate.harness.simulation.Profile.Setting.BREAK_EVERY;
import static dev.quorate.harness.simulation.Profile.Setting.CRASH_EVERY;
import static dev.quorate.harness.simulation.Profile.Setting.CRASH_FOR;
import static dev.quorate.harness.simulation.Profile.Setting.CRASH_IN_STEP;
import static dev.quorate.harness.simulation.Profile.Setting.DELAY;
import static dev.quorate.harness.simulation.Profile.Setting.LOST_DISKS;
import static dev.quorate.harness.simulation.Profile.Setting.PARTITION_EVERY;
import static dev.quorate.harness.simulation.Profile.Setting.PARTITION_FOR;
import static dev.quorate.harness.simulation.Profile.Setting.SKEW;
import static dev.quorate.harness.simulation.Profile.Setting.SLOW_NODES;
import static dev.quorate.harness.simulation.Profile.Setting.SNAPSHOTS;

import dev.quorate.checker.value.Differences;
import dev.quorate.checker.verdict.Failure;
import dev.quorate.core.NodeId;
import dev.quorate.core.Timing;
import dev.quorate.harness.binding.Choice;
import dev.quorate.harness.binding.Choice.AtNode;
import dev.quorate.harness.binding.ClientService;
import dev.quorate.harness.binding.Cluster;
import dev.quorate.harness.binding.Code;
import dev.quorate.harness.binding.NetworkEffect;
import dev.quorate.harness.binding.Reaction;
import dev.quorate.harness.binding.Simulation;
import dev.quorate.harness.binding.World;
import dev.quorate.harness.binding.WorldCodec;
import dev.quorate.harness.time.NodeTimers;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;

/**
 * Drives one {@link Cluster} at random, in virtual time. First there are faults. Then the faults stop, and the run continues until every request is
 * answered. All random decisions come from one seed.
 */
final class SimulationRun<S, E, M, G> implements Frontend.Host<S, E> {
    /** How long a request may take after the faults have stopped: about a hundred election timeouts. */
    private static final long TIMEOUT_MICROS = 30_000_000;

    /** The maximum time under faults for a protocol that makes a single decision. Little happens after the decision. */
    private static final long DECISION_MICROS = 3_000_000;

    private static final long PROGRESS_INTERVAL = 100_000;

    private final World<S, E, M, G> world;
    private final Simulation<S, E, G> simulation;
    private final Observer<S, E, M> observer;
    private final Environment environment;
    private final SplittableRandom random;
    private final SimulatedLinks<M> links;
    private final Frontend<S, E> frontend;
    private final Clients clients;
    private final Timing<S, E> timing;
    private final List<NodeTimers> timers = new ArrayList<>();
    private final WorldCodec<S, E, M> codec;

    /** Nodes that will crash during their next step that changes their state. */
    private final boolean[] doomed;

    /** The number of the step in which each node has begun with an empty disk; 0 if it has its first one. */
    private final long[] replaced;

    private final boolean keepsClocks;
    private final long[][] clocks;
    private Cluster<S, E, M, G> cluster;
    private long steps;

    /** When the last step was. A protocol that has come to rest takes no more, although its timers go on. */
    private long lastStep;

    SimulationRun(
            World<S, E, M, G> world,
            Environment environment,
            long seed,
            ReadMode reads,
            ReplicatedMachine machine,
            Observer<S, E, M> observer) {
        this.world = world;
        this.environment = environment;
        this.observer = observer;
        simulation = world.simulation();
        codec = new WorldCodec<>(world.binding());
        cluster = Cluster.initial(world);
        random = new SplittableRandom(seed);
        int nodes = world.nodes().size();
        doomed = new boolean[nodes];
        replaced = new long[nodes];
        keepsClocks = observer.wantsClocks();
        clocks = new long[nodes][nodes];
        timing = simulation.timing().get();
        boolean[] slow = new boolean[nodes];
        for (int node = 0; node < nodes; node++) {
            slow[node] = environment.chance(SLOW_NODES, random);
            timers.add(skewedTimers(node));
        }
        links = world.binding().connections().isPresent()
                ? new FifoTransport<>(slow, this::isDown, environment, random)
                : new DatagramTransport<>(slow, environment, random);
        frontend = Frontend.of(this, reads, machine, environment.settings.get(SNAPSHOTS) > 0);
        clients = new Clients(frontend, nodes, simulation.service(), environment, random, links, observer);
    }

    /** The timers of a node whose clock may be too fast or too slow. */
    private NodeTimers skewedTimers(int node) {
        double pace = Math.pow(environment.settings.get(SKEW), random.nextDouble(-1, 1));
        return new NodeTimers(
                timing.timers(),
                environment.agenda,
                (min, max) -> Math.round(pace * (min == max ? min : random.nextLong(min, max))),
                timer -> due(node, timer));
    }

    /** Simulates a number of steps under faults, and then continues without faults until nothing is open. */
    Optional<Violation> run(long faultySteps, LongConsumer progress) {
        observer.started(cluster.byNode());
        timers.forEach(timing::started);
        if (!(simulation.service() instanceof ClientService.None)) {
            clients.start();
        }
        try {
            withFaults(faultySteps, progress);
            withoutFaults();
            return Optional.empty();
        } catch (Violation e) {
            return Optional.of(e);
        } finally {
            environment.statistics.add("virtual milliseconds", environment.now() / 1000);
            for (S state : cluster.states()) {
                environment.statistics.greatest(
                        Simulator.LONGEST_LOG,
                        simulation.service().applied(state).size());
            }
        }
    }

    private void withFaults(long faultySteps, LongConsumer progress) {
        scheduleFaults();
        long happened = 0;
        long end = simulation.service() instanceof ClientService.Decision ? DECISION_MICROS : Long.MAX_VALUE;
        while (steps < faultySteps
                && environment.now() < end
                && environment.now() - lastStep < TIMEOUT_MICROS
                && environment.agenda.next()) {
            if (++happened % PROGRESS_INTERVAL == 0) {
                progress.accept(steps);
            }
        }
    }

    private void withoutFaults() {
        environment.calmDown();
        Arrays.fill(doomed, false);
        links.heal();
        for (int node = 0; node < doomed.length; node++) {
            restart(node);
        }
        long deadline = environment.now() + TIMEOUT_MICROS;
        while (!isDone() && environment.agenda.next()) {
            if (environment.now() > deadline) {
                Failure failure = Failure.of("Liveness: %d s of virtual time after the faults stopped, %s"
                        .formatted(TIMEOUT_MICROS / Environment.SECOND, describeUndone()));
                throw violation("Liveness", failure, world.nodes());
            }
        }
    }

    private boolean isDone() {
        return clients.pending().isEmpty() && simulation.isSettled().test(cluster.states());
    }

    private String describeUndone() {
        return clients.pending().isEmpty()
                ? "the protocol still has not reached its goal"
                : "these requests are still unanswered: "
                        + clients.pending().stream()
                                .map(entry -> entry.command().name())
                                .collect(Collectors.joining(", "));
    }

    long steps() {
        return steps;
    }

    @Override
    public Cluster<S, E, M, G> cluster() {
        return cluster;
    }

    private NodeId name(int node) {
        return world.nodes().get(node);
    }

    private boolean isDown(int node) {
        return cluster.crashed().contains(name(node));
    }

    // Steps of the nodes.

    private void due(int node, int timer) {
        timing.ended(timer, timers.get(node));
        for (E event : timing.due(name(node), timer, cluster.states().get(node))) {
            if (!submit(node, event) && !isDown(node)) {
                // The node ignores this event. Its timers must go on all the same.
                S state = cluster.states().get(node);
                timing.stepped(state, event, state, timers.get(node));
            }
        }
    }

    private void arrive(int node, M message, long[] clock) {
        if (isDown(node)) {
            environment.statistics.count("messages to a node that is down");
            return;
        }
        AtNode<E, M> arrival = cluster.arrival(name(node), message);
        if (timing.takes(arrival.event(), environment.now())) {
            take(node, execute(arrival), clock);
        }
    }

    /** An event that the node refuses does not count as a step. */
    @Override
    public boolean submit(int node, E event) {
        if (isDown(node)) {
            return false;
        }
        Reaction<S, E, M> reaction = execute(new AtNode<>(name(node), event));
        if (!reaction.hasEffect()) {
            return false;
        }
        take(node, reaction, null);
        return !isDown(node);
    }

    @Override
    public void pass(int from, int to, Runnable arrives) {
        if (from == to) {
            arrives.run();
        } else if (links.connects(from, to)) {
            environment.agenda.in(links.delay(to), () -> {
                if (links.connects(from, to)) {
                    arrives.run();
                }
            });
        }
    }

    /** Calls the code under test. An exception is a violation. */
    private Reaction<S, E, M> execute(AtNode<E, M> choice) {
        try {
            return cluster.reaction(choice);
        } catch (RuntimeException | StackOverflowError | AssertionError e) {
            steps++;
            Failure failure = failure(Code.thrown(e, world.protocol()), choice, cluster.state(choice.node()));
            throw violation("NoException", failure, others(choice.node()));
        }
    }

    private void take(int node, Reaction<S, E, M> reaction, long[] clock) {
        steps++;
        lastStep = environment.now();
        S before = reaction.before();
        E event = reaction.choice().event();
        S after = reaction.after();
        cluster = cluster.afterAtNode(reaction.choice(), after);
        environment.statistics.count(event.getClass().getSimpleName());
        simulation.notable(before, event, after).ifPresent(environment.statistics::count);
        observer.stepped(name(node), event, after, reaction.sent(), tick(node, clock));
        if (cluster.violated().isPresent()) {
            throw violation(cluster.violated().get(), reaction);
        }
        frontend.stepped(node, before, event, after);
        timing.stepped(before, event, after, timers.get(node));
        boolean crashes = doomed[node] && !after.equals(before);
        // A node crashes either just before or just after its messages are sent.
        if (!crashes || random.nextBoolean()) {
            mail(node, reaction.traffic());
        }
        if (crashes) {
            doomed[node] = false;
            crash(node);
        }
    }

    private void mail(int node, NetworkEffect<NodeId, M> traffic) {
        long[] clock = keepsClocks ? clocks[node].clone() : null;
        long sent = steps;
        links.step(traffic.map(world.nodes()::indexOf, Function.identity()), (to, message) -> {
            // Connections belong to a disk, and end with it.
            if (sent >= replaced[node] && sent >= replaced[to]) {
                arrive(to, message, clock);
            }
        });
    }

    /** Advances the vector clock of a node, past that of the message that it has received, if there is one. */
    private Map<NodeId, Long> tick(int node, long[] received) {
        if (!keepsClocks) {
            return Map.of();
        }
        clocks[node][node]++;
        Map<NodeId, Long> own = new LinkedHashMap<>();
        for (int i = 0; i < clocks.length; i++) {
            clocks[node][i] = received == null ? clocks[node][i] : Math.max(clocks[node][i], received[i]);
            if (clocks[node][i] > 0) {
                own.put(name(i), clocks[node][i]);
            }
        }
        return Collections.unmodifiableMap(own);
    }

    // Violations.

    private Violation violation(String property, Reaction<S, E, M> step) {
        NodeId node = step.choice().node();
        List<String> changes = Differences.between(
                "nodes[" + node + "]", codec.value(step.before()), codec.value(step.after()), "before", "after");
        return violation(
                property, failure(property, step.choice(), step.before()).differs(changes), others(node));
    }

    /** A violation that also shows the states of some nodes. */
    private Violation violation(String property, Failure failure, List<NodeId> shown) {
        shown.forEach(node -> failure.node(describe(node, cluster.state(node))));
        return new Violation(property, failure);
    }

    private Failure failure(String what, AtNode<E, M> choice, S before) {
        return Failure.of(what).event(codec.event(choice)).state(describe(choice.node(), before));
    }

    private String describe(NodeId node, S state) {
        return Failure.state(
                node.name(), codec.value(state), codec.value(world.protocol().initial(node)));
    }

    private List<NodeId> others(NodeId node) {
        return world.nodes().stream().filter(other -> !other.equals(node)).toList();
    }

    // Faults.

    private void scheduleFaults() {
        recurring(PARTITION_EVERY, () -> {
            links.part();
            environment.agenda.in(environment.faultTime(PARTITION_FOR, random), links::heal);
        });
        if (links instanceof FifoTransport<M> connected) {
            recurring(BREAK_EVERY, connected::breakOne);
        }
        recurring(CRASH_EVERY, () -> {
            int node = random.nextInt(doomed.length);
            if (environment.chance(CRASH_IN_STEP, random)) {
                doomed[node] = !isDown(node);
            } else if (!isDown(node)) {
                crash(node);
            }
        });
    }

    private void recurring(Profile.Setting mean, Runnable fault) {
        if (environment.settings.micros(mean) > 0) {
            environment.agenda.in(environment.faultTime(mean, random), () -> {
                if (!environment.isCalm()) {
                    fault.run();
                    recurring(mean, fault);
                }
            });
        }
    }

    private void crash(int node) {
        cluster = cluster.after(new Choice.Crash<>(name(node)));
        environment.statistics.count("crashes");
        timers.get(node).stopAll();
        frontend.crashed(node);
        links.stop(node);
        // Half of the crashed nodes restart before their peers notice, while messages to them are still in transit.
        long downtime = environment.faultTime(random.nextBoolean() ? DELAY : CRASH_FOR, random);
        environment.agenda.in(downtime, () -> restart(node));
    }

    private void restart(int node) {
        if (isDown(node)) {
            E event = replacement(node).orElseGet(() -> world.binding().restart(name(node)));
            take(node, execute(new AtNode<>(name(node), event)), null);
        }
    }

    /** The event of a node that begins with an empty disk, if it has lost its disk. */
    private Optional<E> replacement(int node) {
        if (environment.profile().get(LOST_DISKS) == 0) {
            return Optional.empty();
        }
        List<S> others = others(name(node)).stream().map(cluster::state).toList();
        Optional<E> event = simulation.replacement().rule().event(name(node), others, cluster.ghost());
        if (event.isEmpty() || !environment.chance(LOST_DISKS, random)) {
            return Optional.empty();
        }
        replaced[node] = steps + 1;
        environment.statistics.count("disks lost");
        return event;
    }
}
