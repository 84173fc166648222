package dev.quorate.judge;

import dev.quorate.checker.verdict.Status;
import dev.quorate.judge.adapter.Traits.Design;
import dev.quorate.judge.rules.CommonRule;
import dev.quorate.judge.rules.Rule;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * The result of playing one scenario.
 *
 * @param story the events that took place, each with what the nodes reported
 * @param problems the broken rules in their order, each as "Rule: what happened"; and a crash, if there was one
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
        Status status =
                isBroken ? Status.FAILED : run.crash().isPresent() ? Status.BAD_INPUT : passed(scenario, player, run);
        boolean isBeyondTheJudge = (subject.traits().has(Design.NO_DISK) && scenario.has(Verb.RESTART))
                || (subject.traits().has(Design.OTHER_QUORUMS) && status == Status.OK);
        return new Replayed(
                isBeyondTheJudge ? Status.UNDECIDED : status,
                ScenarioText.write(List.of(), run.scenario(), run.history()),
                problems,
                player.missing(),
                Picture.save(run, ignored, folder, "replay"));
    }

    /** If all of its messages are missing, or it leaves no quorum, the scenario was not really played. */
    private static Status passed(Scenario scenario, Player player, JudgedRun run) {
        long deliveries = scenario.lines().stream()
                .filter(line -> line.verb() == Verb.DELIVER)
                .count();
        return (deliveries > 0 && player.missing() == deliveries)
                        || !Recovery.isMinority(run, run.ending().minority())
                ? Status.UNDECIDED
                : Status.OK;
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
