package dev.quorate.suite.bugs;

import dev.quorate.checker.check.Checks;
import dev.quorate.checker.graph.Search;
import dev.quorate.checker.graph.SpecSteps;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.Catalog;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.model.Size;
import dev.quorate.checker.tlc.TlcOptions;
import dev.quorate.checker.trace.Itf;
import dev.quorate.checker.trace.Trace;
import dev.quorate.checker.trace.Traces;
import dev.quorate.checker.value.Value;
import dev.quorate.checker.value.ValueParser;
import dev.quorate.checker.verdict.Status;
import dev.quorate.harness.binding.Binding;
import dev.quorate.harness.binding.ClientService;
import dev.quorate.harness.binding.World;
import dev.quorate.harness.check.CodeChecks;
import dev.quorate.harness.check.Simulated;
import dev.quorate.harness.log.LogWriter;
import dev.quorate.harness.simulation.HistoryObserver;
import dev.quorate.harness.simulation.LogObserver;
import dev.quorate.harness.simulation.Observer;
import dev.quorate.harness.simulation.Simulator;
import dev.quorate.harness.simulation.Simulator.Options;
import dev.quorate.harness.simulation.Simulator.Result;
import dev.quorate.harness.trace.Replay;
import dev.quorate.harness.transition.ConformanceReport;
import dev.quorate.harness.transition.Divergence;
import dev.quorate.harness.transition.StepChecker;
import dev.quorate.harness.validation.Validation;
import dev.quorate.harness.walk.Walks;
import dev.quorate.histories.Consistency;
import dev.quorate.histories.Verdict;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * The layers that check the core of a protocol. The steps of a spec do not depend on the Java code, so each model is
 * searched once for all bugs.
 */
public final class ProtocolLayers {
    private static final long STEPS = 200_000;
    private static final int RUN_STEPS = 5000;
    private static final int LOGGED_STEPS = 2000;
    private static final int WALKS = 3000;
    private static final String WALK = "walk ";

    private final Catalog catalog;
    private final Traces traces;
    private final Checks checks;
    private final Map<String, SpecSteps> steps = new ConcurrentHashMap<>();

    private final Map<List<?>, Boolean> passed = new ConcurrentHashMap<>();

    ProtocolLayers(Catalog catalog, Traces traces) {
        this.catalog = catalog;
        this.traces = traces;
        checks = new Checks(catalog.library(), TlcOptions.DEFAULT.withWorkers(1), Path.of("target"));
    }

    /** Whether a layer runs the code that has the bug. */
    boolean applies(KnownBug bug, CoreLayer layer) {
        return switch (layer) {
            case MODEL_CHECK, CONFORM -> true;
            case WALK ->
                Binding.of(bug.family().spec()).flatMap(Binding::walkRules).isPresent();
            case HISTORIES ->
                BugSimulation.of(bug).stream().anyMatch(simulation -> bug.isOfMachine() || hasClients(bug, simulation));
            default -> !bug.isOfMachine();
        };
    }

    private static boolean hasClients(KnownBug bug, BugSimulation simulation) {
        return !(Binding.of(bug.family().spec())
                        .orElseThrow()
                        .world(simulation.options(STEPS).constants())
                        .simulation()
                        .service()
                instanceof ClientService.None);
    }

    /** Searches the model in which the spec has the same mistake. This does not run the Java code with the bug. */
    Optional<BugFinding> modelCheck(KnownBug bug) {
        String id = bug.about().model();
        if (id.isEmpty()) {
            return Optional.empty();
        }
        return checks.check(model(id), line -> {})
                .result()
                .property()
                .map(property -> new BugFinding(CoreLayer.MODEL_CHECK, id, property));
    }

    private Model model(String id) {
        return catalog.models().stream()
                .filter(model -> model.id().equals(id))
                .findFirst()
                .orElseThrow(() -> new BadInputException("there is no model " + id));
    }

    /** Has a layer look for the bug where it was found before. */
    Optional<BugFinding> confirm(KnownBug bug, BugFinding known) {
        BugSimulation simulation =
                BugSimulation.parse(known.where(), bug.family().runSteps());
        return switch ((CoreLayer) known.layer()) {
            case MODEL_CHECK -> modelCheck(bug);
            case REPLAY ->
                // Coverage traces get other numbers when they are written again.
                Optional.of(traces.root().resolve(known.where() + Traces.SUFFIX))
                        .filter(Files::exists)
                        .flatMap(file -> replay(bug, bug.binding(), file))
                        .or(() -> replay(bug));
            case CONFORM -> conform(bug, model(known.where()));
            case WALK ->
                walk(bug, Long.parseLong(known.where().replace(WALK, ""))).or(() -> walk(bug));
            // Any change of a protocol or its timers moves the runs.
            case SIMULATE -> simulate(bug, simulation).or(() -> simulate(bug));
            case VALIDATE -> validate(bug, simulation).or(() -> validate(bug));
            case HISTORIES -> history(bug, simulation).or(() -> histories(bug));
        };
    }

