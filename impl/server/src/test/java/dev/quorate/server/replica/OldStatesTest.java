package dev.quorate.server.replica;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.server.service.ForwardingService;
import dev.quorate.server.zookeeper.TreeMachine;
import dev.quorate.zookeeper.Acl;
import dev.quorate.zookeeper.CreateMode;
import dev.quorate.zookeeper.Identity;
import dev.quorate.zookeeper.Operation;
import dev.quorate.zookeeper.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A backup holds an old state, which must not fill the heap. */
class OldStatesTest {
    private final Replicas cluster =
            new Replicas(TestAdapters.RAFT, Replica.Options.DEFAULT.withMemory(1_800_000), 1, true);
    private final ForwardingService<?, ?, ?> service = cluster.all().get(0).service;

    @AfterEach
    void close() {
        cluster.close();
    }

    private void apply(Transaction transaction) {
        service.machine().apply(Optional.of(TreeMachine.COMMANDS.write(transaction)));
    }

    /** Returns the session that holds the bytes. */
    private long add(int bytes) {
        apply(new Transaction.OpenSession("secret", 1_000));
        long session = service.backup("c").revision();
        Operation create = new Operation.Create(
                "/" + session,
                Optional.of("x".repeat(bytes)),
                List.of(new Acl(Acl.READ, new Identity("world", "anyone"))),
                CreateMode.EPHEMERAL,
                -1);
        apply(new Transaction.Write(session, session, 1, 0, List.of(), create));
        return session;
    }

    @Test
    void replacedDataCountsAndAddedDataDoesNot() {
        long session = add(400_000);
        BooleanSupplier hasRoom = service.roomForPresentState();
        add(500_000);
        apply(new Transaction.CloseSession(session, session));
        assertTrue(hasRoom.getAsBoolean());
        add(400_000);
        assertFalse(hasRoom.getAsBoolean());
        assertTrue(service.roomForPresentState().getAsBoolean());
    }

    @Test
    void aBackupHoldsNoMoreThanItsOwnState() {
        add(400_000);
        BooleanSupplier hasRoom = service.roomForPresentState();
        for (int i = 0; i < 4; i++) {
            long session = add(400_000);
            apply(new Transaction.CloseSession(session, session));
        }
        assertTrue(hasRoom.getAsBoolean());
    }

    @Test
    void ofLargeStatesOnlyTheLatestIsKept() {
        BooleanSupplier first = service.roomForPresentState();
        BooleanSupplier second = service.roomForPresentState();
        assertTrue(first.getAsBoolean());
        add(400_000);
        assertFalse(first.getAsBoolean());
        assertTrue(second.getAsBoolean());
    }

    @Test
    void whatAMultiCreatesDoesNotHideWhatItDeletes() {
        long session = add(400_000);
        List<Operation> parts = new ArrayList<>(List.of(new Operation.Delete("/" + session, -1)));
        for (int i = 0; i < 1_400; i++) {
            parts.add(new Operation.Create("/n" + i, Optional.empty(), Acl.OPEN, CreateMode.PERSISTENT, -1));
        }
        long before = service.machine().hold();
        apply(new Transaction.Write(session, session, 2, 0, List.of(), new Operation.Multi(parts)));
        assertTrue(service.machine().discardedBytes() - before >= 400_000);
    }

    @Test
    void aSnapshotReplacesEverything() {
        add(400_000);
        BooleanSupplier hasRoom = service.roomForPresentState();
        service.machine().drop();
        assertFalse(hasRoom.getAsBoolean());
    }
}
