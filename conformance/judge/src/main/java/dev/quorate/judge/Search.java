package dev.quorate.judge;

import dev.quorate.checker.model.Progress;
import dev.quorate.judge.Referee.Noted;
import dev.quorate.judge.adapter.Traits;
import dev.quorate.judge.adapter.Traits.Design;
import dev.quorate.judge.adapter.Traits.Feature;
import dev.quorate.judge.rules.Rule;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Plays random runs, and groups their failures by cause. It goes on after a failure, to find the rare causes too. */
final class Search {
    /** The first runs are all played twice, and later ones at this interval. */
    private static final int REPEAT_INTERVAL = 100;

    private static final int ALWAYS_REPEATED = 5;

    /** If the first runs all crash, more of them tell nothing new. */
    private static final int HOPELESS_RUNS = 30;

    private static final int LONG_RUN = 20_000;

    private static final String UNJUDGED = "runs judged only until an ignored rule was broken";

    private static final String OUTSIDE = "runs judged by harm and progress alone";
    private static final String DOWN = "runs with a minority down";
    private static final String SICK = "runs with a sick minority";
    private static final String IDLE = "idle runs";

    /** What shows that a feature has worked. */
    private static final Map<Feature, String> EVIDENCE = new EnumMap<>(Map.of(
            Feature.REPLIES,
            "successes told",
            Feature.READS,
            "reads answered",
            Feature.LEASES,
            "lease reads answered",
            Feature.SNAPSHOTS,
            "snapshots restored",
            Feature.MEMBERSHIP,
            "membership changes"));

    /** The runs that have failed in the same way. */
    private final class Group {
        private static final int KEPT = 3;
        private static final int KEPT_WHOLE = 12;

        final long firstStep = counts.get("steps");
        final double firstSecond = seconds();
        final List<Scenario> shortest = new ArrayList<>();
        long runs;
        Noted noted;

        /** Whole runs for the search for harm. Those in which harm has followed come first. */
        final List<Scenario> whole = new ArrayList<>();

        int harmful;

        /** A run in which no other breach comes first shows that this one is a cause. Only such runs are kept then. */
        void addBreach(JudgedRun run, Noted next) {
            boolean isCause = noted != null && noted.after().isEmpty();
            if (isCause && next.after().isPresent()) {
                runs++;
                return;
            } else if (!isCause && next.after().isEmpty()) {
                shortest.clear();
            }
            noted = next;
            add(run, next.events(), () -> run.scenario(next));
            keepWhole(run);
        }

        void keepWhole(JudgedRun run) {
            if (harmful < KEPT && Examination.harmOf(noted.rule(), run).isPresent()) {
                whole.add(harmful++, run.scenario());
            } else if (whole.size() < KEPT_WHOLE && noted.rule().kind() != Rule.Kind.PROGRESS) {
                whole.add(run.scenario());
            }
        }

        void add(JudgedRun run, int events, Supplier<Scenario> scenario) {
            runs++;
            if (shortest.size() < KEPT
                    || events < shortest.get(KEPT - 1).lines().size()) {
                checkDeterministic(run);
                shortest.add(scenario.get());
                shortest.sort(Comparator.comparingInt(each -> each.lines().size()));
                shortest.subList(Math.min(KEPT, shortest.size()), shortest.size())
                        .clear();
            }
        }
    }

    private final Judge settings;
    private final Subject subject;
    private final Progress progress;
    private final Examination examination;
    private final long began = System.nanoTime();
    private final Map<String, Long> counts = new LinkedHashMap<>();
    private final Map<String, Group> breaches = new LinkedHashMap<>();
    private final Map<String, Group> crashes = new LinkedHashMap<>();
    private final Map<String, Integer> names = new HashMap<>();
    private final Set<Integer> sizes = new TreeSet<>();
    private final List<String> untested = new ArrayList<>();

    /** The features that no run has used yet, among those whose effect shows in no fact. */
    private final Set<Feature> unasked = EnumSet.of(Feature.RESTARTS, Feature.TRANSFERS);

    private boolean isExamining;

