package dev.quorate.conformance.tlc;

import dev.quorate.conformance.tlc.Bound.Elements;
import dev.quorate.conformance.tlc.Bound.Missing;
import dev.quorate.conformance.value.Likeness;
import dev.quorate.conformance.value.Value.SetValue;
import java.lang.reflect.Field;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tlc2.module.Integers;
import tlc2.module.Naturals;
import tlc2.module.Sequences;
import tlc2.module.Strings;
import tlc2.value.impl.Enumerable;
import tlc2.value.impl.IntValue;
import tlc2.value.impl.IntervalValue;
import tlc2.value.impl.SetCapValue;
import tlc2.value.impl.SetCupValue;
import tlc2.value.impl.SetDiffValue;
import tlc2.value.impl.SetEnumValue;
import tlc2.value.impl.SetOfFcnsValue;
import tlc2.value.impl.SetOfRcdsValue;
import tlc2.value.impl.SetOfTuplesValue;
import tlc2.value.impl.SetPredValue;
import tlc2.value.impl.StringValue;
import tlc2.value.impl.SubsetValue;
import tlc2.value.impl.UnionValue;
import tlc2.value.impl.UserValue;
import tlc2.value.impl.Value;
import tlc2.value.impl.ValueVec;

/** Builds a {@link Bound} from a set that TLC has evaluated. TLC keeps large sets in the form of their expression. */
final class BoundValues {
    private static final Pattern INTEGER = Pattern.compile("0|-?[1-9]\\d*");

    /** An index costs as much as this many scans, so it pays only for a set that stays the same for longer. */
    private static final int SCANS = 30;

    private static final int SMALL_SET = 50;

    private final Map<ValueVec, Index> indexes = new WeakHashMap<>();

    /** The elements of a set by their {@link Likeness#leaves}; empty until the set was scanned often enough. */
    private static final class Index {
        final Map<String, List<Value>> byLeaf = new HashMap<>();
        int scans;
    }

    /**
     * The bound for a set.
     *
     * @param missing is given a finite part of the set that lacks a value
     */
    Bound of(Value set, Function<Object, Missing> missing) {
        if (set instanceof SetEnumValue listed) {
            return (wanted, most) -> missing.apply(set).unless(fitting(listed, wanted, most), wanted);
        } else if (set instanceof IntervalValue interval) {
            return (wanted, most) -> integers(interval, wanted, most, missing.apply(set));
        } else if (set instanceof UserValue infinite) {
            return infinite(infinite, missing);
        } else if (set instanceof SetOfRcdsValue records) {
            List<Value> keys =
                    Arrays.stream(records.names).<Value>map(StringValue::new).toList();
            return Bound.functions(keys, all(Stream.of(records.values), missing), Missing.NONE);
        } else if (set instanceof SetOfTuplesValue tuples) {
            return Bound.tuples(all(Stream.of(tuples.sets), missing));
        } else if (set instanceof SetOfFcnsValue functions) {
            return functions(functions.domain, of(functions.range, missing), missing.apply(set));
        } else if (set instanceof SubsetValue subsets) {
            return of(subsets.set, missing).subsets();
        } else if (set instanceof SetCupValue union) {
            return Bound.union(all(Stream.of(union.set1, union.set2), missing));
        } else if (set instanceof UnionValue union && union.set instanceof SetEnumValue sets) {
            return Bound.union(all(elements(sets), missing));
        } else if (set instanceof SetDiffValue difference) {
            return of(difference.set1, missing).filter(set::member, Missing.EXCLUDED);
        } else if (set instanceof SetCapValue both) {
            return of(both.set1 instanceof Enumerable ? both.set1 : both.set2, missing)
                    .filter(set::member, missing.apply(set));
        } else if (set instanceof SetPredValue filtered) {
            return of(filtered.inVal, missing).filter(set::member, missing.apply(set));
        } else if (set instanceof Enumerable) {
            return of(set.toSetEnum(), missing);
        }
        throw new IllegalStateException("the bound of a quantifier is not a set: " + set);
    }

    private List<Bound> all(Stream<Value> sets, Function<Object, Missing> missing) {
        return sets.map(set -> of(set, missing)).toList();
    }

    /** The functions from a set to a bound. Those with other keys are {@code missing}. */
    static Bound functions(Value domain, Bound range, Missing missing) {
        if (!(domain.toSetEnum() instanceof SetEnumValue set)) {
            throw new IllegalStateException("TLC cannot list the domain of the functions from " + domain);
        }
        set.normalize();
        List<Value> keys = elements(set).toList();
        return Bound.functions(keys, Collections.nCopies(keys.size(), range), missing);
    }

