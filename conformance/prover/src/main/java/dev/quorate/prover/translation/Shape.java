package dev.quorate.prover.translation;

import dev.quorate.checker.value.Value;
import dev.quorate.prover.logic.Refusal;
import dev.quorate.prover.logic.Sort;
import dev.quorate.prover.logic.Structure;
import dev.quorate.prover.logic.Symbol;
import dev.quorate.prover.logic.Term;
import dev.quorate.prover.spec.Expr;
import dev.quorate.prover.spec.Operator;
import dev.quorate.prover.translation.Symbolic.Origin;
import dev.quorate.prover.translation.SymbolicSet.Generator;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The symbols that stand for any value of a type. A part of a function or of a set has symbols with one more argument:
 * the argument of the function, or the number of the element.
 */
public sealed interface Shape {
    /** The value that the symbols have for these arguments. */
    Symbolic at(List<Term> arguments);

    /** Interprets the symbols so that they stand for a value of the type. */
    void store(Structure structure, List<Value> arguments, Value value);

    /** All symbols. */
    Stream<Symbol> symbols();

    /**
     * The shape of the elements of a set.
     *
     * @param values evaluates the parts of the type, which must be constant
     */
    static Shape of(Expr type, List<Sort> parameters, Function<Expr, SymbolicSet> values) {
        Expr set = type.body();
        try {
            return switch (set.operator()) {
                case SUBSETS -> subsetOf(set.operand(0), parameters, values);
                case SEQUENCES -> sequence(parameters, of(set.operand(0), with(parameters, Sort.INT), values));
                case FUNCTIONS -> {
                    SymbolicSet domain = values.apply(set.operand(0));
                    Sort sort = domain.sort();
                    yield new Mapping(domain, sort, of(set.operand(1), with(parameters, sort), values));
                }
                case RECORDS -> {
                    SortedMap<String, Shape> fields = new TreeMap<>();
                    for (int i = 0; i < set.operands().size(); i += 2) {
                        fields.put(set.operand(i).name(), of(set.operand(i + 1), parameters, values));
                    }
                    yield new Fields(fields);
                }
                default ->
                    set.is(Operator.SET)
                                    && set.operands().size() == 1
                                    && set.operand(0).is(Operator.LITERAL)
                            ? new Fixed(values.apply(set).elements().get(0).element())
                            : new Scalar(
                                    new Symbol(parameters, values.apply(set).sort()));
            };
        } catch (Refusal e) {
            throw e.at(set.place());
        }
    }

    /** The shape of the subsets of a set. */
    static Shape subsetOf(Expr type, List<Sort> parameters, Function<Expr, SymbolicSet> values) {
        List<Expr> kinds = kinds(type.body());
        if (kinds.stream()
                .noneMatch(kind -> List.of(Operator.RECORDS, Operator.SEQUENCES, Operator.FUNCTIONS)
                        .contains(kind.operator()))) {
            return new Predicate(new Symbol(with(parameters, values.apply(type).sort()), Sort.BOOL));
        }
        List<Numbered.Kind> numbered = new ArrayList<>();
        for (Expr kind : kinds) {
            List<Sort> inner = with(parameters, Sort.opaque());
            numbered.add(new Numbered.Kind(new Symbol(inner, Sort.BOOL), of(kind, inner, values)));
        }
        return new Numbered(numbered);
    }

    private static List<Expr> kinds(Expr set) {
        return set.is(Operator.UNION)
                ? set.operands().stream()
                        .flatMap(each -> kinds(each.body()).stream())
                        .toList()
                : List.of(set);
    }

    private static Shape sequence(List<Sort> parameters, Shape element) {
        Symbol length = new Symbol(parameters, Sort.INT);
        List<Term> variables = parameters.stream().map(Symbol::variable).toList();
        length.assume(Term.of(0).atMost(length.of(variables)).forAll(variables));
        return new Sequence(length, element);
    }

    private static <T> List<T> with(List<T> list, T last) {
        return Stream.concat(list.stream(), Stream.of(last)).toList();
    }

    private static <T> T last(List<T> list) {
        return list.get(list.size() - 1);
    }

    /** The only value of its type, such as the {@code type} of one kind of message. */
    record Fixed(Symbolic value) implements Shape {
        @Override
        public Symbolic at(List<Term> arguments) {
            return value;
        }

        @Override
        public void store(Structure structure, List<Value> arguments, Value stored) {
            structure.add(((Symbolic.Scalar) value).term().sort(), stored);
        }

        @Override
        public Stream<Symbol> symbols() {
            return Stream.empty();
        }
    }

    /** The value of one symbol. */
    record Scalar(Symbol symbol) implements Shape {
        @Override
        public Symbolic at(List<Term> arguments) {
            return SymbolicSet.valueOf(symbol.of(arguments));
        }

        @Override
        public void store(Structure structure, List<Value> arguments, Value value) {
            structure.put(symbol, arguments, value);
        }

        @Override
        public Stream<Symbol> symbols() {
            return Stream.of(symbol);
        }
    }

