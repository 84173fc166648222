package dev.quorate.suite.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.checker.Repository;
import dev.quorate.checker.model.Model;
import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.harness.binding.Binding;
import dev.quorate.harness.binding.ClientService;
import dev.quorate.harness.binding.World;
import dev.quorate.harness.simulation.Observer;
import dev.quorate.harness.simulation.Profile;
import dev.quorate.harness.simulation.Profile.Setting;
import dev.quorate.harness.simulation.ReadMode;
import dev.quorate.harness.simulation.ReplicatedMachine;
import dev.quorate.harness.simulation.Simulator;
import dev.quorate.kv.State;
import dev.quorate.suite.Faults;
import dev.quorate.suite.bugs.BugCatalog;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;
import org.opentest4j.AssertionFailedError;

/**
 * Checks for every protocol with a replicated log: the state of a replica depends only on the commands that it has
 * applied. So replicas that have applied the same number of commands are in the same state, including their sessions.
 * This is what {@code specs/abstract/StateMachine.tla} and {@code Sessions.tla} require.
 */
class StateMachineProperties {
    private static final ReplicatedMachine MACHINE = ReplicatedMachine.of(3);

    /** Updates the state of each node step by step, and compares it with applying all commands at once. */
    private static final class Replicas<S, E, M> implements Observer<S, E, M> {
        private final World<S, E, M, ?> world;
        private final Map<NodeId, State> replicas = new HashMap<>();

        /** The first observed state for each number of applied commands. */
        private final Map<Integer, State> states = new HashMap<>();

        Replicas(World<S, E, M, ?> world) {
            this.world = world;
        }

        @Override
        public void started(Map<NodeId, S> initial) {
            replicas.clear();
            states.clear();
        }

        @Override
        public void stepped(NodeId node, E event, S after, Set<M> sent, Map<NodeId, Long> clock) {
            List<Command> applied = world.simulation().service().applied(after);
            State state = replicas.getOrDefault(node, ReplicatedMachine.INITIAL);
            if (applied.size() == state.applied()) {
                return;
            }
            if (applied.size() < state.applied()) {
                state = ReplicatedMachine.INITIAL;
            }
            for (int i = (int) state.applied(); i < applied.size(); i++) {
                state = MACHINE.apply().apply(state, applied.get(i)).state();
            }
            replicas.put(node, state);
            assertEquals(MACHINE.fold(applied), state, () -> node + ": equals the result of applying all its commands");
            assertEquals(
                    states.putIfAbsent(applied.size(), state) == null ? state : states.get(applied.size()),
                    state,
                    () -> node + ": equals the state of other nodes after the same number of commands");
        }

        int longest() {
            return states.keySet().stream().mapToInt(size -> size).max().orElse(0);
        }
    }

    @Provide
    static Arbitrary<Binding<?, ?, ?>> logs() {
        List<Binding<?, ?, ?>> logs = Repository.CATALOG.models().stream()
                .map(Model::spec)
                .distinct()
                .<Binding<?, ?, ?>>flatMap(spec -> Binding.of(spec).stream())
                .filter(binding ->
                        binding.world(options(1, 3).constants()).simulation().service() instanceof ClientService.Log)
                .toList();
        assertTrue(logs.size() >= 3, () -> "at least Raft, Multi-Paxos and Zab: " + logs);
        return Arbitraries.of(logs);
    }

    private static Simulator.Options options(long seed, int nodes) {
        return new Simulator.Options(nodes, seed, 1, 2_000, Optional.of(1L), Profile.CHAOS, ReadMode.LOG);
    }

    @Tag("long")
    @Property(tries = 60)
    void theStateDependsOnlyOnTheAppliedCommands(
            @ForAll("logs") Binding<?, ?, ?> binding, @ForAll int seed, @ForAll @IntRange(min = 2, max = 5) int nodes) {
        assertTrue(simulate(binding, seed, nodes) > 0, "some commands are applied");
    }

    private static <S, E, M> int simulate(Binding<S, E, M> binding, long seed, int nodes) {
        Simulator.Options options = options(seed, nodes);
        Replicas<S, E, M> replicas = new Replicas<>(binding.world(options.constants()));
        Simulator.simulate(binding, options, replicas, line -> {});
        return replicas.longest();
    }

    @Example
    void differentStatesAreFound() {
        Profile losses = Profile.CHAOS
                .with(Setting.CLIENTS, 20)
                .with(Setting.THINK, 5)
                .with(Setting.CRASH_EVERY, 300)
                .with(Setting.BREAK_EVERY, 100);
        Simulator.Options options =
                new Simulator.Options(3, 42, 2_000_000, 1_000, Optional.empty(), losses, ReadMode.LOG);
        assertThrows(
                AssertionFailedError.class,
                () -> simulate(
                        BugCatalog.find("zab-complete/left-out").orElseThrow().binding(), options));
    }

    private static <S, E, M> void simulate(Binding<S, E, M> buggy, Simulator.Options options) {
        World<S, E, M, ?> world = Faults.unwatched(buggy.world(options.constants()));
        Simulator.simulate(world, options, new Replicas<>(world), line -> {});
    }
}
