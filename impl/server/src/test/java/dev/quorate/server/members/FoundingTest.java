package dev.quorate.server.members;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Collections2;
import com.google.common.collect.Maps;
import dev.quorate.core.NodeId;
import dev.quorate.server.members.Founding.Decision;
import dev.quorate.server.peers.Introduction;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Explores every order in which three new servers can hear from each other, decide, restart and lose their disks. As
 * soon as two of them take part, they may acknowledge a write. No two servers that lack it may ever work together while
 * the disk of a server that has it is in place.
 */
class FoundingTest {
    private static final List<NodeId> IDS = List.of(new NodeId("1"), new NodeId("2"), new NodeId("3"));

    /**
     * One server.
     *
     * @param folder the number of its data folder; another one after each loss
     * @param saved the roster on its disk
     * @param heard what others have told the current process
     */
    private record Server(NodeId id, long folder, Optional<Roster> saved, Map<NodeId, Notice> heard) {
        static Server fresh(NodeId id, long folder) {
            return new Server(id, folder, Optional.empty(), Map.of());
        }

        Roster own() {
            return new Roster(Set.copyOf(IDS), Map.of(id, new Member(0, folder, "", 0)));
        }

        Roster roster() {
            Roster roster = saved.orElseGet(this::own);
            for (Notice notice : heard.values()) {
                roster = roster.with(notice.from(), notice.sender());
            }
            return roster;
        }

        boolean accepts(Server other) {
            Member its = other.roster().members().get(other.id);
            return saved.isEmpty()
                    || Refusals.check(
                                    roster(), other.id, new Introduction(its.folder(), its.generation(), its.address()))
                            .isEmpty();
        }

        Server hearUnlessJoined(Server from, long term) {
            return saved.isPresent() ? this : hear(from, term).decide();
        }

        Server hear(Server from) {
            return hear(from, 0);
        }

        Server hear(Server from, long term) {
            Map<NodeId, Notice> more = new TreeMap<>(heard);
            more.put(from.id, new Notice(from.id, from.roster(), term, false, false));
            return new Server(id, folder, saved, more);
        }

        /** Both take part, and one tells the other which members it knows. */
        Server learn(Server from) {
            Member self = roster().members().get(id);
            return new Server(
                    id, folder, Optional.of(roster().merge(from.roster()).with(id, self)), heard);
        }

        /** Somebody has told this server to accept the new folder of another one. */
        Server admit(Server other) {
            Member before = roster().members().get(other.id);
            return new Server(
                    id, folder, Optional.of(roster().with(other.id, before.next(other.folder, "", 0))), heard);
        }

        /** Whether this server accepts no folder of another one, and will believe a member that names the right one. */
        boolean awaitsNewsOf(Server other) {
            Member known = roster().members().get(other.id);
            return (known.folder() < 0 || known.folder() > other.folder)
                    && known.generation()
                            < other.roster().members().get(other.id).generation();
        }

        boolean hasReplaced() {
            return saved.isPresent() && !roster().members().get(id).isFounder();
        }

        /** The worst operator founds a cluster whenever that is possible. */
        Server decide() {
            Decision decision = new Founding(id, own()).decide(heard);
            if (decision instanceof Decision.Found found) {
                return new Server(id, folder, Optional.of(found.roster()), Map.of());
            }
            return decision instanceof Decision.Join join
                    ? new Server(id, folder, Optional.of(join.roster()), Map.of())
                    : this;
        }
    }

    /**
     * All servers.
     *
     * @param losses how many disks can still be lost
     * @param holders the data folders that have the acknowledged write; empty before there is one
     */
    private record World(List<Server> servers, int losses, Set<Long> holders) {
        World with(Server changed) {
            return new World(
                    servers.stream()
                            .map(one -> one.id.equals(changed.id) ? changed : one)
                            .toList(),
                    losses,
                    holders);
        }

        List<World> next() {
            return next(Server::decide);
        }

