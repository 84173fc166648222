package dev.quorate.conformance.engine.search;

import dev.quorate.conformance.engine.StepEngine;
import dev.quorate.conformance.engine.StepEngine.Answer;
import dev.quorate.conformance.engine.StepEngine.Task;
import dev.quorate.conformance.engine.search.StateSearch.Violation;
import dev.quorate.conformance.model.BadInputException;
import dev.quorate.conformance.tlc.TlcResult;
import dev.quorate.conformance.tlc.TlcResult.Verdict;
import dev.quorate.conformance.transition.ConformanceReport;
import dev.quorate.conformance.transition.MachineChecker;
import dev.quorate.conformance.transition.SpecSteps;
import dev.quorate.conformance.transition.StepChecker;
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
import tla2sany.semantic.ModuleNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDeclNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tlc2.output.EC;
import tlc2.tool.TLCState;
import tlc2.tool.impl.Tool;
import tlc2.util.Context;

/** Checks models one after the other. This is the entry point of the engine. */
public final class ModelSearch implements StepEngine.Searcher {
    /** TLC's exit statuses for violations. */
    private static final int DEADLOCK = 11;

    private static final int SAFETY = 12;
    private static final int LIVENESS = 13;

    /** Standard modules with Java code that does not notice hidden values, or that is not a pure function. */
    private static final Set<String> OPAQUE =
            Set.of("Bags", "Randomization", "TransitiveClosure", "TLCExt", "Json", "IOUtils", "SequencesExt");

    /** Operators whose value depends on more than the state. */
    private static final Set<String> IMPURE = Set.of("TLCGet", "TLCSet", "RandomElement", "JavaTime");

    /** The current search, or the last one. */
    private StateSearch current;

    @Override
    public Answer search(Task task) {
        long start = System.nanoTime();
        try {
            Tool tool = Specs.read(task.model(), task.library());
            refuseWhatIsNotPure(tool);
            if (!tool.livenessIsTrue() && Symmetry.of(tool).size() > 1) {
                return Answer.refused("it has a liveness property and a symmetry");
            } else if (tool.checkAssumptions() != EC.NO_ERROR) {
                return Answer.refused("an assumption does not hold");
            }
            return search(task, tool, start);
        } catch (EngineRefusal e) {
            return Answer.refused(e.getMessage());
        } catch (OutOfMemoryError e) {
            long states = current == null ? 0 : current.distinct();
            current = null;
            return undecided(
                    "memory ran out after %,d distinct states; --memory gives it more".formatted(states),
                    states,
                    start);
        } catch (StackOverflowError e) {
            return Answer.refused("TLC's evaluation of it goes too deep");
        } catch (BadInputException e) {
            throw e;
        } catch (RuntimeException e) {
            // Let TLC report the error: it knows the location in the spec, and prints the states that lead there.
            return Answer.refused("TLC does not accept it as it is: " + firstLine(e));
        } finally {
            current = null;
        }
    }

    private static String firstLine(RuntimeException e) {
        return String.valueOf(e.getMessage()).lines().findFirst().orElse("");
    }

    private Answer search(Task task, Tool tool, long start) {
        return inLayout(task, tool, search -> answer(task, search, search.run(), start));
    }

    @Override
    public String firstDifference(Task task) {
        Tool tool = Specs.read(task.model(), task.library());
        try {
            refuseWhatIsNotPure(tool);
        } catch (EngineRefusal e) {
            // Only TLC checks this model, so there is nothing to compare.
            return "";
        }
        try {
            return inLayout(task, tool, search -> {
                search.compare();
                search.run();
                return "";
            });
        } catch (Comparison.Difference e) {
            return e.getMessage();
        }
    }

    /** Restarts the search with a new layout each time a variable turns out to have a different shape. */
    private <T> T inLayout(Task task, Tool tool, Function<StateSearch, T> use) {
        Symmetry symmetry = Symmetry.of(tool);
        Layout.Shapes shapes = new Layout.Shapes(new HashSet<>(), new HashSet<>());
        while (true) {
            try {
                TLCState initial = tool.getInitStates().elementAt(0);
                Layout layout = new Layout(initial, initial.getVars(), seen(tool, initial), shapes, symmetry);
                Recorder recorder = task.code().orElse(null) instanceof StepChecker ? new Recorder(layout) : null;
                current = new StateSearch(tool, layout, recorder, task);
                return use.apply(current);
            } catch (Relayout e) {
                if (!shapes.learn(e)) {
                    throw new EngineRefusal("the variable " + e.variable + " changes its shape: " + e.getMessage());
                }
            }
        }
    }

    private static Answer answer(Task task, StateSearch search, Optional<Violation> violation, long start) {
        Duration time = Duration.ofNanos(System.nanoTime() - start);
        if (search.isStopped()) {
            return undecided(
                    (search.distinct() > task.most()
                                    ? "there are too many states"
                                    : "the time limit of %d s is over"
                                            .formatted(
                                                    task.limit().orElseThrow().toSeconds()))
                            + ", after %,d distinct states".formatted(search.distinct()),
                    search.distinct(),
                    start);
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
        if (task.code().isEmpty() || property.isPresent()) {
            return new Answer(Optional.of(result), "", Optional.empty(), Optional.empty(), List.of());
        } else if (task.code().get() instanceof MachineChecker machine) {
            List<Map<String, Value>> path = search.check(machine);
            return new Answer(Optional.of(result), "", Optional.empty(), Optional.of(machine.report()), path);
        }
        StepChecker checker = (StepChecker) task.code().get();
        SpecSteps steps = search.steps();
        ConformanceReport report = checker.check(steps);
        List<Map<String, Value>> path = checker.gravestPlace()
                .map(place -> search.pathTo(place, checker))
                .orElse(List.of());
        return new Answer(Optional.of(result), "", Optional.of(steps), Optional.of(report), path);
    }

    private static int exitStatus(Violation violation) {
        if (violation.loop().isPresent()) {
            return LIVENESS;
        }
        return violation.property().equals("deadlock") ? DEADLOCK : SAFETY;
    }

    private static Answer undecided(String why, long distinct, long start) {
        TlcResult result = new TlcResult(
                Verdict.UNDECIDED,
                -1,
                Optional.empty(),
                why,
                0,
                distinct,
                0,
                Duration.ofNanos(System.nanoTime() - start),
                List.of(),
                OptionalInt.empty());
        return new Answer(Optional.of(result), "", Optional.empty(), Optional.empty(), List.of());
    }

    static void refuseWhatIsNotPure(Tool tool) {
        for (ModuleNode module :
                tool.getSpecProcessor().getSpecObj().getExternalModuleTable().getModuleNodes()) {
            if (OPAQUE.contains(module.getName().toString())) {
                throw new EngineRefusal("it uses the module " + module.getName());
            }
            if (!module.isStandard()) {
                for (OpDefNode definition : module.getOpDefs()) {
                    refuse(definition.getBody());
                }
            }
        }
    }

    private static void refuse(SemanticNode expression) {
        if (expression == null) {
            return;
        } else if (expression instanceof OpApplNode application
                && IMPURE.contains(application.getOperator().getName().toString())) {
            throw new EngineRefusal("it uses " + application.getOperator().getName() + ", at " + application);
        }
        SemanticNode[] parts = expression.getChildren();
        for (SemanticNode part : parts == null ? new SemanticNode[0] : parts) {
            refuse(part);
        }
    }

    /** The variables that the model's VIEW shows; all variables if there is no VIEW. */
    static Set<String> seen(Tool tool, TLCState state) {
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
