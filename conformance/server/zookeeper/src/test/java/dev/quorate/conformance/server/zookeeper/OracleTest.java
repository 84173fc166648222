package dev.quorate.conformance.server.zookeeper;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.quorate.junit.QuorateCluster;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sends the same random requests to ZooKeeper's server and to Quorate. All that clients see must be equal. */
@Tag("long")
@Tag("sized")
class OracleTest {
    private static final int RUNS = Boolean.getBoolean("quorate.full") ? 20 : 5;
    private static final int REQUESTS = 300;
    private static final int CLIENTS = 2;

    /** How many requests a report shows. */
    private static final int STORY = 30;

    @TempDir
    Path folder;

    /** The runs go on side by side, because ZooKeeper's client waits up to a second before it connects again. */
    @Test
    void clientsSeeWhatTheyWouldSeeOfZooKeeper() throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(RUNS);
        try {
            List<Callable<Void>> runs = LongStream.rangeClosed(1, RUNS)
                    .<Callable<Void>>mapToObj(seed -> () -> run(seed))
                    .toList();
            for (Future<Void> run : threads.invokeAll(runs)) {
                run.get();
            }
        } finally {
            threads.shutdownNow();
        }
    }

    private Void run(long seed) throws Exception {
        try (RealServer real = RealServer.start(folder.resolve("run" + seed));
                QuorateCluster quorate = QuorateCluster.zooKeeper(1).start();
                Deployment expected = new Deployment(real.address(), CLIENTS);
                Deployment actual = new Deployment(quorate.connectString(), CLIENTS)) {
            compare(seed, expected, actual);
        }
        return null;
    }

    private static void compare(long seed, Deployment expected, Deployment actual) throws Exception {
        Random random = new Random(seed);
        RandomRequests requests = new RandomRequests(seed);
        Deque<String> story = new ArrayDeque<>();
        for (int i = 0; i < REQUESTS; i++) {
            int client = random.nextInt(CLIENTS);
            String answer;
            String other;
            if (random.nextInt(50) == 0) {
                story.add("client " + client + " closes its session");
                answer = expected.reopen(client);
                other = actual.reopen(client);
            } else {
                RandomRequests.Named request = requests.next();
                story.add("client " + client + ": " + request.name());
                answer = expected.execute(client, request.request());
                other = actual.execute(client, request.request());
            }
            assertEquals(answer, other, () -> "seed " + seed + "\n" + String.join("\n", story) + "\n");
            story.add("  " + answer);
            while (story.size() > STORY) {
                story.remove();
            }
        }
    }
}
