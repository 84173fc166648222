package dev.quorate.judge.rules;

import dev.quorate.judge.cores.OwnCore;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Relates the Java rules of a protocol to their spec. A TLA+ module with the name of the implementing class extends
 * that spec. Its values appear here as numbers, strings, lists, sets and maps.
 *
 * @param <R> the Java rules
 */
interface Mirror<R> {
    /** The size of a model. {@code terms} is the highest term. */
    record Size(int nodes, int terms) {}

    /** An action with its arguments: the module's definition "Do" + {@code action}, and the same in Java. */
    record Move<R>(String action, List<Object> arguments, Consumer<R> java) {
        @Override
        public String toString() {
            return action + arguments;
        }
    }

    /** The folder of the spec within {@code specs}. */
    String folder();

    /** Our own implementation of the protocol. */
    OwnCore core();

    /** The size of the model in which random walks take place. */
    Size walks();

    /** The size of a model that has room for the core's runs with three voters. */
    Size runs(int terms);

    /** The assignments to the spec's constants. */
    String constants(Size size);

    /** The names of all actions. */
    Set<String> actions();

    /** The state predicates of the module that the walks must reach. */
    List<String> situations();

    R start(Size size);

    /** The module's {@code Mirrored}: the variables of the spec. */
    Map<String, Object> state(R rules, Size size);

    /**
     * Offers every action with all arguments that Next allows in the walks' model, whether it is enabled or not.
     *
     * @param due the term that the walk should have come to
     * @param offer also learns whether the move is likely to lead to deeper states
     */
    void moves(R rules, int due, BiConsumer<Move<R>, Boolean> offer);

    /** Rules that report each step after they have taken it. */
    R watched(Consumer<Move<R>> steps);

    Monitor monitor(R rules);

    static List<Integer> range(int first, int last) {
        return IntStream.rangeClosed(first, last).boxed().toList();
    }

    /** A set of numbers, in the notation of a configuration file. */
    static String set(int first, int last) {
        return range(first, last).stream().map(String::valueOf).collect(Collectors.joining(", ", "{", "}"));
    }

    static <T> Set<Object> setOf(Stream<T> elements, Function<T, Object> value) {
        return elements.map(value).collect(Collectors.toSet());
    }

    static Map<Integer, Object> function(int first, int last, Function<Integer, Object> value) {
        return range(first, last).stream().collect(Collectors.toMap(Function.identity(), value));
    }
}
