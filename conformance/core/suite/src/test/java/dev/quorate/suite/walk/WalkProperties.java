package dev.quorate.suite.walk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.fail;

import dev.quorate.checker.Repository;
import dev.quorate.checker.tlc.TlcResult;
import dev.quorate.checker.verdict.Failure;
import dev.quorate.harness.binding.Binding;
import dev.quorate.harness.trace.Replay;
import dev.quorate.harness.walk.Walk;
import dev.quorate.harness.walk.WalkSpec;
import dev.quorate.harness.walk.Walks;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.PropertyDefaults;
import net.jqwik.api.Provide;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tag;
import net.jqwik.api.lifecycle.AfterContainer;

/** Searches the protocols without scripts. A smaller seed is not a simpler walk, so a walk shrinks its own steps. */
@PropertyDefaults(shrinking = ShrinkingMode.OFF, edgeCases = EdgeCasesMode.NONE)
@Tag("walks")
class WalkProperties {
    private static final List<String> COMPLETE = List.of("raft-complete", "multi-paxos-complete", "zab-complete");
    private static final boolean FULL = Boolean.getBoolean("quorate.full");
    private static final Map<String, Integer> SAFE_WALKS = new TreeMap<>();

    @AfterContainer
    static void tellWhatWasTested() {
        SAFE_WALKS.forEach((spec, count) -> System.out.printf(
                "jqwik: %d random walks of %s, of up to %,d steps each, violate no property%n",
                count, spec, Walks.LENGTH));
    }

    /** jqwik's own numbers are mostly small, and would repeat. */
    @Provide
    Arbitrary<Long> seeds() {
        return Arbitraries.randomValue(random -> random.nextLong() >>> 1);
    }

    @Property(tries = 10)
    void raftIsSafe(@ForAll("seeds") long seed) {
        assertSafe("raft", seed, 1);
        assertSafe("raft-complete", seed, 1);
    }

    @Property(tries = 10)
    void multiPaxosIsSafe(@ForAll("seeds") long seed) {
        assertSafe("multi-paxos-complete", seed, 1);
    }

    @Property(tries = 10)
    void zabIsSafe(@ForAll("seeds") long seed) {
        assertSafe("zab-complete", seed, 1);
    }

    @Tag("full")
    @Tag("sized")
    @Property(tries = 1)
    void newWalksAreSafe(@ForAll("seeds") long seed) {
        Stream.concat(COMPLETE.stream(), Stream.of("raft")).forEach(spec -> assertSafe(spec, seed, FULL ? 3000 : 40));
    }

    private static void assertSafe(String spec, long seed, int count) {
        Walks walks = new Walks(Binding.of(spec).orElseThrow(), seed);
        walks.firstViolation(count)
                .ifPresent(number -> fail("\n" + walks.explain(number, tlc(spec), Path.of("target"))));
        SAFE_WALKS.merge(spec, count, Integer::sum);
    }

    private static Optional<WalkSpec> tlc(String spec) {
        return WalkSpec.of(Binding.of(spec).orElseThrow(), Repository.CATALOG.library());
    }

    @Tag("long")
    @Tag("sized")
    @Property(tries = 1)
    void walksAreBehavioursOfTheSpecs(@ForAll("seeds") long seed) {
        for (String spec : COMPLETE) {
            Walks walks = new Walks(Binding.of(spec).orElseThrow(), seed);
            for (int number = 1; number <= (FULL ? 20 : 2); number++) {
                Walk<?, ?, ?> walk = walks.get(number).beginning();
                Optional<Failure> problem = tlc(spec).orElseThrow().follow(walk).problem();
                if (problem.isPresent()) {
                    fail("\n" + walks.save(problem.get(), number, walk, Path.of("target")));
                }
            }
        }
    }

    @Tag("long")
    @Tag("sized")
    @Property(tries = 1)
    void theCodeFollowsTheSimulationsOfTlc(@ForAll("seeds") long seed) {
        int behaviours = FULL ? 10 : 1;
        int depth = FULL ? 800 : 200;
        for (String spec : COMPLETE) {
            List<Integer> lengths = new ArrayList<>();
            TlcResult result = tlc(spec).orElseThrow().simulate(seed, behaviours, depth, trace -> {
                assertEquals(List.of(), Replay.of(trace, spec).differences(), spec);
                lengths.add(trace.states().size());
            });
            assertEquals(Optional.empty(), result.property(), spec);
            assertEquals(Collections.nCopies(behaviours, depth), lengths, () -> spec + ": " + result.message());
        }
    }
}
