package dev.quorate.server.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.server.turns.Input;
import dev.quorate.server.turns.Input.Priority;
import dev.quorate.server.turns.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClientRequestsTest {
    /** In any other order, the oldest write of a session could wait for ever behind later ones, which have no effect without it. */
    @Test
    void commandsWithoutRoomWaitAndAreAppliedOnceInTheOrderInWhichTheyCame() {
        ReplicaOptions limits = new ReplicaOptions(1000, 1 << 10, 100, 10_000, 10, 1000);
        try (Replicas cluster = new Replicas(TestAdapters.MULTI_PAXOS, limits, 1)) {
            Replicas.Running leader = cluster.leader();
            List<Command> commands = IntStream.range(0, 300)
                    .mapToObj(i -> cluster.put("x", "v".repeat(100)))
                    .toList();
            commands.forEach(command -> leader.submit(command, () -> {}));
            commands.forEach(command -> leader.submit(command, () -> {}));
            cluster.pass(Replicas.SECOND);
            assertEquals(commands, List.copyOf(leader.applied.values()));
        }
    }

    @ParameterizedTest
    @CsvSource({"2, 1100000", "300, 1"})
    void urgentCommandsDoNotStarveTheOthers(int leases, int bytes) {
        try (Replicas cluster = new Replicas(TestAdapters.MULTI_PAXOS, ReplicaOptions.DEFAULT, 1)) {
            Replicas.Running leader = cluster.leader();
            cluster.delayLinks(60_000);
            for (int look = 0; look < 30; look++) {
                for (int lease = 0; lease < leases; lease++) {
                    leader.replica.mailbox().offer(new Input.Submit(cluster.put("urgent", ""), Priority.URGENT));
                }
                if (look == 5) {
                    leader.submit(cluster.put("large", "x".repeat(bytes)), () -> {});
                    leader.submit(cluster.put("small", "x"), () -> {});
                }
                cluster.passExactly(Replicas.SECOND / 10);
            }
            assertTrue(leader.value("small").isPresent());
        }
    }

    @Test
    void largeCommandsDoNotStarveTheUrgentOnes() {
        try (Replicas cluster = new Replicas(TestAdapters.MULTI_PAXOS, ReplicaOptions.DEFAULT, 1)) {
            Replicas.Running leader = cluster.leader();
            cluster.delayLinks(95_000);
            for (int i = 0; i < 20; i++) {
                leader.submit(cluster.put("large", "x".repeat(500_000)), () -> {});
            }
            List<Command> urgent =
                    IntStream.range(0, 1000).mapToObj(i -> cluster.put("k", "")).toList();
            urgent.forEach(command -> leader.replica.mailbox().offer(new Input.Submit(command, Priority.URGENT)));
            cluster.passExactly(2 * Replicas.SECOND);
            assertTrue(leader.applied.values().containsAll(urgent));
        }
    }

    @Test
    void decisionsDoNotWaitForTheNextTerm() {
        try (Replicas cluster = new Replicas(TestAdapters.RAFT, ReplicaOptions.DEFAULT, 1)) {
            Input decision = new Input.Submit(cluster.put("old", "x"), Priority.URGENT);
            cluster.all().forEach(one -> one.replica.mailbox().offer(decision));
            cluster.apply(cluster.put("new", "x"));
            assertFalse(cluster.leader().value("old").isPresent());
        }
    }

    @Test
    void laterUrgentCommandsDoNotBuryARenewal() {
        PendingCommands commands = new PendingCommands(10, 100);
        commands.add(new Command("earlier"), Priority.URGENT);
        commands.add(new Command("renewal"), Priority.FIRST);
        commands.add(new Command("later"), Priority.URGENT);
        commands.add(new Command("awaited"), Priority.URGENT);
        commands.add(new Command("awaited"), Priority.AWAITED);
        commands.add(new Command("never decided"), Priority.AWAITED);
        for (String expected : List.of("renewal", "awaited", "earlier", "later")) {
            assertEquals(expected, commands.next().name());
            commands.logged();
        }
    }

    @Test
    void aLeaderThatCannotHandOverDoesNotDenyThatItLeads() {
        try (Replicas cluster = new Replicas(TestAdapters.RAFT, ReplicaOptions.DEFAULT, 1)) {
            Replicas.Running leader = cluster.leader();
            List<Reply> replies = new ArrayList<>();
            for (NodeId to : List.of(cluster.id(leader), new NodeId("9"))) {
                leader.replica.mailbox().offer(new Input.Transfer(to, replies::add));
            }
            cluster.pass(Replicas.SECOND);
            assertEquals(
                    List.of(new Reply.Begun(), new Reply.Refused("server 9 is no voter; see `quorate admin list`")),
                    replies);
        }
    }

    /** If a command left without freeing its room, a server would take no commands after enough changes of leader. */
    @ParameterizedTest
    @CsvSource({"1, 100", "100, 3"})
    void aCommandFreesItsRoomHoweverItLeaves(int count, int bytes) {
        PendingCommands commands = new PendingCommands(count, bytes);
        Command first = new Command("abc");
        commands.add(new Command("def"), Priority.NORMAL);
        commands.add(first, Priority.URGENT);
        assertEquals(first, commands.next());
        commands.logged();
        assertFalse(commands.hasNext());
        commands.applied(first);
        assertTrue(commands.hasNext());
        commands.logged();
        commands.add(first, Priority.NORMAL);
        assertFalse(commands.hasNext());
        commands.forgetLogged();
        assertEquals(first, commands.next());
        assertTrue(commands.hasNext());
        commands.forgetWaiting();
        assertFalse(commands.hasNext());
        commands.add(new Command("def"), Priority.NORMAL);
        assertTrue(commands.hasNext(), "a forgotten command can be sent again");
    }
}