        List<World> next(UnaryOperator<Server> decide) {
            List<World> next = new ArrayList<>();
            for (Server one : servers) {
                for (Server other : servers) {
                    if (!one.id.equals(other.id) && one.saved.isEmpty() && one.accepts(other) && other.accepts(one)) {
                        next.add(with(decide.apply(one.hear(other))));
                    }
                }
                if (one.saved.isEmpty()) {
                    next.add(with(Server.fresh(one.id, one.folder)));
                }
                if (losses > 0) {
                    World without = with(Server.fresh(one.id, one.folder + IDS.size()));
                    next.add(new World(without.servers, losses - 1, holders));
                }
            }
            if (holders.isEmpty()) {
                quorums().forEach(quorum -> next.add(new World(servers, losses, quorum)));
            }
            return next;
        }

        /** What can happen if servers are also replaced. */
        List<World> nextWithReplacements() {
            List<World> next = new ArrayList<>(next());
            for (Server one : servers) {
                for (Server other : servers) {
                    boolean isMember = one.saved.isPresent() && !one.id.equals(other.id);
                    if (isMember && other.saved.isEmpty() && !one.accepts(other)) {
                        next.add(with(one.admit(other)));
                    } else if (isMember && other.saved.isPresent() && one.accepts(other) && other.accepts(one)) {
                        next.add(with(one.learn(other)));
                    }
                }
            }
            return next;
        }

        /** Whether a server takes part although another one would still listen to its predecessor. */
        boolean hasTwoOfOne() {
            return servers.stream()
                    .filter(Server::hasReplaced)
                    .anyMatch(one -> servers.stream()
                            .filter(other -> other.saved.isPresent())
                            .anyMatch(other -> !other.accepts(one) && !other.awaitsNewsOf(one)));
        }

        /** The data folders of each two servers that take part and accept each other. */
        List<Set<Long>> quorums() {
            return servers.stream()
                    .flatMap(one -> servers.stream()
                            .filter(other -> one.folder < other.folder
                                    && one.saved.isPresent()
                                    && other.saved.isPresent()
                                    && one.accepts(other)
                                    && other.accepts(one))
                            .map(other -> Set.of(one.folder, other.folder)))
                    .toList();
        }

        boolean isWriteLost() {
            boolean isInPlace = servers.stream().anyMatch(one -> holders.contains(one.folder));
            return isInPlace
                    && quorums().stream().anyMatch(quorum -> quorum.stream().noneMatch(holders::contains));
        }
    }

    private static World start(int losses, Set<Long> holders) {
        return new World(
                IDS.stream().map(id -> Server.fresh(id, IDS.indexOf(id) + 1L)).toList(), losses, holders);
    }

    @Tag("long")
    @Test
    void noAcknowledgedWriteIsLostInAnyOrderOfEvents() {
        Set<World> seen = explore(start(2, Set.of()), World::next, world -> !world.isWriteLost());
        assertTrue(
                seen.stream().anyMatch(world -> world.servers.stream().allMatch(one -> one.saved.isPresent())),
                "a cluster can begin");
        assertEquals(37_540, seen.size(), "distinct states");
    }

    @Tag("long")
    @Test
    void withoutAnOperatorNoMemberAcceptsAnEmptiedFolder() {
        World start = start(1, Set.of());
        Server first = start.servers
                .get(0)
                .hear(start.servers.get(1))
                .hear(start.servers.get(2))
                .decide();
        explore(
                start.with(first),
                world ->
                        world.next(one -> one.heard.values().stream().anyMatch(Notice::hasJoined) ? one.decide() : one),
                world -> world.servers.stream()
                        .filter(one -> one.folder > IDS.size())
                        .allMatch(emptied -> world.servers.stream()
                                .noneMatch(one -> one.saved.isPresent() && one.accepts(emptied))));
    }

    @Tag("long")
    @Test
    void noServerTakesItsLostFolderForItsOwn() {
        explore(
                start(1, Set.of(0L)),
                World::next,
                world -> world.servers.stream()
                        .allMatch(one -> one.roster().members().get(one.id).folder() == one.folder));
    }

