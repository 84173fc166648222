package dev.quorate.server.service;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.quorate.etcd.Request;
import dev.quorate.etcd.State;
import dev.quorate.etcd.StateMachine;
import dev.quorate.etcd.Submission;
import dev.quorate.server.etcd.EtcdMachine;
import java.util.List;
import org.junit.jupiter.api.Test;

class BackupsTest {
    @Test
    void theOldestBackupsEndIfAllStatesDoNotFit() {
        State state = StateMachine.apply(State.INITIAL, new Submission(0, 0, Request.Put.of("k", "v".repeat(1000))))
                .state();
        Backup<State> backup = new Backup<>("test", new EtcdMachine(), state);
        Backups backups = new Backups(2 * backup.bytes());
        BackupStream first = backups.send(backup);
        backups.send(backup).close();
        BackupStream second = backups.send(backup);
        assertEquals(List.of(false, false), List.of(first.isClosed(), second.isClosed()));
        try (second;
                BackupStream third = backups.send(backup)) {
            assertEquals(List.of(true, false, false), List.of(first.isClosed(), second.isClosed(), third.isClosed()));
        }
    }
}
