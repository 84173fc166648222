package dev.quorate.conformance.simulation;

import static dev.quorate.conformance.simulation.Profile.Setting.BREAK_EVERY;
import static dev.quorate.conformance.simulation.Profile.Setting.CRASH_EVERY;
import static dev.quorate.conformance.simulation.Profile.Setting.CRASH_FOR;
import static dev.quorate.conformance.simulation.Profile.Setting.CRASH_IN_STEP;
import static dev.quorate.conformance.simulation.Profile.Setting.DELAY;
import static dev.quorate.conformance.simulation.Profile.Setting.LOST_DISKS;
import static dev.quorate.conformance.simulation.Profile.Setting.PARTITION_EVERY;
import static dev.quorate.conformance.simulation.Profile.Setting.PARTITION_FOR;
import static dev.quorate.conformance.simulation.Profile.Setting.SKEW;
import static dev.quorate.conformance.simulation.Profile.Setting.SLOW_NODES;
import static dev.quorate.conformance.simulation.Profile.Setting.SNAPSHOTS;

import dev.quorate.conformance.binding.ClientService;
import dev.quorate.conformance.binding.ClusterStep;
import dev.quorate.conformance.binding.Code;
import dev.quorate.conformance.binding.NetworkEffect;
import dev.quorate.conformance.binding.Simulation;
import dev.quorate.conformance.binding.World;
import dev.quorate.conformance.binding.WorldCodec;
import dev.quorate.conformance.value.Differences;
import dev.quorate.conformance.value.Failure;
import dev.quorate.core.NodeId;
import dev.quorate.core.Step;
import dev.quorate.core.Timing;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;

/**
 * Simulates one cluster. First there are faults. Then the faults stop, and the run continues until every request is
 * answered. All random decisions come from one seed.
 */
final class SimulationRun<S, E, M, G> {
    /** How long a request may take after the faults have stopped: about a hundred election timeouts. */
    private static final long TIMEOUT_MICROS = 30_000_000;

    /** The maximum time under faults for a protocol that makes a single decision. Little happens after the decision. */
    private static final long DECISION_MICROS = 3_000_000;

    private static final long PROGRESS_INTERVAL = 100_000;

    private final World<S, E, M, G> world;
    private final Simulation<S, E, G> simulation;
    private final Profile profile;
    private final Observer<S, E, M> observer;
    private final Statistics statistics;
    private final SplittableRandom random;
    private final Agenda agenda = new Agenda();
    private final SimulatedLinks<M> links;
    private final Frontend<S, E> frontend;
    private final Clients clients;
    private final Timing<S, E> timing;
    private final List<NodeTimers> timers = new ArrayList<>();

    private final WorldCodec<S, E, M> codec;
    private final Map<NodeId, Integer> indices = new HashMap<>();
    private final List<S> states = new ArrayList<>();
    private final List<S> view = Collections.unmodifiableList(states);
    private final boolean[] down;

    /** Nodes that will crash during their next step that changes their state. */
    private final boolean[] doomed;

    /** The number of the step in which each node has begun with an empty disk; 0 if it has its first one. */
    private final long[] replaced;

    private final boolean keepsClocks;
    private final long[][] clocks;
    private G ghost;
    private long steps;

    /** When the last step was. A protocol that has come to rest takes no more, although its timers go on. */
    private long lastStep;

    private boolean calm;
    private Optional<Violation> violation = Optional.empty();

    SimulationRun(
            World<S, E, M, G> world,
            Profile profile,
            long seed,
            ReadMode reads,
            ReplicatedMachine machine,
            Observer<S, E, M> observer,
            Statistics statistics) {
        this.world = world;
        simulation = world.simulation();
        codec = new WorldCodec<>(world.binding(), world.nodes());
        this.profile = profile;
        this.observer = observer;
        this.statistics = statistics;
        random = new SplittableRandom(seed);
        int nodes = world.nodes().size();
        down = new boolean[nodes];
        doomed = new boolean[nodes];
        replaced = new long[nodes];
        keepsClocks = observer.wantsClocks();
        clocks = new long[nodes][nodes];
        timing = simulation.timing().get();
        ghost = simulation.ghost();
        boolean[] slow = new boolean[nodes];
        for (int i = 0; i < nodes; i++) {
            int node = i;
            indices.put(world.nodes().get(i), i);
            states.add(world.protocol().initial(world.nodes().get(i)));
            slow[i] = random.nextDouble() < profile.get(SLOW_NODES);
            double pace = Math.pow(profile.get(SKEW), random.nextDouble(-1, 1));
            timers.add(new NodeTimers(timing.timers(), agenda, random, pace, timer -> due(node, timer)));
        }
        links = world.binding().connections().isPresent()
                ? new FifoTransport<>(slow, node -> down[node], agenda, random, profile, statistics)
                : new DatagramTransport<>(slow, agenda, random, profile, statistics);
        frontend = simulation.service() instanceof ClientService.Register<S, E> register
                ? new RegisterFrontend<>(world, register, this::submit)
                : new LogFrontend<>(
                        world,
                        reads,
                        machine,
                        profile.get(SNAPSHOTS) > 0,
                        view,
                        node -> down[node],
                        this::pass,
                        this::submit);
        clients = new Clients(
                frontend, nodes, agenda, random, links, profile, observer, statistics, simulation.service());
    }

