package dev.quorate.toolkit.driver;

import static org.jetbrains.lincheck.datastructures.ManagedStrategyGuaranteeKt.forClasses;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.verdict.Failure;
import dev.quorate.toolkit.driver.Contest.Made;
import dev.quorate.toolkit.driver.Divergence.Done;
import dev.quorate.toolkit.driver.Races.Race;
import java.io.Serial;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jetbrains.kotlinx.lincheck.Actor;
import org.jetbrains.kotlinx.lincheck.CTestStructure;
import org.jetbrains.kotlinx.lincheck.execution.ExecutionGenerator;
import org.jetbrains.kotlinx.lincheck.execution.ExecutionResult;
import org.jetbrains.kotlinx.lincheck.execution.ExecutionScenario;
import org.jetbrains.kotlinx.lincheck.execution.ResultWithClock;
import org.jetbrains.kotlinx.lincheck.util.ExceptionResult;
import org.jetbrains.kotlinx.lincheck.util.ValueResult;
import org.jetbrains.lincheck.LincheckAssertionError;
import org.jetbrains.lincheck.datastructures.CTestConfiguration;
import org.jetbrains.lincheck.datastructures.ModelCheckingOptions;
import org.jetbrains.lincheck.datastructures.Operation;
import org.jetbrains.lincheck.datastructures.RandomProvider;
import org.jetbrains.lincheck.datastructures.verifier.Verifier;

/**
 * Calls the code from two threads at once. {@link Races} chooses the calls, Lincheck lets the threads take turns in
 * many ways, and {@link Contest} compares each result with the spec.
 */
final class ConcurrentCalls {
    /**
     * A pass over the races, from the best one on.
     *
     * @param each the most interleavings of one race. Lincheck begins with those that have the fewest switches
     * @param budget no further race begins after so many interleavings
     * @param spin the rounds of a loop after which the other thread runs. Lincheck misses the races after such a loop
     */
    private record Pass(int each, int budget, int spin) {
        Pass(int each, int budget) {
            this(each, budget, LONGEST_LOOP / TURNS);
        }
    }

    /** Lincheck takes a longer loop for a livelock. Its own bound is too small for a walk over a hash table. */
    private static final int LONGEST_LOOP = 1_000;

    /** A thread that spins must get several turns before that counts as a livelock. */
    private static final int TURNS = 10;

    /**
     * The first executions of a race, in which Lincheck 3.7 chooses no switch. Its {@code ModelCheckingStrategy} draws
     * the first thread twice with the same seed, and only then lets each thread begin.
     */
    private static final int SERIAL = 4;

    /** A short method may be wrong in only a few states. */
    private static final Pass OVER_STATES = new Pass(20, 6_000);

    /** A long one may be wrong at only a few of its instructions. */
    private static final Pass OVER_INSTRUCTIONS = new Pass(200, 4_000);

    /** The same for what follows a long loop. It is much slower, because a thread that waits for a lock also spins. */
    private static final Pass OVER_LONG_LOOPS = new Pass(200, 4_000, LONGEST_LOOP);

    /** There are many calls that stay disabled. A pass of their own keeps them from crowding out the others. */
    private static final Pass OVER_DISABLED = new Pass(20, 2_000);

    private static final int MOST_RACES = 1_000;

    private static final int LAST_ROUND = Libraries.MOST_SWITCH_POINTS.size() + 1;

    static final String WRONG_VERSION = "underThreads() does not work with this version of Lincheck; use 3.7";

    private static final Pattern NOT_OPEN =
            Pattern.compile("module (\\S+) does not \"opens (\\S+)\" to unnamed module");

    /** The packages of the usual loggers. */
    private static final Pattern LOGGERS =
            Pattern.compile("(java\\.util\\.logging|ch\\.qos\\.logback|org\\.apache\\.logging\\.log4j)\\.");

    /**
     * Their methods that write a line. These take long to watch, and have locks and threads that Lincheck does not see. The
     * methods before them are watched, because they call the code's lambdas.
     */
    private static final String[] LOG_WRITERS = {"doLog", "publish", "callAppenders", "logMessageSafely"};

