package dev.quorate.suite;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.checker.Repository;
import dev.quorate.harness.binding.Binding;
import dev.quorate.harness.check.Simulated;
import dev.quorate.harness.simulation.Profile;
import dev.quorate.harness.simulation.ReadMode;
import dev.quorate.harness.simulation.Simulator.Options;
import dev.quorate.histories.Consistency;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Simulates each protocol under faults. Its properties must hold, its clients must see what they are promised, and rare
 * events must happen often enough that the simulation tests something.
 */
class SimulationsTest {
    static Stream<String> specs() {
        return Repository.CATALOG.specs().stream()
                .filter(spec -> Binding.of(spec).isPresent());
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("specs")
    void propertiesHoldInOneRun(String spec) {
        assertEquals(
                List.of(),
                simulate(spec, 5, ReadMode.LOG, 5000, "chaos", Optional.empty()).problems());
    }

    /** The numbers begin just below 2^31 and 2^32. A node that loses its disk begins at 0 again. */
    @Tag("long")
    @ParameterizedTest
    @CsvSource({
        "raft-complete, elections won",
        "multi-paxos-complete, elections won",
        "zab-complete, leaders established"
    })
    void propertiesHoldWhere32BitsEnd(String spec, String elections) {
        for (int bits = 31; bits <= 32; bits++) {
            String profile = "chaos lost-disks=0.5 head-start=" + ((1L << bits) - 3);
            Simulated simulated = simulate(spec, 3, ReadMode.QUORUM, 20_000, profile, Optional.empty());
            assertEquals(List.of(), simulated.problems(), profile);
            var statistics = simulated.result().statistics();
            for (String event : List.of(elections, "ReadIndex", "Compact")) {
                assertTrue(
                        statistics.of(event) > 3 * simulated.result().runs(),
                        () -> event + " is too rare: " + statistics.all());
            }
        }
    }

    /**
     * Simulates clusters of each of these sizes under each of these profiles. Only the soak test takes more than the first
     * size and the last profile of each row.
     *
     * @param least how often each of the events must happen
     */
    @Tag("full")
    @Tag("sized")
    @ParameterizedTest(name = "{0}, {1} nodes, {4}")
    @CsvSource(delimiter = '|', useHeadersInDisplayName = true, textBlock = """
            SPEC                 | NODES     | READS  | STEPS  | PROFILES                                          | LEAST | EVENTS
            abd                  | 5         | LOG    | 40000  | calm, lossy, partitions, crashes, chaos           | 100   | reads, writes
            abd                  | 1,2,3,4,7 | LOG    | 60000  | chaos stragglers=0.3 clients=8 think=10           | 20    | reads, writes, operations lost
            abd                  | 3,4,7     | LOG    | 60000  | chaos stragglers=0.3 clients=8 think=10           | 20    | operations overtaken
            basic-paxos          | 5         | LOG    | 40000  | calm, lossy, partitions, crashes, chaos           | 4     | own value learned
            basic-paxos          | 1,2       | LOG    | 20000  | chaos stragglers=0.3 clients=6 think=10 crash-every=50 | 20    | own value learned
            basic-paxos          | 3,4,7     | LOG    | 20000  | chaos stragglers=0.3 clients=6 think=10 crash-every=50 | 20    | ballots after the first, another's value learned
            dns-cache            | 5         | LOG    | 40000  | calm, lossy, partitions, crashes, chaos           | 1000  | requests answered
            dns-cache            | 2,3,4,7   | LOG    | 40000  | chaos stragglers=0.3 clients=10 think=20          | 5     | answers from caches, values cached, responses that came too late
            fast-leader-election | 5         | LOG    | 40000  | calm, lossy, partitions, crashes, chaos           | 20    | leaders elected, followers elected, followers joined
            fast-leader-election | 1,2,3,4,7 | LOG    | 20000  | chaos                                             | 1     | leaders elected
            fast-paxos           | 5         | LOG    | 60000  | calm, lossy, partitions, crashes, chaos           | 100   | requests answered
            fast-paxos           | 1         | LOG    | 2000   | chaos                                             | 100   | requests answered
            fast-paxos           | 2,3,4,7   | LOG    | 30000  | chaos                                             | 100   | requests answered
            fast-paxos           | 4         | LOG    | 100000 | chaos clients=8 think=50 crash-every=200          | 3     | values learned in a fast ballot, values learned in a classic ballot, collisions recovered from, votes for another value
            gossip               | 5         | LOG    | 20000  | calm, lossy, partitions, crashes, chaos           | 1000  | copies brought up to date
            gossip-vector        | 5         | LOG    | 20000  | calm, lossy, partitions, crashes, chaos           | 1000  | copies brought up to date
            majority-register    | 5         | LOG    | 40000  | calm, lossy, partitions, crashes, chaos           | 20    | writes
            multi-paxos-complete          | 5         | LOG    | 60000  | calm, lossy, partitions, crashes, chaos           | 100   | requests answered
            multi-paxos-complete          | 5         | QUORUM | 60000  | calm, chaos                                       | 100   | rounds of reads confirmed
            multi-paxos-complete          | 1         | LOG    | 2000   | chaos                                             | 100   | requests answered
            multi-paxos-complete          | 2,3,4,7   | LOG    | 30000  | chaos                                             | 100   | requests answered
            multi-paxos            | 5         | LOG    | 30000  | calm, lossy, partitions, crashes, chaos           | 5     | elections won, requests answered
            multi-paxos            | 2,3,4     | LOG    | 30000  | chaos                                             | 5     | elections won, requests answered
            primary-backup       | 5         | LOG    | 40000  | calm, lossy, partitions, crashes, chaos           | 500   | requests answered
            primary-backup       | 1,2,3,4,7 | LOG    | 20000  | chaos loss=0.4 stragglers=0.3 clients=10 think=5  | 100   | requests answered
            primary-backup       | 3         | LOG    | 100000 | chaos loss=0.4 stragglers=0.3 clients=10 think=5  | 3     | take-overs, backups excluded, commands overwritten
            raft-complete        | 5         | QUORUM | 60000  | calm, lossy, partitions, crashes, chaos           | 100   | requests answered
            raft-complete        | 1         | QUORUM | 2000   | chaos                                             | 50    | requests answered
            raft-complete        | 2,3,4,7   | QUORUM | 30000  | chaos                                             | 50    | requests answered
            zab-complete                  | 5         | LOG    | 60000  | calm, lossy, partitions, crashes, chaos           | 100   | requests answered
            zab-complete                  | 5         | QUORUM | 100000 | chaos                                             | 100   | reads confirmed
            zab-complete                  | 1         | LOG    | 2000   | chaos                                             | 100   | requests answered
            zab-complete                  | 2,3,4     | LOG    | 30000  | chaos                                             | 100   | requests answered
            zab-complete                  | 7         | LOG    | 60000  | chaos                                             | 100   | requests answered
            zab            | 5         | LOG    | 20000  | calm, lossy, partitions, crashes, chaos           | 100   | requests answered
            zab            | 2,3,4     | LOG    | 20000  | chaos                                             | 100   | requests answered
            """)
    void propertiesHold(
            String spec, String nodes, ReadMode reads, long steps, String profiles, int least, String events) {
        assertProperties(spec, nodes, reads, steps, profiles, least, events, Boolean.getBoolean("quorate.full"));
    }

    private static void assertProperties(
            String spec,
            String nodes,
            ReadMode reads,
            long steps,
            String profiles,
            int least,
            String events,
            boolean isFull) {
        List<String> allProfiles = List.of(profiles.split(", ", -1));
        List<String> allSizes = List.of(nodes.split(",", -1));
        for (String profile : allProfiles.subList(isFull ? 0 : allProfiles.size() - 1, allProfiles.size())) {
            for (String size : allSizes.subList(0, isFull ? allSizes.size() : 1)) {
                Simulated simulated = simulate(spec, Integer.parseInt(size), reads, steps, profile, Optional.empty());
                String where = size + " nodes, " + profile + ": ";
                assertEquals(List.of(), simulated.problems(), where);
                for (String event : events.split(", ", -1)) {
                    assertTrue(
                            simulated.result().statistics().of(event) >= least,
                            () -> where + event + " is too rare: "
                                    + simulated.result().statistics().all());
                }
            }
        }
    }

    /** The same for events that need long runs. */
    @Tag("full")
    @ParameterizedTest(name = "{0}, {1} nodes, {4}")
    @CsvSource(delimiter = '|', textBlock = """
            gossip-vector | 2,3,7 | LOG | 20000 | chaos stragglers=0.3 clients=8 think=20 crash-every=100 | 100 | siblings met, siblings reconciled
            multi-paxos-complete | 3 | LOG | 500000 | chaos loss=0.5 clients=20 think=5 crash-every=300 lost-disks=0 | 4 | elections won with gaps to fill, leaders deposed, proposals overwritten, compactions, snapshots taken, snapshots taken by candidates
            raft-complete | 5 | QUORUM | 500000 | chaos loss=0.2 clients=20 think=5 crash-every=300 | 3 | elections won, leaders deposed, logs truncated, snapshots installed, ChangeMembership, TransferLeadership, AbortTransfer, CheckQuorum, LeaseExpires, ReadIndex, Compact
            zab-complete | 3 | LOG | 300000 | chaos clients=20 think=5 crash-every=300 break-every=100 lost-disks=0 | 4 | leaders established, leaders that gave up, histories cut, histories compacted, snapshots got
            """)
    void propertiesHoldInRareEvents(
            String spec, String nodes, ReadMode reads, long steps, String profiles, int least, String events) {
        assertProperties(spec, nodes, reads, steps, profiles, least, events, true);
    }

    /** These protocols promise less than linearizability, and the simulation shows it. */
    @Tag("full")
    @ParameterizedTest
    @CsvSource({
        "dns-cache, 5, calm, not linearizable",
        "gossip, 5, calm, not linearizable",
        "gossip, 5, chaos, not linearizable",
        "gossip, 1, lossy, linearizable",
        "gossip-vector, 5, calm, not linearizable",
        "gossip-vector, 5, chaos, not linearizable",
        "gossip-vector, 1, lossy, linearizable",
        "majority-register, 5, lossy, not linearizable",
        "majority-register, 5, chaos, not linearizable"
    })
    void theirHistoriesAre(String spec, int nodes, String profile, String finding) {
        assertEquals(
                "no violation",
                simulate(spec, nodes, ReadMode.LOG, 5000, profile, Optional.empty())
                        .finding());
        assertEquals(
                finding,
                simulate(spec, nodes, ReadMode.LOG, 5000, profile, Optional.of(Consistency.LINEARIZABLE))
                        .finding());
    }

    private static Simulated simulate(
            String spec, int nodes, ReadMode reads, long steps, String profile, Optional<Consistency> consistency) {
        // In primary-backup, nodes stop for good, so only the start of a run is interesting.
        int runSteps = spec.equals("primary-backup") ? 1000 : 5000;
        return Simulated.of(
                Binding.of(spec).orElseThrow(),
                options(nodes, steps, runSteps, profile, reads),
                Optional.empty(),
                Optional.empty(),
                consistency,
                Path.of("target"),
                line -> {});
    }

    private static Options options(int nodes, long steps, long runSteps, String profile, ReadMode reads) {
        String[] words = profile.split(" ");
        Profile faults = Profile.of(words[0]);
        for (String setting : Arrays.asList(words).subList(1, words.length)) {
            faults = faults.with(setting);
        }
        return new Options(nodes, 42, steps, runSteps, Optional.empty(), faults, reads);
    }
}
