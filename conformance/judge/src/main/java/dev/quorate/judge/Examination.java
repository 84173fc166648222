package dev.quorate.judge;

import dev.quorate.judge.Referee.Noted;
import dev.quorate.judge.Scenario.Line;
import dev.quorate.judge.adapter.Traits;
import dev.quorate.judge.adapter.Traits.Feature;
import dev.quorate.judge.rules.CommonRule;
import dev.quorate.judge.rules.Rule;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Shrinks a failure, and searches on for the harm that it does to clients. */
final class Examination {
    /** A scenario, and the breach at its end. */
    record Shown(Scenario scenario, Noted noted) {}

    /** A scenario, and what a client suffers at its end. */
    record Harm(String what, Scenario scenario) {}

    private final Subject subject;
    private final Judge settings;

    Examination(Subject subject, Judge settings) {
        this.subject = subject;
        this.settings = settings;
    }

    /** The breaches of a run that are reported. Harm is one of them only if no other breach explains it. */
    List<Noted> causes(JudgedRun run) {
        List<Noted> all = run.referee().noted().stream()
                .filter(noted -> !settings.ignored.contains(noted.rule()))
                .toList();
        boolean isExplained =
                all.stream().anyMatch(noted -> harmOf(noted.rule(), run).isPresent());
        return all.stream()
                .filter(noted -> noted.rule().kind() != Rule.Kind.HARM || !isExplained)
                .toList();
    }

    /** The harm in a run, if a breach of this rule may be the reason. */
    static Optional<Noted> harmOf(Rule rule, JudgedRun run) {
        return harm(run).filter(harm -> switch (rule.kind()) {
            case GUARD -> true;
            case DISK -> run.events().stream().anyMatch(event -> event.verb() == Verb.RESTART);
            case READ -> harm.rule() == CommonRule.FRESH_READS;
            case HARM, PROGRESS -> false;
        });
    }

    private static Optional<Noted> harm(JudgedRun run) {
        return run.referee().noted().stream()
                .filter(noted -> noted.rule().kind() == Rule.Kind.HARM)
                .findFirst();
    }

    private BooleanSupplier deadline() {
        long end = System.nanoTime() + settings.effort.toNanos();
        return () -> System.nanoTime() - end >= 0;
    }

    // Shrinking.

    /** The shortest scenario with the same cause. If only the rule had to match, it could shrink to another bug. */
    Shown shrink(Noted noted, List<Scenario> scenarios) {
        Function<JudgedRun, Optional<Noted>> same = run -> causes(run).stream()
                .filter(other -> other.cause().equals(noted.cause()))
                .filter(other -> other.after().isEmpty() || noted.after().isPresent())
                .findFirst();
        List<Scenario> candidates = new ArrayList<>(scenarios);
        if (noted.rule().kind() == Rule.Kind.PROGRESS) {
            // Most steps of an attempt wait for the recovery. So first wait less, and see whether the result still
            // stalls.
            Subject impatient =
                    subject.recoveringWithin(Recovery.TICKS / (noted.rule() == CommonRule.PROGRESS ? 8 : 4));
            scenarios.stream()
                    .filter(scenario -> same.apply(scenario.play(impatient)).isPresent())
                    .findFirst()
                    .map(scenario -> shrink(impatient, List.of(scenario), same).scenario())
                    .filter(shorter -> same.apply(shorter.play(subject)).isPresent())
                    .ifPresent(shorter -> candidates.set(0, shorter));
        }
        return shrink(subject, candidates, same);
    }

    private Shown shrink(Subject nodes, List<Scenario> scenarios, Function<JudgedRun, Optional<Noted>> breach) {
        Shrinking.Failing shortest =
                new Shrinking(nodes, run -> breach.apply(run).map(run::scenario), deadline()).shortest(scenarios);
        return new Shown(shortest.scenario(), breach.apply(shortest.run()).orElseThrow());
    }

    Scenario shrinkCrash(String cause, List<Scenario> scenarios) {
        Function<JudgedRun, Optional<Scenario>> same =
                run -> run.crash().filter(crash -> crash.cause().equals(cause)).map(crash -> run.scenario());
        return new Shrinking(subject, same, deadline()).shortest(scenarios).scenario();
    }

    // Harm.

    /**
     * A scenario in which a breach does harm.
     *
     * @param scenario the shortest scenario of the breach
     * @param whole some whole runs with such a breach. They may have what shrinking has removed and the harm needs, such
     *     as a rival's entry
     */
    Optional<Harm> harm(Noted noted, Scenario scenario, List<Scenario> whole) {
        Rule rule = noted.rule();
        if (rule.kind() == Rule.Kind.HARM || rule.kind() == Rule.Kind.PROGRESS) {
            return Optional.empty();
        }
        Subject narrow = narrowed(rule, scenario);
        BooleanSupplier isOverTime = deadline();
        List<Scenario> beginnings = new ArrayList<>(List.of(scenario));
        Optional<Harm> found = Optional.empty();
        for (int i = 0; i < whole.size() && found.isEmpty() && !isOverTime.getAsBoolean(); i++) {
            JudgedRun run = whole.get(i).within(narrow.traits()).play(subject);
            found = blame(noted, run);
            withCause(noted, run).map(run::scenario).ifPresent(beginnings::add);
        }
        SplittableRandom random = new SplittableRandom(settings.seed);
        while (found.isEmpty() && !isOverTime.getAsBoolean()) {
            Scenario beginning = beginnings.get(random.nextBoolean() ? 0 : random.nextInt(beginnings.size()));
            found = blame(
                    noted, new JudgedRun(narrow, beginning.setup()).play(run -> provoke(rule, beginning, run, random)));
        }
        return found;
    }

