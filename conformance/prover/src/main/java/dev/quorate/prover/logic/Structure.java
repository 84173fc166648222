package dev.quorate.prover.logic;

import dev.quorate.checker.value.Value;
import java.io.Serial;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.LongStream;

/**
 * A finite interpretation of sorts and of some symbols. It evaluates formulas, and writes out their quantifiers so
 * that the solver can look for values of the other symbols.
 *
 * <p>Integers range over a window only. So a formula may have another value here than in TLA+, and no proof rests on a
 * structure.
 */
public final class Structure {
    /** Beyond this distance from 0, the window has only the integers that were added, and none between them. */
    private static final int DENSE = 32;

    /** The most values of a sort whose subsets are still listed. */
    private static final int MOST_ELEMENTS = 16;

    private static final int MOST_ASSIGNMENTS = 200_000;

    /** A structure is too large to work with. */
    static final class TooLarge extends Refusal {
        @Serial
        private static final long serialVersionUID = 1L;

        TooLarge() {
            super("the model is too large for the search for examples; give its constants smaller values");
        }
    }

    private long workLeft = Long.MAX_VALUE;

    private final Map<Symbol, Map<List<Value>, Value>> tables = new HashMap<>();
    private final Map<Symbol, Function<List<Value>, Value>> computed = new HashMap<>();
    private final Map<Object, Set<Value>> carriers = new HashMap<>();
    private final Map<Object, List<Term>> ranges = new HashMap<>();

    private boolean hasGuessed;

    /** Whether a value was needed that TLC could not compute, or was not asked for. */
    public boolean hasGuessed() {
        return hasGuessed;
    }

    /** Interprets a function. It is false or 0, or has the first value of its sort, wherever {@link #put} says nothing. */
    public void know(Symbol symbol) {
        tables.putIfAbsent(symbol, new HashMap<>());
    }

    /** Gives a function one of its values. */
    public void put(Symbol symbol, List<Value> arguments, Value result) {
        know(symbol);
        tables.get(symbol).put(List.copyOf(arguments), result);
        for (int i = 0; i < arguments.size(); i++) {
            add(symbol.parameters().get(i), arguments.get(i));
        }
        add(symbol.result(), result);
    }

    /** Interprets a function whose values are computed when they are needed. */
    public void compute(Symbol symbol, Function<List<Value>, Value> function) {
        know(symbol);
        computed.put(symbol, function);
    }

    /** Lets the quantifiers over a sort include a value. */
    public void add(Sort sort, Value value) {
        if (sort.element().isPresent()) {
            ((Value.SetValue) value)
                    .elements()
                    .forEach(each -> add(sort.element().get(), each));
        } else if (sort == Sort.INT && !(value instanceof Value.Int)) {
            throw new ClassCastException(value + " is no integer");
        } else if (carriers.computeIfAbsent(sort.key(), any -> new LinkedHashSet<>())
                .add(value)) {
            ranges.clear();
        }
    }

    /** Gives some values to an opaque sort, unless it has any. */
    void populate(Sort sort, int count) {
        if (sort.isOpaque() && !carriers.containsKey(sort.key())) {
            LongStream.range(0, count).forEach(i -> add(sort, Value.model("e" + (i + 1))));
        }
        sort.element().ifPresent(element -> populate(element, count));
    }

    /** The values over which a quantifier ranges. Integers reach one beyond those that were added. */
    public List<Term> range(Sort sort) {
        if (!ranges.containsKey(sort.key())) {
            ranges.put(
                    sort.key(),
                    values(sort).stream().map(each -> Term.of(each, sort)).toList());
        }
        return ranges.get(sort.key());
    }