    /** Simulates a number of steps under faults, and then continues without faults until nothing is open. */
    void run(long faultySteps, LongConsumer progress) {
        Map<NodeId, S> initial = new LinkedHashMap<>();
        world.nodes().forEach(node -> initial.put(node, states.get(indices.get(node))));
        observer.started(initial);
        timers.forEach(timing::started);
        if (!(simulation.service() instanceof ClientService.None)) {
            clients.start();
        }
        scheduleFaults();
        long happened = 0;
        long end = simulation.service() instanceof ClientService.Decision ? DECISION_MICROS : Long.MAX_VALUE;
        while (steps < faultySteps
                && agenda.now() < end
                && agenda.now() - lastStep < TIMEOUT_MICROS
                && violation.isEmpty()
                && agenda.next()) {
            if (++happened % PROGRESS_INTERVAL == 0) {
                progress.accept(steps);
            }
        }
        calmDown();
        long deadline = agenda.now() + TIMEOUT_MICROS;
        while (!isDone() && violation.isEmpty() && agenda.next()) {
            if (agenda.now() > deadline) {
                violate(
                        "Liveness",
                        -1,
                        Failure.of("Liveness: %d s of virtual time after the faults stopped, %s"
                                .formatted(TIMEOUT_MICROS / 1_000_000, describeUndone())));
            }
        }
        statistics.add("virtual milliseconds", agenda.now() / 1000);
        states.forEach(state -> statistics.greatest(
                Simulator.LONGEST_LOG, simulation.service().applied(state).size()));
        observer.ended();
    }

