package dev.quorate.prover.translation;

import dev.quorate.checker.value.Value;
import dev.quorate.prover.logic.Sort;
import dev.quorate.prover.logic.Term;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * How an element of a set becomes arguments of a symbol: as it is, or part by part if it is a tuple.
 *
 * @param sorts more than one for a tuple
 */
record Key(List<Sort> sorts) {
    /** The key for the elements of a set. */
    static Key of(SymbolicSet set) {
        List<Long> lengths = set.elements().stream()
                .map(each -> each.element() instanceof SymbolicFunction tuple
                                && tuple.length().isLiteral()
                        ? tuple.length().number()
                        : 0L)
                .distinct()
                .toList();
        return new Key(
                lengths.size() != 1 || lengths.get(0) < 2
                        ? List.of(set.sort())
                        : IntStream.range(0, lengths.get(0).intValue())
                                .mapToObj(
                                        i -> set.map(tuple -> tuple.asFunction().part(i))
                                                .sort())
                                .toList());
    }

    boolean isTuple() {
        return sorts.size() > 1;
    }

    /** The arguments for a value. They are arbitrary for a tuple of another length. */
    List<Term> terms(Symbolic value) {
        return IntStream.range(0, sorts.size())
                .mapToObj(i -> (isTuple() ? value.asFunction().part(i) : value).as(sorts.get(i)))
                .toList();
    }

    List<Value> values(Value value) {
        return isTuple()
                ? LongStream.rangeClosed(1, sorts.size())
                        .mapToObj(i -> value.asMappings().get(Value.of(i)))
                        .toList()
                : List.of(value);
    }

    /** The values whose arguments pass a test. */
    SymbolicSet where(Function<List<Term>, Term> test) {
        if (!isTuple()) {
            return SymbolicSet.where(sorts.get(0), element -> test.apply(List.of(element)));
        }
        return SymbolicSet.product(sorts.stream()
                        .map(sort -> SymbolicSet.where(sort, any -> Term.TRUE))
                        .toList())
                .filter(tuple -> test.apply(terms(tuple)));
    }
}