    /** The subject with only the features that a breach needs. Harm that needs others is likely another bug's. */
    private Subject narrowed(Rule rule, Scenario scenario) {
        Set<Feature> features = new HashSet<>(rule.kind() == Rule.Kind.DISK ? Set.of(Feature.RESTARTS) : Set.of());
        scenario.lines().forEach(line -> line.verb().feature().ifPresent(features::add));
        features.add(Feature.REPLIES);
        Traits all = subject.traits();
        features.retainAll(all.features());
        return subject.with(all.withFeatures(features));
    }

    /**
     * Shrinks for the harm alone. If the breach then disappears, another bug was the reason. If the time runs out, that
     * stays open, and the result says so.
     */
    @SuppressWarnings("ReferenceEquality")
    private Optional<Harm> blame(Noted noted, JudgedRun run) {
        if (!isHarmful(noted, run)) {
            return Optional.empty();
        }
        Search.checkDeterministic(run);
        BooleanSupplier isOverTime = deadline();
        // A lost write must not shrink to replicas that only diverge.
        Rule suffered = harm(run).orElseThrow().rule();
        Shown shown = shrink(
                subject, List.of(run.scenario()), shorter -> harm(shorter).filter(harm -> harm.rule() == suffered));
        String doubt = isOverTime.getAsBoolean() ? " (not fully shrunk, so another bug may be the reason)" : "";
        return Optional.of(new Harm(shown.noted().breach().getMessage() + doubt, shown.scenario()))
                .filter(harm -> isHarmful(noted, harm.scenario().play(subject)));
    }

    private static boolean isHarmful(Noted noted, JudgedRun run) {
        return harmOf(noted.rule(), run).isPresent() && withCause(noted, run).isPresent();
    }

    private static Optional<Noted> withCause(Noted noted, JudgedRun run) {
        return run.referee().noted().stream()
                .filter(other -> other.cause().equals(noted.cause()))
                .findFirst();
    }

    /**
     * Plays a scenario with random episodes in it and after it. A read becomes stale if other nodes commit just before
     * it. A write is lost if other nodes commit after it.
     */
    private static void provoke(Rule rule, Scenario scenario, JudgedRun run, SplittableRandom random) {
        Driver driver = new Driver(run, random, scenario.has(Verb.LEASE_READ));
        Episodes episodes = new Episodes(driver);
        List<Line> lines = scenario.lines();
        List<Integer> reads = IntStream.range(0, lines.size())
                .filter(i -> lines.get(i).verb() == Verb.READ)
                .boxed()
                .toList();
        int cut = rule.kind() == Rule.Kind.READ && driver.chance(0.7)
                ? driver.oneOf(reads)
                : driver.chance(0.5) ? lines.size() : driver.below(lines.size() + 1);
        Player player = new Player(run);
        run.reserve(scenario.lastNumber());
        player.play(lines.subList(0, cut));
        if (cut < lines.size()) {
            interfere(driver, episodes);
            for (Line line : lines.subList(cut, lines.size())) {
                // After an election in the episode, a candidate needs a higher term than it did before.
                boolean isRepeated = line.verb() == Verb.TIMEOUT && driver.chance(0.4);
                player.play(isRepeated ? List.of(line, line) : List.of(line));
            }
        }
        if (rule.kind() == Rule.Kind.DISK && run.traits().has(Feature.RESTARTS) && !lines.isEmpty()) {
            run.execute(Verb.RESTART, Math.max(1, lines.getLast().node()), 0);
        }
        for (int count = driver.below(5); count > 0; count--) {
            interfere(driver, episodes);
        }
        Recovery.allow(run);
    }

    private static void interfere(Driver driver, Episodes episodes) {
        int quorum = episodes.quorumWith(driver.anyNode());
        switch (driver.below(4)) {
            case 0 -> episodes.next();
            case 1 -> resume(driver, quorum);
            default -> episodes.commitAmong(quorum);
        }
    }

    /** Some nodes finish what they have begun, without a new election. If one of them leads, it gets a command. */
    private static void resume(Driver driver, int group) {
        Recovery.deliverAmong(driver.run, group);
        for (int node : NodeSet.list(group)) {
            driver.run.request(Verb.PROPOSE, node);
            driver.tick(node);
            Recovery.deliverAmong(driver.run, group);
        }
    }
}
