package dev.quorate.suite.cli;

import dev.quorate.checker.compiler.search.ModelChecker;
import dev.quorate.checker.graph.Search;
import dev.quorate.checker.graph.SpecSteps;
import dev.quorate.checker.model.Catalog;
import dev.quorate.checker.model.Model;
import dev.quorate.harness.transition.ConformanceReport;
import dev.quorate.harness.transition.Divergence;
import dev.quorate.harness.transition.StepChecker;
import dev.quorate.suite.bugs.BugCatalog;
import dev.quorate.suite.bugs.BugStory;
import dev.quorate.suite.bugs.KnownBug;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/** Plants a bug in Raft, and shows how the check finds it. */
@Command(
        name = "demo",
        mixinStandardHelpOptions = true,
        description = "Plant a bug in Raft, and watch Quorate find it. Takes half a minute.")
final class DemoCommand implements Callable<Integer> {
    private static final String MODEL = "raft/small";
    private static final String BUG = "raft/commit-by-counting";
    private static final String PROGRAM = System.getProperty("quorate.program", "quorate");

    private final Console console = new Console();

    @Override
    public Integer call() {
        KnownBug bug = BugCatalog.find(BUG).orElseThrow();
        Catalog catalog = Catalog.read(Inputs.home().resolve("specs"));
        Model model = catalog.select(List.of(MODEL), dev.quorate.checker.model.Size.LARGE)
                .get(0);

        console.line("1. Check that Raft's spec is right, and that the Java code does what the spec says.");
        console.line("");
        Search answer = new ModelChecker(model, catalog.library()).search(Optional.of(SpecSteps.Kind.PROTOCOL));
        Optional<ConformanceReport> passed =
                answer.steps().map(StepChecker.of(model)::check).filter(ConformanceReport::conforms);
        if (passed.isEmpty()) {
            console.line("   This check fails already. To see why, run  %s conform %s", PROGRAM, MODEL);
            return 1;
        }
        SpecSteps spec = answer.steps().orElseThrow();
        console.line(
                "   specs/raft/Raft.tla   %,d states of a cluster of three, and no violation",
                answer.result().distinct());
        console.line("   Raft.java             takes each of %,d local steps as the spec does", steps(passed.get()));

        console.line("");
        console.line(
                "2. Plant a bug in Raft.java, in memory only. A leader may commit an entry when a majority has it,");
        console.line("   but only if the entry is of the leader's own term (Raft paper, section 5.4.2).");
        console.line("");
        BugStory.body(bug.type(), bug.about().method(), Inputs.home()).forEach(line -> console.line("   -  %s", line));
        BugStory.body(bug.code().getDeclaringClass(), bug.code().getName(), Inputs.home())
                .forEach(line -> console.line("   +  %s", line));

        console.line("");
        console.line("3. Check again.");
        console.line("");
        Optional<Divergence> found =
                bug.checker(model).check(spec).divergences().stream().findFirst();
        if (found.isEmpty()) {
            console.line("   The bug was not found. That is a bug in Quorate; please report it.");
            return 1;
        }
        List<String> story = BugStory.steps(model, answer.paths(), found.get());
        found.get().failure().lines().forEach(line -> console.line("   %s", line));

        console.line("");
        console.line("4. This is the shortest way there, from the start of the cluster:");
        console.line("");
        story.forEach(line -> console.line("   %s", line));
        console.line("");
        console.line("Your files have not changed. What next:");
        console.line("");
        console.line("   %s show raft-figure-8     why the correct code does not commit such an entry", PROGRAM);
        console.line("   %s bugs                   which systems had it, and other bugs to plant", PROGRAM);
        console.line("   %s verify                 check all protocols; takes about two minutes", PROGRAM);
        console.line("   %s serve --local 3        run a cluster of the same code", PROGRAM);
        return 0;
    }

    private static long steps(ConformanceReport report) {
        return report.localTransitions() + report.boundaryTransitions();
    }
}
