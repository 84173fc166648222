package dev.quorate.conformance.validation;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.quorate.conformance.model.BadInputException;
import dev.quorate.conformance.tlc.GraphState;
import dev.quorate.conformance.tlc.GraphVisitor;
import dev.quorate.conformance.tlc.Reports;
import dev.quorate.conformance.tlc.SpecEvaluator;
import dev.quorate.conformance.tlc.TlcNames;
import dev.quorate.conformance.tlc.TlcProcess;
import dev.quorate.conformance.tlc.TlcValues;
import dev.quorate.conformance.tlc.TraceOperators;
import dev.quorate.conformance.value.Fingerprint;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Compares a log with a trace spec, line by line, in TLC's process.
 *
 * <p>For each line, TLC computes the successors that the trace spec allows. The spec's action constraint selects those
 * that match the line, and the next line continues from there. There is only one such state, unless the log leaves some
 * variables of the spec open.
 *
 * <p>TLC's own search would give the same result for a short log. But it stores a fingerprint and a file for each
 * state, and it counts levels in a 16-bit number.
 */
final class LogValidator {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final GraphState.Variable NODES = new GraphState.Variable("nodes");
    private static final long PROGRESS_NANOS = 1_000_000_000L;

    private final LogSurvey survey;
    private final LoggedSteps log;
    private GraphVisitor.Successors graph;
    private GraphState initial;
    private long lastProgress = System.nanoTime();

    /**
     * A log to validate.
     *
     * @param module the file of the trace spec
     * @param configuration the trace spec's configuration file
     * @param files the log: one file, or one for each process
     */
    record Job(String module, String configuration, List<String> files) {}

    /**
     * The result for one log.
     *
     * @param badInput why the log is invalid; otherwise empty
     * @param lines the number of lines
     * @param explained how many lines from the start are a behaviour of the spec
     * @param nodes the number of nodes in the cluster
     * @param events the number of lines for each event
     * @param failure why the next line is not explained, one sentence per line; otherwise empty
     * @param nanos the wall-clock time; for the first log, this includes the start of the JVM
     * @param cpuNanos the processor time; for the first log, this includes the start of TLC
     */
    record Findings(
            String badInput,
            int lines,
            int explained,
            int nodes,
            Map<String, Long> events,
            List<String> failure,
            long nanos,
            long cpuNanos) {
        private static Findings bad(BadInputException e) {
            return new Findings(e.getMessage(), 0, 0, 0, Map.of(), List.of(), 0, 0);
        }

        private Findings taking(long wall, long cpu) {
            return new Findings(badInput, lines, explained, nodes, events, failure, wall, cpu);
        }
    }

    private LogValidator(List<Path> files) {
        survey = LogSurvey.of(files, lines -> progress(() -> "%,d lines read".formatted(lines)));
        log = new LoggedSteps(files, survey);
    }

    static String write(List<Job> jobs) {
        try {
            return JSON.writeValueAsString(jobs);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException(e);
        }
    }

    /**
     * Validates several logs in TLC's process, one after the other, and then ends the process. This is faster than one
     * process for each log, because the JVM compiles TLC only once. After each log, it writes a report with all results
     * so far.
     */
    public static final class Factory implements GraphVisitor.Factory {
        @Override
        public GraphVisitor create(String job, Path report, GraphVisitor.Successors graph) {
            try {
                // TLC's process runs in a temporary folder, and looks for modules there, too.
                TraceOperators.writeModule(Path.of(""));
                List<Findings> findings = new ArrayList<>();
                long start = ManagementFactory.getRuntimeMXBean().getStartTime() * 1_000_000;
                long cpuStart = 0;
                for (Job next : JSON.readValue(job, Job[].class)) {
                    Findings found = validate(next);
                    long end = System.currentTimeMillis() * 1_000_000;
                    long cpuEnd = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
                    findings.add(found.taking(end - start, cpuEnd - cpuStart));
                    Reports.write(findings, report);
                    start = end;
                    cpuStart = cpuEnd;
                }
            } catch (JsonProcessingException | RuntimeException | Error e) {
                TlcProcess.fail(e);
            }
            TlcProcess.stop();
            throw new IllegalStateException("the process has ended");
        }
    }

    private static Findings validate(Job job) {
        try {
            TlcNames.reset();
            LogValidator validator =
                    new LogValidator(job.files().stream().map(Path::of).toList());
            // TLC evaluates the constants of the spec when it opens it, and they come from the log's header.
            TraceOperators.show(validator.log);
            SpecEvaluator spec = SpecEvaluator.open(Path.of(job.module()), Path.of(job.configuration()));
            validator.graph = spec.successors();
            GraphState initial = spec.initial();
            return validator.walk(validator.graph.settled(initial, initial));
        } catch (BadInputException e) {
            return Findings.bad(e);
        }
    }

    private Findings walk(GraphState start) {
        initial = start;
        List<GraphState> states = List.of(start);
        for (int line = 1; line <= survey.lines(); line++) {
            List<GraphState> next = new ArrayList<>();
            List<String> failure = new ArrayList<>();
            for (GraphState state : states) {
                log.nodes(line, NODES.of(state));
                explain(line, state, next, failure);
            }
            if (next.isEmpty()) {
                return findings(line - 1, failure);
            }
            states = distinct(next);
            int explained = line;
            progress(() -> "%,d lines explained of %,d".formatted(explained, survey.lines()));
        }
        return findings(survey.lines(), List.of());
    }

    /**
     * Finds the states that explain a line, and adds them to {@code next}. If there are none, adds the reasons to
     * {@code failure}.
     */
    private void explain(int line, GraphState state, List<GraphState> next, List<String> failure) {
        List<GraphState> allowed;
        try {
            allowed = graph.of(state);
            for (GraphState successor : allowed) {
                if (graph.allows(state, successor)) {
                    next.add(graph.settled(state, successor));
                }
            }
        } catch (RuntimeException e) {
            failure.addAll(new Unexplained(log, line, state, initial).byFault(e).lines());
            return;
        }
        if (next.isEmpty() && failure.isEmpty()) {
            failure.addAll(
                    new Unexplained(log, line, state, initial).by(allowed).lines());
        }
    }

    private static List<GraphState> distinct(List<GraphState> states) {
        if (states.size() == 1) {
            return states;
        }
        Set<Long> seen = new HashSet<>();
        return states.stream().filter(state -> seen.add(fingerprint(state))).toList();
    }

    private static long fingerprint(GraphState state) {
        long fingerprint = 0;
        for (String variable : state.variables()) {
            fingerprint =
                    Fingerprint.pair(fingerprint, TlcValues.fingerprint(new GraphState.Variable(variable).of(state)));
        }
        return fingerprint;
    }

    private Findings findings(int explained, List<String> failure) {
        return new Findings(
                "",
                survey.lines(),
                explained,
                survey.header().nodes().size(),
                new TreeMap<>(survey.events()),
                failure,
                0,
                0);
    }

    private void progress(Supplier<String> text) {
        if (System.nanoTime() - lastProgress > PROGRESS_NANOS) {
            TlcProcess.progress(text.get());
            lastProgress = System.nanoTime();
        }
    }
}
