package dev.quorate.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.quorate.core.NodeId;
import dev.quorate.server.admin.Request;
import dev.quorate.server.admin.Response;
import dev.quorate.server.admin.Response.Condition;
import dev.quorate.server.members.Member;
import dev.quorate.server.members.Membership;
import dev.quorate.server.members.Roster;
import dev.quorate.server.members.ServerConnections;
import dev.quorate.server.replica.Configuration;
import dev.quorate.server.replica.Input;
import dev.quorate.server.replica.Mailbox;
import dev.quorate.server.replica.ReplicaStatus;
import dev.quorate.server.replica.Turns;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemberRequestsTest {
    private static final NodeId SELF = new NodeId("1");

    /**
     * A server that has replaced another one answers this question, too. If it said too early that it is up to date, the
     * operator would replace the next disk, and the cluster might lose its last copy.
     */
    @ParameterizedTest
    @CsvSource({"true, JOINING", "false, CONNECTED"})
    void aServerDoesNotCallItselfUpToDateBeforeItIs(boolean recovering, Condition condition) {
        Roster roster = new Roster(Set.of(SELF), Map.of(SELF, new Member(2, 7, "localhost:1", 3)));
        Mailbox<Input> mailbox = new Mailbox<>(1);
        Membership membership =
                new Membership(SELF, roster, Optional.of(roster), new NoConnections(), saved -> {}, mailbox);
        MemberRequests requests =
                new MemberRequests(membership, new Replaced(mailbox, recovering, Optional.empty()), List::of);

        Response.Members members = (Response.Members) requests.members();

        assertEquals(condition, members.members().get(0).condition());
    }

    @Test
    void aLostFolderThatIsStillAMemberIsRemovedBeforeTheAdmittedOneIsAdded() {
        NodeId other = new NodeId("2");
        Roster roster = new Roster(
                Set.of(SELF, other), Map.of(SELF, new Member(1, 7, "a:1", 0), other, new Member(2, 8, "b:1", -1)));
        Mailbox<Input> mailbox = new Mailbox<>(1);
        MemberRequests requests = new MemberRequests(
                new Membership(SELF, roster, Optional.of(roster), new NoConnections(), saved -> {}, mailbox),
                new Replaced(mailbox, false, Optional.of(new Configuration(Set.of(SELF), Set.of(other), true))),
                () -> List.of(other));

        assertEquals(
                Condition.NEW,
                ((Response.Members) requests.members()).members().get(1).condition());
        requests.change(new Request.ChangeMember(other, Request.MemberStep.LEAVE));
        Deque<Input> inputs = new ArrayDeque<>();
        mailbox.drain(inputs, 1);
        assertEquals(new Input.Configure(other, Configuration.Role.REMOVED), inputs.poll());
    }

    private record Replaced(Mailbox<Input> mailbox, boolean isRecovering, Optional<Configuration> configuration)
            implements Turns {
        @Override
        public long turn(long now) {
            return Long.MAX_VALUE;
        }

        @Override
        public ReplicaStatus status() {
            return new ReplicaStatus(SELF, "any", configuration.map(any -> SELF), 3, 0, 0, 0, 0, 0, List.of());
        }
    }

    private static final class NoConnections implements ServerConnections {
        @Override
        public void send(NodeId to, byte[] payload) {}

        @Override
        public void flush() {}

        @Override
        public void connect(NodeId member, String address) {}

        @Override
        public void reset(NodeId member) {}

        @Override
        public void disconnect(NodeId member) {}
    }
}
