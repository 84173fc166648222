package dev.quorate.suite.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.core.NodeId;
import dev.quorate.harness.binding.Binding;
import dev.quorate.harness.simulation.Observer;
import dev.quorate.harness.simulation.Profile;
import dev.quorate.harness.simulation.Profile.Setting;
import dev.quorate.harness.simulation.ReadMode;
import dev.quorate.harness.simulation.Simulator;
import dev.quorate.harness.simulation.Simulator.Options;
import dev.quorate.harness.simulation.Simulator.Result;
import dev.quorate.harness.simulation.Statistics;
import dev.quorate.harness.simulation.Violation;
import dev.quorate.kv.Operation;
import dev.quorate.kv.Operation.Outcome;
import dev.quorate.raft.Event;
import dev.quorate.raft.Message;
import dev.quorate.raft.Node;
import dev.quorate.suite.Faults;
import dev.quorate.suite.bugs.BugCatalog;
import dev.quorate.suite.raft.RaftBinding;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the simulator finds planted bugs, reports no false violations, and can repeat its runs. */
class SimulatorTest {
    private final RaftBinding binding = new RaftBinding();

    @Tag("full")
    @ParameterizedTest
    @ValueSource(strings = {"calm", "lossy", "partitions", "crashes", "chaos"})
    void theCodeKeepsItsPropertiesUnderEveryProfile(String profile) {
        Result result = simulate(options(profile, 5, 60_000));

        assertEquals(Optional.empty(), result.violation(), "a property of Raft");
        Statistics happened = result.statistics();
        assertTrue(result.steps() >= 60_000, "as many steps as were asked for");
        assertTrue(happened.of("elections won") >= result.runs(), "a leader in each run");
        assertTrue(happened.of("requests answered") > 100, () -> "requests are answered: " + happened.all());
    }

    @Tag("long")
    @Test
    void chaosHasEveryKindOfFault() {
        Statistics happened = simulate(options("chaos", 5, 200_000)).statistics();

        for (String fault : List.of(
                "messages lost",
                "messages doubled",
                "messages cut off",
                "messages to a node that is down",
                "symmetric partitions",
                "one-way partitions",
                "partial partitions",
                "crashes",
                "Restart",
                "leaders deposed",
                "logs truncated",
                "requests retried",
                "requests abandoned")) {
            assertTrue(happened.of(fault) > 20, () -> fault + ": " + happened.all());
        }
    }

    @Tag("full")
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 7})
    void clustersOfOtherSizesKeepTheirPropertiesToo(int nodes) {
        Result result = simulate(options("chaos", nodes, 30_000));

        assertEquals(Optional.empty(), result.violation(), () -> nodes + " nodes");
        assertTrue(result.statistics().of("requests answered") > 100, () -> nodes + " nodes answer requests");
    }

    @Test
    void theSameSeedGivesTheSameRuns() {
        List<Object> first = record(7);
        assertEquals(first, record(7), "two simulations with seed 7");
        assertNotEquals(first, record(8), "another seed gives other runs");
    }

    @Test
    void aRunCanBeRepeatedAloneByItsNumber() {
        Options all = options("chaos", 3, 20_000);
        List<Object> whole = new ArrayList<>();
        Simulator.simulate(binding, all, recorder(whole), line -> {});
        List<Object> third = new ArrayList<>();
        Simulator.simulate(
                binding,
                new Options(3, all.seed(), all.steps(), all.runSteps(), Optional.of(3L), all.profile(), ReadMode.LOG),
                recorder(third),
                line -> {});

        int start = 0;
        for (int run = 1; run <= 3; run++) {
            start += 1 + whole.subList(start + 1, whole.size()).indexOf("started");
        }
        List<Object> wholeThird = whole.subList(whole.subList(0, start - 1).lastIndexOf("started"), start);
        assertEquals(wholeThird, third, "the third run");
    }

    @Test
    void theStoryOfAViolationNamesTheEventAndShowsTheNodes() {
        // With these settings, elections overlap, and crashed nodes return before an election is over.
        Profile profile = Profile.CHAOS.with(Setting.DELAY, 30).with(Setting.CRASH_EVERY, 100);
        Options options = new Options(3, 42, 1_000_000, 5000, Optional.empty(), profile, ReadMode.LOG);
        Binding<?, ?, ?> buggy =
                BugCatalog.find("raft/false-acknowledgement").orElseThrow().binding();
        Violation violation = Faults.found(buggy.world(options.constants()), options, "the bug");
        assertTrue(violation.getMessage().contains(" receives "), violation::getMessage);
        assertTrue(violation.getMessage().contains("then      n"), violation::getMessage);
    }

    private Result simulate(Options options) {
        return Simulator.simulate(binding, options, new Observer<>() {}, line -> {});
    }

    private static Options options(String profile, int nodes, long steps) {
        return new Options(nodes, 42, steps, 5000, Optional.empty(), Profile.of(profile), ReadMode.LOG);
    }

    private List<Object> record(long seed) {
        List<Object> lines = new ArrayList<>();
        Options options = new Options(5, seed, 20_000, 5000, Optional.empty(), Profile.CHAOS, ReadMode.LOG);
        Simulator.simulate(binding, options, recorder(lines), line -> {});
        return lines;
    }

    private static Observer<Node, Event, Message> recorder(List<Object> lines) {
        return new Observer<>() {
            @Override
            public void started(Map<NodeId, Node> initial) {
                lines.add("started");
            }

            @Override
            public void stepped(NodeId node, Event event, Node after, Set<Message> sent, Map<NodeId, Long> clock) {
                lines.add(List.of(event, after, List.copyOf(sent), Map.copyOf(clock)));
            }

            @Override
            public boolean wantsClocks() {
                return true;
            }

            @Override
            public void invoked(int process, Operation operation) {
                lines.add(process + " " + operation);
            }

            @Override
            public void completed(int process, Operation operation, Outcome outcome, long version) {
                lines.add(process + " " + operation + " " + outcome + " " + version);
            }
        };
    }
}
