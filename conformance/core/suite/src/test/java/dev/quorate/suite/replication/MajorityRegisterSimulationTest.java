package dev.quorate.suite.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.core.Step;
import dev.quorate.harness.binding.World;
import dev.quorate.harness.simulation.HistoryObserver;
import dev.quorate.harness.simulation.Profile;
import dev.quorate.harness.simulation.Profile.Setting;
import dev.quorate.harness.simulation.ReadMode;
import dev.quorate.harness.simulation.Simulator;
import dev.quorate.harness.simulation.Simulator.Options;
import dev.quorate.harness.simulation.Simulator.Result;
import dev.quorate.histories.Checker;
import dev.quorate.histories.Models;
import dev.quorate.histories.Verdict;
import dev.quorate.replication.majority.Event;
import dev.quorate.replication.majority.Message;
import dev.quorate.replication.majority.Node;
import dev.quorate.suite.Faults;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Simulates registers that rely on majorities alone. Checks what they guarantee and what they do not. */
class MajorityRegisterSimulationTest {
    /** Many clients, and many delayed messages. */
    private static final Profile BUSY =
            Profile.CHAOS.with(Setting.STRAGGLERS, 0.3).with(Setting.CLIENTS, 8).with(Setting.THINK, 10);

    private final MajorityRegisterBinding binding = new MajorityRegisterBinding();

    @Tag("long")
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 5, 7})
    void withOneWriterEveryReadHearsTheLatestValue(int nodes) {
        Options options = options(nodes, 40_000, BUSY);
        Seen seen = simulate(oneWriter(binding.world(options.constants())), options);

        assertEquals(Optional.empty(), seen.result.violation(), () -> nodes + " nodes");
        for (String notable : nodes == 1
                ? List.of("writes", "reads that hear one value")
                : List.of("writes", "reads that hear one value", "reads that guess")) {
            assertTrue(
                    seen.result.statistics().of(notable) > 20,
                    () -> notable + ": " + seen.result.statistics().all());
        }
        assertEquals(nodes == 1 ? Verdict.YES : Verdict.NO, seen.verdict, "reads cannot tell which value is latest");
    }

    /** With several writers, the spec promises nothing. */
    private static <G> World<Node, Event, Message, G> oneWriter(World<Node, Event, Message, G> world) {
        return Faults.in(
                world,
                (code, state, event) -> event instanceof Event.ClientWrite
                                && !event.node().equals(world.nodes().get(0))
                        ? Step.to(state)
                        : code.step(state, event));
    }

    private record Seen(Result result, Verdict verdict) {}

    private static <G> Seen simulate(World<Node, Event, Message, G> world, Options options) {
        HistoryObserver<Node, Event, Message> clients = new HistoryObserver<>("the history");
        Result result = Simulator.simulate(world, options, clients, line -> {});
        Checker checker = Checker.of(Models.named("key-value").orElseThrow());
        return new Seen(result, checker.check(clients.history()).verdict());
    }

    private static Options options(int nodes, long steps, Profile profile) {
        return new Options(nodes, 42, steps, 5000, Optional.empty(), profile, ReadMode.LOG);
    }
}
