package dev.quorate.conformance.engine.search;

import dev.quorate.conformance.engine.EngineError;
import dev.quorate.conformance.engine.StepEngine;
import dev.quorate.conformance.engine.StepEngine.Answer;
import dev.quorate.conformance.engine.StepEngine.Task;
import dev.quorate.conformance.engine.search.StateSearch.Violation;
import dev.quorate.conformance.model.BadInputException;
import dev.quorate.conformance.tlc.Specs;
import dev.quorate.conformance.tlc.TimeLimit;
import dev.quorate.conformance.tlc.TlcMessages;
import dev.quorate.conformance.tlc.TlcResult;
import dev.quorate.conformance.tlc.TlcResult.Verdict;
import dev.quorate.conformance.transition.Place;
import dev.quorate.conformance.value.Value;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;
import tla2sany.semantic.ExprOrOpArgNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDeclNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tlc2.additions.NewKeywords;
import tlc2.output.EC;
import tlc2.tool.StateVec;
import tlc2.tool.TLCState;
import tlc2.tool.impl.EngineMode;
import tlc2.tool.impl.Tool;
import tlc2.util.Context;
import tlc2.value.RandomEnumerableValues;

/** Checks a model. This is the entry point of the engine. */
public final class ModelSearch implements StepEngine.Searcher {
    /** TLC's exit statuses for violations. */
    private static final int DEADLOCK = 11;

    private static final int SAFETY = 12;
    private static final int LIVENESS = 13;

    /** The current search. */
    private StateSearch current;

    private final EngineOutput output = new EngineOutput();

    @Override
    public Answer search(Task task, boolean comparesEverything) {
        long start = System.nanoTime();
        try {
            double share = comparesEverything ? SelfCheck.EVERYTHING : SelfCheck.SAMPLES;
            boolean isPlain = task.records().isPresent();
            return output.of(
                    () -> inLayout(task, isPlain, share, start, search -> answer(task, search, search.run(), start)));
        } catch (TimeLimit.Over e) {
            return undecided(TimeLimit.message(task.limit()), start);
        } catch (OutOfMemoryError e) {
            return undecided("memory ran out (--memory gives it more)", start);
        } catch (StackOverflowError e) {
            return Answer.refused(Answer.FAILED + TlcMessages.of(e));
        } catch (BadInputException | EngineError e) {
            throw e;
        } catch (RuntimeException e) {
            if (Thread.currentThread().isInterrupted()) {
                // TLC has turned the interruption into an error of its own.
                return undecided(TimeLimit.message(task.limit()), start);
            }
            // Let TLC report an error: it knows the location in the spec, and prints the states that lead there.
            return Answer.refused(
                    e instanceof EngineRefusal && e.getCause() == null
                            ? TlcMessages.of(e).replaceAll("\\s+", " ")
                            : Answer.FAILED + TlcMessages.of(e));
        } finally {
            EngineMode.set(false);
        }
    }

    @Override
    public List<List<Map<String, Value>>> paths(Task task, List<Place> places) {
        try {
            // Places are fingerprints, so the layout must be that of the search that has recorded them.
            return inLayout(task, true, SelfCheck.SAMPLES, System.nanoTime(), search -> search.pathsTo(places));
        } finally {
            EngineMode.set(false);
        }
    }

    private static void refuseWhatTlcMustCheck(Tool tool) {
        if (tool.getActions().length == 0) {
            // There is nothing to search, so the user needs no reason.
            throw new EngineRefusal("");
        } else if (NewKeywords.hasPostcondition()) {
            throw new EngineRefusal("it has a POSTCONDITION");
        }
        Definitions.refuseWhatIsNotPure(tool);
        if (!tool.livenessIsTrue() && mergesStates(tool)) {
            throw new EngineRefusal("it has a liveness property, and a VIEW or a SYMMETRY");
        } else if (tool.checkAssumptions() != EC.NO_ERROR) {
            throw new EngineRefusal(Answer.FAILED + "an assumption does not hold");
        }
    }

