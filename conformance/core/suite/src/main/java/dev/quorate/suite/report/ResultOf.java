package dev.quorate.suite.report;

import dev.quorate.checker.check.ModelOutcome;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.model.ModelFile;
import dev.quorate.checker.tlc.TlcResult;
import dev.quorate.checker.trace.Itf;
import dev.quorate.checker.trace.Trace;
import dev.quorate.checker.trace.Traces;
import dev.quorate.checker.value.Value;
import dev.quorate.checker.verdict.Escaped;
import dev.quorate.checker.verdict.Failure;
import dev.quorate.checker.verdict.Result;
import dev.quorate.checker.verdict.Result.Kind;
import dev.quorate.checker.verdict.Status;
import dev.quorate.harness.binding.Binding;
import dev.quorate.harness.binding.MachineBinding;
import dev.quorate.harness.check.HistoryVerdicts;
import dev.quorate.harness.check.Simulated;
import dev.quorate.harness.trace.Replay;
import dev.quorate.harness.transition.ConformanceReport;
import dev.quorate.harness.validation.Validation;
import dev.quorate.histories.Consistency;
import dev.quorate.histories.Finding;
import dev.quorate.histories.HistoryReport;
import dev.quorate.histories.ObjectReport;
import dev.quorate.histories.Verdict;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Converts what each checker has found to a {@link Result}. */
public final class ResultOf {
    private ResultOf() {}

    /** The result of a model, and of the Java code if that was checked against it. */
    public static Result model(ModelOutcome outcome) {
        Model model = outcome.model();
        TlcResult found = outcome.result();
        Map<String, Long> counts = new HashMap<>(Map.of(
                "distinct",
                found.distinct(),
                "generated",
                found.generated(),
                "depth",
                (long) found.depth(),
                "traceLength",
                (long) found.trace().size()));
        Map<String, Object> facts = new HashMap<>(Map.of(
                "description",
                model.description(),
                "expected",
                model.expectation().toString(),
                "found",
                words(found),
                "tlcExitStatus",
                found.exitStatus(),
                "file",
                model.file().toString(),
                "module",
                model.module().toString()));
        found.property().ifPresent(property -> facts.put("property", property));
        facts.putAll(details(found));
        model.trace().ifPresent(name -> facts.put("trace", name));
        outcome.checkedOn().ifPresent(date -> facts.put(Result.UNCHANGED_SINCE, date));
        outcome.byTlc()
                .filter(why -> !why.isEmpty() && outcome.status() != Status.BAD_INPUT)
                .ifPresent(why -> facts.put("byTlc", why));
        outcome.report(ConformanceReport.class).ifPresent(report -> {
            counts.put("steps", report.localTransitions() + report.boundaryTransitions());
            counts.put("edges", report.edges());
            counts.put("checkedEdges", report.edges() - report.uncheckedEdges());
            counts.put("environmentEdges", report.environmentEdges());
            counts.put("disabledEvents", report.disabledEvents());
            counts.put("divergences", report.divergenceCount());
            facts.put("specAsExpected", outcome.isSpecAsExpected());
            facts.put("conformance", report);
            report.divergences().stream().findFirst().ifPresent(divergence -> {
                facts.put("event", divergence.event());
                facts.put("code", code(model).getName());
            });
        });
        double seconds = found.time().toMillis() / 1e3;
        List<String> problems = Stream.concat(
                        found.details().unchecked().stream().map(Result::notChecked), outcome.problems().stream())
                .toList();
        return new Result(Kind.MODEL, model.spec(), model.name(), outcome.status(), seconds, counts, facts, problems);
    }

    /** The result for a file that asks for a check, but has no model to search. */
    public static Result unchecked(Path file, String what) {
        return new Result(
                Kind.MODEL,
                "",
                String.valueOf(file.getFileName()),
                Status.UNDECIDED,
                0,
                Map.of(),
                Map.of("found", "no verdict", "expected", "a verdict", "file", file.toString()),
                List.of(Result.notChecked(what)));
    }

