package dev.quorate.prover.translation;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.value.Value;
import dev.quorate.prover.logic.Refusal;
import dev.quorate.prover.logic.Sort;
import dev.quorate.prover.logic.Structure;
import dev.quorate.prover.logic.Symbol;
import dev.quorate.prover.logic.Term;
import dev.quorate.prover.spec.Expr;
import dev.quorate.prover.spec.Operator;
import dev.quorate.prover.spec.Spec;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The symbols of a spec's constants and variables. The first formula {@code x \in S} or {@code x \subseteq S} about each
 * gives its shape. An operator's is given by {@code \A a \in A, b \in B : F(a, b) \in S}. A constant without such a
 * formula is an opaque value, or a set of these if it is a set in the model. Neither restricts it: in TLA+, every
 * value is a set.
 */
public final class Signature {
    private final Spec spec;
    private final Function<Expr, SymbolicSet> types;
    private final Map<String, Shape> constants = new LinkedHashMap<>();
    private final Map<String, Shape> variables = new TreeMap<>();
    private final Set<String> operators = new HashSet<>();
    private final Map<String, Expr> finite = new TreeMap<>();
    private final Map<String, Symbol> majorities = new LinkedHashMap<>();

    private final Set<String> configurations = new HashSet<>();
    private Optional<ChangingMajorities> changing = Optional.empty();

    Signature(Spec spec, Function<Expr, SymbolicSet> types) {
        this.spec = spec;
        this.types = types;
    }

    /** Takes what one conjunct of an ASSUME says about the type of a constant. Returns that constant if the type is this one's. */
    public Optional<String> declareConstant(Expr assumption) {
        Expr formula = assumption.body();
        if (formula.is(Operator.IS_FINITE) && formula.operand(0).body().is(Operator.CONSTANT)) {
            finite.put(formula.operand(0).body().name(), formula.operand(0));
        }
        List<Expr> binders = new ArrayList<>();
        for (; formula.is(Operator.FORALL); formula = formula.operand(2).body()) {
            binders.add(formula);
        }
        Expr subject = subject(formula);
        if (binders.size() == 1
                && formula.is(Operator.SUBSET_OF)
                && subject.equals(binders.get(0).operand(0))) {
            return declareSets(binders.get(0).operand(1).body(), formula.operand(1));
        }
        if (isType(formula)
                && subject.is(Operator.CONSTANT)
                && subject.operands()
                        .equals(binders.stream().map(each -> each.operand(0)).toList())
                && !constants.containsKey(subject.name())) {
            Shape shape = shape(formula, binders, List.of());
            if (constants.containsKey(subject.name())) {
                throw new Refusal("the type of " + subject.name() + " depends on itself").at(formula.place());
            }
            constants.put(subject.name(), shape);
            if (!binders.isEmpty()) {
                operators.add(subject.name());
            }
            return Optional.of(subject.name());
        }
        return Optional.empty();
    }

    /** For {@code \A Q \in Quorum : Q \subseteq Acceptor}. */
    private Optional<String> declareSets(Expr sets, Expr whole) {
        if (sets.is(Operator.CONSTANT) && sets.operands().isEmpty()) {
            Shape shape = anySetOf(types.apply(whole).sort().sets());
            if (constants.putIfAbsent(sets.name(), shape) == null) {
                return Optional.of(sets.name());
            }
        }
        return Optional.empty();
    }

    /** Notes whose majorities an invariant speaks of. This comes before any variable is declared. */
    public void expect(Expr invariant) {
        configurations.addAll(ChangingMajorities.variablesIn(invariant));
    }

    /** Takes what a formula that is part of the invariant says about the types of variables. */
    public void declareVariables(Expr invariant) {
        Expr formula = invariant.body();
        if (formula.is(Operator.AND)) {
            formula.operands().forEach(this::declareVariables);
        } else if (isType(formula)
                && subject(formula).is(Operator.VARIABLE)
                && !variables.containsKey(subject(formula).name())) {
            Shape shape = shape(formula, List.of(), List.of());
            String name = subject(formula).name();
            variables.put(name, configurations.contains(name) ? asTerm(shape, formula) : shape);
        }
    }

