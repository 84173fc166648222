package dev.quorate.server.replica;

import static dev.quorate.server.storage.ClusterIdentity.FIRST_VERSION;
import static dev.quorate.server.storage.ClusterIdentity.NEWEST_VERSION;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.server.etcd.EtcdMachine;
import dev.quorate.server.storage.ClusterIdentity;
import dev.quorate.server.turns.Input;
import dev.quorate.server.turns.Service;
import dev.quorate.server.wire.Decoder;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class ClusterUpgradeTest {
    private static final List<NodeId> NODES = TestAdapters.NODES;

    private final AppliedState<?, ?> machine =
            new AppliedState<>(new EtcdMachine(), new AppliedState.Listener<Object, Object>() {});
    private final List<NodeId> connected = new ArrayList<>(NODES.subList(1, 3));
    private final ClusterUpgrade leader = new ClusterUpgrade(
            () -> new ReplicaStatus(NODES.get(0), "raft", Optional.of(NODES.get(0)), 1, 0, 0, 0, 0, 0, List.of()),
            machine::cluster,
            () -> Set.copyOf(NODES),
            () -> connected,
            new SplittableRandom(1));

    /** Returns the version of the cluster after the leader has heard a server. */
    private int hear(int server, int version) {
        Decoder message = new Decoder(ByteBuffer.wrap(new Report(0, 0, 0, version).toBytes()));
        Service.Kind.read(message);
        leader.receive(NODES.get(server), message);
        leader.inputs(0).forEach(input -> machine.apply(Optional.of(((Input.Submit) input).command())));
        return machine.cluster().version();
    }

    @Test
    void theVersionRisesOnlyWhileAllServersRunTheNewRelease() {
        assertEquals(FIRST_VERSION, hear(1, NEWEST_VERSION));
        assertEquals(FIRST_VERSION, hear(2, FIRST_VERSION));
        connected.removeFirst();
        assertEquals(FIRST_VERSION, hear(2, NEWEST_VERSION));
        connected.add(NODES.get(1));
        assertEquals(FIRST_VERSION, hear(2, NEWEST_VERSION), "server 1 may have gone back meanwhile");
        assertEquals(NEWEST_VERSION, hear(1, NEWEST_VERSION + 1));
    }

    @Test
    void theFirstIdStays() {
        List.of(5L, 6L)
                .forEach(id ->
                        machine.apply(Optional.of(ClusterUpgrade.command(new ClusterIdentity(id, NEWEST_VERSION)))));
        assertEquals(
                new ClusterIdentity(5, NEWEST_VERSION),
                machine.mark().snapshot().header().cluster());
    }

    @Test
    void aServerStopsAtAVersionThatItDoesNotKnow() {
        Optional<Command> next = Optional.of(ClusterUpgrade.command(new ClusterIdentity(5, NEWEST_VERSION + 1)));
        String why = assertThrows(CannotContinueException.class, () -> machine.apply(next))
                .getMessage();
        assertTrue(why.contains("install the release of the other servers"), why);
    }
}