    /** Replays the committed traces. */
    Optional<BugFinding> replay(KnownBug bug) {
        Binding<?, ?, ?> buggy = bug.binding();
        return Traces.files(traces.root().resolve(bug.family().spec())).stream()
                .flatMap(file -> replay(bug, buggy, file).stream())
                .findFirst();
    }

    private Optional<BugFinding> replay(KnownBug bug, Binding<?, ?, ?> buggy, Path file) {
        return replay(buggy, file)
                .filter(found ->
                        isCausedBy(bug, found, correct -> replay(correct, file).isPresent()));
    }

    private Optional<BugFinding> replay(Binding<?, ?, ?> buggy, Path file) {
        Trace trace = Itf.read(file);
        Replay replay = Replay.of(buggy, trace, file.toString());
        return replay.isAsExpected(trace)
                ? Optional.empty()
                : Optional.of(new BugFinding(
                        CoreLayer.REPLAY,
                        traces.root().relativize(file).toString().replace(Traces.SUFFIX, ""),
                        replay.divergedAt().isEmpty()
                                ? "reaches what it must refuse"
                                : "state " + replay.divergedAt().getAsInt()));
    }

    /** Compares the code with all steps of the small and modest models, beginning with the smallest. */
    Optional<BugFinding> conform(KnownBug bug) {
        return catalog.select(List.of(bug.family().spec()), Size.MODEST).stream()
                .filter(model -> model.spec().equals(bug.family().spec()) && CodeChecks.canConform(model))
                .sorted(Comparator.comparingLong(
                        model -> model.expectation().distinct().orElse(Long.MAX_VALUE)))
                .flatMap(model -> conform(bug, model).stream())
                .findFirst();
    }

    private Optional<BugFinding> conform(KnownBug bug, Model model) {
        SpecSteps spec = steps.computeIfAbsent(model.id(), id -> stepsOf(model));
        StepChecker buggy = bug.checker(model);
        // For a state machine, the first divergence is also the first of the report.
        ConformanceReport report = bug.isOfMachine() ? buggy.checkUntilFirst(spec) : buggy.check(spec);
        return report.divergences().stream()
                .findFirst()
                .map(found -> new BugFinding(CoreLayer.CONFORM, model.id(), event(found) + ": " + field(found)));
    }

    /** Searches a model for its steps. */
    Search search(Model model, StepChecker code) {
        return checks.steps(model, code.kind(), line -> {});
    }

    /** The steps of a model. The correct code must take them, or else every bug would seem to be found. */
    private SpecSteps stepsOf(Model model) {
        StepChecker correct = StepChecker.of(model);
        SpecSteps spec =
                search(model, correct).steps().orElseThrow(() -> new IllegalStateException(model + " is not verified"));
        if (!correct.conforms(spec)) {
            throw new IllegalStateException(model + " does not pass without a planted bug");
        }
        return spec;
    }

    /** The type of an event and of its message. */
    private static String event(Divergence found) {
        if (found.kind() == Divergence.Kind.INITIAL) {
            return "the initial state";
        }
        Map<String, Value> event = ((Value.Rec) ValueParser.parse(found.event())).fields();
        String message = event.get("message") instanceof Value.Rec m
                ? " " + text(m.fields().get("type"))
                : "";
        return text(event.get("type")) + message;
    }

    private static String text(Value value) {
        return value.toString().replace("\"", "");
    }

    private static String field(Divergence found) {
        return found.differences().get(0).replaceFirst(":.*", "").replaceFirst("^nodes\\[[^]]*]\\.?", "");
    }

    /** Takes free walks. They are the same for all bugs: no bug can ask for settings of its own. */
    Optional<BugFinding> walk(KnownBug bug) {
        OptionalLong number = new Walks(bug.binding(), 1).firstViolation(WALKS);
        return number.isPresent() ? walk(bug, number.getAsLong()) : Optional.empty();
    }

    private Optional<BugFinding> walk(KnownBug bug, long number) {
        return new Walks(bug.binding(), 1)
                .get(number)
                .violated()
                .map(property -> new BugFinding(CoreLayer.WALK, WALK + number, property))
                .filter(found -> isCausedBy(
                        bug,
                        found,
                        correct -> new Walks(correct, 1).get(number).violated().isPresent()));
    }

    /** Simulates clusters under faults, and checks the protocol's properties after each step. */
    Optional<BugFinding> simulate(KnownBug bug) {
        return BugSimulation.of(bug).stream()
                .flatMap(simulation -> simulate(bug, simulation).stream())
                .findFirst();
    }

