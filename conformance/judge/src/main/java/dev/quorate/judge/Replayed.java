package dev.quorate.judge;

import dev.quorate.checker.verdict.Status;
import dev.quorate.judge.adapter.Traits.Design;
import dev.quorate.judge.rules.CommonRule;
import dev.quorate.judge.rules.Rule;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * The result of playing one scenario.
 *
 * @param story the events that took place, each with what the nodes reported
 * @param problems the broken rules in their order, each as "Rule: what happened"; then a crash, or why it is undecided
 * @param missing the number of lines whose message was not sent, for example because the code has changed
 * @param page shows the run in a browser
 */
public record Replayed(Status status, String story, List<String> problems, int missing, Path page) {
    static Replayed of(Scenario scenario, Subject subject, Collection<Rule> ignored, Path folder) {
        JudgedRun run = new JudgedRun(subject, scenario.setup());
        Player player = new Player(run);
        run.play(begun -> player.play(scenario.lines()));
        Search.checkDeterministic(run);
        List<String> problems = problems(run, ignored);
        boolean isBroken = problems.size() > (run.crash().isPresent() ? 1 : 0);
        Optional<String> doubt = subject.traits().has(Design.NO_DISK) && scenario.has(Verb.RESTART)
                ? Optional.of("the rules do not cover a restart without a disk")
                : whyNotOk(scenario, player, run, ignored).filter(any -> problems.isEmpty());
        Status status = isBroken ? Status.FAILED : run.crash().isPresent() ? Status.BAD_INPUT : Status.OK;
        doubt.ifPresent(why -> problems.add("Undecided: " + why));
        return new Replayed(
                doubt.isPresent() ? Status.UNDECIDED : status,
                ScenarioText.write(List.of(), run.scenario(), run.history()),
                problems,
                player.missing(),
                Picture.save(run, ignored, folder, "replay"));
    }

    private static Optional<String> whyNotOk(
            Scenario scenario, Player player, JudgedRun run, Collection<Rule> ignored) {
        long deliveries = scenario.lines().stream()
                .filter(line -> line.verb() == Verb.DELIVER)
                .count();
        if (run.traits().has(Design.OTHER_QUORUMS)) {
            return Optional.of("the rules cover only majorities");
        } else if (deliveries > 0 && player.missing() == deliveries) {
            return Optional.of("no message was delivered as written");
        } else if (run.hasLackedQuorum()) {
            return Optional.of("the healthy nodes are no quorum");
        } else if (run.referee().isHarmed()) {
            return Optional.of("an ignored harm has ended the run");
        } else if (!ignored.contains(CommonRule.PROGRESS)
                && run.referee().noted().stream().anyMatch(noted -> noted.rule().kind() == Rule.Kind.PROGRESS)) {
            return Optional.of("an ignored stall has ended the run before progress was judged");
        }
        return Optional.empty();
    }

    static List<String> problems(JudgedRun run, Collection<Rule> ignored) {
        List<String> problems = new ArrayList<>();
        run.referee().noted().stream()
                .filter(noted -> !ignored.contains(noted.rule()))
                .filter(noted -> noted.rule().kind() != Rule.Kind.PROGRESS || !ignored.contains(CommonRule.PROGRESS))
                .forEach(noted -> problems.add(noted.rule().title() + ": " + noted.what()));
        run.crash().ifPresent(crash -> problems.add("Crash: " + crash));
        return problems;
    }
}