    private Bound infinite(UserValue set, Function<Object, Missing> missing) {
        if (set.userObj instanceof Sequences sequences) {
            return of(range(sequences), missing).sequences().filter(set::member, missing.apply(set));
        }
        return (wanted, most) -> {
            boolean isOfNumbers = set.userObj instanceof Naturals || set.userObj instanceof Integers;
            if (wanted.isUnknown() || !(isOfNumbers || set.userObj instanceof Strings)) {
                throw new Bound.TooMany();
            } else if (!isOfNumbers) {
                return Elements.of(
                        text(wanted).<Value>map(StringValue::new).stream().toList());
            }
            Optional<BigInteger> number =
                    number(wanted).filter(found -> found.signum() >= 0 || set.userObj instanceof Integers);
            return number.map(found -> found.bitLength() < Integer.SIZE
                            ? Elements.of(List.of(IntValue.gen(found.intValue())))
                            : tooLarge(found))
                    .orElse(Elements.NONE);
        };
    }

    private static Value range(Sequences sequences) {
        try {
            Field range = Sequences.class.getDeclaredField("range");
            range.setAccessible(true);
            return (Value) range.get(sequences);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot read TLC's set of sequences", e);
        }
    }

    private static Elements tooLarge(BigInteger number) {
        return Elements.outside(() -> number + " is beyond TLC's integers, which have 32 bits; log a smaller number,"
                + " such as the distance from the first one, or let the spec take it from STRING");
    }

    private static Elements integers(IntervalValue interval, PartialValue wanted, int most, Missing missing) {
        if (wanted.isUnknown()) {
            if ((long) interval.high - interval.low >= most) {
                throw new Bound.TooMany();
            }
            return Elements.of(IntStream.rangeClosed(interval.low, interval.high)
                    .<Value>mapToObj(IntValue::gen)
                    .toList());
        }
        Optional<BigInteger> number = number(wanted);
        if (number.isEmpty()) {
            return Elements.NONE;
        } else if (number.get().bitLength() >= Integer.SIZE) {
            Elements beyond = missing.of(wanted);
            return beyond.isExcluded() ? beyond : tooLarge(number.get());
        }
        Value value = IntValue.gen(number.get().intValue());
        return interval.member(value) ? Elements.of(List.of(value)) : missing.of(wanted);
    }

    /** Whether the log has a number that is greater than a limit. */
    static boolean isAbove(PartialValue wanted, int limit) {
        return number(wanted)
                .filter(number -> number.compareTo(BigInteger.valueOf(limit)) > 0)
                .isPresent();
    }

    private static Optional<BigInteger> number(PartialValue wanted) {
        return text(wanted).filter(INTEGER.asMatchPredicate()).map(BigInteger::new);
    }

    private static Optional<String> text(PartialValue wanted) {
        return wanted.whole()
                .filter(value -> !value.isFunction() && !(value instanceof SetValue))
                .map(Likeness::text);
    }

    private List<Value> fitting(SetEnumValue set, PartialValue wanted, int most) {
        set.normalize();
        List<Value> found = similar(set, wanted)
                .filter(wanted::fits)
                .limit(most + 1L)
                .map(element -> (Value) TlcMaker.whole(element, null))
                .toList();
        if (found.size() > most) {
            throw new Bound.TooMany();
        }
        return found;
    }

    /** Some elements of a set, among which are all that fit. */
    private Stream<Value> similar(SetEnumValue set, PartialValue wanted) {
        if (set.elems.size() <= SMALL_SET || wanted.leaves().findAny().isEmpty()) {
            return elements(set);
        }
        Index index = indexes.computeIfAbsent(set.elems, any -> new Index());
        if (index.scans < SCANS) {
            index.scans++;
            return elements(set);
        } else if (index.byLeaf.isEmpty()) {
            elements(set).forEach(element -> {
                for (String leaf : Likeness.leaves(TlcValues.toValue(TlcMaker.whole(element, null)))) {
                    index.byLeaf
                            .computeIfAbsent(leaf, any -> new ArrayList<>(1))
                            .add(element);
                }
            });
        }
        return wanted
                .leaves()
                .map(leaf -> index.byLeaf.getOrDefault(leaf, List.of()))
                .min(Comparator.comparingInt(List::size))
                .orElseThrow()
                .stream();
    }

    private static Stream<Value> elements(SetEnumValue set) {
        return IntStream.range(0, set.elems.size()).mapToObj(set.elems::elementAt);
    }
}
