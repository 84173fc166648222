package dev.quorate.server.operators;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.core.NodeId;
import dev.quorate.server.admin.Request;
import dev.quorate.server.admin.Response;
import dev.quorate.server.admin.Response.Cause;
import dev.quorate.server.admin.Response.Condition;
import dev.quorate.server.members.Member;
import dev.quorate.server.members.Membership;
import dev.quorate.server.members.Participant;
import dev.quorate.server.members.Roster;
import dev.quorate.server.members.ServerConnections;
import dev.quorate.server.peers.Introduction;
import dev.quorate.server.peers.Refusal;
import dev.quorate.server.replica.ReplicaStatus;
import dev.quorate.server.replica.Turns;
import dev.quorate.server.turns.Configuration;
import dev.quorate.server.turns.Input;
import dev.quorate.server.turns.Mailbox;
import dev.quorate.server.turns.Reply;
import dev.quorate.server.wire.Decoder;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemberRequestsTest {
    private static final NodeId SELF = new NodeId("1");
    private static final NodeId TWO = new NodeId("2");
    private static final NodeId THREE = new NodeId("3");

    /**
     * A server that has replaced another one answers this question, too. If it said too early that it is up to date, the
     * operator would replace the next disk, and the cluster might lose its last copy.
     */
    @ParameterizedTest
    @CsvSource({"true, JOINING", "false, CONNECTED"})
    void aServerDoesNotCallItselfUpToDateBeforeItIs(boolean recovering, Condition condition) {
        Roster roster = new Roster(Set.of(SELF), Map.of(SELF, new Member(2, 7, "localhost:1", 3)));
        Mailbox<Input> mailbox = new Mailbox<>(1, 64 << 20, Input::bytes);
        Membership membership = membership(SELF, roster, new NoConnections());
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
        Mailbox<Input> mailbox = new Mailbox<>(1, 64 << 20, Input::bytes);
        MemberRequests requests = new MemberRequests(
                membership(SELF, roster, new NoConnections()),
                new Replaced(mailbox, false, Optional.of(new Configuration(Set.of(SELF), Set.of(other), true))),
                () -> List.of(other));

        assertEquals(
                Condition.NEW,
                ((Response.Members) requests.members()).members().get(1).condition());
        requests.change(new Request.ChangeMember(other, Request.MemberStep.LEAVE));
        Deque<Input> inputs = new ArrayDeque<>();
        mailbox.drain(inputs, 1);
        Configuration members = requests.replica().configuration().orElseThrow();
        assertEquals(new Input.Configure(other, Configuration.Role.REMOVED, 3, members), inputs.poll());
    }

    @Test
    void aClusterWithFixedMembersAdmitsNoStranger() {
        Roster roster = Roster.founded(Map.of(SELF, "a:1"), id -> 7);
        MemberRequests requests = new MemberRequests(
                membership(SELF, roster, new NoConnections()),
                new Replaced(new Mailbox<>(1, 64 << 20, Input::bytes), false, Optional.empty()),
                List::of);
        Response response = requests.change(new Request.ChangeMember(TWO, Request.MemberStep.ADMIT));
        assertRefused(Cause.INVALID, "server 2 is no member", response);
    }

    @Test
    void aClusterWithFixedMembersForgetsNoMember() {
        Roster roster = Roster.founded(Map.of(SELF, "a:1", TWO, "b:1"), id -> Long.parseLong(id.name()));
        MemberRequests requests = new MemberRequests(
                membership(SELF, roster, new NoConnections()),
                new Replaced(new Mailbox<>(1, 64 << 20, Input::bytes), false, Optional.empty()),
                List::of);
        Response response = requests.change(new Request.ChangeMember(TWO, Request.MemberStep.FORGET));
        assertRefused(Cause.INVALID, "cannot change its members", response);
    }

    @Test
    void aConnectedServerThatDoesNotTakePartMakesNoMajority() {
        Response response = firstOfThree().change(new Request.ChangeMember(THREE, Request.MemberStep.LEAVE));
        assertRefused(Cause.INVALID, "only 1 of 2 voters", response);
    }

    @Test
    void aLateRequestDoesNotMakeALearnerOfAVoter() {
        MemberRequests requests = firstOfThree();
        takesPart(THREE, requests.membership());
        Response response = requests.change(new Request.ChangeMember(THREE, Request.MemberStep.LEARN));
        assertInstanceOf(Response.Begun.class, response);
        assertTrue(requests.replica().mailbox().isEmpty());
    }

    @Test
    void theFoundingIsNotDoneBeforeAllServersHaveJoined() {
        MemberRequests requests = firstOfThree();
        String code = requests.membership().roster().code();
        assertRefused(Cause.NOT_NOW, "server 2, 3 does not take part yet", requests.found(code));
        requests.membership().introduced(THREE, new Introduction(33, 0, "c:1"));
        assertRefused(Cause.INVALID, "server 3 has lost its data", requests.found(code));
    }

    @Test
    void aHandoverGoesOnAfterAServerThatCannotLead() {
        MemberRequests requests = firstOfThree();
        Stream.of(TWO, THREE).forEach(id -> takesPart(id, requests.membership()));
        Mailbox<Input> mailbox = requests.replica().mailbox();
        List<Input> asked = new ArrayList<>();
        mailbox.listen();
        mailbox.onWake(() -> {
            mailbox.listen();
            mailbox.drain(asked, 1);
            ((Input.Transfer) asked.getLast()).reply().accept(new Reply.Refused("no voter"));
        });

        new Handover(requests.replica(), requests).toOneOf(List.of(TWO, THREE));

        assertEquals(2, asked.size());
    }

    @Test
    void noHandoverBeginsToAServerThatDoesNotTakePart() {
        List<Response> responses = new ArrayList<>();
        firstOfThree().transfer(TWO, responses::add);
        assertRefused(Cause.NOT_NOW, "server 2 cannot take over now", responses.get(0));
    }

    /** It would act with its own certificate, for a client whose certificate it cannot judge yet. */
    @Test
    void aServerThatHasNotJoinedChangesNothingForItsClients() {
        Roster own = new Roster(Set.of(SELF, TWO), Map.of(SELF, new Member(0, 7, "a:1", 0)));
        Mailbox<Input> mailbox = new Mailbox<>(1, 64 << 20, Input::bytes);
        Membership membership = new Membership(
                SELF, true, own, Optional.empty(), new NoConnections(), saved -> {}, Runnable::run, mailbox);
        List<Runnable> begun = new ArrayList<>();
        ClusterView view = new ClusterView(null, membership, null, null, null, begun::add, new Semaphore(1));

        assertTrue(view.change(Set.of(), Set.of("2")).isCompletedExceptionally());
        assertEquals(List.of(), begun);
    }

    @Test
    void aServerThatHasNotJoinedRefusesATransferAndSaysWhy() {
        Roster own = new Roster(Set.of(SELF, TWO), Map.of(SELF, new Member(0, 7, "a:1", 0)));
        Mailbox<Input> mailbox = new Mailbox<>(1, 64 << 20, Input::bytes);
        Membership membership = new Membership(
                SELF, true, own, Optional.empty(), new NoConnections(), saved -> {}, Runnable::run, mailbox);
        membership.turn(0);
        List<Reply> replies = new ArrayList<>();
        assertTrue(mailbox.offer(new Input.Transfer(TWO, replies::add)));
        new Participant(membership, mailbox, null, null).turn(0);
        assertEquals(List.of(new Reply.Refused(membership.trouble())), replies);
    }

    /** Server 1 can save nothing. Server 2 tells it that server 3 was added and removed. */
    @Test
    void theCertificateOfAServerThatWasNeverSavedIsRefusedToo() {
        Roster before = Roster.founded(Map.of(SELF, "a:1", TWO, "b:1"), id -> Long.parseLong(id.name()));
        Map<NodeId, Member> after = new HashMap<>(before.members());
        after.put(THREE, new Member(3, 0, "", 0, 1));
        Membership sick = membership(SELF, before, new NoConnections());
        Membership two = membership(TWO, new Roster(before.founders(), after), new NoConnections() {
            @Override
            public void send(NodeId to, byte[] payload) {
                sick.received(TWO, payload);
            }
        });
        two.connected(SELF);
        two.turn(0);

        assertTrue(new ClusterView(null, sick, null, null, null, null, null).wasRemoved(Set.of("3")));
    }

    /** The leader can save nothing. Server 2 tells it that server 3 was admitted. */
    @Test
    void aLeaderListsAServerThatItCouldNotSave() {
        Roster before = Roster.founded(Map.of(SELF, "a:1", TWO, "b:1"), id -> Long.parseLong(id.name()));
        Map<NodeId, Member> after = new HashMap<>(before.members());
        after.put(THREE, new Member(1, 3, "c:1", -1, 1));
        Membership sick = membership(SELF, before, new NoConnections());
        Membership two = membership(TWO, new Roster(before.founders(), after), new NoConnections() {
            @Override
            public void send(NodeId to, byte[] payload) {
                sick.received(TWO, payload);
            }
        });
        two.connected(SELF);
        two.turn(0);
        Configuration voters = new Configuration(before.founders(), Set.of(), true);
        MemberRequests requests = new MemberRequests(
                sick, new Replaced(new Mailbox<>(1, 64 << 20, Input::bytes), false, Optional.of(voters)), List::of);

        assertEquals(
                THREE, ((Response.Members) requests.members()).members().get(2).id());
    }

    @Test
    void aServerThatIsRefusedDoesNotSpeakForFixedMembers() {
        Roster roster = Roster.founded(Map.of(SELF, "a:1", TWO, "b:1"), id -> Long.parseLong(id.name()));
        Membership replaced = membership(SELF, roster, new NoConnections());
        replaced.refused(TWO, new Refusal(Refusal.Reason.FOLDER, "server 1 was replaced"));
        replaced.turn(0);
        MemberRequests requests = new MemberRequests(
                replaced, new Replaced(new Mailbox<>(1, 64 << 20, Input::bytes), false, Optional.empty()), List::of);

        assertRefused(Cause.NOT_NOW, "server 1 was replaced", requests.members());
    }

    private static Membership membership(NodeId id, Roster roster, ServerConnections network) {
        return new Membership(
                id,
                false,
                roster,
                Optional.of(roster),
                network,
                saved -> {},
                Runnable::run,
                new Mailbox<>(1, 64 << 20, Input::bytes));
    }

    /** Lets a peer send the notice that says so. */
    private static void takesPart(NodeId peer, Membership membership) {
        ServerConnections link = new NoConnections() {
            @Override
            public void send(NodeId to, byte[] payload) {
                // The first byte names the service.
                membership.receive(peer, new Decoder(ByteBuffer.wrap(payload).position(1)));
            }
        };
        Roster roster = membership.roster();
        Membership other = membership(peer, roster, link);
        other.connected(SELF);
        other.turn(0);
        membership.turn(0);
    }

    private static void assertRefused(Cause cause, String why, Response response) {
        Response.Refused refused = assertInstanceOf(Response.Refused.class, response);
        assertEquals(cause, refused.cause());
        assertTrue(refused.why().contains(why), refused.why());
    }

    /** A leader. The two others are connected, but have not said that they take part. */
    private static MemberRequests firstOfThree() {
        Roster roster = Roster.founded(Map.of(SELF, "a:1", TWO, "b:1", THREE, "c:1"), id -> Long.parseLong(id.name()));
        Mailbox<Input> mailbox = new Mailbox<>(1, 64 << 20, Input::bytes);
        return new MemberRequests(
                membership(SELF, roster, new NoConnections()),
                new Replaced(mailbox, false, Optional.of(new Configuration(roster.founders(), Set.of(), true))),
                () -> List.of(TWO, THREE));
    }

    private record Replaced(Mailbox<Input> mailbox, boolean isImpaired, Optional<Configuration> configuration)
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

    private static class NoConnections implements ServerConnections {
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
