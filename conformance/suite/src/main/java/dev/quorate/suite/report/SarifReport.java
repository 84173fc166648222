package dev.quorate.suite.report;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.conformance.binding.Binding;
import dev.quorate.conformance.binding.MachineBinding;
import dev.quorate.conformance.check.ModelOutcome;
import dev.quorate.conformance.check.Status;
import dev.quorate.conformance.transition.Divergence;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Writes the problems as SARIF 2.1.0, so that CI systems show them beside the code. A problem of a model is at the
 * violated property, or where the spec is wrong. A difference between spec and code is at the Java method that handles the event.
 */
final class SarifReport {
    private static final JsonMapper JSON = JsonMapper.builder().build();

    private static final Map<String, String> RULES = new TreeMap<>(Map.of(
            "model", "A model has the expected result.",
            "conformance", "The Java code does what the spec does.",
            "simulation", "The properties hold in simulations, and TLC explains their logs.",
            "trace", "The Java code follows the committed traces."));

    private static final Pattern TYPE = Pattern.compile("type \\|-> \"(\\w+)\"");

    private final Verification run;
    private final ArrayNode results = JSON.createArrayNode();

    private SarifReport(Verification run) {
        this.run = run;
    }

    static JsonNode of(Verification run) {
        SarifReport report = new SarifReport(run);
        run.models().stream().filter(outcome -> outcome.status() != Status.OK).forEach(report::add);
        run.simulations().stream()
                .filter(simulation -> !simulation.path("status").asText("OK").equals("OK"))
                .forEach(simulation -> report.add(
                        "simulation",
                        simulation.path("spec").asText() + ": " + Verification.problems(simulation),
                        report.source(simulation.path("spec").asText()),
                        1));
        run.replays().stream()
                .filter(replay -> !replay.problem().isEmpty())
                .forEach(replay -> report.add("trace", replay.problem(), Optional.of(replay.file()), 1));
        return report.root();
    }

    private ObjectNode root() {
        ObjectNode root = JSON.createObjectNode();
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
        one.putObject("originalUriBaseIds")
                .putObject("SRCROOT")
                .put("uri", run.home().toAbsolutePath().normalize().toUri().toString());
        one.putArray("invocations")
                .addObject()
                .put("executionSuccessful", run.status() == Status.OK || run.status() == Status.FAILED)
                .put("startTimeUtc", run.start().toString());
        one.set("results", results);
        return root;
    }

    private void add(ModelOutcome outcome) {
        String problems = outcome.model() + ": " + String.join("\n", outcome.problems());
        Optional<Divergence> divergence =
                outcome.report().flatMap(report -> report.divergences().stream().findFirst());
        Optional<Path> source =
                divergence.flatMap(found -> source(outcome.model().spec()));
        if (source.isPresent()) {
            add(
                    "conformance",
                    problems,
                    source,
                    lineOf(source.get(), divergence.get().event()));
        } else {
            Place place = Place.of(outcome);
            add("model", problems, Optional.of(place.file()), place.line());
        }
    }

    private void add(String rule, String text, Optional<Path> file, int line) {
        ObjectNode result = results.addObject();
        result.put("ruleId", rule);
        result.put("ruleIndex", List.copyOf(RULES.keySet()).indexOf(rule));
        result.put("level", "error");
        result.putObject("message").put("text", text);
        file.ifPresent(path -> {
            ObjectNode place = result.putArray("locations").addObject().putObject("physicalLocation");
            ObjectNode artifact = place.putObject("artifactLocation");
            Path home = run.home().toAbsolutePath().normalize();
            Path absolute = path.toAbsolutePath().normalize();
            if (absolute.startsWith(home)) {
                artifact.put("uri", home.relativize(absolute).toString().replace('\\', '/'));
                artifact.put("uriBaseId", "SRCROOT");
            } else {
                artifact.put("uri", absolute.toUri().toString());
            }
            place.putObject("region").put("startLine", line);
        });
    }

    /** The Java class of a protocol or state machine, if this is a clone of the repository. */
    private Optional<Path> source(String spec) {
        return run.models().stream()
                .filter(outcome -> outcome.model().spec().equals(spec))
                .findFirst()
                .flatMap(outcome -> Binding.of(spec)
                        .<Class<?>>map(binding -> binding.protocol(
                                        outcome.model().configuration().constants())
                                .getClass()))
                .or(() -> MachineBinding.of(spec).map(MachineBinding::code))
                .map(code -> run.home()
                        .resolve(MachineBinding.of(spec).isPresent() ? "impl/machines" : "impl/consensus")
                        .resolve("src/main/java")
                        .resolve(code.getName().replace('.', '/') + ".java"))
                .filter(Files::isRegularFile);
    }

    /** The line of the method that handles an event. Methods are named after the spec's actions. */
    private static int lineOf(Path source, String event) {
        try {
            List<String> lines = Files.readAllLines(source);
            Matcher types = TYPE.matcher(event);
            while (types.find()) {
                String type = types.group(1);
                String action = type.substring(0, 1).toLowerCase(Locale.ROOT) + type.substring(1);
                Pattern method = Pattern.compile("    private .*\\b(" + action + "|handle" + type + ")\\(.*\\{");
                for (int i = 0; i < lines.size(); i++) {
                    if (method.matcher(lines.get(i)).find()) {
                        return i + 1;
                    }
                }
            }
        } catch (IOException e) {
            // The first line is good enough.
        }
        return 1;
    }
}
