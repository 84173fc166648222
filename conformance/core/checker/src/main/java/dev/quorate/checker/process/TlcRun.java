package dev.quorate.checker.process;

import dev.quorate.checker.isolated.GraphVisitor;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.Catalog;
import dev.quorate.checker.model.Folders;
import dev.quorate.checker.model.Library;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.model.ModelFile;
import dev.quorate.checker.model.ModuleFiles;
import dev.quorate.checker.output.TlcOutput;
import dev.quorate.checker.source.ModuleTexts;
import dev.quorate.checker.tlc.ConfigurationSyntax;
import dev.quorate.checker.tlc.TimeLimit;
import dev.quorate.checker.tlc.TlcOptions;
import dev.quorate.checker.tlc.TlcResult;
import dev.quorate.checker.tlc.TlcResult.Verdict;
import dev.quorate.checker.value.Value;
import dev.quorate.checker.value.ValueParser;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.zip.ZipFile;

/**
 * Runs TLC on a model, in a separate JVM. TLC writes only to a temporary folder, which is deleted at the end. The JVM
 * never outlives the current one.
 */
public final class TlcRun {
    private static final String BEHAVIOURS = "behaviours";

    /** A module with a property of the same name, which each fair behaviour violates. */
    private static final String NEVER = "QuorateNoFairBehaviour";

    private static final String TLC_CLASS = "tlc2/TLC.class";

    /**
     * Saves half of the processor time for ten thousand states. For fifty thousand states, it would take a fifth more.
     */
    private static final List<String> QUICK = List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1");

    /** In another locale, TLC would read other strings, and write its numbers in another way. */
    private static final List<String> NEUTRAL = List.of(
            "-Dfile.encoding=UTF-8",
            "-Dstdout.encoding=UTF-8",
            "-Duser.language=en",
            "-Duser.country=US",
            "-Duser.language.format=en",
            "-Duser.country.format=US");

    private static final long WATCH_NANOS = 50_000_000;

    private final Model model;
    private final List<Path> library;
    private final TlcOptions options;
    private Consumer<String> progress = line -> {};
    private Consumer<String> printed = line -> {};

    /** Our first two tiers of tests set this property. Most of their models have a few states, and do not say so. */
    private final boolean isShort = Boolean.getBoolean("quorate.shortRuns");

    /** Whether a simulation writes each behaviour to a file. */
    private boolean savesBehaviours;

    /** Whether the model's properties are replaced by {@link #NEVER}. */
    private boolean seeksFairBehaviour;

    /**
     * Prepares a run.
     *
     * @param library the folders and jars in which TLC looks for modules
     */
    public TlcRun(Model model, List<Path> library, TlcOptions options) {
        this.model = model;
        this.library = library;
        this.options = options;
    }

    /** Sets the listener for TLC's progress messages, which receives one line at a time. */
    public TlcRun reporting(Consumer<String> listener) {
        progress = listener;
        return this;
    }

    /** Sets the listener for the lines that the spec prints, and for TLC's warnings. */
    public TlcRun printing(Consumer<String> listener) {
        printed = listener;
        return this;
    }

    /**
     * The result of a run with a visitor.
     *
     * @param result the result from TLC
     * @param report the report of the visitor; empty if it did not write one
     */
    public record Visited<R>(TlcResult result, Optional<R> report) {}

    /**
     * Runs TLC with a visitor for the state graph.
     *
     * @param type the type of the visitor's report
     */
    public <R> Visited<R> visit(GraphVisitor.Job<R> job, Class<R> type) {
        try (Workspace workspace = new Workspace()) {
            Reports.write(job, workspace.folder.resolve(TlcProcess.JOB));
            TlcResult result = run(workspace, job.getClass().getName());
            Optional<Path> report =
                    Optional.of(workspace.folder.resolve(TlcProcess.REPORT)).filter(Files::exists);
            return new Visited<>(result, report.map(file -> Reports.read(file, type)));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot run TLC: " + e.getMessage(), e);
        }
    }

