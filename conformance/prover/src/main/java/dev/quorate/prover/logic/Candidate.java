package dev.quorate.prover.logic;

import dev.quorate.checker.value.Fingerprint;
import dev.quorate.prover.logic.Term.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;

/**
 * The part of z3's latest model that makes its formulas true, as a candidate for a model of the quantified ones. Its
 * values are those of the terms that occur. Nothing here is trusted: it only guides the choice of instances.
 */
final class Candidate {
    static final long FALSE = 0;
    static final long TRUE = 1;

    /** The value of a function where no formula has applied it yet. A predicate is false there. */
    static final long UNKNOWN = Long.MIN_VALUE;

    /** A value, and the cheapest term that has it. */
    record Element(long value, Term term, int cost) {}

    private final Z3 z3;
    private final Map<Term, Universal> byName;
    private final ToIntFunction<Term> cost;
    private final Map<Term, Long> model = new HashMap<>();
    private final Set<Term> needed = new LinkedHashSet<>();
    private final List<Universal> universals = new ArrayList<>();

    /** The values of functions, by a hash of the function and its arguments. */
    private final Map<Long, Long> table = new HashMap<>();

    private final Map<Object, Map<Long, Element>> elements = new HashMap<>();
    private final Map<Sort, List<Element>> ranges = new HashMap<>();
    private final Map<Symbol, Element> assignment = new HashMap<>();
    private final ToLongFunction<Term> inModel = this::inModel;
    private final ToLongFunction<Term> here = this::value;
    private long work;

    Candidate(Z3 z3, List<Term> facts, Map<Term, Universal> byName, ToIntFunction<Term> cost) {
        this.z3 = z3;
        this.byName = byName;
        this.cost = cost;
        facts.forEach(this::need);
        work = 20L * needed.size();
    }

    /** Notes a term and the parts that its value depends on. Of a true disjunction, that is one part. */
    private void need(Term term) {
        if (!needed.add(term)) {
            return;
        }
        Universal universal = byName.get(term);
        if (universal != null) {
            universals.add(universal);
            universal.terms().forEach(this::need);
            universal.instances().forEach(this::need);
        } else if (term.kind() == Kind.IF) {
            need(term.operand(0));
            need(term.operand(inModel(term.operand(0)) == TRUE ? 1 : 2));
        } else if (term.kind() == Kind.OR ? inModel(term) == TRUE : term.kind() == Kind.AND && inModel(term) == FALSE) {
            need(reason(term));
        } else {
            term.operands().forEach(this::need);
            note(term);
        }
    }

    /** A part that decides a disjunction or a conjunction; if possible, one that is needed anyway. */
    private Term reason(Term junction) {
        Term first = null;
        for (Term part : junction.operands()) {
            if ((first == null || needed.contains(part)) && inModel(part) == inModel(junction)) {
                first = part;
                if (needed.contains(part)) {
                    break;
                }
            }
        }
        return first;
    }

    private void note(Term term) {
        if (isApplication(term)) {
            table.put(key(term, inModel), inModel(term));
        }
        if (term.sort() != Sort.BOOL) {
            Element element = new Element(inModel(term), term, cost.applyAsInt(term));
            elements.computeIfAbsent(term.sort().key(), any -> new LinkedHashMap<>())
                    .merge(element.value(), element, (old, now) -> now.cost() < old.cost() ? now : old);
        }
    }

    private static boolean isApplication(Term term) {
        return term.kind() == Kind.APPLICATION || term.kind() == Kind.MEMBER || term.kind() == Kind.SIZE;
    }

    private static long key(Term application, ToLongFunction<Term> values) {
        long key = application.function().hashCode();
        for (Term operand : application.operands()) {
            long value = values.applyAsLong(operand);
            if (value == UNKNOWN) {
                return UNKNOWN;
            }
            key = Fingerprint.pair(key, value);
        }
        return key;
    }

    private long inModel(Term term) {
        Long value = model.get(term);
        if (value == null) {
            value = isApplication(term) || (term.isLiteral() && term.sort() == Sort.STRING)
                    ? z3.value(term)
                    : computed(term, inModel);
            model.put(term, value);
        }
        return value;
    }

