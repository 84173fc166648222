package dev.quorate.checker.process;

import dev.quorate.checker.graph.Search;
import dev.quorate.checker.graph.SpecSteps;
import java.util.Map;
import java.util.Optional;

/** A search by TLC, in the same form as one by the engine. */
public final class TlcSearch {
    private TlcSearch() {}

    /** Lets TLC search, and record steps of this kind if there is one. */
    public static Search of(TlcRun run, Optional<SpecSteps.Kind> kind) {
        if (kind.isEmpty()) {
            return new Search(run.run(), Optional.empty(), new TlcPaths(run, Map.of()));
        }
        TlcRun.Visited<StepVisitor.Report> visited =
                run.visit(new StepVisitor.Job(kind.get()), StepVisitor.Report.class);
        return new Search(
                visited.result(),
                visited.report().map(StepVisitor.Report::steps),
                new TlcPaths(
                        run,
                        visited.report().map(StepVisitor.Report::predecessors).orElse(Map.of())));
    }
}
