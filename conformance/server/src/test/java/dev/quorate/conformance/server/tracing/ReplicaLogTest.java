package dev.quorate.conformance.server.tracing;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.core.NodeId;
import dev.quorate.harness.log.LogHeader;
import dev.quorate.raft.Node;
import dev.quorate.raft.Raft;
import dev.quorate.suite.raft.RaftBinding;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReplicaLogTest {
    /** A log with a gap would blame the replica for a step that the spec does not allow. */
    @Test
    void linesThatCannotBeWrittenAreNotDroppedSilently(@TempDir Path folder) {
        NodeId self = new NodeId("n1");
        Path file = folder.resolve("n1.ndjson");
        ReplicaLog<Node, ?, ?> log =
                ReplicaLog.open(new RaftBinding(), self, new LogHeader("raft", List.of(self), Map.of()), file, 0);
        log.started(new Raft(new TreeSet<>(List.of(self))).initial(self));
        log.close();
        String message = assertThrows(UncheckedIOException.class, log::flush).getMessage();
        assertTrue(message.startsWith(file + ": the log cannot be written"), message);
    }
}
