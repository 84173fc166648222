package dev.quorate.suite.report;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.conformance.check.ModelOutcome;
import dev.quorate.conformance.check.Status;
import dev.quorate.conformance.transition.ConformanceReport;
import dev.quorate.suite.claim.Claim;
import dev.quorate.suite.report.Verification.Check;
import dev.quorate.suite.report.Verification.Replayed;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The first page of a report: what was checked, with which result, and links to the traces. */
final class ReportIndex {
    private static final String FAULT = "Planted fault: ";

    private final Verification run;
    private final Map<String, String> links;
    private final StringBuilder html = new StringBuilder();

    /** @param links the page for each committed trace, and for each failed model after the word {@code failed} */
    ReportIndex(Verification run, Map<String, String> links) {
        this.run = run;
        this.links = links;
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
        boolean isOk = run.status() == Status.OK;
        html.append("<header><h1>%s</h1>\n".formatted(isOk ? "✓ Everything is as expected" : "✕ Not as expected"));
        long states = run.models().stream()
                .mapToLong(each -> each.result().distinct())
                .sum();
        long steps = run.models().stream()
                .flatMap(each -> each.report().stream())
                .mapToLong(ReportIndex::steps)
                .sum();
        long checked =
                run.models().stream().filter(each -> each.checkedOn().isEmpty()).count();
        html.append("<p>%s states of %s models%s%s, in %s s.</p>\n"
                .formatted(
                        number(states),
                        number(run.models().size()),
                        ofCode(steps),
                        run.replays().isEmpty()
                                ? ""
                                : ", " + number(run.replays().size()) + " traces",
                        seconds(run.seconds())));
        html.append("<p class=\"soft\">%s%s</p></header>\n"
                .formatted(
                        run.versions().entrySet().stream()
                                .map(version -> escaped(version.getKey() + " " + version.getValue()))
                                .collect(Collectors.joining(" · ")),
                        checked == run.models().size()
                                ? ""
                                : " · %s models have not changed since an earlier run"
                                        .formatted(number(run.models().size() - checked))));
    }

    /** Not every spec has Java code. */
    private static String ofCode(long steps) {
        return steps == 0 ? "" : ", " + number(steps) + " steps of the Java code";
    }

    private void problems() {
        List<Check> problems = run.checks().stream()
                .filter(check -> check.status() != Status.OK)
                .toList();
        if (problems.isEmpty()) {
            return;
        }
        html.append("<section><h2>Problems (%d)</h2>\n".formatted(problems.size()));
        for (Check check : problems) {
            String model = check.group() + "/" + check.name();
            String link = links.getOrDefault(
                    "failed " + model, check.group().equals("traces") ? links.get(check.name()) : null);
            html.append("<h3>%s</h3><pre>%s</pre>%s\n"
                    .formatted(
                            escaped(model),
                            escaped(check.problem()),
                            link == null ? "" : "<p><a href=\"" + link + "\">Watch how it happens</a></p>"));
        }
        html.append("</section>\n");
    }

    private void models() {
        html.append("<section><h2>Specs</h2>\n");
        Map<String, List<ModelOutcome>> specs = run.models().stream()
                .filter(outcome -> !isFault(outcome))
                .collect(Collectors.groupingBy(outcome -> outcome.model().spec(), TreeMap::new, Collectors.toList()));
        specs.forEach((spec, outcomes) -> {
            html.append("<details%s><summary><b>%s</b> %s models, %s states%s%s</summary>\n"
                    .formatted(
                            areOk(outcomes) ? "" : " open",
                            escaped(spec),
                            number(outcomes.size()),
                            number(outcomes.stream()
                                    .mapToLong(each -> each.result().distinct())
                                    .sum()),
                            ofCode(outcomes.stream()
                                    .flatMap(each -> each.report().stream())
                                    .mapToLong(ReportIndex::steps)
                                    .sum()),
                            areOk(outcomes) ? "" : " <strong>✕ not as expected</strong>"));
            table(
                    List.of(
                            "model",
                            "what it shows",
                            "result",
                            "states",
                            "transitions",
                            "steps of the code",
                            "seconds"),
                    outcomes.stream().map(this::row));
            html.append("</details>\n");
        });
        html.append("</section>\n");
    }

    private List<String> row(ModelOutcome outcome) {
        return List.of(
                linked(outcome),
                escaped(outcome.model().description()),
                (outcome.status() == Status.OK ? "✓ " : "✕ expected ")
                        + escaped(outcome.model().expectation().toString()),
                number(outcome.result().distinct()),
                outcome.report().map(report -> number(report.edges())).orElse(""),
                outcome.report().map(report -> number(steps(report))).orElse(""),
                seconds(outcome.result().time().toMillis() / 1e3));
    }

    private void faults() {
        List<ModelOutcome> faults =
                run.models().stream().filter(ReportIndex::isFault).toList();
        if (faults.isEmpty()) {
            return;
        }
        html.append("<section><h2>Planted bugs</h2>\n<p>A check that cannot fail says nothing. Each of these models"
                + " changes one line of a spec, and the property must catch it.</p>\n");
        html.append("<details%s><summary>%s of %s found</summary>\n"
                .formatted(
                        areOk(faults) ? "" : " open",
                        number(faults.stream()
                                .filter(fault -> fault.status() == Status.OK)
                                .count()),
                        number(faults.size())));
        table(
                List.of("model", "bug", "violates", "states"),
                faults.stream()
                        .map(fault -> List.of(
                                fault.model().spec() + "/" + linked(fault),
                                escaped(fault.model().description().substring(FAULT.length())),
                                (fault.status() == Status.OK ? "✓ " : "✕ expected ")
                                        + escaped(fault.model()
                                                .expectation()
                                                .violates()
                                                .orElse("")),
                                number(fault.result().distinct()))));
        html.append("</details></section>\n");
    }

