package dev.quorate.zab.complete;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.zab.Zxid;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * The cost of a step does not grow with the history. If each step read the whole history, these tests would take far
 * longer than the limit.
 */
@Timeout(value = 10, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class LongHistoryTest {
    private static final NodeId N1 = new NodeId("n1");
    private static final NodeId N2 = new NodeId("n2");
    private static final NodeId N3 = new NodeId("n3");
    private static final Command C = new Command("c");
    private static final int LONG = 100_000;
    private static final int STEPS = 20_000;
    private static final ZabComplete ZAB =
            new ZabComplete(Set.of(N1, N2, N3), Set.of(), 1_000, 1, UnaryOperator.identity());
    private static final History HISTORY = new History(
            Snapshot.NONE,
            IntStream.rangeClosed(1, LONG)
                    .mapToObj(i -> new Transaction(new Zxid(1, i), C))
                    .toList());

    /** Leader n1. It has delivered nothing, and no follower has any of its history on disk. */
    private static Node leader() {
        Learner learner = new Learner(Stage.ACTIVE, Zxid.NONE);
        return new Node(
                1,
                1,
                HISTORY,
                false,
                0,
                Phase.BROADCAST,
                Optional.of(N1),
                History.EMPTY,
                1,
                Map.of(N2, learner, N3, learner),
                0,
                Map.of(),
                0);
    }

    @Test
    void aLeaderWithManyTransactionsInFlightAcceptsAndDeliversCommands() {
        Node s = leader();
        for (int i = 1; i <= STEPS; i++) {
            s = ZAB.step(s, new Event.ClientRequest(N1, C)).state();
            s = ZAB.step(s, new Event.Receive(N1, new Message.Ack(N2, N1, new Zxid(1, i))))
                    .state();
        }
        assertEquals(STEPS, s.lastCommitted());
    }

    @Test
    void aLeaderCanHaveManyOpenReads() {
        Node s = leader();
        for (int i = 0; i < STEPS; i++) {
            s = ZAB.step(s, new Event.ReadIndex(N1)).state();
        }
        assertEquals(0, s.confirmed());
        Message answer = new Message.PingReply(N2, N1, STEPS - 1);
        assertEquals(
                STEPS - 1, ZAB.step(s, new Event.Receive(N1, answer)).state().confirmed());
    }

    @Test
    void aCompactedHistoryCanBeCutAndCompactedAgain() {
        List<Command> commands =
                Stream.of("a", "b", "c", "d", "e").map(Command::new).toList();
        History compacted = new History(
                        Snapshot.NONE,
                        IntStream.range(0, 5)
                                .mapToObj(i -> new Transaction(new Zxid(1, i + 1), commands.get(i)))
                                .toList())
                .compacted(2, UnaryOperator.identity());
        assertEquals(
                List.of(new Transaction(new Zxid(1, 3), commands.get(2))),
                compacted.upTo(3).transactions());
        assertEquals(
                commands.subList(0, 4),
                compacted.compacted(4, UnaryOperator.identity()).snapshot().state());
    }

    @Test
    void theTransactionsUpToAZxidAreCountedCorrectly() {
        List<Transaction> transactions = new ArrayList<>();
        for (Zxid zxid : List.of(new Zxid(1, 2), new Zxid(1, 3), new Zxid(3, 1), new Zxid(3, 2), new Zxid(4, 1))) {
            transactions.add(new Transaction(zxid, C));
        }
        for (int compacted = 0; compacted <= transactions.size(); compacted++) {
            History whole = new History(Snapshot.NONE, transactions);
            History history = compacted == 0 ? whole : whole.compacted(compacted, UnaryOperator.identity());
            for (int epoch = 0; epoch <= 5; epoch++) {
                for (int counter = 0; counter <= 4; counter++) {
                    Zxid zxid = new Zxid(epoch, counter);
                    long upTo = transactions.stream()
                            .filter(transaction -> !zxid.precedes(transaction.zxid()))
                            .count();
                    assertEquals(Math.max(compacted, upTo), history.countUpTo(zxid), zxid + " in " + history);
                }
            }
        }
    }

    @Test
    void theCounterOfAZxidGoesOnWhere32BitsEnd() {
        ZabComplete alone = new ZabComplete(Set.of(N1), Set.of(), 1, 1, commands -> commands);
        Node leader = alone.step(alone.initial(N1), new Event.Elect(N1, N1)).state();
        for (long end : List.of(1L << 31, 1L << 32)) {
            Snapshot snapshot = new Snapshot(end - 1, new Zxid(1, end - 1), List.of());
            Node s = leader.withHistory(new History(snapshot, List.of())).withLastCommitted(end - 1);
            Node t =
                    alone.step(s, new Event.ClientRequest(N1, new Command("x"))).state();
            assertEquals(new Zxid(1, end), t.history().zxidAt(t.lastCommitted()));
            assertEquals(end, t.history().countUpTo(new Zxid(1, end)));
        }
    }
}
