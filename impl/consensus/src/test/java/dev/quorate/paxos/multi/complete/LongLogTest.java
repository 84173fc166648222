package dev.quorate.paxos.multi.complete;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * The cost of a step does not grow with the number of open slots. If each step copied them, these tests would take far
 * longer than the limit.
 */
@Timeout(value = 10, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class LongLogTest {
    private static final NodeId N1 = new NodeId("n1");
    private static final NodeId N2 = new NodeId("n2");
    private static final NodeId N3 = new NodeId("n3");
    private static final Command C = new Command("c");
    private static final int LONG = 100_000;
    private static final int STEPS = 20_000;
    private static final MultiPaxosComplete PAXOS =
            new MultiPaxosComplete(Set.of(N1, N2, N3), 2 * LONG, UnaryOperator.identity());

    /** Leader n1, whose last {@code open} proposals no other node has accepted yet. */
    private static Node leader(int open) {
        return Node.INITIAL
                .withBallot(1)
                .withLog(Collections.nCopies(LONG, new Proposal(1, Optional.of(C))))
                .withRole(Role.LEADER)
                .withAcks(Collections.nCopies(open, Set.of(N1)))
                .withCommitIndex(LONG - open)
                .withReading(new Reading(1, Map.of(N2, 0L, N3, 0L), 0));
    }

    @Test
    void aLeaderWithManyOpenSlotsAcceptsAndCommitsCommands() {
        Node s = leader(LONG);
        for (int i = 1; i <= STEPS; i++) {
            s = PAXOS.step(s, new Event.ClientRequest(N1, C)).state();
            s = PAXOS.step(s, new Event.Receive(N1, new Message.Accepted(N2, N1, 1, i)))
                    .state();
        }
        assertEquals(STEPS, s.commitIndex());
    }

    @Test
    void aLeaderCanHaveManyOpenReads() {
        Node s = leader(0);
        for (int i = 0; i < STEPS; i++) {
            s = PAXOS.step(s, new Event.ReadIndex(N1)).state();
        }
        assertEquals(0, s.reading().confirmed());
        Message answer = new Message.CommitReply(N2, N1, 1, STEPS - 1);
        assertEquals(
                STEPS - 1,
                PAXOS.step(s, new Event.Receive(N1, answer)).state().reading().confirmed());
    }
}
