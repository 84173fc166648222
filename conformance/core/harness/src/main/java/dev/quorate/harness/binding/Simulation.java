package dev.quorate.harness.binding;

import dev.quorate.core.NodeId;
import dev.quorate.core.Timing;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The parts that a simulation needs besides a protocol's code: timers, clients, and the properties to check. Only the
 * timers are required.
 *
 * @param timing creates the timers of a cluster
 * @param service the service that clients use
 * @param ghost the initial ghost variables: those that a spec keeps only for its properties
 * @param next the ghost variables after a step
 * @param properties the safety properties. Those of single steps are checked first
 * @param counted the steps that a run should contain, such as "elections won"
 * @param replacement how a node returns whose disk is lost
 * @param isSettled whether the protocol's own liveness condition holds, apart from answering every request. After the
 *     faults have stopped, a run continues until this is true. The list is valid only during the call
 */
public record Simulation<S, E, G>(
        Supplier<Timing<S, E>> timing,
        ClientService<S, E> service,
        G ghost,
        GhostStep<S, E, G> next,
        List<Property<S, E, G>> properties,
        Map<String, StepTest<S, E>> counted,
        Replacement<S, E, G> replacement,
        Predicate<List<S>> isSettled) {
    /**
     * How a node returns whose disk is lost.
     *
     * @param isOne whether an event is such a return. The node then forgets what it has promised, so the properties of
     *     single steps are not checked
     */
    public record Replacement<S, E, G>(Predicate<E> isOne, ReplacementRule<S, E, G> rule) {
        private static <S, E, G> Replacement<S, E, G> never() {
            return new Replacement<>(event -> false, (node, others, ghost) -> Optional.empty());
        }
    }

    /** Decides whether a node may return without its disk. */
    public interface ReplacementRule<S, E, G> {
        /**
         * The event that the node begins with an empty disk. Empty if the others cannot do without it now.
         *
         * @param others the states of the other nodes
         */
        Optional<E> event(NodeId node, List<S> others, G ghost);
    }

    /** Computes the ghost variables after a step. */
    public interface GhostStep<S, E, G> {
        G after(G ghost, NodeId node, S before, E event, S after);
    }

    /** Tests a step of one node. */
    public interface StepTest<S, E> {
        boolean test(S before, E event, S after);
    }

    /**
     * Safety properties that are checked together.
     *
     * @param names their names in the spec
     * @param ofStep whether they are about single steps of one node, not about the state of the cluster
     * @param broken the name of a property that a step violates. All held before the step
     */
    public record Property<S, E, G>(
            List<String> names, boolean ofStep, Function<ClusterStep<S, E, G>, Optional<String>> broken) {
        /** A property of the cluster's state. */
        public static <S, E, G> Property<S, E, G> invariant(String name, Predicate<ClusterStep<S, E, G>> holds) {
            return new Property<>(
                    List.of(name), false, step -> holds.test(step) ? Optional.empty() : Optional.of(name));
        }

        /**
         * A property that is checked in every step, even in one that changes no node. A property of the spec's network
         * is checked in this way, for each message when it arrives.
         */
        public static <S, E, G> Property<S, E, G> inEveryStep(String name, Predicate<ClusterStep<S, E, G>> holds) {
            return new Property<>(List.of(name), true, invariant(name, holds).broken);
        }

        /** A property of a step. */
        public static <S, E, G> Property<S, E, G> step(String name, StepTest<S, E> holds) {
            return new Property<>(
                    List.of(name),
                    true,
                    step -> holds.test(step.before(), step.event(), step.after())
                            ? Optional.empty()
                            : Optional.of(name));
        }
    }

    /** The ghost variables of a spec without any. */
    public record NoGhost() {}

    /** The timers of a protocol that is not simulated. */
    record NoTimers<S, E>() implements Timing<S, E> {
        @Override
        public int timers() {
            return 0;
        }

        @Override
        public void started(Timers timers) {}

        @Override
        public void stepped(S before, E event, S after, Timers timers) {}

        @Override
        public List<E> due(NodeId node, int timer, S state) {
            return List.of();
        }
    }

    static <S, E> Simulation<S, E, NoGhost> of(Supplier<Timing<S, E>> timing) {
        return new Simulation<>(
                timing,
                new ClientService.None<>(),
                new NoGhost(),
                (ghost, node, before, event, after) -> ghost,
                List.of(),
                Map.of(),
                Replacement.never(),
                states -> true);
    }

    /** Adds clients. */
    public Simulation<S, E, G> serving(ClientService<S, E> clients) {
        return new Simulation<>(timing, clients, ghost, next, properties, counted, replacement, isSettled);
    }

    /** Adds ghost variables. Call this before adding properties, which may use them. */
    public <H> Simulation<S, E, H> ghost(H initial, GhostStep<S, E, H> step) {
        if (!properties.isEmpty()) {
            throw new IllegalStateException("the ghost variables must come before the properties");
        }
        return new Simulation<>(timing, service, initial, step, List.of(), counted, Replacement.never(), isSettled);
    }

    /** Adds an invariant. The test may rely on all properties before the step, and look only at what has changed. */
    public Simulation<S, E, G> invariant(String name, Predicate<ClusterStep<S, E, G>> holds) {
        return checking(List.of(Property.invariant(name, holds)));
    }

    /** Adds a property of single steps. */
    public Simulation<S, E, G> step(String name, StepTest<S, E> holds) {
        return checking(List.of(Property.step(name, holds)));
    }

    /** Adds properties. */
    public Simulation<S, E, G> checking(List<Property<S, E, G>> more) {
        List<Property<S, E, G>> all = new ArrayList<>(properties);
        all.addAll(more);
        return checkingOnly(all);
    }

    /** Replaces the properties. */
    public Simulation<S, E, G> checkingOnly(List<Property<S, E, G>> all) {
        return new Simulation<>(timing, service, ghost, next, all, counted, replacement, isSettled);
    }

    /** Replaces the timers. */
    public Simulation<S, E, G> timedBy(Supplier<Timing<S, E>> timers) {
        return new Simulation<>(timers, service, ghost, next, properties, counted, replacement, isSettled);
    }

    /** Counts the steps that pass a test and no earlier one. */
    public Simulation<S, E, G> counting(String name, StepTest<S, E> test) {
        Map<String, StepTest<S, E>> all = new LinkedHashMap<>(counted);
        all.put(name, test);
        return new Simulation<>(timing, service, ghost, next, properties, all, replacement, isSettled);
    }

    /** Lets nodes lose their disks, in events of this type. */
    public Simulation<S, E, G> replacing(Class<? extends E> type, ReplacementRule<S, E, G> rule) {
        Replacement<S, E, G> how = new Replacement<>(type::isInstance, rule);
        return new Simulation<>(timing, service, ghost, next, properties, counted, how, isSettled);
    }

    /** Adds the protocol's own liveness condition. */
    public Simulation<S, E, G> until(Predicate<List<S>> settled) {
        return new Simulation<>(timing, service, ghost, next, properties, counted, replacement, settled);
    }

    /** The name under which a step is counted. */
    public Optional<String> notable(S before, E event, S after) {
        for (Map.Entry<String, StepTest<S, E>> each : counted.entrySet()) {
            if (each.getValue().test(before, event, after)) {
                return Optional.of(each.getKey());
            }
        }
        return Optional.empty();
    }

    /** The name of a property that a step violates. */
    @SuppressWarnings("ReferenceEquality")
    Optional<String> broken(ClusterStep<S, E, G> step) {
        boolean replaces = replacement.isOne.test(step.event());
        boolean changes = step.after() != step.before() || step.changesGhost();
        for (boolean ofStep : changes ? new boolean[] {true, false} : new boolean[] {true}) {
            for (Property<S, E, G> property : properties) {
                Optional<String> broken = property.ofStep == ofStep && !(ofStep && replaces)
                        ? property.broken.apply(step)
                        : Optional.empty();
                if (broken.isPresent()) {
                    return broken;
                }
            }
        }
        return Optional.empty();
    }
}
