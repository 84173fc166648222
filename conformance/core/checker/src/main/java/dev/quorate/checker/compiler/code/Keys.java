package dev.quorate.checker.compiler.code;

import dev.quorate.checker.compiler.syntax.Place;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Finds the <i>paths</i> whose values determine that of a term. A path is a slot, or a part of one such as {@code
 * nodes[n].log}. As a term, it never fails. A term that reads only one node has far fewer keys than there are states.
 */
final class Keys {
    private static final int MOST_PATHS = 8;

    /** It tells which conjuncts need no evaluation. So it changes no value, and is no key. */
    private final Slot changed;

    private final Merger merger;
    private final Function<Routine, Term> bodies;
    private final Map<Term, Set<Term>> paths = new HashMap<>();

    Keys(Merger merger, Function<Routine, Term> bodies, Slot changed) {
        this.changed = changed;
        this.merger = merger;
        this.bodies = bodies;
    }

    /** Few paths that determine a term without marks. */
    Set<Term> of(Term term) {
        Set<Term> known = paths.get(term);
        if (known == null) {
            known = fewer(find(term));
            paths.put(term, known);
        }
        return known;
    }

    /** The number of steps that it takes to evaluate a path. */
    static int depth(Term path) {
        return path.operands.isEmpty() ? 0 : 1 + depth(base(path)) + depth(index(path));
    }

    private Set<Term> find(Term term) {
        Set<Term> found = new LinkedHashSet<>();
        Term path = asPath(term);
        if (path != null) {
            add(found, path, List.of(changed));
            return found;
        }
        for (int i = 0; i < term.operands.size(); i++) {
            List<Slot> bound = term.op.binds() && i == term.operands.size() - 1 ? term.slots : List.of();
            for (Term each : of(term.operands.get(i))) {
                add(found, each, bound);
            }
        }
        if (term.target instanceof Routine routine && !routine.isRecursive()) {
            of(bodies.apply(routine)).forEach(each -> add(found, each, routine.parameters));
        } else if (term.target instanceof Routine routine) {
            addSlots(found, routine.reads().resolved().slots());
        } else if (!term.op.binds()) {
            addSlots(found, term.slots);
        }
        return found;
    }

    private void addSlots(Set<Term> found, List<Slot> slots) {
        for (Slot slot : slots) {
            if (slot.kind != Slot.Kind.MARK) {
                found.add(key(slot));
            }
        }
    }

    private Term key(Slot slot) {
        return merger.merge(new Term(Op.KEY, 0, null, List.of(slot), List.of(), Place.NOWHERE));
    }

    private @Nullable Term asPath(Term term) {
        if (term.isLeaf()) {
            return term.isConstant() ? term : key(term.slots.getFirst());
        } else if (term.target != Primitive.APPLY) {
            return null;
        }
        Term base = asPath(base(term));
        Term index = base == null || base.isConstant() ? null : asPath(index(term));
        return base == null || index == null
                ? null
                : merger.merge(Term.primitive(Primitive.PEEK, Place.NOWHERE, base, index));
    }

    /** Adds a path, or those of its parts that do not depend on bound slots. */
    private static void add(Set<Term> found, Term path, List<Slot> bound) {
        if (bound.isEmpty() || path.reads().areAll(slot -> !bound.contains(slot))) {
            if (!path.isConstant()) {
                found.add(path);
            }
        } else if (!path.operands.isEmpty()) {
            add(found, base(path), bound);
            add(found, index(path), bound);
        }
    }

    private static Set<Term> fewer(Set<Term> all) {
        for (Term cut = toCut(all); cut != null; cut = toCut(all)) {
            all.remove(cut);
            add(all, base(cut), List.of());
            add(all, index(cut), List.of());
        }
        return all;
    }

    /** A path that its base can stand for: the base is there anyway, or has several parts there, or all are too many. */
    private static @Nullable Term toCut(Set<Term> all) {
        Term deepest = null;
        for (Term path : all) {
            if (path.operands.isEmpty()) {
                continue;
            }
            int siblings = 0;
            for (Term other : all) {
                siblings += !other.operands.isEmpty() && base(other) == base(path) ? 1 : 0;
            }
            if (siblings >= (isVariable(base(path)) ? 4 : 3) || hasPrefixIn(path, all)) {
                return path;
            }
            deepest = deepest == null || depth(path) > depth(deepest) ? path : deepest;
        }
        return all.size() > MOST_PATHS ? deepest : null;
    }

    private static boolean hasPrefixIn(Term path, Set<Term> all) {
        return !path.operands.isEmpty() && (all.contains(base(path)) || hasPrefixIn(base(path), all));
    }

    private static boolean isVariable(Term path) {
        return path.op == Op.KEY && path.slots.getFirst().index >= 0;
    }

    private static Term base(Term path) {
        return path.operands.get(0);
    }

    private static Term index(Term path) {
        return path.operands.get(1);
    }
}
