package dev.quorate.suite.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.quorate.checker.value.Value;
import dev.quorate.harness.binding.Binding;
import dev.quorate.harness.binding.World;
import dev.quorate.harness.simulation.Observer;
import dev.quorate.harness.simulation.Profile;
import dev.quorate.harness.simulation.Profile.Setting;
import dev.quorate.harness.simulation.ReadMode;
import dev.quorate.harness.simulation.Simulator;
import dev.quorate.harness.simulation.Simulator.Options;
import dev.quorate.harness.simulation.Simulator.Result;
import dev.quorate.harness.simulation.Violation;
import dev.quorate.replication.gossip.Event;
import dev.quorate.replication.gossip.Message;
import dev.quorate.replication.gossip.Node;
import dev.quorate.suite.Faults;
import dev.quorate.suite.bugs.BugCatalog;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Simulates gossip under faults. The code must converge, but need not be linearizable. */
class GossipSimulationTest {
    private static final Profile BUSY = Profile.CHAOS
            .with(Setting.STRAGGLERS, 0.3)
            .with(Setting.CLIENTS, 8)
            .with(Setting.THINK, 20)
            .with(Setting.CRASH_EVERY, 100);

    /** One client, so that writes are rarely concurrent. */
    private static final Profile ALONE = BUSY.with(Setting.CLIENTS, 1);

    @Tag("full")
    @Tag("sized")
    @ParameterizedTest
    @CsvSource({
        "gossip, PUSH", "gossip, PULL", "gossip, PUSH_PULL",
        "gossip-vector, PUSH", "gossip-vector, PULL", "gossip-vector, PUSH_PULL"
    })
    void eachExchangeAloneIsEnough(String spec, Exchange exchange) {
        Options options = options(4, Boolean.getBoolean("quorate.full") ? 20_000 : 2_000, BUSY);
        Result result = Simulator.simulate(world(spec, options, exchange), options, new Observer<>() {}, line -> {});

        assertEquals(Optional.empty(), result.violation(), exchange::toString);
        Set<String> begun = Stream.of("Push", "Pull", "PushPull")
                .filter(event -> result.statistics().of(event) > 0)
                .collect(Collectors.toSet());
        assertEquals(
                Set.of(exchange.begin(
                                options.nodeIds().get(0), options.nodeIds().get(1))
                        .getClass()
                        .getSimpleName()),
                begun,
                "nodes use this exchange and no other");
    }

    /**
     * Planted bugs violate the properties of single steps first. Without these, they violate invariants, which would
     * otherwise show nothing.
     */
    @ParameterizedTest
    @CsvSource({
        "gossip/forgotten-copy,           OnlyConcurrentLost",
        "gossip/slow-clock,               ClockCondition",
        "gossip-vector/forgotten-copy,    NoWriteLost",
        "gossip-vector/dropped-sibling,   NoWriteLost",
        "gossip-vector/own-entry-only,    ClockCondition",
        "gossip-vector/picked-sibling,    StrongClockCondition"
    })
    void aPlantedBugBreaksAnInvariant(String bug, String property) {
        Binding<?, ?, ?> buggy = BugCatalog.find(bug).orElseThrow().binding();
        Options options = options(3, 1_000_000, bug.startsWith("gossip/") ? ALONE : BUSY);
        Violation violation =
                Faults.found(Faults.withoutStepProperties(buggy.world(options.constants())), options, bug);
        assertEquals(property, violation.property(), violation::getMessage);
    }

    private static GossipBinding binding(String spec) {
        return spec.equals("gossip") ? new GossipBinding() : new GossipVectorBinding();
    }

    private static World<Node, Event, Message, ?> world(String spec, Options options, Exchange exchange) {
        Map<String, Value> constants = new HashMap<>(options.constants());
        String event = exchange.begin(
                        options.nodeIds().get(0), options.nodeIds().get(0))
                .getClass()
                .getSimpleName();
        constants.put("Exchanges", Value.set(List.of(Value.of(event))));
        Binding<Node, Event, Message> binding = binding(spec);
        return binding.world(constants);
    }

    private static Options options(int nodes, long steps, Profile profile) {
        return new Options(nodes, 42, steps, 5000, Optional.empty(), profile, ReadMode.LOG);
    }
}
