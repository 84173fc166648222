package dev.quorate.server.service;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.quorate.core.NodeId;
import dev.quorate.forwarding.Message;
import dev.quorate.server.Races;
import dev.quorate.server.limits.Budget;
import dev.quorate.server.replica.ClusterQuota;
import dev.quorate.server.replica.ReplicaStatus;
import dev.quorate.server.turns.Input;
import dev.quorate.server.turns.Mailbox;
import dev.quorate.server.turns.Service;
import dev.quorate.server.wire.Decoder;
import dev.quorate.server.zookeeper.TreeMachine;
import dev.quorate.zookeeper.Outcome;
import dev.quorate.zookeeper.State;
import dev.quorate.zookeeper.Transaction;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jetbrains.lincheck.datastructures.Operation;
import org.jetbrains.lincheck.datastructures.Validate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The thread of a client port hands over signs of life, while the replica takes them. A lost one could end a session. */
@Tag("races")
@Tag("full")
public class ForwardingServiceRaceTest {
    private static final NodeId SELF = new NodeId("1");
    private static final NodeId LEADER = new NodeId("2");
    private static final ReplicaStatus STATUS =
            new ReplicaStatus(SELF, "raft", Optional.of(LEADER), 1, 0, 0, 0, 0, 0, List.of());

    private final ForwardingService<Transaction, Outcome, State> service = new ForwardingService<>(
            new TreeMachine(),
            SELF,
            new Mailbox<>(10, 64 << 20, Input::bytes),
            (to, payload) -> sent(payload),
            () -> STATUS,
            2000,
            new ClusterQuota(SELF, Long.MAX_VALUE, Set::of),
            Budget.WITHOUT_QUOTA,
            () -> 1,
            () -> 0);
    private final Set<Long> reported = new HashSet<>();
    private long sessions;
    private long now;

    public ForwardingServiceRaceTest() {
        service.listen(new ReplicatedService.Listener<>() {
            @Override
            public void serving(State state) {}

            @Override
            public void applied(Transaction command, Outcome answer, State state) {}

            @Override
            public void interrupted(String why) {}
        });
        service.turn(now);
    }

    private void sent(byte[] payload) {
        Decoder in = new Decoder(ByteBuffer.wrap(payload));
        Service.Kind.read(in);
        reported.addAll(((Message.Question) ForwardingCodec.read(SELF, LEADER, in)).signs());
    }

    @Operation(nonParallelGroup = "port")
    public void touch() {
        service.touch(++sessions);
    }

    @Operation(nonParallelGroup = "replica")
    public void turn() {
        now += 500_000;
        service.inputs(now);
    }

    @Validate
    public void allAreReported() {
        turn();
        assertEquals(sessions, reported.size());
    }

    @Test
    void everySignOfLifeReachesTheLeader() {
        Races.stress(getClass());
    }
}
