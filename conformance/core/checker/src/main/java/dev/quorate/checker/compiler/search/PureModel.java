package dev.quorate.checker.compiler.search;

import dev.quorate.checker.compiler.code.Program;
import dev.quorate.checker.compiler.code.Slot;
import dev.quorate.checker.compiler.code.Term;
import dev.quorate.checker.compiler.front.Spec;
import dev.quorate.checker.compiler.front.Translation;
import dev.quorate.checker.compiler.search.BlockEngine.Refusal;
import dev.quorate.checker.compiler.syntax.Modules.Assumption;
import dev.quorate.checker.compiler.values.Group;
import dev.quorate.checker.tlc.TlcMessages;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A model whose states can be expanded in any order, more than once, and on any machine. It refuses all others. */
final class PureModel {
    private static final String SEQUENTIAL =
            "it uses registers, random values, files or the progress of the search, which need the states in order";

    final Translation translation;
    final @Nullable Group group;

    private final Spec spec;
    private final List<String> lines = new ArrayList<>();

    /** How many of the lines were printed before any state was evaluated. */
    private final int firstLines;

    /** @param specs gives a spec that prints to a consumer */
    PureModel(Function<Consumer<String>, Spec> specs) {
        spec = specs.apply(lines::add);
        spec.modules().warnings().forEach(warning -> lines.add(TlcMessages.warning(warning)));
        if (!spec.configuration().all("POSTCONDITION").isEmpty()) {
            throw new Refusal("it has a POSTCONDITION");
        }
        for (Assumption assumption : spec.modules().assumptions()) {
            if (!spec.values().isTrue(evaluate(spec.assumption(assumption)))) {
                throw new Refusal("an assumption does not hold");
            }
        }
        translation = new Translation(spec);
        if (!translation.behaviours().hasNext()) {
            // There is nothing to search, so the user needs no reason.
            throw new Refusal("");
        } else if (!translation.liveness().isEmpty()) {
            throw new Refusal("it has a liveness property, which needs the whole graph in one place");
        } else if (translation.isSequential()) {
            throw new Refusal(SEQUENTIAL);
        }
        // One machine does not search a model whose ALIAS has an error.

        group = spec.configuration()
                .one("SYMMETRY")
                .map(name -> new Group(spec.values(), evaluate(spec.constant(name))))
                .orElse(null);
        spec.values().heap().pin();
        firstLines = lines.size();
        requirePure();
    }

    private int evaluate(Term constant) {
        if (constant.reads().has(Slot.STATEFUL)) {
            throw new Refusal(SEQUENTIAL);
        }
        return Program.evaluate(
                spec.values(),
                spec.variables(),
                constant,
                constant.hasEffect() ? Program.Mode.PLAIN : Program.Mode.TIERED);
    }

    /** The lines from before the first state, and those since the last call, which are then no reason to refuse. */
    List<String> takeLines() {
        List<String> all = List.copyOf(lines);
        lines.subList(firstLines, lines.size()).clear();
        return all;
    }

    /** Refuses the model for what its evaluations have done so far. A constant does not show where it comes from. */
    void requirePure() {
        if (spec.surroundings().hasReadMachine()) {
            throw new Refusal("it reads a file, a property or the environment, which may differ between machines");
        } else if (spec.surroundings().wasRandom()) {
            throw new Refusal(SEQUENTIAL);
        } else if (lines.size() > firstLines) {
            throw new Refusal("it prints during the search, and tasks would lose or repeat lines");
        }
    }
}
