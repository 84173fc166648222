package dev.quorate.judge;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.TextFile;
import dev.quorate.checker.verdict.Status;
import dev.quorate.harness.search.Watchdog;
import dev.quorate.judge.adapter.Adapter;
import dev.quorate.judge.adapter.Traits;
import dev.quorate.judge.adapter.Traits.Feature;
import dev.quorate.judge.rules.Rule;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Tests an implementation under random faults, and judges it by the rules of Raft:
 *
 * <pre>{@code
 * new Judge(MyAdapter::new).keepsTheRules();
 * }</pre>
 *
 * <p>The other methods change a setting, and return this object. Unless the search has a time limit, equal settings
 * give the same verdict.
 *
 * <p><b>Limits,</b> besides those in {@code docs/judge.md}:
 *
 * <ul>
 *   <li>The default search misses some rare mistakes, such as a removed leader that counts itself for reads, a vote for
 *       a request of an earlier term, or a deposed leader that answers its old reads when it leads again.
 *   <li>Harm is much rarer than a broken rule, so a search by harm alone needs many more steps. A run ends at its first
 *       harm. With a slow library, shrinking and the search for harm often end too soon. One finding can stand for two
 *       bugs.
 *   <li>A leader may commit an older entry that all voters have, as long as these have never changed. The paper allows
 *       that, but the proof does not cover it. After a joint change before the leader's first commit, a run is judged
 *       by harm and progress alone.
 *   <li>{@code Progress} demands that all voters apply a new command within 400 ticks after the faults, and two more
 *       for each entry of the longest log. It uses links without delay, and demands an answer for only one command and
 *       one read. Ignoring it also ignores {@code Availability} and {@code Idle}.
 *   <li>No rule demands that a change of members ends. After 200 ticks without progress, removed nodes are shut down,
 *       so a removed leader that never steps down passes.
 *   <li>The clients can starve a Raft that has neither a no-op nor the guard of the paper's section 6. Learners as in
 *       Ongaro's thesis can fail {@code Availability}; see the model {@code raft-complete/learner-ahead}.
 *   <li>Messages must be reported in the order in which they were made. An old {@code Ack} that leaves after a later
 *       vote breaks {@code NoLaterVote}.
 *   <li>Without the feature {@code replies}, a read is stale if it misses a command that any node has applied.
 *   <li>If stalled nodes answer each other for ever, the report can take many minutes, whatever the time limit is.
 * </ul>
 */
public final class Judge {
    /** The default length of a search. */
    public static final long DEFAULT_STEPS = 1_000_000;

    private final Adapter.Factory factory;
    private final Set<Feature> unused = EnumSet.noneOf(Feature.class);
    private List<Integer> sizes = List.of();
    private Duration patience = Duration.ofSeconds(10);

    final Set<Rule> ignored = new HashSet<>();
    long seed = 1;
    long steps = DEFAULT_STEPS;
    Duration time = Duration.ofDays(365);
    Duration effort = Duration.ofSeconds(10);
    boolean stopsAtFirst;
    Path folder = Path.of("target", "judge");
    Consumer<String> progress = text -> {};

    /** A judge for the nodes that a factory starts. */
    public Judge(Adapter.Factory factory) {
        this.factory = factory;
    }

    /** Decides all random choices. Default: 1. */
    public Judge seed(long value) {
        seed = value;
        return this;
    }

    /** Begins no further run after this many calls of nodes. Default: {@value #DEFAULT_STEPS}. */
    public Judge steps(long count) {
        BadInputException.checkRange("steps", count, 1, Long.MAX_VALUE);
        steps = count;
        return this;
    }

    /** Begins no further run after this time. Default: no limit. */
    public Judge within(Duration limit) {
        time = limit;
        return this;
    }

    /** Ends the search with the first run that fails, and does not look for other causes. */
    public Judge untilFirstFailure() {
        stopsAtFirst = true;
        return this;
    }

    /** Tries only clusters that begin with these numbers of voters. Default: all that the adapter allows. */
    public Judge sizes(Integer... voters) {
        sizes = List.of(voters);
        return this;
    }

    /** Does not use these features, although the adapter has them. */
    public Judge without(Feature... features) {
        unused.addAll(List.of(features));
        return this;
    }

    /**
     * Does not report these rules, such as {@code "ReadQuorum"}. After a guard is broken, the rest of its run may be
     * checked only for harm. Without {@code Progress}, there is no demand of {@code Availability} and {@code Idle} either.
     */
    public Judge ignoring(String... titles) {
        for (String title : titles) {
            BadInputException.checkOneOf(
                    "rule", title, Rule.all().stream().map(Rule::title).toList());
            Rule.all().stream().filter(rule -> rule.title().equals(title)).forEach(ignored::add);
        }
        return this;
    }

    /** The time for shrinking a failure, and again for finding its harm. Default: 10 s. Zero does neither. */
    public Judge effort(Duration each) {
        effort = each;
        return this;
    }

    /** The time after which a call of a node counts as hanging. Default: 10 s. */
    public Judge patience(Duration limit) {
        patience = limit;
        return this;
    }

