package dev.quorate.suite.cli;

import dev.quorate.checker.check.Checks;
import dev.quorate.checker.check.ModelOutcome;
import dev.quorate.checker.graph.Search;
import dev.quorate.checker.graph.SpecSteps;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.Catalog;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.model.Size;
import dev.quorate.checker.process.TlcRun;
import dev.quorate.checker.tlc.TlcResult;
import dev.quorate.checker.tlc.TlcResult.Verdict;
import dev.quorate.checker.trace.Itf;
import dev.quorate.checker.trace.Trace;
import dev.quorate.checker.trace.Traces;
import dev.quorate.checker.verdict.Status;
import dev.quorate.harness.binding.Binding;
import dev.quorate.harness.check.CodeChecks;
import dev.quorate.harness.trace.CoverageTraces;
import dev.quorate.harness.trace.Replay;
import dev.quorate.harness.transition.StepChecker;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;

/**
 * Updates the committed traces after a change of a spec. There are two kinds: the counterexample of each model that
 * expects a violation, and the coverage traces of the models with the tag {@code @trace coverage}.
 */
final class TraceWriter {
    private static final String COVERAGE = "coverage";

    private final Inputs inputs;
    private final Console console = new Console();

    TraceWriter(Inputs inputs) {
        this.inputs = inputs;
    }

    Status run(Catalog catalog) {
        Status status = Status.OK;
        Set<String> covered = new LinkedHashSet<>();
        // Committed traces exist only to be replayed on code.
        List<Model> models = inputs.models(catalog).stream()
                .filter(model -> Binding.of(model.spec()).isPresent())
                .toList();
        if (models.stream().noneMatch(model -> model.expectation().violates().isPresent() || isForCoverage(model))) {
            throw new BadInputException(
                    "--write-traces: none of these models has a trace; name a spec with the Java code of a protocol");
        }
        for (Model model : models) {
            if (model.expectation().violates().isPresent()) {
                status = status.and(counterexample(catalog, model));
            } else if (isForCoverage(model)) {
                covered.add(model.spec());
            }
        }
        for (String spec : covered) {
            status = status.and(coverage(catalog, spec));
        }
        return status;
    }

    private static boolean isForCoverage(Model model) {
        return model.trace().filter(COVERAGE::equals).isPresent();
    }

    /**
     * Writes all coverage traces of a spec, even if the user has selected only one of its models. Each model adds
     * traces only for the code that the models before it could not reach.
     */
    private Status coverage(Catalog catalog, String spec) {
        List<Model> models = catalog.models().stream()
                .filter(model -> model.spec().equals(spec))
                .filter(TraceWriter::isForCoverage)
                // The traces must not change when a model moves between `verify` and CI.
                .sorted(Comparator.comparing((Model model) -> model.size().compareTo(Size.MODEST) > 0)
                        .thenComparing(Model::name))
                .toList();
        BitSet covered = new BitSet();
        Map<Path, Trace> traces = new LinkedHashMap<>();
        for (Model model : models) {
            Search search =
                    inputs.checks(catalog).withOneWorker().steps(model, SpecSteps.Kind.PROTOCOL, console::progress);
            if (search.steps().isEmpty()) {
                return unexpected(model, search.result());
            } else if (model.conformable()
                    && !StepChecker.of(model).conforms(search.steps().get())) {
                // The traces are chosen by the branches of the code. The one that shows its bug could be dropped.
                console.line(
                        "%1$s: the code differs from the spec, so the traces are kept; run `quorate conform %1$s`",
                        model);
                return Status.FAILED;
            }
            addNumbered(model, CoverageTraces.of(model, search, covered), traces);
        }
        // Only now, because a search may fail or be interrupted.
        traces.forEach((file, trace) -> write(trace, file));
        deleteOthers(inputs.traces().coverageOf(models.get(0)), traces.keySet());
        return Status.OK;
    }

    private void deleteOthers(Path folder, Set<Path> kept) {
        try {
            for (Path old : Catalog.list(folder)) {
                if (old.toString().endsWith(Traces.SUFFIX) && !kept.contains(old)) {
                    Files.delete(old);
                    console.line("%s: deleted", old);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(folder + ": cannot delete the old traces: " + e.getMessage(), e);
        }
    }

    private Status counterexample(Catalog catalog, Model model) {
        // The committed traces are TLC's, but for loops: TLC looks for them by the clock, so its choice varies.
        Checks given = inputs.checks(catalog);
        TlcResult result = given.check(model, console::progress).result();
        if (result.verdict() == Verdict.VIOLATED && result.loop().isEmpty()) {
            result = new TlcRun(model, given.library(), given.tlc().withWorkers(1))
                    .reporting(console::progress)
                    .run();
        }
        if (!result.property().equals(model.expectation().violates())) {
            return unexpected(model, result);
        }
        Trace trace = CodeChecks.traceOf(model, result);
        Path file = inputs.traces().fileOf(model);
        if (Files.exists(file) && mayHideBug(committed(file), trace)) {
            return keep(file, trace);
        }
        write(trace, file);
        return Status.OK;
    }

    private Status keep(Path file, Trace found) {
        Trace old = committed(file);
        // If a planted step changes nothing, a search may end its loop before that step.
        if (found.loop().isPresent()
                && found.header().refusedAt().isEmpty()
                && Replay.of(old, file.toString()).isAsExpected(old)) {
            console.line(
                    "%s is kept: it has a step that the code refuses, which the new loop leaves out. If `check` rejects it, delete it, and write it again",
                    file);
            return Status.OK;
        }
        console.line(
                "%s is kept: the code no longer follows and refuses the same steps. Run `quorate conform %s`."
                        + " If the code is right, delete the trace, and write it again",
                file, found.header().spec());
        return Status.FAILED;
    }

    private static Trace committed(Path file) {
        try {
            return Itf.read(file);
        } catch (BadInputException e) {
            throw new BadInputException(e.getMessage() + "; restore or delete this trace, and write it again", e);
        }
    }

    /** The refused step is taken from the code. So a new bug of the code would become the expected result. */
    private static boolean mayHideBug(Trace old, Trace now) {
        OptionalInt before = old.header().refusedAt();
        OptionalInt after = now.header().refusedAt();
        return old.states().size() == now.states().size()
                ? !before.equals(after)
                : before.isPresent() != after.isPresent();
    }

    private Status unexpected(Model model, TlcResult result) {
        console.line("%s: expected %s; found %s %s", model, model.expectation(), result.verdict(), result.message());
        Status status = ModelOutcome.of(model, result).status();
        return status == Status.OK ? Status.FAILED : status;
    }

    private void addNumbered(Model model, List<Trace> traces, Map<Path, Trace> files) {
        Path folder = inputs.traces().coverageOf(model);
        for (int i = 0; i < traces.size(); i++) {
            files.put(folder.resolve("%s-%02d%s".formatted(model.name(), i + 1, Traces.SUFFIX)), traces.get(i));
        }
    }

    private void write(Trace trace, Path file) {
        Itf.write(trace, file);
        console.line("%s: %d states", file, trace.states().size());
        trace.header()
                .refusedAt()
                .ifPresent(step -> console.line(
                        "    the code refuses step %d; unless a fault is planted there, the code is wrong", step));
    }
}
