package dev.quorate.server.members;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.core.NodeId;
import dev.quorate.server.Races;
import dev.quorate.server.peers.Introduction;
import dev.quorate.server.replica.ReplicaStatus;
import dev.quorate.server.replica.Turns;
import dev.quorate.server.turns.Configuration;
import dev.quorate.server.turns.Input;
import dev.quorate.server.turns.Mailbox;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jetbrains.lincheck.datastructures.Operation;
import org.jetbrains.lincheck.datastructures.Validate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A new folder of server 2 introduces itself on the network's thread, while an operator has it admitted. */
@Tag("races")
@Tag("full")
public class MembershipRaceTest {
    private static final NodeId ONE = new NodeId("1");
    private static final NodeId TWO = new NodeId("2");
    private static final Roster FOUNDED =
            Roster.founded(Map.of(ONE, "a:1", TWO, "b:1"), id -> Long.parseLong(id.name()));
    private static final Introduction NEW = new Introduction(22, 0, "b:1");

    private static final ServerConnections SILENT = (ServerConnections) Proxy.newProxyInstance(
            ServerConnections.class.getClassLoader(),
            new Class<?>[] {ServerConnections.class},
            (proxy, method, arguments) -> null);

    private final Mailbox<Input> mailbox = new Mailbox<>(10, 64 << 20, Input::bytes);
    private final Membership membership =
            new Membership(ONE, false, FOUNDED, Optional.of(FOUNDED), SILENT, roster -> {}, Runnable::run, mailbox);

    private record Idle(
            Mailbox<Input> mailbox, ReplicaStatus status, boolean isImpaired, Optional<Configuration> configuration)
            implements Turns {
        @Override
        public long turn(long now) {
            return Long.MAX_VALUE;
        }
    }

    public MembershipRaceTest() {
        membership.begun(new Idle(
                mailbox,
                new ReplicaStatus(ONE, "zab", Optional.of(ONE), 1, 0, 0, 0, 0, 0, List.of()),
                false,
                Optional.empty()));
        introduce();
    }

    @Operation(nonParallelGroup = "network")
    public final boolean introduce() {
        return membership.introduced(TWO, NEW).isEmpty();
    }

    @Operation(nonParallelGroup = "replica")
    public void admit() {
        membership.admit(TWO);
        membership.turn(0);
    }

    @Validate
    public void isAdmittedAtMostOnce() {
        assertTrue(membership.roster().members().get(TWO).generation() <= 2);
    }

    @Test
    void aFolderIsAdmittedOnce() {
        Races.stress(getClass());
    }
}