    /** Whether one state stands for others. A cycle among such states need not be a behaviour, nor the other way round. */
    private static boolean mergesStates(Tool tool) {
        return tool.getViewSpec() != null || tool.hasSymmetry();
    }

    /** Restarts the search with a new layout each time a variable turns out to have a different shape. */
    private <T> T inLayout(Task task, boolean isPlain, double share, long start, Function<StateSearch, T> work) {
        // The same random initial states as TLC, which gets this seed.
        RandomEnumerableValues.setSeed(0);
        Tool tool = Specs.read(task.model(), task.library());
        EngineMode.set(true);
        refuseWhatTlcMustCheck(tool);
        Symmetry symmetry = Symmetry.of(tool);
        Set<Relayout.Fact> facts = new HashSet<>();
        StateVec initials = tool.getInitStates();
        if (initials.size() == 0) {
            throw new EngineRefusal("it has no initial state");
        }
        output.beginSearch(tool);
        TLCState initial = initials.elementAt(0);
        while (true) {
            try {
                Layout layout = new Layout(initial, seen(tool, initial), facts, isPlain, symmetry);
                current =
                        new StateSearch(tool, initials, layout, () -> new SelfCheck(tool, layout, share, start), task);
                return work.apply(current);
            } catch (Relayout e) {
                if (!facts.add(e.fact)) {
                    throw new EngineRefusal(e.getMessage());
                }
            }
        }
    }

    private Answer answer(Task task, StateSearch search, Optional<Violation> violation, long start) {
        Duration time = Duration.ofNanos(System.nanoTime() - start);
        if (search.isStopped()) {
            return undecided("there are too many states", start);
        }
        Optional<String> property = violation.map(found -> task.model().nameOf(found.property()));
        TlcResult result = new TlcResult(
                property.isPresent() ? Verdict.VIOLATED : Verdict.VERIFIED,
                violation.map(ModelSearch::exitStatus).orElse(0),
                property,
                property.map(name -> name + " is violated").orElse(""),
                search.generated(),
                search.distinct(),
                search.depth(),
                time,
                violation.map(Violation::trace).orElse(List.of()),
                violation.map(Violation::loop).orElse(OptionalInt.empty()));
        return new Answer(Optional.of(result), "", property.isPresent() ? Optional.empty() : search.steps());
    }

    private static int exitStatus(Violation violation) {
        if (violation.loop().isPresent()) {
            return LIVENESS;
        }
        return violation.property().equals("deadlock") ? DEADLOCK : SAFETY;
    }

    private Answer undecided(String why, long start) {
        long distinct = current == null ? 0 : current.distinct();
        // Frees the memory, which may have run out.
        current = null;
        return Answer.of(TlcResult.undecided(
                why + ", after %,d distinct states".formatted(distinct),
                distinct,
                Duration.ofNanos(System.nanoTime() - start)));
    }

    /** The variables that the model's VIEW shows; all variables if there is no VIEW. */
    private static Set<String> seen(Tool tool, TLCState state) {
        Set<String> seen = new HashSet<>();
        if (tool.getViewSpec() != null) {
            collect(tool, tool.getViewSpec(), seen);
            return seen;
        }
        for (OpDeclNode variable : state.getVars()) {
            seen.add(variable.getName().toString());
        }
        return seen;
    }

    private static void collect(Tool tool, SemanticNode view, Set<String> seen) {
        if (view instanceof OpApplNode application) {
            if (application.getOperator() instanceof OpDeclNode variable) {
                seen.add(variable.getName().toString());
                return;
            } else if (application.getOperator().getName().toString().equals("$Tuple")) {
                for (ExprOrOpArgNode part : application.getArgs()) {
                    collect(tool, part, seen);
                }
                return;
            } else if (application.getArgs().length == 0
                    && tool.lookup(application.getOperator(), Context.Empty, false) instanceof OpDefNode definition) {
                collect(tool, definition.getBody(), seen);
                return;
            }
        }
        throw new EngineRefusal("its VIEW is more than a tuple of variables, at " + view);
    }
}
