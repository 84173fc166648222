package dev.quorate.prover.translation;

import dev.quorate.checker.value.Value;
import dev.quorate.prover.logic.Refusal;
import dev.quorate.prover.logic.Sort;
import dev.quorate.prover.logic.Symbol;
import dev.quorate.prover.logic.Term;
import dev.quorate.prover.spec.Expr;
import dev.quorate.prover.spec.Operator;
import dev.quorate.prover.spec.Spec;
import dev.quorate.prover.translation.SymbolicSet.Generator;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Evaluates the expressions of one spec on symbolic values. Its methods throw a {@link Refusal} for what it does not know. */
@SuppressWarnings("this-escape") // Its helpers only keep the reference for later.
public class Translator {
    private final Scope constant = new Scope(Map.of());
    private final Extrema extrema = new Extrema(this);
    private final Signature signature;

    public Translator(Spec spec) {
        signature = new Signature(spec, type -> set(type, constant));
    }

    public Signature signature() {
        return signature;
    }

    public Extrema extrema() {
        return extrema;
    }

    public Term formula(Expr expr, Scope scope) {
        return term(expr, scope, Sort.BOOL);
    }

    Term term(Expr expr, Scope scope, Sort sort) {
        return placed(expr, value(expr, scope), value -> value.as(sort));
    }

    SymbolicSet set(Expr expr, Scope scope) {
        return placed(expr, value(expr, scope), Symbolic::asSet);
    }

    SymbolicFunction function(Expr expr, Scope scope) {
        return placed(expr, value(expr, scope), Symbolic::asFunction);
    }

    private static <T> T placed(Expr expr, Symbolic value, Function<Symbolic, T> use) {
        try {
            return use.apply(value);
        } catch (Refusal e) {
            throw e.at(expr.place());
        }
    }

    public Symbolic value(Expr expr, Scope scope) {
        return scope.value(expr, home -> evaluate(expr, home));
    }

    /** The tests override this, to plant bugs. */
    protected Symbolic evaluate(Expr expr, Scope scope) {
        IntFunction<Symbolic> value = i -> value(expr.operand(i), scope);
        IntFunction<Term> number = i -> term(expr.operand(i), scope, Sort.INT);
        IntFunction<SymbolicSet> set = i -> set(expr.operand(i), scope);
        IntFunction<SymbolicFunction> function = i -> function(expr.operand(i), scope);
        UnaryOperator<Symbolic> body = element -> value(expr.operand(2), scope.with(expr.operand(0), element));
        Function<Symbolic, Term> condition = element -> condition(expr, scope, element);
        return switch (expr.operator()) {
            case LITERAL -> literal(expr.value());
            case VARIABLE -> scope.variable(expr.name());
            case BOUND -> scope.bound(expr);
            case CONSTANT -> constant(expr, expr.operands().size(), scope);
            case DEFINITION -> value.apply(0);
            case PROVIDED -> formula(expr.operand(0), scope).isFalse() ? Symbolic.Undefined.VALUE : value.apply(1);
            case IF, CASE ->
                Symbolic.select(formula(expr.operand(0), scope), () -> value.apply(1), () -> value.apply(2));

            case NOT -> Symbolic.of(formula(expr.operand(0), scope).not());
            case AND, OR -> Symbolic.of(junction(expr, scope));
            case EQUAL -> Symbolic.of(areEqual(value.apply(0), value.apply(1)));
            case FORALL -> Symbolic.of(set.apply(1).all(condition));
            case EXISTS -> Symbolic.of(extrema.exists(expr, scope));
            case CHOOSE -> choose(expr, scope);

            case AT_MOST -> Symbolic.of(number.apply(0).atMost(number.apply(1)));
            case PLUS -> Symbolic.of(number.apply(0).plus(number.apply(1)));
            case MINUS -> Symbolic.of(number.apply(0).minus(number.apply(1)));
            case TIMES -> Symbolic.of(number.apply(0).times(number.apply(1)));
            case QUOTIENT -> Symbolic.of(number.apply(0).dividedBy(number.apply(1)));
            case REMAINDER -> Symbolic.of(remainder(number.apply(0), number.apply(1)));
            case MAJORITY -> Symbolic.of(isMajority(expr.operand(0), expr.operand(1), scope));
            case CARDINALITY -> Symbolic.of(set.apply(0).count());
            case IS_FINITE -> Symbolic.of(isFinite(expr.operand(0), scope));
            case AT_MOST_ONE -> Symbolic.of(set.apply(0).all(one -> set.apply(0).all(one::isEqualTo)));

            case BOOLEANS -> SymbolicSet.of(List.of(Symbolic.of(Term.FALSE), Symbolic.of(Term.TRUE)));
            case NATURALS -> SymbolicSet.where(Sort.INT, Term.of(0)::atMost);
            case INTEGERS -> SymbolicSet.where(Sort.INT, any -> Term.TRUE);
            case RANGE -> SymbolicSet.range(number.apply(0), number.apply(1));
            case SET -> SymbolicSet.of(values(expr, scope));
            case IN -> Symbolic.of(set.apply(1).has(value.apply(0)));
            case SUBSET_OF -> Symbolic.of(set.apply(0).isSubsetOf(set.apply(1)));
            case UNION -> set.apply(0).union(set.apply(1));
            case INTERSECTION -> set.apply(0).filter(set.apply(1)::has);
            case DIFFERENCE -> set.apply(0).without(set.apply(1));
            case FILTER -> set.apply(1).filter(condition);
            case MAP -> set.apply(1).map(body);
            case FLATTEN -> set.apply(0).flatMap(Symbolic::asSet);
            case SUBSETS -> set.apply(0).subsets();
            case PRODUCT ->
                SymbolicSet.product(
                        values(expr, scope).stream().map(Symbolic::asSet).toList());
            case RECORDS -> records(fields(expr, set));
            case FUNCTIONS -> functions(any -> set.apply(0), set.apply(1));
            case SEQUENCES -> functions(sequence -> SymbolicSet.upTo(sequence.length()), set.apply(0));

            case RECORD -> new Symbolic.Fields(fields(expr, value));
            case TUPLE -> SymbolicFunction.tuple(values(expr, scope));
            case FUNCTION -> new SymbolicFunction(set.apply(1), body);
            case APPLY -> apply(value.apply(0), value.apply(1));
            case DOMAIN -> domain(value.apply(0));
            case EXCEPT -> except(expr, scope);
            case LENGTH -> Symbolic.of(function.apply(0).length());
            case CONCATENATION -> function.apply(0).concatenated(function.apply(1));
            case SUBSEQUENCE -> function.apply(0).subsequence(number.apply(1), number.apply(2));

            case PRIME -> value(expr.operand(0), scope.primed());
            case STUTTERING -> Symbolic.of(formula(expr.operand(2), scope).or(formula(expr.operand(0), scope)));
            case UNKNOWN, ALWAYS, LIVENESS, FAIRNESS -> throw new Refusal("the prover does not know " + expr.name());
        };
    }

