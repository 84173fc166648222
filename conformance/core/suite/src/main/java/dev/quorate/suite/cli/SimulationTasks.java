package dev.quorate.suite.cli;

import dev.quorate.checker.check.Checks;
import dev.quorate.checker.check.ResultCache;
import dev.quorate.checker.model.Size;
import dev.quorate.checker.verdict.Result;
import dev.quorate.harness.binding.Binding;
import dev.quorate.harness.check.Simulated;
import dev.quorate.harness.simulation.Profile;
import dev.quorate.harness.simulation.ReadMode;
import dev.quorate.harness.simulation.Simulator.Options;
import dev.quorate.harness.validation.Validation;
import dev.quorate.suite.report.ResultOf;
import dev.quorate.suite.report.UnexplainedLog;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Simulates protocols for {@code quorate verify}: each once with many steps, and once with fewer steps and a log that
 * the spec must explain.
 */
final class SimulationTasks {
    private static final int NODES = 5;
    private static final long SEED = 1;
    private static final long STEPS = 15_000;
    private static final long LOGGED_STEPS = 2_000;

    /** Beside medium or large models, simulations are this many times as long. */
    private static final int LONGER = 12;

    private static final long RUN_STEPS = 5_000;

    private final Checks checks;
    private final ResultCache cache;
    private final Console console;
    private final int length;

    /** The result of a protocol's first simulation, until the other one ends. */
    private final Map<String, Result> waiting = new HashMap<>();

    SimulationTasks(Checks checks, ResultCache cache, Size size, Console console) {
        this.checks = checks;
        this.cache = cache;
        this.console = console;
        length = size.compareTo(Size.MEDIUM) < 0 ? 1 : LONGER;
    }

    /** Creates the tasks. Together they return one result for each protocol. */
    List<Supplier<List<Result>>> of(List<Binding<?, ?, ?>> protocols) {
        List<Supplier<List<Result>>> tasks = new ArrayList<>();
        List<Binding<?, ?, ?>> changed = new ArrayList<>();
        for (Binding<?, ?, ?> binding : protocols) {
            stored(binding).results().ifPresentOrElse(known -> tasks.add(() -> known), () -> changed.add(binding));
        }
        changed.forEach(binding -> tasks.add(() -> joined(binding, logged(binding))));
        changed.forEach(binding ->
                tasks.add(() -> joined(binding, simulate(binding, SEED + 1, STEPS, Optional.empty()))));
        return tasks;
    }

    private ResultCache.Stored stored(Binding<?, ?, ?> binding) {
        return cache.simulation(binding.spec(), length * STEPS, binding.getClass(), SimulationTasks.class);
    }

    /** The result of both simulations of a protocol; nothing if the other one has not ended yet. */
    private synchronized List<Result> joined(Binding<?, ?, ?> binding, Result part) {
        Result other = waiting.putIfAbsent(binding.spec(), part);
        if (other == null) {
            return List.of();
        }
        List<Result> whole = List.of(other.passed() ? part.and(other) : other.and(part));
        stored(binding).store(whole);
        return whole;
    }

    private Result logged(Binding<?, ?, ?> binding) {
        try {
            Path log = Files.createTempFile("quorate-" + binding.spec() + "-", ".ndjson");
            // Even after Ctrl-C, because a log may take a hundred megabytes.
            log.toFile().deleteOnExit();
            Result simulated = simulate(binding, SEED, LOGGED_STEPS, Optional.of(log));
            Validation validation = Validation.of(
                    binding.spec(),
                    List.of(log),
                    checks.library(),
                    checks.tlc(),
                    progress("checking a log of ", binding));
            Path copy = UnexplainedLog.file(checks.output(), binding.spec());
            Result explained = ResultOf.log(validation, UnexplainedLog.copy(log, copy, validation));
            Files.delete(log);
            return simulated.and(explained);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot use a temporary file for a log: " + e.getMessage(), e);
        }
    }

    private Result simulate(Binding<?, ?, ?> binding, long seed, long steps, Optional<Path> log) {
        Options options = new Options(
                NODES,
                seed,
                length * steps,
                Math.min(RUN_STEPS, length * steps),
                Optional.empty(),
                Profile.CHAOS,
                ReadMode.LOG);
        return ResultOf.simulation(
                binding,
                Simulated.of(
                        binding,
                        options,
                        log,
                        Optional.empty(),
                        Optional.empty(),
                        checks.output(),
                        progress("simulating ", binding)));
    }

    private Consumer<String> progress(String doing, Binding<?, ?, ?> binding) {
        return line -> console.progress(doing + binding.spec() + ": " + line);
    }
}