    /** What a verified model is known to keep. */
    public static Map<String, Object> checked(ModelOutcome outcome) {
        Model model = outcome.model();
        TlcResult found = outcome.result();
        if (found.verdict() != TlcResult.Verdict.VERIFIED
                || found.hasNoStates()
                || !found.details().unchecked().isEmpty()) {
            return Map.of();
        }
        List<String> names = new ArrayList<>(model.configuration().invariants());
        names.addAll(model.configuration().properties());
        if (!ModelFile.sections(model).getOrDefault("CHECK_DEADLOCK", "").contains("FALSE")) {
            names.add("no deadlock");
        }
        return Map.of(
                "checked", names.isEmpty() ? "no property, since the model names none" : String.join(", ", names));
    }

    private static Map<String, Object> details(TlcResult found) {
        Map<String, Object> facts = new HashMap<>();
        found.details().places().stream().findFirst().ifPresent(place -> {
            facts.put("errorFile", place.file().toString());
            facts.put("errorLine", place.line());
            facts.put("errorColumn", place.column());
            facts.put("errorMessage", found.message());
        });
        found.details().neverFired().ifPresent(names -> facts.put("neverFired", names));
        if (found.verdict() == TlcResult.Verdict.TESTED) {
            facts.put("onlyTested", found.message());
        }
        found.loop().ifPresent(start -> facts.put("loop", start));
        if (!found.details().printed().isEmpty()) {
            facts.put("printed", String.join("\n", found.details().printed()));
        }
        return facts;
    }

    /** The Java class of a protocol or a state machine. */
    private static Class<?> code(Model model) {
        return Binding.of(model.spec())
                .<Class<?>>map(binding ->
                        binding.protocol(model.configuration().constants()).getClass())
                .orElseGet(() -> MachineBinding.of(model.spec()).orElseThrow().code());
    }

    private static String words(TlcResult result) {
        return switch (result.verdict()) {
            case VERIFIED, TESTED ->
                result.details().unchecked().isEmpty() ? result.verdict().name().toLowerCase(Locale.ROOT) : "undecided";
            case VIOLATED -> "violates " + result.property().orElseThrow();
            case ERROR -> "error in the spec";
            case INVALID, UNDECIDED -> "no verdict";
        };
    }

    /** Replays a trace on the Java code. */
    public static Result replay(Path file) {
        return replay(Itf.read(file), file, "");
    }

    /**
     * The same for a trace that has been read from this file.
     *
     * @param model the word that a command needs before the file, with a space; or nothing
     */
    public static Result replay(Trace trace, Path file, String model) {
        if (trace.header().spec().isEmpty()) {
            throw new BadInputException(
                    file + ": this trace names no spec. Name its model first, as in  quorate conform raft/small "
                            + Escaped.shell(file));
        }
        Replay replay = Replay.of(trace, file.toString());
        boolean passed = replay.isAsExpected(trace);
        String spec = trace.header().spec();
        String path = file.toString().replace('\\', '/');
        int folder = path.lastIndexOf("/" + spec + "/");
        String name = path.substring(folder < 0 ? path.lastIndexOf('/') + 1 : folder + spec.length() + 2);
        String found = replay.divergedAt().isPresent()
                ? (passed ? "ok: the trace has a planted fault, and " : "") + "the code refuses to reach state "
                        + replay.divergedAt().getAsInt()
                : "%sthe code takes %d steps as in the trace; the network and others take %d"
                        .formatted(passed ? "ok: " : "", replay.nodeSteps(), replay.environmentSteps());
        return new Result(
                Kind.TRACE,
                spec,
                name.replace(Traces.SUFFIX, ""),
                passed ? Status.OK : Status.FAILED,
                0,
                Map.of("states", (long) trace.states().size(), "steps", (long) replay.nodeSteps()),
                Map.of("description", trace.header().description(), "found", found, "file", file.toString()),
                passed
                        ? List.of()
                        : List.of(explain(trace, replay)
                                .repeat("quorate conform " + model + Escaped.shell(file))
                                .trace(file, ("quorate show " + model).strip())
                                .toString()));
    }

