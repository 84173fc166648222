package dev.quorate.server.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClientRequestsTest {
    /** In reverse order, the oldest write of a session never reached the log, and the later ones were repeated for ever. */
    @Test
    void surplusCommandsAreRefusedInTheOrderInWhichTheyCame() {
        Replica.Options limits = new Replica.Options(1000, 1 << 20, 100, 10_000, 10, 1000);
        try (Replicas cluster = new Replicas(TestEngines.MULTI_PAXOS, limits, 1)) {
            Replicas.Running leader = cluster.leader();
            List<Integer> refused = new ArrayList<>();
            for (int i = 0; i < 300; i++) {
                int number = i;
                leader.replica.mailbox().offer(new Input.Submit(cluster.put("x", "v" + i), reply -> {
                    if (reply instanceof Reply.Refused) {
                        refused.add(number);
                    }
                }));
            }
            cluster.pass(Replicas.SECOND);
            assertTrue(refused.size() > 1, refused::toString);
            assertEquals(refused.stream().sorted().toList(), refused);
        }
    }
}