    /** A record. */
    record Fields(SortedMap<String, Shape> fields) implements Shape {
        @Override
        public Symbolic at(List<Term> arguments) {
            SortedMap<String, Symbolic> values = new TreeMap<>();
            fields.forEach((name, shape) -> values.put(name, shape.at(arguments)));
            return new Symbolic.Fields(values);
        }

        @Override
        public void store(Structure structure, List<Value> arguments, Value value) {
            fields.forEach((name, shape) ->
                    shape.store(structure, arguments, value.field(name).orElseThrow()));
        }

        @Override
        public Stream<Symbol> symbols() {
            return fields.values().stream().flatMap(Shape::symbols);
        }

        /** Whether a value has these fields, and the values of those that are fixed. */
        boolean fits(Value value) {
            return value instanceof Value.Rec record
                    && record.fields().keySet().equals(fields.keySet())
                    && fields.entrySet().stream()
                            .allMatch(field -> !(field.getValue() instanceof Fixed fixed)
                                    || fixed.value()
                                            .in(new Structure(), Map.of())
                                            .equals(record.fields().get(field.getKey())));
        }
    }

    /** A function with a constant domain, whose elements have a sort. */
    record Mapping(SymbolicSet domain, Sort sort, Shape result) implements Shape {
        @Override
        public Symbolic at(List<Term> arguments) {
            return new SymbolicFunction(domain, key -> valueAt(arguments, key), new Origin(this, arguments));
        }

        private Symbolic valueAt(List<Term> arguments, Symbolic key) {
            if (sort.element().isEmpty()) {
                return result.at(with(arguments, key.as(sort)));
            }
            // Most sets are no term. But a condition on one is a condition on the term that equals it.
            return Symbolic.of(SymbolicSet.where(
                            sort, set -> result.at(with(arguments, set)).as(Sort.BOOL))
                    .has(key));
        }

        @Override
        public void store(Structure structure, List<Value> arguments, Value value) {
            value.asMappings().forEach((key, mapped) -> result.store(structure, with(arguments, key), mapped));
        }

        @Override
        public Stream<Symbol> symbols() {
            return result.symbols();
        }
    }

    /** A sequence. */
    record Sequence(Symbol length, Shape element) implements Shape {
        @Override
        public Symbolic at(List<Term> arguments) {
            return new SymbolicFunction(
                    SymbolicSet.upTo(length.of(arguments)),
                    index -> element.at(with(arguments, index.as(Sort.INT))),
                    new Origin(this, arguments));
        }

        @Override
        public void store(Structure structure, List<Value> arguments, Value value) {
            structure.put(length, arguments, Value.of(value.asMappings().size()));
            value.asMappings().forEach((index, mapped) -> element.store(structure, with(arguments, index), mapped));
        }

        @Override
        public Stream<Symbol> symbols() {
            return Stream.concat(Stream.of(length), element.symbols());
        }
    }

    /** A set whose elements have a sort. The last argument of the symbol is the element. */
    record Predicate(Symbol has) implements Shape {
        @Override
        public Symbolic at(List<Term> arguments) {
            return SymbolicSet.where(last(has.parameters()), element -> has.of(with(arguments, element)))
                    .from(new Origin(this, arguments));
        }

        @Override
        public void store(Structure structure, List<Value> arguments, Value value) {
            ((Value.SetValue) value)
                    .elements()
                    .forEach(each -> structure.put(has, with(arguments, each), Value.of(true)));
        }

        @Override
        public Stream<Symbol> symbols() {
            return Stream.of(has);
        }
    }

    /** A set of records, sequences or functions. Each element has a number, from an opaque sort for its kind. */
    record Numbered(List<Kind> kinds) implements Shape {
        /** The last argument of {@code isUsed} is the number. Two numbers may stand for the same element. */
        record Kind(Symbol isUsed, Shape element) {
            Generator generator(List<Term> arguments) {
                Term number = Symbol.variable(last(isUsed.parameters()));
                List<Term> inner = with(arguments, number);
                return new Generator(List.of(number), isUsed.of(inner), element.at(inner));
            }
        }

        @Override
        public Symbolic at(List<Term> arguments) {
            return SymbolicSet.generated(() -> kinds.stream()
                            .map(kind -> kind.generator(arguments))
                            .toList())
                    .from(new Origin(this, arguments));
        }

        @Override
        public void store(Structure structure, List<Value> arguments, Value value) {
            List<Value> elements = new ArrayList<>(((Value.SetValue) value).elements());
            elements.sort(Comparator.comparing(Value::toString));
            for (Kind kind : kinds) {
                List<Value> fitting = elements.stream()
                        .filter(each -> !(kind.element() instanceof Fields fields) || fields.fits(each))
                        .toList();
                for (int i = 0; i < fitting.size(); i++) {
                    structure.put(kind.isUsed(), with(arguments, Value.of(i)), Value.of(true));
                    kind.element().store(structure, with(arguments, Value.of(i)), fitting.get(i));
                }
            }
        }

        @Override
        public Stream<Symbol> symbols() {
            return kinds.stream()
                    .flatMap(kind -> Stream.concat(
                            Stream.of(kind.isUsed()), kind.element().symbols()));
        }
    }
}