    /** From equal elements alone, the solver would not see that two sets have the same majorities. */
    private Term areEqual(Symbolic one, Symbolic other) {
        return Stream.of(one, other)
                        .allMatch(each -> each instanceof SymbolicSet set
                                && signature.changingMajorities(set).isPresent())
                ? one.asSet().term().isEqualTo(other.asSet().term())
                : one.isEqualTo(other);
    }

    /** The body of a quantifier or the like, for one element. */
    Term condition(Expr binder, Scope scope, Symbolic element) {
        return formula(binder.operand(2), scope.with(binder.operand(0), element));
    }

    private static Symbolic literal(Value value) {
        return Symbolic.of(Term.of(value, value instanceof Value.Int ? Sort.INT : Sort.STRING));
    }

    private List<Symbolic> values(Expr list, Scope scope) {
        return list.operands().stream().map(each -> value(each, scope)).toList();
    }

    /** A constant operator, applied to its first arguments. */
    Symbolic constant(Expr expr, int arguments, Scope scope) {
        return arguments == 0
                ? signature.constant(expr)
                : apply(constant(expr, arguments - 1, scope), value(expr.operand(arguments - 1), scope));
    }

    /** It stops where the result is known, because the rest may be about a record of another kind. */
    private Term junction(Expr expr, Scope scope) {
        boolean isAnd = expr.is(Operator.AND);
        Term result = Term.of(isAnd);
        for (Expr operand : expr.operands()) {
            if (!result.equals(Term.of(!isAnd))) {
                result = isAnd ? result.and(formula(operand, scope)) : result.or(formula(operand, scope));
            }
        }
        return result;
    }

    Term isFinite(Expr set, Scope scope) {
        return signature.isFinite(set)
                ? Term.TRUE
                : Term.of(0).atMost(set(set, scope).count());
    }

    /** With a divisor that is not fixed, it is right within one turn of a ring. {@link Definedness} demands that. */
    private static Term remainder(Term number, Term divisor) {
        if (divisor.isLiteral()) {
            return number.minus(number.dividedBy(divisor).times(divisor));
        }
        return Term.of(0)
                .atMost(number)
                .select(divisor.atMost(number).select(number.minus(divisor), number), number.plus(divisor));
    }