    private static Failure explain(Trace trace, Replay replay) {
        OptionalInt refused = trace.header().refusedAt();
        int at = replay.divergedAt().orElseGet(refused::getAsInt);
        Failure failure = Failure.of(
                replay.divergedAt().isEmpty()
                        ? "the code must refuse to reach state %d, but reaches it".formatted(at)
                        : "the code does not reach state %d%s"
                                .formatted(
                                        at,
                                        refused.isPresent()
                                                ? "; it must reach every state before state " + refused.getAsInt()
                                                : ""));
        trace.states().get(at).event().ifPresent(event -> {
            failure.event(event);
            if (at > 0) {
                failure.state(Failure.state(event, variables(trace, at - 1), variables(trace, 0)));
            }
        });
        return failure.differs(replay.differences());
    }

    private static Map<String, Value> variables(Trace trace, int state) {
        return trace.states().get(state).values();
    }

    /** The result of a simulation, and of the history of its clients. */
    public static Result simulation(Binding<?, ?, ?> binding, Simulated simulated) {
        var run = simulated.result();
        Map<String, Long> counts = Map.of("runs", run.runs(), "steps", run.steps(), "operations", (long)
                simulated.history().operations().size());
        Map<String, Object> facts = Map.of(
                "nodes",
                simulated.options().nodes(),
                "seed",
                simulated.options().seed(),
                "profile",
                simulated.options().profile().name(),
                "found",
                simulated.finding(),
                "statistics",
                run.statistics().all(),
                "code",
                binding.protocol(simulated.options().constants()).getClass().getName());
        double seconds = run.time().toNanos() / 1e9;
        return new Result(
                Kind.SIMULATION, "", binding.spec(), simulated.status(), seconds, counts, facts, simulated.problems());
    }

    /** The result of a log, with the explanation of the line that the spec does not allow. */
    public static Result log(Validation log, List<String> story) {
        return new Result(
                Kind.LOG,
                "",
                log.files().stream().map(Path::toString).collect(Collectors.joining(" ")),
                log.status(),
                log.time().toNanos() / 1e9,
                Map.of("lines", log.lines(), "explained", log.explained()),
                Map.of(
                        "nodes",
                        log.nodes(),
                        "events",
                        log.events(),
                        "cpuSeconds",
                        log.cpu().toNanos() / 1e9),
                story.isEmpty() ? List.of() : List.of(String.join("\n", story)));
    }

    /** The result for one key of a history, as the JSON report shows it. */
    private record Key(
            Optional<String> key,
            Verdict verdict,
            int operations,
            long configurations,
            Optional<Integer> placed,
            Optional<Integer> line,
            Optional<List<String>> story) {
        Key(ObjectReport object) {
            this(
                    object.key().map(Object::toString),
                    object.verdict(),
                    object.operations().size(),
                    object.configurations(),
                    object.finding().map(Finding::placed),
                    object.finding().map(Finding::line),
                    object.finding().map(Finding::story));
        }
    }

    /** The result of a history. It does not keep the operations, so a folder of histories may be larger than memory. */
    public static Result history(HistoryReport report, Consistency consistency, List<String> problems) {
        String found = switch (report.verdict()) {
            case YES -> consistency.adjective();
            case NO -> "NOT " + consistency.adjective();
            case UNKNOWN -> "UNKNOWN";
        };
        return new Result(
                Kind.HISTORY,
                "",
                report.history().name(),
                HistoryVerdicts.status(report),
                report.time().toNanos() / 1e9,
                Map.of("operations", (long) report.history().operations().size(), "objects", (long)
                        report.objects().size()),
                Map.of(
                        "model",
                        report.model().name(),
                        "found",
                        found,
                        "objects",
                        report.objects().stream().map(Key::new).toList()),
                Stream.concat(HistoryVerdicts.unchecked(report.history()).stream(), problems.stream())
                        .toList());
    }
}
