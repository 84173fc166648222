package dev.quorate.server.members;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.core.NodeId;
import dev.quorate.server.peers.Introduction;
import dev.quorate.server.peers.Refusal;
import dev.quorate.server.replica.ReplicaStatus;
import dev.quorate.server.replica.Turns;
import dev.quorate.server.storage.DiskFullException;
import dev.quorate.server.storage.NoSpaceException;
import dev.quorate.server.turns.Configuration;
import dev.quorate.server.turns.Input;
import dev.quorate.server.turns.Mailbox;
import dev.quorate.server.turns.Service;
import dev.quorate.server.wire.Decoder;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Server 3 has lost its disk, and server 2 admits its new folder. Server 1 hears of it later. */
class MembershipTest {
    private static final NodeId ONE = new NodeId("1");
    private static final NodeId TWO = new NodeId("2");
    private static final NodeId THREE = new NodeId("3");
    private static final long NEW_FOLDER = 33;
    private static final Roster FOUNDED = new Roster(
            Set.of(ONE, TWO, THREE),
            Map.of(
                    ONE,
                    new Member(1, 1, "a:1", 0),
                    TWO,
                    new Member(1, 2, "b:1", 0),
                    THREE,
                    new Member(1, 3, "c:1", 0)));

    private final ServerConnections silent = (ServerConnections) Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {ServerConnections.class}, (proxy, method, arguments) -> null);
    private final Membership one = new Membership(
            ONE,
            false,
            FOUNDED,
            Optional.of(FOUNDED),
            silent,
            roster -> {},
            Runnable::run,
            new Mailbox<>(10, 64 << 20, Input::bytes));

    @Test
    void aServerThatAnotherOneHasAdmittedIsNoApplicantAnyMore() {
        one.introduced(THREE, new Introduction(NEW_FOLDER, 0, "c:1"));
        assertEquals(Set.of(THREE), one.applicants().keySet());
        hears(TWO, 2);
        assertEquals(Map.of(), one.applicants());
    }

    @Test
    void anApplicantIsForgottenWhenItStopsDialling() {
        for (int second = 0; second <= 30; second++) {
            if (second < 20) {
                one.introduced(THREE, new Introduction(NEW_FOLDER, 0, "c:1"));
            }
            one.turn(second * 1_000_000L);
            assertEquals(second < 30, one.applicants().containsKey(THREE));
        }
    }

    /** Server 2 was removed, and tells the empty server 3 that only they are members. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void withTlsARemovedServerCannotDeceiveANewOne(boolean isListed) {
        Mailbox<Input> mailbox = new Mailbox<>(10, 64 << 20, Input::bytes);
        Roster own = new Roster(
                isListed ? FOUNDED.founders() : Set.of(ONE, THREE), Map.of(THREE, new Member(0, NEW_FOLDER, "c:1", 0)));
        Membership three =
                new Membership(THREE, true, own, Optional.empty(), silent, roster -> {}, Runnable::run, mailbox);
        Roster admitted = FOUNDED.with(THREE, new Member(2, NEW_FOLDER, "c:1", Member.NEW_NODE));
        Roster lie = admitted.with(ONE, new Member(99, 0, "", 0)).with(TWO, new Member(99, 2, "b:1", 0));
        Roster truth = admitted.with(TWO, FOUNDED.members().get(TWO).removed());

        for (Notice notice : List.of(new Notice(TWO, lie, 1, false, false), new Notice(ONE, truth, 1, false, false))) {
            three.received(notice.from(), notice.encode());
            if (!mailbox.isEmpty()) {
                hear(three, notice);
            }
        }

        assertEquals(!isListed, three.hasJoined());
        assertTrue(
                isListed
                        ? three.trouble().contains("server 2 was removed")
                        : three.roster().equals(truth));
    }

    @Test
    void aMemberIsNotInTroubleIfAnEmptyServerRefusesIt() {
        Refusal unknown = new Refusal(Refusal.Reason.UNKNOWN_PEER, "unknown node");
        one.refused(THREE, unknown);
        one.turn(0);
        assertEquals("unknown node", one.trouble());
        one.introduced(THREE, new Introduction(NEW_FOLDER, 0, "c:1"));
        one.refused(THREE, unknown);
        one.turn(0);
        assertEquals("", one.trouble());
    }

    @Test
    void aServerTakesPartAlthoughItWasAdmittedTwice() {
        hears(TWO, 3);
        hears(THREE, 0);
        assertFalse(one.takesPart(THREE));
        hears(THREE, 2);
        assertTrue(one.takesPart(THREE));
    }

    @Test
    void aFolderThatNoMemberHasAdmittedIsRefusedWhateverItsGeneration() {
        Introduction stranger = new Introduction(NEW_FOLDER, 2, "c:1");
        assertTrue(one.introduced(THREE, stranger).isPresent());
        one.turn(0);
        assertEquals(FOUNDED, one.roster());
        hears(TWO, 2);
        assertEquals(Optional.empty(), one.introduced(THREE, stranger));
    }

    @Test
    void aRemovedServerIsRefusedWhateverItClaims() {
        hears(TWO, FOUNDED.with(THREE, FOUNDED.members().get(THREE).removed()));
        Roster before = one.roster();
        for (long folder : List.of(0L, 3L, NEW_FOLDER)) {
            hears(THREE, FOUNDED.with(THREE, new Member(99, folder, "c:1", 0)));
            assertEquals(before, one.roster());
            for (int generation = 0; generation <= 3; generation++) {
                assertTrue(one.introduced(THREE, new Introduction(folder, generation, "c:1"))
                        .isPresent());
            }
        }
    }

    @Test
    void aRemovalCountsAlthoughNoRosterCanBeSavedAndNoMessageIsTaken() {
        Mailbox<Input> mailbox = new Mailbox<>(10, 64 << 20, Input::bytes);
        Membership sick =
                new Membership(ONE, true, FOUNDED, Optional.of(FOUNDED), silent, roster -> {}, task -> {}, mailbox);
        Roster other = FOUNDED.with(new NodeId("4"), new Member(2, 4, "d:1", Member.NEW_NODE));
        Roster without = other.with(THREE, FOUNDED.members().get(THREE).removed());
        Notice lie = new Notice(THREE, FOUNDED.with(THREE, new Member(99, 3, "c:1", 0)), 1, false, false);
        sick.received(TWO, new Notice(TWO, other, 1, false, false).encode());
        sick.received(TWO, new Notice(TWO, without, 1, false, false).encode());
        mailbox.drain(new ArrayDeque<>(), Integer.MAX_VALUE);
        sick.received(THREE, lie.encode());
        assertTrue(sick.wasRemoved(THREE));
        assertTrue(mailbox.isEmpty());

        Roster again = without.with(THREE, new Member(3, NEW_FOLDER, "c:1", 0));
        sick.received(TWO, new Notice(TWO, again, 1, false, false).encode());
        assertFalse(sick.wasRemoved(THREE));
    }

    @Test
    void theDecisionOfALaterLeaderWinsOverAnyGeneration() {
        Member founder = FOUNDED.members().get(THREE);
        Roster without = FOUNDED.with(THREE, founder.removed().byLeaderOf(1));
        hears(TWO, without);
        assertTrue(one.wasRemoved(THREE));
        hears(TWO, FOUNDED.with(THREE, founder.byLeaderOf(2)));
        hears(TWO, without);
        assertFalse(one.wasRemoved(THREE));
    }

    @Test
    void aRemovalIsDoneWhenAMajorityHasSavedThatOfThisLeader() {
        Member removed = FOUNDED.members().get(THREE).removed();
        hears(TWO, FOUNDED.with(THREE, removed.byLeaderOf(1)));
        one.begun(new Leader(2, Set.of()));
        assertFalse(one.remove(THREE));
        one.turn(0);
        assertEquals(Optional.of(removed.byLeaderOf(2)), one.roster().member(THREE));
        assertFalse(one.remove(THREE));
        assertEquals(Set.of(THREE), one.unfinishedRemovals());
        hears(TWO, one.roster());
        assertTrue(one.remove(THREE));
    }

    /** If servers 2 and 3 were left, and only 3 knew that it is confirmed, 2 might shut it out. */
    @Test
    void threeVotersAreConfirmedWhenAllHaveSavedThat() {
        Set<NodeId> all = FOUNDED.founders();
        one.begun(new Leader(2, Set.of(THREE)));
        assertFalse(one.confirm(all));
        one.turn(0);
        hears(TWO, FOUNDED);
        hears(THREE, one.roster());
        assertFalse(one.confirm(all));
        hears(TWO, one.roster());
        assertTrue(one.confirm(all));
    }

    @Test
    void aConfirmationDoesNotBringAnOldAddressBack() {
        one.introduced(THREE, new Introduction(3, 1, "moved:1"));
        hears(TWO, FOUNDED.with(THREE, FOUNDED.members().get(THREE).byLeaderOf(2)));
        assertEquals(
                Optional.of(new Member(1, 3, "moved:1", 0, 2)), one.roster().member(THREE));
    }

    @Test
    void anAddressThatCouldNotBeSavedIsLearnedFromTheNextNotice() {
        AtomicBoolean isFull = new AtomicBoolean(true);
        Membership server = new Membership(
                ONE,
                false,
                FOUNDED,
                Optional.of(FOUNDED),
                silent,
                roster -> {
                    if (isFull.get()) {
                        throw new DiskFullException("no space", new NoSpaceException("no space"));
                    }
                },
                Runnable::run,
                new Mailbox<>(10, 64 << 20, Input::bytes));
        server.introduced(THREE, new Introduction(3, 1, "moved:1"));
        server.turn(0);
        assertEquals(FOUNDED, server.roster());

        isFull.set(false);
        Roster moved = FOUNDED.with(THREE, FOUNDED.entry(THREE).at("moved:1"));
        hear(server, new Notice(THREE, moved, 1, false, false));
        assertEquals(moved, server.roster());
    }

    @Test
    void aDeposedLeaderDoesNotUndoWhatItHasHeardFromALaterOne() {
        one.begun(new Leader(2, Set.of()));
        hears(TWO, FOUNDED.with(THREE, FOUNDED.members().get(THREE).byLeaderOf(3)));
        one.remove(THREE);
        one.turn(0);
        assertFalse(one.wasRemoved(THREE));
    }

    /** Server 1 leads, and only server 2 votes beside it. */
    private record Leader(long term, Set<NodeId> learners) implements Turns {
        @Override
        public long turn(long now) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Mailbox<Input> mailbox() {
            throw new UnsupportedOperationException();
        }

        @Override
        public ReplicaStatus status() {
            return new ReplicaStatus(ONE, "raft", Optional.of(ONE), term, 0, 0, 0, 0, 0, List.of());
        }

        @Override
        public Optional<Configuration> configuration() {
            return Optional.of(new Configuration(Set.of(ONE, TWO), learners, true));
        }

        @Override
        public boolean isImpaired() {
            return false;
        }
    }

    @Test
    void aRosterIsReadAsItWasSavedAndAlsoWithoutDecisions() {
        Roster decided = FOUNDED.with(THREE, FOUNDED.members().get(THREE).byLeaderOf(7));
        assertEquals(decided, Roster.decode(decided.encode()));
        assertEquals(
                FOUNDED,
                Roster.decode(HexFormat.of()
                        .parseHex("06023102320233060231020206613a31000232020406623a31000233020606633a3100")));
    }

    @Test
    void aFullDiskRaisesAnAlarmWhileTheRosterCannotBeSaved() {
        Membership full = new Membership(
                ONE,
                false,
                FOUNDED,
                Optional.of(FOUNDED),
                silent,
                roster -> {
                    throw new DiskFullException("no space", new NoSpaceException("no space"));
                },
                Runnable::run,
                new Mailbox<>(10, 64 << 20, Input::bytes));
        hear(
                full,
                new Notice(TWO, FOUNDED.with(THREE, FOUNDED.members().get(THREE).removed()), 1, false, false));
        assertEquals(List.of("the disk is full, and the members cannot be saved"), full.alarms());
        full.turn(Membership.SILENT_MICROS);
        assertEquals(List.of(), full.alarms());
    }

    @Test
    void aServerThatHasNotJoinedCannotBringAnotherOne() {
        hears(TWO, 2);
        NodeId four = new NodeId("4");
        hears(THREE, FOUNDED.with(THREE, new Member(0, NEW_FOLDER, "c:1", 0)).with(four, new Member(0, 4, "d:1", 0)));
        assertEquals(Optional.empty(), one.roster().member(four));
    }

    @Test
    void aServerDoesNotTakePartWhileItIsImpaired() {
        for (boolean impaired : List.of(false, true, false)) {
            hear(one, new Notice(TWO, FOUNDED, 1, impaired, false));
            assertEquals(!impaired, one.takesPart(TWO));
        }
    }

    @Test
    void aServerDoesNotTakePartWhileItSendsNoNotices() {
        hears(TWO, FOUNDED);
        one.turn(2_500_000);
        assertTrue(one.takesPart(TWO), "one notice may get lost");
        one.turn(3_500_000);
        assertFalse(one.takesPart(TWO));
    }

    /** If server 1 leads, {@code admin replace} finds nothing to replace. */
    @Test
    void aFounderThatOnlySomeMembersAcceptSaysWhatHelps() {
        Roster own = new Roster(FOUNDED.founders(), Map.of(THREE, new Member(0, 3, "c:1", 0)));
        Membership three = new Membership(
                THREE,
                false,
                own,
                Optional.empty(),
                silent,
                roster -> {},
                Runnable::run,
                new Mailbox<>(10, 64 << 20, Input::bytes));
        three.refused(TWO, new Refusal(Refusal.Reason.FOLDER, Refusals.otherData(THREE)));
        hear(three, new Notice(ONE, FOUNDED, 1, false, false));
        assertTrue(three.trouble().contains("empty its data folder once more"), three.trouble());
    }

    @Test
    void aRosterCountsOnlyWhenItIsSavedAndTheTurnsGoOnMeanwhile() {
        List<Runnable> writes = new ArrayList<>();
        Membership slow = new Membership(
                ONE,
                false,
                FOUNDED,
                Optional.of(FOUNDED),
                silent,
                roster -> {},
                writes::add,
                new Mailbox<>(10, 64 << 20, Input::bytes));
        Roster next = FOUNDED.with(THREE, new Member(2, NEW_FOLDER, "c:1", 0));
        hear(slow, new Notice(TWO, next, 1, false, false));
        slow.turn(2 * Membership.SILENT_MICROS);
        assertEquals(FOUNDED, slow.roster());
        assertEquals(1, slow.alarms().size());

        writes.remove(0).run();
        slow.turn(2 * Membership.SILENT_MICROS);

        assertEquals(next, slow.roster());
        assertEquals(List.of(), slow.alarms());
    }

    /** @param generation the one that the sender gives the new folder */
    private void hears(NodeId from, int generation) {
        hears(from, FOUNDED.with(THREE, new Member(generation, NEW_FOLDER, "c:1", 0)));
    }

    private void hears(NodeId from, Roster roster) {
        hear(one, new Notice(from, roster, 1, false, false));
    }

    private static void hear(Membership server, Notice notice) {
        Decoder in = new Decoder(ByteBuffer.wrap(notice.encode()));
        assertEquals(Service.Kind.MEMBERS, Service.Kind.read(in));
        server.receive(notice.from(), in);
        server.turn(0);
    }
}
