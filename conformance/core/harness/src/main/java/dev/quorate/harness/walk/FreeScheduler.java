package dev.quorate.harness.walk;

import dev.quorate.checker.value.Value;
import dev.quorate.core.NodeId;
import dev.quorate.core.Sets;
import dev.quorate.harness.binding.AddressedMessage;
import dev.quorate.harness.binding.Binding;
import dev.quorate.harness.binding.Choice;
import dev.quorate.harness.binding.Choice.AtNode;
import dev.quorate.harness.binding.Network;
import dev.quorate.harness.binding.WalkRules;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Draws the steps of one walk.
 *
 * <p>With equal chances, a cluster would do little but restart and time out. So each walk draws a weight for each action,
 * and leaves some actions out (Groce et al., "Swarm Testing", 2012). It also holds back the messages on some links for
 * a while. They wait and are not lost, so a message can outlive several leaders.
 *
 * <p>Some walks crash a node right after a broadcast. The node soon repeats the broadcast, and only then do the old
 * messages arrive. So it gets answers to requests that it has forgotten, while it waits for answers to similar ones.
 */
final class FreeScheduler<S, E, M> {
    /** Most faults need few nodes, and show sooner with few. */
    private static final int[] SIZES = {2, 3, 3, 3, 3, 3, 4, 4, 5, 5, 6, 7};

    /** A network that may lose messages holds at most this many for each node. */
    private static final int CAPACITY = 10;

    /** A walk ends after this many draws in a row without a step. */
    private static final int MOST_IDLE_DRAWS = 10_000;

    /** A kind of step is rare if it occurs less than once in this many steps. */
    private static final int RARE = 100;

    /** A node retries a broadcast at most this many times before a crash interrupts it. */
    private static final int MOST_RETRIES = 3;

    /** Which message usually arrives next. */
    private enum Order {
        ANY,
        OLDEST,
        NEWEST
    }

    private final SplittableRandom random;
    private final List<NodeId> nodes;
    private final Walk<S, E, M> walk;

    /** The things that may happen, by the sum of the weights before each. */
    private final TreeMap<Double, Runnable> options = new TreeMap<>();

    /** A weight differs from the usual one by at most this factor. */
    private final int spread;

    /** The probability that the links of a node change right after a rare step, while its work is half done. */
    private final double holdAfterRareStep;

    /** Single messages that are held back, compared by identity. */
    private final Set<M> late = Collections.newSetFromMap(new IdentityHashMap<>());

    /** The crashes with which this walk interrupts nodes. Most walks have none. */
    private final List<WalkRules.Action<S, E, M>> crashes;

    /** The messages of the interrupted step, compared by identity. They are held back until the node repeats it. */
    private final Set<M> forgotten = Collections.newSetFromMap(new IdentityHashMap<>());

    /** A broadcast after which its node has crashed, and which it has not repeated yet. */
    private Optional<AtNode<E, M>> interrupted = Optional.empty();

    private BiPredicate<NodeId, NodeId> isHeld = (from, to) -> false;

    /** A node that starts nothing by itself for now. A leader that is cut off would otherwise take most of the steps. */
    private Optional<NodeId> paused = Optional.empty();

    /** The node around which links are held. It often stays the same, so that an old leader returns step by step. */
    private NodeId victim;

    private Order order = Order.ANY;
    private double totalWeight;
    private int requests;

    /** The last node that has accepted a request. */
    private NodeId leader;