    /** Is free when the thread of the last check has left Lincheck, which may be long after we have given up on it. */
    private static final Semaphore LINCHECK = new Semaphore(1);

    /** The check that is running. Lincheck creates the objects that it uses, and passes them nothing of ours. */
    private static ConcurrentCalls current;

    private final Run.Setting setting;
    private final String title;
    private final Races races;
    private final WatchedClasses watched;
    private final Libraries libraries = new Libraries();
    private final List<Race> best;
    private final Map<Race, List<Set<String>>> smallLibraries = new HashMap<>();
    private final Set<Race> tried = new HashSet<>();
    private final Set<Race> leftOut = new HashSet<>();
    private final Set<String> unwatched = new TreeSet<>();
    private final Set<String> notRaced = new TreeSet<>();
    private final Set<Contest.Accepted> acceptingAlone = new HashSet<>();
    private final Set<Contest.Accepted> acceptingInRaces = new HashSet<>();
    private final Contest.Patience patience = new Contest.Patience();

    /** The middle rounds must not use up the time of the last one. */
    private final Contest.Patience middlePatience = new Contest.Patience();

    private Iterator<Race> left;
    private int interleavings;
    private int budget;
    private Contest contest;

    /** How often the threads have run in the current race. */
    private int executions;

    /** Whether Lincheck has taken a loop for a spin, although its thread had nothing to wait for. */
    private boolean hasLongLoop;

    /** If the code calls libraries, the passes are repeated. In round 0, all of them are closed, and in the last, none. */
    private int round;

    /** The calls of the current race, as Lincheck got them. */
    private List<List<Actor>> threads;

    private Run run;

    /** The last run that the threads have called. */
    private volatile Run raced;

    /** The events of the current run before the threads began. */
    private List<Done> before = List.of();

    /** What went wrong, without the interleaving; null as long as all is well. */
    private Failure failure;

    /** The first execution that may be wrong, or null. The search goes on for one that is certain. */
    private BadInputException undecided;

    /** What to say if Lincheck has given up on a loop, or null. Right code can do that, too. */
    private BadInputException livelock;

    /** What went wrong while an instance was made ready for the threads, or null. */
    private Divergence beforeThreads;

    /** The steps that followed the threads when it went wrong. The control takes the same. */
    private List<Event> afterFailure = List.of();

    /** Ends Lincheck's work. */
    private static final class Finished extends RuntimeException {
        @Serial
        private static final long serialVersionUID = 1L;
    }

    /**
     * Finds the races.
     *
     * @param title says that the code does not follow the spec
     */
    ConcurrentCalls(Run.Setting setting, List<Place> reached, String title) {
        this.setting = setting;
        this.title = title;
        watched = new WatchedClasses(setting.code().name());
        races = new Races(setting.moves(), reached);
        best = races.best(MOST_RACES, kind -> kind != Races.Kind.DISABLED);
    }

    /** An instance of the code, as Lincheck calls it. */
    public static final class Shared {
        private final Object instance = current.begin();

        /** Lincheck watches the classes of the objects that it finds here. An argument may have methods, too. */
        @SuppressWarnings("unused")
        private final List<Object[]> arguments = current.arguments();

        /** Is never called. Lincheck refuses a class without an operation. */
        @Operation
        public void unused() {}

        /**
         * Carries out an event.
         *
         * @param event its name, which Lincheck shows
         */
        public Object call(String event, Method method, Object[] arguments) throws Throwable {
            try {
                return method.invoke(instance, arguments);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        }
    }

    /** Gives Lincheck one race after the other. */
    public static final class Scenarios extends ExecutionGenerator {
        private boolean hasBegun;

        public Scenarios(CTestConfiguration configuration, CTestStructure structure, RandomProvider random) {
            super(configuration, structure);
        }

        @Override
        public ExecutionScenario nextExecution() {
            // Not in the constructor, whose exceptions Lincheck wraps.
            if (!hasBegun) {
                hasBegun = true;
                current.beginCheck();
            }
            return new ExecutionScenario(List.of(), current.next(), List.of(), null);
        }
    }