    /** A subset is a majority if it contains one. Said so, the solver sees that it stays one as it grows. */
    private Term isMajority(Expr part, Expr whole, Scope scope) {
        SymbolicSet set = set(part, scope);
        Optional<SymbolicSet> known = signature.isFinite(whole)
                ? Optional.of(signature.majorities(whole))
                : signature.changingMajorities(set(whole, scope));
        if (known.isEmpty()) {
            return set.count()
                    .times(Term.of(2))
                    .atMost(set(whole, scope).count())
                    .not();
        }
        SymbolicSet majorities = known.get();
        return set.term() != null
                ? majorities.has(set)
                : majorities.some(each -> each.asSet().isSubsetOf(set));
    }

    /** The variables of the generators become constants. All that is known of them: they satisfy the condition. */
    private Symbolic choose(Expr expr, Scope scope) {
        if (!scope.isFixed(expr)) {
            throw new Refusal("the prover does not know a CHOOSE that depends on a quantified name");
        }
        Symbolic chosen = Symbolic.Undefined.VALUE;
        Term isGood = Term.FALSE;
        List<Term> constants = new ArrayList<>();
        for (Generator each : set(expr.operand(1), scope)
                .filter(element -> condition(expr, scope, element))
                .elements()) {
            Term isThis = constants.isEmpty() ? Term.TRUE : Symbol.variable(Sort.BOOL);
            Symbolic other = chosen;
            chosen = Symbolic.select(isThis, each::element, () -> other);
            isGood = isThis.select(each.guard(), isGood);
            constants.addAll(each.variables());
            constants.add(isThis);
        }
        Term axiom = extrema.isSatisfiable(expr, scope).implies(isGood);
        constants.stream()
                .filter(each -> !each.isLiteral())
                .forEach(each -> each.symbol().assume(axiom));
        return chosen;
    }

    private static <T> SortedMap<String, T> fields(Expr expr, IntFunction<T> operand) {
        SortedMap<String, T> fields = new TreeMap<>();
        for (int i = 0; i < expr.operands().size(); i += 2) {
            fields.put(expr.operand(i).name(), operand.apply(i + 1));
        }
        return fields;
    }

    private static SymbolicSet records(SortedMap<String, SymbolicSet> sets) {
        SymbolicSet all = SymbolicSet.of(List.of(new Symbolic.Fields(new TreeMap<>())));
        for (String name : sets.keySet()) {
            all = all.flatMap(begun -> sets.get(name).map(value -> with(begun, name, value)));
        }
        Function<Symbolic, Term> test = record -> record.asFields().keySet().equals(sets.keySet())
                ? Term.and(sets.keySet().stream()
                        .map(name -> sets.get(name).has(record.asFields().get(name)))
                        .toList())
                : Term.FALSE;
        return new SymbolicSet(all.generators(), test);
    }

    private static Symbolic with(Symbolic record, String name, Symbolic value) {
        SortedMap<String, Symbolic> fields = new TreeMap<>(record.asFields());
        fields.put(name, value);
        return new Symbolic.Fields(fields);
    }

    private static SymbolicSet functions(Function<SymbolicFunction, SymbolicSet> domain, SymbolicSet results) {
        return SymbolicSet.tested("functions or sequences", value -> {
            SymbolicFunction function = value.asFunction();
            return function.domain()
                    .isEqualTo(domain.apply(function))
                    .and(function.domain().all(argument -> results.has(function.apply(argument))));
        });
    }

    private static Symbolic apply(Symbolic function, Symbolic argument) {
        return function instanceof Symbolic.Fields record
                ? record.fields().getOrDefault(argument.asName(), Symbolic.Undefined.VALUE)
                : function.asFunction().apply(argument);
    }

    static SymbolicSet domain(Symbolic function) {
        return function instanceof Symbolic.Fields record
                ? SymbolicSet.of(record.fields().keySet().stream()
                        .map(name -> literal(Value.of(name)))
                        .toList())
                : function.asFunction().domain();
    }

    /** Outside the domain, EXCEPT changes nothing. */
    private Symbolic except(Expr expr, Scope scope) {
        Symbolic old = value(expr.operand(0), scope);
        Symbolic key = value(expr.operand(1), scope);
        if (domain(old).has(key).isFalse()) {
            return old;
        }
        Symbolic value = value(expr.operand(2), scope);
        return old instanceof Symbolic.Fields
                ? with(old, key.asName(), value)
                : old.asFunction().except(key, value);
    }
}
