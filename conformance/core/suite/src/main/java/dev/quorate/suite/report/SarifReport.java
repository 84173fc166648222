package dev.quorate.suite.report;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.checker.verdict.Result;
import dev.quorate.checker.verdict.Status;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * Writes the problems as SARIF 2.1.0, so that CI systems show them beside the code. A problem of a model is at the
 * violated property, or where the spec is wrong. A difference between spec and code is at the Java method that handles the event.
 */
final class SarifReport {

    private static final Map<String, String> RULES = new TreeMap<>(Map.of(
            "model", "A model has the expected result.",
            "conformance", "The Java code does what the spec does.",
            "proof", "The proof holds for any size.",
            "simulation", "The properties hold in simulations, and the specs explain their logs.",
            "trace", "The Java code follows the committed traces."));

    private final Verification run;
    private final ArrayNode results = JsonNodeFactory.instance.arrayNode();

    private SarifReport(Verification run) {
        this.run = run;
    }

    static String of(Verification run) {
        SarifReport report = new SarifReport(run);
        run.results().where(result -> !result.passed()).list().forEach(report::add);
        return report.root().toPrettyString();
    }

    private ObjectNode root() {
        ObjectNode root = JsonNodeFactory.instance.objectNode();
        root.put(
                "$schema",
                "https://docs.oasis-open.org/sarif/sarif/v2.1.0/errata01/os/schemas/sarif-schema-2.1.0.json");
        root.put("version", "2.1.0");
        ObjectNode one = root.putArray("runs").addObject();
        ObjectNode driver = one.putObject("tool").putObject("driver");
        driver.put("name", "Quorate");
        driver.put("version", run.versions().getOrDefault("Quorate", ""));
        RULES.forEach((id, text) -> driver.withArray("rules")
                .addObject()
                .put("id", id)
                .putObject("shortDescription")
                .put("text", text));
        one.putArray("invocations")
                .addObject()
                .put(
                        "executionSuccessful",
                        run.results().status() == Status.OK || run.results().status() == Status.FAILED)
                .put("startTimeUtc", run.results().start().toString());
        one.set("results", results);
        return root;
    }

    private void add(Result failed) {
        String rule = failed.count("divergences") > 0
                ? "conformance"
                : failed.kind().name().toLowerCase(Locale.ROOT);
        ObjectNode result = results.addObject();
        result.put("ruleId", rule);
        result.put("ruleIndex", List.copyOf(RULES.keySet()).indexOf(rule));
        result.put("level", "error");
        result.putObject("message").put("text", failed.id() + ": " + String.join("\n", failed.problems()));
        Place.of(failed, run.home()).ifPresent(found -> {
            ObjectNode place = result.putArray("locations").addObject().putObject("physicalLocation");
            ObjectNode artifact = place.putObject("artifactLocation");
            Path home = run.home().toAbsolutePath().normalize();
            Path absolute = found.file().toAbsolutePath().normalize();
            if (absolute.startsWith(home)) {
                artifact.put("uri", home.toUri().relativize(absolute.toUri()).toString());
                artifact.put("uriBaseId", "SRCROOT");
            } else {
                artifact.put("uri", absolute.toUri().toString());
            }
            place.putObject("region").put("startLine", found.line());
        });
    }
}
