package dev.quorate.server.members;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.Maps;
import dev.quorate.core.NodeId;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Decides when a server with a new data folder may take part in the protocol. The package's description says why this
 * is safe.
 *
 * @param self this server
 * @param own this server's roster: as founders the servers in its start command, and as member only itself
 */
record Founding(NodeId self, Roster own) {
    /** The next step of a server. */
    sealed interface Decision {
        /** It waits; the reason is for people. */
        record Wait(String why) implements Decision {}

        /** All servers are new. They found a cluster with this roster, but only if an operator says so. */
        record Found(Roster roster) implements Decision {}

        /** It takes part from now on, with this roster. */
        record Join(Roster roster) implements Decision {}
    }

    /** @param heard the last notice of each other server */
    Decision decide(Map<NodeId, Notice> heard) {
        return heard.values().stream()
                .filter(notice -> notice.hasJoined() && notice.knows(self, folder()))
                .filter(notice -> !notice.roster().entry(self).isFounder())
                .max(Comparator.comparingInt(
                        notice -> notice.roster().entry(self).generation()))
                .map(notice -> replace(heard, notice.roster()))
                .or(() -> awaitListed(heard))
                .orElseGet(() -> found(heard));
    }

    /**
     * The same if only the servers in the start command are heard. One of them may have been removed since, and lie. So all must
     * answer, and none may dispute the list.
     */
    Decision decideWarily(Map<NodeId, Notice> heard) {
        for (Notice notice : Maps.filterValues(heard, Notice::hasJoined).values()) {
            for (NodeId id : without(notice.roster().members().keySet())) {
                boolean isListed = own.founders().contains(id);
                boolean isRemoved = notice.roster().entry(id).isRemoved();
                if (isListed == isRemoved) {
                    return new Decision.Wait(
                            "server %s says that server %s %s; start this one again with the present members in --cluster"
                                    .formatted(notice.from(), id, isRemoved ? "was removed" : "is a member"));
                }
            }
        }
        return awaitListed(heard).orElseGet(() -> decide(heard));
    }

    private Optional<Decision> awaitListed(Map<NodeId, Notice> heard) {
        Set<NodeId> missing = without(own.founders());
        missing.removeAll(heard.keySet());
        return missing.isEmpty()
                ? Optional.empty()
                : Optional.of(new Decision.Wait("waiting for server " + Roster.names(missing)
                        + ": a new server needs an answer from all other servers"));
    }

    /** Whether a member says that the cluster began with this data folder. */
    boolean isAcceptedAsFounder(Map<NodeId, Notice> heard) {
        return heard.values().stream()
                .filter(notice -> notice.hasJoined() && notice.knows(self, folder()))
                .anyMatch(notice -> notice.roster().entry(self).isFounder());
    }

    private long folder() {
        return own.entry(self).folder();
    }

    private Decision found(Map<NodeId, Notice> heard) {
        for (NodeId other : heard.keySet()) {
            Roster theirs = heard.get(other).roster();
            if (!theirs.founders().equals(own.founders())) {
                return new Decision.Wait(
                        "server " + other + " belongs to a cluster of " + Roster.names(theirs.founders())
                                + ", but this one was started for " + Roster.names(own.founders())
                                + "; start all servers with the same list");
            }
            if (heard.get(other).hasJoined() && !heard.get(other).knows(self, folder())) {
                return new Decision.Wait(Refusals.otherData(self));
            }
        }
        Map<NodeId, Member> members = new TreeMap<>();
        merge(own, heard)
                .members()
                .forEach((id, member) -> members.put(id, member.hasJoined() ? member : member.next()));
        Roster roster = new Roster(own.founders(), members);
        return heard.values().stream().anyMatch(Notice::hasJoined)
                ? new Decision.Join(roster)
                : new Decision.Found(roster);
    }

    /** @param admitting the roster of a server that has accepted this one into a running cluster */
    private Decision replace(Map<NodeId, Notice> heard, Roster admitting) {
        Member admitted = admitting.entry(self);
        // With Raft, another new server must not be taken for the node that it was before.
        Roster roster = merge(admitting, admitted.isNewNode() ? Maps.filterValues(heard, Notice::hasJoined) : heard);
        long term = admitted.term();
        Set<NodeId> missing = without(roster.present().keySet());
        for (Notice notice : heard.values()) {
            if (notice.knows(self, folder())) {
                missing.remove(notice.from());
                term = Math.max(term, notice.term());
            }
        }
        if (!missing.isEmpty()) {
            return new Decision.Wait("waiting for server " + Roster.names(missing)
                    + ": all servers must hear that this one has a new data folder. If that server is lost, start it"
                    + " with an empty data folder, too");
        }
        Set<NodeId> unsettled = without(roster.present().keySet());
        unsettled.removeIf(id -> without(roster.present().keySet()).stream()
                .allMatch(other -> requireNonNull(heard.get(other))
                        .knows(id, requireNonNull(heard.get(id)).sender().folder())));
        if (admitted.isSuccessor() && !unsettled.isEmpty()) {
            return new Decision.Wait("waiting until all servers know the data folder of server "
                    + Roster.names(unsettled) + ". If that is empty, too, run `quorate admin replace` for it as well");
        }
        String address = own.entry(self).address();
        return new Decision.Join(roster.with(
                self,
                new Member(
                        admitted.generation(),
                        admitted.folder(),
                        address,
                        admitted.isNewNode() ? Member.NEW_NODE : term,
                        admitted.decidedIn())));
    }

    /**
     * The knowledge of all servers together. If a member and a new server disagree about the folder of that server, neither
     * folder is accepted until an operator replaces it. Suppose that the empty folder were believed. It would get the
     * name of a founder, without that founder's votes and log.
     *
     * <p>A new server is believed only about itself. Suppose that server 2 hears that server 1 has founded the cluster, and
     * server 1 loses its disk. From server 2, it would learn its lost folder, and take it for its own.
     */
    private static Roster merge(Roster first, Map<NodeId, Notice> heard) {
        Roster roster = first;
        for (Notice notice : Maps.filterValues(heard, Notice::hasJoined).values()) {
            roster = roster.merge(notice.roster());
        }
        for (Notice notice : heard.values()) {
            if (!notice.hasJoined()) {
                Member theirs = notice.sender();
                Member known = roster.member(notice.from()).orElse(theirs);
                long folder = !known.hasJoined() || known.folder() == theirs.folder()
                        ? theirs.folder()
                        : known.disputedFolder();
                roster = roster.with(
                        notice.from(),
                        new Member(known.generation(), folder, theirs.address(), known.term(), known.decidedIn()));
            }
        }
        return roster;
    }

    private Set<NodeId> without(Set<NodeId> nodes) {
        Set<NodeId> others = new TreeSet<>(nodes);
        others.remove(self);
        return others;
    }
}
