package dev.quorate.checker.compiler.search;

import dev.quorate.checker.compiler.code.Program;
import dev.quorate.checker.compiler.code.Term;
import dev.quorate.checker.compiler.front.Source;
import dev.quorate.checker.compiler.front.Spec;
import dev.quorate.checker.compiler.front.Surroundings;
import dev.quorate.checker.compiler.front.Translation;
import dev.quorate.checker.compiler.front.Translation.Root;
import dev.quorate.checker.compiler.search.Problem.Found;
import dev.quorate.checker.compiler.syntax.Modules.Assumption;
import dev.quorate.checker.compiler.values.Failure;
import dev.quorate.checker.compiler.values.Group;
import dev.quorate.checker.compiler.values.Trees;
import dev.quorate.checker.graph.Place;
import dev.quorate.checker.graph.SpecSteps;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.Progress;
import dev.quorate.checker.tlc.TimeLimit;
import dev.quorate.checker.tlc.TlcMessages;
import dev.quorate.checker.tlc.TlcOptions;
import dev.quorate.checker.tlc.TlcResult;
import dev.quorate.checker.value.Fingerprint;
import dev.quorate.checker.value.Value;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** One run of a {@link ModelChecker}, from the files to the verdict. */
final class Run {
    private static final String MERGED =
            "a VIEW or a SYMMETRY may have merged or split states, and then a search can miss a violation of liveness";

    private static final String BREADTH_FIRST = "Quorate always searches breadth first; IStateQueue needs --tla2tools";

    private final ModelChecker job;
    private final Optional<SpecSteps.Kind> kind;
    private final Results results;
    private volatile @Nullable SpecSteps steps;

    /** All that the search depends on. */
    private String inputs = "";

    /** The way to the last state of a complete search, if it has read a log and has a postcondition. */
    private List<int[]> furthest = List.of();

    Run(ModelChecker job, Optional<SpecSteps.Kind> kind) {
        this.job = job;
        this.kind = kind;
        results = new Results();
    }

    /** Present if they were asked for, and the model is verified. */
    Optional<SpecSteps> steps() {
        return Optional.ofNullable(steps);
    }

    TlcResult result() {
        try {
            Spec spec = read();
            try {
                return check(spec);
            } catch (Failure | StackOverflowError e) {
                return results.of(new Found(Problem.of(e), List.of(), false));
            } finally {
                spec.values()
                        .heap()
                        .missedKey()
                        .ifPresent(key ->
                                warn("an EXCEPT at " + key + " was outside its function's domain, and had no effect"));
            }
        } catch (BadInputException e) {
            return TlcResult.invalid(String.valueOf(e.getMessage()));
        } catch (TimeLimit.Over e) {
            return results.undecided(TimeLimit.message(job.tlc().timeout()) + results.howFar(job.tlc()));
        } catch (OutOfMemoryError e) {
            return results.undecided("memory ran out (--memory gives it more)" + results.howFar(job.tlc()));
        } catch (UncheckedIOException | InternalError e) {
            // That is how a mapped file reports a full disk.
            return results.undecided("cannot keep the states in the temporary folder: " + e.getMessage());
        }
    }

    private Spec read() {
        Source source = new Source(job.model(), job.library());
        TlcOptions tlc = job.tlc();
        Surroundings surroundings = new Surroundings(
                source.files().home(),
                tlc.properties(),
                tlc.simulation().map(TlcOptions.Simulation::seed).orElse(0L),
                job.printer());
        tlc.simulation().ifPresent(surroundings::setSimulation);
        Spec spec = source.spec(surroundings, Map.of());
        spec.modules().warnings().forEach(this::warn);
        if (job.options().extras().countsAsTlc()) {
            spec.repeatStepsAsTlc();
        }
        inputs = source.text()
                + tlc.properties()
                + source.files().communityOperators()
                + job.options().extras().countsAsTlc();
        if (tlc.properties().containsKey("tlc2.tool.queue.IStateQueue")) {
            // The search may never end without it, so this cannot wait for the result.
            job.options().progress().accept(Progress.NOTE + BREADTH_FIRST);
            warn(BREADTH_FIRST);
        }
        results.setSpec(source, spec);
        return spec;
    }

    private void warn(String warning) {
        job.printer().accept(TlcMessages.warning(warning));
    }

