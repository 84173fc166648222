package dev.quorate.toolkit.driver;

import dev.quorate.checker.engine.SpecGraph;
import dev.quorate.checker.engine.SpecGraph.State;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.Library;
import dev.quorate.checker.model.Project;
import dev.quorate.checker.verdict.Failure;
import dev.quorate.harness.search.Watchdog;
import dev.quorate.toolkit.driver.Divergence.Done;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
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
 * <p>Names of actions are compared without case, so that {@code increase} carries out {@code Increase}. A private
 * method carries out no action. If an action consists of others, the outermost one that has a method counts. Values
 * correspond as in {@link dev.quorate.checker.value.Codec}, but model values are also strings.
 *
 * <p>The check carries out every step of the model. Where the spec does not enable an action, its method must change
 * nothing; it may throw an exception. That also holds if a guard in {@code Next}, an {@code IF} or a {@code CASE}
 * disables it. An action is only tried with arguments that are possible in that state. In {@code \E m \in msgs :
 * Receive(m)}, these are the messages in {@code msgs}. The same holds if an {@code IF} in the action selects one of
 * several choices. The report names the actions that were not tried with every combination of their arguments. If
 * {@code state()} leaves open whether an argument is possible, it is tried, but a failure is then undecided.
 *
 * <p>A condition around an action may reject an argument in every state. In {@code Trusted(m) /\ Receive(m)}, that is a
 * check which the code must make. In {@code leader # Nil /\ Beat(leader)}, it only keeps out Nil. The toolkit cannot
 * tell these apart, so it tries both, and accepts any exception. If the method acts on such an argument, the test ends
 * undecided, with a {@link BadInputException}. Then add the check to the code, or to the method of your test. A
 * conjunct in front of constant arguments, as in {@code \E i, j \in Node : i # j /\ Send(i, j)}, is an ordinary guard.
 *
 * <p><b>Choices.</b> An action may choose a value itself, as in {@code Receive(n) == \E m \in msgs : …}, in PlusCal's
 * {@code with}, or in {@code x' \in S}. Its method can take these values as further parameters, in the order of the
 * spec: {@code receive(n, m)}. It is then called with each, and must reach the state for that choice. {@code \E <<a,
 * b>> \in S} gives two parameters. A quantifier without primes is a guard, and gives none. If the branches of an action
 * make different choices, overload the method. Each overload must refuse where only another disjunct is enabled; if the
 * code decides between the branches, write them with {@code IF}. A method that leaves out a choice is refused, unless
 * you write {@link #choosingIn} or {@link #asRefinement}.
 *
 * <p><b>Results.</b> What a method returns is compared with the first of these that exists:
 *
 * <ol>
 *   <li>what {@link #returning} names;
 *   <li>the definition {@code TakeResult} for the action {@code Take}, in the spec or its MC module;
 *   <li>for a {@code boolean}, whether the action was carried out.
 * </ol>
 *
 * <p>Any other method must be void, or be named in {@link #ignoringResultOf}. Null stands for a value such as {@code
 * None}. Where the action is not enabled, the spec has no result: an {@code Optional} must be empty, and other values
 * are not compared.
 *
 * <p>The check creates many instances. If the class is {@link AutoCloseable}, it closes each, also after a failure.
 *
 * <p>This takes about half a minute for 200,000 steps, and memory for all states of the model. For much larger models,
 * write the code as a pure function and use {@code Quorate.model}.
 *
 * <p><b>Limits.</b> The check can miss these mistakes:
 *
 * <ul>
 *   <li>A guard that is part of a set, as in {@code \E c \in {d \in Client : open}}, is not tested. The report names
 *       such an action, unless the spec never offers the missing values.
 *   <li>Where an action is disabled, only the first 10,000 values of its sets are tried. All actions behind one {@code
 *       IF} or guard in {@code Next} share 200 values.
 *   <li>With {@link #asRefinement}, a mistake can pass as a refusal if it takes more than two calls to show.
 *   <li>Only random walks look for the later effects of a variable that {@code state()} leaves out. They end after ten
 *       seconds, and the report says if they were not finished.
 * </ul>
 *
 * <p>A constant set in {@code Next} is listed even if a guard switches it off, so a huge one fills the heap. If one arm
 * of an {@code IF} makes a choice and the other does nothing, the method for the choice must refuse in the other arm.
 * To let it return true there, add an overload without the choice.
 */
public final class Spec {
    private static final int MOST_STATES = 1_000_000;

    /** How much of the model is looked at before random steps begin. It shows which actions need a method. */
    private static final int FIRST_STATES = 1_000;

    private static final Duration AUDIT_TIME = Duration.ofMinutes(2);

    private final Path file;
    private Optional<String> model = Optional.empty();
    private List<Path> library = List.of();
    private boolean isRandom;
    private boolean usesThreads;
    private boolean isRefinement;
    private List<String> leftOut = List.of();
    private List<String> choosing = List.of();

    /** For names of methods: what gives their result, or empty if it is ignored. */
    private final Map<String, Optional<String>> results = new HashMap<>();

    private Optional<GivenSteps.Source> given = Optional.empty();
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
        copy.isRefinement = isRefinement;
        copy.leftOut = leftOut;
        copy.choosing = choosing;
        copy.results.putAll(results);
        copy.given = given;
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
     * spec. Its module is found as by {@code quorate check}. That must extend the spec, or else not mention it.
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
     * CONSTRAINT sets, so the model may have large constants. They begin in the initial states in turn, and end after
     * ten seconds at most. The report says what they have covered. A failure is shortened, and names the seed with
     * which it can be repeated.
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
     * Carries out the steps of one trace, instead of every step of the model. The model needs the constants of the trace, but
     * its CONSTRAINT does not matter.
     *
     * @param trace a counterexample of TLC, as text or JSON; or ITF of Quorate, Quint or Apalache
     */
    public Spec alongTrace(String trace) {
        return with(copy -> copy.given = Optional.of(new GivenSteps.Source(Path.of(trace), Optional.empty())));
    }

    /**
     * Checks that the spec allows the calls in the log of a program, and then repeats them on the code. Each line is a JSON
     * object. The model must offer their arguments, but its CONSTRAINT does not matter.
     *
     * <p>A line has a field for each parameter that the method of its action takes, with the name in the spec. If you name
     * a field for the {@code result}, it must have what the spec gives. If the program has refused a call, that field is
     * false; or null, if the spec gives a result. Other fields are not compared.
     *
     * @param action the field that names the action. Lines without it are skipped
     * @param fields the fields that have other names, such as {@code Map.of("c", "client", "result", "token")}
     */
    public Spec alongLog(String log, String action, Map<String, String> fields) {
        LogLine.Format format = new LogLine.Format(action, Map.copyOf(fields));
        return with(copy -> copy.given = Optional.of(new GivenSteps.Source(Path.of(log), Optional.of(format))));
    }

    /**
     * Afterwards, also calls the code from two threads at once. In some order of the calls, the spec must explain their
     * results, the state after them, and a few further steps. If {@code state()} leaves open which call came first, the
     * arguments of these steps may be impossible. A failure then ends the test undecided.
     *
     * <p>A call that the other thread has disabled must end as it does for one thread where it is disabled: with the same
     * result, or with an exception. It may also return false or an empty result, unless that means success, in the spec
     * or for one thread. If one thread may never have been in that state, another answer ends the test undecided. There,
     * a result counts only if the call returns it again afterwards.
     *
     * <p>One call may take away the argument of the other, as when both receive the same message. If the code refuses
     * that for one thread, it must also do so for two. If it trusts its argument, the pair is left out.
     *
     * <p>The calls are pairs from the states that the code has reached; at least one of them is enabled. Pairs that
     * interfere in the spec come first: they disable each other, do not commute, or change the same variable. This is a
     * test, not a check: it tries up to 2,000 pairs and about 12,000 interleavings, or 16,000 if the code has a long
     * loop. If it calls libraries, it may try up to five times as many. It prints what it has covered.
     *
     * <p>Lincheck decides when which thread runs. Add {@code org.jetbrains.lincheck:lincheck:3.7} as a test dependency.
     * Start the JVM with {@code -Djdk.reflect.useNativeAccessorOnly=true}.
     *
     * <p><b>It can miss a race</b> in these cases:
     *
     * <ul>
     *   <li>The race needs three calls or several switches between the threads, or is in a method with dozens of reads
     *       and writes. The 20 most promising pairs get 200 interleavings each, and the others 20.
     *   <li>The cause is a missing {@code volatile}, because only interleavings are tried.
     *   <li>The race is in a class that is not watched: one of the JDK outside {@code java.util}, {@code Arrays},
     *       fastutil, a class named {@code *ClassLoader*}, or one that only a {@code MethodHandle} or the JDK calls.
     *       Loggers are not watched while they write a line.
     *   <li>The race is in another jar than the class that you pass. A call of such a jar first counts as one step.
     *       Later rounds look inside the jars, which can take minutes.
     *   <li>The race depends on the time or on identity hash codes. Under Lincheck, the clock stands still, and all
     *       these codes are 0.
     *   <li>With {@link #asRefinement}, the race only causes refusals.
     *   <li>A thread makes two calls, and an argument of them may have been taken away. Such an execution is not
     *       judged.
     * </ul>
     *
     * <p><b>It ends undecided, or blames correct code,</b> in these cases:
     *
     * <ul>
     *   <li>The code starts threads, changes static fields, chooses at random, orders locks by identity hash codes, or
     *       gives a {@code ConcurrentHashMap} or {@code Hashtable} keys without a {@code hashCode} of their own, such
     *       as enums.
     *   <li>The code waits for long. Lincheck takes 1,000 rounds of a loop for a livelock, and a thread that waits for
     *       a lock of {@code java.util.concurrent} loops. So a deadlock of such locks is undecided, and so are long
     *       work under one and a recursion of depth 30.
     *   <li>The code relies on a timeout. The other thread need not run during a {@code sleep} or a timed {@code wait},
     *       and the timeouts of {@code java.util.concurrent} never end. A loop that sleeps makes the test take minutes.
     *   <li>Code that is not watched holds a lock while it calls watched code, as a proxy's handler, a logger or {@code
     *       StringBuffer.append(list)} can.
     *   <li>A class has a method with about 150 lines of calls, or 40 with ASM 9.11, or another class loader uses its
     *       name. If such a class only encloses the code, the report names it, and races in its own methods pass.
     *   <li>A method returns a live view, because results are read after the threads have ended. Or the result of a
     *       refusal differs each time.
     *   <li>The code chooses or refuses differently with two threads than with one, or a variable that {@code state()}
     *       leaves out decides whether a call is enabled.
     *   <li>The spec is undefined a few steps beyond its {@code CONSTRAINT}.
     * </ul>
     *
     * <p>It refuses an ASM that is older than the JDK, and {@code -Dlincheck.instrumentAllClasses=true}.
     */
    public Spec underThreads() {
        return with(copy -> copy.usesThreads = true);
    }

    /**
     * Lets the code do less than the spec allows: it may refuse an action that is enabled. What it does must still be a
     * step of the spec. It may also make choices itself, as with {@link #choosingIn}. This works with every
     * step and with random steps. With threads, {@code state()} must show all variables.
     *
     * <p>To refuse, a method changes nothing. If it returns something, it must also say so: with an exception, with
     * {@code false}, or with an empty result. If the spec gives the result, the last two refuse only an action that
     * would change what {@code state()} shows. An exception such as {@link NullPointerException}, {@link
     * IndexOutOfBoundsException} or {@link UnsupportedOperationException} is a failure. During a race, a
     * method may only refuse because of the other thread if it says so, and not with a result that means success.
     *
     * <p>If {@code state()} does not show the effect of a void method, a refusal may excuse a later mistake. The check
     * tries to rule that out with further calls, and ends undecided if these take more than two minutes. A method that
     * returns a {@code boolean} leaves no doubt.
     *
     * <p>The report counts the refusals. The check fails if the code is never seen to carry out an action that the
     * model enables.
     *
     * @param neverCarriedOut the names of the actions that the code may leave out altogether. They need no method
     */
    public Spec asRefinement(String... neverCarriedOut) {
        return with(copy -> {
            copy.isRefinement = true;
            copy.leftOut = List.of(neverCarriedOut);
        });
    }

    /**
     * Says that these methods make the choices of their actions themselves, as a pool chooses which connection to hand
     * out. They may take any outcome that the spec allows, and the report says that the others were not tested.
     *
     * <p>Do not use this for what the environment chooses, such as the message that arrives next.
     */
    public Spec choosingIn(String... methods) {
        return with(copy -> copy.choosing =
                Stream.concat(choosing.stream(), Stream.of(methods)).toList());
    }

    /**
     * Says what a method must return where its action is enabled.
     *
     * @param method the name of the method
     * @param name a variable, for its value after the step; or a parameter or choice of the action; or a definition in
     *     the spec or its MC module. The definition may have the action's parameters, followed by its choices. In it,
     *     {@code x} is the value before the step, and {@code x'} the value after it
     */
    public Spec returning(String method, String name) {
        return with(copy -> copy.results.put(method, Optional.of(name)));
    }

    /** Compares nothing with what this method returns. The report says so. */
    public Spec ignoringResultOf(String method) {
        return with(copy -> copy.results.put(method, Optional.empty()));
    }

    /** Sets how long one call may take; by default 10 seconds. The first call of the constructor has no limit. */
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
        return check(graph -> Start.of(code, graph));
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
     * <p>A component may also have the name of a variable. It then receives the initial value, and the code must be
     * able to begin in each initial state. If the spec has only one constant, the constructor may take its value.
     *
     * @param code creates a new instance, such as {@code TwoPhase::new}
     * @return what was checked
     * @throws ConformanceError if the code does something else
     * @throws BadInputException if the spec or the code cannot be used
     */
    public <C> Report isFollowedBy(WithConstants<C> code) {
        return check(graph -> Start.of(code, graph));
    }

    /**
     * Lincheck reads classes with ASM, and would find no race in a class that it cannot read.
     *
     * @param release the version of Java whose classes it must read
     */
    static void requireAsmFor(int release) {
        try {
            var _ = Class.forName("org.objectweb.asm.Opcodes").getField("V" + release);
        } catch (ClassNotFoundException _) {
            // Then Lincheck is missing, too, and callFromThreads says so.
        } catch (NoSuchFieldException e) {
            throw new BadInputException(
                    "the ASM on the class path cannot read classes of Java %d: import a newer org.ow2.asm:asm-bom"
                            .formatted(release),
                    e);
        }
    }

    private Report check(Function<SpecGraph, Start> code) {
        if (usesThreads) {
            requireAsmFor(Runtime.version().feature());
        }
        long began = System.nanoTime();
        SpecFiles files = SpecFiles.find(file, model, library);
        SpecGraph graph = SpecGraph.open(
                files.module(), files.configuration(), Project.libraryInThisJvm(files.module(), library));
        List<State> initial = graph.initial();
        if (initial.isEmpty()) {
            throw new BadInputException(file.getFileName() + " has no initial state");
        }
        Start start = code.apply(graph);
        Implementation implementation = new Implementation(file.getFileName().toString(), start.type(), initial.get(0));
        if (isRefinement && usesThreads) {
            refuseHiddenVariables(implementation);
        }
        Results expected =
                new Results(graph, implementation, results, name -> files.refuseIfOnlyNearby(name, file, library));
        Moves moves = new Moves(graph, implementation, expected, leftOut);
        Run.Setting setting = new Run.Setting(implementation, moves, start, new Watchdog<>(timeLimit), isRefinement);
        Coverage coverage = new Coverage(setting);
        if (given.isPresent()) {
            return along(new GivenSteps(setting, graph, given.get()), setting, coverage, began);
        }
        Report report = compare(setting, coverage, began);
        if (isRefinement) {
            refuseIdle(setting, coverage.neverDone(leftOut), report);
        }
        if (report.steps() + report.refused() == 0) {
            throw new BadInputException(
                    "no method was called, because the model has no steps; look at the constants in "
                            + files.configuration().getFileName());
        }
        String threads = usesThreads ? "\n" + callFromThreads(setting, coverage) : "";
        // These come last, because a failure tells more.
        if (!isRandom && moves.admitKeptOut()) {
            coverage = new Coverage(setting);
            report = compare(setting, coverage, began);
        }
        moves.results().refuseUnexplained();
        if (!isRefinement) {
            refuseOwnChoices(moves);
        }
        System.out.println(report + coverage.unfinished() + threads);
        return report;
    }

    private Report along(GivenSteps steps, Run.Setting setting, Coverage coverage, long began) {
        if (isRandom || usesThreads) {
            throw new BadInputException("a trace or a log needs a check of its own, without random steps and threads");
        }
        try {
            setting.watch().over(() -> steps.check(coverage), Divergence::hanging);
        } catch (Divergence e) {
            throw error(setting, e, List.of(), "");
        }
        setting.moves().results().refuseUnexplained();
        Report report = coverage.report(
                title(setting, false) + " along " + given.orElseThrow().file(),
                0,
                Duration.ofNanos(System.nanoTime() - began));
        System.out.println(report);
        return report;
    }

    /** Only a state that shows everything tells a refused call from a lost update. */
    private static void refuseHiddenVariables(Implementation code) {
        if (!code.notCompared().isEmpty()) {
            throw new BadInputException("""
                    underThreads() with asRefinement() needs all variables, but %s.state() leaves out %s.
                    A lost update could pass for a refusal. Add what is missing to state()""".formatted(code.name(), String.join(", ", code.notCompared())));
        }
    }

    private Report compare(Run.Setting setting, Coverage coverage, long began) {
        Report report = isRandom ? random(setting, coverage, began) : everyStep(setting, coverage, began);
        if (isRefinement) {
            audit(setting, coverage);
        }
        return report;
    }

    private Report everyStep(Run.Setting setting, Coverage coverage, long began) {
        if (!setting.moves().explore(MOST_STATES)) {
            throw new BadInputException(
                    "%s has more than %,d states. Use smaller constants, a CONSTRAINT, or underRandomSteps()"
                            .formatted(file.getFileName(), MOST_STATES));
        }
        setting.code().refuseMissing();
        EveryStep check = new EveryStep(setting, coverage);
        try {
            setting.watch().over(check::check, Divergence::hanging);
        } catch (Divergence e) {
            throw error(setting, e, check::nearest, "");
        }
        return coverage.report(title(setting, false), check.notTried(), Duration.ofNanos(System.nanoTime() - began));
    }

    private Report random(Run.Setting setting, Coverage coverage, long began) {
        setting.moves().explore(FIRST_STATES);
        // Which events are always kept out changes with each run, but a seed must repeat its run alone.
        setting.moves().admitKeptOut();
        setting.code().refuseMissing();
        RandomSteps check = new RandomSteps(setting, coverage, seed.orElseGet(() -> new Random().nextInt(1_000_000)));
        try {
            setting.watch().over(check::check, Divergence::hanging);
        } catch (Divergence e) {
            throw error(
                    setting, e, (found, replay) -> replay.shortened(found), ".underRandomSteps(" + check.seed() + "L)");
        }
        return coverage.report(title(setting, false), 0, Duration.ofNanos(System.nanoTime() - began));
    }

    private void audit(Run.Setting setting, Coverage coverage) {
        Refusals refusals = new Refusals(setting, new Shrinker(setting, AUDIT_TIME));
        try {
            setting.watch().over(() -> refusals.audit(coverage), Divergence::hanging);
        } catch (Divergence e) {
            throw error(setting, e, List.of(), "");
        }
    }

    /** A method that always makes the convenient choice would hide what the code does with the others. */
    private void refuseOwnChoices(Moves moves) {
        List<String> lines = new ArrayList<>();
        moves.notPassed().forEach((method, sentence) -> {
            if (choosing.stream().noneMatch(method.getName()::equalsIgnoreCase)) {
                lines.add("%s\nIf that choice is up to the code, write .choosingIn(\"%s\")"
                        .formatted(sentence, method.getName()));
            }
        });
        if (!lines.isEmpty()) {
            throw new BadInputException(String.join("\n", lines));
        }
    }

    /** Code that does nothing refines every spec, but nothing of it was tested. */
    private void refuseIdle(Run.Setting setting, Set<String> never, Report report) {
        if (!never.isEmpty()) {
            String reached = report.toString().substring(report.title().length() + 2);
            Failure failure = Failure.of("%s was never seen to carry out %s, which %s allows"
                            .formatted(setting.code().name(), String.join(", ", never), file.getFileName()))
                    .because(List.of(
                            "such an action is not tested. If that is intended, write asRefinement(\"%s\")"
                                    .formatted(String.join("\", \"", never)),
                            "if state() does not show its effect, let its method return a boolean"));
            throw new ConformanceError("\n" + failure + "\n\nIt has reached " + reached, null);
        }
    }

    private String callFromThreads(Run.Setting setting, Coverage coverage) {
        try {
            return new ConcurrentCalls(setting, coverage.places(), title(setting, true)).check();
        } catch (Divergence e) {
            throw error(setting, e, (found, replay) -> replay.shortened(found), "");
        } catch (NoClassDefFoundError e) {
            throw new BadInputException(
                    "underThreads() needs Lincheck: add org.jetbrains.lincheck:lincheck:3.7 as a test dependency", e);
        }
    }

    private String title(Run.Setting setting, boolean hasFailed) {
        String verb = isRefinement ? "refine" : "follow";
        return "%s %s %s"
                .formatted(setting.code().name(), hasFailed ? "does not " + verb : verb + "s", file.getFileName());
    }

    /**
     * Looks for a shorter way to a divergence, and tells it. If the code hangs meanwhile, the first way is good enough.
     */
    private ConformanceError error(
            Run.Setting setting,
            Divergence found,
            BiFunction<Divergence, Shrinker, Divergence> shorten,
            String repeat) {
        AtomicReference<ConformanceError> error = new AtomicReference<>();
        try {
            setting.watch()
                    .over(
                            () -> {
                                Divergence shortest = shorten.apply(found, new Shrinker(setting));
                                error.set(error(
                                        setting,
                                        shortest,
                                        new Refusals(setting, new Shrinker(setting)).behind(shortest),
                                        repeat));
                            },
                            Divergence::hanging);
        } catch (Divergence hanging) {
            return error(setting, found, List.of(), repeat);
        }
        return error.get();
    }

    private ConformanceError error(Run.Setting setting, Divergence found, List<String> reasons, String repeat) {
        refuseKeptOut(setting, found);
        refuseGuess(setting, found);
        // The first line says whether the last event is enabled.
        List<String> events = new ArrayList<>();
        for (Done done : found.events()) {
            events.add(events.size() == found.events().size() - 1 ? done.event().toString() : done.toString());
        }
        Failure failure = Divergence.story(
                        title(setting, true) + ": " + found.getMessage(),
                        events,
                        setting.start().describe(found.initial()))
                .differs(found.differences())
                .because(reasons);
        if (!repeat.isEmpty()) {
            failure.repeat(repeat);
        }
        return new ConformanceError("\n" + failure, found.getCause());
    }

    /** The code is not blamed for an argument that may be senseless, but it does not pass either. */
    private void refuseKeptOut(Run.Setting setting, Divergence found) {
        List<Event> keptOut = Shrinker.events(found).stream()
                .filter(setting.moves()::isAlwaysKeptOut)
                .toList();
        if (!keptOut.isEmpty()) {
            throw new BadInputException(
                    """
                    cannot tell whether %s: the code does not refuse %s.
                    A condition around the action rejects that in every state that was seen.
                    If a caller can pass it, the code lacks a check. If not, let the method of your test refuse it.
                    The last calls were: %s""".formatted(title(setting, false), keptOut.getLast(), Divergence.last(Shrinker.events(found))));
        }
    }

    /** Nor is it blamed for an argument that may not exist after the choice that it has made unseen. */
    private void refuseGuess(Run.Setting setting, Divergence found) {
        found.events().stream().filter(Done::isGuess).findFirst().ifPresent(guess -> {
            throw found.undecided(title(setting, false), guess.event(), setting.code(), Shrinker.events(found));
        });
    }
}
