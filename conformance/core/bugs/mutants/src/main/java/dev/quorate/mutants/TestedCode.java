package dev.quorate.mutants;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.Catalog;
import dev.quorate.checker.model.TextFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Code that has no spec, so that its tests must notice its mutants. Maven runs PIT, because it knows these tests.
 *
 * @param sources the folder of a package, from the root of the repository; its last name is that of the code
 * @param module the module with the tests, and with a profile {@code mutants-NAME}
 */
record TestedCode(Path sources, Path module) {
    /** In this file, a module names such folders. */
    private static final String FILE = "tested-code";

    /** What the modules of a clone have registered. */
    static List<TestedCode> all(Path home) {
        return Stream.of(home.resolve("conformance/core"), home.resolve("conformance"))
                .filter(Files::isDirectory)
                .flatMap(folder -> Catalog.list(folder).stream())
                .filter(module -> Files.exists(module.resolve(FILE)))
                .flatMap(module -> TextFile.read(module.resolve(FILE))
                        .lines()
                        .filter(line -> !line.isBlank() && !line.startsWith("#"))
                        .map(line -> new TestedCode(Path.of(line), home.relativize(module))))
                .toList();
    }

    /** The code that a name such as {@code histories} or {@code histories/Window} is about. */
    static Optional<TestedCode> of(String name, Path home) {
        return all(home).stream()
                .filter(code -> name.equals(code.toString()) || name.startsWith(code + "/"))
                .findFirst();
    }

    /**
     * Checks that the sources of a name exist.
     *
     * @param home the clone of the repository
     * @throws BadInputException if they do not
     */
    void check(String name, Path home) {
        if (!Files.isDirectory(home.resolve(sources))) {
            throw new BadInputException(
                    "mutants of " + this + " need its tests; run this in a clone of the repository");
        }
        type(name)
                .filter(type -> !type.matches("\\w+")
                        || !Files.exists(home.resolve(sources).resolve(type + ".java")))
                .ifPresent(type -> {
                    throw new BadInputException("there is no class \"" + type + "\" in " + sources);
                });
    }

    /**
     * Runs the tests on each mutant of this code, or of one of its classes.
     *
     * @param log the file for what Maven prints
     */
    Mutation mutate(String name, Path home, Path log, Explanations explanations, Consumer<String> progress) {
        Path report = home.resolve(module).resolve("target/pit-reports/mutations.xml");
        List<String> command = List.of(
                "mvn",
                "-B",
                "-Dspotless.check.skip",
                "-Pmutants-" + this,
                "-Dmutants.classes=" + type(name).orElse("*"),
                "-pl",
                module.toString(),
                "-am",
                "process-test-classes");
        try {
            Files.deleteIfExists(report);
            Files.createDirectories(log.getParent());
            run(new ProcessBuilder(command).directory(home.toFile()), log, progress);
            return judge(name, PitReport.read(report), explanations);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot run PIT with Maven: " + e.getMessage(), e);
        }
    }

    /** Compares the survivors of a report with those that are explained. */
    Mutation judge(String name, List<PitReport.Result> results, Explanations explanations) {
        String classes = type(name).map(type -> type + "[.$].*").orElse(".*");
        Map<String, String> explained = explanations.of(toString(), Mutation.Target.CODE).entrySet().stream()
                .filter(entry -> entry.getKey().matches(classes))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        return Mutation.of(
                name,
                Mutation.Target.CODE,
                explained,
                results,
                unexplained -> unexplained.stream()
                        .filter(result -> !result.isNoticed())
                        .map(result -> new Mutation.Survivor(result.name(), result.place(), ""))
                        .toList());
    }

    private static void run(ProcessBuilder maven, Path log, Consumer<String> progress) throws IOException {
        Process process =
                maven.redirectErrorStream(true).redirectOutput(log.toFile()).start();
        // A mutant may loop forever, so PIT's own processes must end, too.
        Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(process), "stop Maven"));
        try {
            progress.accept("PIT runs the tests for each mutant; see " + log);
            for (int minutes = 1; !process.waitFor(1, TimeUnit.MINUTES); minutes++) {
                progress.accept("PIT has run for %d min".formatted(minutes));
            }
        } catch (InterruptedException e) {
            stop(process);
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
        if (process.exitValue() != 0) {
            throw new BadInputException(
                    "Maven has failed. The tests must compile and pass without a mutant; see " + log);
        }
    }

    private static void stop(Process process) {
        List<ProcessHandle> descendants = process.descendants().toList();
        process.destroyForcibly();
        descendants.forEach(ProcessHandle::destroyForcibly);
    }

    private Optional<String> type(String name) {
        return name.equals(toString()) ? Optional.empty() : Optional.of(name.substring(name.indexOf('/') + 1));
    }

    @Override
    public String toString() {
        return sources.getFileName().toString();
    }
}