    private TlcResult check(Spec spec) {
        // An assumption may set a register that a constant reads.
        for (Assumption assumption : spec.modules().assumptions()) {
            if (!holds(spec, spec.assumption(assumption))) {
                return results.falseAssumption(assumption);
            }
        }
        Translation model = new Translation(spec);
        Map<String, Term> postconditions = new LinkedHashMap<>();
        spec.configuration().all("POSTCONDITION").forEach(name -> postconditions.put(name, spec.constant(name)));

        try (Memory memory = new Memory(spec.values().heap(), job.options().mostBytes())) {
            TlcResult result = job.tlc().simulation().isPresent()
                    ? simulate(model, job.tlc().simulation().get(), memory)
                    : search(model, memory, !postconditions.isEmpty());
            if (result.verdict() != TlcResult.Verdict.VERIFIED && result.verdict() != TlcResult.Verdict.TESTED) {
                return result;
            }
            for (Map.Entry<String, Term> postcondition : postconditions.entrySet()) {
                if (!holds(spec, postcondition.getValue())) {
                    TlcResult rejected = results.falsePostcondition(postcondition.getKey());
                    return furthest.isEmpty() ? rejected : results.stuck(rejected, furthest);
                }
            }
            return spec.surroundings().wasRandom() ? result.onlyTested(TlcResult.RANDOM) : result;
        }
    }

    private static boolean holds(Spec spec, Term formula) {
        return spec.values().isTrue(evaluate(spec, formula));
    }

    /** Only the plain interpreter knows where a failure is. */
    private static int evaluate(Spec spec, Term term) {
        try {
            return Program.evaluate(
                    spec.values(), spec.variables(), term, term.hasEffect() ? Program.Mode.PLAIN : Program.Mode.TIERED);
        } catch (Failure e) {
            if (term.hasEffect()) {
                throw e;
            }
            spec.values().popTo(0);
            return Program.evaluate(spec.values(), spec.variables(), term, Program.Mode.PLAIN);
        }
    }

    private BreadthFirst prepare(
            Translation model, Memory memory, @Nullable Observer observer, @Nullable GraphFile file) {
        Spec spec = model.spec();
        Group group = spec.configuration()
                .one("SYMMETRY")
                .map(name -> new Group(spec.values(), evaluate(spec, spec.constant(name))))
                .orElse(null);
        spec.values().heap().pin();
        return new BreadthFirst(model, group, job.options(), memory, observer, file);
    }

    private TlcResult search(Translation model, Memory memory, boolean hasPostcondition) {
        Spec spec = model.spec();
        Observer observer = kind.map(wanted ->
                        wanted == SpecSteps.Kind.PROTOCOL ? new ProtocolObserver(spec) : new MachineObserver(spec))
                .orElse(null);
        Extras extras = job.options().extras();
        BreadthFirst search;
        Optional<Found> found;
        try (GraphFile file =
                extras.graph().map(plan -> new GraphFile(plan, model)).orElse(null)) {
            search = prepare(model, memory, observer, file);
            Optional<Checkpoints> checkpoints = checkpoints(model, observer == null && file == null);
            try {
                found = search.run(checkpoints);
                checkpoints.ifPresent(Checkpoints::end);
            } finally {
                report(search.statistics());
            }
        }
        Graph graph = search.graph;
        if (hasPostcondition
                && found.isEmpty()
                && spec.surroundings().logs().lastLine().isPresent()) {
            furthest = search.silentPathTo(graph.states.size() - 1);
        }
        if (found.isPresent()) {
            return blamed(results.of(found.get()), found.get());
        } else if (graph.states.size() > 0 && !model.behaviours().hasNext()) {
            throw spec.configuration()
                    .error("there is no next-state relation: it needs NEXT, or a SPECIFICATION with [][Next]_vars");
        } else if (spec.surroundings().isExiting() && search.isCutShort()) {
            String why = "the spec has ended the search early, with TLCSet(\"exit\", TRUE)";
            // A trace spec ends when it has matched its log, and its postcondition says so.
            return hasPostcondition ? results.verified().onlyTested(why) : results.undecided(why);
        } else if (search.isCutShort()) {
            return results.undecided("there are too many states" + results.howFar(job.tlc()));
        }
        TlcResult result = results.verified().withNeverFired(neverFired(model, search.program, graph.hasSteps()));
        boolean maySplit = model.has(Root.VIEW) && model.reads(spec.variables().nextLevel());
        if (!model.liveness().isEmpty() && (graph.hasMerged() || maySplit)) {
            if (!job.tlc().acceptsView()) {
                return results.undecided(
                        "The search has found no violation, but " + MERGED
                                + ".\nCheck it in a model without VIEW and SYMMETRY. For a folder, --accept-view takes this answer.");
            }
            result = result.onlyTested(MERGED);
        }
        steps = observer == null ? null : observer.steps();
        return search.hasFairBehaviour() ? result : result.lacking(TlcResult.NO_FAIR_BEHAVIOUR);
    }

