package dev.quorate.paxos.multi.complete;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.core.NodeId;
import dev.quorate.core.Timing;
import java.util.Set;
import org.junit.jupiter.api.Test;

class MultiPaxosTimingTest implements Timing.Timers {
    private static final NodeId N1 = new NodeId("n1");
    private static final NodeId N2 = new NodeId("n2");
    private static final MultiPaxosComplete PAXOS = new MultiPaxosComplete(Set.of(N1, N2));

    private final MultiPaxosTiming timing = new MultiPaxosTiming(PAXOS);
    private Node state = PAXOS.initial(N1);
    private long shortestWait;

    /** It has 14 MB. With the round trip, that takes 1.4 s on a link of 100 Mbit/s and 100 ms. */
    @Test
    void theSecondElectionWaitsForTheLongestPromise() {
        for (int election = 0; election < 2; election++) {
            step(new Event.Suspect(N1));
            step(new Event.Receive(N1, new Message.PreVoteReply(N2, N1, state.ballot())));
        }
        assertTrue(shortestWait >= 1_400_000);
    }

    private void step(Event event) {
        Node before = state;
        state = PAXOS.step(before, event).state();
        timing.stepped(before, event, state, this);
    }

    @Override
    public void start(int timer, long min, long max) {
        shortestWait = min;
    }

    @Override
    public void stop(int timer) {}
}
