package dev.quorate.suite.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.quorate.harness.binding.World;
import dev.quorate.harness.simulation.HistoryObserver;
import dev.quorate.harness.simulation.Profile;
import dev.quorate.harness.simulation.ReadMode;
import dev.quorate.harness.simulation.Simulator;
import dev.quorate.harness.simulation.Simulator.Options;
import dev.quorate.harness.simulation.Simulator.Result;
import dev.quorate.histories.Checker;
import dev.quorate.histories.Models;
import dev.quorate.histories.Verdict;
import dev.quorate.replication.primarybackup.Event;
import dev.quorate.replication.primarybackup.Message;
import dev.quorate.replication.primarybackup.Node;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Primary–backup relies on a failure detector that is always right. Real ones are not, and then clients notice. */
class FailureDetectorTest {
    private final PrimaryBackupBinding binding = new PrimaryBackupBinding();

    @Tag("long")
    @Test
    void clientsNoticeAWrongFailureDetector() {
        Options options = options(3, 100_000, Profile.PARTITIONS);
        World<Node, Event, Message, ?> world = Timeouts.in(binding.world(options.constants()));
        assertEquals(Verdict.NO, whatClientsSee(world, options), "each side of a partition considers the other dead");

        Options calm = options(3, 20_000, Profile.CALM);
        assertEquals(
                Verdict.YES,
                whatClientsSee(Timeouts.in(binding.world(calm.constants())), calm),
                "without faults, no node is silent for that long");
    }

    private static <G> Verdict whatClientsSee(World<Node, Event, Message, G> world, Options options) {
        HistoryObserver<Node, Event, Message> clients = new HistoryObserver<>("the history");
        Result result = Simulator.simulate(world, options, clients, line -> {});
        assertEquals(Optional.empty(), result.violation(), "no properties are checked, or the detector was wrong");
        return Checker.of(Models.named("key-value").orElseThrow())
                .check(clients.history())
                .verdict();
    }

    private static Options options(int nodes, long steps, Profile profile) {
        return new Options(nodes, 42, steps, 1000, Optional.empty(), profile, ReadMode.LOG);
    }
}