    /**
     * Whether the correct code passes the check that has found something. If not, the bug is not the cause: the
     * histories of gossip, for example, are not linearizable without a bug either.
     */
    private boolean isCausedBy(KnownBug bug, BugFinding found, Predicate<Binding<?, ?, ?>> fails) {
        String spec = bug.isOfMachine() ? "raft" : bug.family().spec();
        return passed.computeIfAbsent(
                List.of(spec, found.layer(), found.where()),
                check -> !fails.test(Binding.of(spec).orElseThrow()));
    }

    private Optional<BugFinding> simulate(KnownBug bug, BugSimulation simulation) {
        return simulate(bug.binding(), simulation).filter(found -> {
            BugSimulation run = BugSimulation.parse(found.where(), simulation.runSteps());
            return isCausedBy(bug, found, correct -> simulate(correct, run).isPresent());
        });
    }

    private static <S, E, M> Optional<BugFinding> simulate(Binding<S, E, M> buggy, BugSimulation simulation) {
        Result result = Simulator.simulate(buggy, simulation.options(STEPS), new Observer<S, E, M>() {}, line -> {});
        return result.violation()
                .map(violation -> new BugFinding(
                        CoreLayer.SIMULATE,
                        simulation.run(simulation.run().orElse(result.runs())).toString(),
                        violation.property()));
    }

    /** Checks the log of a cluster under faults. */
    Optional<BugFinding> validate(KnownBug bug) {
        return BugSimulation.of(bug).stream()
                .flatMap(simulation -> validate(bug, simulation).stream())
                .findFirst();
    }

    private Optional<BugFinding> validate(KnownBug bug, BugSimulation simulation) {
        return validate(bug.binding(), simulation)
                .filter(found -> isCausedBy(
                        bug, found, correct -> validate(correct, simulation).isPresent()));
    }

    private <S, E, M> Optional<BugFinding> validate(Binding<S, E, M> buggy, BugSimulation simulation) {
        Options options = new BugSimulation(simulation.words(), LOGGED_STEPS, Optional.of(1L)).options(LOGGED_STEPS);
        try {
            Path file = Files.createTempFile("quorate-", ".ndjson");
            try (LogWriter<S, E, M> log = LogWriter.ofImmutable(buggy, options.nodeIds(), file)) {
                Simulator.simulate(
                        unwatched(buggy.world(options.constants())), options, new LogObserver<>(log), line -> {});
            }
            Validation validation =
                    Validation.of(buggy.spec(), List.of(file), catalog.library(), TlcOptions.DEFAULT, line -> {});
            Files.delete(file);
            return validation.status() == Status.FAILED
                    ? Optional.of(new BugFinding(
                            CoreLayer.VALIDATE, simulation.toString(), "line " + (validation.explained() + 1)))
                    : Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write a temporary log", e);
        }
    }

    /** Simulates clusters without checking properties, and looks only at what clients see. */
    Optional<BugFinding> histories(KnownBug bug) {
        return BugSimulation.of(bug).stream()
                .flatMap(simulation -> history(bug, simulation).stream())
                .findFirst();
    }

    private Optional<BugFinding> history(KnownBug bug, BugSimulation simulation) {
        boolean noticed = bug.isOfMachine()
                ? (boolean) bug.call(ProtocolLayers.class, "isNoticed", simulation.toString())
                : isNoticed(bug.binding(), simulation);
        return Optional.of(new BugFinding(CoreLayer.HISTORIES, simulation.toString(), "not linearizable"))
                .filter(found -> noticed && isCausedBy(bug, found, correct -> isNoticed(correct, simulation)));
    }

    /** Whether clients of Raft notice a bug in the store; called in the copy of the code with the bug. */
    public static boolean isNoticed(String simulation) {
        return isNoticed(Binding.of("raft").orElseThrow(), BugSimulation.parse(simulation, RUN_STEPS));
    }

    private static <S, E, M> boolean isNoticed(Binding<S, E, M> buggy, BugSimulation simulation) {
        Options options = simulation.options(STEPS);
        return isNoticed(buggy.world(options.constants()), options);
    }

    private static <S, E, M, G> boolean isNoticed(World<S, E, M, G> world, Options options) {
        HistoryObserver<S, E, M> clients = new HistoryObserver<>("the history");
        Simulator.simulate(unwatched(world), options, clients, line -> {});
        return !clients.history().operations().isEmpty()
                && Simulated.check(clients.history(), world, Consistency.LINEARIZABLE)
                                .verdict()
                        == Verdict.NO;
    }

    private static <S, E, M, G> World<S, E, M, G> unwatched(World<S, E, M, G> world) {
        return new World<>(
                world.binding(),
                world.nodes(),
                world.protocol(),
                world.simulation().checkingOnly(List.of()));
    }
}
