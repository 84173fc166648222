package dev.quorate.conformance.server.processes;

import dev.quorate.testing.Await;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;

/** Kills or suspends one server of another system after the other, each for a while. */
public final class ProcessFaults {

    private static final int GAP_MILLIS = 1_500;
    private static final int AWAY_MILLIS = 1_000;

    private ProcessFaults() {}

    /** Causes some faults, and more until the clients have seen enough. Then waits until all servers serve them again. */
    public static void cause(Processes servers, int faults, BooleanSupplier enough, Duration timeout) {
        SplittableRandom random = new SplittableRandom(1);
        for (int i = 0; i < faults; i++) {
            harm(servers, random);
        }
        Await.until("the clients have seen enough", timeout, () -> {
            harm(servers, random);
            return enough.getAsBoolean();
        });
        servers.awaitService();
    }

    private static void harm(Processes servers, SplittableRandom random) {
        Await.sleep(random.nextInt(GAP_MILLIS));
        ChildProcess server = servers.process(random.nextInt(servers.size()));
        if (random.nextBoolean()) {
            server.kill();
        } else {
            server.suspend();
        }
        Await.sleep(random.nextInt(AWAY_MILLIS));
        servers.startAll();
    }
}