    private boolean isDone() {
        return clients.pending().isEmpty() && simulation.isSettled().test(view);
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

    Optional<Violation> violation() {
        return violation;
    }

    // Steps of the nodes.

    private void due(int node, int timer) {
        timing.ended(timer, timers.get(node));
        for (E event : timing.due(world.nodes().get(node), timer, states.get(node))) {
            if (!submit(node, event) && !down[node]) {
                // The node ignores this event. Its timers must go on all the same.
                timing.stepped(states.get(node), event, states.get(node), timers.get(node));
            }
        }
    }

    private void arrive(int node, M message, long[] clock) {
        if (down[node]) {
            statistics.count("messages to a node that is down");
            return;
        }
        E receipt = world.binding().receive(world.nodes().get(node), message);
        if (timing.takes(receipt, agenda.now())) {
            step(node, receipt, Optional.of(message), clock);
        }
    }

    /** Passes an event to a node. If nothing happens, the node has refused it, and this does not count as a step. */
    private boolean submit(int node, E event) {
        if (down[node] || violation.isPresent()) {
            return false;
        }
        S before = states.get(node);
        Step<S, M> step = execute(node, event);
        if (step.messages().isEmpty()
                && step.state().equals(before)
                && simulation.service().answer(before, event, step.state()).isEmpty()) {
            return false;
        }
        take(node, event, Optional.empty(), step, null);
        return !down[node];
    }

    private void pass(int from, int to, Runnable arrives) {
        if (from == to) {
            arrives.run();
        } else if (links.connects(from, to)) {
            agenda.in(links.delay(to), () -> {
                if (links.connects(from, to)) {
                    arrives.run();
                }
            });
        }
    }

    private void step(int node, E event, Optional<M> received, long[] clock) {
        if (violation.isEmpty()) {
            Step<S, M> step = execute(node, event);
            if (violation.isEmpty()) {
                take(node, event, received, step, clock);
            }
        }
    }

    /** Calls the code under test. An exception is a violation, and then the node does nothing. */
    private Step<S, M> execute(int node, E event) {
        S before = states.get(node);
        try {
            return world.protocol().step(before, event);
        } catch (RuntimeException | StackOverflowError | AssertionError e) {
            steps++;
            violate(
                    "NoException",
                    node,
                    Failure.of(Code.thrown(e, world.protocol()))
                            .event(codec.event(event))
                            .state(describe(node, before)));
            return Step.to(before);
        }
    }

    private void take(int node, E event, Optional<M> received, Step<S, M> step, long[] clock) {
        steps++;
        lastStep = agenda.now();
        S before = states.get(node);
        S after = step.state();
        states.set(node, after);
        G ghostBefore = ghost;
        ghost = simulation.next().after(ghost, world.nodes().get(node), before, event, after);
        statistics.count(event.getClass().getSimpleName());
        simulation.notable(before, event, after).ifPresent(statistics::count);
        record(node, event, step, clock);
        check(node, before, event, ghostBefore);
        frontend.stepped(node, before, event, after);
        timing.stepped(before, event, after, timers.get(node));
        boolean crashes = doomed[node] && !after.equals(before);
        // A node crashes either just before or just after its messages are sent.
        if (!crashes || random.nextBoolean()) {
            mail(node, NetworkEffect.of(world.binding(), world.nodes().get(node), received, before, event, step));
        }
        if (crashes) {
            doomed[node] = false;
            crash(node);
        }
    }

    private void mail(int node, NetworkEffect<NodeId, M> traffic) {
        long[] clock = keepsClocks ? clocks[node].clone() : null;
        long sent = steps;
        links.step(traffic.map(indices::get, Function.identity()), (to, message) -> {
            // Connections belong to a disk, and end with it.
            if (sent >= replaced[node] && sent >= replaced[to]) {
                arrive(to, message, clock);
            }
        });
    }

    private void record(int node, E event, Step<S, M> step, long[] clock) {
        Map<NodeId, Long> own = Map.of();
        if (keepsClocks) {
            clocks[node][node]++;
            own = new LinkedHashMap<>();
            for (int i = 0; i < clocks.length; i++) {
                clocks[node][i] = clock == null ? clocks[node][i] : Math.max(clocks[node][i], clock[i]);
                if (clocks[node][i] > 0) {
                    own.put(world.nodes().get(i), clocks[node][i]);
                }
            }
        }
        observer.stepped(world.nodes().get(node), event, step.state(), step.messages(), own);
    }

    private void check(int node, S before, E event, G ghostBefore) {
        Optional<String> broken = simulation.broken(
                new ClusterStep<>(world.nodes(), view, node, before, event, ghostBefore, ghost),
                replaced[node] == steps);
        broken.ifPresent(property -> violate(
                property,
                node,
                Failure.of(property)
                        .event(codec.event(event))
                        .state(describe(node, before))
                        .differs(Differences.between(
                                "nodes[" + world.nodes().get(node) + "]",
                                codec.value(before),
                                codec.value(states.get(node)),
                                "before",
                                "after"))));
    }

    /** Records a violation, and shows the state of each node except the acting one, which the failure describes. */
    private void violate(String property, int acting, Failure failure) {
        for (int i = 0; i < states.size(); i++) {
            if (i != acting) {
                failure.node(describe(i, states.get(i)));
            }
        }
        violation = Optional.of(new Violation(property, steps, failure));
    }

    private String describe(int node, S state) {
        NodeId name = world.nodes().get(node);
        return Failure.state(
                name.name(), codec.value(state), codec.value(world.protocol().initial(name)));
    }

    // Faults.

    private void scheduleFaults() {
        recurring(profile.micros(PARTITION_EVERY), () -> {
            links.part();
            agenda.in(exponential(profile.micros(PARTITION_FOR)), links::heal);
        });
        if (links instanceof FifoTransport<M> connected) {
            recurring(profile.micros(BREAK_EVERY), connected::breakOne);
        }
        recurring(profile.micros(CRASH_EVERY), () -> {
            int node = random.nextInt(down.length);
            if (random.nextDouble() < profile.get(CRASH_IN_STEP)) {
                doomed[node] = !down[node];
            } else if (!down[node]) {
                crash(node);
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

    private void crash(int node) {
        down[node] = true;
        statistics.count("crashes");
        timers.get(node).stopAll();
        frontend.crashed(node);
        links.stop(node);
        // Half of the crashed nodes restart before their peers notice, while messages to them are still in transit.
        long mean = random.nextBoolean() ? profile.micros(DELAY) : profile.micros(CRASH_FOR);
        agenda.in(exponential(mean), () -> restart(node));
    }

    private void restart(int node) {
        if (down[node]) {
            down[node] = false;
            Optional<E> replacement = calm || profile.get(LOST_DISKS) == 0
                    ? Optional.empty()
                    : simulation
                            .replacement()
                            .event(world.nodes().get(node), others(node), ghost)
                            .filter(event -> random.nextDouble() < profile.get(LOST_DISKS));
            replacement.ifPresent(event -> {
                replaced[node] = steps + 1;
                statistics.count("disks lost");
            });
            step(
                    node,
                    replacement.orElseGet(
                            () -> world.binding().restart(world.nodes().get(node))),
                    Optional.empty(),
                    null);
        }
    }

    private List<S> others(int node) {
        List<S> others = new ArrayList<>(states);
        others.remove(node);
        return others;
    }

    private void calmDown() {
        calm = true;
        Arrays.fill(doomed, false);
        Profile calmed = profile.calmed();
        links.heal();
        links.setProfile(calmed);
        clients.drain(calmed);
        for (int node = 0; node < down.length; node++) {
            restart(node);
        }
    }
}
