package dev.quorate.harness.binding;

import dev.quorate.checker.value.Value;
import dev.quorate.core.Atom;
import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.core.Sets;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The choices of a free walk: the constants of its cluster, and the events that the spec's {@code Next} allows at a node.
 * The walk itself adds requests of clients, and everything that the network does.
 *
 * @param constants draws the value of each constant besides {@code Node}
 * @param assumptions the names of those properties that the spec assumes. A walk takes no step that violates one
 */
public record WalkRules<S, E, M>(
        Map<String, Constant> constants, List<Action<S, E, M>> actions, Set<String> assumptions) {
    /** Draws the value of a constant for a cluster of these nodes. */
    public interface Constant {
        Value draw(List<NodeId> nodes, SplittableRandom random);
    }

    /**
     * Lists the events of an action at a node. The code may refuse any of them, so only a guard that looks beyond the node
     * belongs here. An event that is listed twice is twice as likely.
     */
    public interface Events<S, E, M> {
        List<E> at(NodeId node, Cluster<S, E, M, ?> cluster);
    }

    /**
     * An action of the spec.
     *
     * @param weight how often it usually happens while 100 messages arrive
     * @param isOptional whether a cluster can commit without it, so that some walks may leave it out
     * @param isCrash whether the node forgets what it was doing
     */
    public record Action<S, E, M>(double weight, boolean isOptional, boolean isCrash, Events<S, E, M> events) {}

    /** Rules without actions, which check {@linkplain Constants#ALL_PROPERTIES all properties}. */
    public WalkRules() {
        this(Map.of(Constants.ALL_PROPERTIES, (nodes, random) -> Value.of(true)), List.of(), Set.of());
    }

    /** Adds a constant. */
    public WalkRules<S, E, M> drawing(String name, Constant constant) {
        Map<String, Constant> all = new TreeMap<>(constants);
        all.put(name, constant);
        return new WalkRules<>(all, actions, assumptions);
    }

    /** Adds a constant that is one of these numbers. */
    public WalkRules<S, E, M> drawing(String name, int... numbers) {
        return drawing(name, (nodes, random) -> Value.of(numbers[random.nextInt(numbers.length)]));
    }

    /** Adds an action that every walk has. */
    public WalkRules<S, E, M> always(double weight, Events<S, E, M> events) {
        return with(new Action<>(weight, false, false, events));
    }

    /** Adds a feature or a fault, which some walks leave out. */
    public WalkRules<S, E, M> sometimes(double weight, Events<S, E, M> events) {
        return with(new Action<>(weight, true, false, events));
    }

    /**
     * Adds a fault in which a node forgets what it was doing. Some walks leave it out. If the network has no connections,
     * some aim it at a node that has just sent a broadcast.
     */
    public WalkRules<S, E, M> crashing(double weight, Events<S, E, M> events) {
        return with(new Action<>(weight, true, true, events));
    }

    private WalkRules<S, E, M> with(Action<S, E, M> action) {
        return new WalkRules<>(
                constants, Stream.concat(actions.stream(), Stream.of(action)).toList(), assumptions);
    }

    /** Adds an assumption. The simulation must check it before all other properties. */
    public WalkRules<S, E, M> assuming(String property) {
        return new WalkRules<>(constants, actions, Sets.plus(assumptions, property));
    }

    /** The events of an action whose only argument is its node. */
    public static <S, E, M> Events<S, E, M> alone(Function<NodeId, E> event) {
        return (node, cluster) -> List.of(event.apply(node));
    }

    /** The events of an action whose second argument is another node. */
    public static <S, E, M> Events<S, E, M> withPeer(BiFunction<NodeId, NodeId, E> event) {
        return (node, cluster) -> cluster.world().nodes().stream()
                .filter(peer -> !peer.equals(node))
                .map(peer -> event.apply(node, peer))
                .toList();
    }

    /** The events of an action whose second argument is a number above {@code after}, up to {@code last}. */
    public static <S, E, M> Events<S, E, M> withNumber(
            ToLongFunction<S> after, ToLongFunction<S> last, BiFunction<NodeId, Long, E> event) {
        return (node, cluster) -> LongStream.rangeClosed(
                        after.applyAsLong(cluster.state(node)) + 1, last.applyAsLong(cluster.state(node)))
                .mapToObj(number -> event.apply(node, number))
                .toList();
    }

    /** The command of a walk's request with this number, counted from 1. */
    public static Command command(int number) {
        return new Command("c" + number);
    }

    /** The value of a set of nodes or commands. */
    public static Value set(Collection<? extends Atom> elements) {
        return Value.set(elements.stream().map(each -> Value.model(each.name())).toList());
    }

    /** Up to three of the first commands of a walk. */
    public static Value someCommands(RandomGenerator random) {
        return set(random.ints(random.nextInt(4), 1, 12)
                .mapToObj(WalkRules::command)
                .toList());
    }
}