    FreeScheduler(Binding<S, E, M> binding, long seed, OptionalInt size) {
        random = new SplittableRandom(seed);
        nodes = IntStream.rangeClosed(1, size.orElse(SIZES[random.nextInt(SIZES.length)]))
                .mapToObj(i -> new NodeId("n" + i))
                .toList();
        WalkRules<S, E, M> rules = Walk.rules(binding);
        Map<String, Value> constants = new TreeMap<>(Map.of("Node", WalkRules.set(nodes)));
        rules.constants().forEach((name, constant) -> constants.put(name, constant.draw(nodes, random)));
        walk = new Walk<>(binding, constants);
        leader = nodes.get(0);
        victim = leader;
        holdAfterRareStep = any(List.of(0.0, 0.1, 0.4));
        spread = any(List.of(2, 4, 16));

        // More nodes need more messages for the same progress.
        add(
                100 * nodes.size() / 3.0,
                false,
                () -> withMessage(letter -> walk.take(walk.cluster().arrival(letter.to(), letter.message()))));
        add(5, false, this::request);
        rules.actions().forEach(action -> add(action.weight(), action.isOptional(), () -> act(action.events())));
        add(0.5, false, () -> holdLinks(any(List.of(victim, victim, leader, leader, any(nodes)))));
        add(3, true, () -> withMessage(letter -> late.add(letter.message())));
        add(0.5, false, this::release);
        if (binding.connections().isPresent()) {
            add(0.5, true, this::disconnect);
        } else {
            add(3, true, () -> withMessage(letter -> walk.take(new Choice.Drop<>(letter))));
            add(3, true, () -> withMessage(this::duplicate));
        }
        crashes = rules.actions().stream()
                .filter(action -> action.isCrash() && random.nextInt(4) == 0)
                .toList();
        if (!crashes.isEmpty()) {
            add(10, false, () -> interrupted.ifPresent(this::start));
        }
    }

    private void add(double usualWeight, boolean isOptional, Runnable option) {
        if (!isOptional || random.nextInt(3) > 0) {
            options.put(totalWeight, option);
            totalWeight += usualWeight * StrictMath.pow(spread, random.nextDouble(-1, 1));
        }
    }

    Walk<S, E, M> run(long steps) {
        int idle = 0;
        while (walk.choices().size() < steps && walk.violated().isEmpty() && idle < MOST_IDLE_DRAWS) {
            int before = walk.choices().size();
            List<AddressedMessage<NodeId, M>> pool = pool();
            if (pool.size() > CAPACITY * nodes.size()) {
                // Spares the old messages, which are the rare ones.
                walk.take(new Choice.Drop<>(any(pool.subList(pool.size() / 2, pool.size()))));
            } else {
                options.floorEntry(random.nextDouble(totalWeight)).getValue().run();
            }
            idle = walk.choices().size() > before ? 0 : idle + 1;
            if (idle == 0
                    && walk.choices().get(before) instanceof AtNode<E, M> step
                    && isRare(step)
                    && random.nextDouble() < holdAfterRareStep) {
                holdLinks(step.node());
            }
        }
        return walk;
    }

    private boolean isRare(AtNode<E, M> step) {
        return walk.statistics().of(Walk.kind(step).getSimpleName()) * RARE
                < walk.choices().size();
    }

    /** Offers an event of an action to one node after the other. Returns the node that takes it. */
    private Optional<NodeId> act(WalkRules.Events<S, E, M> action) {
        List<NodeId> left = new ArrayList<>(nodes);
        paused.ifPresent(left::remove);
        while (!left.isEmpty()) {
            NodeId node = left.remove(random.nextInt(left.size()));
            List<E> events = action.at(node, walk.cluster());
            if (!events.isEmpty() && start(new AtNode<>(node, any(events)))) {
                return Optional.of(node);
            }
        }
        return Optional.empty();
    }

    /** Takes a step that a node starts by itself. Returns false if the node refuses it. */
    private boolean start(AtNode<E, M> step) {
        int older = pool().size();
        if (!walk.take(step)) {
            return false;
        }
        boolean isBroadcast = pool().size() > older + 1;
        if (interrupted.equals(Optional.of(step))) {
            deliverForgotten();
        } else if (isBroadcast && interrupted.isEmpty() && !crashes.isEmpty() && random.nextBoolean()) {
            interrupt(step, older);
        }
        return true;
    }