    private List<Value> values(Sort sort) {
        Set<Value> carrier = carriers.getOrDefault(sort.key(), Set.of());
        if (sort == Sort.BOOL) {
            return List.of(Value.of(false), Value.of(true));
        } else if (sort == Sort.INT) {
            long[] numbers = carrier.stream()
                    .mapToLong(each -> ((Value.Int) each).value())
                    .toArray();
            long least = Math.min(0, LongStream.of(numbers).min().orElse(0));
            long greatest = LongStream.of(numbers).max().orElse(0) + 1;
            return LongStream.concat(
                            LongStream.rangeClosed(Math.max(least, -DENSE), Math.min(greatest, DENSE)),
                            LongStream.concat(LongStream.of(numbers), LongStream.of(greatest)))
                    .distinct()
                    .sorted()
                    .mapToObj(Value::of)
                    .toList();
        } else if (sort.element().isPresent()) {
            if (values(sort.element().get()).size() > MOST_ELEMENTS) {
                throw new TooLarge();
            }
            List<Value> subsets = new ArrayList<>(List.of(Value.set(List.of())));
            for (Value element : values(sort.element().get())) {
                for (Value subset : List.copyOf(subsets)) {
                    List<Value> more = new ArrayList<>(((Value.SetValue) subset).elements());
                    more.add(element);
                    subsets.add(Value.set(more));
                }
            }
            return Collections.unmodifiableList(subsets);
        }
        return carrier.isEmpty()
                ? List.of(Value.model("nothing"))
                : carrier.stream().sorted(Comparator.comparing(Value::toString)).toList();
    }

    /** All ways to give values to some variables, each with the values that other variables have already. */
    public List<Map<Term, Term>> assignments(List<Term> variables, Map<Term, Term> outer) {
        List<Map<Term, Term>> all = List.of(outer);
        for (Term variable : variables) {
            if ((long) all.size() * range(variable.sort()).size() > MOST_ASSIGNMENTS) {
                throw new TooLarge();
            }
            all = all.stream()
                    .flatMap(known -> range(variable.sort()).stream().map(value -> with(known, variable, value)))
                    .toList();
        }
        return all;
    }

    private static Map<Term, Term> with(Map<Term, Term> assignment, Term variable, Term value) {
        Map<Term, Term> more = new HashMap<>(assignment);
        more.put(variable, value);
        return more;
    }

    /** The value of a term. Symbols that are not interpreted yet get the first value of their sort. */
    public Value valueOf(Term term, Map<Term, Term> assignment) {
        Term value = evaluate(term, assignment);
        if (!value.isLiteral()) {
            unknowns(List.of(value)).forEach(this::know);
        }
        return evaluate(value, Map.of()).value();
    }

    /** A term without quantifiers and interpreted symbols. It is a literal if all symbols are interpreted. */
    public Term evaluate(Term term, Map<Term, Term> assignment) {
        if (--workLeft < 0) {
            throw new TooLarge();
        }
        return switch (term.kind()) {
            case AND, OR -> junction(term.kind() == Term.Kind.AND, term.operands(), each -> evaluate(each, assignment));
            case FORALL, EXISTS ->
                junction(
                        term.kind() == Term.Kind.FORALL,
                        range(term.operand(0).sort()),
                        value -> evaluate(term.operand(1), with(assignment, term.operand(0), value)));
            case APPLICATION ->
                assignment.containsKey(term)
                        ? assignment.get(term)
                        : applied(term.map(each -> evaluate(each, assignment)));
            case SIZE -> size(term.operand(0), assignment);
            case MEMBER -> applied(term.map(each -> evaluate(each, assignment)));
            default -> term.map(each -> evaluate(each, assignment));
        };
    }

    private Term size(Term set, Map<Term, Term> assignment) {
        Term size = Term.of(0);
        for (Term element : range(set.sort().element().orElseThrow())) {
            Term isElement = set.binds()
                    ? evaluate(set.operand(1), with(assignment, set.operand(0), element))
                    : evaluate(element.isIn(set), assignment);
            size = size.plus(isElement.select(Term.of(1), Term.of(0)));
        }
        return size;
    }

    /** Limits the number of terms that are evaluated from now on. */
    void limit(long work) {
        workLeft = work;
    }

    /** A formula without quantifiers. If it holds for all values of its constants, the given one holds beyond the window, too. */
    Term strengthened(Term formula, Map<Term, Term> assignment) {
        Term.Kind kind = formula.kind();
        if (!needsAllIntegers(formula)) {
            return evaluate(formula, assignment);
        } else if (kind == Term.Kind.AND || kind == Term.Kind.OR) {
            return junction(kind == Term.Kind.AND, formula.operands(), each -> strengthened(each, assignment));
        } else if (!formula.isQuantifier()) {
            return Term.FALSE;
        }
        Term variable = formula.operand(0);
        Function<Term, Term> body = value -> strengthened(formula.operand(1), with(assignment, variable, value));
        if (kind == Term.Kind.EXISTS || !isOfIntegers(variable.sort())) {
            return junction(kind == Term.Kind.FORALL, range(variable.sort()), body);
        }
        return variable.sort() == Sort.INT ? body.apply(Symbol.variable(Sort.INT)) : Term.FALSE;
    }

