package dev.quorate.checker.compiler.search;

import dev.quorate.checker.compiler.code.Program;
import dev.quorate.checker.compiler.code.Slot;
import dev.quorate.checker.compiler.code.Term;
import dev.quorate.checker.compiler.front.Spec;
import dev.quorate.checker.compiler.front.Translation;
import dev.quorate.checker.compiler.liveness.Formula;
import dev.quorate.checker.compiler.liveness.Liveness;
import dev.quorate.checker.compiler.liveness.Liveness.Lasso;
import dev.quorate.checker.compiler.search.Problem.Found;
import dev.quorate.checker.compiler.values.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Checks the liveness properties of a model, in the graph that a search has found so far. */
final class Cycles {
    private final Translation model;
    private final Spec spec;
    private final Graph graph;
    private final Options options;
    private final List<Term> atoms;
    private @Nullable Program program;
    private boolean hasFairBehaviour = true;

    Cycles(Translation model, Graph graph, Options options) {
        this.model = model;
        this.graph = graph;
        this.options = options;
        spec = model.spec();
        List<Term> all = new ArrayList<>();
        model.fairness().forEach(formula -> formula.addAtoms(all));
        model.liveness().values().forEach(formulas -> formulas.forEach(formula -> formula.addAtoms(all)));
        atoms = all.stream().distinct().toList();
    }

    /** Known after {@link #findInAll}. */
    boolean hasFairBehaviour() {
        return hasFairBehaviour;
    }

    /** A formula that asks about the search, as one with {@code TLCGet("queue")} does, has no value for a state that waits. */
    Optional<Found> find() {
        return atoms.stream().anyMatch(atom -> atom.reads().has(Slot.STATEFUL)) ? Optional.empty() : find(false);
    }

    /** The same when the search has ended. */
    Optional<Found> findInAll() {
        return find(true);
    }

    private Optional<Found> find(boolean isWhole) {
        if (model.liveness().isEmpty() || graph.size() == 0) {
            return Optional.empty();
        } else if (isWhole) {
            options.progress().accept("looking for a cycle that violates a temporal property");
        }
        if (program == null) {
            program = spec.program(atoms, options.checksAll() ? Program.Mode.COMPILED : Program.Mode.TIERED);
        }
        Optional<Found> found = find(program, isWhole);
        if (found.isEmpty() || found.get().problem() instanceof Problem.Cycle || model.isSequential()) {
            return found;
        }
        return find(spec.program(atoms, Program.Mode.PLAIN), isWhole);
    }

    private Optional<Found> find(Program code, boolean isWhole) {
        Liveness liveness = new Liveness(graph, model.fairness(), code.newMachine(spec.values()), atoms);
        try {
            for (Map.Entry<String, List<Formula>> property : model.liveness().entrySet()) {
                Optional<Lasso> lasso = liveness.violating(Formula.and(property.getValue()));
                if (lasso.isPresent()) {
                    List<int[]> trace = lasso.get()
                            .states()
                            .intStream()
                            .mapToObj(graph.states::get)
                            .toList();
                    return Optional.of(new Found(
                            new Problem.Cycle(property.getKey(), lasso.get().loop()), trace, false));
                }
            }
            hasFairBehaviour = !isWhole || liveness.hasFairBehaviour();
            return Optional.empty();
        } catch (Failure | StackOverflowError e) {
            spec.values().popTo(0);
            List<int[]> path = graph.keptPathTo(liveness.lastState());
            return Optional.of(new Found(Problem.of(e), path, false));
        } finally {
            graph.unload();
        }
    }
}
