package dev.quorate.checker.compiler.code;

import static dev.quorate.checker.compiler.code.Slot.RUN;
import static dev.quorate.checker.compiler.code.Slot.STATE;
import static dev.quorate.checker.compiler.code.Slot.STEP;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides which results a program keeps. Both kinds follow from what a term reads:
 *
 * <ul>
 *   <li>A term that is used twice, or in a loop that it does not depend on, gets a <i>cell</i> of the frame. The cell
 *       belongs to the innermost slot that the term reads, and is emptied whenever that is bound. This is all there is
 *       to lazy arguments, LET, and constants.
 *   <li>A term that costs much and reads little gets a {@link Memo}.
 * </ul>
 */
final class Plan {
    private static final int LEAST_FOR_A_CELL = 3;
    private static final int LOOKUP = 8;
    private static final int MOST_COST = 10_000;

    /** The guess for the length of a loop. */
    private static final int ROUNDS = 3;

    final List<Term> roots;
    final Map<Routine, Term> bodies = new LinkedHashMap<>();

    /** The owner of each term's cell. */
    final Map<Term, Slot> cells = new LinkedHashMap<>();

    /** The keys of each term's memo. */
    final Map<Term, List<Term>> memos = new LinkedHashMap<>();

    private final Slot changed;

    private final @Nullable Merger merger;
    private final Map<Term, Integer> uses = new HashMap<>();
    private final Map<Term, Integer> costs = new HashMap<>();
    private final Set<Term> visited = new HashSet<>();

    /** @param isPlain whether terms stay as they are written, and get no memos */
    Plan(List<Term> terms, Variables variables, boolean isPlain) {
        changed = variables.changed();
        merger = isPlain ? null : new Merger();
        roots = terms.stream().map(this::merged).toList();
        roots.forEach(this::count);
        if (merger != null) {
            Keys keys = new Keys(merger, this::body, changed);
            roots.forEach(root -> placeMemos(root, keys, null));
            new ArrayList<>(memos.values()).forEach(paths -> paths.forEach(this::count));
            visited.clear();
        }
        for (Term root : roots) {
            placeCells(root, root.reads().has(Slot.Kind.NEXT) ? STEP.age : STATE.age);
        }
    }

    private Term merged(Term term) {
        return merger == null ? term : merger.merge(term);
    }

    Term body(Routine routine) {
        return bodies.computeIfAbsent(routine, _ -> merged(routine.body()));
    }

    private void count(Term term) {
        if (uses.merge(term, 1, Integer::sum) == 1) {
            term.operands.forEach(this::count);
            if (term.target instanceof Routine routine && !bodies.containsKey(routine)) {
                count(body(routine));
            }
        }
    }

    private boolean isShared(Term term) {
        return uses.getOrDefault(term, 0) > 1;
    }

    /** A guess of the nanoseconds that an evaluation takes. */
    int cost(Term term) {
        Integer known = costs.get(term);
        if (known != null) {
            return known;
        }
        int parts = 0;
        for (Term operand : term.operands) {
            // Others pay for a shared part, too. A constant is computed once.
            parts +=
                    operand.reads().slots().isEmpty() ? 0 : isShared(operand) ? (cost(operand) + 1) / 2 : cost(operand);
        }
        int own = switch (term.op) {
            case PRIMITIVE ->
                term.primitive().cost + (term.primitive().form == Primitive.Form.STACK ? term.operands.size() : 0);
            case HOST -> 100;
            case CALL ->
                term.target instanceof Routine routine && !routine.isRecursive() ? 10 + cost(body(routine)) : 150;
            case ALL, SOME, ANY, CHOOSE, FOLD -> 8 + ROUNDS * cost(term.operands.getLast());
            case FILTER, MAP, FUNCTION -> 35 + ROUNDS * cost(term.operands.getLast());
            case ASSIGN, LET -> 1;
            default -> 0;
        };
        costs.put(term, Math.min(MOST_COST, parts + own));
        return Math.min(MOST_COST, parts + own);
    }

    /** The cost of a lookup. */
    static int price(Iterable<Term> keys) {
        int price = LOOKUP;
        for (Term path : keys) {
            price += 1 + 2 * Keys.depth(path);
        }
        return price;
    }

    /** @param outer the keys of the memo around the term. Another one with the same keys would never hit */
    private void placeMemos(Term term, Keys keys, @Nullable Set<Term> outer) {
        if (!visited.add(term)) {
            return;
        }
        Set<Term> inner = isShared(term) ? null : outer;
        // Skipping a conjunct is cheaper than looking it up.
        boolean skips = term.op == Op.IF && term.operands.getFirst().reads().has(changed);
        boolean isCandidate =
                !term.reads().has(Slot.Kind.MARK) && !skips && term.op != Op.TRY && term.target != Primitive.IS_SAME;
        if (isCandidate && cost(term) > 2 * LOOKUP) {
            Set<Term> paths = keys.of(term);
            if (!paths.isEmpty() && !paths.equals(inner) && cost(term) > price(paths) * 3 / 2) {
                memos.put(term, List.copyOf(paths));
                inner = paths;
            }
        }
        for (Term operand : term.operands) {
            placeMemos(operand, keys, inner);
        }
        if (term.target instanceof Routine routine) {
            placeMemos(body(routine), keys, term.operands.isEmpty() ? inner : null);
        }
    }

    /** @param pace the age of the youngest owner whose binding leads to another evaluation of the term */
    private void placeCells(Term term, long pace) {
        if (!visited.add(term)) {
            return;
        }
        Reads reads = term.reads();
        Slot owner = ownerOf(reads);
        boolean isRepeated = isShared(term) || owner.age < pace;
        boolean isWorthIt = term.op == Op.ONCE
                ? term.number == 1 || isShared(term)
                : !reads.has(Slot.Kind.MARK) && term.op != Op.TRY && cost(term) >= LEAST_FOR_A_CELL;
        long inner = isShared(term) && reads.has(Slot.ASSIGNS) ? Long.MAX_VALUE : pace;
        if (isRepeated && isWorthIt && !reads.has(Slot.Kind.OPEN)) {
            cells.put(term, owner);
            inner = owner.age;
        }
        for (Term key : memos.getOrDefault(term, List.of())) {
            placeCells(key, inner);
        }
        for (int i = 0; i < term.operands.size(); i++) {
            boolean isBody = term.op.isLoop() && i == term.operands.size() - 1;
            placeCells(term.operands.get(i), isBody ? Math.max(inner, term.slots.getFirst().age) : inner);
        }
        if (term.target instanceof Routine routine) {
            placeCells(body(routine), routine.parameters.getFirst().age);
        }
    }

    private static Slot ownerOf(Reads reads) {
        Slot owner = RUN;
        for (Slot slot : reads.slots()) {
            Slot its = switch (slot.kind) {
                case NOW -> STATE;
                case NEXT -> STEP;
                case BOUND, ARGUMENT -> slot;
                case MARK -> slot == STATE || slot == STEP ? slot : RUN;
                case OPEN, ROUTINE -> RUN;
            };
            owner = its.age > owner.age ? its : owner;
        }
        return owner;
    }
}
