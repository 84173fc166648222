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
                case DIFFERENCE -> of(set.operand(0), parameters, values);
                case FILTER -> of(set.operand(1), parameters, values);
                case RANGE -> new Scalar(new Symbol(parameters, Sort.INT));
                case SEQUENCES -> sequence(parameters, of(set.operand(0), with(parameters, Sort.INT), values));
                case FUNCTIONS -> {
                    Key key = Key.of(values.apply(set.operand(0)));
                    yield new Mapping(
                            values.apply(set.operand(0)),
                            key,
                            of(set.operand(1), both(parameters, key.sorts()), values));
                }
                case PRODUCT ->
                    new Tuple(set.operands().stream()
                            .map(each -> of(each, parameters, values))
                            .toList());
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
                            : ofElements(values.apply(set), parameters);
            };
        } catch (Refusal e) {
            throw e.at(set.place());
        }
    }

    /** The shape of the elements of a set that is not written as a type, such as {@code {Ack(n) : n \in Node}}. */
    private static Shape ofElements(SymbolicSet set, List<Sort> parameters) {
        List<Symbolic> elements =
                set.elements().stream().map(Generator::element).toList();
        if (elements.stream().anyMatch(each -> each instanceof SymbolicSet inner && inner.term() == null)) {
            Sort sort = set.flatMap(Symbolic::asSet).sort();
            return new Predicate(new Symbol(with(parameters, sort), Sort.BOOL), new Key(List.of(sort)));
        } else if (elements.stream().noneMatch(Symbolic.Fields.class::isInstance)) {
            return new Scalar(new Symbol(parameters, set.sort()));
        } else if (elements.stream()
                        .map(each -> each.asFields().keySet())
                        .distinct()
                        .count()
                > 1) {
            throw new Refusal("the prover needs the same fields in all of these records");
        }
        SortedMap<String, Shape> fields = new TreeMap<>();
        elements.get(0)
                .asFields()
                .keySet()
                .forEach(name -> fields.put(
                        name, ofElements(set.map(record -> record.asFields().get(name)), parameters)));
        return new Fields(fields);
    }

    /** The shape of the subsets of a set. */
    static Shape subsetOf(Expr type, List<Sort> parameters, Function<Expr, SymbolicSet> values) {
        List<Expr> kinds = kinds(type.body());
        boolean isRelation = type.body().is(Operator.PRODUCT)
                && type.body().operands().stream().noneMatch(Shape::hasParts);
        if (isRelation || !hasParts(type)) {
            Key key = Key.of(values.apply(type));
            return new Predicate(new Symbol(both(parameters, key.sorts()), Sort.BOOL), key);
        }
        List<Numbered.Kind> numbered = new ArrayList<>();
        for (Expr kind : kinds) {
            List<Sort> inner = with(parameters, Sort.opaque());
            numbered.add(new Numbered.Kind(new Symbol(inner, Sort.BOOL), of(kind, inner, values)));
        }
        return new Numbered(numbered);
    }

    /** Whether no list of variables can stand for an element of a set. */
    static boolean needsFunctions(Expr type) {
        Expr set = type.body();
        return switch (set.operator()) {
            case FUNCTIONS, SEQUENCES -> true;
            case SUBSETS -> hasParts(set.operand(0));
            case RECORDS, PRODUCT -> set.operands().stream().anyMatch(Shape::needsFunctions);
            default -> false;
        };
    }

    private static boolean hasParts(Expr type) {
        return kinds(type.body()).stream()
                .anyMatch(kind -> List.of(Operator.RECORDS, Operator.SEQUENCES, Operator.FUNCTIONS, Operator.PRODUCT)
                        .contains(kind.operator()));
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
        return both(list, List.of(last));
    }

    private static <T> List<T> both(List<T> first, List<T> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    private static <T> T last(List<T> list) {
        return list.getLast();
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

    /** A tuple. */
    record Tuple(List<Shape> parts) implements Shape {
        @Override
        public Symbolic at(List<Term> arguments) {
            return SymbolicFunction.tuple(
                    parts.stream().map(each -> each.at(arguments)).toList());
        }

        @Override
        public void store(Structure structure, List<Value> arguments, Value value) {
            for (int i = 0; i < parts.size(); i++) {
                parts.get(i).store(structure, arguments, value.asMappings().get(Value.of(i + 1L)));
            }
        }

        @Override
        public Stream<Symbol> symbols() {
            return parts.stream().flatMap(Shape::symbols);
        }
    }

    /** A function with a constant domain. */
    record Mapping(SymbolicSet domain, Key keys, Shape result) implements Shape {
        @Override
        public Symbolic at(List<Term> arguments) {
            return new SymbolicFunction(domain, key -> valueAt(arguments, key), new Origin(this, arguments));
        }

        private Symbolic valueAt(List<Term> arguments, Symbolic key) {
            if (!(key instanceof SymbolicSet set) || set.term() != null) {
                return result.at(both(arguments, keys.terms(key)));
            }
            // Most sets are no term. But a condition on one is a condition on the term that equals it.
            return Symbolic.of(
                    keys.where(terms -> result.at(both(arguments, terms)).as(Sort.BOOL))
                            .has(key));
        }

        @Override
        public void store(Structure structure, List<Value> arguments, Value value) {
            value.asMappings()
                    .forEach((key, mapped) -> result.store(structure, both(arguments, keys.values(key)), mapped));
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

    /** A set whose elements are the last arguments of a symbol. */
    record Predicate(Symbol has, Key key) implements Shape {
        @Override
        public Symbolic at(List<Term> arguments) {
            return key.where(element -> has.of(both(arguments, element))).from(new Origin(this, arguments));
        }

        @Override
        public void store(Structure structure, List<Value> arguments, Value value) {
            ((Value.SetValue) value)
                    .elements()
                    .forEach(each -> structure.put(has, both(arguments, key.values(each)), Value.of(true)));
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
                        .filter(each -> !(kind.element() instanceof Tuple tuple)
                                || tuple.parts().size() == each.asMappings().size())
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
