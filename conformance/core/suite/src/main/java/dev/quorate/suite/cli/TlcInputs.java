package dev.quorate.suite.cli;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.Catalog;
import dev.quorate.checker.model.Library;
import dev.quorate.checker.model.Project;
import dev.quorate.checker.tlc.TlcOptions;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of every command that runs TLC: where the specs are, how to run TLC, and where to write the report. */
public final class TlcInputs {
    @Mixin
    private JsonReport json;

    @Mixin
    private Home home;

    @Option(
            names = "--tla2tools",
            paramLabel = "JAR",
            defaultValue = "${env:TLA2TOOLS_JAR}",
            description = "Use this official tla2tools.jar. Jars with more modules may follow, each after a colon."
                    + " Default: $TLA2TOOLS_JAR, or else TLC 1.7.3.")
    private String tla2tools;

    @Option(
            names = "-D",
            paramLabel = "NAME=VALUE",
            mapFallbackValue = "",
            description = "A property that the spec or TLC can read.")
    private Map<String, String> properties = new TreeMap<>();

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            description = "Time limit for each model or log, such as 90s, 10m or 2h. Default: none.")
    private String timeout;

    @Option(names = "--memory", paramLabel = "SIZE", description = "Maximum heap size, such as 4g. Default: the JVM's.")
    private String memory;

    public Catalog catalog() {
        return home.catalog();
    }

    Home home() {
        return home;
    }

    public JsonReport json() {
        return json;
    }

    /**
     * The options for TLC.
     *
     * @param workers the number of workers, unless the model sets it; if empty, one per core
     */
    public TlcOptions tlc(OptionalInt workers) {
        if (memory != null && !memory.matches("\\d+[kmgKMG]")) {
            throw new BadInputException("--memory " + memory + ": expected a size such as 512m or 4g");
        }
        return new TlcOptions(
                        tla2tools == null ? List.of() : Library.split(tla2tools),
                        Optional.ofNullable(timeout).map(text -> duration("--timeout", text)),
                        Optional.ofNullable(memory),
                        workers)
                .withProperties(Project.checked("-D", properties));
    }

    /** Parses the time of an option. */
    public static Duration duration(String option, String text) {
        // The format of ISO 8601, such as PT90S. Java also accepts it in lower case.
        if (!text.matches("[1-9]\\d{0,8}[smh]")) {
            throw new BadInputException(option + " " + text + ": expected a time such as 90s, 10m or 2h");
        }
        // Deadlines count nanoseconds, which overflow after 292 years.
        return Collections.min(List.of(Duration.parse("PT" + text), Duration.ofDays(36_500)));
    }
}