    @Tag("long")
    @Test
    void aServerThatReplacesAnotherBeginsWhenNobodyListensToTheOldOne() {
        // The write of the other test is left out: whether it survives is up to the protocols, and in their specs.
        Set<World> seen = explore(start(1, Set.of(0L)), World::nextWithReplacements, world -> !world.hasTwoOfOne());
        assertTrue(
                seen.stream()
                        .anyMatch(world -> world.servers.stream().allMatch(one -> one.saved.isPresent())
                                && world.servers.stream().anyMatch(Server::hasReplaced)),
                "a disk can be replaced");
        assertEquals(6_766, seen.size(), "distinct states");
    }

    private enum Overlap {
        HEARS_SECOND,
        HEARS_SECOND_AGAIN,
        HEARS_THIRD,
        BALLOT_REACHES_SECOND,
        THIRD_IS_LOST,
        THIRD_IS_ADMITTED
    }

    /** The lost disk of server 1 has promised ballot 5, which only server 3 knows. Further servers would add nothing. */
    @Test
    void aSuccessorMissesNoBallotWhileASecondDiskIsLost() {
        Set<Long> begun = new HashSet<>();
        for (List<Overlap> order : Collections2.permutations(List.of(Overlap.values()))) {
            Optional<Roster> roster = Optional.of(admitting(1));
            Server first = Server.fresh(IDS.get(0), 4);
            Server second = new Server(IDS.get(1), 2, roster, Map.of());
            Server old = new Server(IDS.get(2), 3, roster, Map.of());
            Server third = old;
            long ballot = 1;
            for (Overlap event : order) {
                switch (event) {
                    case HEARS_SECOND, HEARS_SECOND_AGAIN -> first = first.hearUnlessJoined(second, ballot);
                    case HEARS_THIRD -> first = first.hearUnlessJoined(third, third.equals(old) ? 5 : 0);
                    case BALLOT_REACHES_SECOND -> ballot = second.accepts(old) ? 5 : 1;
                    case THIRD_IS_LOST ->
                        third = Server.fresh(old.id, 6).hear(first).hear(second);
                    case THIRD_IS_ADMITTED -> second = third.equals(old) ? second : second.admit(third);
                }
            }
            if (first.saved.isPresent()) {
                long term = first.roster().members().get(first.id).term();
                assertTrue(term >= ballot, order::toString);
                assertEquals(first.id, first.roster().node(first.id));
                begun.add(term);
            }
        }
        assertEquals(Set.of(1L, 5L), begun);
    }

    @Test
    void aNewNodeHasANewNameAndTakesNoOtherEmptyFolderForAFounder() {
        Server first = Server.fresh(IDS.get(0), 4);
        Server second = new Server(IDS.get(1), 2, Optional.of(admitting(Member.NEW_NODE)), Map.of());
        Roster joined = first.hear(Server.fresh(IDS.get(2), 6).hear(first))
                .hear(second)
                .decide()
                .saved
                .orElseThrow();
        assertNotEquals(IDS.get(0), joined.node(IDS.get(0)));
        assertEquals(3, joined.members().get(IDS.get(2)).folder());
    }

    /** The founders, after server 1 was admitted with folder 4. */
    private static Roster admitting(long term) {
        return Roster.founded(Maps.toMap(IDS, id -> ""), id -> IDS.indexOf(id) + 1L)
                .with(IDS.get(0), new Member(2, 4, "", term));
    }

    private static Set<World> explore(World start, Function<World, List<World>> next, Predicate<World> invariant) {
        Set<World> seen = new HashSet<>(Set.of(start));
        Deque<World> open = new ArrayDeque<>(seen);
        while (!open.isEmpty()) {
            World world = open.poll();
            assertTrue(invariant.test(world), () -> "violated in " + world);
            for (World following : next.apply(world)) {
                if (seen.add(following)) {
                    open.add(following);
                }
            }
        }
        return seen;
    }
}
