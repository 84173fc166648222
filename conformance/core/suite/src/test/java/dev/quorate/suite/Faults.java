package dev.quorate.suite;

import dev.quorate.core.NodeId;
import dev.quorate.core.Protocol;
import dev.quorate.core.Step;
import dev.quorate.core.Timing;
import dev.quorate.harness.binding.Simulation;
import dev.quorate.harness.binding.World;
import dev.quorate.harness.simulation.Observer;
import dev.quorate.harness.simulation.Simulator;
import dev.quorate.harness.simulation.Simulator.Options;
import dev.quorate.harness.simulation.Violation;
import java.util.List;

/**
 * Plants bugs in a protocol for simulations. The faulty code wraps the correct code, and changes its input or its
 * result.
 */
public final class Faults {
    private Faults() {}

    /** Code with a bug. */
    public interface Faulty<S, E, M> {
        /** Takes a step of the faulty code, with the help of the correct code. */
        Step<S, M> step(Protocol<S, E, M> correct, S state, E event);
    }

    /** Simulates a world with a bug, and returns the violation. Fails if there is none. */
    public static <S, E, M, G> Violation found(World<S, E, M, G> world, Options options, Object fault) {
        return Simulator.simulate(world, options, new Observer<>() {}, line -> {})
                .violation()
                .orElseThrow(() -> new AssertionError(fault + " is not found"));
    }

    /** Plants a bug in the code of a world. */
    public static <S, E, M, G> World<S, E, M, G> in(World<S, E, M, G> world, Faulty<S, E, M> fault) {
        Protocol<S, E, M> correct = world.protocol();
        Protocol<S, E, M> faulty = new Protocol<>() {
            @Override
            public S initial(NodeId node) {
                return correct.initial(node);
            }

            @Override
            public Step<S, M> step(S state, E event) {
                return fault.step(correct, state, event);
            }
        };
        return new World<>(world.binding(), world.nodes(), faulty, world.simulation());
    }

    /** Switches off the properties of a world, so that only the clients can notice a bug. */
    public static <S, E, M, G> World<S, E, M, G> unwatched(World<S, E, M, G> world) {
        return simulated(world, world.simulation().checkingOnly(List.of()));
    }

    /** Replaces the timing of a world. */
    public static <S, E, M, G> World<S, E, M, G> timed(World<S, E, M, G> world, Timing<S, E> timing) {
        return simulated(world, world.simulation().timedBy(() -> timing));
    }

    private static <S, E, M, G> World<S, E, M, G> simulated(World<S, E, M, G> world, Simulation<S, E, G> simulation) {
        return new World<>(world.binding(), world.nodes(), world.protocol(), simulation);
    }

    /** The same world, in which nobody looks at the properties of single steps. */
    public static <S, E, M, G> World<S, E, M, G> withoutStepProperties(World<S, E, M, G> world) {
        return simulated(
                world,
                world.simulation()
                        .checkingOnly(world.simulation().properties().stream()
                                .filter(property -> !property.ofStep())
                                .toList()));
    }
}
