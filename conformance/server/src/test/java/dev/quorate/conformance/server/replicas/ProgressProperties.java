package dev.quorate.conformance.server.replicas;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import dev.quorate.harness.simulation.Profile;
import java.util.SplittableRandom;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;

/** Searches with new seeds. {@link ClusterSimulationTest} has fixed ones, which meet each kind of fault. */
@Tag("full")
@Tag("sized")
class ProgressProperties {
    private static final boolean FULL = Boolean.getBoolean("quorate.full");

    @Provide
    Arbitrary<Long> seeds() {
        return Arbitraries.randomValue(random -> random.nextLong() >>> 2);
    }

    @Property(tries = 1)
    void coresMakeProgressBesideSickOnes(@ForAll("seeds") long first) {
        for (String protocol : TimedCoresTest.protocols()) {
            for (long seed = first; seed < first + (FULL ? 1000 : 30); seed++) {
                SplittableRandom random = new SplittableRandom(seed);
                TimedCores cores = new TimedCores(protocol, 3 + (int) (seed % 5), seed % 2 == 0 ? 10 : 10_000, random);
                assertDoesNotThrow(
                        () -> ProgressCheck.check(cores, cores.environment, random), protocol + ", seed " + seed);
            }
        }
    }

    @Property(tries = 1)
    void wholeServersKeepEveryProperty(@ForAll("seeds") long first) {
        for (String protocol : TimedCoresTest.protocols()) {
            search(protocol, ServerProfiles.SWARM, first, FULL ? 200 : 8);
            search(protocol, ServerProfiles.SICK, first, FULL ? 100 : 2);
            search(protocol, ServerProfiles.SLOW, first, FULL ? 30 : 1);
            search(protocol, ServerProfiles.SLOW.with(ServerSettings.SLOW_DISKS, 2), first, FULL ? 3 : 0);
        }
    }

    private static void search(String protocol, Profile profile, long first, int runs) {
        for (long seed = first; seed < first + runs; seed++) {
            ClusterSimulationTest.run(protocol, profile, seed);
        }
    }
}