    /** Tells Lincheck whether a result is right. */
    public static final class Verdicts implements Verifier {
        public Verdicts(Class<?> sequential) {}

        @Override
        public boolean verifyResults(ExecutionScenario scenario, ExecutionResult result) {
            return current.isRight(scenario, result.getParallelResultsWithClock());
        }
    }

    /**
     * Makes the calls.
     *
     * @return what was covered, in a few lines
     * @throws ConformanceError if the spec does not explain a result
     * @throws BadInputException if it cannot tell whether the code is right, as when two calls may both have won
     * @throws Divergence if the code fails even without a second thread
     */
    String check() {
        if (!isReflectionNative()) {
            throw new BadInputException("underThreads() would miss races: start this JVM with"
                    + " -Djdk.reflect.useNativeAccessorOnly=true, for example in Surefire's argLine");
        }
        if (Boolean.getBoolean("lincheck.instrumentAllClasses")) {
            // Lincheck then keeps no list of its classes, so we could not tell if it has failed to change one.
            throw new BadInputException("underThreads() does not work with -Dlincheck.instrumentAllClasses=true");
        }
        // Otherwise, it warns about each record that it cannot look into.
        System.getProperties().putIfAbsent("lincheck.logLevel", "ERROR");
        // A new JVM warns of Lincheck's agent. If that is its first output, Surefire 3.6 fails, and so does the agent.
        System.out.print("");
        synchronized (ConcurrentCalls.class) {
            awaitLincheck();
            current = this;
            try {
                setting.watch().over(this::tryRaces, this::hanging);
            } finally {
                current = null;
                abandon();
            }
        }
        if (undecided != null) {
            throw undecided;
        }
        refuseIfIdle();
        return covered()
                + (notRaced.isEmpty() ? "" : "\n    not raced where disabled: " + String.join(", ", notRaced))
                + (patience.isOverForSome() || middlePatience.isOverForSome()
                        ? "\n    not finished in time: disabled actions after the threads"
                        : "")
                + (unwatched.isEmpty() ? "" : "\n    races inside these are not seen: " + String.join(", ", unwatched));
    }

    /** A refinement may refuse any call. But if Lincheck makes it refuse all, the races have tested nothing. */
    private void refuseIfIdle() {
        Optional<String> idle = acceptingAlone.stream()
                .filter(accepted -> !acceptingInRaces.contains(accepted))
                .map(accepted -> accepted.method().getName())
                .min(Comparator.naturalOrder());
        if (setting.mayRefuse() && idle.isPresent()) {
            throw unsupported(idle.get() + " always refuses", null);
        }
    }

    private BadInputException unsupported(String symptom, Throwable cause) {
        return new BadInputException(
                ("underThreads() cannot judge %s: under Lincheck, %s. Lincheck does not support code that depends on threads"
                                + " of its own, on the calling thread, on the clock, on random numbers, on static fields, on"
                                + " deep recursion, on loops of %,d rounds, or on identity hash codes, as a map with enums as"
                                + " keys does")
                        .formatted(setting.code().name(), symptom, LONGEST_LOOP),
                cause);
    }

