package dev.quorate.conformance.tlc;

import dev.quorate.conformance.value.Likeness;
import dev.quorate.conformance.value.Value.Seq;
import dev.quorate.conformance.value.Value.SetValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tlc2.value.impl.FcnRcdValue;
import tlc2.value.impl.IntValue;
import tlc2.value.impl.SetEnumValue;
import tlc2.value.impl.TupleValue;
import tlc2.value.impl.Value;

/**
 * The set over which a quantifier ranges. It finds the elements that fit a log without listing the others, so it may be
 * huge or infinite. {@link Bounds} builds it from a spec.
 */
@FunctionalInterface
interface Bound {
    /**
     * All elements that fit.
     *
     * @throws TooMany if there are more than {@code most}
     */
    Elements find(PartialValue wanted, int most);

    /** The log says too little to list the elements that fit. */
    final class TooMany extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    /**
     * The elements that fit. If there are none, it tells whether a larger model might have one.
     *
     * @param isExcluded whether the state or a condition excludes the value, so that no constant is to blame
     * @param outside says which constant set lacks the value
     */
    record Elements(List<Value> values, boolean isExcluded, Optional<Supplier<String>> outside) {
        static final Elements NONE = of(List.of());
        static final Elements EXCLUDED = new Elements(List.of(), true, Optional.empty());

        static Elements of(List<Value> values) {
            return new Elements(values, false, Optional.empty());
        }

        static Elements outside(Supplier<String> why) {
            return new Elements(List.of(), false, Optional.of(why));
        }

        private Elements map(UnaryOperator<Value> change) {
            return new Elements(values.stream().map(change).toList(), isExcluded, outside);
        }
    }

    /** The union of sets. */
    static Bound union(List<Bound> sets) {
        return (wanted, most) -> {
            List<Elements> all =
                    sets.stream().map(set -> set.find(wanted, most)).toList();
            List<Value> values =
                    all.stream().flatMap(each -> each.values.stream()).toList();
            if (!values.isEmpty()) {
                return Elements.of(values);
            } else if (all.stream().anyMatch(Elements::isExcluded)) {
                return Elements.EXCLUDED;
            }
            return all.stream()
                    .filter(each -> each.outside.isPresent())
                    .findFirst()
                    .orElse(Elements.NONE);
        };
    }

    /**
     * The elements that satisfy a condition.
     *
     * @param missing the result if the condition leaves none of those that fit
     */
    default Bound filter(Predicate<Value> condition, Missing missing) {
        return (wanted, most) -> {
            Elements all = find(wanted, most);
            return all.values.isEmpty()
                    ? all
                    : missing.unless(all.values.stream().filter(condition).toList(), wanted);
        };
    }

    /** Tells why a set has no element that fits. */
    @FunctionalInterface
    interface Missing {
        Missing NONE = wanted -> Elements.NONE;
        Missing EXCLUDED = wanted -> Elements.EXCLUDED;

        Elements of(PartialValue wanted);

        default Elements unless(List<Value> found, PartialValue wanted) {
            return found.isEmpty() && !wanted.isUnknown() ? of(wanted) : Elements.of(found);
        }
    }

    /**
     * The functions that map each key to an element of its own set: records, tuples and {@code [S -> T]}.
     *
     * @param missing for a function with other keys
     */
    static Bound functions(List<Value> keys, List<Bound> sets, Missing missing) {
        List<String> texts =
                keys.stream().map(key -> Likeness.text(TlcValues.toValue(key))).toList();
        UnaryOperator<Value> function = results -> (Value)
                TlcMaker.whole(new FcnRcdValue(keys.toArray(Value[]::new), ((TupleValue) results).elems, false), null);
        return (wanted, most) -> wanted.mayHave(new HashSet<>(texts))
                ? product(sets, texts.stream().map(wanted::part).toList(), most).map(function)
                : missing.of(wanted);
    }

    /** The Cartesian product of sets. */
    static Bound tuples(List<Bound> sets) {
        return functions(
                IntStream.rangeClosed(1, sets.size())
                        .<Value>mapToObj(IntValue::gen)
                        .toList(),
                sets,
                Missing.NONE);
    }

    /** The sequences of this set's elements. */
    default Bound sequences() {
        return (wanted, most) -> {
            if (wanted.whole().isEmpty()) {
                throw new TooMany();
            }
            return tuples(Collections.nCopies(wanted.parts().size(), this)).find(wanted, most);
        };
    }

    /** The subsets of this set. */
    default Bound subsets() {
        return (wanted, most) -> {
            Elements tuples;
            if (wanted.isUnknown()) {
                tuples = allSubsets(find(wanted, most).values, most);
            } else if (wanted.whole().orElse(null) instanceof Seq list) {
                tuples = sequences().find(PartialValue.of(list), most);
            } else if (wanted.whole().orElse(null) instanceof SetValue set) {
                tuples = sequences().find(PartialValue.of(new Seq(List.copyOf(set.elements()))), most);
            } else {
                return Elements.NONE;
            }
            return tuples.map(tuple -> new SetEnumValue(((TupleValue) tuple).elems.clone(), false).normalize());
        };
    }

    private static Elements allSubsets(List<Value> elements, int most) {
        if (Math.pow(2, elements.size()) > most) {
            throw new TooMany();
        }
        return Elements.of(IntStream.range(0, 1 << elements.size())
                .<Value>mapToObj(bits -> new TupleValue(IntStream.range(0, elements.size())
                        .filter(i -> (bits & (1 << i)) != 0)
                        .mapToObj(elements::get)
                        .toArray(Value[]::new)))
                .toList());
    }

    /** The tuples with one fitting element of each set. If one set has none, the size of the others does not matter. */
    static Elements product(List<Bound> sets, List<PartialValue> wanted, int most) {
        List<Elements> factors = new ArrayList<>();
        double size = 1;
        for (int i = 0; i < sets.size(); i++) {
            try {
                factors.add(sets.get(i).find(wanted.get(i), most));
                size *= factors.get(factors.size() - 1).values.size();
            } catch (TooMany e) {
                size = Double.POSITIVE_INFINITY;
            }
        }
        List<Elements> empty =
                factors.stream().filter(each -> each.values.isEmpty()).toList();
        if (!empty.isEmpty()) {
            return Stream.concat(empty.stream().filter(each -> each.outside.isPresent()), empty.stream())
                    .findFirst()
                    .orElseThrow();
        } else if (size > most) {
            throw new TooMany();
        }
        return Elements.of(
                IntStream.range(0, (int) size).mapToObj(i -> tuple(factors, i)).toList());
    }

    /** The tuple with this number. Its digits, in a mixed radix, select the elements. */
    private static Value tuple(List<Elements> factors, int number) {
        Value[] elements = new Value[factors.size()];
        int rest = number;
        for (int i = 0; i < elements.length; i++) {
            List<Value> values = factors.get(i).values;
            elements[i] = values.get(rest % values.size());
            rest /= values.size();
        }
        return new TupleValue(elements);
    }
}
