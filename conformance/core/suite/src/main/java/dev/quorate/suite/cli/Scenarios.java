package dev.quorate.suite.cli;

import dev.quorate.checker.model.AtomicFile;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.TextFile;
import dev.quorate.checker.tlc.TlcOptions;
import dev.quorate.checker.trace.Itf;
import dev.quorate.checker.trace.Trace;
import dev.quorate.checker.verdict.Status;
import dev.quorate.harness.scenario.Playback;
import dev.quorate.harness.scenario.PlayedLog;
import dev.quorate.harness.scenario.ScenarioFile;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** Plays scenarios on the Java code, for {@code quorate show}. */
final class Scenarios {
    private static final String SUFFIX = ".txt";
    private static final String STANDARD_INPUT = "-";

    @Option(names = "--record", description = "Write what happens into the file, after each line.")
    private boolean record;

    @Option(names = "--tlc", description = "Also check that the spec allows every step.")
    private boolean tlc;

    @Option(names = "--trace", paramLabel = "FILE", description = "Save the scenario as a trace.")
    private Path trace;

    static boolean isScenario(String name, Home home) {
        return name.equals(STANDARD_INPUT)
                || name.toLowerCase(Locale.ROOT).endsWith(SUFFIX)
                || Files.exists(folder(home).resolve(name + SUFFIX));
    }

    /** Plays scenarios. Prints what happens, unless {@code html} is not null: then writes a page with this name. */
    Status play(List<String> files, Path html, Home home, Console console) {
        if (trace != null && files.size() > 1) {
            throw new BadInputException("--trace takes one scenario, found " + files.size());
        }
        Inputs.checkOutput("--trace", trace, ".json", '{');
        Map<String, Trace> traces = new LinkedHashMap<>();
        List<String> problems = new ArrayList<>();
        List<PlayedLog<?, ?, ?>> logs = new ArrayList<>();
        for (String file : files) {
            Playback playback = read(file, home).play();
            if (record) {
                record(file, playback, home, console);
                playback = read(file, home).play();
            } else if (html == null) {
                playback.text().lines().forEach(console::text);
            }
            problems.addAll(playback.problems());
            logs.add(playback.log());
            if (trace != null) {
                Itf.write(playback.trace().get(), trace);
            }
            if (html != null) {
                traces.put(
                        ShowCommand.titleOf(file, traces.keySet()),
                        playback.trace().get());
            }
        }
        if (html != null) {
            AtomicFile.write(html, ShowCommand.pages().of(traces));
            console.line("%s: open it in a browser", html);
        }
        if (tlc) {
            List<Path> library = home.catalog().library();
            List<String> refused = logs.stream()
                    .flatMap(log -> log.check(library, TlcOptions.DEFAULT).stream())
                    .toList();
            problems.addAll(refused);
            if (refused.isEmpty()) {
                // The output stays a scenario.
                Console.error("the spec allows every step");
            }
        }
        problems.forEach(Console::error);
        return problems.isEmpty() ? Status.OK : Status.FAILED;
    }

    private static Path folder(Home home) {
        return home.traces().root().resolve("scenarios");
    }

    /** The names of the committed scenarios. */
    static List<String> names(Home home) {
        return namesIn(folder(home));
    }

    static List<String> namesIn(Path folder) {
        return Stream.ofNullable(folder.toFile().list())
                .flatMap(Stream::of)
                .filter(name -> name.endsWith(SUFFIX))
                .map(name -> name.replace(SUFFIX, ""))
                .sorted()
                .toList();
    }

    /** Lists the committed scenarios of some specs. */
    static void list(Predicate<String> specs, Home home, Console console) {
        List<ScenarioFile> files = names(home).stream()
                .map(name -> read(name, home))
                .filter(file -> specs.test(file.binding().spec()))
                .toList();
        if (!files.isEmpty()) {
            console.text("\nScenarios, with narration");
            files.forEach(file -> console.line("  %-28s %s", file.name(), file.title()));
        }
    }

    private static ScenarioFile read(String name, Home home) {
        if (!name.equals(STANDARD_INPUT)) {
            return ScenarioFile.of(name, TextFile.read(file(name, home)));
        }
        try {
            return ScenarioFile.of(
                    "standard input",
                    TextFile.withoutMark(new InputStreamReader(System.in, StandardCharsets.UTF_8))
                            .readAllAsString());
        } catch (IOException e) {
            throw new BadInputException("cannot read the standard input: " + e.getMessage(), e);
        }
    }

    /** The file with this path, or else the committed scenario with this name. */
    private static Path file(String name, Home home) {
        Path committed = folder(home).resolve(name + SUFFIX);
        Path file = Path.of(name);
        if (!Files.exists(file) && !Files.exists(committed)) {
            throw new BadInputException("there is no scenario " + name + "; `quorate show` lists the committed ones");
        } else if (Files.isDirectory(file)) {
            throw new BadInputException(name + ": this is a folder; name a file in it");
        }
        return Files.exists(file) ? file : committed;
    }

    private static void record(String name, Playback playback, Home home, Console console) {
        if (name.equals(STANDARD_INPUT)) {
            throw new BadInputException("--record needs a file; without it, the output is the recorded scenario");
        }
        AtomicFile.write(file(name, home), playback.text());
        console.line("%s: recorded", name);
    }
}
