package dev.quorate.conformance.server.tracing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.quorate.core.NodeId;
import dev.quorate.server.protocols.SupportedProtocols;
import dev.quorate.server.replica.ProtocolAdapter;
import dev.quorate.zab.zookeeper.ServerEvent;
import dev.quorate.zab.zookeeper.ServerMessage;
import dev.quorate.zab.zookeeper.ServerState;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ProtocolSpecsTest {
    /** With Zab's clock, it would tell the leader of a closed connection before that connection's last messages arrive. */
    @Test
    void aReportOfConnectivityBelongsToNoSpec() {
        NodeId one = new NodeId("1");
        Set<NodeId> nodes = Set.of(one, new NodeId("2"));
        @SuppressWarnings("unchecked") // These are the types of Zab.
        var zab = (ProtocolAdapter<ServerState, ServerEvent, ServerMessage>)
                SupportedProtocols.zab(nodes, 5, () -> 1, commands -> commands);
        var step =
                zab.protocol().step(zab.protocol().initial(one), new ServerEvent.ReportConnectivity(one, Set.of(), 0));
        assertEquals(
                List.of(Optional.empty()),
                step.messages().stream().map(new ProtocolSpecs<>(zab)::of).toList());
    }
}