    /** A checkpoint has no registers, and cannot tell whether a file or a user's code has changed. */
    private Optional<Checkpoints> checkpoints(Translation model, boolean hasOnlyStates) {
        Optional<Checkpoints.Plan> plan = job.options().extras().checkpoints();
        if (hasOnlyStates
                && !model.isSequential()
                && !model.spec().surroundings().hasReadMachine()) {
            return plan.map(
                    wanted -> new Checkpoints(wanted, inputs, job.options().progress()));
        } else if (plan.filter(wanted -> wanted.resume() == Checkpoints.Resume.ALWAYS)
                .isPresent()) {
            throw new BadInputException(
                    "a search has no checkpoints if it writes its graph, or uses registers, random values, files or Java overrides");
        }
        return Optional.empty();
    }

    /** An expected violation needs no explanation. */
    private TlcResult blamed(TlcResult result, Found found) {
        return found.problem() instanceof Problem.Violation(var check)
                        && job.model().expectation().violates().isEmpty()
                ? results.blamed(result, check, found.trace())
                : result;
    }

    private void report(Statistics statistics) {
        results.setCounts(statistics.generated(), statistics.distinct(), statistics.depth());
        job.options().extras().listener().accept(statistics);
    }

    private static List<String> neverFired(Translation model, Program program, boolean hasAnyStep) {
        return model.behaviours().hasNext() ? model.coverage().neverFired(program::isCovered, hasAnyStep) : List.of();
    }

    private TlcResult simulate(Translation model, TlcOptions.Simulation walks, Memory memory) {
        Simulation simulation = new Simulation(model, walks, job.options(), memory);
        Optional<Found> found;
        try {
            found = simulation.run();
        } finally {
            report(simulation.statistics());
        }
        if (found.isPresent()) {
            return blamed(results.of(found.get()), found.get());
        } else if (!simulation.hasInitialStates()) {
            throw model.spec()
                    .configuration()
                    .error(
                            "No initial state satisfies the initial predicate and the CONSTRAINT, so there is nothing to simulate.");
        }
        TlcResult result = results.verified()
                .withNeverFired(neverFired(model, simulation.program, simulation.taken() > 0))
                .onlyTested(String.format(
                        Locale.ROOT,
                        "random behaviours of %.1f steps on average, with %s",
                        (double) simulation.taken() / simulation.statistics().behaviours(),
                        walks));
        return model.liveness().isEmpty()
                ? result
                : result.lacking("the liveness in "
                        + String.join(", ", new TreeSet<>(model.liveness().keySet()))
                        + ", because a simulation tests only []P and [][A]_v");
    }

    /** The paths to places of a search that has verified the model. */
    List<List<Map<String, Value>>> pathsTo(List<Place> places) {
        Spec spec = read();
        spec.modules().assumptions().forEach(assumption -> holds(spec, spec.assumption(assumption)));
        Translation model = new Translation(spec);
        try (Memory memory = new Memory(spec.values().heap(), job.options().mostBytes())) {
            BreadthFirst search = prepare(model, memory, null, null);
            search.run(Optional.empty());
            return places.stream().map(place -> pathTo(place, search, spec)).toList();
        }
    }

    private static List<Map<String, Value>> pathTo(Place place, BreadthFirst search, Spec spec) {
        Trees trees = new Trees(spec.values());
        List<int[]> path = search.pathTo(place.state() - 1);
        int event = ProtocolObserver.variable(spec, "event");
        Steps steps = search.steps();
        steps.setState(path.getLast(), 0, path.size());
        steps.generate(() -> {
            steps.complete();
            boolean isWanted = Fingerprint.of(trees.tree(steps.machine.next(event))) == place.event();
            return !(isWanted && path.add(steps.next()));
        });
        return path.stream()
                .map(state -> trees.state(spec.variables().names(), state))
                .toList();
    }
}
