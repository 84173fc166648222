package dev.quorate.server.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.paxos.multi.complete.MultiPaxosComplete;
import dev.quorate.server.zookeeper.TreeMachine;
import dev.quorate.zookeeper.Acl;
import dev.quorate.zookeeper.CreateMode;
import dev.quorate.zookeeper.Identity;
import dev.quorate.zookeeper.Operation;
import dev.quorate.zookeeper.Operation.Check;
import dev.quorate.zookeeper.Operation.Create;
import dev.quorate.zookeeper.Operation.Delete;
import dev.quorate.zookeeper.Operation.Multi;
import dev.quorate.zookeeper.Operation.SetAcl;
import dev.quorate.zookeeper.Operation.SetData;
import dev.quorate.zookeeper.State;
import dev.quorate.zookeeper.Transaction;
import dev.quorate.zookeeper.Transaction.Write;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TreeMachineTest {
    private static final Identity USER = new Identity("digest", "Jürgen:Ω");

    /** All kinds of transactions. The first one gives the session and its connection the number 1. */
    private static final List<Transaction> TRANSACTIONS = transactions();

    private final TreeMachine machine = new TreeMachine();

    private static List<Transaction> transactions() {
        List<Operation> operations = List.of(
                new Create("/a", Optional.of("\0\u00ff"), Acl.OPEN, CreateMode.EPHEMERAL, -1),
                new Create("/日本", Optional.empty(), List.of(new Acl(31, USER)), CreateMode.PERSISTENT_WITH_TTL, 5),
                new Create("/c", Optional.of("x".repeat(100_000)), Acl.OPEN, CreateMode.CONTAINER, -1),
                new Create("/c/d", Optional.of(""), Acl.OPEN, CreateMode.PERSISTENT_SEQUENTIAL, -1),
                new SetData("/c", Optional.of("new"), Operation.ANY_VERSION),
                new SetAcl("/c", Acl.READ_ONLY, 0),
                new Check("/c", 1),
                new Multi(List.of(new Check("/c", 1), new Delete("/a", Operation.ANY_VERSION))));
        List<Transaction> all = new ArrayList<>(List.of(new Transaction.OpenSession("\u00fe secret", 4000)));
        for (Operation operation : operations) {
            all.add(new Write(1, 1, all.size(), 1_000_000, List.of(USER), operation));
        }
        all.add(new Transaction.SetConfiguration("server.1=here", 2_000_000));
        all.add(new Transaction.DeleteUnused("/日本", 3_000_000));
        all.add(new Transaction.MoveSession(1, "\u00fe secret", 5000, Long.MIN_VALUE));
        all.add(new Transaction.NoOp());
        all.add(new Transaction.CloseSession(1, 12));
        return all;
    }

    @Test
    void aCommandIsReadAsItWasWritten() {
        for (Transaction transaction : TRANSACTIONS) {
            assertEquals(Optional.of(transaction), TreeMachine.COMMANDS.read(TreeMachine.COMMANDS.write(transaction)));
        }
    }

    @Test
    void aSnapshotHasTheWholeState() throws IOException {
        State state = machine.initial();
        for (Transaction transaction : TRANSACTIONS) {
            assertEquals(state, EtcdMachineTest.copy(machine, state), "before " + transaction);
            state = machine.apply(state, TreeMachine.COMMANDS.write(transaction))
                    .state();
        }
        assertEquals(6, state.size(), "the root, ZooKeeper's own znodes, /c and /c/d");
        assertEquals(state, EtcdMachineTest.copy(machine, state));
    }

    /** Over links of 100 ms, Multi-Paxos commits about a thousand decisions in the time of ten looks. */
    @Test
    void unusedZnodesLeaveRoomForEndingSessions() {
        State state = machine.initial();
        for (int i = 0; i <= 1000; i++) {
            Create create = new Create("/" + i, Optional.empty(), Acl.OPEN, CreateMode.PERSISTENT_WITH_TTL, 5);
            Transaction next = i == 0 ? TRANSACTIONS.get(0) : new Write(1, 1, i, 0, List.of(), create);
            state = machine.apply(state, TreeMachine.COMMANDS.write(next)).state();
        }
        Chores<Transaction, State> chores = machine.chores(() -> Long.MAX_VALUE);
        List<Transaction> due = new ArrayList<>();
        for (int look = 1; look <= 20; look++) {
            due.addAll(chores.due(state, 1000));
            assertEquals(look / 10 * 500, due.size());
        }
        assertEquals(1000, due.stream().distinct().count(), "each has its turn, even if earlier ones come back");
    }

    @Test
    void oneLookExaminesOnlySomeOfManyLongPaths() {
        State state = machine.initial();
        for (int i = 0; i <= 10; i++) {
            String path = "/" + i + "n".repeat(100_000);
            Create create = new Create(path, Optional.empty(), Acl.OPEN, CreateMode.PERSISTENT_WITH_TTL, 5);
            Transaction next = i == 0 ? TRANSACTIONS.get(0) : new Write(1, 1, i, 0, List.of(), create);
            state = machine.apply(state, TreeMachine.COMMANDS.write(next)).state();
        }
        Chores<Transaction, State> chores = machine.chores(() -> Long.MAX_VALUE);
        for (int look = 1; look <= 20; look++) {
            assertEquals(look % 10 == 0 ? 5 : 0, chores.due(state, 1000).size());
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {5_000, 3_600_000})
    void aTimeToLiveDoesNotEndEarlyIfTheClockOfItsServerIsBehind(long timeToLive) {
        long begin = 1_000_000_000;
        State state = machine.execute(machine.initial(), TRANSACTIONS.get(0)).state();
        Chores<Transaction, State> chores = machine.chores(() -> Long.MAX_VALUE);
        assertEquals(List.of(), chores.due(state, begin));
        Create create = new Create("/a", Optional.empty(), Acl.OPEN, CreateMode.PERSISTENT_WITH_TTL, timeToLive);
        state = machine.execute(state, new Write(1, 1, 1, 0, List.of(), create)).state();
        long age = 0;
        for (; age < 2 * timeToLive && chores.due(state, begin + age).isEmpty(); age += 100) {
            state = machine.execute(state, machine.nothing()).state();
        }
        assertTrue(age > timeToLive && age < timeToLive * 1.03 + 1_100, "it ends after " + age + " ms");
    }

    @Test
    void aProtocolsOwnCommandOnlyTakesAZxid() {
        State state = machine.apply(machine.initial(), MultiPaxosComplete.NO_OP).state();
        assertEquals(machine.initial().tree(), state.tree());
        assertEquals(1, state.zxid());
    }
}