    /** A subset of a finite constant, or a function to these, with one term for each set. Other shapes stay. */
    private Shape asTerm(Shape shape, Expr type) {
        if (type.operands().size() != 2) {
            return shape;
        } else if (shape instanceof Shape.Mapping function) {
            return new Shape.Mapping(
                    function.domain(),
                    function.keys(),
                    asTerm(function.result(), type.operand(1).body()));
        }
        if (!(shape instanceof Shape.Predicate set) || set.key().isTuple()) {
            return shape;
        }
        Expr sets = type.operand(1).body();
        Expr all = sets.is(Operator.SUBSETS) ? sets.operand(0) : sets;
        Sort element = set.key().sorts().get(0);
        if (!isFinite(all) || !element.isOpaque()) {
            return shape;
        }
        changing = changing.or(() -> Optional.of(new ChangingMajorities(types.apply(all))));
        List<Sort> parameters = set.has().parameters();
        return new Shape.Scalar(new Symbol(parameters.subList(0, parameters.size() - 1), element.sets()));
    }

    private static boolean isType(Expr formula) {
        return formula.is(Operator.IN) || formula.is(Operator.SUBSET_OF);
    }

    private static Expr subject(Expr formula) {
        return isType(formula) ? formula.operand(0).body() : formula;
    }

    private Shape shape(Expr formula, List<Expr> binders, List<Sort> parameters) {
        try {
            if (parameters.size() < binders.size()) {
                SymbolicSet domain = types.apply(binders.get(parameters.size()).operand(1));
                List<Sort> inner = new ArrayList<>(parameters);
                inner.add(domain.sort());
                return new Shape.Mapping(
                        domain, new Key(List.of(inner.get(parameters.size()))), shape(formula, binders, inner));
            }
            Shape result = formula.is(Operator.IN)
                    ? Shape.of(formula.operand(1), parameters, types)
                    : Shape.subsetOf(formula.operand(1), parameters, types);
            if (!binders.isEmpty() && !(result instanceof Shape.Scalar || result instanceof Shape.Fixed)) {
                throw new Refusal("the result of a constant operator must have no parts; make it a function");
            }
            // Without a symbol, the model's operator would never be compared with its type.
            return !binders.isEmpty() && result instanceof Shape.Fixed
                    ? new Shape.Scalar(new Symbol(
                            parameters, types.apply(formula.operand(1)).sort()))
                    : result;
        } catch (Refusal e) {
            throw e.at(formula.place());
        }
    }

    /** The most general state that has the types. */
    public Map<String, Symbolic> state() {
        Map<String, Symbolic> state = new TreeMap<>();
        variables.forEach((name, shape) -> state.put(name, shape.at(List.of())));
        return state;
    }

    /** The value of a constant. That of an operator is a function of its first argument, which gives one of the next. */
    Symbolic constant(Expr constant) {
        String name = constant.name();
        if (!constants.containsKey(name) && !constant.operands().isEmpty()) {
            throw new Refusal(
                    "the prover needs the type of %s: ASSUME \\A x \\in ... : %<s(x) \\in ..., with results that have no parts"
                            .formatted(name));
        }
        return constants.computeIfAbsent(name, this::opaque).at(List.of());
    }

    private Shape opaque(String constant) {
        Value value = valueOf(constant);
        if (value instanceof Value.Int || value instanceof Value.Bool || value.isFunction()) {
            throw new Refusal("the prover needs the type of %s: ASSUME %<s \\in ...".formatted(constant));
        }
        return value instanceof Value.SetValue
                ? anySetOf(Sort.opaque())
                : new Shape.Scalar(new Symbol(List.of(), Sort.opaque()));
    }

    private static Shape anySetOf(Sort element) {
        return new Shape.Predicate(new Symbol(List.of(element), Sort.BOOL), new Key(List.of(element)));
    }

    boolean isFinite(Expr set) {
        return set.body().is(Operator.CONSTANT)
                && set.body().operands().isEmpty()
                && finite.containsKey(set.body().name());
    }

    /** The majorities of a finite constant. Counting is slow, so the solver learns only that there is one, and that any two meet. */
    SymbolicSet majorities(Expr whole) {

        SymbolicSet all = constant(whole.body()).asSet();
        Sort sets = all.sort().sets();
        boolean isNew = !majorities.containsKey(whole.body().name());
        Symbol isMajority =
                majorities.computeIfAbsent(whole.body().name(), any -> new Symbol(List.of(sets), Sort.BOOL));
        SymbolicSet found = SymbolicSet.where(sets, set -> isMajority.of(List.of(set)));
        if (isNew) {
            isMajority.assume(found.isSubsetOf(all.subsets()));
            isMajority.assume(all.some(any -> Term.TRUE).implies(found.some(any -> Term.TRUE)));
            isMajority.assume(found.all(one -> found.all(other -> one.asSet().some(other.asSet()::has))));
        }
        return found;
    }