    Search(Judge settings, Subject declared) {
        this.settings = settings;
        Set<Feature> features = new HashSet<>(declared.traits().features());
        if (declared.traits().has(Design.NO_DISK) && features.remove(Feature.RESTARTS)) {
            untested.add("the judge cannot decide what a node without a disk must survive, so no node was restarted");
        }
        if (declared.traits().has(Design.OTHER_QUORUMS)) {
            untested.add("the rules do not cover quorums that are not majorities");
        }
        progress = new Progress(settings.progress);
        subject = declared.with(declared.traits().withFeatures(features)).telling(this::stepped);
        examination = new Examination(subject, settings);
    }

    /** Shows progress within a run, which can take minutes if the cluster is in a livelock. */
    private void stepped(int steps) {
        if (steps > LONG_RUN) {
            progress.report(() -> String.format(
                    Locale.ROOT, "at step %,d of a long run; the nodes may answer each other for ever", steps));
        }
    }

    Judgement run() {
        SplittableRandom seeds = new SplittableRandom(settings.seed);
        do {
            take(Driver.play(subject, seeds.nextLong(), settings.ignored));
            progress.report(
                    () -> String.format(Locale.ROOT, "%,d steps, %d causes", counts.get("steps"), breaches.size()));
        } while (!isOver());
        double seconds = seconds();
        isExamining = true;

        EVIDENCE.forEach((feature, evidence) -> {
            if (counts.getOrDefault(evidence, 1L) == 0) {
                untested.add("the adapter declares %s, but there were no %s".formatted(feature, evidence));
            }
        });
        if (counts.get("commands applied") == 0) {
            untested.add("no command was applied");
        }
        if (counts.getOrDefault(UNJUDGED, 0L).equals(counts.get("runs"))) {
            untested.add("an ignored rule was broken in every run, so the other rules were hardly judged");
        }
        List<String> ignored =
                settings.ignored.stream().map(Rule::title).sorted().toList();
        List<Judgement.Cause> causes = breaches.values().stream()
                .map(this::examine)
                .sorted(Comparator.comparing(cause -> cause.after().isPresent()))
                .toList();
        return new Judgement(causes, crashes(), untested, ignored, scope(), counts, seconds);
    }

    private Judgement.Scope scope() {
        Traits traits = subject.traits();
        List<String> leftOut = new ArrayList<>();
        for (Feature feature : Feature.values()) {
            if (!traits.has(feature)
                    || unasked.contains(feature)
                    || (feature == Feature.SICK_MINORITY && !counts.containsKey(SICK))) {
                leftOut.add(feature.name().toLowerCase(Locale.ROOT));
            }
        }
        Stream.of(DOWN, IDLE).filter(runs -> !counts.containsKey(runs)).forEach(leftOut::add);
        if (traits.has(Design.NO_DISK)) {
            leftOut.add("the rules for disks");
        }
        if (counts.containsKey(OUTSIDE)) {
            leftOut.add("rules other than harm and progress"
                    + (traits.has(Design.OTHER_QUORUMS) ? "" : " after a change of members"));
        }
        return new Judgement.Scope(settings.seed, traits.delivery(), List.copyOf(sizes), leftOut);
    }

    /** Says what the search had found before the adapter failed, and how to get the report on that. */
    String rescue() {
        List<String> rules = breaches.values().stream()
                .map(group -> group.noted.rule().title())
                .distinct()
                .toList();
        return rules.isEmpty() || isExamining
                ? ""
                : "%nEarlier runs have broken %s. A search of %s steps ends before this run, and reports them."
                        .formatted(String.join(", ", rules), counts.get("steps"));
    }

    private double seconds() {
        return (System.nanoTime() - began) / 1e9;
    }

    private boolean isOver() {
        long crashed = crashes.values().stream().mapToLong(group -> group.runs).sum();
        return counts.get("steps") >= settings.steps
                || seconds() * 1000 >= settings.time.toMillis()
                || (crashed == HOPELESS_RUNS && crashed == counts.get("runs"))
                || (settings.stopsAtFirst && breaches.size() + crashes.size() > 0);
    }

