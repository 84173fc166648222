package dev.quorate.suite.zab;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.core.NodeId;
import dev.quorate.core.Timing;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests the timers that choose a leader in simulations of Zab. */
class ElectionTimersTest {
    @Test
    void theyDoNotOverflowInTheLargestCluster() {
        List<NodeId> nodes =
                IntStream.rangeClosed(1, 30).mapToObj(i -> new NodeId("n" + i)).toList();
        Timing.Timers timers = new Timing.Timers() {
            @Override
            public void start(int timer, long min, long max) {
                assertTrue(min < max, "timer " + timer + " ends after at most " + max);
            }

            @Override
            public void stop(int timer) {}
        };
        new TextbookTiming(nodes).started(timers);
        new OracleTiming(nodes).started(timers);
    }
}