    /** The formulas with "for all" that must hold here. */
    List<Universal> universals() {
        return universals;
    }

    /** All terms of a sort that occur. */
    List<Term> terms(Sort sort) {
        return needed.stream()
                .filter(each -> each.sort().key().equals(sort.key()))
                .toList();
    }

    /** The values of a sort, the cheapest first. */
    List<Element> range(Sort sort) {
        return ranges.computeIfAbsent(
                sort,
                any -> sort == Sort.BOOL
                        ? List.of(new Element(FALSE, Term.FALSE, 0), new Element(TRUE, Term.TRUE, 0))
                        : elements.getOrDefault(sort.key(), Map.of()).values().stream()
                                .sorted(Comparator.comparingInt(Element::cost))
                                .toList());
    }

    /** Gives a variable a value, and returns the one that it had; null for none. */
    Element assign(Term variable, Element element) {
        return assignment.put(variable.symbol(), element);
    }

    /** The value of a term, with the values that its variables were given. */
    long value(Term term) {
        work++;
        if (term.isQuantifier()) {
            return quantified(term);
        } else if (term.kind() == Kind.SET_OF) {
            return setLike(term);
        } else if (term.operands().isEmpty()) {
            Element element = term.isLiteral() ? null : assignment.get(term.symbol());
            return element == null ? inModel(term) : element.value();
        } else if (!isApplication(term)) {
            return computed(term, here);
        }
        long key = key(term, here);
        return key == UNKNOWN ? UNKNOWN : table.getOrDefault(key, term.sort() == Sort.BOOL ? FALSE : UNKNOWN);
    }

    /** A set that occurs, and has the same elements. */
    private long setLike(Term described) {
        Term variable = described.operand(0);
        for (Element set : range(described.sort())) {
            if (value(variable.isIn(set.term()).isEqualTo(described.operand(1)).forAll(List.of(variable))) == TRUE) {
                return set.value();
            }
        }
        return UNKNOWN;
    }

    private long quantified(Term formula) {
        Term variable = formula.operand(0);
        long neutral = formula.kind() == Kind.FORALL ? TRUE : FALSE;
        long result = neutral;
        Element outer = assign(variable, null);
        for (Element element : range(variable.sort())) {
            assign(variable, element);
            long value = value(formula.operand(1));
            result = value == neutral ? result : value;
            if (result == TRUE - neutral) {
                break;
            }
        }
        assign(variable, outer);
        return result;
    }

    private static long computed(Term term, ToLongFunction<Term> values) {
        if (term.isLiteral()) {
            return term.sort() == Sort.INT ? term.number() : term.isTrue() ? TRUE : FALSE;
        } else if (term.kind() == Kind.AND || term.kind() == Kind.OR) {
            long neutral = term.kind() == Kind.AND ? TRUE : FALSE;
            long result = neutral;
            for (int i = 0; i < term.operands().size() && result != TRUE - neutral; i++) {
                long value = values.applyAsLong(term.operand(i));
                result = value == neutral ? result : value;
            }
            return result;
        }
        long first = values.applyAsLong(term.operand(0));
        if (first == UNKNOWN || term.kind() == Kind.NOT) {
            return first == UNKNOWN ? UNKNOWN : TRUE - first;
        }
        long second = values.applyAsLong(term.operand(term.kind() == Kind.IF && first == FALSE ? 2 : 1));
        return second == UNKNOWN
                ? UNKNOWN
                : switch (term.kind()) {
                    case EQUAL -> first == second ? TRUE : FALSE;
                    case AT_MOST -> first <= second ? TRUE : FALSE;
                    case PLUS -> first + second;
                    case MINUS -> first - second;
                    case TIMES -> first * second;
                    case QUOTIENT -> Math.floorDiv(first, second);
                    default -> second;
                };
    }

    /** A measure of the effort so far that does not depend on the machine: about the number of evaluated terms. */
    long work() {
        return work;
    }
}