    private static boolean needsAllIntegers(Term term) {
        return (term.binds() && isOfIntegers(term.operand(0).sort()))
                || term.operands().stream().anyMatch(Structure::needsAllIntegers);
    }

    private static boolean isOfIntegers(Sort sort) {
        return sort == Sort.INT
                || sort.element().filter(Structure::isOfIntegers).isPresent();
    }

    /** Whether a formula may apply an operator to all integers. TLC computes it only for those in the window. */
    public boolean isPartial(Term formula) {
        return needsAllIntegers(formula) && usesOperator(formula);
    }

    private boolean usesOperator(Term term) {
        return (term.kind() == Term.Kind.APPLICATION
                        && computed.containsKey(term.symbol())
                        && term.symbol().parameters().contains(Sort.INT))
                || term.operands().stream().anyMatch(this::usesOperator);
    }

    private static Term junction(boolean isAnd, List<Term> parts, Function<Term, Term> evaluate) {
        List<Term> all = new ArrayList<>();
        for (Term part : parts) {
            Term value = evaluate.apply(part);
            if (value.equals(Term.of(!isAnd))) {
                return value;
            }
            all.add(value);
        }
        return isAnd ? Term.and(all) : Term.or(all);
    }

    /** Looks up an application. For an operand that the solver is to choose, it goes through the cases. */
    private Term applied(Term term) {
        if (term.kind() != Term.Kind.MEMBER
                && (term.kind() != Term.Kind.APPLICATION || !tables.containsKey(term.symbol()))) {
            return term;
        }
        for (Term open : term.operands()) {
            if (!open.isLiteral()) {
                hasGuessed |= open.sort() == Sort.INT
                        && term.kind() == Term.Kind.APPLICATION
                        && computed.containsKey(term.symbol());
                Term cases = open.sort() == Sort.INT ? someValue(term.sort()) : null;
                for (Term value : range(open.sort())) {
                    Term then = applied(term.map(each -> each.equals(open) ? value : each));
                    cases = cases == null ? then : open.isEqualTo(value).select(then, cases);
                }
                return cases;
            }
        }
        List<Value> arguments = term.operands().stream().map(Term::value).toList();
        Value result =
                tables.get(term.symbol()).computeIfAbsent(arguments, computed.getOrDefault(term.symbol(), any -> null));
        hasGuessed |= result == null && computed.containsKey(term.symbol());
        return result == null ? someValue(term.sort()) : Term.of(result, term.sort());
    }

    /** The value where a table says nothing. Unlike the least integer, 0 fits the usual type. */
    private Term someValue(Sort sort) {
        return sort == Sort.INT ? Term.of(0) : range(sort).get(0);
    }

    /** Gives a value of its range to a function that is applied to literals. The ranges stay as they are. */
    void fill(Term application, Term value) {
        know(application.symbol());
        tables.get(application.symbol())
                .put(application.operands().stream().map(Term::value).toList(), value.value());
    }

    /**
     * The free symbols of some formulas that are not interpreted yet. Their strings and negative numbers, such
     * as -1 for "none", join the ranges.
     */
    public List<Symbol> unknowns(List<Term> formulas) {
        Set<Symbol> unknowns = new LinkedHashSet<>();
        formulas.forEach(formula -> collect(formula, Set.of(), unknowns));
        return List.copyOf(unknowns);
    }

    private void collect(Term term, Set<Term> outer, Set<Symbol> unknowns) {
        Set<Term> bound = outer;
        if (term.binds()) {
            bound = new HashSet<>(outer);
            bound.add(term.operand(0));
        } else if (term.isLiteral() && (term.sort() == Sort.STRING || (term.sort() == Sort.INT && term.number() < 0))) {
            add(term.sort(), term.value());
        } else if (term.kind() == Term.Kind.APPLICATION
                && !bound.contains(term)
                && !tables.containsKey(term.symbol())
                && unknowns.add(term.symbol())) {
            term.symbol().axioms().forEach(axiom -> collect(axiom, Set.of(), unknowns));
        }
        for (Term operand : term.operands()) {
            collect(operand, bound, unknowns);
        }
    }
}
