package dev.quorate.conformance.driver;

import dev.quorate.conformance.check.Watchdog;
import dev.quorate.conformance.driver.Divergence.Done;
import dev.quorate.conformance.engine.SpecGraph;
import dev.quorate.conformance.engine.SpecGraph.State;
import dev.quorate.conformance.model.BadInputException;
import dev.quorate.conformance.model.Library;
import dev.quorate.conformance.model.Project;
import dev.quorate.conformance.value.Failure;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A TLA+ spec that Java code is compared with. Create it with {@code Quorate.spec}.
 *
 * <p>The code is an ordinary class, which may be mutable. It has one method for each action of the spec, with the same
 * name and parameters, and a method {@code state()} that returns a record. The components of that record have the names
 * of the variables to compare:
 *
 * <pre>{@code
 * final class Counter {
 *     record State(int count) {}
 *
 *     private int count;
 *
 *     void increase() {
 *         count++;
 *     }
 *
 *     State state() {
 *         return new State(count);
 *     }
 * }
 * }</pre>
 *
 * <p>The methods may be private. Names of actions are compared without case, so that {@code increase} carries out {@code
 * Increase}. Values correspond as in {@link dev.quorate.conformance.value.Codec}, but model values are also strings.
 *
 * <p>The check carries out every step of the model. Where the spec does not enable an action, its method must change
 * nothing; it may throw an exception. If the spec leaves a choice, the code may take any one.
 *
 * <p>An action is only tried with arguments that are possible in that state. In {@code \E m \in msgs : Receive(m)}, these
 * are the messages in {@code msgs}.
 *
 * <p>This takes about half a minute for 200,000 steps, and memory for all states of the model. For much larger models,
 * write the code as a pure function and use {@code Quorate.model}.
 */
public final class Spec {
    private static final int MOST_STATES = 1_000_000;

    /** How much of the model is looked at before random steps begin. It shows which actions need a method. */
    private static final int FIRST_STATES = 1_000;

    private final Path file;
    private Optional<String> model = Optional.empty();
    private List<Path> library = List.of();
    private boolean isRandom;
    private boolean usesThreads;
    private OptionalLong seed = OptionalLong.empty();
    private Duration timeLimit = Duration.ofSeconds(10);

    private Spec(Path file) {
        this.file = file;
    }

    /** A copy with a change. So tests can share a spec. */
    private Spec with(Consumer<Spec> change) {
        Spec copy = new Spec(file);
        copy.model = model;
        copy.library = library;
        copy.isRandom = isRandom;
        copy.usesThreads = usesThreads;
        copy.seed = seed;
        copy.timeLimit = timeLimit;
        change.accept(copy);
        return copy;
    }

    /** A spec in a file, such as {@code specs/TwoPhase.tla}. */
    public static Spec of(Path file) {
        return new Spec(file);
    }

    /**
     * Uses another configuration file of TLC. The default is {@code TwoPhase.cfg} or {@code MCTwoPhase.cfg}, beside the
     * spec.
     *
     * @param configuration the file, relative to the folder of the spec
     */
    public Spec model(String configuration) {
        return with(copy -> copy.model = Optional.of(configuration));
    }

    /**
     * Also looks for modules in these folders and jars, such as that of the CommunityModules. They come before the
     * library of a {@code quorate.yaml} in the folder of the spec or above it.
     *
     * @throws BadInputException if one of them is neither a folder nor a jar
     */
    public Spec library(String... entries) {
        Stream<Path> added = Stream.of(entries).map(entry -> Library.checked("library", Path.of(entry)));
        return with(
                copy -> copy.library = Stream.concat(library.stream(), added).toList());
    }

    /**
     * Carries out long random sequences of actions, instead of every step of the model. They also leave the bounds that
     * CONSTRAINT sets, so the model may have large constants. A failure names the seed, with which it can be repeated.
     */
    public Spec underRandomSteps() {
        return with(copy -> copy.isRandom = true);
    }

    /** Repeats the random sequences of an earlier check. */
    public Spec underRandomSteps(long repeatedSeed) {
        return with(copy -> {
            copy.isRandom = true;
            copy.seed = OptionalLong.of(repeatedSeed);
        });
    }

    /**
     * Afterwards, also calls the code from two threads at once. Each result must be one that the same calls can have one
     * after the other.
     *
     * <p>Lincheck decides when which thread runs. Add {@code org.jetbrains.lincheck:lincheck} to the test dependencies.
     */
    public Spec underThreads() {
        return with(copy -> copy.usesThreads = true);
    }

    /** Sets how long one call of the code may take. The default is 10 seconds. */
    public Spec timeLimit(Duration ofOneCall) {
        return with(copy -> copy.timeLimit = ofOneCall);
    }