    /**
     * Runs TLC until it ends.
     *
     * @throws BadInputException if the jar in the options is not TLC
     */
    public TlcResult run() {
        if (model.configuration().mergesStates()
                && !model.configuration().properties().isEmpty()
                && options.simulation().isEmpty()) {
            return visit(new MergeVisitor.Job(), Boolean.class).result();
        }
        try (Workspace workspace = new Workspace()) {
            return run(workspace, "-");
        } catch (IOException e) {
            throw new UncheckedIOException("cannot run TLC: " + e.getMessage(), e);
        }
    }

    /**
     * Runs the simulation of the options.
     *
     * @param each receives the states of each behaviour that TLC has completed
     */
    public TlcResult simulate(Consumer<List<Map<String, Value>>> each) {
        try (Workspace workspace = new Workspace()) {
            Path folder = Files.createDirectory(workspace.folder.resolve(BEHAVIOURS));
            savesBehaviours = true;
            TlcResult result = run(workspace, "-");
            for (Path file : Catalog.list(folder)) {
                // Each file is a module with a definition for each state.
                each.accept(Arrays.stream(Files.readString(file)
                                .replaceFirst("(?m)^====+", "")
                                .split("STATE_\\d+ ==", -1))
                        .skip(1)
                        .map(state -> ValueParser.parseState(state.strip()))
                        .toList());
            }
            return result;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot run TLC: " + e.getMessage(), e);
        }
    }

