package dev.quorate.checker.compiler.liveness;

import dev.quorate.checker.compiler.liveness.Formula.Always;
import dev.quorate.checker.compiler.liveness.Formula.Eventually;
import dev.quorate.checker.compiler.values.Failure;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * An automaton for the behaviours that satisfy a formula, after Couvreur, "On-the-fly verification of linear temporal
 * logic" (1999). A node is a set of obligations; node 0 is the formula. A move reads one step. A run is accepted unless
 * it puts off some {@code <>P} for ever.
 */
final class Tableau {
    private static final int MOST_MOVES = 100_000;

    /** For each node. */
    final List<List<Move>> moves = new ArrayList<>();

    /** All {@code <>P} that some move puts off. */
    final Set<Formula> promises = new LinkedHashSet<>();

    private final List<Set<Formula>> nodes = new ArrayList<>();
    private final Map<Set<Formula>, Integer> numbers = new HashMap<>();
    private int size;

    /** @param label what the step must satisfy */
    record Move(Formula label, int target, Set<Formula> putOff) {}

    /** A move while it is put together. */
    private record Draft(
            List<Formula> open, Set<Formula> seen, List<Formula> label, Set<Formula> later, Set<Formula> putOff) {
        Draft with(Formula formula) {
            Draft copy = new Draft(
                    new ArrayList<>(open),
                    new LinkedHashSet<>(seen),
                    new ArrayList<>(label),
                    new LinkedHashSet<>(later),
                    new LinkedHashSet<>(putOff));
            copy.open.add(formula);
            return copy;
        }
    }

    Tableau(Formula formula) {
        numberOf(new LinkedHashSet<>(formula.conjuncts()));
        for (int node = 0; node < nodes.size(); node++) {
            Set<Move> found = new LinkedHashSet<>();
            expand(
                    new Draft(new ArrayList<>(nodes.get(node)), Set.of(), List.of(), Set.of(), Set.of())
                            .with(Formula.And.TRUE),
                    found);
            moves.add(List.copyOf(found));
        }
    }

    int size() {
        return nodes.size();
    }

    private int numberOf(Set<Formula> obligations) {
        return numbers.computeIfAbsent(obligations, _ -> {
            nodes.add(obligations);
            return nodes.size() - 1;
        });
    }

    private void expand(Draft draft, Set<Move> found) {
        while (!draft.open.isEmpty()) {
            Formula formula = draft.open.removeFirst();
            if (!draft.seen.add(formula)) {
                continue;
            }
            if (!formula.isTemporal()) {
                draft.label.add(formula);
            } else if (formula instanceof Formula.And) {
                draft.open.addAll(formula.parts());
            } else if (formula instanceof Always(Formula part)) {
                draft.open.add(part);
                draft.later.add(formula);
            } else if (formula instanceof Eventually(Formula part)) {
                expand(draft.with(part), found);
                draft.later.add(formula);
                draft.putOff.add(formula);
            } else {
                formula.parts().forEach(part -> expand(draft.with(part), found));
                return;
            }
        }
        if (++size > MOST_MOVES) {
            throw Failure.unsupported("a temporal formula with this many cases");
        }
        promises.addAll(draft.putOff);
        found.add(new Move(Formula.and(draft.label), numberOf(draft.later), draft.putOff));
    }

    /** The nodes that an accepted run can visit again and again. */
    BitSet recurrent() {
        List<BitSet> reached = new ArrayList<>();
        for (int node = 0; node < size(); node++) {
            reached.add(new BitSet());
            reach(node, reached.getLast());
        }
        BitSet recurrent = new BitSet();
        for (int node = 0; node < size(); node++) {
            int home = node;
            List<Move> around = reached.get(home).stream()
                    .boxed()
                    .flatMap(from -> moves.get(from).stream())
                    .filter(move -> reached.get(move.target).get(home))
                    .toList();
            boolean keepsPromises = promises.stream()
                    .allMatch(promise -> around.stream().anyMatch(move -> !move.putOff.contains(promise)));
            recurrent.set(node, !around.isEmpty() && keepsPromises);
        }
        return recurrent;
    }

    private void reach(int node, BitSet reached) {
        if (!reached.get(node)) {
            reached.set(node);
            moves.get(node).forEach(move -> reach(move.target, reached));
        }
    }
}
