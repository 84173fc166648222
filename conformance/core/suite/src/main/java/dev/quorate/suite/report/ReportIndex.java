package dev.quorate.suite.report;

import dev.quorate.checker.verdict.Escaped;
import dev.quorate.checker.verdict.Result;
import dev.quorate.checker.verdict.Result.Kind;
import dev.quorate.checker.verdict.Status;
import dev.quorate.suite.claim.Claim;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The first page of a report: what was checked, with which result, and links to the traces. */
final class ReportIndex {
    private static final String FAULT = "Planted fault: ";
    private static final String NUMBER = "[\\d,.]+";

    private final Verification run;
    private final Results models;
    private final Map<Result, String> links;
    private final UnaryOperator<String> shareable;

    /** The pages of the committed traces, by the name of the trace. */
    private final Map<String, String> tracePages = new HashMap<>();

    private final StringBuilder html = new StringBuilder();

    ReportIndex(Verification run, Map<Result, String> links, UnaryOperator<String> shareable) {
        this.run = run;
        this.shareable = shareable;
        this.links = links;
        models = run.results().of(Kind.MODEL);
        run.results().of(Kind.TRACE).list().forEach(trace -> tracePages.put(trace.id(), links.get(trace)));
    }

    String page() {
        summary();
        problems();
        models();
        faults();
        claims();
        simulations();
        traces();
        try (InputStream in = ReportIndex.class.getResourceAsStream("report.html")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).replace("{{content}}", html);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void summary() {
        boolean isOk = run.results().status() == Status.OK;
        html.append("<header><h1>%s</h1>\n".formatted(isOk ? "✓ Everything is as expected" : "✕ Not as expected"));
        html.append("<p>%s%s, in %s s.</p>\n"
                .formatted(
                        extent(models),
                        tracePages.isEmpty() ? "" : ", " + number(tracePages.size()) + " traces",
                        seconds(run.seconds())));
        run.results()
                .skipped()
                .forEach((name, reason) -> html.append("<p>%s is skipped: %s</p>\n"
                        .formatted(Escaped.html(shareable.apply(name)), Escaped.html(shareable.apply(reason)))));
        String versions = run.versions().entrySet().stream()
                .map(version -> Escaped.html(version.getKey() + " " + version.getValue()))
                .collect(Collectors.joining(" · "));
        int cached = models.where(model -> !model.fact(Result.UNCHANGED_SINCE).isEmpty())
                .size();
        html.append("<p class=\"soft\">%s%s</p></header>\n"
                .formatted(
                        versions,
                        cached == 0 ? "" : " · " + number(cached) + " models have not changed since an earlier run"));
    }

    private static String extent(Results models) {
        long steps = models.sum("steps");
        return number(models.sum("distinct")) + " states of " + number(models.size()) + " models"
                + (steps == 0 ? "" : ", " + number(steps) + " steps of the Java code");
    }

    private void problems() {
        List<Result> problems = run.results().where(result -> !result.passed()).list();
        if (problems.isEmpty()) {
            return;
        }
        html.append("<section><h2>Problems (%d)</h2>\n".formatted(problems.size()));
        for (Result result : problems) {
            html.append("<h3>%s %s</h3><pre>%s</pre>%s\n"
                    .formatted(
                            result.kind().name().toLowerCase(Locale.ROOT),
                            Escaped.html(result.id()),
                            Escaped.html(shareable.apply(String.join("\n", result.problems()))),
                            links.containsKey(result)
                                    ? "<p>" + link(links.get(result), "Watch how it happens") + "</p>"
                                    : ""));
        }
        html.append("</section>\n");
    }

    private void models() {
        html.append("<section><h2>Specs</h2>\n");
        models.where(model -> !isFault(model)).by(Result::group).forEach((spec, same) -> {
            boolean isOk = same.status() == Status.OK;
            html.append("<details%s><summary><b>%s</b> %s%s</summary>\n"
                    .formatted(
                            isOk ? "" : " open",
                            Escaped.html(spec),
                            extent(same),
                            isOk ? "" : " <strong>✕ not as expected</strong>"));
            table(
                    List.of(
                            "model",
                            "what it shows",
                            "result",
                            "states",
                            "transitions",
                            "steps of the code",
                            "seconds"),
                    same.list().stream()
                            .map(model -> List.of(
                                    linked(model),
                                    Escaped.html(model.fact("description")),
                                    expected(model),
                                    number(model, "distinct"),
                                    number(model, "edges"),
                                    number(model, "steps"),
                                    seconds(model.seconds()))));
            html.append("</details>\n");
        });
        html.append("</section>\n");
    }

    private static String expected(Result model) {
        return (model.passed() ? "✓ " : "✕ expected ") + Escaped.html(model.fact("expected"));
    }

    private void faults() {
        Results faults = models.where(ReportIndex::isFault);
        if (faults.size() == 0) {
            return;
        }
        html.append("<section><h2>Planted bugs</h2>\n<p>A check that cannot fail says nothing. Each of these models"
                + " changes one line of a spec, and the property must catch it.</p>\n");
        html.append("<details%s><summary>%s of %s found</summary>\n"
                .formatted(
                        faults.status() == Status.OK ? "" : " open",
                        number(faults.count(Status.OK)),
                        number(faults.size())));
        table(
                List.of("model", "bug", "result", "states"),
                faults.list().stream()
                        .map(fault -> List.of(
                                Escaped.html(fault.group()) + "/" + linked(fault),
                                Escaped.html(fault.fact("description").substring(FAULT.length())),
                                expected(fault),
                                number(fault, "distinct"))));
        html.append("</details></section>\n");
    }

    private void claims() {
        if (run.claims().isEmpty()) {
            return;
        }
        html.append("<section><h2>Claims of textbooks and papers</h2>\n<details><summary>%s claims</summary>\n"
                .formatted(number(run.claims().size())));
        table(
                List.of("claim", "source", "true or false", "decided by"),
                run.claims().stream()
                        .map(claim -> List.of(
                                Escaped.html(claim.sentence()),
                                Escaped.html(claim.source()),
                                link(
                                        claim.trace().map(tracePages::get).orElse(""),
                                        claim.verdict().inWords()),
                                decision(claim))));
        html.append("</details></section>\n");
    }

    /** Whether a model or a proof of this run has decided a claim; otherwise, the command that does. */
    private String decision(Claim claim) {
        return Stream.concat(models.list().stream(), run.results().of(Kind.PROOF).list().stream())
                .filter(result -> claim.arguments()
                        .equals(
                                result.kind() == Kind.MODEL
                                        ? List.of("check", result.id())
                                        : List.of("prove", result.group())))
                .findFirst()
                .map(result -> {
                    boolean isModel = result.kind() == Kind.MODEL;
                    boolean isFound =
                            result.fact(isModel ? "expected" : "found").equals(claim.finds());
                    return (result.passed() && isFound ? "✓ " : "✕ ")
                            + (isModel ? "model " : "")
                            + Escaped.html(result.id());
                })
                .orElse("not in this run: <code>quorate claims " + Escaped.html(claim.id()) + "</code>");
    }

    private void simulations() {
        Results simulations = run.results().of(Kind.SIMULATION);
        if (simulations.size() == 0) {
            return;
        }
        html.append("<section><h2>Simulations with faults</h2>\n");
        table(
                List.of(
                        "protocol",
                        "result",
                        "steps",
                        "operations of clients",
                        "lines of a log that the spec explains"),
                simulations.list().stream()
                        .map(simulation -> List.of(
                                Escaped.html(simulation.id()),
                                simulation.passed() ? "✓ ok" : "✕ failed",
                                number(simulation, "steps"),
                                number(simulation, "operations"),
                                number(simulation, "explained"))));
        html.append("</section>\n");
    }

    private void traces() {
        if (tracePages.isEmpty()) {
            return;
        }
        html.append("<section><h2>Traces</h2>\n<p>Each page shows a trace step by step, with the spec and the Java code"
                + " of the step.</p>\n");
        run.results().of(Kind.TRACE).by(Result::group).forEach((spec, traces) -> {
            html.append("<details><summary><b>%s</b> %s traces</summary>\n"
                    .formatted(Escaped.html(spec), number(traces.size())));
            table(
                    List.of("trace", "what it shows", "steps", "the Java code"),
                    traces.list().stream()
                            .map(trace -> List.of(
                                    link(links.get(trace), trace.name()),
                                    Escaped.html(trace.fact("description")),
                                    number(trace.count("states") - 1),
                                    trace.passed() ? "✓ as expected" : "✕ not as expected")));
            html.append("</details>\n");
        });
        html.append("</section>\n");
    }

    private void table(List<String> titles, Stream<List<String>> rows) {
        List<List<String>> all = rows.toList();
        html.append("<div class=\"wide\"><table><thead><tr>");
        for (int i = 0; i < titles.size(); i++) {
            int column = i;
            boolean hasNumbers = all.stream().anyMatch(row -> row.get(column).matches(NUMBER));
            html.append("<th scope=\"col\"%s>%s</th>".formatted(hasNumbers ? " class=\"number\"" : "", titles.get(i)));
        }
        html.append("</tr></thead><tbody>\n");
        all.forEach(row -> {
            html.append("<tr>");
            row.forEach(cell -> html.append(cell.matches(NUMBER) ? "<td class=\"number\">" : "<td>")
                    .append(cell)
                    .append("</td>"));
            html.append("</tr>\n");
        });
        html.append("</tbody></table></div>\n");
    }

    /** The name of a model, linked to its counterexample if it has one. */
    private String linked(Result model) {
        String committed = model.fact("trace").isEmpty() ? model.id() : model.group() + "/" + model.fact("trace");
        return link(links.getOrDefault(model, tracePages.getOrDefault(committed, "")), model.name());
    }

    private static String link(String page, String text) {
        return page.isEmpty()
                ? Escaped.html(text)
                : "<a href=\"%s\">%s</a>".formatted(Escaped.url(page), Escaped.html(text));
    }

    private static boolean isFault(Result model) {
        return model.fact("description").startsWith(FAULT);
    }

    private static String number(Result result, String count) {
        return result.counts().containsKey(count) ? number(result.count(count)) : "";
    }

    private static String number(long value) {
        return String.format(Locale.ROOT, "%,d", value);
    }

    private static String seconds(double value) {
        return String.format(Locale.ROOT, "%.1f", value);
    }
}
