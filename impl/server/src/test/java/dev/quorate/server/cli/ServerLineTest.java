package dev.quorate.server.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.quorate.core.NodeId;
import dev.quorate.server.admin.Response.ServerStatus;
import dev.quorate.server.replica.ReplicaStatus;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ServerLineTest {
    @Test
    void eachAlarmHasALineOfItsOwn() {
        List<String> alarms = List.of("the disk is full", "a snapshot is damaged");
        ReplicaStatus replica = new ReplicaStatus(new NodeId("2"), "raft", Optional.empty(), 1, 1, 1, 1, 0, 0, alarms);
        String text = ServerLine.text(new ServerStatus(replica, List.of(), "any", "", true, null));
        assertEquals(
                List.of("  ALARM of server 2: the disk is full", "  ALARM of server 2: a snapshot is damaged"),
                text.lines().skip(1).toList());
    }
}
