package dev.quorate.server.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.core.NodeId;
import dev.quorate.core.Timing;
import dev.quorate.server.protocols.SupportedProtocols;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FirstElectionTest {
    @ParameterizedTest
    @ValueSource(strings = {"raft", "multi-paxos"})
    void onlyASingleServerDoesNotWaitForALeader(String protocol) {
        NodeId one = new NodeId("1");
        assertEquals(0, firstTimeout(protocol, Set.of(one)));
        assertTrue(firstTimeout(protocol, Set.of(one, new NodeId("2"))) > 0);
    }

    private static long firstTimeout(String protocol, Set<NodeId> nodes) {
        Timing<?, ?> timing = SupportedProtocols.named(protocol, nodes, () -> 1, UnaryOperator.identity())
                .timing();
        Alarms alarms = new Alarms(timing.timers(), new SplittableRandom(1));
        timing.started(alarms);
        return alarms.next();
    }
}