    private void take(JudgedRun run) {
        long earlier = counts.getOrDefault("runs", 0L);
        if (earlier < ALWAYS_REPEATED || earlier % REPEAT_INTERVAL == 0) {
            checkDeterministic(run);
        }
        count(run);
        for (Noted noted : examination.causes(run)) {
            Group group = breaches.computeIfAbsent(noted.cause(), cause -> new Group());
            group.addBreach(run, noted);
        }
        run.crash()
                .ifPresent(crash -> crashes.computeIfAbsent(crash.cause(), cause -> new Group())
                        .add(run, run.events().size(), run::scenario));
    }

    private void count(JudgedRun run) {
        Referee referee = run.referee();
        counts.merge("runs", 1L, Long::sum);
        run.events().forEach(event -> event.verb().feature().ifPresent(unasked::remove));
        counts.merge("steps", (long) run.steps(), Long::sum);
        counts.merge("leaders", (long) referee.leaders(), Long::sum);
        counts.merge("commands applied", (long) referee.applied().size(), Long::sum);
        if (!settings.ignored.isEmpty()
                && (!referee.isMonitoring() || referee.isHarmed())
                && examination.causes(run).isEmpty()) {
            counts.merge(UNJUDGED, 1L, Long::sum);
        }
        EVIDENCE.forEach((feature, evidence) -> {
            if (subject.traits().has(feature)) {
                counts.merge(evidence, (long) referee.uses(feature), Long::sum);
            }
        });
        if (referee.isOutsideTheRules()) {
            counts.merge(OUTSIDE, 1L, Long::sum);
        }
        sizes.add(run.setup().voters());
        if (run.ending().minority() != 0 && !run.hasLackedQuorum()) {
            counts.merge(run.ending().fault() == Ending.Fault.DOWN ? DOWN : SICK, 1L, Long::sum);
        }
        if (run.ending().isIdle()) {
            counts.merge(IDLE, 1L, Long::sum);
        }
    }

    /** Plays a run again. A failure that does not repeat says nothing about the rules. */
    static void checkDeterministic(JudgedRun run) {
        // The rest of a long run is mostly a stall that repeats itself.
        Scenario scenario = run.crash().isEmpty() && run.events().size() > LONG_RUN
                ? Scenario.of(run, LONG_RUN, false)
                : run.scenario();
        run.difference(scenario.play(run.subject())).ifPresent(difference -> {
            throw new AdapterException(
                    "The adapter is not deterministic: %s%nLook for clocks, threads, unseeded random numbers, the order of hash sets, and state from an earlier run."
                            .formatted(difference),
                    scenario);
        });
    }

    private Judgement.Cause examine(Group group) {
        Rule rule = group.noted.rule();
        settings.progress.accept("shrinking a breach of " + rule.title());
        Examination.Shown breach = examination.shrink(group.noted, group.shortest);
        settings.progress.accept("looking for the harm of breaking " + rule.title());
        String name = name(rule.name());
        Optional<Example> harm = examination
                .harm(breach.noted(), breach.scenario(), group.whole)
                .map(found -> example(found.what(), found.scenario(), name + "-harm"));
        Example example = example(breach.noted().breach().getMessage(), breach.scenario(), name);
        return new Judgement.Cause(
                rule,
                group.noted.trigger(),
                group.runs,
                group.firstStep,
                group.firstSecond,
                example,
                harm,
                breach.noted().after().filter(first -> !settings.ignored.contains(first)));
    }

    private List<Judgement.Crash> crashes() {
        List<Judgement.Crash> found = new ArrayList<>();
        crashes.forEach((cause, group) -> {
            settings.progress.accept("shrinking a crash");
            Scenario scenario = examination.shrinkCrash(cause, group.shortest);
            String what = scenario.play(subject).crash().map(Object::toString).orElse(cause);
            found.add(new Judgement.Crash(group.runs, group.firstStep, example(what, scenario, name("crash"))));
        });
        return found;
    }

    private Example example(String what, Scenario scenario, String name) {
        return Example.of(what, scenario, subject, settings.folder, name);
    }

    /** A name for a file that this search has not used yet. */
    private String name(String kind) {
        int count = names.merge(kind, 1, Integer::sum);
        return kind.toLowerCase(Locale.ROOT).replace('_', '-') + (count == 1 ? "" : "-" + count);
    }
}