    /** The node retries its step a few times, and crashes. Holds back all messages after the {@code older} ones. */
    private void interrupt(AtNode<E, M> step, int older) {
        for (int retries = random.nextInt(MOST_RETRIES + 1); retries > 0; retries--) {
            takeUnlessViolated(step);
        }
        List<E> events = any(crashes).events().at(step.node(), walk.cluster());
        if (events.isEmpty()) {
            return;
        }
        pool().stream().skip(older).forEach(letter -> forgotten.add(letter.message()));
        interrupted = Optional.of(step);
        takeUnlessViolated(new AtNode<>(step.node(), any(events)));
    }

    /** Delivers the messages that a node sent before its crash, ahead of those that it has just sent. */
    private void deliverForgotten() {
        for (AddressedMessage<NodeId, M> letter : pool()) {
            if (forgotten.contains(letter.message())) {
                takeUnlessViolated(walk.cluster().arrival(letter.to(), letter.message()));
            }
        }
        forgotten.clear();
        interrupted = Optional.empty();
    }

    private void takeUnlessViolated(AtNode<E, M> step) {
        if (walk.violated().isEmpty()) {
            walk.take(step);
        }
    }

    private List<AddressedMessage<NodeId, M>> pool() {
        return walk.cluster().transit().pool();
    }

    private void request() {
        act(WalkRules.alone(node -> walk.binding().request(node, WalkRules.command(requests + 1))))
                .ifPresent(node -> {
                    requests++;
                    leader = node;
                });
    }

    /** Does something with a message that may arrive now, if there is one. */
    private void withMessage(Consumer<AddressedMessage<NodeId, M>> use) {
        List<AddressedMessage<NodeId, M>> free = new ArrayList<>(walk.arriving());
        free.removeIf(letter -> isHeld.test(letter.from(), letter.to())
                || late.contains(letter.message())
                || forgotten.contains(letter.message()));
        if (!free.isEmpty()) {
            use.accept(
                    switch (random.nextInt(5) == 0 ? Order.ANY : order) {
                        case ANY -> any(free);
                        case OLDEST -> free.get(0);
                        case NEWEST -> free.getLast();
                    });
        }
    }

    /** Delivers a message, and holds back a copy. */
    private void duplicate(AddressedMessage<NodeId, M> letter) {
        walk.take(new Choice.Duplicate<>(letter));
        walk.take(walk.cluster().arrival(letter.to(), letter.message()));
        late.add(letter.message());
    }

    /** Lets about half of the late messages go on. */
    private void release() {
        List<M> stillLate = walk.arriving().stream()
                .map(AddressedMessage::message)
                .filter(message -> late.contains(message) && random.nextBoolean())
                .toList();
        late.clear();
        late.addAll(stillLate);
    }

    private void holdLinks(NodeId one) {
        victim = one;
        paused = Optional.of(one).filter(node -> random.nextInt(3) == 0);
        order = any(List.of(Order.values()));
        Set<NodeId> side = Sets.filter(nodes, node -> random.nextBoolean());
        isHeld = switch (random.nextInt(8)) {
            case 0, 1 -> (from, to) -> from.equals(one) || to.equals(one);
            case 2 -> (from, to) -> from.equals(one);
            case 3 -> (from, to) -> to.equals(one);
            case 4 -> (from, to) -> (from.equals(one) && side.contains(to)) || (to.equals(one) && side.contains(from));
            case 5 -> (from, to) -> side.contains(from) != side.contains(to);
            default -> (from, to) -> false;
        };
    }

    private void disconnect() {
        List<Network.Incident<NodeId, M>> breaks =
                walk.cluster().transit().network().incidents();
        if (!breaks.isEmpty()) {
            walk.take(new Choice.InNetwork<>(any(breaks)));
        }
    }

    private <T> T any(List<T> some) {
        return some.get(random.nextInt(some.size()));
    }
}