    private void claims() {
        if (run.claims().isEmpty()) {
            return;
        }
        html.append("<section><h2>Claims of textbooks and papers</h2>\n<details><summary>%s claims</summary>\n"
                .formatted(number(run.claims().size())));
        table(
                List.of("claim", "source", "verdict", "decided by"),
                run.claims().stream()
                        .map(claim -> List.of(
                                escaped(claim.sentence()),
                                escaped(claim.source()),
                                claim.trace()
                                        .map(links::get)
                                        .map(link -> "<a href=\"%s\">%s</a>".formatted(link, claim.verdict()))
                                        .orElse(claim.verdict().toString()),
                                decision(claim))));
        html.append("</details></section>\n");
    }

    /** Whether a model of this run has decided a claim; otherwise, the command that does. */
    private String decision(Claim claim) {
        Optional<ModelOutcome> model = run.models().stream()
                .filter(outcome -> claim.arguments()
                        .equals(List.of("check", outcome.model().id())))
                .findFirst();
        String command = "<code>quorate claims " + escaped(claim.id()) + "</code>";
        return model.map(outcome -> outcome.status() == Status.OK
                                && outcome.model().expectation().toString().equals(claim.finds())
                        ? "✓ model " + escaped(outcome.model().id())
                        : "✕ model " + escaped(outcome.model().id()))
                .orElse("not in this run: " + command);
    }

    private void simulations() {
        if (run.simulations().isEmpty()) {
            return;
        }
        html.append("<section><h2>Simulations with faults</h2>\n");
        table(
                List.of("protocol", "result", "steps", "operations of clients", "lines of a log that TLC explains"),
                run.simulations().stream()
                        .map(simulation -> List.of(
                                escaped(simulation.path("spec").asText()),
                                simulation.path("status").asText("OK").equals("OK") ? "✓ ok" : "✕ failed",
                                number(simulation, "steps"),
                                number(simulation, "operations"),
                                number(simulation, "linesExplained"))));
        html.append("</section>\n");
    }

    private void traces() {
        if (run.replays().isEmpty()) {
            return;
        }
        html.append("<section><h2>Traces</h2>\n<p>Each page shows a trace step by step, with the spec and the Java code"
                + " of the step.</p>\n");
        run.replays().stream()
                .collect(Collectors.groupingBy(Replayed::spec, TreeMap::new, Collectors.toList()))
                .forEach((spec, replays) -> {
                    html.append("<details><summary><b>%s</b> %s traces</summary>\n"
                            .formatted(escaped(spec), number(replays.size())));
                    table(
                            List.of("trace", "what it shows", "steps", "the Java code"),
                            replays.stream()
                                    .map(replay -> List.of(
                                            "<a href=\"%s\">%s</a>"
                                                    .formatted(
                                                            links.get(replay.name()),
                                                            escaped(replay.name()
                                                                    .substring(replay.name()
                                                                                    .indexOf('/')
                                                                            + 1))),
                                            escaped(replay.description()),
                                            number(replay.states() - 1L),
                                            replay.problem().isEmpty() ? "✓ as expected" : "✕ not as expected")));
                    html.append("</details>\n");
                });
        html.append("</section>\n");
    }

    private void table(List<String> titles, Stream<List<String>> rows) {
        html.append("<div class=\"wide\"><table><thead><tr>");
        titles.forEach(title -> html.append("<th scope=\"col\">").append(title).append("</th>"));
        html.append("</tr></thead><tbody>\n");
        rows.forEach(row -> {
            html.append("<tr>");
            row.forEach(cell -> html.append(cell.matches("[\\d,.]+") ? "<td class=\"number\">" : "<td>")
                    .append(cell)
                    .append("</td>"));
            html.append("</tr>\n");
        });
        html.append("</tbody></table></div>\n");
    }

    /** The name of a model, linked to its counterexample if it has one. */
    private String linked(ModelOutcome outcome) {
        String committed = outcome.model().spec() + "/"
                + outcome.model().trace().orElse(outcome.model().name());
        String link = links.getOrDefault("failed " + outcome.model().id(), links.get(committed));
        String name = escaped(outcome.model().name());
        return link == null ? name : "<a href=\"%s\">%s</a>".formatted(link, name);
    }

    private static boolean isFault(ModelOutcome outcome) {
        return outcome.model().description().startsWith(FAULT);
    }

    private static boolean areOk(List<ModelOutcome> outcomes) {
        return outcomes.stream().allMatch(outcome -> outcome.status() == Status.OK);
    }

    private static long steps(ConformanceReport report) {
        return report.localTransitions() + report.boundaryTransitions();
    }

    private static String number(JsonNode node, String field) {
        return node.has(field) ? number(node.path(field).asLong()) : "";
    }

    private static String number(long value) {
        return String.format(Locale.ROOT, "%,d", value);
    }

    private static String seconds(double value) {
        return String.format(Locale.ROOT, "%.1f", value);
    }

    private static String escaped(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace("\"", "&quot;");
    }
}