    /** The majorities of a set that is no constant; empty if they must be counted. */
    Optional<SymbolicSet> changingMajorities(SymbolicSet whole) {
        return changing.filter(any -> whole.term() != null && whole.sort().isOpaque())
                .map(known -> known.of(whole.term()));
    }

    static Value isMajority(Value part, Value whole) {
        Set<Value> set = ((Value.SetValue) part).elements();
        Set<Value> all = ((Value.SetValue) whole).elements();
        return Value.of(all.containsAll(set) && 2 * set.size() > all.size());
    }

    /** A cheap reason why a set is finite. */
    Term isInFiniteConstant(SymbolicSet set) {
        List<Term> reasons = new ArrayList<>();
        for (Expr constant : finite.values()) {
            try {
                reasons.add(set.isSubsetOf(types.apply(constant)));
            } catch (Refusal ofAnotherKind) {
                // Then it is no part of this one.
            }
        }
        return Term.or(reasons);
    }

    /** What the ASSUMEs say about sizes. A formula that does not count has no use for it. */
    public List<Term> sizes() {
        List<Term> facts = new ArrayList<>();
        changing.map(ChangingMajorities::definition).ifPresent(facts::add);
        finite.forEach((name, set) -> {
            if (constants.get(name) instanceof Shape.Predicate shape
                    && !shape.key().isTuple()) {
                SymbolicSet all = types.apply(set);
                facts.add(Term.of(0).atMost(all.count()));
                if (majorities.containsKey(name)) {
                    facts.add(all.subsets()
                            .all(part -> majorities(set)
                                    .has(part)
                                    .isEqualTo(part.asSet()
                                            .count()
                                            .times(Term.of(2))
                                            .atMost(all.count())
                                            .not())));
                }
            }
        });
        return facts;
    }

    /** The constants that are no operators. */
    public Map<String, Symbolic> constants() {
        Map<String, Symbolic> values = new TreeMap<>();
        constants.forEach((name, shape) -> values.put(name, shape.at(List.of())));
        values.keySet().removeAll(operators);
        return values;
    }

    /** The sets whose majorities occur, in words. */
    public Set<String> counted() {
        return changing.isPresent() ? Set.of("a finite set") : majorities.keySet();
    }

    /** A structure in which the constants have no values yet. */
    public Structure anyStructure() {
        Structure structure = new Structure();
        changing.ifPresent(known -> known.interpret(structure));
        return structure;
    }

    /** A structure in which the constants have the values of the spec's model. */
    public Structure structure() {
        Structure structure = anyStructure();
        constants.forEach((name, shape) -> {
            shape.symbols().forEach(structure::know);
            if (!operators.contains(name)) {
                storeConstant(structure, name, valueOf(name));
            } else {
                shape.symbols()
                        .forEach(symbol -> structure.compute(
                                symbol,
                                arguments -> spec.value(name, arguments, Map.of())
                                        .map(value -> checked(name, symbol, value))
                                        .orElse(null)));
            }
        });
        majorities.forEach((name, isMajority) -> {
            Value all = valueOf(name);
            structure.compute(isMajority, arguments -> isMajority(arguments.get(0), all));
        });

        return structure;
    }

    private static Value checked(String operator, Symbol symbol, Value result) {
        Sort sort = symbol.result();
        if ((sort.equals(Sort.INT) && !(result instanceof Value.Int))
                || (sort.equals(Sort.BOOL) && !(result instanceof Value.Bool))) {
            throw new BadInputException("the model's " + operator + " gives " + result + ", against its ASSUME");
        }
        return result;
    }

    private void storeConstant(Structure structure, String name, Value value) {
        try {
            constants.get(name).store(structure, List.of(), value);
        } catch (RuntimeException e) {
            throw new BadInputException(
                    "the model's value of " + name + " is infinite, or does not have the type that its ASSUME gives",
                    e);
        }
    }

    private Value valueOf(String constant) {
        return spec.value(constant, List.of(), Map.of())
                .orElseThrow(() -> new Refusal("TLC cannot evaluate " + constant + " in the model of " + spec.name()));
    }

    /** Lets the variables have the values of a state, which must have their types. */
    public void store(Structure structure, Map<String, Value> state) {
        variables.forEach((name, shape) -> {
            shape.symbols().forEach(structure::know);
            shape.store(structure, List.of(), state.get(name));
        });
    }
}
