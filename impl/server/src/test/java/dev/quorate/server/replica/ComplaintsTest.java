package dev.quorate.server.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.quorate.core.NodeId;
import dev.quorate.server.turns.Service;
import dev.quorate.server.wire.Decoder;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** The first of three servers leads. */
class ComplaintsTest {
    private static final NodeId LEADER = new NodeId("1");
    private static final NodeId THIRD = new NodeId("3");
    private static final List<NodeId> NODES = List.of(THIRD, new NodeId("2"), LEADER);

    private final Map<NodeId, Complaints> servers = new HashMap<>();
    private Optional<NodeId> leader = Optional.of(LEADER);
    private boolean isThirdCutOff;
    private boolean isThirdBehind;
    private long term = 1;
    private long millis;

    ComplaintsTest() {
        for (NodeId id : NODES) {
            servers.put(id, new Complaints(id, () -> Set.copyOf(NODES), (to, payload) -> {
                Decoder message = new Decoder(ByteBuffer.wrap(payload));
                Service.Kind.read(message);
                if (!(isThirdCutOff && id.equals(THIRD) && to.equals(LEADER))) {
                    servers.get(to).receive(id, message);
                }
            }));
        }
    }

    /** The times at which the leader is deposed, in seconds. It is elected again at once. */
    private List<Long> runUntil(long end, Predicate<NodeId> isInterrupted) {
        List<Long> times = new ArrayList<>();
        for (; millis < end; millis += 100) {
            for (NodeId id : NODES) {
                long committed = isThirdBehind && id.equals(THIRD) ? 1 : 2;
                ReplicaStatus status = new ReplicaStatus(id, "raft", leader, term, 2, committed, 0, 0, 0, List.of());
                servers.get(id).look(millis * 1000, status, isInterrupted.test(id), false);
            }
            if (servers.get(LEADER).mustResign()) {
                times.add(millis / 1000);
                term++;
            }
        }
        return times;
    }

    @Test
    void patienceDoublesUntilALeaderHasWorkedForLong() {
        assertEquals(List.of(3L, 9L, 20L), runUntil(25_000, any -> true));
        assertEquals(List.of(), runUntil(60_000, any -> false));
        assertEquals(List.of(63L), runUntil(65_000, any -> true));
    }

    @Test
    void onlyFrequentInterruptionsAddUp() {
        assertEquals(List.of(), runUntil(20_000, any -> millis % 5000 < 2000));
        assertEquals(1, runUntil(26_000, any -> millis % 1000 < 500).size());
    }

    @Test
    void theLeaderCompletesNoMajority() {
        assertEquals(List.of(), runUntil(20_000, id -> !id.equals(THIRD)));
    }

    @Test
    void norDoesAServerThatTheLeaderDoesNotHear() {
        isThirdCutOff = true;
        assertEquals(List.of(), runUntil(20_000, any -> true));
    }

    @Test
    void norDoesOneThatFillsHolesInItsLog() {
        isThirdBehind = true;
        assertEquals(List.of(), runUntil(20_000, any -> true));
    }

    @Test
    void aNewLeaderIsNotBlamedForALongElection() {
        runUntil(1_000, any -> false);
        leader = Optional.empty();
        term++;
        runUntil(20_000, any -> true);
        leader = Optional.of(LEADER);
        assertEquals(List.of(), runUntil(22_000, any -> true));
    }
}