    /**
     * Checks that the code does what the spec does.
     *
     * @param code creates a new instance, such as {@code TwoPhase::new}
     * @return what was checked
     * @throws ConformanceError if the code does something else
     * @throws BadInputException if the spec or the code cannot be used
     */
    public Report isFollowedBy(Supplier<?> code) {
        return check(graph -> Start.of(code));
    }

    /**
     * Checks code that is created from the constants of the model:
     *
     * <pre>{@code
     * record Constants(Set<String> RM) {}
     *
     * TwoPhase(Constants constants) { … }
     * }</pre>
     *
     * <p>A component may also have the name of a variable. It then receives the initial value, and the code must be able
     * to begin in each initial state. If the spec has only one constant, the constructor may take its value.
     *
     * @param code creates a new instance, such as {@code TwoPhase::new}
     * @return what was checked
     * @throws ConformanceError if the code does something else
     * @throws BadInputException if the spec or the code cannot be used
     */
    public <C> Report isFollowedBy(WithConstants<C> code) {
        return check(graph -> Start.of(code, graph));
    }

    private Report check(Function<SpecGraph, Start> code) {
        long began = System.nanoTime();
        SpecFiles files = SpecFiles.find(file, model);
        try (SpecGraph graph = SpecGraph.open(
                files.module(), files.configuration(), Project.libraryInThisJvm(files.module(), library))) {
            List<State> initial = graph.initial();
            if (initial.isEmpty()) {
                throw new BadInputException(file.getFileName() + " has no initial state");
            }
            Start start = code.apply(graph);
            Class<?> type = start.create(initial.get(0)).getClass();
            Implementation implementation =
                    new Implementation(file.getFileName().toString(), type, initial.get(0));
            Moves moves = new Moves(graph, implementation);
            Run.Setting setting = new Run.Setting(implementation, moves, start, new Watchdog<>(timeLimit));
            Report report = isRandom ? random(setting, began) : everyStep(setting, began);
            System.out.println(report);
            if (usesThreads) {
                callFromThreads(setting);
            }
            return report;
        }
    }

    private Report everyStep(Run.Setting setting, long began) {
        if (!setting.moves().explore(MOST_STATES)) {
            throw new BadInputException(
                    "%s has more than %,d states. Use smaller constants, a CONSTRAINT, or underRandomSteps()"
                            .formatted(file.getFileName(), MOST_STATES));
        }
        setting.code().refuseMissing();
        EveryStep check = new EveryStep(setting);
        try {
            setting.watch().over(check::check, Divergence::hanging);
        } catch (Divergence e) {
            throw error(setting, shortest(setting, e, () -> check.nearest(e, new Shrinker(setting))), "");
        }
        return check.report(title(setting), Duration.ofNanos(System.nanoTime() - began));
    }

    private Report random(Run.Setting setting, long began) {
        setting.moves().explore(FIRST_STATES);
        setting.code().refuseMissing();
        RandomSteps check = new RandomSteps(setting, seed.orElseGet(() -> new Random().nextInt(1_000_000)));
        try {
            setting.watch().over(check::check, Divergence::hanging);
        } catch (Divergence e) {
            Divergence shortest = shortest(setting, e, () -> new Shrinker(setting).shortened(e));
            throw error(setting, shortest, ".underRandomSteps(" + check.seed() + "L)");
        }
        return check.report(title(setting), Duration.ofNanos(System.nanoTime() - began));
    }

    /** Looks for a shorter way to a divergence. If the code hangs meanwhile, the first way is good enough. */
    private static Divergence shortest(Run.Setting setting, Divergence found, Supplier<Divergence> search) {
        AtomicReference<Divergence> shortest = new AtomicReference<>(found);
        try {
            setting.watch().over(() -> shortest.set(search.get()), Divergence::hanging);
        } catch (Divergence hanging) {
            return found;
        }
        return shortest.get();
    }

    private void callFromThreads(Run.Setting setting) {
        try {
            System.out.println(new ConcurrentCalls(setting, file.getFileName().toString()).check());
        } catch (NoClassDefFoundError e) {
            throw new BadInputException(
                    "underThreads() needs Lincheck: add org.jetbrains.lincheck:lincheck to the test dependencies", e);
        }
    }

    private String title(Run.Setting setting) {
        return setting.code().name() + " follows " + file.getFileName();
    }

    private ConformanceError error(Run.Setting setting, Divergence found, String repeat) {
        List<Done> events = found.events();
        Failure failure = Failure.of(
                "%s does not follow %s: %s".formatted(setting.code().name(), file.getFileName(), found.getMessage()));
        if (!events.isEmpty()) {
            failure.event(events.get(events.size() - 1).event().toString())
                    .after(events.subList(0, events.size() - 1).stream()
                            .map(Done::toString)
                            .toList());
        }
        failure.differs(found.differences());
        if (!repeat.isEmpty()) {
            failure.repeat(repeat);
        }
        return new ConformanceError("\n" + failure, found.getCause());
    }
}
