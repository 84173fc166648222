package dev.quorate.harness.simulation;

import static dev.quorate.harness.simulation.Profile.Setting.SESSIONS;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.Progress;
import dev.quorate.checker.value.Fingerprint;
import dev.quorate.checker.value.Value;
import dev.quorate.core.NodeId;
import dev.quorate.harness.binding.Binding;
import dev.quorate.harness.binding.ClientService;
import dev.quorate.harness.binding.Constants;
import dev.quorate.harness.binding.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;

/**
 * Simulates a protocol under faults, for a given number of steps.
 *
 * <p>A simulation consists of many runs. In each run, a new cluster takes steps under faults. Then the faults stop, and
 * every open request must be answered in time. The safety properties are checked after each step. Equal options give
 * identical runs.
 */
public final class Simulator {
    /** In the {@link Statistics}, the largest number of commands that a node has applied. */
    public static final String LONGEST_LOG = "most commands applied";

    private Simulator() {}

    /**
     * The options of a simulation.
     *
     * @param nodes the number of nodes in a cluster
     * @param seed the seed for all random decisions
     * @param steps the minimum number of steps; the last run is always completed
     * @param runSteps the number of steps under faults in each run
     * @param onlyRun simulate only the run with this number, counted from 1
     * @param profile the fault profile
     * @param reads how clients read, if the protocol keeps a log
     */
    public record Options(
            int nodes, long seed, long steps, long runSteps, Optional<Long> onlyRun, Profile profile, ReadMode reads) {
        /** The same for one of the runs. */
        public Options only(long run) {
            return new Options(nodes, seed, steps, runSteps, Optional.of(run), profile, reads);
        }

        /** The names of the nodes. */
        public List<NodeId> nodeIds() {
            return IntStream.rangeClosed(1, nodes)
                    .mapToObj(i -> new NodeId("n" + i))
                    .toList();
        }

        /** The constants of a model with this cluster. */
        public Map<String, Value> constants() {
            Value names = Value.set(
                    nodeIds().stream().map(node -> Value.model(node.name())).toList());
            long headStart = (long) profile.get(Profile.Setting.HEAD_START);
            return headStart == 0
                    ? Map.of("Node", names)
                    : Map.of("Node", names, Constants.HEAD_START, Value.of(headStart));
        }
    }

    /**
     * The result of a simulation.
     *
     * @param runs the number of runs
     * @param steps the number of steps
     * @param statistics how often each kind of event happened
     * @param time how long the simulation took
     * @param violation the violated property in the last run, if there is one
     */
    public record Result(long runs, long steps, Statistics statistics, Duration time, Optional<Violation> violation) {
        /** The speed of the simulation. */
        public double stepsPerSecond() {
            return steps / Math.max(1e-9, time.toNanos() / 1e9);
        }
    }

    /** Simulates the Java code of a spec. */
    public static <S, E, M> Result simulate(
            Binding<S, E, M> binding, Options options, Observer<S, E, M> observer, Consumer<String> progress) {
        return simulate(binding.world(options.constants()), options, observer, progress);
    }

    /** Simulates a cluster. */
    public static <S, E, M, G> Result simulate(
            World<S, E, M, G> world, Options options, Observer<S, E, M> observer, Consumer<String> progress) {
        return simulate(
                world, options, ReplicatedMachine.of((int) options.profile().get(SESSIONS)), observer, progress);
    }

    /** Simulates a cluster that replicates the given state machine, if its protocol keeps a log. */
    public static <S, E, M, G> Result simulate(
            World<S, E, M, G> world,
            Options options,
            ReplicatedMachine machine,
            Observer<S, E, M> observer,
            Consumer<String> progress) {
        if (world.simulation().timing().get().timers() == 0) {
            throw new BadInputException(
                    world.binding().spec() + ": the binding has no timers, so nothing happens in a simulation");
        }
        ClientService<S, E> service = world.simulation().service();
        boolean hasReads = switch (options.reads()) {
            case SYNC ->
                service instanceof ClientService.Log<S, E> log && log.syncs().isPresent();
            case QUORUM, LEASE ->
                service instanceof ClientService.Log<S, E> log && log.reads().isPresent();
            case LOG, BEHIND_WRITE, LOCAL, ANY -> true;
        };
        if (!hasReads) {
            throw new BadInputException("--reads %s: this protocol has none of these reads; choose another mode"
                    .formatted(options.reads().option()));
        }
        long start = System.nanoTime();
        Progress counts = new Progress(progress);
        Statistics statistics = new Statistics();
        long steps = 0;
        long runs = 0;
        Optional<Violation> violation = Optional.empty();
        while (violation.isEmpty() && (options.onlyRun().isPresent() ? runs == 0 : steps < options.steps())) {
            long number = options.onlyRun().orElse(runs + 1);
            SimulationRun<S, E, M, G> run = new SimulationRun<>(
                    world,
                    new Environment(options.profile(), statistics),
                    Fingerprint.pair(options.seed(), number),
                    options.reads(),
                    service instanceof ClientService.Decision ? ReplicatedMachine.of(0) : machine,
                    observer);
            long before = steps;
            LongConsumer report =
                    taken -> counts.report(() -> String.format("%,d steps, run %,d", before + taken, number));
            violation = run.run(options.runSteps(), report);
            violation.ifPresent(found -> found.failure().when("step %,d of run %,d".formatted(run.steps(), number)));
            report.accept(run.steps());
            runs++;
            steps += run.steps();
            if (run.steps() == 0) {
                throw new BadInputException(world.binding().spec() + ": no node takes a step in a simulation;"
                        + " does the binding have timers for the first events?");
            }
        }
        return new Result(runs, steps, statistics, Duration.ofNanos(System.nanoTime() - start), violation);
    }

    /** Combines several observers into one. */
    public static <S, E, M> Observer<S, E, M> all(List<Observer<S, E, M>> observers) {
        return new Observers<>(new ArrayList<>(observers));
    }
}