    /**
     * Reflection goes through method handles (JEP 416), and Lincheck does not watch all that they call. The
     * JVM reads its option only at the start, and may drop it one day. So this looks at a real call.
     */
    private static boolean isReflectionNative() {
        try {
            return Arrays.stream(Throwable.class.getConstructor().newInstance().getStackTrace())
                    .anyMatch(frame ->
                            frame.isNativeMethod() && frame.getMethodName().equals("newInstance0"));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    /** The threads may have left a lock behind. The run does not know their calls, so this names them. */
    private RuntimeException hanging(String what, Run hung) {
        Divergence hanging = Divergence.hanging(hung == raced ? what + ", after " + racing() : what, hung);
        if (!contest.isMisused(hung)) {
            return hanging;
        }
        return new BadInputException(
                """
                cannot tell whether %s is right when two threads call it: %s.
                One call may have taken away the argument of another. Let the method of your test refuse it, and not wait.
                If it does so already, the threads may have left a lock behind.
                The last calls were: %s""".formatted(setting.code().name(), hanging.getMessage(), Divergence.last(hanging.events())));
    }

    /** Lincheck does one check at a time. A call that hangs in an earlier one would make this one wait for ever. */
    private static void awaitLincheck() {
        try {
            if (!LINCHECK.tryAcquire(10, TimeUnit.SECONDS)) {
                throw new BadInputException("underThreads() cannot start: a call in an earlier test still hangs");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }

    private void tryRaces() {
        try {
            List<Race> disabled = races.best(MOST_RACES, Races.Kind.DISABLED::equals);
            makePasses(best, disabled);
            if (libraries.hasSkipped()) {
                for (round = 1; round < LAST_ROUND; round++) {
                    makePasses(inThisRound(best), inThisRound(disabled));
                }
                // Another sample of the disabled calls covers more of them.
                makePasses(best, races.best(MOST_RACES, Races.Kind.DISABLED::equals));
            }
        } finally {
            Hooks.clear();
            LINCHECK.release();
        }
    }

    private List<Race> inThisRound(List<Race> all) {
        return all.stream().filter(race -> !openIn(race).isEmpty()).toList();
    }

    private Set<String> openIn(Race race) {
        List<Set<String>> sets = smallLibraries.getOrDefault(race, List.of());
        return round > 0 && round <= sets.size() ? sets.get(round - 1) : Set.of();
    }

    private void makePasses(List<Race> enabled, List<Race> disabled) {
        tryRaces(enabled, OVER_STATES);
        tryRaces(enabled, OVER_INSTRUCTIONS);
        if (hasLongLoop) {
            tryRaces(enabled, OVER_LONG_LOOPS);
        }
        tryRaces(disabled, OVER_DISABLED);
    }

    private void tryRaces(List<Race> chosen, Pass pass) {
        if (chosen.isEmpty()) {
            return;
        }
        try {
            callLincheck(chosen, pass);
        } catch (ConformanceError e) {
            Race race = contest.race();
            BadInputException suspicion = livelock;
            ConformanceError alone = failureAlone(race).orElse(null);
            if (alone == null) {
                if (suspicion != null) {
                    throw suspicion;
                }
                throw e;
            }
            if (race.kind() != Races.Kind.DISABLED) {
                throw unsupported(calls(contest.race().one()) + " fails even with one thread", alone);
            }
            // A disabled call may wait until its time is over. But under Lincheck, the clock stands still.
            Method waiting = race.other().get(0).method();
            notRaced.add(waiting.getName());
            forgetFailure();
            afterFailure = List.of();
            tryRaces(
                    chosen.stream()
                            .filter(each -> !each.other().get(0).method().equals(waiting))
                            .toList(),
                    pass);
        }
    }

    /**
     * The control: Lincheck makes the same calls from one thread. The code has passed that without Lincheck, so a
     * failure comes from what Lincheck changes, and not from a race.
     */
    private Optional<ConformanceError> failureAlone(Race race) {
        forgetFailure();
        List<Race> alone = Contest.orders(race.one(), race.other()).stream()
                .map(order -> new Race(race.place(), race.kind(), order, List.of()))
                .toList();
        try {
            callLincheck(alone, new Pass(1, alone.size()));
            return Optional.empty();
        } catch (ConformanceError e) {
            return Optional.of(e);
        }
    }

    private void forgetFailure() {
        abandon();
        failure = null;
        livelock = null;
        beforeThreads = null;
    }

    private void callLincheck(List<Race> chosen, Pass pass) {
        left = chosen.iterator();
        budget = interleavings + pass.budget;
        try {
            withTrueHashCodes(new ModelCheckingOptions())
                    .addGuarantee(forClasses(name -> LOGGERS.matcher(name).lookingAt())
                            .methods(LOG_WRITERS)
                            .ignore())
                    // Lincheck does not know these methods, and they have no Java code to look into.
                    .addGuarantee(forClasses(name -> name.startsWith("java.lang.invoke.VarHandle"))
                            .methods(name -> name.startsWith("getAndBitwise"))
                            .treatAsAtomic())
                    .iterations(Integer.MAX_VALUE)
                    .invocationsPerIteration(pass.each)
                    .executionGenerator(Scenarios.class)
                    .verifier(Verdicts.class)
                    .loopIterationsBeforeThreadSwitch(pass.spin)
                    .loopBound(pass.spin * TURNS)
                    .minimizeFailedScenario(false)
                    .check(Shared.class);
        } catch (Finished e) {
            end();
        } catch (LincheckAssertionError e) {
            refuseIfNotOpen(e);
            if (failure == null && Interleaving.isTimeout(e.getMessage())) {
                throw new BadInputException(
                        ("underThreads() cannot judge %s: %s did not end in Lincheck's 30 s, but it has seen no deadlock."
                                        + " The code may wait for a lock inside the JDK, or the machine may be too busy")
                                .formatted(setting.code().name(), racing()),
                        e);
            }
            String table = String.join("\n", Interleaving.of(e.getMessage()));
            if (failure == null && Interleaving.isLivelock(e.getMessage())) {
                livelock = endless(pass, table);
            }
            Failure story = failure == null ? story(Interleaving.title(e.getMessage()), List.of()) : failure;
            throw new ConformanceError("\n" + story + "\n\n" + table, null);
        } catch (IllegalStateException e) {
            refuseIfNotOpen(e);
            // To show an interleaving, Lincheck repeats it. That fails if the code is not deterministic.
            if (failure != null) {
                throw new ConformanceError("\n" + failure, e);
            } else if (String.valueOf(e.getMessage()).startsWith("Non-determinism")) {
                throw new BadInputException(
                        "underThreads() cannot repeat an interleaving: the code must do the same each time", e);
            }
            throw e;
        } catch (Exception e) {
            refuseIfNotOpen(e);
            if (beforeThreads == null) {
                throw e;
            }
            throw new ConformanceError("\n" + story(beforeThreads.getMessage(), List.of()), beforeThreads.getCause());
        }
    }

    /** Lincheck reads all objects that the code can reach. It fails at a lambda of the JDK, as in a {@code Pattern}. */
    private void refuseIfNotOpen(Throwable failed) {
        Matcher closed = NOT_OPEN.matcher(String.valueOf(failed.getMessage()));
        if (closed.find()) {
            throw new BadInputException(
                    ("underThreads() must look into the objects of %s: start this JVM with --add-opens=%s/%s=ALL-UNNAMED,"
                                    + " for example in Surefire's argLine")
                            .formatted(setting.code().name(), closed.group(1), closed.group(2)),
                    failed);
        }
    }

    /**
     * In the code that Lincheck watches, an enum has the hash code 0. A thread would not find what was put into a map
     * before it began. So Lincheck must not watch where the JDK's collections ask for a hash code. A {@code
     * ConcurrentHashMap} does that in the same methods that lock it, so there the control must catch it.
     */
    private static ModelCheckingOptions withTrueHashCodes(ModelCheckingOptions options) {
        return options.addGuarantee(forClasses(name -> name.startsWith("java.util."))
                .methods("hash", "hashCode", "probe")
                .ignore());
    }

    private void beginCheck() {
        WatchedJdk.install();
        watched.beginCheck();
        Hooks.set(
                (receiver, arguments) -> {
                    watched.beforeCall(receiver, arguments);
                    libraries.beforeCall();
                },
                () -> round < LAST_ROUND && libraries.skipsSwitch());
    }

    /** The calls of the two threads in the next race. */
    private List<List<Actor>> next() {
        while (left.hasNext() && interleavings < budget) {
            end();
            boolean isMiddle = round > 0 && round < LAST_ROUND;
            contest = new Contest(setting, left.next(), afterFailure, isMiddle ? middlePatience : patience);
            executions = 0;
            libraries.beginRace(openIn(contest.race()));
            if (contest.rehearse(instance -> unwatched.addAll(Unwatched.in(instance)))) {
                threads = List.of(
                        actors(contest.race().one()), actors(contest.race().other()));
                return threads;
            }
            leftOut.add(contest.race());
        }
        // The control, which has one thread, must not hide the race that was found before it.
        if (contest != null && !contest.race().other().isEmpty()) {
            unwatched.addAll(watched.verify());
        }
        throw new Finished();
    }

    /** Creates an instance, and takes it to the place of the race. Lincheck does not watch this, so it is fast. */
    private Object begin() {
        try {
            // Each run that was right is closed. After a deadlock, close() might wait for one of its locks.
            abandon();
            run = new Run(setting, contest.race().place().initial());
            run.walkTo(contest.race().place());
        } catch (Divergence e) {
            // Lincheck would wrap it.
            beforeThreads = e;
            throw e;
        }
        before = List.copyOf(run.events());
        libraries.beginExecution(run.instance());
        return run.instance();
    }

    private List<Object[]> arguments() {
        return Stream.concat(contest.race().one().stream(), contest.race().other().stream())
                .map(Event::arguments)
                .toList();
    }

    private void abandon() {
        if (run != null) {
            run.abandon();
            run = null;
        }
    }

    private void end() {
        if (run != null) {
            run.close();
            run = null;
        }
    }

    private boolean isRight(ExecutionScenario scenario, List<List<ResultWithClock>> results) {
        Race race = contest.race();
        if (!scenario.getParallelExecution().equals(threads)) {
            throw new BadInputException(WRONG_VERSION);
        }
        if (++executions <= SERIAL) {
            // Without a switch of Lincheck's choice, only a long loop or a wait makes the threads overlap.
            hasLongLoop |= overlap(results);
            if (round == 0) {
                smallLibraries.put(race, libraries.smallestFirst(executions));
            }
        }
        if (!run.position().equals(race.place().position)) {
            // The code has made another choice on the way, so the calls may make no sense.
            return true;
        }
        tried.add(race);
        interleavings++;
        raced = run;
        List<Made> one = made(race.one(), results.get(0), 1);
        List<Made> other = made(race.other(), results.get(1), 0);
        acceptingAlone.addAll(contest.accepting());
        List<Made> calls = Stream.concat(one.stream(), other.stream()).toList();
        calls.forEach(call -> acceptingInRaces.addAll(contest.accepted(call.event(), call.reply())));
        if (calls.size() > 2 && !contest.keepsArguments(one, other)) {
            abandon();
            return true;
        }
        Optional<Divergence> wrong = contest.judge(run, one, other);
        if (wrong.isEmpty()) {
            if (undecided == null && contest.mayHaveTwoWinners()) {
                undecided = twoWinners();
            }
            return true;
        }
        // Its close() may throw, too. That must not end Lincheck's replay of the interleaving.
        abandon();
        return !isBlamed(wrong.get());
    }

    /** Whether each of two threads has begun before the other had made all its calls. */
    private static boolean overlap(List<List<ResultWithClock>> results) {
        List<ResultWithClock> one = results.get(0);
        List<ResultWithClock> other = results.get(1);
        return !other.isEmpty()
                && one.get(0).getClockOnStart().get(1) < other.size()
                && other.get(0).getClockOnStart().get(0) < one.size();
    }

    private BadInputException twoWinners() {
        return new BadInputException("""
                cannot tell whether %s is right when two threads call it: both may have won.
                The spec allows only one of the calls, but neither has ended as a refused call does for one thread.
                The last calls were: %s""".formatted(setting.code().name(), Divergence.last(events(List.of()))));
    }

    private BadInputException endless(Pass pass, String interleaving) {
        return new BadInputException("""
                cannot tell whether %s is right when two threads call it: a call has not ended after
                %,d rounds of a loop, or after a deep recursion.
                That is a deadlock or a livelock, unless it waits for a thread whose loops have as many rounds together,
                retries by recursion, or calls wait with a timeout, which keeps the monitor under Lincheck.
                The last calls were: %s

                %s""".formatted(
                        setting.code().name(), pass.spin * TURNS, Divergence.last(events(List.of())), interleaving));
    }

    private boolean isBlamed(Divergence wrong) {
        List<Done> steps = wrong.events().subList(before.size(), wrong.events().size());
        Contest.Blame blame = contest.blame(steps);
        if (blame == Contest.Blame.CERTAIN) {
            afterFailure = steps.stream().map(Done::event).toList();
            failure = story(wrong.getMessage(), steps).differs(wrong.differences());
        } else if (blame == Contest.Blame.NONE) {
            leftOut.add(contest.race());
        } else if (undecided == null) {
            undecided = wrong.undecided(
                    setting.code().name() + " is right when two threads call it",
                    steps.stream()
                            .filter(Done::isGuess)
                            .findFirst()
                            .orElseThrow()
                            .event(),
                    setting.code(),
                    events(steps));
        }
        return blame == Contest.Blame.CERTAIN;
    }

    private static List<Made> made(List<Event> events, List<ResultWithClock> results, int otherThread) {
        List<Made> made = new ArrayList<>();
        for (int i = 0; i < events.size(); i++) {
            Object result = results.get(i).getResult();
            Reply reply = new Reply(
                    result instanceof ValueResult returned ? returned.getValue() : null,
                    result instanceof ExceptionResult thrown ? thrown.getThrowable() : null);
            made.add(new Made(
                    events.get(i), reply, results.get(i).getClockOnStart().get(otherThread)));
        }
        return made;
    }

    /**
     * Tells how the current race went wrong.
     *
     * @param afterwards the events after the threads
     */
    private Failure story(String what, List<Done> afterwards) {
        return Divergence.story(
                title + " when two threads call it: " + what,
                events(afterwards),
                setting.start().describe(contest.race().place().initial()));
    }

    private List<String> events(List<Done> afterwards) {
        List<String> events = new ArrayList<>();
        before.forEach(done -> events.add(done.toString()));
        events.add(racing());
        afterwards.forEach(done -> events.add(done.toString()));
        return events;
    }

    private String racing() {
        return calls(contest.race().one()) + " at the same time as "
                + calls(contest.race().other());
    }

    private static String calls(List<Event> events) {
        return events.stream().map(Event::toString).collect(Collectors.joining(", then "));
    }

    private String covered() {
        // The control's races have one thread.
        tried.removeIf(race -> leftOut.contains(race) || race.other().isEmpty());
        Map<Races.Kind, Long> kinds = tried.stream()
                .collect(Collectors.groupingBy(
                        Race::kind, () -> new EnumMap<>(Races.Kind.class), Collectors.counting()));
        Set<Place> places = tried.stream().map(Race::place).collect(Collectors.toSet());
        if (tried.isEmpty()) {
            throw new BadInputException("underThreads() has found no two calls that the code can take at once");
        }
        return ("  with two threads: %,d of %,d pairs of calls, %,d interleavings, in %,d states up to step %,d,"
                        + " from %,d of %,d initial states\n    %s%s")
                .formatted(
                        tried.stream()
                                .filter(race -> race.one().size() + race.other().size() == 2)
                                .count(),
                        races.pairs(),
                        interleavings,
                        places.size(),
                        places.stream().mapToInt(Place::depth).max().orElse(0),
                        places.stream().map(Place::initial).distinct().count(),
                        setting.moves().initial().size(),
                        kinds.entrySet().stream()
                                .map(kind -> "%s %,d".formatted(kind.getKey(), kind.getValue()))
                                .collect(Collectors.joining(", ")),
                        leftOut.isEmpty()
                                ? ""
                                : "\n    left out: %,d, in which one call takes away the argument of another"
                                        .formatted(leftOut.size()));
    }

    private static List<Actor> actors(List<Event> events) {
        try {
            Method call = Shared.class.getMethod("call", String.class, Method.class, Object[].class);
            return events.stream()
                    .map(event -> new Actor(call, List.of(event.toString(), event.method(), event.arguments())))
                    .toList();
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException(e);
        }
    }
}