    /** The folder for the scenarios and pages of failures. Default: {@code target/judge}. */
    public Judge savingIn(Path where) {
        // The folder is made only when a search has failed. An error at that time would lose the report.
        Path existing = where.toAbsolutePath();
        while (!Files.exists(existing) && existing.getParent() != null) {
            existing = existing.getParent();
        }
        if (!Files.isDirectory(existing) || !Files.isWritable(existing)) {
            throw new BadInputException(
                    "cannot save in %s: %s is not a folder that can be written".formatted(where, existing));
        }
        folder = where;
        return this;
    }

    /** Tells a listener, about once a second, how far the search has come. */
    public Judge reportingTo(Consumer<String> listener) {
        progress = listener;
        return this;
    }

    /**
     * Searches for broken rules.
     *
     * @return the judgement, which says how much was tested
     * @throws AssertionError if a rule is broken, a node has crashed, or a declared feature has never worked
     * @throws BadInputException if the adapter hangs, reports nonsense, or is not deterministic
     */
    public Judgement keepsTheRules() {
        Judgement judgement = search();
        if (judgement.status() != Status.OK) {
            throw new AssertionError(judgement.toString());
        }
        return judgement;
    }

    /**
     * Searches for broken rules, and returns what it has found.
     *
     * @throws BadInputException if the adapter hangs, reports nonsense, or is not deterministic
     */
    public Judgement search() {
        AtomicReference<Search> search = new AtomicReference<>();
        try {
            return watched(
                    "adapter",
                    subject -> search.updateAndGet(none -> new Search(this, subject))
                            .run());
        } catch (BadInputException e) {
            throw search.get() == null
                    ? e
                    : new BadInputException(e.getMessage() + search.get().rescue(), e);
        }
    }

    /**
     * Plays a scenario that a search has saved, or that a person has written.
     *
     * @throws BadInputException if the file is no scenario for this adapter, or as for {@link #search}
     */
    public Replayed replay(Path file) {
        String text = TextFile.read(file);
        // A failure must not replace the file that is being played.
        String name = "replay-of-" + file.getFileName().toString().replaceFirst("\\.txt$", "");
        return watched(
                name,
                subject -> Replayed.of(
                        ScenarioText.read(file.toString(), text, subject.traits()), subject, ignored, folder));
    }

    /** @param name the name of the scenario that is saved if the adapter hangs or makes no sense */
    private <T> T watched(String name, Function<Subject, T> work) {
        Watchdog<JudgedRun> watchdog = new Watchdog<>(patience);
        AtomicReference<T> result = new AtomicReference<>();
        String advice = factory instanceof Program ? ". Does the program flush its output after each answer?" : "";
        try {
            watchdog.over(
                    () -> result.set(work.apply(new Subject(factory, traits(watchdog), watchdog))),
                    (problem, run) -> new AdapterException("The adapter hangs: " + problem + advice, run.scenario()));
        } catch (AdapterException e) {
            if (e.scenario.lines().isEmpty()) {
                throw e;
            }
            Path file = Example.save(folder, name, ScenarioText.write(List.of(e.getMessage()), e.scenario));
            throw new BadInputException(
                    "%s%nThe events that lead to this are in %s".formatted(e.getMessage(), file), e);
        }
        return result.get();
    }

    /** Starts a small cluster to ask for the traits, and narrows them as the settings say. */
    private Traits traits(Watchdog<JudgedRun> watchdog) {
        AtomicReference<Traits> answer = new AtomicReference<>();
        Adapter.Factory asking = host -> {
            Adapter adapter = factory.start(host);
            answer.set(adapter.traits());
            return adapter;
        };
        Subject unknown =
                new Subject(asking, Traits.of(Traits.Delivery.DATAGRAMS).withDesign(Traits.Design.values()), watchdog);
        startSmallestCluster(unknown, factory instanceof Program program ? program::traits : answer::get);
        Traits declared = answer.get();
        if (declared == null) {
            throw new BadInputException("The adapter makes no sense: its traits are null");
        } else if (!declared.sizes().containsAll(sizes)) {
            throw new BadInputException("The adapter allows %s voters, not %s".formatted(declared.sizes(), sizes));
        }
        Feature[] used = Arrays.stream(Feature.values())
                .filter(feature -> declared.has(feature) && !unused.contains(feature))
                .toArray(Feature[]::new);
        return new Traits(
                declared.delivery(), Set.of(used), sizes.isEmpty() ? declared.sizes() : sizes, declared.design());
    }

    /**
     * An adapter need not work in a size that it does not allow. But its sizes are not known before a node has started.
     *
     * @param declared its traits so far; null if it has not told them
     */
    private void startSmallestCluster(Subject subject, Supplier<Traits> declared) {
        List<BadInputException> failures = new ArrayList<>();
        for (int size = Traits.MIN_NODES; size <= Traits.MAX_NODES; size++) {
            try {
                new JudgedRun(subject, new Setup(size, size, 0))
                        .play(run -> {})
                        .crash()
                        .ifPresent(crash -> {
                            throw new BadInputException("The adapter does not start: " + crash, crash.thrown());
                        });
                return;
            } catch (BadInputException e) {
                Traits known = declared.get();
                // A program tells its traits before its first node starts.
                if (known == null ? factory instanceof Program : known.sizes().contains(size)) {
                    throw e;
                }
                failures.add(e);
            }
        }
        throw failures.get(0);
    }
}
