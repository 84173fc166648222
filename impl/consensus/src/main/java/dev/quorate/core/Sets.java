package dev.quorate.core;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The operators of TLA+ for sets and functions. They leave their arguments as they are. Each resulting set is sorted, so
 * that a node sends its messages in the same order in every run.
 */
public final class Sets {
    private Sets() {}

    /** {@code S \cup {x}}. */
    public static <T extends Comparable<T>> Set<T> plus(Collection<T> set, T element) {
        Set<T> more = new TreeSet<>(set);
        more.add(element);
        return more;
    }

    /** {@code S \ {x}}. */
    public static <T extends Comparable<T>> Set<T> minus(Collection<T> set, T element) {
        return filter(set, each -> !each.equals(element));
    }

    /** {@code S \ T}. */
    public static <T extends Comparable<T>> Set<T> difference(Collection<T> set, Set<T> others) {
        return filter(set, each -> !others.contains(each));
    }

    /** {@code S \cap T}. */
    public static <T extends Comparable<T>> Set<T> intersection(Collection<T> set, Set<T> others) {
        return filter(set, others::contains);
    }

    /** <code>{x \in S : P(x)}</code>. */
    public static <T extends Comparable<T>> Set<T> filter(Collection<T> set, Predicate<T> holds) {
        Set<T> some = new TreeSet<>();
        for (T element : set) {
            if (holds.test(element)) {
                some.add(element);
            }
        }
        return some;
    }

    /** {@code [x \in S |-> e(x)]}. */
    public static <K, V> Map<K, V> function(Set<K> domain, Function<K, V> value) {
        Map<K, V> function = new HashMap<>();
        domain.forEach(key -> function.put(key, value.apply(key)));
        return function;
    }

    /** {@code [f EXCEPT ![x] = v]}. Unlike in TLA+, a new argument extends the domain. */
    public static <K, V> Map<K, V> except(Map<K, V> function, K key, V value) {
        Map<K, V> changed = new HashMap<>(function);
        changed.put(key, value);
        return changed;
    }
}