    private TlcResult run(Workspace workspace, String job) throws IOException {
        long start = System.nanoTime();
        try {
            ConfigurationSyntax.check(model.file(), model.text());
        } catch (BadInputException e) {
            return TlcResult.invalid(e.getMessage());
        }
        ModuleTexts modules = new ModuleTexts(model.module(), library, options.jars());
        Process process = workspace.start(command(workspace.folder, job, modules), home());
        TlcOutput output = new TlcOutput(progress, printed);
        AtomicBoolean timedOut = new AtomicBoolean();
        watch(process, start, timedOut);
        try (BufferedReader lines = process.inputReader(StandardCharsets.UTF_8)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                output.line(line);
            }
        }
        int status = process.onExit().join().exitValue();
        Duration time = Duration.ofNanos(System.nanoTime() - start);
        TlcResult result = timedOut.get()
                ? output.stopped(whyStopped(), time)
                : output.result(model, modules, options, status, time);
        boolean holds = List.of(Verdict.VERIFIED, Verdict.TESTED).contains(result.verdict());
        // For the bundled TLC, the compiler looks for it.
        boolean isWholeCheck = !seeksFairBehaviour && !options.jars().isEmpty();
        return holds && isWholeCheck && output.checksLiveness() ? withFairBehaviour(result) : result;
    }

    /** Without a fair behaviour, all liveness holds. TLC does not say whether there is one, so a second search looks for it. */
    private TlcResult withFairBehaviour(TlcResult result) throws IOException {
        TlcRun second = new TlcRun(model, library, options);
        second.seeksFairBehaviour = true;
        progress.accept("looking for a fair behaviour");
        try (Workspace workspace = new Workspace()) {
            TlcResult found = second.run(workspace, "-");
            if (found.verdict() == Verdict.VIOLATED) {
                return result;
            }
            return found.exitStatus() == 0
                    ? result.lacking(TlcResult.NO_FAIR_BEHAVIOUR)
                    : TlcResult.undecided(
                            "TLC has found no violation, but cannot tell whether any behaviour is fair: "
                                    + found.message(),
                            result.distinct(),
                            result.time());
        }
    }

    private String whyStopped() {
        String why = TimeLimit.message(options.timeout());
        return why
                + options.simulation()
                        .map(walks -> ", without a violation, in " + walks)
                        .orElse("");
    }

    private List<String> command(Path folder, String job, ModuleTexts modules) throws IOException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        options.memory().ifPresent(memory -> command.add("-Xmx" + memory));
        command.addAll(flags());
        // With the default, a recursion of 60 steps can overflow the stack.
        command.add("-Xss4m");
        // TLC keeps fingerprints in off-heap memory. The JVM would print a warning about that.
        command.add("--sun-misc-unsafe-memory-access=allow");
        options.properties().forEach((name, value) -> command.add("-D" + name + "=" + value));
        if (options.jars().isEmpty()) {
            // The default set of fingerprints gives the same result, and cannot hang (issue 1112 of TLC).
            command.removeIf(option -> option.startsWith("-Dtlc2.tool.fp.FPSet.impl="));
        }
        command.add("-Djava.io.tmpdir=" + folder);
        command.add("-XX:ErrorFile=" + folder.resolve("crash.log"));
        command.add("-Dtlc2.TLC.progressInterval=10");
        command.addAll(NEUTRAL);
        Files.write(
                folder.resolve(TlcProcess.PATH),
                Stream.concat(Stream.of(model.module()), library.stream())
                        .map(path -> path.toUri().toString())
                        .toList());
        command.addAll(List.of("-cp", classpath(folder), TlcProcess.class.getName(), job));
        OptionalInt workers = workers();
        command.addAll(List.of("-tool", "-metadir", folder.resolve("states").toString(), "-workers"));
        command.add(workers.isPresent() ? Integer.toString(workers.getAsInt()) : "auto");
        String root = model.module().getFileName().toString().replaceFirst("\\.tla$", "");
        String text = seeksFairBehaviour
                ? ModelFile.changed(model, Map.of("POSTCONDITION", "", "INVARIANT", "", "ALIAS", "", "PROPERTY", NEVER))
                : model.text();
        // The bundled TLC does not know an ALIAS, which cannot change its verdict.
        String known = options.jars().isEmpty() ? ModelFile.without(text, "ALIAS") : text;
        Path configuration = Files.writeString(folder.resolve(model.name() + ".cfg"), modules.completed(known));
        Path copies = Files.createDirectory(folder.resolve(TlcProcess.COPIES));
        if (seeksFairBehaviour) {
            Files.writeString(
                    copies.resolve(NEVER + ".tla"),
                    "---- MODULE %1$s ----\nEXTENDS %2$s\n%1$s == []<>FALSE\n====\n".formatted(NEVER, root));
        }
        modules.write(copies);
        command.addAll(List.of("-config", configuration.toAbsolutePath().toString()));
        // Without these, TLC chooses a random polynomial and random states, and the counterexample to a liveness
        // property varies.
        command.addAll(List.of("-fp", "0"));
        command.addAll(List.of(
                "-seed",
                options.simulation().map(TlcOptions.Simulation::seed).orElse(0L).toString()));
        String files = savesBehaviours ? "file=" + folder.resolve(BEHAVIOURS).resolve("Behaviour") + "," : "";
        options.simulation()
                .ifPresent(walks -> command.addAll(List.of(
                        "-simulate", files + "num=" + walks.behaviours(), "-depth", Integer.toString(walks.depth()))));
        // Nobody recovers from a checkpoint.
        command.addAll(List.of("-checkpoint", "0"));
        command.add(seeksFairBehaviour ? NEVER : root);
        return command;
    }

    /** The folder of the spec. TLC is started there, so that the spec can name files by relative paths. */
    private Path home() {
        return model.module().toAbsolutePath().getParent();
    }

    /** The number of workers; empty for one per core. */
    private OptionalInt workers() {
        return model.workers() > 0 ? OptionalInt.of(model.workers()) : options.workers();
    }

    /** The fastest JVM options. With only one worker, a parallel garbage collector does not pay off. */
    private List<String> flags() {
        if (isShort || model.expectation().isQuick()) {
            return QUICK;
        }
        return List.of(workers().equals(OptionalInt.of(1)) ? "-XX:+UseSerialGC" : "-XX:+UseParallelGC");
    }

    /**
     * The classpath of this JVM, with the chosen version of TLC. TLC takes the first class {@code TLCOverrides}
     * that it finds, so that of a library comes before ours.
     */
    private String classpath(Path folder) throws IOException {
        // Surefire runs tests from a jar that refers to the classpath. This property has the real one.
        String own = System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
        ModuleFiles files = new ModuleFiles(model.module(), library);
        if (!options.jars().isEmpty()) {
            checkJars(options.jars());
        }
        List<Path> indexes = options.jars().isEmpty() ? files.indexes() : files.indexesAfter(options.jars());
        if (indexes.size() > 1) {
            throw new BadInputException(
                    "each of " + indexes + " has a class TLCOverrides, and TLC would ignore all but the first."
                            + " Rename yours, and use --tla2tools with -D%1$s=%1$s%2$sYours"
                                    .formatted(ModuleFiles.INDEX_CLASS, File.pathSeparator));
        } else if (options.jars().isEmpty()) {
            files.requireFitForBundledTlc();
            return Library.join(Stream.of(files.indexes(), Library.split(own), files.classPath())
                    .flatMap(List::stream)
                    .map(entry -> withoutSeparator(entry, folder)));
        }

        List<Path> ours =
                Library.split(own).stream().filter(entry -> !isTlc(entry)).toList();
        String named = options.properties()
                .getOrDefault(ModuleFiles.INDEX_CLASS, System.getProperty(ModuleFiles.INDEX_CLASS, ""));
        List<Path> withNamed = files.withIndexes(
                named, Stream.concat(options.jars().stream(), ours.stream()).toList());
        return Library.join(
                Stream.of(options.jars(), files.classPath(), files.communityCode(), library, withNamed, ours)
                        .flatMap(List::stream)
                        .map(entry -> withoutSeparator(entry, folder)));
    }

    /** An entry whose name has the separator of a classpath gets a second name, in the temporary folder. */
    private static Path withoutSeparator(Path entry, Path folder) {
        try {
            return entry.toAbsolutePath().toString().contains(File.pathSeparator)
                    ? Files.createSymbolicLink(
                            Files.createTempDirectory(folder, "link").resolve("entry"), entry.toAbsolutePath())
                    : entry;
        } catch (IOException e) {
            throw new UncheckedIOException(entry + ": cannot make a link to it", e);
        }
    }

    /** Refuses a list of jars whose first one is not TLC. */
    private static void checkJars(List<Path> jars) {
        Path jar = jars.get(0).toAbsolutePath();
        if (!isTlc(jar)) {
            throw new BadInputException(jar + ": not a tla2tools.jar; expected a jar that contains " + TLC_CLASS);
        }
    }

    private static boolean isTlc(Path entry) {
        if (!Files.isRegularFile(entry)) {
            return false;
        }
        try (ZipFile jar = new ZipFile(entry.toFile())) {
            return jar.getEntry(TLC_CLASS) != null;
        } catch (IOException e) {
            return false;
        }
    }

    /** Ends TLC when the time is over, or when this thread is interrupted. It cannot notice that while it reads. */
    private void watch(Process process, long start, AtomicBoolean timedOut) {
        Thread owner = Thread.currentThread();
        Duration limit = options.timeout().orElse(Duration.ofDays(10_000));
        Thread watch = new Thread(
                () -> {
                    while (process.isAlive()) {
                        if (owner.isInterrupted()
                                || Duration.ofNanos(System.nanoTime() - start).compareTo(limit) > 0) {
                            timedOut.set(true);
                            // Leaves the output open, which the owner is reading.
                            process.toHandle().destroyForcibly();
                        }
                        LockSupport.parkNanos(WATCH_NANOS);
                    }
                },
                "TLC timer");
        watch.setDaemon(true);
        watch.start();
    }

    /** The temporary folder and the process of one run. Both are removed when this JVM ends, even after Ctrl-C. */
    private static final class Workspace implements AutoCloseable {
        final Path folder;
        private final Thread atExit = new Thread(this::clear, "stop TLC");
        private Process process;

        Workspace() throws IOException {
            folder = Files.createTempDirectory("quorate-tlc-").toAbsolutePath();
            try {
                Runtime.getRuntime().addShutdownHook(atExit);
            } catch (IllegalStateException ending) {
                // The JVM is already shutting down, for example after Ctrl-C. Do not start another run; just wait for
                // the end.
                Files.delete(folder);
                while (true) {
                    LockSupport.park(ending);
                }
            }
        }

        synchronized Process start(List<String> command, Path home) throws IOException {
            process = new ProcessBuilder(command)
                    .directory(home.toFile())
                    .redirectErrorStream(true)
                    .start();
            return process;
        }

        @Override
        public void close() {
            clear();
            try {
                Runtime.getRuntime().removeShutdownHook(atExit);
            } catch (IllegalStateException e) {
                // The JVM is already shutting down and has run the hook.
            }
        }

        private synchronized void clear() {
            if (process != null) {
                process.destroyForcibly().onExit().join();
            }
            try {
                Folders.delete(folder);
            } catch (IOException | UncheckedIOException e) {
                // Another process still uses a file. The operating system will clean up the temporary folder.
            }
        }
    }
}
